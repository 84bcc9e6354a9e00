// Tells whether a request that failed without meeting a queue, or the votes that it waited for, had too
// far to travel.
extension Simulation.State {
  /// Whether the request's round trips between data centers take at least half of the time that it had.
  mutating func isTooFar(_ operation: Operation, _ reason: FailureReason, at site: FailureSite?)
    -> Bool
  {
    guard world.clients.count > 1 else { return false }
    let inquiry = Inquiry(operation)
    if reason == .timeout, let site, world.hosts[site.reporter.index].kind == .storage {
      return 2 * databaseTravel(inquiry, at: site.reporter)
        >= world.settings.storage.timeout.nanoseconds
    }
    var route = [world.clients[Int(operation.location)].host] + operation.route.hosts
    let server = NodeID(operation.coordinator == .max ? operation.server : operation.coordinator)
    if !route.contains(server) { route.append(server) }
    var travel = zip(route, route.dropFirst()).reduce(0) { $0 + roundTrip($1.0, $1.1) }
    if let node = route.last(where: { world.hosts[$0.index].kind == .storage }) {
      travel += databaseTravel(inquiry, at: node)
    }
    var patience = world.now - Instant(nanoseconds: operation.invoked)
    if world.settings.client.retries > 0 {
      patience = min(patience, world.settings.client.attemptTimeout)
    }
    return travel > 0 && 2 * travel >= patience.nanoseconds
  }

  /// Whether the round trips of these calls to services take at least half of their timeout. Where the
  /// services also return errors, they must take all of it.
  mutating func areTooFar(_ hops: [(caller: NodeID, service: NodeID)]) -> Bool {
    let options = world.settings.tiers.services
    let trips = hops.map { roundTrip($0.caller, $0.service) }
    let travel = options.calls == .chain ? trips.reduce(0, +) : trips.max() ?? 0
    return travel > 0 && (options.errors > 0 ? 1 : 2) * travel >= options.timeout.nanoseconds
  }

  /// Whether the key's group can't keep a leader, because a majority is too far away to answer in time.
  mutating func isTooFarToLead(for key: UInt32) -> Bool {
    guard world.clients.count > 1, world.hasGroups else { return false }
    let group = world.shardGroup(of: key)
    if let raft = groups.raft { return outlastsElections(raft, group) }
    guard let engine = groups.primaryReplica else { return false }
    let primary = engine.leading(group, groups.servers)
    let node = engine.nodes[primary]
    guard node.role == .primary, node.options.fencing,
      let trip = roundTrip(from: primary, toMajorityOf: node.electors), trip > 0
    else { return false }
    return trip + node.options.heartbeat >= node.options.leaseHeld
  }

  /// The round trip to the nearest majority that runs. Nil if there is none, or the server doesn't run.
  private mutating func roundTrip(from server: Int, toMajorityOf voters: SlotSet) -> Int64? {
    let servers = groups.servers
    let running = servers.present(servers[server].group).filter {
      world.hosts[servers[$0].host.index].isRunning
    }
    guard running.contains(server) else { return nil }
    return running.filter { voters.contains(servers[$0].slot) }
      .map { roundTrip(servers[server].host, servers[$0].host) }.sorted()
      .dropFirst(voters.count / 2).first
  }

  /// Whether no leader lasts, and each candidate or leader may time out before a majority can answer.
  private mutating func outlastsElections(_ raft: RaftEngine, _ group: GroupID) -> Bool {
    let servers = groups.servers
    let trips = servers.present(group).filter { raft.nodes[$0].isVoter }.compactMap {
      roundTrip(from: $0, toMajorityOf: raft.nodes[$0].voters)
    }
    let (trip, options) = (trips.min() ?? 0, world.settings.raft.options)
    let outlastsLeader = options.stepDown.map { trip > 0 && trip + options.heartbeat > $0 } ?? false
    guard trip >= options.electionMin || outlastsLeader else { return false }
    // An election that takes a few attempts is still an ordinary failover.
    let (now, patience) = (world.now, world.settings.raft.electionMax * 5)
    return !servers.leaderships.contains {
      let end = $0.until ?? now
      return $0.group == group && end - $0.from > patience && now - end < patience
    }
  }

  /// The nanoseconds that a request spends between data centers once it has reached its coordinator.
  private mutating func databaseTravel(_ inquiry: Inquiry, at coordinator: NodeID) -> Int64 {
    let replicas = groups.servers.replicaNodes(of: inquiry.key, world)
    let running = replicas.filter { world.hosts[$0.index].isRunning }
    func trip(from host: NodeID, toNearest count: Int) -> Int64 {
      running.map { roundTrip(host, $0) }.sorted().prefix(count).last ?? 0
    }
    guard world.hasGroups else {
      let level = world.settings.storage.level(inquiry.kind == .read ? .read : .write)
      let needed = level == .eachQuorum ? replicas.count : quorumSize(inquiry, at: coordinator)
      return trip(from: coordinator, toNearest: needed)
    }
    guard let leader = leader(for: inquiry, at: coordinator) else {
      return trip(from: coordinator, toNearest: 1)
    }
    let rules = terms(world.settings).rules
    var awaited =
      switch rules[min(world.shardGroup(of: inquiry.key).index, rules.count - 1)].write {
      case .nobody, .quorum: 1
      case .majority(let size): size
      case .replicas(let count, _): count + 1
      case .allReplicas, .inSyncSet: replicas.count
      }
    let confirmsReads =
      world.settings.storage.engine == .raft && [.log, .index].contains(world.settings.raft.reads)
    if inquiry.kind == .read, !confirmsReads { awaited = 1 }
    return roundTrip(coordinator, leader) + trip(from: leader, toNearest: awaited)
  }

  /// The mean round trip between two hosts in nanoseconds, or 0 if they are in the same data center.
  private mutating func roundTrip(_ one: NodeID, _ other: NodeID) -> Int64 {
    let (from, to) = (world.hosts[one.index].location, world.hosts[other.index].location)
    guard from != to else { return 0 }
    // A very heavy tail has no finite mean.
    let jitter = min(world.settings.network.betweenJitter.mean, 1e12)
    return 2 * (world.remoteBaseLatency(Int(from), Int(to)) + Int64(jitter))
  }
}
