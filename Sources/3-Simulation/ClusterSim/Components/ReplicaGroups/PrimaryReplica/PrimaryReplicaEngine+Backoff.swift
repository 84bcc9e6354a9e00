// With `replication.connection_timeout`, a replica keeps its connection to the primary through a
// partition. The primary's TCP doubles its wait after each attempt, so the log flows again only with the
// first attempt after the heal. The replica drops the shipments until then, and asks for them again.
extension PrimaryReplicaEngine {
  /// Called when a primary ships its log to the server in a slot.
  func backOffIfPartitioned(
    _ primary: Int, to slot: UInt8, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard world.settings.replication.connectionTimeout > .zero else { return }
    let replica = servers.groups[servers[primary].group][Int(slot)]
    let (from, to) = (servers[primary].host, servers[replica].host)
    guard world.network.isBlocked(from, to), nodes[replica].source == nodes[primary].me else {
      return
    }
    world.retransmissions.backOff(
      from: from, to: to, first: world.settings.network.retransmit.nanoseconds,
      now: world.now.nanoseconds)
  }

  /// Whether a shipment would still be in its sender's buffer. If not, the backoff is over.
  func waitsForBackoff(
    _ shipment: Message, from slot: UInt8, at replica: Int, _ world: inout World
  ) -> Bool {
    let timeout = world.settings.replication.connectionTimeout
    let (from, to) = (NodeID(shipment.from), NodeID(shipment.to))
    guard timeout > .zero, let wait = world.retransmissions.lastBackoff(from: from, to: to) else {
      return false
    }
    let isKept =
      nodes[replica].source == slot
      && world.clock(of: to) - nodes[replica].lastContact < timeout.nanoseconds
    if isKept, world.now.nanoseconds < wait.upperBound { return true }
    world.retransmissions.endBackoff(from: from, to: to)
    return false
  }
}
