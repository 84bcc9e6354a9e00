/// A difference in latency between a run and its baseline that is too large to be chance.
public struct LatencyChange: Equatable, Sendable {
  public enum Statistic: String, CaseIterable, Sendable {
    case p99, median

    fileprivate var quantile: Double { self == .p99 ? 0.99 : 0.5 }
  }

  /// Requests that share a queue are not independent samples, so a change must also be this large.
  private static let leastFactor = 1.2

  public let statistic: Statistic
  public let baseline: SimDuration
  public let actual: SimDuration

  /// Finds the first statistic that clearly differs, or returns nil.
  init?(baseline: LatencyHistogram, actual: LatencyHistogram) {
    for statistic in Statistic.allCases {
      guard let without = Estimate(statistic.quantile, of: baseline),
        let with = Estimate(statistic.quantile, of: actual)
      else { continue }
      let (low, high) = without.value < with.value ? (without, with) : (with, without)
      guard low.range.upperBound < high.range.lowerBound,
        Double(high.value) >= Self.leastFactor * Double(low.value)
      else { continue }
      self.statistic = statistic
      (self.baseline, self.actual) = (.nanoseconds(without.value), .nanoseconds(with.value))
      return
    }
    return nil
  }

  /// A quantile in nanoseconds, and the latencies whose ranks can't be told from its own.
  private struct Estimate {
    let value: Int64
    let range: ClosedRange<Int64>

    /// Returns nil unless at least five samples lie beyond the quantile.
    init?(_ quantile: Double, of latencies: LatencyHistogram) {
      let count = Double(latencies.count)
      guard count * (1 - quantile) >= 5 else { return nil }
      // If half of the requests take 3ms and half 17ms, a few more of either make the median jump.
      let error = max(3 * (quantile * (1 - quantile) / count).squareRoot(), (1 - quantile) / 5)
      value = latencies.quantile(quantile)!
      // A histogram's exact maximum may be from before the measured period, so stop one rank short.
      let highest = min(quantile + error, 1 - 1.5 / count)
      range = latencies.quantile(max(0, quantile - error))!...latencies.quantile(highest)!
    }
  }
}
