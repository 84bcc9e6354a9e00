import ClusterSim

extension Settings {
  private static let driverFields = [
    "discovery", "pool", "down_after", "ack_timeout", "max_unanswered",
  ]

  /// The settings without which a file would get the driver of its product. Format 12 has `any`
  /// without `client.down_after`, which had no effect on it.
  var pathsThatChooseDriver: [String] {
    guard client.routing == .direct else { return [] }
    return ["client.discovery"] + (client.discovery == .any ? ["client.down_after"] : [])
  }

  /// Gives directly routed clients the driver of a product, as far as their file leaves that open.
  mutating func adoptDriver(of id: String, where isOpen: (String) -> Bool) {
    guard pathsThatChooseDriver.contains(where: isOpen),
      let driver = DatabaseSetup(named: id)?.fields["client"]
    else { return }
    for field in Self.driverFields where isOpen("client." + field) {
      guard let value = try? driver[field]?.scalar() else { continue }
      try! set("client." + field, to: value)
    }
  }
}
