import ClusterSim
import Formatting

// What clients got during the diagnosed period.
extension Diagnosis {
  /// The requests per second, or those just after a burst that has begun or ended since the period.
  public var rate: Double {
    let change = faults.filter(\.action.isBurst).map { $0.endedAt ?? $0.at }.max() ?? .zero
    let after = Self.slice(at: change) + 1..<Self.slice(at: change + .milliseconds(500)) + 1
    let (count, slices) =
      change >= end && after.upperBound <= requests.current
      ? (requests.begun(in: after), after) : (requests.outcomes(in: window).total, window)
    return Double(count) / Double(max(1, slices.count)) / OutcomeRecord.slice.seconds
  }

  public var staleShare: Double { outcomes.staleShare ?? 0 }

  /// A percentile of the latency of the diagnosed requests, such as `43ms`. A failed request has no
  /// latency, and of one that still waits, or waited in vain, only a lower bound is known.
  public func latency(_ quantile: Double) -> String {
    var latencies = requests.latencies(in: window)
    let sent = requests.outcomes(in: window)
    let (waiting, bound) = (sent.stalled + sent.failedLate, Outcomes.stallAfter)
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
  public var isSlow: Bool {
    outcomes.share(\.slow) + outcomes.share(\.stalled) >= Harm.Kind.slow.threshold
  }

  public var experience: ClientExperience { ClientExperience(byLocation, isStale: isStale) }

  /// The number of requests that are stalled now, including those from before the period.
  public var stalledCount: Int { requests.total.stalled }

  /// Those of the stalled requests that are not among the diagnosed ones.
  public var backlog: Int { stalledCount - requests.outcomes(in: window).stalled }

  /// Whether requests are stalled although the diagnosed ones are served.
  public var hasBacklog: Bool { !isDisrupted && backlog > 0 }

  /// The kind of request that fails or waits clearly more often than the other, if requests are
  /// disrupted at all.
  public var worseKind: RequestKind? { isDisrupted ? outcomes.worseKind : nil }

  /// The one kind of request that is disrupted while the other still works, or nil.
  public var onlyAffected: RequestKind? {
    worseKind.flatMap { outcomes[$0.other].share(\.unserved) < Self.failingThreshold ? $0 : nil }
  }
}
