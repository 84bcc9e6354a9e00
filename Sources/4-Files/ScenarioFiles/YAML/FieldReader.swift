import ClusterSim
import FileFormats

/// Reads typed values from YAML nodes. Every error has its file, line and column.
public struct FieldReader {
  public let file: String

  public init(file: String) {
    self.file = file
  }

  /// The fields of a YAML mapping, after their names have been validated.
  public struct Fields {
    public let position: TextPosition
    public let entries: [YAMLNode.Entry]

    let table: FieldTable?
    /// The first entry of each field, by the field's own name.
    private let byName: [String: YAMLNode.Entry]

    init(position: TextPosition, entries: [YAMLNode.Entry], table: FieldTable?) {
      (self.position, self.entries, self.table) = (position, entries, table)
      byName = Dictionary(
        entries.map { (table?.ownName(of: $0.key) ?? $0.key, $0) },
        uniquingKeysWith: { first, _ in first })
    }

    /// The value of a field, under its name or any of its aliases.
    public func node(_ name: String) -> YAMLNode? { entry(name)?.value }

    func entry(_ name: String) -> YAMLNode.Entry? { byName[table?.ownName(of: name) ?? name] }
  }

  public func fail(_ position: TextPosition, _ message: String) -> ScenarioError {
    ScenarioError(file: file, line: position.line, column: position.column, message: message)
  }

  /// The fields of `node`. Throws if a field is not in `table`, if a field is given twice, or if a
  /// required field is missing.
  package func fields(_ node: YAMLNode, _ table: FieldTable) throws(ScenarioError) -> Fields {
    let entries = try entries(node, table.what, example: table.fields[0].name)
    let fields = Fields(position: node.position, entries: entries, table: table)
    for entry in entries {
      guard table.ownName(of: entry.key) != nil else {
        throw fail(entry.keyPosition, unknown(entry.key, table))
      }
      if let first = fields.entry(entry.key), first.key != entry.key {
        throw repeated(entry, first)
      }
    }
    for name in table.required { _ = try require(fields, name) }
    return fields
  }

  /// Reads the fields of a YAML mapping for which there is no `FieldTable`. `known` lists the valid
  /// field names, and `what` is what error messages call the mapping.
  public func fields(_ node: YAMLNode, _ what: String, known: [String]) throws(ScenarioError)
    -> Fields
  {
    try fields(node, FieldTable(what, known.map { Field($0, .text, "") }))
  }

  public func require(_ fields: Fields, _ name: String) throws(ScenarioError) -> YAMLNode {
    if let node = fields.node(name) { return node }
    let help = fields.table?[name]?.help ?? ""
    throw fail(
      fields.position,
      "the required field `\(name)` is missing" + (help.isEmpty ? "" : ": \(help)"))
  }

  /// The error for a field that is given twice under different names.
  func repeated(_ entry: YAMLNode.Entry, _ first: YAMLNode.Entry) -> ScenarioError {
    fail(
      entry.keyPosition,
      "`\(entry.key)` duplicates `\(first.key)` on line \(first.keyPosition.line); keep one")
  }

  private func unknown(_ key: String, _ table: FieldTable) -> String {
    if Int(key) != nil {
      return "unknown field '\(key)'; if you meant a decimal number, use a point (0.5, not 0,5)"
    }
    let (what, word) = ("field of \(table.what)", Sanitized.line(key))
    if let advice = table.advice(word) { return "unknown \(what) '\(word)'; \(advice)" }
    // Leave dotted names such as `cache.ttl` out of the list of known fields. They are only another
    // way to write a nested field.
    let names = table.fields.map(\.name).filter { !$0.contains(".") }
    let known =
      names.count <= 12
      ? names.joined(separator: ", ")
      : names.prefix(6).joined(separator: ", ")
        + " and \(names.count - 6) more, which `clustertop schema` lists"
    return Nearest.message(
      what, word, among: table.fields.flatMap { [$0.name] + $0.aliases },
      otherwise: "known: " + known)
  }

  /// An optional field's value, in the range that its table declares.
  func integer(_ fields: Fields, _ name: String) throws(ScenarioError) -> Int? {
    guard case .integer(let range)? = fields.table?[name]?.type else { preconditionFailure(name) }
    return try fields.node(name).map { node throws(ScenarioError) in try integer(node, name, range)
    }
  }

  /// An optional field's value, in the range that its table declares.
  public func number(_ fields: Fields, _ name: String) throws(ScenarioError) -> Double? {
    guard case .number(let range)? = fields.table?[name]?.type else { preconditionFailure(name) }
    return try fields.node(name).map { node throws(ScenarioError) in try number(node, name, range) }
  }

  /// The value of an optional field, which must be one of the choices that the field's definition
  /// declares.
  package func choice(_ fields: Fields, _ name: String) throws(ScenarioError) -> String? {
    guard case .choice(let words)? = fields.table?[name]?.type else { preconditionFailure(name) }
    guard let node = fields.node(name) else { return nil }
    let word = try scalar(node, name)
    guard words.contains(word) else {
      throw fail(node.position, Nearest.message(name, Sanitized.line(word), among: words))
    }
    return word
  }

  package func seed(_ node: YAMLNode) throws(ScenarioError) -> UInt64 {
    guard let seed = UInt64(try scalar(node, "seed")) else {
      throw fail(node.position, "seed must be a whole number from 0 to \(UInt64.max)")
    }
    return seed
  }

