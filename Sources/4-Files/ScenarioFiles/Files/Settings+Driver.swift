import ClusterSim

extension Settings {
  private static let products = try! YAMLParser.parse(
    EmbeddedFile.products.bytes, file: "built-in:products")

  private static let driverPaths = [
    "discovery", "pool", "down_after", "ack_timeout", "max_unanswered",
  ].map { "client." + $0 }

  /// The settings without which a file would get the driver of its product. Format 12 has `any`
  /// without `client.down_after`, which had no effect on it.
  var pathsThatChooseDriver: [String] {
    guard client.routing == .direct else { return [] }
    return ["client.discovery"] + (client.discovery == .any ? ["client.down_after"] : [])
  }

  /// Gives directly routed clients the driver of a product, as far as their file leaves that open.
  mutating func adoptDriver(of id: String, where isOpen: (String) -> Bool) {
    guard pathsThatChooseDriver.contains(where: isOpen) else { return }
    let product = Self.products.entries?.first {
      let aliases =
        (try? $0.value["aliases"]?.scalar())?.split(separator: " ").map(String.init) ?? []
      return ([$0.key] + aliases).contains(id.lowercased())
    }
    for path in Self.driverPaths where isOpen(path) {
      guard let line = try? product?.value["settings"]?[path]?.scalar() else { continue }
      try! set(path, to: String(line.prefix { $0 != "," }))
    }
  }
}
