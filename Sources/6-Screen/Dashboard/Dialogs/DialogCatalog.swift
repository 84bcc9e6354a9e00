import ScenarioFiles

// The dialogs that keys and commands open, each with its name in the top row.
extension Overlay.Kind {
  static let help = Self("keys") { HelpDialog.dialog($0, $1, $2) }
  static let settings = Self("settings") { overlay, scene, _ in overlay.settings(scene) }
  static let definitions = Self("definitions") { overlay, _, _ in overlay.definitions() }
  static let predictions = Self("predictions") { overlay, scene, _ in overlay.predictions(scene) }
  public static let why = Self("why") { overlay, scene, _ in WhyDialog(overlay, scene) }
  static let consistency = Self("guarantees") { overlay, scene, _ in
    ConsistencyMenu.dialog(overlay, scene)
  }
  static let faultList = Self("all faults") { overlay, scene, _ in
    FaultMenu.dialog(overlay, scene)
  }
  static let partition = Self("partition") { overlay, scene, _ in PartitionDialog(overlay, scene) }
  static let otherChanges = Self("other changes") { overlay, scene, _ in
    overlay.otherChanges(scene.state.improvements?.advice)
  }
  public static let improve = Self("improvements") { overlay, scene, _ in
    ImprovementList(overlay, scene)
  }
  public static let forks = Self("comparison") { _, scene, _ in ForksDialog(scene) }
  public static let open = Self("open") { overlay, scene, _ in OpenMenu.dialog(overlay, scene) }
  public static let lessons = Self("learn") { LearnMenu($0, $1.state.learn, $2()) }
  public static let lessonEnd = Self("summary") { LessonEnd($1, $2()) }
  public static let userCluster = Self("my own cluster") { _, scene, _ in
    UserClusterQuestions(page: scene.state.own)
  }

  public static func details(_ detail: Detail) -> Self {
    Self("details", detail: detail) { overlay, scene, _ in DetailText.dialog(detail, overlay, scene)
    }
  }

  static func queries(_ additions: QueryAdditions = .init()) -> Self {
    Self("queries", additions: additions) { _, _, _ in QueriesDialog(additions: additions) }
  }

  static func statement(_ statement: Statement) -> Self {
    var kind = Self("pros and cons") {
      StatementPage(statement: statement, overlay: $0, state: $1.state.learn, lessons: $2())
    }
    kind.statement = statement
    return kind
  }
}
