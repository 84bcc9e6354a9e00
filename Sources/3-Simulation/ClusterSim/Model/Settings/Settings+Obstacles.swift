// Finds the settings that contradict each other, so that a cluster can't serve although no fault is
// active. The user is warned of each, in a file and after an action. Only exact rules belong here:
// whether a timeout or a queue is enough depends on the run, whose recorded causes then say so.
extension Settings {
  typealias Obstacle = (paths: [String], text: String)

  /// - Parameters:
  ///   - replicas: from the fewest replicas that a key is meant to have, to the most that one has.
  ///   - nodes: each node's data center.
  ///   - dataCenters: all of them, also those that have only clients.
  func obstacles(replicas: ClosedRange<Int>, nodes: [String], dataCenters: [String]) -> [Obstacle] {
    switch storage.engine {
    case .leaderless:
      quorumObstacles(replicas: replicas.lowerBound)
        + localityObstacles(nodes: nodes, in: dataCenters.filter(nodes.contains))
    case .primaryReplica: primaryObstacles(replicas: replicas.lowerBound)
    case .raft: raftObstacles(replicas: replicas.upperBound)
    default: []
    }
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

  /// A data center in which the ring may give a key no replica.
  func skippedLocation(nodes: [String], in locations: [String]) -> String? {
    locations.first { location in
      guard nodes.count(where: { $0 != location }) >= storage.n else { return false }
      guard storage.replicasPerLocation.isEmpty else {
        return !storage.replicasPerLocation.contains { $0.location == location && $0.value > 0 }
      }
      return ring.spread != .location || storage.n < locations.count
    }
  }

  /// A local consistency level fails where the ring gives a key no replica.
  private func localityObstacles(nodes: [String], in locations: [String]) -> [Obstacle] {
    let levels = [
      ("storage.read_level", storage.readLevel), ("storage.write_level", storage.writeLevel),
    ]
    guard let (path, level) = levels.first(where: \.1.isLocal),
      let location = skippedLocation(nodes: nodes, in: locations)
    else { return [] }
    return [
      (
        [path, "storage.n", "ring.spread"],
        "\(path) is \(level.rawValue), but a key may have no replica in \(location), so requests "
          + "for it may fail there; set storage.n per data center"
      )
    ]
  }

  private func primaryObstacles(replicas: Int) -> [Obstacle] {
    var found: [Obstacle] = []
    func add(_ paths: String..., text: String) { found.append((paths, text)) }
    let options = primaryReplicaOptions
    let needed = "replication.min_in_sync is \(replication.minInSync), but "
    let outcome = options.mode == .async ? "no write can be read" : "every write fails"
    if options.commitsAtInSyncSet, options.minInSync > replicas {
      add(
        "replication.min_in_sync", "storage.n",
        text: needed + "the replication factor is \(replicas), so \(outcome)")
    } else if options.commitsAtInSyncSet, options.minInSync > replication.maxInSync {
      add(
        "replication.min_in_sync", "replication.max_in_sync",
        text: needed + "replication.max_in_sync is \(replication.maxInSync), so \(outcome)")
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
    if options.fencing, replicas > 1, options.heartbeat >= options.leaseHeld {
      add(
        "replication.lease", "replication.heartbeat",
        text: "replication.lease is \(replication.lease), but it is renewed only every "
          + "\(replication.heartbeat) (replication.heartbeat), so the primary keeps losing it")
    }
    return found
  }

  private func raftObstacles(replicas: Int) -> [Obstacle] {
    var found: [Obstacle] = []
    func add(_ paths: String..., text: String) { found.append((paths, text)) }
    let splitVotes = "all servers start elections at the same time and rarely elect a leader"
    if raft.electionMin >= raft.electionMax {
      add(
        "raft.election_min", "raft.election_max",
        text: "raft.election_min is not less than raft.election_max: \(splitVotes)")
    } else if raft.options.hasFixedTimeout {
      add(
        "raft.election_min", "raft.election_max", "raft.heartbeat", "raft.ticks",
        text: "raft.election_min and raft.election_max are less than one tick of "
          + "\(raft.heartbeat) (raft.heartbeat) apart: \(splitVotes)")
    }
    if replicas > 1, raft.heartbeat >= raft.electionMin {
      add(
        "raft.heartbeat", "raft.election_min",
        text: "raft.heartbeat is \(raft.heartbeat), but a follower may wait only "
          + "\(raft.electionMin) for it (raft.election_min), so healthy leaders keep being replaced"
      )
    } else if replicas > 1, raft.ticks, raft.options.shortestTicks == 1 {
      add(
        "raft.heartbeat", "raft.election_min", "raft.ticks",
        text: "raft.election_min is \(raft.electionMin), which counts as one tick of "
          + "\(raft.heartbeat) (raft.heartbeat), so a follower may time out before the next heartbeat"
      )
    }
    if replicas > 1, raft.stepDown > .zero, raft.stepDown < raft.heartbeat {
      add(
        "raft.step_down", "raft.heartbeat",
        text: "raft.step_down is \(raft.stepDown), but heartbeats are \(raft.heartbeat) apart "
          + "(raft.heartbeat), so an idle leader steps down")
    }
    return found
  }
}
