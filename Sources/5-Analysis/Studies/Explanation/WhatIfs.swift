import ClusterSim

/// What the requests of one period got in the real run, and in runs that differ from it by some actions.
public struct WhatIfs {
  /// Actions that a run omits together, because one would stand in for the other.
  public struct Subject: Hashable, Sendable {
    public let actions: [Action]
    /// The time of the first.
    public let at: Instant
    /// False for a setting, a change of members, or a fault that has ended.
    var isActiveFault = false
  }

  public enum Variant: Hashable, Sendable {
    case real
    /// The run has had the other option of the `CAPChoice` since the latest action.
    case oppositeTradeoff
    case without(Subject)
    /// The run lacks the other two of three subjects.
    case only(Subject)
    case noFault
  }

  public struct Run {
    public let variant: Variant
    public let outcomes: Outcomes
    /// The cause of its stale reads outside the database, if it has any.
    public internal(set) var staleSource: Cause.Kind?
    /// Each cause's share of the requests of `WhatIfs.record`, or of their reads if it is of stale ones.
    public internal(set) var pastShares: [Diagnosis.Finding.Key: Double] = [:]
  }

  /// The time slices in which the requests began.
  public let period: Range<Int>
  /// The longer period of `Run.pastShares`, which ends with `period`.
  public let record: Range<Int>
  /// What the headline had for `period`. The other runs are worded alike.
  public let experience: ClientExperience
  private var harms: [Harm] { experience.isHarmed ? experience.harms : [] }
  /// Whether two runs can differ widely by chance.
  public let isNoisy: Bool
  /// The real run, the opposite trade-off, the runs without a subject in the order of their actions,
  /// those with only one, and the run without any fault.
  public internal(set) var runs: [Run]
  let lastChange: Instant?

  public var real: Run { runs[0] }
  public var oppositeTradeoff: Run? { runs.first { $0.variant == .oppositeTradeoff } }
  /// Whether the partition harms clients, and they would fare otherwise with the opposite trade-off.
  public var hasTradeoff: Bool { !hasOtherCause && oppositeTradeoff?.differs(from: real) ?? false }

  /// Whether the harm has another cause than a partition: a run without that doesn't halve it, and nor does
  /// one without all partitions, if they are the only faults.
  public var hasOtherCause: Bool {
    let omissions = runs.compactMap { run -> (subject: Subject, isCure: Bool)? in
      guard case .without(let subject) = run.variant else { return nil }
      return (subject, run.halves(harms, of: real))
    }
    let partitions = omissions.filter { $0.subject.actions[0].isPartition }
    let faults = omissions.filter { $0.subject.isActiveFault && !$0.subject.actions[0].isPartition }
    guard !partitions.isEmpty else { return faults.contains(where: \.isCure) }
    let needsAll = runs.contains { $0.variant == .noFault && $0.halves(harms, of: real) }
    return !partitions.contains(where: \.isCure) && !(faults.isEmpty && needsAll)
  }

  /// Has only the real run.
  init(_ simulation: Simulation, _ diagnosis: Diagnosis) {
    period = diagnosis.window
    record = max(0, simulation.metrics.outcomes.expiring)..<diagnosis.window.upperBound
    experience = diagnosis.experience
    isNoisy = simulation.isNoisy(in: diagnosis.window)
    runs = [Run(.real, diagnosis)]
    lastChange = simulation.lastChange
  }

  /// The runs that deserve a place beside the real one and the opposite trade-off, of which the first
  /// deserves it most. Those two say all that there is to say about a lone partition.
  public var quoted: [Run] {
    if hasTradeoff, runs.count(where: \.omitsActiveFault) == 1 { return [] }
    return harms.isEmpty ? [] : Self.quoted(runs, for: harms)
  }

  /// The runs that halve one of the harms are quoted, in the order of all their harmed requests. So is
  /// the best run if it helps at all, and the run without any fault unless that only confirms a halving.
  /// While a fault is active, the runs without a setting or an ended fault are not considered.
  static func quoted(_ runs: [Run], for harms: [Harm]) -> [Run] {
    let real = runs[0].outcomes
    func halves(_ run: Run) -> Bool { run.halves(harms, of: runs[0]) }
    func share(_ run: Run) -> Double { run.outcomes.share(\.harmed) }
    func helps(_ run: Run) -> Bool {
      share(run) < share(runs[0]) && run.outcomes.differs(from: real, in: \.harmed)
    }
    let active = runs.filter(\.omitsActiveFault)
    let all = runs.filter { if case .without = $0.variant { true } else { false } }
    let omissions = (active.isEmpty ? all : active).sorted { share($0) < share($1) }
    let helpful = omissions.enumerated().filter { halves($1) || $0 == 0 && helps($1) }.map(
      \.element)
    let faultless = runs.filter { $0.variant == .noFault }
    return helpful + faultless.filter { !helpful.contains(where: halves) || !halves($0) }
  }
}

extension Outcomes {
  /// The requests that failed, waited or got a stale value, each counted once.
  fileprivate var harmed: Int { unserved + stale }
}

extension WhatIfs.Run {
  init(_ variant: WhatIfs.Variant, _ diagnosis: Diagnosis) {
    self.init(variant: variant, outcomes: diagnosis.outcomes)
    staleSource = diagnosis.staleReads.first { !$0.kind.isStaleInDatabase }?.kind
  }

  /// Whether it has at most half as much of one of the real run's harms.
  fileprivate func halves(_ harms: [Harm], of real: Self) -> Bool {
    harms.contains { harm in
      let count = (harm.kind == .stale ? Harm.Kind.stale : .failedOrWaited).count
      let (own, real) = (outcomes.of(harm.requests), real.outcomes.of(harm.requests))
      return 2 * own.share(count) <= real.share(count) && own.differs(from: real, in: count)
    }
  }

  fileprivate var omitsActiveFault: Bool {
    if case .without(let subject) = variant { subject.isActiveFault } else { false }
  }

  /// Whether clients fare otherwise than in another run, and not by chance.
  public func differs(from other: Self) -> Bool {
    [Harm.Kind.failedOrWaited, .stale].contains {
      outcomes.differs(from: other.outcomes, in: $0.count)
    }
  }
}

extension Simulation {
  /// Whether two runs can differ widely by chance in these slices. The stalls of packet loss and the
  /// queues of an overload come and go for seconds at a time, and each election draws its own timeouts.
  public func isNoisy(in slices: Range<Int>) -> Bool {
    let (start, end) = (
      Diagnosis.start(of: slices.lowerBound), Diagnosis.start(of: slices.upperBound)
    )
    let isLossy = faults.contains {
      $0.action.degradation == .lossy && $0.at < end && $0.endedAt ?? end > start
    }
    let causes = metrics.outcomes.causesAfterOneSecond(in: slices).map(\.cause.kind)
    let hasElection =
      leaderships.contains { start < $0.from && $0.from < end + Outcomes.stallAfter * 2 }
      || raftGroups.contains { $0.leader == nil }
    return isLossy || causes.contains(.overloaded) || hasElection && causes.contains(.noLeader)
  }
}
