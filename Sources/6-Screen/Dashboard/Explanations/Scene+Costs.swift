import ClusterSim
import Studies

// Judges the measured costs of actions against the causes that the requests recorded.
extension Scene {
  /// The faults and settings that make a kind of cause much worse, whichever fault its requests recorded.
  ///
  /// - Parameter period: The requests in question, which may be those of a whole incident.
  func aggravatingActions(of kind: Cause.Kind, in period: Diagnosis) -> [Action] {
    // A fault with a sizable cause of its own adds that cause's requests, and needn't worsen these.
    let apart = (period.failures + diagnosis.failures)
      .filter { $0.share >= 0.1 && $0.kind != kind }
      .flatMap { $0.blamedActions(simulation) }
    let isMain = diagnosis.mainFailures.first?.kind == kind
    let tested = isMain ? diagnosis.aggravatingFaults.map(\.action) : []
    return tested.filter { !apart.contains($0) } + costlyActions(behind: kind, in: period.window)
  }

  /// The actions after which this kind of cause did most of the harm, and twice as much as all causes
  /// did without the action. The requests may have recorded another fault: a lossy link
  /// can fill the queues with requests that wait for a gray node.
  private func costlyActions(behind kind: Cause.Kind, in slices: Range<Int>) -> [Action] {
    counterfactuals.costs.filter { cost in
      let own = blockingFaults.filter { $0.at == cost.at && cost.actions.contains($0.action) }.map(
        \.number)
      let isPresent = cost.period.overlaps(slices)
      guard isPresent || !own.isEmpty else { return false }
      // An earlier fault's own harm may be over, but it goes on leaving no way around another's.
      let part = simulation.share(ofHarmIn: cost.period) {
        $0.kind == kind && (isPresent || $0.fault.map(own.contains) == false)
      }
      let count = Harm.Kind.failedOrWaited.count
      let harm = part * cost.actual.share(count)
      let isChance = isNoisy(cost) && harm - cost.baseline.share(count) < 0.1
      return !isChance && part > 0.5 && harm >= Diagnosis.failingThreshold / 2
        && harm > 2 * cost.baseline.share(count)
        && cost.actual.differs(from: cost.baseline, in: count)
    }.flatMap(\.actions)
  }

  /// The share that failed or waited in the run without a fault, if the fault added hardly any.
  func harm(evenWithout fault: FaultTimeline) -> Double? {
    let cost = counterfactuals.costs.last { $0.at == fault.at && $0.actions.contains(fault.action) }
    guard let cost, cost.period.overlaps(diagnosis.window) else { return nil }
    let without = cost.baseline.share(\.unserved)
    return without > 0.9 * cost.actual.share(\.unserved) ? without : nil
  }

  /// Whether the two shares of a cost differ, and that may be chance.
  func isNoisy(_ cost: ActionCost) -> Bool {
    cost.actual.differs(from: cost.baseline, in: \.unserved)
      && cost.actual.isWithinNoise(of: cost.baseline)
      && simulation.isNoisy(
        in: cost.period, besides: simulation.faults.filter { $0.at >= cost.at })
  }
}

extension Simulation {
  /// Whether packet loss causes much of the harm in these slices. Its stalls come and go for seconds
  /// at a time, so two runs that both have it differ by chance. So do those of a gray node that now
  /// and then gets the one fetch that many cache misses share.
  ///
  /// - Parameter compared: The faults that the other run lacks, whose harm is the point.
  func isNoisy(in slices: Range<Int>, besides compared: [FaultTimeline] = []) -> Bool {
    let erratic: [Degradation?] = settings.cache.coalesce ? [.lossy, .gray] : [.lossy]
    let numbers = faults.filter { erratic.contains($0.action.degradation) }.map(\.number)
    let noise = share(ofHarmIn: slices) { cause in
      (cause.kind == .packetLoss || cause.fault.map(numbers.contains) == true)
        && !compared.contains { $0.number == cause.fault }
    }
    return noise > 1.0 / 3
  }

  /// Whether any request has recorded this action's fault as its cause.
  func haveRequestsMet(_ cost: ActionCost) -> Bool {
    let own = faults.filter { $0.at == cost.at && cost.actions.contains($0.action) }.map(\.number)
    return metrics.outcomes.totalCauses.contains { $0.cause.fault.map(own.contains) == true }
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
    let difference = abs(share(\.unserved) - other.share(\.unserved))
    return difference >= Diagnosis.failingThreshold
      && (difference < 0.5 || waited + other.waited > 0)
  }
}
