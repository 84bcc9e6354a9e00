/// The mean and variance of the gaps between heartbeats, indexed by host. They are stored in
/// columns of ten bytes per host, because a cluster of n nodes holds n² entries.
///
/// Hayashibara et al. (SRDS 2004) keep a sampling window of the last W gaps. This type uses a
/// moving average instead, so it stores no gaps. After k earlier gaps, a new gap has the weight
/// `w = max(1 / (k + 1), 2 / (W + 1))`. With `d = gap - mean`, the update is:
///
///     mean += w d,  variance = (1 - w) (variance + w d^2).
///
/// For the first W/2 gaps, these are the exact mean and variance (Welford 1962). After that, older
/// gaps decay by `1 - w` with each new gap instead of dropping out after W. With `2 / (W + 1)`,
/// gaps have the same mean age as in a window of W, namely (W - 1) / 2 gaps, and the mean of
/// independent gaps has the same standard error, `sd / sqrt W` (Brown 1963, exponential smoothing).
/// There is one difference: after a lasting change, a window forgets the old gaps after W new ones,
/// while here they still weigh `e^-2`.
struct ArrivalColumns {
  /// The mean gap between each host's heartbeats, in nanoseconds.
  private var means: ContiguousArray<Float> = []
  /// The variance of each host's heartbeat intervals, in nanoseconds squared.
  private var variances: ContiguousArray<Float> = []
  /// The number of heartbeat intervals recorded for each host. The count stops at its maximum
  /// instead of overflowing. This is harmless, because the phi detector treats all counts above
  /// half its window size alike.
  private var counts: ContiguousArray<UInt16> = []

  var bytes: Int { counts.count * 10 }

  func hasGaps(_ index: Int) -> Bool { index < counts.count && counts[index] > 0 }

  /// Returns the mean and standard deviation of a host's heartbeat intervals in nanoseconds, or nil
  /// if none has been recorded.
  func gaps(_ index: Int) -> (mean: Double, deviation: Double)? {
    guard hasGaps(index) else { return nil }
    return (Double(means[index]), Double(variances[index]).squareRoot())
  }

  /// Grows the per-host arrays to hold `width` hosts.
  mutating func widen(to width: Int) {
    guard width > counts.count else { return }
    if counts.capacity < width {
      // Grow the arrays by a small amount instead of doubling them. Every node has its own arrays,
      // so unused capacity would add up.
      let capacity = width + max(8, width / 32)
      means.reserveCapacity(capacity)
      variances.reserveCapacity(capacity)
      counts.reserveCapacity(capacity)
    }
    let added = width - counts.count
    means.append(contentsOf: repeatElement(0, count: added))
    variances.append(contentsOf: repeatElement(0, count: added))
    counts.append(contentsOf: repeatElement(0, count: added))
  }

  /// Adds one heartbeat interval, in nanoseconds, to a host's running mean and variance. These
  /// cover roughly the last `window` intervals. The arrays must already have room for the host.
  mutating func add(_ gap: Int64, of index: Int, window: Int) {
    let count = counts[index]
    let weight = max(1 / (Double(count) + 1), 2 / (Double(window) + 1))
    let mean = Double(means[index])
    let delta = Double(gap) - mean
    means[index] = Float(mean + weight * delta)
    variances[index] = Float((1 - weight) * (Double(variances[index]) + weight * delta * delta))
    if count < .max { counts[index] = count + 1 }
  }
}
