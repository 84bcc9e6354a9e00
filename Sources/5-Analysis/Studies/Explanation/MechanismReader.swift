import ClusterSim

/// Finds a cause's mechanism from what its requests recorded, and from the cluster's present state.
struct MechanismReader {
  private let finding: Diagnosis.Finding
  private let diagnosis: Diagnosis
  private let simulation: Simulation
  private var settings: Settings { simulation.settings }
  private var hosts: [NodeID] { finding.hosts.sorted() }

  init(_ finding: Diagnosis.Finding, _ diagnosis: Diagnosis, _ simulation: Simulation) {
    self.finding = finding
    self.diagnosis = diagnosis
    self.simulation = simulation
  }

  var mechanism: Mechanism { ofTraits ?? ofKind ?? .general(finding.kind) }

  private var ofTraits: Mechanism? {
    if finding.wasOnlyQueued { return .fullQueues(queuedTier) }
    if finding.isMostly(.breaker) { return .openBreaker }
    if finding.isMostly(.leadership) { return .distantMajority }
    if finding.isMostly(.moving) { return withHosts(Mechanism.movingKeys) }
    return finding.isMostly(.replaying) ? withHosts(Mechanism.replaysLog) : nil
  }

  private var ofKind: Mechanism? {
    switch finding.kind {
    case .noQuorum: noQuorum
    case .noReplica: .noReplica(isLocal: settings.storage.countsLocalReplicas, locations: locations)
    case .noLeader: noLeader
    case .syncReplica: withHosts(Mechanism.waitsForReplicas)
    case .falseSuspicion: withHosts(Mechanism.markedDown)
    case .unresponsive: unresponsive
    case .noServer: .noServer(hosts.first.map { simulation.host($0).kind }, locations: locations)
    case .packetLoss: settings.network.transport == .tcp ? .retransmissions : nil
    case .slow: withHosts(Mechanism.slowResponses)
    case .overloaded: overload
    case .cache: .staleCache(staleCache)
    case .cdn:
      SettingCatalog.find("path.cdn.mode")!.text(in: settings) == "pull" ? .edgeCopies : nil
    case .replica: staleReplica
    case .lostWrite: .missingWrite
    case .tooFewInSync, .shardMove, .unreachable, .distance, .rateLimited, .serviceError, .timeout,
      .proxy, .queue, .clockSkew:
      nil
    }
  }

  private func withHosts(_ mechanism: ([NodeID]) -> Mechanism) -> Mechanism? {
    hosts.isEmpty ? nil : mechanism(hosts)
  }

  /// The locations whose clients sent some of these requests.
  private var locations: [Int] {
    diagnosis.byLocation.indices.filter { diagnosis.count(of: finding, in: $0) > 0 }
  }

  private func isWorking(_ id: NodeID) -> Bool {
    let host = simulation.host(id)
    return host.state == .up && !host.gray
  }

  // MARK: Replicas

  private var noQuorum: Mechanism? {
    let promises = simulation.promises
    let rules = promises.rules
    let writes = finding.count(of: .write)
    switch settings.storage.engine {
    case .leaderless:
      guard let r = promises.r, let w = promises.w else { return nil }
      guard promises.isQuorumPossible else {
        return .impossibleQuorum(needed: max(r, w), replicas: promises.n)
      }
      let requests: RequestKind? =
        r == w ? nil : writes > 0 && (w > r || 2 * writes > finding.count) ? .write : .read
      let ring = simulation.storageViews.filter { $0.state != .left }.map(\.id)
      // Stand-ins and the new replicas of moving keys are not among a key's N.
      let isPlain = settings.storage.quorum == .strict && simulation.movement == nil
      return tooFew(
        requests, needed: requests == .read ? r : w, of: promises.n, isPlain ? ring : [])
    case .raft:
      return tooFew(
        writes == finding.count ? .write : nil, needed: rules.votesNeeded, of: rules.voters,
        simulation.raftGroups.count == 1 ? rules.votingMembers : [])
    default:
      guard case .majority(let size) = rules.write, 2 * writes > finding.count else {
        return rules.voters > 0 ? .tooFewVotes(.init(simulation)) : nil
      }
      return tooFew(.write, needed: size, of: max(size, rules.votingMembers.count), [])
    }
  }

  /// - Parameter nodes: The nodes among which every key has its replicas, or none if that is not known.
  private func tooFew(_ requests: RequestKind?, needed: Int, of replicas: Int, _ nodes: [NodeID])
    -> Mechanism
  {
    // A node that misses 2 others reaches 1 or more of a key's 3 replicas. If 2 are needed, its requests
    // that fail reach exactly 1. If it misses 3, they reach 0 or 1, depending on the key.
    let clients = locations.map { simulation.clientHosts[$0] }
    let working = nodes.count <= Self.maxComparedNodes ? nodes.filter(isWorking) : []
    let counts = working.filter { node in clients.contains { simulation.reachable($0, node) } }
      .flatMap { coordinator in
        let reached = working.count { simulation.reachable(coordinator, $0) }
        return (0..<needed).filter { $0 <= reached && replicas - $0 <= nodes.count - reached }
      }
    return .tooFewReplicas(
      requests: requests, reached: Set(counts).count == 1 ? counts[0] : nil, needed: needed,
      of: replicas)
  }

  /// Every pair of nodes is examined, for each frame.
  private static let maxComparedNodes = 32

  // MARK: Leaders

