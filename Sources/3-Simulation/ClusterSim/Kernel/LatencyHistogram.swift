/// A latency histogram with 64 buckets per power of two (HdrHistogram's layout).
///
/// For latencies from 1us to 9 minutes, a quantile is off by at most 0.8% (half a bucket). Below
/// 1us, it is off by at most 8ns. All latencies above 9 minutes share the last bucket. No memory is
/// allocated before the first sample.
public struct LatencyHistogram: Equatable, Sendable {
  private var counts: ContiguousArray<UInt32> = []
  private var total: UInt64 = 0
  private var sum: UInt128 = 0
  private var minLatency: Int64 = .max
  private var maxLatency: Int64 = 0

  /// Latencies below 2^10 ns go into 64 equal buckets. Above that, each power of two up to 2^39 ns
  /// gets its own 64 buckets.
  private static var linearBits: Int { 10 }
  private static var lastBit: Int { 38 }
  private static var bucketCount: Int { 64 * (lastBit - linearBits + 2) }

  public init() {}

  /// How many latencies were recorded.
  public var count: Int { Int(total) }

  public var isEmpty: Bool { total == 0 }

  /// The exact maximum latency in nanoseconds, or nil if the histogram is empty.
  public var max: Int64? { isEmpty ? nil : maxLatency }

  /// The exact smallest latency in nanoseconds, or nil if the histogram is empty.
  public var min: Int64? { isEmpty ? nil : minLatency }

  /// The exact mean in nanoseconds; nil when empty.
  public var mean: Double? { isEmpty ? nil : Double(sum) / Double(total) }

  /// Counts one latency in nanoseconds, which must not be negative.
  @inline(__always)
  public mutating func record(_ nanoseconds: Int64) {
    precondition(nanoseconds >= 0)
    if counts.isEmpty { counts = ContiguousArray(repeating: 0, count: Self.bucketCount) }
    let bucket = Self.bucket(nanoseconds)
    // Saturate the count instead of overflowing. This happens only after 4 x 10^9 samples in one
    // bucket, so it hardly affects quantiles.
    counts[bucket] &+= counts[bucket] == .max ? 0 : 1
    total &+= 1
    sum &+= UInt128(UInt64(bitPattern: nanoseconds))
    minLatency = Swift.min(minLatency, nanoseconds)
    maxLatency = Swift.max(maxLatency, nanoseconds)
  }

  /// Returns the `q` quantile (0...1) in nanoseconds, or nil if the histogram is empty. It uses the
  /// nearest-rank method, which takes the sample at rank ceil(q x count).
  public func quantile(_ q: Double) -> Int64? {
    precondition(q >= 0 && q <= 1)
    if isEmpty { return nil }
    let rank = Swift.max(1, UInt64((q * Double(total)).rounded(.up)))
    if rank >= total { return maxLatency }
    var seen: UInt64 = 0
    for bucket in Self.bucket(minLatency)..<counts.count {
      seen += UInt64(counts[bucket])
      if seen >= rank {
        return Swift.min(Swift.max(Self.middle(bucket), minLatency), maxLatency)
      }
    }
    return maxLatency
  }

  /// The `q` quantile in milliseconds.
  public func milliseconds(_ q: Double) -> Double? { quantile(q).map { Double($0) / 1e6 } }

  /// Adds the samples of `other` to this histogram.
  public mutating func merge(_ other: LatencyHistogram) {
    if other.isEmpty { return }
    if counts.isEmpty { counts = ContiguousArray(repeating: 0, count: Self.bucketCount) }
    for bucket in counts.indices {
      let (both, full) = counts[bucket].addingReportingOverflow(other.counts[bucket])
      counts[bucket] = full ? .max : both
    }
    total &+= other.total
    sum &+= other.sum
    minLatency = Swift.min(minLatency, other.minLatency)
    maxLatency = Swift.max(maxLatency, other.maxLatency)
  }

  /// Returns a histogram of the samples recorded since `earlier`, which is an older copy of this
  /// histogram. The result's minimum and maximum still cover all samples.
  func since(_ earlier: LatencyHistogram) -> LatencyHistogram {
    if earlier.isEmpty { return self }
    var rest = self
    for bucket in counts.indices { rest.counts[bucket] -= earlier.counts[bucket] }
    rest.total -= earlier.total
    rest.sum -= earlier.sum
    return rest
  }

  /// Removes all records and frees the memory.
  public mutating func reset() {
    self = LatencyHistogram()
  }

  @inline(__always)
  static func bucket(_ nanoseconds: Int64) -> Int {
    let value = UInt64(bitPattern: nanoseconds)
    if value < 1 << UInt64(linearBits) { return Int(truncatingIfNeeded: value >> 4) }
    let top = 63 &- value.leadingZeroBitCount
    let group = top &- linearBits &+ 1
    let step = Int(truncatingIfNeeded: value >> UInt64(truncatingIfNeeded: top &- 6)) & 63
    return Swift.min(group &* 64 &+ step, bucketCount &- 1)
  }

  /// The middle of a bucket in nanoseconds.
  static func middle(_ bucket: Int) -> Int64 {
    let (group, step) = bucket.quotientAndRemainder(dividingBy: 64)
    if group == 0 { return Int64(step * 16 + 8) }
    let width = Int64(1) << Int64(linearBits + group - 1 - 6)
    return Int64(64 + step) * width + width / 2
  }
}
