import CellUI
import ClusterSim
import Formatting
import Lessons

/// The row of keyboard hints at the bottom of the screen. The hints depend on the focused panel.
/// Lessons show a different set of hints, and dialogs list their own keys.
enum Footer {
  struct Item {
    let key: Key
    /// The key's name as the footer shows it.
    public let name: String
    let word: String
    /// What the help says about an arrow, Enter or Tab, whose binding is the same in every panel.
    let help: String?
    var columns = 0..<0

    init(_ key: Key, _ word: String, name: String? = nil, help: String? = nil) {
      self.help = help
      self.key = key
      self.word = word
      self.name = name ?? key.description
    }

    init(_ letter: Unicode.Scalar, _ word: String) { self.init(.character(letter), word) }
  }

  private static func show(_ what: String) -> Item { Item(.enter, what, help: "Show \(what).") }

  private static func pause(_ word: String) -> Item { Item(.character(" "), word, name: "Spc") }

  /// Returns the global keyboard shortcuts. The less important ones are dropped until the rest fit.
  private static func general(_ scene: Scene, width: Int) -> [Item] {
    // On its own, z would enlarge the clients' chart, and not an instrument.
    let zoom = Item(.character("z"), "zoom", name: width >= 100 ? "2-5 z" : "4 z")
    var items = [
      Item("?", "help"), pause("pause"), Item("K", "kill"), Item("P", "partition"),
      Item("a", "quorum"), Item("x", "faults"), Item("u", "undo"), Item("U", "heal"),
      Item(".", "messages"), Item("9", "scale"), Item("t", "lessons"), zoom,
      Item("q", "quit"),
    ]
    if !scene.settings.storage.usesNumericQuorum { items.removeAll { $0.name == "a" } }
    // Those that the panels show too go first.
    return fitting(
      items, in: width, dropping: ["u", "a", "x", "9", "U", "Spc", ".", zoom.name, "t"])
  }

  /// The least space between two items. With one space, a key would look like part of the word
  /// before it.
  private static let minGap = 2

  /// The width of the items in columns, with the margin before the first.
  private static func columns(_ items: [Item]) -> Int {
    items.reduce(1 - minGap) { $0 + $1.name.columns + 1 + $1.word.columns + minGap }
  }

  /// Drops the items with these names, in order, until the rest fit.
  private static func fitting(_ items: [Item], in width: Int, dropping names: [String]) -> [Item] {
    var items = items
    for name in names where columns(items) > width { items.removeAll { $0.name == name } }
    return items
  }

  /// Returns the keyboard shortcuts that are specific to the focused panel, most useful first.
  /// Returns nil if the panel has no shortcuts of its own.
  private static func panelItems(_ focus: PanelID, _ scene: Scene) -> [Item]? {
    let choose = Item(.down, "select", name: "↑↓", help: "Select a host.")
    switch focus {
    case .ring:
      return [
        Item(.down, "node", name: "↑↓", help: "Select a node."), Item("A", "add"),
        Item("D", "remove"), Item("K", "kill"),
      ]
        + [Item("F", "follow a key"), show("replicas")]
    case .nodes:
      return [
        choose, Item("K", "kill"), Item("S", "slow"), Item("Y", "gray failure"), Item("L", "lossy"),
        Item("r", "heal it"), show("details"), Item("o", "observe"),
      ]
    case .quorum where scene.state.isZoomed:
      return [
        Item("P", "partition"), Item("K", "kill \(scene.selectedName)"), Item("F", "hot keys"),
      ]
    case .quorum where scene.settings.storage.usesNumericQuorum:
      return [
        Item(.down, "N/R/W", name: "↑↓", help: "Select N, R or W."),
        Item(.character("+"), "change", name: "+ -"),
        Item("a", "ONE/QUORUM"),
        Item("F", "follow a key"), show("replicas"),
      ]
    case .quorum:
      let details = QuorumPanel.group(scene) == nil ? "replicas" : "leaders"
      return [Item("F", "follow a key"), show(details), Item("K", "kill")]
    case .cache where CachePanel.selectedServer(scene) != nil:
      return [Item("C", "flush"), Item("K", "kill it"), choose, show("details")]
    case .cost:
      return [
        Item("u", "undo"), Item("w", "why"), Item("V", "both forks"), show("all faults"),
      ]
    case .reachability:
      return [choose, Item("L", "lossy"), Item("P", "partition"), show("all links")]
    case .latency: return [Item("S", "slow node"), Item("w", "why"), show("details")]
    default: return nil
    }
  }

  /// Returns the keyboard shortcuts for the system diagram. The less important ones are dropped
  /// until the rest fit.
  private static func system(_ scene: Scene, width: Int) -> [Item] {
    let items = [
      Item("?", "help"), Item(.right, "tier", name: "←→", help: "Select a tier."), Item("A", "add"),
      Item("D", "remove"),
      Item(.character(">"), "size", name: "< >"), Item("K", "kill"),
      Item(.character(")"), "traffic", name: "( )"), Item("I", "improve"), Item("x", "faults"),
      Item("u", "undo"),
      Item(.escape, "back", name: "Esc"), Item("q", "quit"),
    ]
    return fitting(items, in: width, dropping: ["x", "u", "q", "K", "( )", "D", "Esc"])
  }

