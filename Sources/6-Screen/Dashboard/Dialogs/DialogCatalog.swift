import ScenarioFiles

// The dialogs that keys and commands open, each with its name in the top row.
extension Overlay.Kind {
  /// A dialog that needs no list of lessons.
  init(_ name: String, _ dialog: @escaping @Sendable (Overlay, Scene) -> any Dialog) {
    self.init(name) { overlay, scene, _ in dialog(overlay, scene) }
  }

  static let help = Self("keys") { HelpDialog.dialog($0, $1, $2) }
  static let settings = Self("settings") { $0.settings($1) }
  static let predictions = Self("predictions") { $0.predictions($1) }
  public static let why = Self("why") { WhyDialog($0, $1) }
  static let consistency = Self("guarantees") { ConsistencyMenu.dialog($0, $1) }
  static let faultList = Self("all faults") { FaultMenu.dialog($0, $1) }
  static let partition = Self("partition") { PartitionDialog($0, $1) }
  static let otherChanges = Self("other changes") { $0.otherChanges($1.state.improvements?.advice) }
  public static let improve = Self("improvements") { ImprovementList($0, $1) }
  public static let forks = Self("comparison") { ForksDialog($1) }
  public static let open = Self("open") { OpenMenu.dialog($0, $1) }
  public static let lessons = Self("learn") { LearnMenu($0, $1.state.learn, $2()) }
  public static let lessonEnd = Self("summary") { LessonEnd($1, $2()) }
  public static let userCluster = Self("my own cluster") {
    UserClusterQuestions(page: $1.state.own)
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
