import ClusterSim

/// The run that measures what one failure costs: it runs, heals, settles and compares.
struct RiskTrial {
  /// How long to wait for the replicas to converge after a heal.
  private static let healLimit = SimDuration.seconds(60)
  /// How long requests go on after the heal, unless the replicas converge sooner. Until they do, a new
  /// write can overwrite one that its replica has yet to receive.
  private static let trafficAfterHeal = SimDuration.seconds(30)

  private let risk: Risk
  private let baseline: RiskBaseline
  private var fork: Fork
  /// Whether the harm is what clients get, rather than its difference from the baseline.
  private let isJudgedAlone: Bool
  /// The outcomes of each time slice since the failure. A trial can outlast the fork's own table.
  private var slices: [Outcomes] = []
  /// The same for whole multi-key queries. Empty if there are none.
  private var querySlices: [Outcomes] = []

  /// Returns nil if the cluster rejects the failure, as it does for some hosts and in some states.
  init?(_ risk: Risk, against baseline: RiskBaseline) {
    let start = baseline.start
    let plan = risk.schedule(from: start.now)
    let first = plan.filter { $0.at == start.now && !start.isAlreadyDone($0.action) }
    guard
      var fork = try? Fork(
        start, applying: first.map(\.action), isObserved: !baseline.objectives.isEmpty)
    else { return nil }
    for later in plan where later.at > start.now { fork.schedule(later) }
    (self.risk, self.baseline, self.fork) = (risk, baseline, fork)
    isJudgedAlone = baseline.isNoMeasure(for: risk)
  }

  mutating func cost(_ work: Work) throws -> Risk.Cost {
    repeat {
      try work.run(&fork, until: min(baseline.end, fork.simulation.now.nextSecond))
      keepSlices(of: fork.simulation)
    } while fork.simulation.now < baseline.end
    var cost = costOfPeriod
    let afterHeal = try healed.map { try lostWrites(afterConverging: $0, work) }
    fork.ignoreLaterWrites()
    let conflicts = afterHeal.map {
      Fork.HealedConflicts(before: fork.simulation.lostWrites, after: $0)
    }

    var settled = fork
    try settled.settle(norm: isJudgedAlone ? Fork.Norm() : baseline.norm) {
      keepSlices(of: $0)
      try work.check()
    }
    fork = settled
    let now = fork.simulation.now
    keepSlices(of: fork.simulation, until: Diagnosis.slice(at: now - Outcomes.stallAfter))

    addLostWrites(to: &cost, beyond: try baseline.lostWrites(at: now, work), conflicts)
    cost.areLostWritesExact = fork.simulation.lostWrites.isExact && afterHeal?.isExact != false
    addEnd(to: &cost)
    addHarm(to: &cost)
    addQueryHarm(to: &cost)
    return cost
  }

  /// Copies the slices before `end`, or else those that the run is about to forget.
  private mutating func keepSlices(of run: Simulation, until end: Int? = nil) {
    let first = Diagnosis.slice(at: baseline.start.now)
    let end = end ?? run.metrics.outcomes.expiring
    guard first + slices.count < end else { return }
    func copy(_ record: OutcomeRecord?, after known: Int) -> [Outcomes] {
      guard let record else { return [] }
      return (first + known..<end).map { record.outcomes(in: $0..<$0 + 1) }
    }
    slices += copy(run.metrics.outcomes, after: slices.count)
    querySlices += copy(run.queryOutcomes, after: querySlices.count)
  }

  /// What is known at the end of the observation period.
  private var costOfPeriod: Risk.Cost {
    let clients = fork.clientsCountingStalls
    let extra = clients - baseline.clients
    return Risk.Cost(
      clients: clients, loss: Loss(failed: extra.failed, stale: extra.stale),
      staleBeyondGrace: extra.staleBeyondGrace, span: baseline.end - fork.start.now,
      isWatched: risk.actions.contains(where: fork.start.watches),
      dropsPackets: (risk.actions + fork.start.activeFaultTimelines.map(\.action)).contains {
        $0.degradation == .lossy
      },
      locations: fork.simulation.locationNames, record: fork.simulation.metrics.outcomes,
      start: fork.start.now, missedObjectives: baseline.objectives.missed(in: fork.simulation))
  }

