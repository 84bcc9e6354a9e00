/// What clients got while an action was active, and what they got in the baseline, which is a fork
/// without the action.
///
/// The period ends with the next action, or when the action's fault ends by itself. A request
/// belongs to the period in which it began, so an earlier fault's backlog is no part of the cost.
public struct ActionCost: Sendable {
  /// The actions whose combined cost is measured. There is usually only one, unless several
  /// settings (such as R and W) change at the same moment or a planned fault hits several hosts.
  public internal(set) var actions: [Action]
  public let at: Instant
  /// Whether there is a baseline. False if the cluster is too large to fork.
  public let isCompared: Bool
  /// The time slices that have been compared so far.
  public internal(set) var period = 0..<0
  /// The outcomes of the requests that began in `period`, in the run and in the baseline.
  public internal(set) var actual = Outcomes()
  public internal(set) var baseline = Outcomes()
  /// How the action changed the latency of those that succeeded, or nil if that could be chance.
  public internal(set) var latency: LatencyChange?
  /// The acknowledged writes that each run lost from the action until the next fault or setting, or else until
  /// up to 2s after `period`, or the end of the conflicts after a heal. Nil unless the action clearly adds some.
  public internal(set) var lostWrites: (baseline: Int, actual: Int, until: Instant)?
  /// Likewise, the writes that a concurrent one overwrote, which `lostWrites` leaves out.
  public internal(set) var concurrentWrites: (baseline: Int, actual: Int, until: Instant)?
  /// The acknowledged writes that each run was then going to overwrite, once its replicas converge.
  /// Nil unless the action clearly adds some.
  public internal(set) var doomedWrites: (baseline: Int, actual: Int)?
  /// The appended items that each run had lost by then. Nil unless the action clearly adds some.
  public internal(set) var lostItems: (baseline: Int, actual: Int)?
  /// The switches and modes that the action changed on the side, each as `path=value`.
  public internal(set) var sideEffects: [String] = []
  /// Whether one of them has spread the reads over the replicas.
  public internal(set) var spreadsReads = false
}

extension ActionCost {
  /// Notes the losses of both runs if the action clearly adds some: the baseline has lost or destroyed
  /// none, or the counts are three standard deviations apart. Fewer losses may only be conflicts that
  /// a partition keeps undecided.
  ///
  /// - Parameter doomed: The conflicts that each run keeps undecided. The baseline will lose those
  ///   writes too, so removing a gray replica, which decides them, doesn't cost them.
  mutating func compareLosses(
    baseline: Loss, actual: Loss, doomed: (baseline: Int, actual: Int), until: Instant
  ) {
    func noise(around count: Int) -> Double { 3 * Double(2 * count).squareRoot() }
    let added = doomed.actual - doomed.baseline + min(0, actual.conflicts - baseline.conflicts)
    doomedWrites =
      added >= 5 && Double(added) > noise(around: doomed.baseline + max(0, baseline.conflicts))
      ? doomed : nil
    let addsItems =
      Double(actual.items - baseline.items) > max(4, noise(around: max(0, baseline.items)))
    lostItems = addsItems ? (baseline.items, actual.items) : nil
    let postponed = doomed.baseline - doomed.actual
    typealias Part = (writes: Int, conflicts: Int)
    let isSetting = actions[0].isSetting
    func compare(_ part: (Loss) -> Part) -> (Int, Int, Instant)? {
      let (baseline, actual) = (part(baseline), part(actual))
      let (without, with) = (max(0, baseline.writes), actual.writes)
      let expected = without + max(0, min(postponed, actual.conflicts))
      let isFirstToDestroy = baseline.writes <= baseline.conflicts && with > actual.conflicts
      let chance = isFirstToDestroy ? 0 : noise(around: expected)
      // A few conflicts happen by chance in either run, unless a setting is what allows them.
      let areFew = with < 5 && with == actual.conflicts && !isSetting
      return !areFew && Double(with - expected) > chance ? (without, with, until) : nil
    }
    lostWrites = compare { ($0.harmful, $0.conflicts - $0.concurrent) }
    concurrentWrites = compare { ($0.concurrent, $0.concurrent) }
  }
}

/// Sums a run's table of outcomes over a period that may be longer than the table is.
struct Tally {
  struct Sum {
    var slices: Range<Int>
    var outcomes = Outcomes()
    var latencies = LatencyHistogram()

    fileprivate func extended(to end: Int, in record: OutcomeRecord) -> Sum {
      let added = slices.upperBound..<end
      var sum = self
      sum.slices = slices.lowerBound..<end
      sum.outcomes = outcomes + record.outcomes(in: added)
      sum.latencies.merge(record.latencies(in: added))
      return sum
    }
  }

  /// The slices that can't change any more. A later one has a request that is still waiting.
  private(set) var closed: Sum

  init(from start: Instant) { closed = Sum(slices: OutcomeRecord.slices(from: start, to: start)) }

  /// Returns the sum until `end`, without the last second, in which some requests have neither
  /// finished nor stalled. Call this once a second.
  mutating func sum(until end: Instant?, in run: Simulation) -> Sum {
    let record = run.metrics.requests
    let known = min(end ?? run.now, run.now - Outcomes.stallAfter)
    let first = closed.slices.upperBound
    let open = first..<max(first, OutcomeRecord.slices(from: .zero, to: known).upperBound)
    let waiting = open.first {
      $0 >= record.expiring && record.outcomes(in: $0..<$0 + 1).stalled > 0
    }
    closed = closed.extended(to: waiting ?? open.upperBound, in: record)
    return closed.extended(to: open.upperBound, in: record)
  }
}

extension Simulation {
  /// The faults that a cost's actions began, and the repeats that have taken their place.
  public func faults(begunBy cost: ActionCost) -> [FaultTimeline] {
    faults.reduce(into: []) { own, fault in
      let isRepeat =
        fault.action.degradation != nil
        && own.contains { $0.action == fault.action && $0.endedAt == fault.at }
      if isRepeat || fault.at == cost.at && cost.actions.contains(fault.action) {
        own.append(fault)
      }
    }
  }
}
