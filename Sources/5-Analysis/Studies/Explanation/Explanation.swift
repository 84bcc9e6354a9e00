import ClusterSim

/// What clients get now, and why. The headline, panel 6, `w` and `--plain` only put it into words.
///
/// It makes two kinds of statement. A `Mechanism` says what happens to requests, and names no fault.
/// A what-if run says what clients would get without an action. Neither is a verdict.
public struct Explanation {
  /// The requests that one cause has harmed in the period.
  public struct Reason {
    public let finding: Diagnosis.Finding
    /// Their share of all requests, or of the reads if they were stale.
    public let share: Double
    public let mechanism: Mechanism
  }

  /// The period, and the outcomes of its requests.
  public let diagnosis: Diagnosis
  /// Whether the cluster is as it was in the period. If not, its state explains nothing, and every
  /// mechanism is the general one of its cause.
  public let isCurrent: Bool
  /// Every cause of the period's failures, waits and stale reads.
  public let reasons: [Reason]
  /// The latest what-if runs, unless the cluster has changed since. They may be of an earlier period.
  public let whatIfs: WhatIfs?
  private let simulation: Simulation

  public init(_ simulation: Simulation, _ diagnosis: Diagnosis, whatIfs: WhatIfs? = nil) {
    self.simulation = simulation
    self.diagnosis = diagnosis
    let change = simulation.lastChange
    let isCurrent = change.map { $0 < diagnosis.end } ?? true
    self.isCurrent = isCurrent
    self.whatIfs = whatIfs.flatMap { $0.lastChange == change ? $0 : nil }
    reasons = (diagnosis.failures + diagnosis.staleReads).map { finding in
      let reader = MechanismReader(finding: finding, diagnosis: diagnosis, simulation: simulation)
      return Reason(
        finding: finding, share: diagnosis.share(of: finding) ?? 0,
        mechanism: isCurrent ? reader.mechanism : .general(finding.kind))
    }
  }

  /// A cause that harms this share of the requests is worth a line, even beside a larger one.
  private static let largeShare = 0.05

  /// The largest cause of each harm in the headline, and every other with a large share. Reads and writes
  /// are two harms if they fare differently. They are in the order of their shares, but that of stale reads
  /// leads only if those are the largest harm.
  public var mainReasons: [Reason] {
    let largest = diagnosis.experience.harms.sorted { $0.share > $1.share }.compactMap { harm in
      reasons.filter { $0.finding.kind.isStale == (harm.kind == .stale) }
        .max { $0.finding.count(of: harm.requests) < $1.finding.count(of: harm.requests) }
    }
    let all = (largest + reasons.filter { $0.share >= Self.largeShare }).sorted {
      $0.share > $1.share
    }
    let first = all.first { $0.finding.kind.isStale == largest.first?.finding.kind.isStale }
    return ((first.map { [$0] } ?? []) + all)
      .uniqued(by: \.mechanism)
  }

  /// The runs to compare while clients are harmed. Until a what-if run is measured, there is only the
  /// real one.
  public var comparison: WhatIfs? {
    guard isCurrent, diagnosis.experience.isHarmed else { return nil }
    return whatIfs.flatMap { $0.experience.isHarmed ? $0 : nil } ?? WhatIfs(simulation, diagnosis)
  }
}

extension Simulation {
  /// When the latest action happened, or a fault ended by itself. Requests by hand change nothing.
  var lastChange: Instant? {
    let action = pastActions.last { !$0.action.isOperation }?.at
    return (faultEnds + [action].compactMap { $0 }).max()
  }

  /// The ends of faults after which the requests before say nothing about the cluster. Caches refill
  /// gradually. And if a hot key or a burst runs out during another fault, that one's harm goes on.
  public var faultEnds: [Instant] {
    let faults = faults.filter { !$0.action.isColdCache }
    return faults.compactMap { fault in
      guard let end = fault.endedAt, fault.action.record.group == .load else {
        return fault.endedAt
      }
      let isOutlasted = faults.contains { $0.isActive && $0.at < end }
      return isOutlasted && !pastActions.contains { $0.at == end } ? nil : end
    }
  }
}
