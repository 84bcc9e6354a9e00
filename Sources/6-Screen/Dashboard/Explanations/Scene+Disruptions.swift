import ClusterSim
import Studies

extension Scene {
  /// The active faults and the planned restarts that are under way, oldest first.
  var disruptions: [FaultTimeline] {
    (simulation.activeFaultTimelines + simulation.restarts.filter(\.isActive)).sorted {
      $0.at < $1.at
    }
  }

  /// The disruptions that take replicas away, as opposed to slowing them down.
  var blockingFaults: [FaultTimeline] { disruptions.filter(isBlocking) }

  func isBlocking(_ fault: FaultTimeline) -> Bool {
    switch fault.action {
    case .partition, .outage: true
    case .fault("gray", let host, _): nodes.contains { $0.name == host && $0.state == .up }
    case .kill(let host), .wipe(let host), .freeze(let host), .resize(let host, _):
      simulation.hostID(named: host).map(simulation.storageNodes.contains) ?? false
    default: false
    }
  }

  /// The actions that at least doubled the harm during these slices, by their measured cost, if most
  /// of that harm has this kind of cause. The requests may have recorded another fault: a lossy link
  /// can fill the queues with requests that wait for a gray node.
  func costlyActions(behind kind: Cause.Kind, in slices: Range<Int>) -> [Action] {
    counterfactuals.costs.filter { cost in
      let (with, without) = (cost.actual.share(\.unserved), cost.baseline.share(\.unserved))
      return cost.period.overlaps(slices) && with >= 0.05 && with > 2 * without
        && share(ofHarmIn: cost.period) { $0.kind == kind } > 0.5
    }.flatMap(\.actions)
  }

  /// Whether both runs of this comparison have a packet loss that causes much of the harm. Its stalls
  /// come and go for seconds at a time.
  func isNoisy(_ cost: ActionCost) -> Bool {
    let earlier = simulation.faults.filter { $0.at < cost.at }.map(\.number)
    return cost.actual.differs(from: cost.baseline, in: \.unserved)
      && share(ofHarmIn: cost.period) {
        $0.kind == .packetLoss && $0.fault.map(earlier.contains) == true
      } > 1.0 / 3
  }

  /// The share of the failed and waiting requests of these slices that have such a cause.
  private func share(ofHarmIn slices: Range<Int>, where matches: (Cause) -> Bool) -> Double {
    let all = simulation.metrics.outcomes.causes(in: slices).filter { !$0.cause.kind.isStale }
    let counts = [all.filter { matches($0.cause) }, all].map { $0.reduce(0) { $0 + $1.count } }
    return Double(counts[0]) / Double(max(1, counts[1]))
  }

  var isMeasuring: Bool { unmeasuredChange != nil }

  /// When a fault has begun or ended since the diagnosed requests, so that they say nothing about the
  /// present state.
  var unmeasuredChange: Instant? {
    guard !hidesCause, lesson?.stage != .concluding else { return nil }
    // Caches refill gradually, so nothing changes at the moment when that counts as done.
    // And when extra load ends, the other faults go on doing what they did.
    let ended: Instant? = simulation.lastEndedFault.flatMap {
      let isMinor = $0.action.record?.group == .load && !disruptions.isEmpty
      return isMinor || $0.action.isColdCache ? nil : $0.endedAt
    }
    let begun = disruptions.last { simulation.fault(repeatedBy: $0) == nil }?.at
    return [begun, ended].compactMap { $0 }.filter { diagnosis.end <= $0 }.min()
  }
}
