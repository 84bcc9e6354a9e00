/// Predicts a cache's hit ratio with Che's approximation (Che, Tung, Wang 2002; for FIFO and
/// RANDOM: Martina, Garetto, Leonardi 2014). It assumes that requests are independent and that
/// nothing expires or is invalidated.
///
/// An object stays cached for a characteristic time t, which solves sum of h(p t) = capacity. The
/// hit probability h(x) is 1 - e^-x for LRU and x / (1 + x) for FIFO.
public enum CheApproximation {
  /// - Parameters:
  ///   - weights: how often each key is requested, in any unit; their sum must be above 0.
  ///   - capacity: objects, at least 1.
  /// - Returns: hits per request, 0 to 1; nil for policies that the approximation does not cover.
  public static func hitRatio(
    _ policy: Settings.Policy, weights: [Double], capacity: Int
  ) -> Double? {
    guard policy == .lru || policy == .fifo else { return nil }
    let isLRU = policy == .lru
    let total = weights.reduce(0, +)
    let popularities = weights.filter { $0 > 0 }.map { $0 / total }
    guard capacity < popularities.count else { return popularities.isEmpty ? nil : 1 }
    /// Evaluates Che's approximation at the characteristic time `time`. Returns the expected number
    /// of cached objects, that number's derivative with respect to `time`, and the hit ratio.
    func filled(_ time: Double) -> (count: Double, slope: Double, hits: Double) {
      var (count, slope, hits) = (0.0, 0.0, 0.0)
      for popularity in popularities {
        let miss =
          isLRU ? PortableMath.exp(-popularity * time) : 1 / (1 + popularity * time)
        count += 1 - miss
        slope += popularity * (isLRU ? miss : miss * miss)
        hits += popularity * (1 - miss)
      }
      return (count, slope, hits)
    }
    // Solve for the characteristic time by Newton's method. The expected number of cached objects
    // is a concave function of that time, so the method never overshoots.
    var time = Double(capacity)
    for _ in 0..<60 {
      let now = filled(time)
      let step = (Double(capacity) - now.count) / now.slope
      guard step > time * 1e-14, (time + step).isFinite else { break }
      time += step
    }
    return filled(time).hits
  }
}
