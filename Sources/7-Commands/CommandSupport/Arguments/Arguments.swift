import ClusterSim

/// A command line, parsed with the options of its command.
public struct Arguments: Sendable {
  public let operands: [String]
  private let values: [String: [String]]

  /// Parses the words that follow the command's name. The accepted forms include `--name value`,
  /// `--name=value`, `-h` and `--`.
  ///
  /// Throws `Failure` for an unknown option and suggests the closest known one.
  public init(_ words: some Sequence<String>, for command: Command) throws(Failure) {
    var operands: [String] = []
    var values: [String: [String]] = [:]
    var rest = Array(words)[...]
    while let word = rest.popFirst() {
      if word == "--" {
        operands += rest
        break
      }
      guard word.hasPrefix("-"), word != "-" else {
        operands.append(word)
        continue
      }
      let (option, attached) = try Self.option(word, of: command)
      if values[option.name] != nil, !option.isRepeatable, option.value != nil {
        throw Failure("--\(option.name) is given twice")
      }
      values[option.name, default: []].append(try Self.value(of: option, attached, &rest))
    }
    // `--help` and `--version` work even if operands are missing.
    if values["help"] == nil, values["version"] == nil {
      try Self.checkCount(operands, command)
    }
    self.operands = operands
    self.values = values
  }

  private static func option(
    _ word: String, of command: Command
  ) throws(Failure) -> (Option, attached: String?) {
    if word == "-h" { return (.help, nil) }
    let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    let name = String(parts[0].drop { $0 == "-" })
    guard word.hasPrefix("--"), let option = command.options.first(where: { $0.name == name })
    else {
      let known = command.options.map { "--\($0.name)" }
      let shown = String(parts[0])
      let near =
        Nearest.name(to: shown, among: known).map { [$0] }
        ?? known.filter { Nearest.name(to: shown, among: [$0]) != nil }.sorted()
      if !near.isEmpty {
        let list = near.map { "'\($0)'" }.joined(separator: " or ")
        throw Failure("unknown option '\(shown)'; did you mean \(list)?")
      }
      throw Failure("unknown option '\(shown)'; `\(command.help)` lists them")
    }
    return (option, parts.count > 1 ? String(parts[1]) : nil)
  }

  private static func value(
    of option: Option, _ attached: String?, _ rest: inout ArraySlice<String>
  ) throws(Failure) -> String {
    guard let shown = option.value else {
      if attached != nil { throw Failure("--\(option.name) takes no value") }
      return ""
    }
    guard let value = attached ?? rest.popFirst() else {
      throw Failure("--\(option.name) needs a value: \(option.usage) (\(option.meaning))")
    }
    // Reject an empty path now. Otherwise the command would do all of its work and only then fail
    // with "no such file".
    if shown == "FILE", value.isEmpty {
      throw Failure("--\(option.name): expected a file name")
    }
    if !option.choices.isEmpty, !option.choices.contains(value) {
      let message = Nearest.message("value", value, among: option.choices)
      // Without a suggestion, the message lists the choices itself.
      let isTypo = Nearest.name(to: value, among: option.choices) != nil
      throw Failure("--\(option.name): \(message)" + (isTypo ? " (\(shown))" : ""))
    }
    return value
  }

  private static func checkCount(_ operands: [String], _ command: Command) throws(Failure) {
    let count = command.operandCount
    if operands.count < count.lowerBound {
      throw Failure("\(command.operands) is missing; write `\(command.synopsis)`")
    }
    if operands.count > count.upperBound {
      let extra = operands[count.upperBound]
      throw Failure("unexpected '\(extra)'; write `\(command.synopsis)`")
    }
  }

  public func has(_ option: Option) -> Bool { values[option.name] != nil }

  public func text(_ option: Option) -> String? { values[option.name]?.last }

  public func all(_ option: Option) -> [String] { values[option.name] ?? [] }

  public var wantsJSON: Bool { text(.textOrJSON) == "json" }
}

extension Command {
  /// The command line that the user can run to get help for this command.
  public var help: String { "clustertop\(name.isEmpty ? "" : " \(name)") --help" }
}

// Parses and validates option values.
extension Arguments {
  /// Returns the option's value as an integer. Throws `Failure` if it is invalid or out of `range`.
  public func integer(_ option: Option, in range: ClosedRange<Int>) throws(Failure) -> Int? {
    guard let text = text(option) else { return nil }
    guard let value = Int(text), range.contains(value) else {
      throw invalidValue(
        option, text, "a whole number from \(range.lowerBound) to \(range.upperBound)")
    }
    return value
  }

  /// Returns the value of `--seed`. Throws `Failure` if it is invalid.
  public func seed() throws(Failure) -> UInt64? {
    guard let text = text(.seed) else { return nil }
    guard let seed = UInt64(text) else {
      throw invalidValue(.seed, text, "a whole number from 0 to \(UInt64.max)")
    }
    return seed
  }

  /// Returns the option's value as a number. A leading `x`, as in `x10`, is ignored. Throws
  /// `Failure` if the value is invalid or out of `range`.
  public func number(_ option: Option, in range: ClosedRange<Double>) throws(Failure) -> Double? {
    guard let text = text(option) else { return nil }
    let digits = text.hasPrefix("x") ? String(text.dropFirst()) : text
    guard let value = Double(digits), range.contains(value) else {
      throw invalidValue(option, text, "a number from \(range.lowerBound) to \(range.upperBound)")
    }
    return value
  }

  /// Returns a value such as `90%` or `0.9` as a share. Throws `Failure` unless it is above 0 and at
  /// most 1.
  public func share(_ option: Option) throws(Failure) -> Double? {
    guard let text = text(option) else { return nil }
    let value = text.hasSuffix("%") ? Double(text.dropLast()).map { $0 / 100 } : Double(text)
    guard let value, value > 0, value <= 1 else {
      throw invalidValue(option, text, "a share above 0% and up to 100%, such as 90% or 0.9")
    }
    return value
  }

  /// Returns the option's value as a duration. Throws `Failure` if it is invalid or out of `range`.
  public func duration(_ option: Option, in range: ClosedRange<SimDuration>) throws(Failure)
    -> SimDuration?
  {
    guard let text = text(option) else { return nil }
    switch SimDuration.parse(text) {
    case .failure(let problem): throw Failure("--\(option.name): \(problem)")
    case .success(let span):
      guard range.contains(span) else {
        throw invalidValue(
          option, text, "a duration from \(range.lowerBound) to \(range.upperBound)")
      }
      return span
    }
  }

  private func invalidValue(_ option: Option, _ text: String, _ expected: String) -> Failure {
    Failure("--\(option.name): '\(text)' is not \(expected)")
  }
}
