import FileFormats

/// The cluster that a database's name opens, as the fields of a `setup`. The products are known only to
/// a higher layer, so a test generates these from them.
struct DatabaseSetup {
  let id: String
  let fields: YAMLFields

  private static let entries = try! YAMLParser.parse(
    EmbeddedFile.databaseSetups.bytes, file: "built-in:setups"
  ).mapping(example: "etcd")

  /// Finds a database by its ID or an alias.
  init?(named name: String) {
    let word = YAMLNode.Content.scalar(name.lowercased(), .plain)
    guard
      let entry = Self.entries.first(where: {
        $0.value["names"]?.items?.contains { $0.content == word } == true
      })
    else { return nil }
    (id, fields) = (entry.key, try! entry.value["setup"]!.fields(ScenarioReader.setupFields))
  }

  init(_ node: YAMLNode) throws(ScenarioError) {
    let name = try node.line("a database", limit: 64)
    guard let found = Self(named: name) else {
      throw node.unknown("database", name, among: Self.entries.map(\.key))
    }
    self = found
  }
}