  /// Returns the footer's keyboard hints for the focused panel. The panel's shortcuts (`own`) go in
  /// the middle, with the global shortcuts on either side.
  private static func focused(_ own: [Item], _ scene: Scene, width: Int, isAlone: Bool) -> [Item] {
    var before = [Item("?", "help"), pause("pause")]
    let zoom = Item("z", "zoom")
    let after =
      [Item("U", "heal")] + (isAlone ? [Item(.escape, "back")] : [zoom]) + [Item("q", "quit")]
    if width < 100 || columns(before + own + after) > width { before.removeLast() }
    var own = own
    while !own.isEmpty, columns(before + own + after) > width { own.removeLast() }
    return before + own + after
  }

  private static func lesson(_ lesson: LessonRunner, _ scene: Scene) -> [Item] {
    let target = scene.selectedHost
    let kill = Item("K", "\(target?.state == .killed ? "start" : "kill") \(target?.name ?? "")")
    let hasMessages =
      lesson.instrument == .messages || lesson.stage == .concluding && lesson.step?.diagram != nil
    if hasMessages, lesson.stage == .acting {
      return [Item(".", "messages"), Item("i", "hint"), Item("?", "help"), Item("X", "leave")]
    }
    let around =
      (hasMessages ? [Item(".", "messages")] : []) + [Item("?", "help"), Item("X", "leave")]
    let pause = Item(.character(" "), scene.state.isPaused ? "resume" : "pause", name: "Spc")
    switch lesson.stage {
    case .asking:
      return [
        Item(.enter, lesson.step?.design == nil ? "predict" : "run"), Item("i", "hint"),
        Item("n", "skip"),
      ] + around
    case .watching: return [pause, Item("+", "faster"), Item("n", "skip")] + around
    case .acting where lesson.step?.growth != nil: return LessonKeys.growth + [pause] + around
    case .acting
    where lesson.step.map { ($0.predict != nil || $0.control != nil) && $0.design == nil } == true:
      return LessonKeys.items(lesson, kill: kill, scene) + [
        Item("i", "hint"), pause, Item("R", "retry"), Item("n", "skip"),
      ] + around
    case .acting where lesson.step?.design != nil:
      return [Item("+", "faster"), pause, Item("R", "retry"), Item("n", "skip")] + around
    case .acting where lesson.isUnguided:
      return [
        kill, Item("x", "more"), Item("w", "why"),
        Item("o", "observe"), Item("i", "hint"),
      ] + around
    case .acting:
      return [
        kill, Item("P", "partition"), Item("a", "quorum"), Item("U", "heal"), Item("i", "hint"),
        Item("R", "retry"), Item("n", "skip"),
      ] + around
    case .concluding:
      return [
        Item(.enter, lesson.hasFailed ? "change the design" : "continue"), Item("R", "retry"),
        Item("w", "why"),
      ] + around
    case .done where scene.dial?.previewed != nil: return DialKeys.footer(scene) + around
    case .done:
      return [Item(.enter, "next lesson")] + DialKeys.footer(scene).prefix(1)
        + [Item("t", "lessons")] + around
    }
  }

  /// Returns the footer's keyboard hints that fit in `width` columns, evenly spaced.
  ///
  /// - Parameter isAlone: Whether the focused panel hides all others.
  static func items(_ scene: Scene, width: Int, isAlone: Bool = false) -> [Item] {
    var items: [Item]
    if let lesson = scene.lesson {
      items = fitting(
        Self.lesson(lesson, scene), in: width, dropping: ["Spc", "o", "n", "R", "i", "U"])
    } else if scene.state.focus == .path {
      items = system(scene, width: width)
    } else {
      items = general(scene, width: width)
      var own = panelItems(scene.state.focus, scene)
      if scene.dial != nil {
        let dial = DialKeys.footer(scene)
        own = dial + (own ?? []).filter { item in !dial.contains { $0.key == item.key } }
      }
      if width >= 58 && own != nil || isAlone {
        items = focused(own ?? [], scene, width: width, isAlone: isAlone)
      }
    }
    if !scene.settings.storage.usesNumericQuorum { items.removeAll { $0.key == .character("a") } }
    let used = items.reduce(0) { $0 + $1.name.columns + 1 + $1.word.columns }
    let gap = max(minGap, min(3, (width - 2 - used) / max(1, items.count - 1)))
    var x = 1
    for index in items.indices {
      let end = x + items[index].name.columns + 1 + items[index].word.columns
      items[index].columns = x..<end
      x = end + gap
    }
    return items.filter { $0.columns.upperBound <= width }
  }

  static func draw(_ scene: Scene, isAlone: Bool, _ canvas: inout Canvas) {
    canvas.fill(nil, " ", Style(.text, on: .bar))
    for item in items(scene, width: canvas.width, isAlone: isAlone) {
      canvas.phrase(
        item.columns.lowerBound, 0, .key(item.name) + .soft(" " + item.word), on: .bar)
    }
  }
}
