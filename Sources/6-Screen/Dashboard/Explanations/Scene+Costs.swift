import ClusterSim
import Studies

// Judges the measured costs of actions against the causes that the requests recorded.
extension Scene {
  private func cost(of fault: FaultTimeline) -> ActionCost? {
    counterfactuals.costs.first { $0.at == fault.at && $0.actions.contains(fault.action) }
  }

  func hasDoubledStaleReads(_ fault: FaultTimeline) -> Bool {
    cost(of: fault)?.doublesStaleReads == true
  }

  /// The stale share in the first seconds after a stopped node came back, if it has clearly doubled. The
  /// fault's own cost ends too early to show that the node serves reads before it has caught up.
  func staleShare(after fault: FaultTimeline) -> Double? {
    guard fault.action.stopsHost, let end = fault.endedAt else { return nil }
    let (record, span) = (simulation.metrics.outcomes, SimDuration.seconds(5))
    let next = simulation.pastActions.first { $0.at > end }?.at ?? now - Outcomes.stallAfter
    guard next - end >= .seconds(1) else { return nil }
    let before = record.outcomes(in: OutcomeRecord.slices(from: max(fault.at, end - span), to: end))
    let after = record.outcomes(in: OutcomeRecord.slices(from: end, to: min(next, end + span)))
    guard let earlier = before.staleShare, let share = after.staleShare,
      share > max(0.01, 2 * earlier), after.differs(from: before, in: \.stale)
    else { return nil }
    // If the reads failed before, the comparison says nothing.
    return before[.read].share(\.unserved) < 0.3 ? share : nil
  }

  func hasAddedManyFailures(_ fault: FaultTimeline) -> Bool {
    guard let cost = cost(of: fault) else { return false }
    return cost.actual.share(\.unserved) > max(0.05, 1.5 * cost.baseline.share(\.unserved))
  }

  /// Whether panel 6 has measured that this fault doesn't add to the harm of such a cause.
  func isFree(_ fault: FaultTimeline, of cause: Cause.Kind) -> Bool {
    guard let cost = cost(of: fault), cost.isCompared, cost.actual.total > 0 else { return false }
    if cause.isStale { return !cost.actual.differs(from: cost.baseline, in: \.stale) }
    let harmed = Harm.Kind.failedOrWaited.count
    // Once all requests fail anyway, a fault can only change their cause.
    return cost.baseline.share(harmed) < 0.9
      && ![harmed, \.stale].contains { cost.actual.differs(from: cost.baseline, in: $0) }
  }

  /// Whether the two shares of a cost differ, and that may be chance.
  func isNoisy(_ cost: ActionCost) -> Bool {
    let own = simulation.faults(begunBy: cost).map(\.number)
    let met = simulation.share(ofHarmIn: cost.period) { $0.fault.map(own.contains) == true }
    let harmed = Harm.Kind.failedOrWaited.count
    let (without, with) = (cost.baseline.share(harmed), cost.actual.share(harmed))
    // Requests that ran into the action's own fault are no chance.
    let isExplained = with > without && 2 * met * with > with - without
    guard !isExplained, cost.actual.isWithinNoise(of: cost.baseline) else { return false }
    // The baseline's causes are not kept, and the real run may be in a lull.
    let isLull =
      with < without && cost.actions[0].degradation != nil
      && disruptions.contains { $0.at < cost.at && simulation.isErratic($0) }
    return isLull
      || simulation.isNoisy(in: cost.period, besides: simulation.faults.filter { $0.at >= cost.at })
  }
}

extension ActionCost {
  var doublesStaleReads: Bool { actual.staleShare ?? 0 > max(0.01, 2 * (baseline.staleShare ?? 0)) }
}

extension Simulation {
  /// Whether two runs that both have this fault differ by chance. The stalls of packet loss come and go
  /// for seconds at a time. So do those of a gray node that now and then gets the one fetch that many
  /// cache misses share.
  func isErratic(_ fault: FaultTimeline) -> Bool {
    fault.action.degradation == .lossy
      || fault.action.degradation == .gray && settings.cache.coalesce
  }

  /// Whether erratic faults cause much of the harm in these slices.
  ///
  /// - Parameter compared: The faults that the other run lacks, whose harm is the point.
  func isNoisy(in slices: Range<Int>, besides compared: [FaultTimeline] = []) -> Bool {
    let numbers = faults.filter(isErratic).map(\.number)
    let noise = share(ofHarmIn: slices) { cause in
      (cause.kind == .packetLoss || cause.fault.map(numbers.contains) == true)
        && !compared.contains { $0.number == cause.fault }
    }
    return noise > 1.0 / 3
  }

  /// How many requests of a cost's period failed or still wait because they ran into its own fault.
  func ownHarm(of cost: ActionCost) -> Int {
    let own = faults(begunBy: cost).map(\.number)
    return metrics.outcomes.causes(in: cost.period).filter {
      !$0.cause.kind.isStale && $0.cause.fault.map(own.contains) == true
    }.reduce(0) { $0 + $1.count }
  }

  /// The share of the failed and waiting requests of these slices that have such a cause.
  func share(ofHarmIn slices: Range<Int>, where matches: (Cause) -> Bool) -> Double {
    let all = metrics.outcomes.causes(in: slices).filter { !$0.cause.kind.isStale }
    let counts = [all.filter { matches($0.cause) }, all].map { $0.reduce(0) { $0 + $1.count } }
    return Double(counts[0]) / Double(max(1, counts[1]))
  }
}

extension Outcomes {
  /// Whether two runs differ visibly, but by no more than packet loss can make them. Only stalls can
  /// hold up most requests by chance.
  func isWithinNoise(of other: Outcomes) -> Bool {
    let harmed = Harm.Kind.failedOrWaited.count
    let difference = abs(share(harmed) - other.share(harmed))
    return difference >= Diagnosis.failingThreshold
      && (difference < 0.5 || waited + other.waited > 0)
  }
}
