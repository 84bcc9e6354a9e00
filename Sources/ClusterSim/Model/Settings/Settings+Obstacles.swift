// Finds the settings under which a cluster can't serve, although no fault is active. The user is
// warned of each, in a file and after an action, and the swarm excuses an outage that has one.
extension Settings {
  typealias Obstacle = (paths: [String], text: String)

  /// - Parameters:
  ///   - replicas: from the fewest replicas that a key is meant to have, to the most that one has.
  ///   - nodes: each node's data center.
  ///   - dataCenters: all of them, also those that have only clients.
  ///   - isNameMoved: whether an action made DNS send clients to another data center.
  func obstacles(
    replicas: ClosedRange<Int>, nodes: [String], dataCenters: [String], isNameMoved: Bool = false
  ) -> [Obstacle] {
    let locations = dataCenters.filter(nodes.contains)
    let hasDistantClients =
      locations.count < dataCenters.count || isNameMoved
      || tiers.dns.ttl > .zero && tiers.dns.policy == .weighted
    let latencies = baseLatencies(between: locations).enumerated()
      .filter { !$0.offset.isMultiple(of: locations.count + 1) }.map(\.element)
    let oneWay = latencies.max() ?? network.between.nanoseconds
    let roundTrip = locations.count > 1 ? slowRoundTrip(oneWay: oneWay) : .zero
    let timeouts = timeoutObstacles(
      replicas: replicas.upperBound, roundTrip: roundTrip, hasDistantClients: hasDistantClients)
    let ofEngine: [Obstacle] =
      switch storage.engine {
      case .leaderless:
        quorumObstacles(replicas: replicas.lowerBound)
          + localityObstacles(nodes: nodes, in: locations)
          + (hasDistantClients && needsDistantReplica(locations: locations.count) ? timeouts : [])
      case .primaryReplica:
        primaryObstacles(replicas: replicas.lowerBound, roundTrip: roundTrip) + timeouts
      case .raft: raftObstacles(replicas: replicas.upperBound, roundTrip: roundTrip) + timeouts
      default: timeouts
      }
    return ofEngine + detectorObstacles + queryObstacles
  }

  /// A round trip between data centers that is slow, but not rare. Exponential jitter exceeds three
  /// times its mean in one message out of 20.
  func slowRoundTrip(oneWay: Int64) -> SimDuration {
    (SimDuration(nanoseconds: oneWay) + network.betweenJitter.usualSpan * 3) * 2
  }

  /// How many requests a node accepts at once, and the settings that decide it.
  var nodeRoom: (count: Int, paths: [String]) {
    let limit = host.coordinators < host.workers ? "host.coordinators" : "host.workers"
    return (min(host.coordinators, host.workers) + host.queue, [limit, "host.queue"])
  }

  /// A query sends all its reads at once. With shards, a range or a scan sends one to each group.
  private var queryObstacles: [Obstacle] {
    let (room, paths) = nodeRoom
    guard workload.queryShare > 0, workload.fanOut > room,
      storage.engine == .leaderless || !workload.queryRange && !workload.queryAllGroups
    else { return [] }
    return [
      (
        ["workload.fan_out", "workload.query_share"] + paths,
        "a query reads \(workload.fanOut) keys at once, but a node has room for \(room) "
          + "(\(paths.joined(separator: " and "))), so some reads may be rejected"
      )
    ]
  }

  /// The phi detector keeps the gaps that it measured earlier if it has to ignore all new ones.
  private var detectorObstacles: [Obstacle] {
    guard membership.detector == .phi, membership.gossipInterval > membership.phiFirst else {
      return []
    }
    return [
      (
        ["membership.gossip_interval", "membership.phi_first"],
        "membership.gossip_interval is \(membership.gossipInterval), but the detector ignores gaps "
          + "over \(membership.phiFirst) (membership.phi_first), so it may declare healthy nodes dead"
      )
    ]
  }

