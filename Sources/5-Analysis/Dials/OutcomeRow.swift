import ClusterSim
import Formatting
import Studies

/// What clients got during one stretch of a run or of a fork.
public struct ClientResults: Equatable, Sendable {
  public var requests: Outcomes
  /// The latencies of the requests that succeeded.
  public var latency: LatencyHistogram
  public var lostWrites: Int
  public var concurrentWrites: Int

  public init(
    requests: Outcomes, latency: LatencyHistogram, lostWrites: Int, concurrentWrites: Int = 0
  ) {
    (self.requests, self.latency) = (requests, latency)
    (self.lostWrites, self.concurrentWrites) = (lostWrites, concurrentWrites)
  }
}

extension ClientResults {
  init(_ clients: ClientMetrics, lostWrites: Int) {
    self.init(
      requests: clients.outcomes.afterOneSecond, latency: clients.latency, lostWrites: lostWrites)
  }
}

/// The rows by which `V` and the dials compare what clients get.
public enum OutcomeRow: CaseIterable, Sendable {
  /// The share of requests that failed or had no answer after a second.
  case failed
  case staleReads, lostWrites, p99

  public var name: String {
    switch self {
    case .failed: "not served"
    case .staleReads: "stale reads"
    case .lostWrites: "lost writes"
    case .p99: "p99"
    }
  }

  public func figure(_ results: ClientResults) -> Figure {
    let requests = results.requests
    switch self {
    case .failed: return .unserved(requests)
    case .staleReads: return .stale(requests.staleShare)
    case .lostWrites:
      return .count(results.lostWrites, role: results.lostWrites > 0 ? .failed : nil)
    case .p99: return .p99(results.latency)
    }
  }

  /// The size of a difference between two of this row's figures.
  public func text(ofDifference difference: Double) -> String {
    switch self {
    case .lostWrites: NumberFormat.count(Int(difference))
    case .p99: NumberFormat.duration(seconds: difference)
    default: NumberFormat.percent(difference)
    }
  }
}

extension Figure {
  /// The share of the requests that failed or had no answer.
  public static func unserved(_ outcomes: Outcomes) -> Figure {
    outcomes.total > 0 ? .failed(outcomes.share(\.unserved)) : .unknown
  }
}
