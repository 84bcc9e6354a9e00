import ClusterSim
import FileFormats

/// The fields of a YAML mapping, by name.
public struct YAMLFields {
  /// The node at which errors about the whole mapping are reported.
  public let owner: YAMLNode
  public let entries: [YAMLNode.Entry]
  /// The table that declares the fields. Without one, any name is accepted.
  private let table: FieldTable?
  private let byName: [String: YAMLNode.Entry]

  package init(_ entries: [YAMLNode.Entry], of owner: YAMLNode, table: FieldTable? = nil) {
    (self.owner, self.entries, self.table) = (owner, entries, table)
    byName = Dictionary(entries.map { ($0.key, $0) }, uniquingKeysWith: { first, _ in first })
  }

  /// The value of a field. Errors call the value `name`.
  public subscript(name: String) -> YAMLNode? {
    var node = entry(name)?.value
    node?.label = name
    return node
  }

  func entry(_ name: String) -> YAMLNode.Entry? { byName[name] }

  public func require(_ name: String) throws(ScenarioError) -> YAMLNode {
    if let node = self[name] { return node }
    let help = table?[name]?.help ?? ""
    throw owner.fail("the required field `\(name)` is missing" + (help.isEmpty ? "" : ": \(help)"))
  }

  /// An optional field's value, in the range that its table declares.
  func integer(_ name: String) throws(ScenarioError) -> Int? {
    guard case .integer(let range)? = table?[name]?.type else { preconditionFailure(name) }
    return try self[name]?.integer(in: range)
  }

  /// An optional field's value, in the range that its table declares.
  public func number(_ name: String) throws(ScenarioError) -> Double? {
    guard case .number(let range)? = table?[name]?.type else { preconditionFailure(name) }
    return try self[name]?.number(in: range)
  }

  /// An optional field's value, which must be one of the choices that its table declares.
  package func choice(_ name: String) throws(ScenarioError) -> String? {
    guard case .choice(let words)? = table?[name]?.type else { preconditionFailure(name) }
    guard let node = self[name] else { return nil }
    let word = try node.scalar()
    guard words.contains(word) else { throw node.unknown(name, word, among: words) }
    return word
  }
}

extension YAMLNode {
  /// The fields of a mapping. Throws if a field is not in `table`, or a required one is missing.
  package func fields(_ table: FieldTable) throws(ScenarioError) -> YAMLFields {
    let entries = try mapping(table.what, example: table.fields[0].name)
    let fields = YAMLFields(entries, of: self, table: table)
    if let entry = entries.first(where: { table[$0.key] == nil }) {
      throw entry.fail(table.message(forUnknown: entry.key))
    }
    for name in table.required { _ = try fields.require(name) }
    return fields
  }

  /// Reads the fields of a YAML mapping for which there is no `FieldTable`. `known` lists the valid
  /// field names, and `what` is what error messages call the mapping.
  public func fields(_ what: String, known: [String]) throws(ScenarioError) -> YAMLFields {
    try fields(FieldTable(what, known.map { Field($0, .text, "") }))
  }
}

extension FieldTable {
  fileprivate func message(forUnknown key: String) -> String {
    if Int(key) != nil {
      return "unknown field '\(key)'; if you meant a decimal number, use a point (0.5, not 0,5)"
    }
    let (what, word) = ("field of \(what)", Sanitized.line(key))
    if let advice = advice(word) { return "unknown \(what) '\(word)'; \(advice)" }
    // Leave dotted names such as `cache.ttl` out of the list of known fields. They are only another
    // way to write a nested field.
    let names = fields.map(\.name).filter { !$0.contains(".") }
    let known =
      names.count <= 12
      ? names.joined(separator: ", ")
      : names.prefix(6).joined(separator: ", ")
        + " and \(names.count - 6) more, which `clustertop schema` lists"
    return Nearest.message(
      what, word, among: fields.map(\.name), otherwise: "known: " + known)
  }
}
