import ClusterSim

/// The latest action, and how much of the present harm clients would suffer without it.
///
/// The comparison is with the action's baseline. If no such fork runs, it is with the seconds before
/// the action.
public struct LastAction: Sendable {
  /// The first of the actions that were taken at that moment.
  public let first: PastAction
  /// The faults that it began and that are still active. Empty for any other kind of action.
  public let faults: [FaultTimeline]
  /// What clients get without it.
  public let without: Outcomes
  /// Whether the diagnosed requests began after it.
  public let isMeasured: Bool
  /// Whether requests would fail or stall about as often without it.
  public let areFailuresOlder: Bool
  /// Whether reads would be stale about as often without it.
  public let areStaleReadsOlder: Bool
  /// Its measured cost, if it has one.
  public let cost: ActionCost?
  /// The causes of the stale reads without it.
  let staleCauses: [CauseCount]

  /// Nil if there is no action yet, or if the latest one is a repair or a fault that has ended.
  init?(_ simulation: Simulation, _ now: Diagnosis, _ counterfactuals: Counterfactuals?) {
    let actions = simulation.pastActions.filter { !$0.action.isOperation }
    guard let last = actions.last, !last.action.endsFault,
      let first = actions.first(where: { $0.at == last.at })
    else { return nil }
    let begun = simulation.faults.filter { $0.at == last.at }
    let faults = begun.filter(\.isActive)
    guard begun.isEmpty || !faults.isEmpty else { return nil }
    let cost = counterfactuals?.costs.last.flatMap { $0.at == last.at ? $0 : nil }
    let isMeasured = now.end > last.at
    let (record, slices) =
      isMeasured
      ? Self.comparison(
        now, before: last.at, cost.flatMap { counterfactuals?.baseline(without: $0) })
      : (now.record, now.window)
    let without = record.outcomes(in: slices)
    func isMet(by findings: [Diagnosis.Finding]) -> Bool {
      findings.contains { $0.faults.contains { $0.at == last.at } }
    }
    // A setting or a machine that reduces the harm has had an effect. A fault can't take that credit.
    func isAsBefore(_ count: KeyPath<Outcomes, Int>, of all: KeyPath<Outcomes, Int>, isMet: Bool)
      -> Bool
    {
      let (one, two) = (Double(now.outcomes[keyPath: all]), Double(without[keyPath: all]))
      guard one > 0, two > 0 else { return false }
      let with = Double(now.outcomes[keyPath: count]) / one
      let usual = Double(without[keyPath: count]) / two
      let noise = max(with / 10, 2 * (with * (1 - with) * (1 / one + 1 / two)).squareRoot())
      return usual >= (isMet ? 0.75 : 0.5) * with && with - usual <= noise
        && (!faults.isEmpty || isMeasured && usual - with <= noise)
    }
    // A request fails at the fault that it runs into, even if it would have failed at another. A
    // stale read only coincides with a fault, so there the comparison decides.
    areFailuresOlder =
      now.isDisrupted && !isMet(by: now.mainFailures)
      && !faults.contains { now.blame.neededForFailures.contains($0.number) }
      && isAsBefore(\.unserved, of: \.total, isMet: false)
    areStaleReadsOlder =
      now.isStale && isAsBefore(\.stale, of: \.reads, isMet: isMet(by: now.mainStaleReads))
    staleCauses = areStaleReadsOlder ? record.causes(in: slices).filter(\.cause.kind.isStale) : []
    (self.first, self.faults, self.without) = (first, faults, without)
    (self.cost, self.isMeasured) = (cost, isMeasured)
  }

  /// The requests that stand for the diagnosed ones in a run without the action.
  private static func comparison(_ now: Diagnosis, before action: Instant, _ baseline: Simulation?)
    -> (OutcomeRecord, Range<Int>)
  {
    guard let record = baseline?.metrics.outcomes else {
      let end = Diagnosis.slice(at: action)
      return (now.record, max(0, end - now.window.count)..<end)
    }
    // The fork may be behind the run.
    let end = min(now.window.upperBound, record.settled)
    return (record, max(0, end - now.window.count)..<end)
  }

  public var at: Instant { first.at }
  public var isFault: Bool { !faults.isEmpty }
}
