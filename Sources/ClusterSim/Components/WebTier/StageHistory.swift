/// One stage of the request path, with the rates at which requests arrive, are served and are
/// rejected.
public struct PathStage: Sendable, Equatable {
  /// The stage's ID, such as `people`, `dns`, `balancer`, `web` or `store`.
  public let name: String
  public let hosts: [NodeID]
  public let arriving: Double
  public let served: Double
  /// Requests per second that were rejected or sent to a host that was down.
  public let refused: Double
  /// The stage's own processing time per request in milliseconds, excluding queueing and later
  /// stages.
  public let work: Double?
}

/// Requests at each stage of the path, sampled twice a second. Rates are over the last two seconds.
struct StageHistory {
  struct Count {
    /// The number of requests that entered this stage of the request path. Nil if the stage doesn't
    /// count arrivals, in which case it receives whatever the previous stage forwarded.
    var entered: Int?
    var served = 0
    var refused = 0
    /// The total processing time of all requests, in nanoseconds.
    var work = 0.0
  }

  /// Each sample's counts by the name of the stage, because stages come and go during a run.
  private var samples: [[String: Count]] = []

  mutating func sample(_ counts: [String: Count]) {
    samples.append(counts)
    if samples.count > 5 { samples.removeFirst() }
  }

  /// - Parameter parts: The stages in order. `isBroken` is true if one of the stage's hosts is
  ///   down.
  func stages(_ parts: [(name: String, hosts: [NodeID], isBroken: Bool)]) -> [PathStage] {
    guard samples.count > 1 else { return [] }
    let last = parts.map { samples[samples.count - 1][$0.name] ?? Count() }
    let first = parts.map { part in samples.lazy.compactMap { $0[part.name] }.first ?? Count() }
    let seconds = Double(samples.count - 1) * Metrics.samplePeriod.seconds
    func rate(_ part: Int, _ count: (Count) -> Int) -> Double {
      Double(count(last[part]) - count(first[part])) / seconds
    }
    var stages: [PathStage] = []
    var arriving = rate(0) { $0.entered! }
    for (index, part) in parts.enumerated() {
      let served = min(arriving, rate(index, \.served))
      var refused = rate(index, \.refused)
      let entered = last[index].entered == nil ? arriving : rate(index) { $0.entered! }
      // Requests sent to a dead host count as rejected at this stage of the request path.
      if part.isBroken { refused += max(0, arriving - entered) }
      refused = min(arriving - served, refused)
      var onward = arriving - served - refused
      if index + 1 < parts.count, last[index + 1].entered != nil, !parts[index + 1].isBroken {
        let next = rate(index + 1) { $0.entered! }
        // Requests that never reached the next stage were coalesced here and waited for a response
        // that never came.
        if onward - next > max(3, arriving / 20) { refused += onward - next }
        onward = next
      }
      let work = (last[index].work - first[index].work) / seconds / 1e6
      stages.append(
        PathStage(
          name: part.name, hosts: part.hosts, arriving: arriving, served: served,
          refused: refused, work: work > 0 && entered > 0 ? work / entered : nil))
      arriving = onward
    }
    return stages
  }
}
