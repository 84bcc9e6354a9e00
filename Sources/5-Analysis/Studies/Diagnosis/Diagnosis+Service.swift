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

  /// If the diagnosed requests are still waiting, what older ones have just ended in: `failed` if many
  /// have, and `late` if about as many have succeeded and hardly any has failed.
  public var endOfWaits: OutcomeColumn? {
    guard Set(harms.map(\.kind)).subtracting([.stale]) == [.waited],
      2 * outcomes.stalled > outcomes.waited
    else { return nil }
    let finished = record.finished(in: window.lowerBound..<record.current + 1)
    if 5 * finished.failed > outcomes.waited { return .failed }
    // A request that lacks a quorum or a response may never end like the older ones.
    let areDelayed = failures.allSatisfy {
      [.slow, .distance, .overloaded, .timeout].contains($0.kind)
    }
    return areDelayed && 2 * finished.late > outcomes.waited
      && 100 * finished.failed < finished.late
      ? .late : nil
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

  /// The slices of a fork that stand for `window`. They end earlier if the fork is behind the run.
  /// Nil if they would end before the action that tells the two runs apart.
  public func window(in fork: OutcomeRecord, after action: Instant) -> Range<Int>? {
    let lag = max(0, window.upperBound - fork.settled)
    // A short window begins at a change, such as the end of a burst, which the fork's must not span.
    let isShort = window.count < Self.slice(at: .second(2))
    let first = OutcomeRecord.slices(from: action, to: end).lowerBound
    let since = max(first, isShort ? window.lowerBound : 0)
    guard window.upperBound - lag > since else { return nil }
    return max(window.lowerBound - lag, min(since, window.lowerBound))..<(window.upperBound - lag)
  }

  /// The share of a location's requests that the replicas of a key served in time. Nil if there were none, or
  /// if their traces are gone, as they soon are at a high rate.
  public func servedShare(ofKey key: String, in location: Int, _ simulation: Simulation) -> Double?
  {
    let all = byLocation[location]
    let isUniform = all.unserved + all.late == 0 || all.succeeded == all.late
    let outcomes =
      isUniform ? all : simulation.service(ofKey: key, location: location, in: start..<end)
    return outcomes.flatMap { $0.total == 0 ? nil : $0.share(\.succeeded) - $0.share(\.late) }
  }
}