  private var noLeader: Mechanism? {
    let leaders = Leaders(simulation)
    let groups = groups(of: leaders)
    let vacancies = leaders.groupsWithKeys.filter { leaders.groupLeaders[$0] == nil }
    if settings.replication.fullCoverage, leaders.groups > 1, !vacancies.isEmpty {
      return .lostCoverage
    }
    let heads = groups.compactMap { leaders.groupLeaders[$0] }.uniqued.sorted()
    if let waiting = silence(of: heads) ?? vacancy(in: groups, leaders) { return waiting }
    func missed(from location: Int) -> [NodeID] {
      heads.filter { !simulation.reachable(simulation.clientHosts[location], $0) }
    }
    let apart = locations.filter { !missed(from: $0).isEmpty }
    if !apart.isEmpty {
      return .leaderOutOfReach(apart.flatMap(missed).uniqued.sorted(), locations: apart)
    }
    let takeover = simulation.leaderships.last {
      groups.contains($0.group - 1) && $0.until == nil && $0.from > diagnosis.start
    }
    return takeover.map { .tookOver($0.host, at: $0.from) }
  }

  /// The groups with keys that the recorded hosts lead or have led. A request that arrives during an
  /// election records no host, and can be of any group.
  private func groups(of leaders: Leaders) -> [Int] {
    let led = simulation.leaderships.filter { hosts.contains($0.host) }.map { $0.group - 1 }
    return leaders.groupsWithKeys.filter { hosts.isEmpty || led.contains($0) }
  }

  private func vacancy(in groups: [Int], _ leaders: Leaders) -> Mechanism? {
    groups.lazy.compactMap { Succession(ofGroup: $0, leaders, simulation) }.first
      .map(Mechanism.noLeader)
  }

  // MARK: Servers

  private var unresponsive: Mechanism? {
    if let silence = silence(of: hosts) { return silence }
    let leaders = Leaders(simulation)
    let wereLastLeader = hosts == [simulation.leaderships.last?.host]
    if leaders.groups == 1, wereLastLeader, let vacancy = vacancy(in: [0], leaders) {
      return vacancy
    }
    let stopped = hosts.filter { simulation.host($0).state != .up }
    return stopped.isEmpty ? nil : .stopped(stopped)
  }

  private func silence(of hosts: [NodeID]) -> Mechanism? {
    let silent = hosts.map(simulation.host).filter { $0.state == .up && $0.gray }
    guard !silent.isEmpty else { return nil }
    let hasHeartbeats =
      settings.actsOnGossip || settings.storage.engine == .raft
      || settings.replication.decider.hasVoters
    return .silent(
      silent.map(\.id), sendsHeartbeats: hasHeartbeats && silent.allSatisfy { $0.kind == .storage })
  }

  /// The first kind of server on the requests' way whose queues are filling.
  private var queuedTier: HostKind? {
    let queuing = (simulation.otherServers + simulation.storageNodes).filter(isWorking)
      .map(simulation.host).filter { $0.queue > 0 }.map(\.kind)
    return [HostKind.web, .cache, .storage].first(where: queuing.contains)
  }

  private var overload: Mechanism? {
    guard !hosts.isEmpty else { return nil }
    if finding.isHotKey, let key = simulation.overloadingKey { return .hotKey(key, hosts) }
    let outcomes = diagnosis.outcomes
    if outcomes.retries * 2 > outcomes.total {
      let seconds = (diagnosis.end - diagnosis.start).seconds
      return .retries(perSecond: Int(Double(outcomes.retries) / seconds))
    }
    if finding.isBurstAtHeal(settings) { return .heldBackWork }
    // A web server holds a worker for a whole request, so it can be full while it does little.
    let areWaiting = hosts.map(simulation.host).allSatisfy {
      $0.kind == .web && $0.queue > 0 && $0.utilization < 0.5
    }
    return areWaiting ? .waitingWorkers(hosts) : .overloaded(hosts)
  }

  // MARK: Stale reads

  private var staleCache: Mechanism.StaleCache {
    let cache = settings.cache
    if cache.mode == .writeBack { return .unflushedWrites }
    if cache.invalidate == .none { return .noInvalidation }
    if cache.invalidate == .own, simulation.locationNames.count > 1 { return .localInvalidation }
    return finding.faults.contains { $0.isActive && $0.action.isPartition }
      ? .blockedInvalidations : .race
  }

  private var staleReplica: Mechanism? {
    let promises = simulation.promises
    if simulation.areStaleReadsFromDeposedLeaders { return .deposedLeader }
    if !finding.faults.isEmpty,
      finding.faults.allSatisfy({ !$0.isActive && $0.action.record?.group != .load })
    {
      return .catchingUp
    }
    let hazards = promises.database.freshReads.hazards
    if hazards.contains(.disjointQuorums), let r = promises.r, let w = promises.w {
      return .disjointQuorums(r: r, w: w)
    }
    // Without a node to stand in, a sloppy quorum is a strict one.
    let hasStandIns = simulation.storageViews.count { $0.state != .left } > promises.n
    let known: [Hazard] =
      (hasStandIns ? [.sloppyQuorum] : [])
      + [.disjointQuorums, .partialQuorum, .multiPrimary, .replicaReads]
    if let hazard = known.first(where: hazards.contains) { return .staleReplica(hazard) }
    if Leaders(simulation).isSplit { return .deposedLeader }
    return hazards.contains(.highWatermark) ? .staleReplica(.highWatermark) : nil
  }
}
