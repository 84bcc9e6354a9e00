import ClusterSim

extension Settings {
  private static let products = try! YAMLParser.parse(
    EmbeddedFile.products.bytes, file: "built-in:products")

  /// Gives directly routed clients the driver of a product, as far as their file leaves that open.
  mutating func adoptDriver(of id: String, where isOpen: (String) -> Bool) {
    guard client.routing == .direct else { return }
    let product = Self.products.entries?.first {
      let aliases =
        (try? $0.value["aliases"]?.scalar())?.split(separator: " ").map(String.init) ?? []
      return ([$0.key] + aliases).contains(id.lowercased())
    }
    for path in ["client.discovery", "client.pool", "client.down_after"] where isOpen(path) {
      guard let line = try? product?.value["settings"]?[path]?.scalar() else { continue }
      try! set(path, to: String(line.prefix { $0 != "," }))
    }
  }
}
