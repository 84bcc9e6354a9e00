import ClusterSim

/// Predicts the hit ratios of the cache servers using Che's approximation.
enum CachePrediction {
  /// The maximum number of cache servers for which a hit ratio is predicted.
  private static let maxServers = 8

  static func of(_ simulation: Simulation) -> [Prediction] {
    guard simulation.settings.cache.enabled else { return [] }
    return simulation.cacheServers.indices.prefix(maxServers).map { server($0, simulation) }
  }

  private static func server(_ index: Int, _ simulation: Simulation) -> Prediction {
    let cache = simulation.settings.cache
    let view = simulation.cache(index)
    let name = simulation.host(view.host).name
    let outlook = simulation.cacheOutlook(index)
    let predicted: Double? =
      switch cache.policy {
      case .lru: outlook.lru
      case .fifo: outlook.fifo
      case .lfu, .clock, .sieve, .s3fifo, .s3fifoLib, .arc: nil
      }
    return Prediction(
      name: "hit_ratio_\(name)", title: "hit ratio of \(name)", unit: .share,
      measured: outlook.ratio, predicted: predicted,
      formula: cache.policy == .fifo
        ? "hit ratio = sum(p h) over all keys, where p is a key's share of requests, "
          + "h = p t / (1 + p t), and t is chosen so that sum(h) equals the cache capacity"
        : "hit ratio = sum(p h) over all keys, where p is a key's share of requests, "
          + "h = 1 - e^(-p t), and t is chosen so that sum(h) equals the cache capacity",
      source: "Che's approximation (Che et al., 2002), extended to FIFO by Martina et al., 2014",
      inputs: [
        "policy \(cache.policy.rawValue), \(cache.capacity) objects; the last \(outlook.requests) "
          + "requests",
        "optimal hit ratio for these requests: \(Prediction.Unit.share.text(outlook.optimum))",
      ],
      assumptions: [
        .init("the eviction policy is LRU or FIFO", predicted != nil),
        .init("nothing expires", view.expired == 0),
        .init("writes don't invalidate cached objects", view.invalidated == 0),
        .init("the cache is full or holds every key", isWarm(view, simulation)),
        .init("requests are independent of each other", true),
      ],
      caveat: "Expired and invalidated objects cause extra misses, so the measured hit ratio is "
        + "lower. The measurement also includes the misses during cache warm-up.")
  }

  private static func isWarm(_ cache: CacheView, _ simulation: Simulation) -> Bool {
    cache.objects >= min(cache.capacity, simulation.settings.workload.keys)
  }
}
