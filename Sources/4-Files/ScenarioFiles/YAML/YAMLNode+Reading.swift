import ClusterSim
import FileFormats

// Reads typed values from a node. Every error has its file, line and column. It calls the value
// `what`, which may be left out for a field's value, since that goes by the field's name.
extension YAMLNode {
  /// The entries of a mapping that allows arbitrary keys.
  public func mapping(_ what: String? = nil, example: String) throws(ScenarioError) -> [Entry] {
    if let entries { return entries }
    throw fail("\(what ?? "`\(label)`") must be a mapping such as `\(example): …`, not \(kind)")
  }

  public func list(_ what: String? = nil, limit: Int) throws(ScenarioError) -> [YAMLNode] {
    guard let items else {
      throw fail("\(what ?? label) must be a list, not \(kind); start each entry with `- `")
    }
    guard items.count <= limit else {
      throw items[limit].fail("\(what ?? label) has more than \(limit) entries")
    }
    return items
  }

  /// A single value as text; it must not be empty.
  public func scalar(_ what: String? = nil) throws(ScenarioError) -> String {
    if case .scalar(let text, _) = content, !isEmpty { return text }
    throw fail("\(what ?? label) must be a single value, not \(kind)")
  }

  /// Free text of at most `limit` characters, with trailing spaces and line feeds removed.
  public func text(_ what: String? = nil, limit: Int) throws(ScenarioError) -> String {
    var text = try scalar(what)[...]
    while let last = text.last, last == "\n" || last == " " { text.removeLast() }
    let length = text.count - addedLength
    guard length <= limit else {
      throw fail("\(what ?? label) has \(length) characters; expected at most \(limit)")
    }
    guard !text.isEmpty else { throw fail("\(what ?? label) is empty") }
    return String(text)
  }

  /// Reads a string as `text` does, but replaces control characters with visible ones, so that the
  /// result is a single line.
  public func line(_ what: String? = nil, limit: Int) throws(ScenarioError) -> String {
    Sanitized.line(try text(what, limit: limit))
  }

  func name(_ what: String) throws(ScenarioError) -> String {
    let text = try scalar(what)
    guard Name.isName(text) else { throw fail(Name.problem(with: text, for: what)) }
    return text
  }

  func integer(_ what: String? = nil, in range: ClosedRange<Int>) throws(ScenarioError) -> Int {
    if let value = Int(try scalar(what)), range.contains(value) { return value }
    throw unexpected(what, "a whole number from \(range.lowerBound) to \(range.upperBound)")
  }

  func number(in range: ClosedRange<Double>) throws(ScenarioError) -> Double {
    if let value = Double(try scalar()), range.contains(value) { return value }
    throw unexpected(label, "a number from \(range.lowerBound) to \(range.upperBound)")
  }

  public func span(in range: ClosedRange<SimDuration>) throws(ScenarioError) -> SimDuration {
    if let value = try? SimDuration.parse(scalar()).get(), range.contains(value) { return value }
    throw unexpected(
      label, "a duration from \(range.lowerBound) to \(range.upperBound), such as 20s")
  }

  package func flag() throws(ScenarioError) -> Bool {
    if case .flag(let flag)? = try? SettingKind.flag.parse(scalar()) { return flag }
    throw unexpected(label, "true or false")
  }

  package func seed() throws(ScenarioError) -> UInt64 {
    if let seed = UInt64(try scalar()) { return seed }
    throw fail("seed must be a whole number from 0 to \(UInt64.max)")
  }

  func condition(_ names: ActionNames?) throws(ScenarioError) -> Condition {
    let node = withCurrentNames(in: .condition)
    let text = try node.line("a condition", limit: Condition.textLimit)
    var parser = ConditionParser(text, names: names)
    do { return try parser.condition(text) } catch { throw node.fail(error) }
  }

  func metric(_ names: ActionNames?) throws(ScenarioError) -> Metric {
    let node = withCurrentNames(in: .condition)
    let text = try node.scalar("a metric")
    do { return try Metric.parse(text, names: names) } catch { throw node.fail(error) }
  }

  // MARK: Errors

  public func fail(_ message: String) -> ScenarioError {
    ScenarioError(file: file, at: position, message)
  }

  /// Reports a mistake within the value's text, of which the parser saw all but the first `offset`
  /// characters. The position is exact if the value is on one line without escapes. For a block
  /// scalar, it is the start of the value.
  func fail(_ error: LineError, offset: Int = 0) -> ScenarioError {
    var position = position
    let index = indexInFile(offset + error.column - 1)
    switch content {
    case .scalar(_, .plain): position.column += index
    case .scalar(_, .quoted): position.column += index + 1
    case .scalar(_, .block), .sequence, .mapping: break
    }
    return ScenarioError(file: file, at: position, error.message)
  }

  /// The error for a word that is none of `known`.
  public func unknown(_ what: String, _ word: String, among known: [String]) -> ScenarioError {
    fail(Nearest.message(what, Sanitized.line(word), among: known))
  }

  private func unexpected(_ what: String?, _ expectation: String) -> ScenarioError {
    let found = (try? scalar()).map { "'\(Sanitized.line($0))'" } ?? kind
    return fail("\(what ?? label) must be \(expectation), not \(found)")
  }
}

extension YAMLNode.Entry {
  /// The key as a value, with its own position.
  public var keyNode: YAMLNode {
    YAMLNode(file: value.file, position: keyPosition, content: .scalar(key, .plain))
  }

  /// An error at the key's position.
  public func fail(_ message: String) -> ScenarioError { keyNode.fail(message) }

  /// The error for a field that is given twice under different names.
  func duplicates(_ first: Self) -> ScenarioError {
    fail("`\(key)` duplicates `\(first.key)` on line \(first.keyPosition.line); keep one")
  }
}