  /// Returns the entries of a YAML mapping that allows arbitrary keys. Throws if `node` is not a
  /// mapping.
  public func entries(
    _ node: YAMLNode, _ what: String, example: String
  ) throws(ScenarioError) -> [YAMLNode.Entry] {
    guard case .mapping(let entries) = node.content else {
      throw fail(
        node.position, "\(what) must be a mapping such as `\(example): …`, not \(node.kind)")
    }
    return entries
  }

  public func list(_ node: YAMLNode, _ what: String, limit: Int) throws(ScenarioError) -> [YAMLNode]
  {
    guard case .sequence(let items) = node.content else {
      throw fail(
        node.position, "\(what) must be a list, not \(node.kind); start each entry with `- `")
    }
    guard items.count <= limit else {
      throw fail(items[limit].position, "\(what) has more than \(limit) entries")
    }
    return items
  }

  /// A single value as text; it must not be empty.
  public func scalar(_ node: YAMLNode, _ what: String) throws(ScenarioError) -> String {
    guard case .scalar(let text, _) = node.content, !node.isEmpty else {
      throw fail(node.position, "\(what) must be a single value, not \(node.kind)")
    }
    return text
  }

  /// Free text of at most `limit` characters, with trailing spaces and line feeds removed.
  public func text(_ node: YAMLNode, _ what: String, limit: Int) throws(ScenarioError) -> String {
    var text = try scalar(node, what)[...]
    while let last = text.last, last == "\n" || last == " " { text.removeLast() }
    guard text.count <= limit else {
      throw fail(node.position, "\(what) has \(text.count) characters; expected at most \(limit)")
    }
    guard !text.isEmpty else { throw fail(node.position, "\(what) is empty") }
    return String(text)
  }

  /// Reads a string as `text` does, but replaces control characters with visible ones, so that the
  /// result is a single line.
  public func line(_ node: YAMLNode, _ what: String, limit: Int) throws(ScenarioError) -> String {
    Sanitized.line(try text(node, what, limit: limit))
  }

  public func name(_ node: YAMLNode, _ what: String) throws(ScenarioError) -> String {
    let text = try scalar(node, what)
    guard Name.isName(text) else {
      throw fail(
        node.position, "'\(Sanitized.line(text))' is not a valid name for \(what); \(Name.rule)")
    }
    return text
  }

  func integer(
    _ node: YAMLNode, _ what: String, _ range: ClosedRange<Int>
  ) throws(ScenarioError) -> Int {
    guard let value = Int(try scalar(node, what)), range.contains(value) else {
      throw unexpected(
        node, "\(what) must be a whole number from \(range.lowerBound) to \(range.upperBound)")
    }
    return value
  }

  package func flag(_ node: YAMLNode, _ what: String) throws(ScenarioError) -> Bool {
    guard case .flag(let flag)? = try? SettingKind.flag.parse(try scalar(node, what)) else {
      throw unexpected(node, "\(what) must be true or false")
    }
    return flag
  }

  public func number(
    _ node: YAMLNode, _ what: String, _ range: ClosedRange<Double>
  ) throws(ScenarioError) -> Double {
    guard let value = Double(try scalar(node, what)), range.contains(value) else {
      throw unexpected(
        node, "\(what) must be a number from \(range.lowerBound) to \(range.upperBound)")
    }
    return value
  }

  public func span(
    _ node: YAMLNode, _ what: String, _ range: ClosedRange<SimDuration>
  ) throws(ScenarioError) -> SimDuration {
    guard let value = try? SimDuration.parse(try scalar(node, what)).get(), range.contains(value)
    else {
      throw unexpected(
        node,
        "\(what) must be a duration from \(range.lowerBound) to \(range.upperBound), such as "
          + "20s")
    }
    return value
  }

  /// Parses a condition. An error gives the position of the mistake within the condition's text.
  public func condition(_ node: YAMLNode, _ names: ActionNames?) throws(ScenarioError) -> Condition
  {
    let text = try line(node, "a condition", limit: Condition.textLimit)
    do {
      return try Condition.parse(text, names: names)
    } catch { throw fail(inside(node, error.column), error.message) }
  }

  /// Converts a 1-based column within a value's text to a position in the file. The result is exact
  /// if the value is on one line without escapes. For a block scalar, it is the start of the value.
  func inside(_ node: YAMLNode, _ column: Int) -> TextPosition {
    var position = node.position
    switch node.content {
    case .scalar(_, .plain): position.column += column - 1
    case .scalar(_, .quoted): position.column += column
    case .scalar(_, .block), .sequence, .mapping: break
    }
    return position
  }

  private func unexpected(_ node: YAMLNode, _ expectation: String) -> ScenarioError {
    guard case .scalar(let text, _) = node.content, !node.isEmpty else {
      return fail(node.position, "\(expectation), not \(node.kind)")
    }
    return fail(node.position, "\(expectation), not '\(Sanitized.line(text))'")
  }
}

extension FieldReader.Fields {
  /// The fields of a mapping in another program's file, whose names are not checked.
  public init(position: TextPosition, entries: [YAMLNode.Entry]) {
    self.init(position: position, entries: entries, table: nil)
  }
}