  /// A copy of the fork with its own network faults healed, or nil if that can't overwrite a
  /// write. Only the writes that are acknowledged by now count in it.
  private var healed: Fork? {
    let earlier = fork.start.activeFaultTimelines.map(\.number)
    let faults = fork.simulation.activeFaultTimelines.filter {
      // A data center that is down has taken no writes that a heal would have to merge.
      !$0.action.isOutage && $0.action.record.group == .network && !earlier.contains($0.number)
    }
    guard !faults.isEmpty,
      fork.simulation.hasUnsettledConflicts
        || fork.simulation.promises.database.durability.hazards.contains(.conflicts)
    else { return nil }
    var healed = try? Fork(fork.simulation, applying: faults.map { .heal(fault: $0.number) })
    healed?.ignoreLaterWrites()
    return healed
  }

  /// Conflicts are settled only when the replicas can reach each other.
  private func lostWrites(afterConverging healed: Fork, _ work: Work) throws -> LostWrites {
    var healed = healed
    while true {
      try work.run(&healed, until: healed.simulation.now.nextSecond)
      let waited = healed.simulation.now - baseline.end
      guard healed.simulation.lastEndedFault?.recovered != nil || waited >= Self.trafficAfterHeal
      else { continue }
      guard healed.simulation.hasUnsettledConflicts, waited < Self.healLimit else {
        return healed.simulation.lostWrites
      }
      guard healed.simulation.settings.workload.rate > 0 else { continue }
      healed = (try? Fork(healed.simulation, applying: [.rate(0)])) ?? healed
    }
  }

  private func addLostWrites(
    to cost: inout Risk.Cost, beyond anyway: LostWrites, _ conflicts: Fork.HealedConflicts?
  ) {
    let (lost, overwritten) = fork.lostWrites(
      beyond: anyway, healed: conflicts, isPartition: risk.actions.contains(where: \.isPartition))
    (cost.lostWrites, cost.overwrittenWrites) = (lost, overwritten)
    (cost.loss.writes, cost.loss.conflicts) = (lost.values.reduce(0, +), lost[.conflict] ?? 0)
    let span = cost.span
    cost.keepsLosingWrites = fork.simulation.lostWrites.newest.contains {
      lost[$0.cause] != nil && !$0.isConcurrent && (baseline.end - $0.acknowledged) * 10 < span
    }
    cost.laggingSuccessor = laggingSuccessor
    let written = fork.start.metrics.total.writeLatency.count
    cost.losesAllData =
      written >= 20 && 10 * lost[.wiped, default: 0] >= 9 * written
      || cost.laggingSuccessor?.properties.isSeeded == false
    cost.overwritesAnyway = anyway.count(.conflict) > fork.start.lostWrites.count(.conflict)
    (cost.canLoseWrites, cost.hasFailover) = (canLoseWrites, hasFailover)
  }

  /// Adds the state in which the cluster has settled.
  private func addEnd(to cost: inout Risk.Cost) {
    let settled = fork.simulation
    (cost.detectionTime, cost.settlement) = (fork.outcome.detectionTime, fork.settlement)
    cost.hidesNewWrites = settled.hidesNewWrites
    if fork.settlement.staysDown {
      cost.obstacle = Diagnosis(reporting: settled).failures.first?.obstacle(settled)
    }
    cost.usesSilentNode = fork.recoveryTime == nil && usesSilentNode
    cost.repairsOutage = isJudgedAlone && risk.isRepair
  }

