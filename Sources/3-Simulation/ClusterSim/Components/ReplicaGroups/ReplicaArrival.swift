/// A server that was added to a running group, and the cost of bringing it up to date.
public struct ReplicaArrival: Sendable, Equatable {
  public let group: GroupID
  public let host: NodeID
  public let began: Instant
  /// When the server finished receiving the snapshot. From then on, it replicates the log.
  public internal(set) var copiedAt: Instant?
  /// The time at which the new server caught up. From then on, the server counts toward majorities
  /// and toward the acknowledgments that a write needs.
  public internal(set) var countsAt: Instant?
  /// The number of keys that the server received in snapshots. `bytes` is the total size of their
  /// values.
  public internal(set) var keys = 0
  public internal(set) var bytes = 0
  /// The server's maximum replication lag since it received the snapshot, measured in log entries
  /// and in time.
  public internal(set) var maxLagEntries = 0
  public internal(set) var maxLag = SimDuration.zero

  static let maxHistory = 64
}

// Records the progress of new servers.
extension GroupServers {
  /// The index in `arrivals` of the latest arrival of this server's group on its host.
  func arrivalIndex(of server: Int) -> Int? {
    arrivals.lastIndex { $0.group == self[server].group && $0.host == self[server].host }
  }

  mutating func noteArrival(of server: Int, at now: Instant) {
    if arrivals.count == ReplicaArrival.maxHistory { arrivals.removeFirst() }
    arrivals.append(ReplicaArrival(group: self[server].group, host: self[server].host, began: now))
  }

  /// Records a new server's replication lag. `backlog` holds the number of log entries that the
  /// server lacks, and the age of the oldest missing entry. `backlog` is nil until the server has
  /// received its snapshot.
  mutating func recordLag(
    of server: Int, backlog: (entries: Int, age: SimDuration?)?, at now: Instant
  ) {
    guard let index = arrivalIndex(of: server), let backlog else { return }
    if arrivals[index].copiedAt == nil { arrivals[index].copiedAt = now }
    arrivals[index].maxLagEntries = max(arrivals[index].maxLagEntries, backlog.entries)
    if let age = backlog.age { arrivals[index].maxLag = max(arrivals[index].maxLag, age) }
  }

  mutating func recordActivation(of server: Int, at now: Instant) {
    guard let index = arrivalIndex(of: server), arrivals[index].countsAt == nil else { return }
    arrivals[index].countsAt = now
  }
}
