import CellUI

/// Where a binding applies. A binding for the open panel takes precedence over a global one.
public enum KeyContext: Hashable, Sendable {
  case everywhere
  /// The binding applies in every panel while a lesson is running.
  case lesson
  case panel(PanelID)
}

/// A key binding. The help, the prompt's commands, the README's table and the keys that lessons
/// mention are all generated from these.
public struct KeyBinding: Sendable {
  /// All keyboard keys that trigger this binding. Text that mentions the binding uses the first
  /// key.
  public let keys: [Key]
  /// The binding's keys, formatted as the help dialog shows them.
  public let shown: String
  /// The equivalent command at the prompt, if there is one.
  public let word: String?
  /// A one-sentence description.
  public let help: String
  public let context: KeyContext
  public let intent: Intent

  init(
    _ names: String, _ intent: Intent, word: String? = nil, in context: KeyContext = .everywhere,
    _ help: String
  ) {
    keys = Key.keys(named: names)
    shown = names
    self.word = word
    self.help = help
    self.context = context
    self.intent = intent
  }

  /// Creates the binding of a command that has no key.
  init(command word: String, _ intent: Intent, _ help: String) {
    (keys, shown, self.word, self.help) = ([], ":" + word, word, help)
    (context, self.intent) = (.everywhere, intent)
  }

  /// The first key, or else the command.
  var name: String { keys.first?.description ?? shown }
}
