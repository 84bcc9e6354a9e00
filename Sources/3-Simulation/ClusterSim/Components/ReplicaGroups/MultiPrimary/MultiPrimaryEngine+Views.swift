extension MultiPrimaryEngine {
  static let record = EngineRecord(
    name: "multi-primary", title: "Multi-primary",
    about: "Both sides of a partition accept writes, which may conflict afterward.",
    examples: "active-active",
    details: """
      Every server accepts writes and replicates them, so a key stays available
      during a partition to any client that reaches one of its servers. If two
      servers write the same key concurrently, the later timestamp wins and the
      other write is lost. With storage.versions=vector, both are kept as siblings.
      """,
    who: "every replica", does: "accepts writes",
    settings: [
      "replication.ship_delay", "replication.heartbeat", "replication.log_limit", "storage.fsync",
      "storage.page_cache",
      "storage.sync_interval", "ring.move_rate", "storage.versions", "storage.merge",
      "storage.vector_limit", "replication.replay_on_workers",
    ])

  /// Describes a replica group's servers for display. Every server is a primary, and its lag is how
  /// far it is behind the other servers' logs.
  func views(of group: GroupID, _ servers: GroupServers, _ world: World) -> [ReplicaServerView] {
    let present = servers.present(group)
    let written = present.reduce(0) { $0 + nodes[$1].last }
    return present.map { number in
      let (server, node) = (servers[number], nodes[number])
      let backlog = lag(of: number, at: world.now, servers)
      let runs = world.hosts[server.host.index].state == .up
      let missing = present.map { other in
        let received = other == number ? node.last : node.disk.received[Int(nodes[other].me)]
        return max(0, Int(nodes[other].last) - Int(received))
      }
      return ReplicaServerView(
        host: server.host, isRunning: runs, role: .primary, isServing: runs && !node.disk.isBlank,
        last: node.last, applied: written - UInt64(backlog.entries), lagEntries: backlog.entries,
        lag: backlog.age, missingWrites: missing, isBlank: node.disk.isBlank, counts: server.counts,
        snapshotProgress: servers.snapshotProgress(group, to: server.host))
    }
  }
}

extension Settings.Engine {
  public static let multiPrimary = Self(rawValue: MultiPrimaryEngine.record.name)!
}
