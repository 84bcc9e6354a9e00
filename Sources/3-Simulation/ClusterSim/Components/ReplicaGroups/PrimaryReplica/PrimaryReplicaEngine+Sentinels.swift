// The rules in which Redis's Sentinels differ from other voters, as in `sentinel.c`.
extension PrimaryReplicaEngine {
  /// A Sentinel reconfigures a second master only after it has seen it for four of its 2s publish
  /// periods, and then on the reply to an `INFO`, which it sends every 10s.
  private static var sentinelPatience: SimDuration { .seconds(10) }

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

  /// Whether the Sentinels may replace a silent master now. A majority of them that finds no replica
  /// to promote waits for `replication.retry_after`.
  mutating func sentinelsMayTry(_ group: GroupID, _ servers: GroupServers, _ world: inout World)
    -> Bool
  {
    let sentinels = voters(of: group, servers, world)
    let running = sentinels.filter { world.hosts[$0.index].state == .up }
    guard !running.isEmpty, voterState!.retryAt[group] ?? .zero <= world.now else { return false }
    if voterState!.noticedAt[group] == nil { voterState!.noticedAt[group] = world.now }
    voterState!.retryAt[group] = nil
    let primary = voterState!.primaries[group]
    let hasQuorum = running.contains { one in
      2 * running.count { world.reachable(one, $0) } > sentinels.count
    }
    guard hasQuorum, failoverObstacle(replacing: primary, servers, world) != nil else {
      return true
    }
    voterState!.retryAt[group] = world.now + world.settings.replication.retryAfter
    return false
  }
}
