import CellUI
import ClusterSim
import Formatting

/// A row in a screen's table of keys: which keys it has, what they do, and how the footer and the
/// help name them.
struct ScreenKey {
  /// How much a row is needed in the footer. Among equals, the earlier row gets the room.
  enum Priority: Comparable {
    case essential
    /// The row keeps its place even while its key would do nothing.
    case permanent
    case high, normal, low, helpOnly
  }

  enum Effect {
    /// Each key does what its binding in `Keymap` says.
    case bindings([KeyBinding])
    case action((Key, inout AppReducer) -> Void)
    /// The keys move through the rows of a dialog.
    case moveRow
    /// The keys do nothing but show this text, so neither the footer nor the help lists them.
    case note(String)
  }

  /// The keys as the footer shows them, such as `↑ ↓`.
  let name: String
  let label: String
  var priority: Priority
  /// The sentence for the help. Nil if the bindings' own sentences apply.
  let help: String?
  /// Why the keys can't be used now. A binding needs none, because the reducer is asked.
  let refusal: String?
  let effect: Effect
  private(set) var keys: [Key]
  /// Further keys, which only the help names.
  private(set) var otherKeys: [Key] = []
  /// Whether the row takes a key that it doesn't list, as a text field does.
  private(set) var accepts: ((Key) -> Bool)?

  func has(_ key: Key) -> Bool {
    keys.contains(key) || otherKeys.contains(key) || accepts?(key) == true
  }

  /// The key that a click on the row presses, if its name has none of its keys.
  var unnamedKey: Key? { Key.keys(named: name).contains(where: has) ? nil : keys.first }

  func with(_ priority: Priority) -> ScreenKey {
    var row = self
    row.priority = priority
    return row
  }

  private init(
    name: String, _ label: String, _ priority: Priority, help: String?, refusal: String? = nil,
    keys: [Key]? = nil, _ effect: Effect
  ) {
    (self.name, self.label, self.priority) = (name, label, priority)
    (self.help, self.refusal, self.effect) = (help, refusal, effect)
    self.keys = keys ?? Key.keys(named: name)
  }

  /// Creates a row for keys that are the screen's own.
  init(
    _ name: String, _ label: String, _ priority: Priority = .normal, also otherKeys: [Key] = [],
    help: String? = nil, refusal: String? = nil,
    action: @escaping (Key, inout AppReducer) -> Void
  ) {
    self.init(
      name: name, label, priority, help: help ?? label.capitalizedFirst + ".", refusal: refusal,
      .action(action))
    self.otherKeys = otherKeys
  }

  /// Creates a row for bindings that share one label.
  init(
    _ bindings: [KeyBinding], _ label: String, _ priority: Priority = .normal, name: String? = nil,
    help: String? = nil
  ) {
    // The letters that stand for arrows follow the arrows, whichever row has those.
    let keys = bindings.flatMap { $0.keys }.filter { Keymap.arrows[$0] == nil }
    self.init(
      name: name ?? bindings.map(\.name).joined(separator: " "), label, priority,
      help: help, keys: keys, .bindings(bindings))
  }

  init(
    _ intents: [Intent], _ label: String, _ priority: Priority = .normal, name: String? = nil,
    help: String? = nil
  ) {
    self.init(intents.compactMap(Keymap.record(doing:)), label, priority, name: name, help: help)
  }

  init(
    _ intent: Intent, _ label: String, _ priority: Priority = .normal, name: String? = nil,
    help: String? = nil
  ) {
    self.init([intent], label, priority, name: name, help: help)
  }
}

// The rows that many screens have.
extension ScreenKey {
  static var help: ScreenKey { ScreenKey(.show(.help), "help", .essential) }

  static func pause(_ label: String, _ priority: Priority) -> ScreenKey {
    ScreenKey(.pause, label, priority, name: "Spc")
  }

  /// A paused screen always says how to resume.
  static func pause(_ scene: Scene, _ priority: Priority) -> ScreenKey {
    scene.state.isPaused ? pause("resume", .essential) : pause("pause", priority)
  }

  static var playFigure: ScreenKey {
    ScreenKey("Enter", "play or pause the figure", .helpOnly) { $1.perform(.pause) }
  }

