// Consistency levels, which determine how many responses a request waits for. The names and counts
// follow Cassandra. Cassandra rejects reads at `each_quorum`, but in this simulation such reads
// wait for a majority in every location, as writes do.
extension Settings.Storage {
  func level(_ kind: Coordination.Kind) -> Settings.Level {
    switch kind {
    case .read: readLevel
    case .write: writeLevel
    }
  }

  /// Which replicas a request goes to. A write at a per-location level must reach the other
  /// locations too, and `each_quorum` needs replicas of every location, so those go to all.
  func targets(_ kind: Coordination.Kind) -> Settings.Targets {
    switch kind {
    case .read: readLevel == .eachQuorum ? .all : readTargets
    case .write: writeLevel.isLocationAware ? .all : writeTargets
    }
  }

  /// How many responses a request waits for, or nil if its consistency level counts responses per
  /// location.
  @inline(__always)
  func requiredResponses(_ kind: Coordination.Kind) -> Int? {
    switch kind {
    case .read: readLevel.requiredReplies(n: n, count: r)
    case .write: writeLevel.requiredReplies(n: n, count: w)
    }
  }
}

// These methods run for every request. They are `mutating` only because Swift would copy the whole
// `World` struct to call a non-mutating method.
extension World {
  /// Returns the number of replica responses that a coordinator in `location` must wait for.
  /// Returns 0 if the consistency level needs a local replica and there is none.
  mutating func requiredResponses(_ kind: Coordination.Kind, key: UInt32, location: Int) -> Int {
    switch settings.storage.level(kind) {
    case .count, .one, .two, .three, .quorum, .all: return settings.storage.requiredResponses(kind)!
    case .localOne: return min(1, replicaCount(of: key, in: location))
    case .localQuorum: return majority(of: key, in: location)
    case .eachQuorum:
      var sum = 0
      for location in clients.indices { sum += majority(of: key, in: location) }
      return sum
    }
  }

  /// Counts the key's replicas in a location. With `side`, counts only those on that side of a
  /// partition.
  private mutating func replicaCount(of key: UInt32, in location: Int, on side: NodeSet? = nil)
    -> Int
  {
    let position = position(of: key)
    var count = 0
    for rank in 0..<min(settings.storage.n, ringMemberCount) {
      let replica = placement.replica(at: position, rank: rank)
      guard Int(hosts[replica.index].location) == location else { continue }
      if let side, !side.contains(replica) { continue }
      count += 1
    }
    return count
  }

  /// The size of a majority of the key's replicas in a location, or 0 if it has none.
  mutating func majority(of key: UInt32, in location: Int) -> Int {
    let count = replicaCount(of: key, in: location)
    return count == 0 ? 0 : count / 2 + 1
  }

  /// Whether a request can meet a per-location consistency level, such as `each_quorum`, using only
  /// the key's replicas on one side of a partition.
  mutating func meetsByLocation(
    _ kind: Coordination.Kind, key: UInt32, side: NodeSet, from entry: Int
  ) -> Bool {
    if settings.storage.level(kind) == .eachQuorum {
      for location in clients.indices {
        let needed = majority(of: key, in: location)
        if replicaCount(of: key, in: location, on: side) < needed { return false }
      }
      return true
    }
    let needed = requiredResponses(kind, key: key, location: entry)
    return needed > 0 && replicaCount(of: key, in: entry, on: side) >= needed
  }
}
