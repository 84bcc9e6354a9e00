/// The latencies recorded since metrics were last sampled. The first few go in an array, and the 8
/// kB histogram is allocated only if there are more. This saves memory in a 1,000-node cluster,
/// where most nodes serve only a few requests per interval.
struct RecentLatencies {
  private var samples: ContiguousArray<Int64> = []
  private var histogram = LatencyHistogram()
  /// The maximum number of samples that are stored individually before switching to a histogram.
  /// With so few samples, the p99 is simply the largest one.
  private static let maxSamples = 16

  mutating func record(_ nanoseconds: Int64) {
    guard histogram.isEmpty else { return histogram.record(nanoseconds) }
    samples.append(nanoseconds)
    if samples.count > Self.maxSamples {
      for latency in samples { histogram.record(latency) }
      samples = []
    }
  }

  var p99: Int64? { histogram.isEmpty ? samples.max() : histogram.quantile(0.99) }

  mutating func reset() { self = RecentLatencies() }
}