  private func addHarm(to cost: inout Risk.Cost) {
    var (slices, usual) = (self.slices, Outcomes())
    let period = OutcomeRecord.slices(from: cost.start, to: baseline.end)
    let harm = Harm.Kind.failedOrWaited.count
    let average = baseline.record.outcomes(in: period).share(harm)
    for slice in period where !isJudgedAlone {
      let without = baseline.record.outcomes(in: slice..<slice + 1)
      guard without[keyPath: harm] >= 3, without.share(harm) > 5 * average else {
        usual = usual + without
        continue
      }
      // A spike that the baseline has too, such as a stampede, is no harm of the failure's.
      let index = slice - Diagnosis.slice(at: cost.start)
      if index < slices.count, slices[index].share(harm) <= 1.5 * without.share(harm) {
        slices[index] = Outcomes()
      }
    }
    func worstHarm(among kinds: Harm.Kind...) -> WorstHarm? {
      WorstHarm(
        slices, span: cost.span, usual: usual, recoveryTime: cost.recoveryTime,
        among: kinds,
        isRising: baseline.outage?.isRising == true, dropsPackets: cost.dropsPackets)
    }
    cost.seconds = stride(from: 0, to: slices.count, by: HarmSeries.second).map {
      slices[$0...].prefix(HarmSeries.second).reduce(Outcomes(), +)
    }
    cost.worstHarm = worstHarm(among: .failedOrWaited, .failed, .stale)
    let second =
      cost.worstHarm?.kind == .stale
      ? worstHarm(among: .failedOrWaited, .failed) : worstHarm(among: .stale)
    if second?.kind != .slow { cost.secondHarm = second }
    if cost.worstHarm == nil { swap(&cost.worstHarm, &cost.secondHarm) }
    cost.isHarmedAnyway =
      usual.share(harm) >= Diagnosis.failingThreshold
      || cost.harms.contains { $0.worst.usualShare != nil }
  }

  /// Puts the harm to multi-key queries first, unless they are only slow while other requests fare worse.
  private func addQueryHarm(to cost: inout Risk.Cost) {
    let period = OutcomeRecord.slices(from: cost.start, to: baseline.end)
    let usual = (isJudgedAlone ? nil : baseline.queries?.outcomes(in: period)) ?? Outcomes()
    guard !querySlices.isEmpty,
      let harm = WorstHarm(
        querySlices, span: cost.span, usual: usual,
        recoveryTime: cost.recoveryTime, among: [.failedOrWaited, .failed],
        isRising: baseline.outage?.isRising == true, dropsPackets: cost.dropsPackets,
        isOfQueries: true),
      harm.kind.isOutage || [nil, .slow].contains(cost.worstHarm?.kind),
      // Queries are often so few that a rise of their usual share is chance.
      HarmSeries(slices: querySlices, usual: usual, kind: harm.kind)
        .isClear(in: querySlices.indices)
    else { return }
    (cost.worstHarm, cost.requestHarm) = (harm, cost.worstHarm)
  }

  private var hasFailover: Bool {
    fork.simulation.failovers.contains { $0.promotedAt >= fork.start.now }
  }

  /// The hazards of a failover count only if there was one, or if the cluster still needs one.
  private var canLoseWrites: Bool {
    let ofFailover: [Hazard] = [
      .failover, .unacknowledgedVoter, .uncleanElection, .splitBrain, .lateFencing,
    ]
    let failsOver = fork.settlement.staysDown || hasFailover
    return fork.simulation.promisesOfRun.clients.durability.hazards.contains {
      failsOver || !ofFailover.contains($0)
    }
  }

  private var laggingSuccessor: ClusterConfiguration.Node? {
    let configuration = fork.simulation.configuration
    return fork.simulation.failovers.first {
      $0.promotedAt >= fork.start.now && $0.missing > 0
        && configuration.properties(of: $0.to, inGroup: $0.group).lag > fork.start.now - .zero
    }.map { configuration.nodes[$0.to.index] }
  }

  /// Whether the cluster could serve every client, but their requests go to a node that is down.
  private var usesSilentNode: Bool {
    let simulation = fork.simulation
    guard let cause = Diagnosis(reporting: simulation).failures.first, cause.share > 0.9,
      [.unresponsive, .formerLeader].contains(cause.kind),
      cause.hosts.map(simulation.host).allSatisfy({ $0.kind == .storage && $0.state != .up })
    else { return false }
    return !simulation.locationNames.indices.contains {
      simulation.keyAccess(location: $0).contains(.unavailable)
    }
  }
}
