/// A command-line option. The parser, `--help`, the man page and the completions all use this
/// definition.
struct Option: Sendable {
  let name: String
  /// Other names that the parser accepts. The help and the completions don't list them.
  let aliases: [String]
  /// The value's placeholder in the help, or nil for a flag.
  let value: String?
  let meaning: String
  /// The allowed values. If the list is empty, any text is allowed.
  let choices: [String]
  let isRepeatable: Bool

  init(
    _ name: String, aliases: [String] = [], value: String? = nil, choices: [String] = [],
    isRepeatable: Bool = false, _ meaning: String
  ) {
    self.name = name
    self.aliases = aliases
    self.value = value ?? (choices.isEmpty ? nil : choices.joined(separator: "|"))
    self.meaning = meaning
    self.choices = choices
    self.isRepeatable = isRepeatable
  }

  /// Whether `word`, without its leading dashes, is this option's name or one of its aliases.
  func matches(_ word: String) -> Bool { word == name || aliases.contains(word) }

  /// The option as the help shows it, such as `--seed N`.
  var usage: String { "--\(name)" + (value.map { " \($0)" } ?? "") }
}

extension Option {
  static let seed = Option("seed", value: "N", "random seed")
  static let set = Option(
    "set", value: "PATH=VALUE", isRepeatable: true,
    "change a setting, as in storage.r=1; repeatable")
  static let textOrJSON = Option("format", choices: ["text", "json"], "output format")
  static let newLesson = Option(
    "new", value: "NAME", "write a small, commented example lesson to NAME.yaml")
  static let color = Option(
    "color", choices: ["auto", "rgb", "256", "16", "mono"],
    "colors to use; auto follows NO_COLOR, COLORTERM and TERM")
  static let help = Option("help", "show this help (also -h)")
  static let version = Option("version", "show version and build information")
}
