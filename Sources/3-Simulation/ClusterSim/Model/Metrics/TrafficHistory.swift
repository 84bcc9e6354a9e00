/// The traffic of one tier, such as the CDN or the database. The same type is used for request
/// totals and for requests per second.
public struct TierTraffic: Sendable, Equatable {
  public internal(set) var arriving = 0.0
  /// The requests that the CDN, the proxy or the cache answered from its own memory.
  public internal(set) var hits = 0.0
  public internal(set) var rejected = 0.0
  /// The number of incoming writes. Only the database tier counts them.
  public internal(set) var writes = 0.0
}

/// Turns the request totals of each tier into rates over the last two seconds.
struct TrafficHistory {
  private var samples: [[SystemTier: TierTraffic]] = []

  mutating func sample(_ totals: [SystemTier: TierTraffic]) {
    samples.append(totals)
    if samples.count > 5 { samples.removeFirst() }
  }

  /// Returns a tier's recent traffic in requests per second, or nil until the tier has been sampled
  /// twice.
  func rates(of tier: SystemTier) -> TierTraffic? {
    let totals = samples.compactMap { $0[tier] }
    guard totals.count > 1, samples.last?[tier] != nil else { return nil }
    let seconds = Double(totals.count - 1) * Metrics.samplePeriod.seconds
    func rate(_ count: KeyPath<TierTraffic, Double>) -> Double {
      max(0, totals[totals.count - 1][keyPath: count] - totals[0][keyPath: count]) / seconds
    }
    return TierTraffic(
      arriving: rate(\.arriving), hits: rate(\.hits), rejected: rate(\.rejected),
      writes: rate(\.writes))
  }
}
