import Platform

/// The latency distribution of a request that waits for q of N replicas. The latency is the q-th
/// fastest of N independent round trips, each made of two one-way delays.
///
/// The distribution is computed numerically. With heavy-tailed delays, a simulation would need many
/// millions of trials to get p99.9 to two digits. First the two one-way delay distributions are
/// convolved, with extra sample points in the tail, to get the round-trip distribution. The
/// binomial distribution then gives the probability that q of N round trips finish by a given time.
public struct QuorumLatency: Sendable {
  private let n: Int
  private let quorum: Int
  /// A round trip is the sum of an outbound and a return delay, each of which is a mixture of
  /// distributions. This array has an entry for each pairing of an outbound distribution with a
  /// return distribution. In each entry, one distribution is exact (`shape`), and the other is
  /// approximated by weighted `points`.
  private let pairs: [(shape: DelayModel.Shape, points: [(value: Double, weight: Double)])]
  /// The extra time in milliseconds for a round trip to another data center, or 0 if there is only
  /// one data center.
  private let far: Double

  /// Models the latency of a quorum read, which is the time until the R-th response arrives.
  public init(readOf model: LatencyModel, n: Int, r: Int) {
    self.init(n, r, model.read, model.response, model.remote)
  }

  /// Models the latency of a quorum write, which is the time until the W-th acknowledgment arrives.
  public init(writeOf model: LatencyModel, n: Int, w: Int) {
    self.init(n, w, model.write, model.acknowledgment, model.remote)
  }

  private init(
    _ n: Int, _ quorum: Int, _ first: DelayModel, _ second: DelayModel, _ remote: Double
  ) {
    precondition(quorum >= 1 && quorum <= n)
    self.n = n
    self.quorum = quorum
    pairs = first.weighted.flatMap { one in
      second.weighted.map { other in
        // One of the two distributions must be approximated by weighted points. Choose a constant
        // distribution if there is one, because a single point represents it exactly.
        let (shape, points) =
          one.shape.isConstant ? (other.shape, one.shape) : (one.shape, other.shape)
        return (shape, points.points(weight: one.weight * other.weight))
      }
    }
    far = 2 * remote
  }

  /// The probability that the quorum is complete within `t` milliseconds.
  public func probability(within t: Double) -> Double {
    if far == 0 { return Self.atLeast(quorum, of: n, roundTrip(t)) }
    // Assume that one replica is in the coordinator's data center and the others are remote.
    let near = roundTrip(t)
    let others = roundTrip(t - far)
    let rest = Self.atLeast(quorum, of: n - 1, others)
    return near * Self.atLeast(quorum - 1, of: n - 1, others) + (1 - near) * rest
  }

  /// The shortest time, in milliseconds, within which the quorum completes with this probability.
  /// The probability must be below 1.
  public func quantile(_ probability: Double) -> Double {
    precondition(probability < 1)
    var low = 0.0
    var high = 1.0
    while self.probability(within: high) < probability, high < 1e15 {
      low = high
      high *= 2
    }
    // Bisect 36 times, which gives a precision of ten decimal digits.
    for _ in 0..<36 {
      let middle = (low + high) / 2
      if self.probability(within: middle) < probability { low = middle } else { high = middle }
    }
    return high
  }

  private func roundTrip(_ t: Double) -> Double {
    var sum = 0.0
    for pair in pairs {
      for point in pair.points where point.value <= t {
        sum += point.weight * (1 - pair.shape.survival(t - point.value))
      }
    }
    return sum
  }

  /// The probability of at least `count` successes in `n` trials of probability `p`.
  static func atLeast(_ count: Int, of n: Int, _ p: Double) -> Double {
    if count <= 0 { return 1 }
    if count > n { return 0 }
    // Build the binomial distribution one trial at a time. This adds only positive terms, which
    // avoids floating-point cancellation.
    var row = [Double](repeating: 0, count: n + 1)
    row[0] = 1
    for trial in 1...n {
      for successes in stride(from: trial, through: 1, by: -1) {
        row[successes] = row[successes] * (1 - p) + row[successes - 1] * p
      }
      row[0] *= 1 - p
    }
    return row[count...].reduce(0, +)
  }
}

extension DelayModel {
  /// The component distributions of the mixture, each with its own weight.
  fileprivate var weighted: [(shape: Shape, weight: Double)] {
    var before = 0.0
    return parts.map { part in
      defer { before = part.upTo }
      return (part.shape, part.upTo - before)
    }
  }
}

extension DelayModel.Shape {
  fileprivate var isConstant: Bool {
    if case .constant = self { return true }
    return false
  }

  /// Approximates the distribution with weighted points, whose weights add up to `weight`. The
  /// points get denser toward the tail. 24 points cover the tail probabilities from 1 to 1/2, the
  /// next 24 cover 1/2 to 1/4, and so on down to 2^-33.
  fileprivate func points(weight: Double) -> [(value: Double, weight: Double)] {
    if case .constant(let value) = self { return [(value, weight)] }
    var points: [(value: Double, weight: Double)] = []
    var top = 1.0
    for level in 0...33 {
      let bottom = level == 33 ? 0 : top / 2
      for step in 0..<24 {
        let tail = bottom + (top - bottom) * (Double(step) + 0.5) / 24
        points.append((value(tail: tail), weight * (top - bottom) / 24))
      }
      top = bottom
    }
    return points
  }

  /// P(X > x) for x >= 0.
  fileprivate func survival(_ x: Double) -> Double {
    switch self {
    case .constant(let value): return x >= value ? 0 : 1
    case .uniform(let low, let high):
      if x >= high { return 0 }
      return x <= low ? 1 : (high - x) / (high - low)
    case .exponential(let mean): return mean > 0 ? exp(-x / mean) : 0
    case .normal(let mean, let deviation):
      if deviation <= 0 { return x >= mean ? 0 : 1 }
      return erfc((x - mean) / deviation / 2.0.squareRoot()) / 2
    case .lognormal(let median, let sigma):
      if sigma <= 0 || median <= 0 || x <= 0 { return x >= median ? 0 : 1 }
      return erfc(log(x / median) / sigma / 2.0.squareRoot()) / 2
    case .pareto(let lowest, let alpha): return x <= lowest ? 1 : exp(alpha * log(lowest / x))
    }
  }

  /// Returns the delay that a sample exceeds with probability `tail`, which must be above 0.
  fileprivate func value(tail: Double) -> Double {
    switch self {
    case .constant(let value): return value
    case .uniform(let low, let high): return high - (high - low) * tail
    case .exponential(let mean): return -mean * log(tail)
    case .pareto(let lowest, let alpha): return lowest * exp(-log(tail) / alpha)
    case .normal, .lognormal: break
    }
    var low = 0.0
    var high = 1.0
    while survival(high) > tail, high < 1e15 { high *= 2 }
    for _ in 0..<60 {
      let middle = (low + high) / 2
      if survival(middle) > tail { low = middle } else { high = middle }
    }
    return high
  }
}