  /// Kills the selected host, or starts it if it is dead.
  static func kill(_ scene: Scene, _ priority: Priority = .normal) -> ScreenKey {
    let verb = scene.selectedHost?.state == .killed ? "restart" : "kill"
    return ScreenKey(.fault(.kill), "\(verb) \(scene.selectedName)", priority)
  }

  /// Enter in a dialog. The dialog closes before `action` runs.
  static func enter(
    _ label: String, _ priority: Priority = .high, help: String? = nil, refusal: String? = nil,
    action: @escaping (inout AppReducer) -> Void
  ) -> ScreenKey {
    ScreenKey("Enter", label, priority, help: help, refusal: refusal) { _, reducer in
      reducer.state.pop()
      action(&reducer)
    }
  }

  /// Esc, in the words of one screen.
  static func close(_ label: String = "close", also otherKeys: [Key] = [], help: String? = nil)
    -> ScreenKey
  {
    ScreenKey("Esc", label, .essential, also: otherKeys, help: help) { $1.goBack() }
  }

  /// Keys that move through the rows of a dialog, or scroll it.
  static func rows(
    _ label: String, _ priority: Priority = .low, name: String = "↑ ↓", help: String? = nil
  ) -> ScreenKey {
    ScreenKey(name: name, label, priority, help: help ?? label.capitalizedFirst + ".", .moveRow)
  }

  /// Starts the lesson that is related to the screen. Leaving the lesson returns to the screen.
  static func lesson(
    _ id: String?, _ label: String, _ priority: Priority = .normal, key: String = "t"
  ) -> ScreenKey {
    ScreenKey(
      key, label, priority, help: "Open the related lesson. Esc there returns to this screen.",
      refusal: id == nil ? "No lesson is about this." : nil
    ) { _, reducer in
      if let id { reducer.startLesson(id) }
    }
  }

  /// An action that has no key, as it is typed. A click on it begins the command.
  static func command(_ record: FaultDefinition) -> ScreenKey {
    let name = ":\(record.verb)"
    return ScreenKey(
      name: name, [.host, .node].contains(record.target) ? "NODE" : "", .high,
      help: record.summary.asSentence, keys: [.paste(name)],
      .action { $1.state.line = LineEntry(.command, "\(record.verb) ") })
  }

  static func note(_ name: String, _ text: String) -> ScreenKey {
    ScreenKey(name: name, "", .helpOnly, help: nil, .note(text))
  }

  /// The keys of a text field, or others that can't be listed one by one.
  static func typing(
    _ name: String, _ label: String, _ priority: Priority = .helpOnly, help: String? = nil,
    accepts: @escaping (Key) -> Bool = InputLine.accepts,
    action: @escaping (Key, inout AppReducer) -> Void
  ) -> ScreenKey {
    var row = ScreenKey(name, label, priority, help: help, action: action)
    (row.keys, row.accepts) = ([], accepts)
    return row
  }

  static func paste(_ help: String, action: @escaping (String, inout AppReducer) -> Void)
    -> ScreenKey
  {
    typing("Paste", "", help: help, accepts: \.isPaste) {
      if case .paste(let text) = $0 { action(text, &$1) }
    }
  }
}

extension Key {
  private static let arrows: [Character: Key] = ["↑": .up, "↓": .down, "←": .left, "→": .right]

  /// The keys that a hint such as `↑↓` or `- +` names.
  static func keys(named names: String) -> [Key] {
    names.split(separator: " ").flatMap { name -> [Key] in
      if name.allSatisfy({ arrows[$0] != nil }) { return name.compactMap { arrows[$0] } }
      return name == "Spc" ? [.character(" ")] : Key(String(name)).map { [$0] } ?? []
    }
  }

  var isPaste: Bool { if case .paste = self { true } else { false } }
  var isDigit: Bool { digit != nil }
  /// The direction in which a key of a pair, such as ← and →, goes through values: -1 or 1.
  var step: Int { [.left, .up, .backTab, .character("-")].contains(self) ? -1 : 1 }

  /// No search begins with a question mark, which asks for help.
  var beginsSearch: Bool {
    if case .character(let scalar) = self { scalar != "?" } else { false }
  }

  var digit: Int? {
    guard case .character(let scalar) = self, ("0"..."9").contains(scalar) else { return nil }
    return Int(scalar.value) - 48
  }
}

extension InputLine {
  /// Whether the key edits a line of text.
  static func accepts(_ key: Key) -> Bool {
    var line = InputLine()
    return line.handle(key)
  }
}
