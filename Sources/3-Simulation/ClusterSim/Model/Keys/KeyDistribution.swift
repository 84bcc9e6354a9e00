/// Which keys the workload requests. Key 0 is the most popular, except with `latest`.
public enum KeyDistribution: Hashable, Sendable {
  /// Every key is equally likely.
  case uniform
  /// Key i is requested with a probability proportional to 1 / (i + 1)^theta. YCSB's default theta
  /// is 0.99.
  case zipf(theta: Double)
  /// Key 0 gets this share (0...1) of all requests; the other keys share the rest evenly.
  case hot(share: Double)
  /// The twentieth of the keys with the highest numbers shares all requests evenly. These are the
  /// newest keys, if keys are numbered in the order in which they arrive.
  case latest
  /// Keys are requested in proportion to how often they appear in a workload trace.
  /// `KeySampler.init(weights:)` creates this case.
  case trace
}

/// Draws keys in 0..<count from a `KeyDistribution`. For Zipf and trace distributions, each draw
/// takes one random 64-bit number and one table lookup.
///
/// The Zipf distribution is exact (Walker's alias method, Vose 1991). YCSB's generator (Gray et
/// al., SIGMOD 1994), in contrast, is exact only for the first two keys and uses a continuous power
/// law for the rest. Unlike in YCSB, theta may be 1 or more.
public struct KeySampler: Sendable {
  /// A column of the alias table. A draw below the threshold selects the column's own key, and any
  /// other draw selects its alias.
  private struct Column {
    var threshold: UInt64
    var alias: UInt32
  }

  public let distribution: KeyDistribution
  /// How many keys there are.
  public let count: Int
  private var columns: ContiguousArray<Column> = []
  /// The sum of all the keys' weights. It is used only for Zipf and trace distributions.
  private var total = 0.0
  /// The weight of each key. Used only if the distribution comes from a recorded trace of requests.
  private var weights: ContiguousArray<Double> = []

  /// - Parameters:
  ///   - count: at least 1 and below 2^32.
  ///   - distribution: theta at least 0, share within 0...1.
  public init(_ distribution: KeyDistribution, count: Int) {
    precondition(count > 0 && count < 1 << 32)
    self.distribution = distribution
    self.count = count
    switch distribution {
    case .uniform, .latest: break
    case .zipf(let theta):
      precondition(theta >= 0)
      let weights = (0..<count).map { PortableMath.power(Double($0 + 1), -theta) }
      // Add the smallest weights first. Added to a large sum, they would be lost to floating-point
      // rounding.
      total = weights.reversed().reduce(0, +)
      columns = Self.aliasTable(weights, total: total)
    case .hot(let share):
      precondition(share >= 0 && share <= 1)
    case .trace: preconditionFailure("a trace's weights are needed")
    }
  }

  /// Draws keys in proportion to `weights`, which must be nonnegative and not all 0.
  init(weights: [Double]) {
    precondition(weights.count > 0 && weights.count < 1 << 32)
    distribution = .trace
    count = weights.count
    total = weights.reduce(0, +)
    self.weights = ContiguousArray(weights)
    columns = Self.aliasTable(weights, total: total)
  }

  @inline(__always)
  public func draw(_ stream: inout RandomStream) -> Int {
    switch distribution {
    case .uniform: return stream.below(count)
    case .latest: return count - 1 - stream.below(latestCount)
    case .zipf, .trace:
      // The high word of the product picks a column of the alias table, and the low word chooses
      // between that column's key and its alias.
      let product = stream.next().multipliedFullWidth(by: UInt64(count))
      let index = Int(truncatingIfNeeded: product.high)
      let column = columns[index]
      return product.low < column.threshold ? index : Int(column.alias)
    case .hot(let share):
      if count == 1 || stream.unit() < share { return 0 }
      return 1 + stream.below(count - 1)
    }
  }

  public func probability(of key: Int) -> Double {
    precondition(key >= 0 && key < count)
    switch distribution {
    case .uniform: return 1 / Double(count)
    case .latest: return key >= count - latestCount ? 1 / Double(latestCount) : 0
    case .zipf(let theta): return PortableMath.power(Double(key + 1), -theta) / total
    case .trace: return weights[key] / total
    case .hot(let share):
      if count == 1 { return 1 }
      return key == 0 ? share : (1 - share) / Double(count - 1)
    }
  }

  private var latestCount: Int { max(1, count / 20) }

  private static func aliasTable(_ weights: [Double], total: Double) -> ContiguousArray<Column> {
    let count = weights.count
    var scaled = weights.map { $0 / total * Double(count) }
    var columns = ContiguousArray((0..<count).map { Column(threshold: .max, alias: UInt32($0)) })
    var small: [Int] = []
    var large: [Int] = []
    for key in scaled.indices {
      if scaled[key] < 1 { small.append(key) } else { large.append(key) }
    }
    while let low = small.last, let high = large.last {
      small.removeLast()
      columns[low] = Column(threshold: UInt64(scaled[low] * 0x1p64), alias: UInt32(high))
      scaled[high] -= 1 - scaled[low]
      if scaled[high] < 1 {
        large.removeLast()
        small.append(high)
      }
    }
    // Each remaining column of the alias table has a probability of 1, apart from rounding error,
    // so it needs no alias.
    return columns
  }
}

extension Settings {
  /// The values of the `workload.distribution` setting.
  public enum KeyChoice: String, CaseIterable, Sendable { case zipf, uniform, hot, latest }
}

extension Settings.Workload {
  /// The probability that a request goes to each key, indexed by key number, for a workload with
  /// key families such as users and orders. Within a family, requests follow the configured key
  /// distribution.
  var familyWeights: [Double] {
    let families = KeyFamily.allCases.count
    let shares = [usersShare, ordersShare, max(0, 1 - usersShare - ordersShare)]
    let samplers = (0..<families).map {
      KeySampler(configuredDistribution, count: (keys - $0 + families - 1) / families)
    }
    return (0..<keys).map {
      shares[$0 % families] * samplers[$0 % families].probability(of: $0 / families)
    }
  }

  var configuredDistribution: KeyDistribution {
    switch distribution {
    case .zipf: .zipf(theta: zipfTheta)
    case .uniform: .uniform
    case .latest: .latest
    case .hot: .hot(share: hotShare)
    }
  }
}
