import ClusterSim

/// Finds a cause's mechanism from what its requests recorded. It reads the settings, and the present state
/// of only the hosts and data centers that they recorded. If that proves no mechanism, it gives none.
struct MechanismReader {
  let finding: Diagnosis.Finding
  let diagnosis: Diagnosis
  let simulation: Simulation
  private var settings: Settings { simulation.settings }
  private var hosts: [NodeID] { finding.hosts.sorted() }

  var mechanism: Mechanism { ofTraits ?? ofKind ?? .general(finding.kind) }

  private var ofTraits: Mechanism? {
    if finding.wasOnlyQueued { return .fullQueues }
    if finding.isMostly(.breaker) { return .openBreaker }
    if finding.isMostly(.leadership) { return .distantMajority }
    if finding.isMostly(.coverage) { return .lostCoverage }
    if finding.isMostly(.forwarder) { return withHosts(Mechanism.lostForwarder) }
    if finding.isMostly(.moving) { return withHosts(Mechanism.movingKeys) }
    return finding.isMostly(.replaying) ? withHosts(Mechanism.replaysLog) : nil
  }

  private var ofKind: Mechanism? {
    switch finding.kind {
    case .noQuorum: noQuorum
    case .noReplica: .noReplica(isLocal: settings.storage.countsLocalReplicas, locations: locations)
    case .noLeader: noLeader
    case .formerLeader: withHosts(Mechanism.usesFormerLeader)
    case .syncReplica: withHosts(Mechanism.waitsForReplicas)
    case .falseSuspicion: withHosts(Mechanism.markedDown)
    case .unresponsive: unresponsive
    case .noServer: .noServer(hosts.first.map { simulation.host($0).kind }, locations: locations)
    case .packetLoss: settings.network.transport == .tcp ? .retransmissions : nil
    case .slow: withHosts(Mechanism.slowResponses)
    case .overloaded: overload
    case .cache: staleCache.map(Mechanism.staleCache)
    case .cdn:
      SettingCatalog.find("path.cdn.mode")!.text(in: settings) == "pull" ? .edgeCopies : nil
    case .replica: staleReplica
    case .tooFewInSync, .shardMove, .unreachable, .distance, .rateLimited, .serviceError, .timeout,
      .proxy, .queue, .clockSkew, .lostWrite:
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

  // MARK: Replicas

  private var noQuorum: Mechanism? {
    let promises = simulation.promises
    let rules = promises.rules
    let writes = finding.count(of: .write)
    switch settings.storage.engine {
    case .leaderless:
      return tooFewOnRing(promises)
    case .raft:
      let majority = Mechanism.Quorum(needed: rules.votesNeeded, replicas: rules.voters)
      return .tooFewReplicas(reads: writes == finding.count ? nil : majority, writes: majority)
    default:
      guard case .majority(let size) = rules.write, 2 * writes > finding.count else {
        return rules.voters > 0 ? .tooFewVotes(.init(simulation)) : nil
      }
      let members = max(size, rules.votingMembers.count)
      return .tooFewReplicas(reads: nil, writes: .init(needed: size, replicas: members))
    }
  }

  private func tooFewOnRing(_ promises: Promises) -> Mechanism {
    func quorum(_ level: Settings.Level, _ size: Int?) -> Mechanism.Quorum {
      .init(level: level, needed: level.isLocationAware ? nil : size, replicas: promises.n)
    }
    let read = quorum(settings.storage.readLevel, promises.r)
    let write = quorum(settings.storage.writeLevel, promises.w)
    func isAffected(_ kind: RequestKind) -> Bool {
      read == write || finding.count(of: kind) * 10 >= finding.count
    }
    let (reads, writes) = (isAffected(.read) ? read : nil, isAffected(.write) ? write : nil)
    let needed = max(reads?.needed ?? 0, writes?.needed ?? 0)
    return needed > promises.n
      ? .impossibleQuorum(needed: needed, replicas: promises.n)
      : .tooFewReplicas(reads: reads, writes: writes)
  }

  // MARK: Leaders

  private var noLeader: Mechanism? {
    let leaders = Leaders(simulation)
    let groups = groups(of: leaders)
    if finding.isMostly(.partitioned) {
      if let apart = outOfReach(hosts.filter(leaders.groupLeaders.contains)) { return apart }
    } else if let silence {
      return silence
    }
    return vacancy(in: groups, leaders) ?? takeover(in: groups)
  }

  private func outOfReach(_ leaders: [NodeID]) -> Mechanism? {
    func missed(from location: Int) -> [NodeID] {
      leaders.filter { !simulation.reachable(simulation.clientHosts[location], $0) }
    }
    let apart = locations.filter { !missed(from: $0).isEmpty }
    return apart.isEmpty
      ? nil : .leaderOutOfReach(apart.flatMap(missed).uniqued.sorted(), locations: apart)
  }

  /// A new leader that came only after these requests had been sent.
  private func takeover(in groups: [GroupID]) -> Mechanism? {
    let sent = diagnosis.lastOccurrence(of: finding) ?? diagnosis.end
    return simulation.leaderships.last {
      groups.contains($0.group) && $0.until == nil && $0.from > sent
    }.map { .tookOver($0.host, at: $0.from) }
  }

  /// The groups with keys that the recorded hosts lead or have led. A request that arrives during an
  /// election records no host, so its group is known only if there is no other.
  private func groups(of leaders: Leaders) -> [GroupID] {
    let led = simulation.leaderships.filter { hosts.contains($0.host) }.map(\.group)
    return leaders.groupsWithKeys.filter { leaders.groupsWithKeys.count == 1 || led.contains($0) }
  }

  private func vacancy(in groups: [GroupID], _ leaders: Leaders) -> Mechanism? {
    groups.lazy.compactMap { Succession(ofGroup: $0, leaders, simulation) }.first
      .map(Mechanism.noLeader)
  }

  // MARK: Servers

  private var unresponsive: Mechanism? {
    if let silence { return silence }
    let leaders = Leaders(simulation)
    let wereLastLeader = hosts == [simulation.leaderships.last?.host]
    if leaders.groups == 1, wereLastLeader, let vacancy = vacancy(in: [.first], leaders) {
      return vacancy
    }
    let stopped = hosts.filter { simulation.host($0).state != .up }
    return stopped.isEmpty ? nil : .stopped(stopped)
  }

  private var silence: Mechanism? {
    let silent = hosts.map(simulation.host).filter { $0.state == .up && $0.gray }
    guard !silent.isEmpty else { return nil }
    let hasHeartbeats =
      settings.actsOnGossip || settings.storage.engine == .raft
      || settings.replication.decider.hasVoters
    return .silent(
      silent.map(\.id), sendsHeartbeats: hasHeartbeats && silent.allSatisfy { $0.kind == .storage })
  }

  private var overload: Mechanism? {
    guard !hosts.isEmpty else { return nil }
    if finding.isHotKey, let key = simulation.overloadingKey { return .hotKey(key, hosts) }
    let outcomes = diagnosis.outcomes
    if outcomes.retries * 2 > outcomes.total {
      let seconds = (diagnosis.end - diagnosis.start).seconds
      return .retries(perSecond: Int(Double(outcomes.retries) / seconds))
    }
    // A web server holds a worker for a whole request, so it can be full while it does little.
    let areWaiting = hosts.map(simulation.host).allSatisfy {
      $0.kind == .web && $0.queue > 0 && $0.utilization < 0.5
    }
    return areWaiting ? .waitingWorkers(hosts) : .overloaded(hosts)
  }

  // MARK: Stale reads

  private var staleCache: Mechanism.StaleCache? {
    let cache = settings.cache
    if cache.mode == .writeBack { return finding.isMostly(.unflushed) ? .unflushedWrites : nil }
    if cache.invalidate == .none { return .noInvalidation }
    return cache.invalidate == .all && finding.isMostly(.partitioned) ? .blockedInvalidations : nil
  }

  private var staleReplica: Mechanism? {
    if simulation.areStaleReadsFromDeposedLeaders {
      return Leaders(simulation).isSplit ? .deposedLeader : nil
    }
    if finding.isMostly(.partitioned) { return .writesBeyondPartition }
    if !finding.faults.isEmpty,
      finding.faults.allSatisfy({ !$0.isActive && $0.action.record.group != .load })
    {
      return .catchingUp
    }
    let lags: [Hazard] = [
      .disjointQuorums, .partialQuorum, .sloppyQuorum, .multiPrimary, .replicaReads, .highWatermark,
    ]
    let possible = simulation.promises.database.freshReads.hazards.filter(lags.contains)
    // Sloppy and partial quorums are strict ones until a replica is missing.
    let needsFault = possible == [.sloppyQuorum] || possible == [.partialQuorum]
    return possible.count == 1 && !(needsFault && finding.faults.isEmpty)
      ? .staleReplica(possible[0]) : nil
  }
}
