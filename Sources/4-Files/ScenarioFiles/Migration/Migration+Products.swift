import ClusterSim

// The files that an earlier `new` wrote for a product.
extension Migration {
  private static let driverFields = [
    "discovery", "pool", "down_after", "ack_timeout", "max_unanswered", "idempotent",
  ]

  /// The settings without which a file would get the driver of its product. Format 12 has `any`
  /// without `client.down_after`, which had no effect on it.
  static func pathsThatChooseDriver(in settings: Settings) -> [String] {
    guard settings.client.routing == .direct else { return [] }
    return ["client.discovery"] + (settings.client.discovery == .any ? ["client.down_after"] : [])
  }

  /// Gives directly routed clients the driver of a product, as far as their file leaves that open.
  static func adoptDriver(
    of id: String, in settings: inout Settings, where isOpen: (String) -> Bool
  ) {
    guard pathsThatChooseDriver(in: settings).contains(where: isOpen),
      let driver = DatabaseSetup(named: id)?.fields["client"]
    else { return }
    for field in driverFields where isOpen("client." + field) {
      guard let value = try? driver[field]?.scalar() else { continue }
      try! settings.set("client." + field, to: value)
    }
  }

  /// An old file of etcd assumes that clients avoid a member that can't serve them, unlike its driver.
  static func isOutdated(_ assumption: Assumption, under settings: Settings) -> Bool {
    assumption.setting == "client.routing" && settings.client.discovery == .any
  }

  /// The words after which the notes of 0.9.0 and earlier quote whole lines of a paste.
  private static let quoteLeads = [
    "Pasted, but not used: ", "pasted output says ", "pasted output also says ",
    "in lines that are not used: ", "is used; in doubt: ", "is used, without: ", " the message ",
  ]

  /// An assumption without the pasted lines that its note quotes, which may hold a password.
  static func withoutPastedLines(_ assumption: Assumption) -> Assumption {
    let note = assumption.note
    let starts = quoteLeads.compactMap { note.firstRange(of: $0 + "'")?.upperBound }
    guard let start = starts.min() else { return assumption }
    let rest = note[start...].lastIndex(of: "'").map { note[$0...].dropFirst() } ?? ""
    var cleaned = assumption
    cleaned.note = note[..<start].dropLast() + "(removed)" + rest
    return cleaned
  }
}
