/// A command-line option. The parser, `--help`, the man page and the completions all use this
/// definition.
public struct Option: Sendable {
  public let name: String
  /// The value's placeholder in the help, or nil for a flag.
  public let value: String?
  public let meaning: String
  /// The allowed values. If the list is empty, any text is allowed.
  public let choices: [String]
  public let isRepeatable: Bool

  public init(
    _ name: String, value: String? = nil, choices: [String] = [],
    isRepeatable: Bool = false, _ meaning: String
  ) {
    self.name = name
    self.value = value ?? (choices.isEmpty ? nil : choices.joined(separator: "|"))
    self.meaning = meaning
    self.choices = choices
    self.isRepeatable = isRepeatable
  }

  /// The option as the help shows it, such as `--seed N`.
  public var usage: String { "--\(name)" + (value.map { " \($0)" } ?? "") }
}

extension Option {
  public static let seed = Option("seed", value: "N", "random seed")
  public static let set = Option(
    "set", value: "PATH=VALUE", isRepeatable: true,
    "change a setting, as in storage.r=1; repeatable")
  public static let textOrJSON = Option("format", choices: ["text", "json"], "output format")
  public static let newLesson = Option(
    "new", value: "NAME", "write a small, commented example lesson to NAME.yaml")
  public static let color = Option(
    "color", choices: ["auto", "rgb", "256", "16", "mono"],
    "colors to use; auto follows NO_COLOR, COLORTERM and TERM")
  public static let help = Option("help", "show this help (also -h)")
  public static let version = Option("version", "show version and build information")
}