  /// A request to a distant leader crosses the distance, and then waits for a replica that may be as
  /// far away. Raft confirms reads in rounds, so a read may first wait for the round before its own.
  /// Whoever calls the database may also have to cross the distance to its coordinator.
  private func timeoutObstacles(replicas: Int, roundTrip: SimDuration, hasDistantClients: Bool)
    -> [Obstacle]
  {
    let isPrimarySync = storage.engine == .primaryReplica && replication.mode != .async
    let waitsForReplica = replicas > 1 && (storage.engine == .raft || isPrimarySync)
    let inside = !waitsForReplica ? 1 : storage.engine == .raft && raft.reads == .index ? 3 : 2
    let outside = hasDistantClients && client.routing != .direct ? inside + 1 : inside
    let limits =
      [("storage.timeout", storage.timeout, inside), ("client.timeout", client.timeout, outside)]
      + (client.retries > 0 ? [("client.attempt_timeout", client.attemptTimeout, outside)] : [])
      + (path.servers > 0 ? [("path.web.timeout", path.timeout, outside)] : [])
    guard let (name, timeout, trips) = limits.first(where: { roundTrip * $0.2 >= $0.1 }) else {
      return []
    }
    return [
      (
        [name, "network.between"],
        "\(name) is \(timeout), but a request can take \(roundTrip * trips) "
          + "(\(trips == 1 ? "a round trip" : "\(trips) round trips") between data centers), "
          + "so some may time out"
      )
    ]
  }

  /// Whether a coordinator on a ring may have to wait for another data center.
  private func needsDistantReplica(locations: Int) -> Bool {
    [Coordination.Kind.read, .write].contains { kind in
      guard let needed = storage.requiredResponses(kind) else {
        return !storage.level(kind).isLocal
      }
      return ring.spread != .location || needed * locations > storage.n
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

  /// A local consistency level fails where the ring gives a key no replica.
  private func localityObstacles(nodes: [String], in locations: [String]) -> [Obstacle] {
    let levels = [
      ("storage.read_level", storage.readLevel), ("storage.write_level", storage.writeLevel),
    ]
    func mayBeSkipped(_ location: String) -> Bool {
      guard nodes.count(where: { $0 != location }) >= storage.n else { return false }
      guard storage.replicasPerLocation.isEmpty else {
        return !storage.replicasPerLocation.contains { $0.location == location && $0.value > 0 }
      }
      return ring.spread != .location || storage.n < locations.count
    }
    guard let (path, level) = levels.first(where: \.1.isLocal),
      let location = locations.first(where: mayBeSkipped)
    else { return [] }
    return [
      (
        [path, "storage.n", "ring.spread"],
        "\(path) is \(level.rawValue), but a key may have no replica in \(location), so requests "
          + "for it may fail there; set storage.n per data center"
      )
    ]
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
    if replication.decider.hasVoters, roundTrip >= replication.lease {
      add(
        "replication.lease", "network.between",
        text: "replication.lease is \(replication.lease), but a round trip to a voter can take "
          + "\(roundTrip), so a healthy primary may count as failed")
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
    let sync = storage.fsync ? host.syncService.usualSpan : .zero
    let renewal = raft.heartbeat + roundTrip + sync
    if replicas > 1, renewal >= raft.electionMax {
      add(
        "raft.election_max", "raft.heartbeat", "network.between",
        text: "raft.election_max is \(raft.electionMax), but hearing from a majority can take "
          + "\(renewal) (a heartbeat interval\(sync > .zero ? ", a disk sync" : "") and a round "
          + "trip), so no leader may last")
    } else if replicas > 1, raft.heartbeat >= raft.electionMin {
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
    return found
  }
}

extension Distribution {
  /// The mean, or zero for a very heavy tail, whose mean may be infinite and says nothing about a
  /// usual value.
  fileprivate var usualSpan: SimDuration {
    mean / 1e9 <= Self.spans.upperBound.seconds ? .microseconds(Int64(mean / 1e3)) : .zero
  }
}
