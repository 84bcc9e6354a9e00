// Finds the settings under which a cluster can't serve, although no fault is active. The user is
// warned of each, in a file and after an action, and the swarm excuses an outage that has one.
extension Settings {
  typealias Obstacle = (paths: [String], text: String)

  /// - Parameters:
  ///   - replicas: from the fewest replicas that a key is meant to have, to the most that one has.
  ///   - locations: the data centers that have nodes.
  func obstacles(replicas: ClosedRange<Int>, in locations: [String]) -> [Obstacle] {
    let latencies = baseLatencies(between: locations).enumerated()
      .filter { !$0.offset.isMultiple(of: locations.count + 1) }.map(\.element)
    let oneWay = locations.count > 1 ? latencies.max() ?? network.between.nanoseconds : 0
    let roundTrip = SimDuration(nanoseconds: 2 * oneWay)
    return switch storage.engine {
    case .leaderless: quorumObstacles(replicas: replicas.lowerBound)
    case .primaryReplica:
      primaryObstacles(replicas: replicas.lowerBound, roundTrip: roundTrip)
        + timeoutObstacles(replicas: replicas.upperBound, roundTrip: roundTrip)
    case .raft:
      raftObstacles(replicas: replicas.upperBound, roundTrip: roundTrip)
        + timeoutObstacles(replicas: replicas.upperBound, roundTrip: roundTrip)
    default: []
    }
  }

  /// A request to a distant leader crosses the distance, and then waits for a replica that may be as
  /// far away. Raft confirms reads in rounds, so a read may first wait for the round before its own.
  private func timeoutObstacles(replicas: Int, roundTrip: SimDuration) -> [Obstacle] {
    let waitsForReplica = replicas > 1 && (storage.engine == .raft || replication.mode != .async)
    let trips = storage.engine == .raft && raft.reads == .index ? 3 : 2
    guard waitsForReplica, roundTrip * trips >= storage.timeout else { return [] }
    return [
      (
        ["storage.timeout", "network.between"],
        "storage.timeout is \(storage.timeout), but a request can take \(roundTrip * trips) (\(trips) "
          + "round trips, to its leader and from there to a replica), so some may time out"
      )
    ]
  }

  private func quorumObstacles(replicas: Int) -> [Obstacle] {
    [
      (["storage.r", "storage.read_level"], storage.requiredResponses(.read), "read"),
      (["storage.w", "storage.write_level"], storage.requiredResponses(.write), "write"),
    ].compactMap { (paths: [String], needed: Int?, kind: String) -> Obstacle? in
      guard let needed, needed > replicas else { return nil }
      return (
        paths + ["storage.n"],
        "a \(kind) waits for \(needed) replies, but the number of replicas is \(replicas), so "
          + "every \(kind) fails"
      )
    }
  }

  private func primaryObstacles(replicas: Int, roundTrip: SimDuration) -> [Obstacle] {
    var found: [Obstacle] = []
    func add(_ paths: String..., text: String) { found.append((paths, text)) }
    let options = primaryReplicaOptions
    let needed = "replication.min_in_sync is \(replication.minInSync), but "
    if options.commitsAtInSyncSet, options.minInSync > replicas {
      add(
        "replication.min_in_sync", "storage.n",
        text: needed + "the replication factor is \(replicas), so every write fails")
    } else if options.commitsAtInSyncSet, options.minInSync > replication.maxInSync {
      add(
        "replication.min_in_sync", "replication.max_in_sync",
        text: needed + "replication.max_in_sync is \(replication.maxInSync), so every write fails")
    }
    if options.mode == .semiSync, !options.fallsBack, replicas == 1 {
      add(
        "replication.mode", "replication.semi_sync_fallback", "storage.n",
        text: "a semi-sync write waits for a replica, but the primary has none and "
          + "replication.semi_sync_fallback is off, so every write fails")
    }
    if options.minReplicas >= replicas,
      options.mode == .async || options.mode == .semiSync && !options.fallsBack
    {
      add(
        "replication.min_replicas", "storage.n",
        text: "replication.min_replicas is \(options.minReplicas), but the primary has "
          + "\(replicas - 1) besides itself, so every write fails")
    }
    let renewal = replication.heartbeat + roundTrip
    if options.fencing, replicas > 1, renewal.nanoseconds >= options.leaseHeld {
      add(
        "replication.lease", "replication.heartbeat", "network.between",
        text: "replication.lease is \(replication.lease), but renewing it can take \(renewal) (a "
          + "heartbeat interval and a round trip), so the primary may keep losing it")
    }
    return found
  }

  private func raftObstacles(replicas: Int, roundTrip: SimDuration) -> [Obstacle] {
    var found: [Obstacle] = []
    func add(_ paths: String..., text: String) { found.append((paths, text)) }
    if raft.electionMin >= raft.electionMax {
      add(
        "raft.election_min", "raft.election_max",
        text: "raft.election_min is not less than raft.election_max: "
          + "all servers start elections at the same time and rarely elect a leader")
    }
    let renewal = raft.heartbeat + roundTrip
    if replicas > 1, renewal >= raft.electionMax {
      add(
        "raft.election_max", "raft.heartbeat", "network.between",
        text: "raft.election_max is \(raft.electionMax), but hearing from a majority can take "
          + "\(renewal) (a heartbeat interval and a round trip), so no leader may last")
    } else if replicas > 1, raft.heartbeat >= raft.electionMin {
      add(
        "raft.heartbeat", "raft.election_min",
        text: "raft.heartbeat is \(raft.heartbeat), but a follower may wait only "
          + "\(raft.electionMin) for it (raft.election_min), so healthy leaders keep being replaced"
      )
    }
    return found
  }
}
