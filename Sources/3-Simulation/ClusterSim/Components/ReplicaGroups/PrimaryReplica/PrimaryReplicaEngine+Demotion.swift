// How a primary that has lost its role ceases to be one, where a product doesn't do that at once.
extension PrimaryReplicaEngine {
  /// A Sentinel reconfigures a second master only after it has seen it for four of its 2s publish
  /// periods, and then on the reply to an `INFO`, which it sends every 10s (`sentinel.c`).
  private static var sentinelPatience: SimDuration { .seconds(10) }

  /// PostgreSQL's `wal_sender_timeout`, in nanoseconds.
  private static var walSenderTimeout: Int64 { 60_000_000_000 }

  /// Whether a deposed Redis master ignores news of its successor. Only a Sentinel can demote it.
  mutating func awaitsSentinels(
    _ server: Int, despite message: PrimaryReplicaMessage, _ world: inout World
  ) -> Bool {
    guard world.settings.replication.decider == .sentinels, nodes[server].role == .primary,
      message.timeline > nodes[server].disk.timeline, [.ship, .refused].contains(message.kind)
    else { return false }
    let gap = .seconds(1) + world.settings.replication.heartbeat
    var since = world.now
    if let seen = voterState!.sightings[server], world.now - seen.upperBound <= gap {
      since = seen.lowerBound
    }
    voterState!.sightings[server] = since...world.now
    return world.now - since < Self.sentinelPatience
  }

  /// Patroni demotes a primary by restarting it. The shutdown waits until each connected standby has
  /// the whole log or has timed out, and PostgreSQL accepts no connections meanwhile.
  func hasSilentStandby(_ server: Int, _ servers: GroupServers, _ world: inout World) -> Bool {
    let now = world.clock(of: servers[server].host)
    return nodes[server].others.contains { slot in
      let standby = world.hosts[servers.host(at: UInt8(slot), of: servers[server].group).index]
      let heardAt = nodes[server].progress[slot].heardAt
      return (standby.state != .killed || standby.isPoweredOff) && heardAt != .min
        && (1_000_000_000..<Self.walSenderTimeout).contains(now - heardAt)
    }
  }
}
