import ClusterSim
import Studies

// Judges the measured costs of actions against the causes that the requests recorded.
extension Scene {
  /// The actions that at least doubled the harm during these slices, by their measured cost, if most
  /// of that harm has this kind of cause. The requests may have recorded another fault: a lossy link
  /// can fill the queues with requests that wait for a gray node.
  func costlyActions(behind kind: Cause.Kind, in slices: Range<Int>) -> [Action] {
    counterfactuals.costs.filter { cost in
      let (with, without) = (cost.actual.share(\.unserved), cost.baseline.share(\.unserved))
      return cost.period.overlaps(slices) && with >= 0.05 && with > 2 * without
        && simulation.share(ofHarmIn: cost.period) { $0.kind == kind } > 0.5
    }.flatMap(\.actions)
  }

  /// Whether the two shares of a cost differ, and that may be chance.
  func isNoisy(_ cost: ActionCost) -> Bool {
    cost.actual.differs(from: cost.baseline, in: \.unserved)
      && simulation.isNoisy(
        in: cost.period, besides: simulation.faults.filter { $0.at >= cost.at })
  }
}

extension Simulation {
  /// Whether packet loss causes much of the harm in these slices. Its stalls come and go for seconds
  /// at a time, so two runs that both have it differ by chance.
  ///
  /// - Parameter compared: The faults that the other run lacks, whose harm is the point.
  func isNoisy(in slices: Range<Int>, besides compared: [FaultTimeline] = []) -> Bool {
    let lossy = faults.filter { $0.action.degradation == .lossy }.map(\.number)
    let noise = share(ofHarmIn: slices) { cause in
      (cause.kind == .packetLoss || cause.fault.map(lossy.contains) == true)
        && !compared.contains { $0.number == cause.fault }
    }
    return noise > 1.0 / 3
  }

  /// The share of the failed and waiting requests of these slices that have such a cause.
  fileprivate func share(ofHarmIn slices: Range<Int>, where matches: (Cause) -> Bool) -> Double {
    let all = metrics.outcomes.causes(in: slices).filter { !$0.cause.kind.isStale }
    let counts = [all.filter { matches($0.cause) }, all].map { $0.reduce(0) { $0 + $1.count } }
    return Double(counts[0]) / Double(max(1, counts[1]))
  }
}
