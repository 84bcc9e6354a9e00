extension PrimaryReplicaEngine {
  static let record = EngineRecord(
    name: "primary-replica", title: "Primary and replicas",
    about: "A primary handles all writes. If it dies, a replica is promoted.",
    examples: "MySQL, PostgreSQL",
    details: """
      Each group has one primary. It accepts all writes and ships them to its
      replicas. replication.mode says how many replicas must have a write before
      it is acknowledged: none (async), one (semi-sync), a majority or all (sync).
      replication.decider says who replaces a dead primary: by default a majority
      of its replicas, but in plain MySQL and PostgreSQL only an operator. Without
      replication.fencing, a partition can produce two primaries: split brain.
      """,
    who: "1 primary", does: "accepts a key's writes",
    version: { time in
      let logPosition = LogPosition(time: time.nanoseconds)
      return time == .zero
        ? "the start"
        : "timeline \(logPosition.timeline), position \(logPosition.position)"
          + (logPosition.generation > 0 ? ", shard generation \(logPosition.generation + 1)" : "")
    },
    settings: [
      "replication.", "storage.fsync", "storage.sync_interval", "storage.page_cache",
      "ring.move_rate",
    ])

  /// Returns a number that orders the versions of one key. It is the version's position in the log,
  /// which also identifies the primary that wrote it. Two different versions therefore never tie.
  static func ordinal(of version: Version) -> Int64 { version.time }

  func views(of group: GroupID, _ servers: GroupServers, _ world: World) -> [ReplicaServerView] {
    let leader = leading(group, servers)
    let log = nodes[leader].disk.log
    let isLeaderDown = world.hosts[servers[leader].host.index].state == .killed
    return servers.present(group).map { number in
      let (server, node) = (servers[number], nodes[number])
      let runs = world.hosts[server.host.index].state == .up
      let hasMore = !log.contains(node.disk.log.lastTimeline, node.last) && node.last > 0
      // A crash may have shortened the primary's log. Until it returns, its replicas are only ahead.
      let isAhead =
        isLeaderDown && (log.last == 0 || node.disk.log.contains(log.lastTimeline, log.last))
      // A replica's log may have diverged from the primary's. The two logs then agree only up to
      // the end of the last timeline that they share.
      let common =
        hasMore ? log.end(of: node.disk.log.lastTimeline, upTo: node.last) : node.applied
      var lag = node.lag(from: min(common, node.applied), behind: log, at: world.now)
      // A new server's lag can't exceed the time since the server was added.
      if node.disk.isBlank, !server.counts, let arrival = servers.arrivalIndex(of: number) {
        lag.age = min(lag.age, max(.microseconds(1), world.now - servers.arrivals[arrival].began))
      }
      return ReplicaServerView(
        host: server.host, isRunning: runs,
        role: node.role == .primary && runs ? .primary : .replica,
        isServing: runs && node.serves(now: world.clock(of: server.host)), isReady: node.isReady,
        hasFallenBack: runs && node.role == .primary && !node.waitsForReplicas,
        timeline: node.disk.log.lastTimeline.number, last: node.last, applied: node.applied,
        lagEntries: lag.entries, lag: lag.age, isDivergent: hasMore && !isAhead,
        waitsForBackoff: runs && waitsForBackoff(number, from: leader, servers, world)
          && world.reachable(server.host, servers[leader].host),
        isInSync: voterState?.inSync[group].contains(server.slot) ?? false,
        isBlank: node.disk.isBlank, counts: server.counts,
        snapshotProgress: servers.snapshotProgress(group, to: server.host))
    }
  }
}

extension Settings.Engine {
  public static let primaryReplica = Self(rawValue: PrimaryReplicaEngine.record.name)!
}

extension PrimaryReplicaNode {
  /// Returns the replication lag of a replica whose log ends at index `position`. `entries` is the
  /// number of entries that the replica is missing, and `age` is the age of the oldest missing
  /// entry. If that entry is in neither the primary's log nor this server's, the age of the nearest
  /// available entry is used.
  func lag(from position: UInt64, behind primary: ReplicationLog, at now: Instant) -> (
    entries: Int, age: SimDuration
  ) {
    guard position < primary.last else { return (0, .zero) }
    let writtenAt =
      primary.writtenAt(position + 1) ?? disk.log.writtenAt(position + 1)
      ?? disk.log.writtenAt(position) ?? primary.writtenAt(primary.base + 1) ?? lastContact
    let age = SimDuration(nanoseconds: now.nanoseconds - writtenAt)
    return (Int(primary.last - position), max(.microseconds(1), age))
  }
}

extension ReplicationLog {
  /// Returns when the entry at this log index was written, or nil if the log does not have that
  /// entry.
  fileprivate func writtenAt(_ position: UInt64) -> Int64? {
    position > base && position <= last ? self[position].writtenAt : nil
  }

  /// Returns the log index of the last entry in `timeline`, but no more than `position`. Returns 0
  /// if the log doesn't have that timeline.
  func end(of timeline: TimelineID, upTo position: UInt64) -> UInt64 {
    guard let index = timelines.firstIndex(where: { $0.id == timeline }) else { return 0 }
    let end = index + 1 < timelines.count ? timelines[index + 1].from - 1 : last
    return min(position, end)
  }
}
