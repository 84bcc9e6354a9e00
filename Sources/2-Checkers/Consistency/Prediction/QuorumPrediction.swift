/// Predicts the staleness of quorum reads by Monte Carlo simulation of the WARS model (Bailis et
/// al., VLDB 2012, sections 4.1 and 5.1).
///
/// The coordinator is not a replica, and sends every request to all N replicas. A write commits
/// with the W-th acknowledgment. A read begins `t` later and uses the first R responses. The read
/// is consistent if one of those responses comes from a replica that received the write before it
/// received the read. Each trial has one write and one read, with no read repair and no hints.
///
/// Each trial yields the smallest `t` at which its read is consistent, so the same trials give the
/// probability for every `t`. Latencies are computed without trials, by `QuorumLatency`.
public struct QuorumPrediction: Sendable {
  /// `n` is the number of replicas. A read waits for `r` responses, and a write waits for `w`.
  public let n: Int
  public let r: Int
  public let w: Int
  public let model: LatencyModel
  public private(set) var trials = 0

  public static let maximumReplicas = 64
  /// The maximum number of trials. This limits memory use, because each trial stores an 8-byte
  /// result.
  public static let maximumTrials = 50_000_000

  private var draws: Draws
  private var consistentFrom: ContiguousArray<Double> = []

  /// `n` must be at most `maximumReplicas`, and both `r` and `w` must be between 1 and `n`.
  public init(n: Int, r: Int, w: Int, model: LatencyModel, seed: UInt64) {
    precondition(n >= 1 && n <= Self.maximumReplicas && r >= 1 && r <= n && w >= 1 && w <= n)
    self.n = n
    self.r = r
    self.w = w
    self.model = model
    draws = Draws(seed: seed)
  }

  /// Runs more Monte Carlo trials. Splitting the trials over several calls does not change the
  /// result.
  public mutating func run(trials more: Int) {
    trials += more
    var write = ContiguousArray<Double>(repeating: 0, count: n)
    var acknowledged = write
    var request = write
    var response = write
    var order = ContiguousArray<Int>(0..<n)
    for _ in 0..<more {
      let writer = model.remote > 0 ? draws.below(n) : -1
      let reader = model.remote > 0 ? draws.below(n) : -1
      for replica in 0..<n {
        let far = model.remote > 0 && replica != writer ? model.remote : 0
        write[replica] = model.write.sample(&draws) + far
        acknowledged[replica] = write[replica] + model.acknowledgment.sample(&draws) + far
      }
      for replica in 0..<n {
        let far = model.remote > 0 && replica != reader ? model.remote : 0
        request[replica] = model.read.sample(&draws) + far
        response[replica] = request[replica] + model.response.sample(&draws) + far
      }
      Self.sort(&acknowledged)
      Self.sort(&order, by: response)
      let commit = acknowledged[w - 1]
      var least = Double.infinity
      for index in 0..<r {
        least = min(least, write[order[index]] - request[order[index]])
      }
      consistentFrom.append(max(0, least - commit))
    }
  }

  /// Sorts the values with insertion sort, which is fast because the arrays are short.
  @inline(__always)
  private static func sort(_ values: inout ContiguousArray<Double>) {
    for end in 1..<max(1, values.count) {
      let value = values[end]
      var index = end
      while index > 0, values[index - 1] > value {
        values[index] = values[index - 1]
        index -= 1
      }
      values[index] = value
    }
  }

  @inline(__always)
  private static func sort(
    _ order: inout ContiguousArray<Int>, by values: ContiguousArray<Double>
  ) {
    for end in 1..<max(1, order.count) {
      let item = order[end]
      var index = end
      while index > 0, values[order[index - 1]] > values[item] {
        order[index] = order[index - 1]
        index -= 1
      }
      order[index] = item
    }
  }
}

// Results of the Monte Carlo trials.
extension QuorumPrediction {
  /// The probability that a read is fresh if it begins `t` milliseconds after a write commits.
  public func consistent(at t: Double) -> Double {
    Double(consistentFrom.reduce(into: 0) { $0 += $1 <= t ? 1 : 0 }) / Double(max(1, trials))
  }

  /// Returns how long after a write commits, in milliseconds, a read must wait to be consistent
  /// with at least the given probability.
  public mutating func time(for probability: Double) -> Double {
    Self.quantile(&consistentFrom, probability)
  }

  /// Returns a quantile of `values`. This is the smallest value such that at least the given share
  /// of all values is at or below it.
  static func quantile(_ values: inout ContiguousArray<Double>, _ share: Double) -> Double {
    precondition(!values.isEmpty)
    let rank = max(0, min(values.count - 1, Int((share * Double(values.count)).rounded(.up)) - 1))
    var low = 0
    var high = values.count - 1
    // This is Hoare's quickselect. The wanted element always lies between `low` and `high`.
    while low < high {
      let pivot = values[(low + high) / 2]
      var left = low
      var right = high
      while left <= right {
        while values[left] < pivot { left += 1 }
        while values[right] > pivot { right -= 1 }
        if left <= right {
          values.swapAt(left, right)
          left += 1
          right -= 1
        }
      }
      if rank <= right {
        high = right
      } else if rank >= left {
        low = left
      } else {
        break
      }
    }
    return values[rank]
  }
}
