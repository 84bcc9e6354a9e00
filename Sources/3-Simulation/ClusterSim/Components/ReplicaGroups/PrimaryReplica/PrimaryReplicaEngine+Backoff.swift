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

  /// Whether a replica's connection to a primary waits for its next retransmission.
  func waitsForBackoff(_ replica: Int, from primary: Int, _ servers: GroupServers, _ world: World)
    -> Bool
  {
    let (from, to) = (servers[primary].host, servers[replica].host)
    guard let wait = world.retransmissions.lastBackoff(from: from, to: to) else { return false }
    let silence = world.clock(of: to) - nodes[replica].lastContact
    return world.now.nanoseconds < wait.upperBound && nodes[replica].source == nodes[primary].me
      && silence < world.settings.replication.connectionTimeout.nanoseconds
  }

  /// Whether a shipment that arrives would still be in its sender's buffer. If not, the backoff is over.
  func isHeldUp(
    from slot: UInt8, to replica: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    guard world.settings.replication.connectionTimeout > .zero, world.retransmissions.hasBackoffs
    else { return false }
    let primary = servers.groups[servers[replica].group][Int(slot)]
    if waitsForBackoff(replica, from: primary, servers, world) { return true }
    world.retransmissions.endBackoff(from: servers[primary].host, to: servers[replica].host)
    return false
  }
}
