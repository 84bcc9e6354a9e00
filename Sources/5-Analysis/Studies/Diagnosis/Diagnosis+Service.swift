import ClusterSim
import Formatting

// What clients got during the diagnosed period.
extension Diagnosis {
  /// The requests per second, or those just after a burst that has begun or ended since the period.
  public var rate: Double {
    let change = faults.filter(\.action.isBurst).map { $0.endedAt ?? $0.at }.max() ?? .zero
    let after = Self.slice(at: change) + 1..<Self.slice(at: change + .milliseconds(500)) + 1
    let (count, slices) =
      change >= end && after.upperBound <= record.current
      ? (record.begun(in: after), after) : (record.outcomes(in: window).total, window)
    return Double(count) / Double(max(1, slices.count)) / OutcomeRecord.slice.seconds
  }

  public var staleShare: Double { outcomes.staleShare ?? 0 }

  /// A percentile of the latency of the diagnosed requests, such as `43ms`. A failed request has no
  /// latency, and of a waiting one only a lower bound is known.
  public func latency(_ quantile: Double) -> String {
    var latencies = record.latencies(in: window)
    let (waiting, bound) = (record.outcomes(in: window).stalled, Outcomes.stallAfter)
    for _ in 0..<waiting { latencies.record(2 * bound.nanoseconds) }
    let value = latencies.quantile(quantile)
    return waiting > 0 && value! >= bound.nanoseconds
      ? ">\(bound)" : NumberFormat.duration(nanoseconds: value)
  }

  /// Whether enough requests fail or stall to be worth explaining. Writes may be so rare that all
  /// of them are less than the threshold's share of the requests.
  public var isDisrupted: Bool {
    outcomes.share(\.unserved) >= Self.failingThreshold
      || outcomes.worst.share(\.unserved) >= 10 * Self.failingThreshold
  }
  public var affectsClients: Bool { isDisrupted || isStale }
  public var isSlow: Bool { outcomes.share(\.slow) >= Harm.Kind.slow.threshold }

  /// The shares of failed, waiting and stale requests that are worth reporting, in that order.
  public var harms: [Harm] {
    (outcomes.harms(.failed) + outcomes.harms(.waited)).filter { $0.share >= $0.kind.threshold }
      + (isStale ? outcomes.harms(.stale) : [])
  }

  /// The shares that the headline has: `harms`, or else that of a few failures. Whether a request that
  /// will time out counts as failed or as waiting depends only on its age, so the two are one share.
  public var reportedHarms: [Harm] {
    let all = harms
    guard !all.isEmpty else { return outcomes.failed > 0 ? [outcomes.harms(.failed)[0]] : [] }
    let kinds = Set(all.map(\.kind))
    let (failed, waited) = (outcomes.failed, outcomes.waited)
    // A share that is too small to report alone can still be much of the sum.
    let areAlike = !kinds.isSubset(of: [.stale]) && 4 * min(failed, waited) > max(failed, waited)
    guard kinds.isSuperset(of: [.failed, .waited]) || areAlike else { return all }
    return outcomes.harms(.failedOrWaited).filter { $0.count > 0 }
      + all.filter { $0.kind == .stale }
  }

  /// The number of requests that are stalled now, including those from before the period.
  public var stalledCount: Int { record.total.stalled }

  /// Whether requests are stalled although the diagnosed ones are served.
  public var hasBacklog: Bool { !isDisrupted && stalledCount > outcomes.stalled }

  /// The kind of request that fails or waits clearly more often than the other, if requests are
  /// disrupted at all.
  public var worseKind: RequestKind? { isDisrupted ? outcomes.worseKind : nil }

  /// The one kind of request that is disrupted while the other still works, or nil.
  public var onlyAffected: RequestKind? {
    worseKind.flatMap { outcomes[$0.other].share(\.unserved) < Self.failingThreshold ? $0 : nil }
  }
}
