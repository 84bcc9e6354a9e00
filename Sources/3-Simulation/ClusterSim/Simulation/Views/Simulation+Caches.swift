/// A cache server's measured hit ratio, alongside the best possible hit ratio and the predicted
/// ones.
public struct CacheOutlook: Sendable {
  /// `requests` is the number of recent requests (at most 20,000), and `hits` is how many of them
  /// were cache hits.
  public let requests: Int
  public let hits: Int
  /// The maximum number of hits that any eviction policy could have achieved on the recent
  /// requests, assuming no expiration or invalidation.
  public let optimalHits: Int
  /// The LRU hit ratio that Che's approximation predicts for the current key distribution and cache
  /// capacity, assuming no expiration or invalidation.
  public let lru: Double?
  public let fifo: Double?

  public var ratio: Double? { requests == 0 ? nil : Double(hits) / Double(requests) }
  public var optimum: Double? { requests == 0 ? nil : Double(optimalHits) / Double(requests) }
}

/// The keys in a cache server that is small enough to list them.
public struct CacheContents: Equatable, Sendable {
  /// The keys in the order of eviction, the next victim first. An expired key stays until it is read.
  public let keys: [String]
  public let capacity: Int
  /// The last key that was evicted, unless it is cached again.
  public let lastEvicted: String?
}

// Provides the state of the cache servers to the dashboard and to reports.
extension Simulation {
  /// Returns the names of a location's cache servers: `c-east` for a single server, or `c-east-1`,
  /// `c-east-2`… for several.
  public static func cacheNames(of location: String, servers: Int) -> [String] {
    servers == 1 ? ["c-\(location)"] : (1...servers).map { "c-\(location)-\($0)" }
  }

  /// The journal of the cache server at this index in `cacheServers`.
  public func cacheJournal(_ index: Int) -> CacheJournal { caches.servers[index].journal }

  // MARK: Metrics

  /// The metrics of the cache server at this index in `cacheServers`.
  public func cache(_ index: Int) -> CacheView {
    let cache = caches.servers[index]
    return CacheView(
      host: cache.host,
      objects: cache.store.count, capacity: world.capacity(ofCache: cache.host),
      hits: cache.store.hits,
      misses: cache.store.misses, evictions: cache.store.evictions, expired: cache.store.expired,
      invalidated: cache.store.invalidated, coalesced: cache.coalesced,
      longestQueue: world.hosts[cache.host.index].workers.maxQueueLength,
      staleFills: cache.staleFills, dirty: cache.dirty.count, flushes: cache.flushes)
  }

  /// The contents of the cache server at this index in `cacheServers`, or nil if it has more than
  /// `limit` keys.
  public func cacheContents(_ index: Int, limit: Int) -> CacheContents? {
    let store = caches.servers[index].store
    guard store.count <= limit else { return nil }
    let capacity = world.capacity(ofCache: caches.servers[index].host)
    return CacheContents(
      keys: store.evictionOrder.map(world.keyName), capacity: capacity,
      lastEvicted: store.lastEvicted.flatMap { store.peek($0) == nil ? world.keyName($0) : nil })
  }

  /// The number of acknowledged writes that were lost because a write-back cache server died before
  /// flushing them.
  public var writesLostWithCaches: Int { world.ledger.lost.count(.cache) }

  /// Compares a cache server's recent hit ratio with the optimal and the predicted hit ratios. The
  /// computation takes a few milliseconds.
  public func cacheOutlook(_ index: Int) -> CacheOutlook {
    let window = caches.servers[index].window
    let location = Int(world.hosts[caches.servers[index].host.index].location)
    let weights = (0..<clients.sampler.count).map { key in
      world.ownerCache(for: UInt32(key), location: location) == caches.servers[index].host
        ? clients.sampler.probability(of: key) : 0
    }
    let capacity = world.capacity(ofCache: caches.servers[index].host)
    return CacheOutlook(
      requests: window.count, hits: window.hits,
      optimalHits: window.count == 0 ? 0 : window.optimum(capacity: capacity),
      lru: CheApproximation.hitRatio(.lru, weights: weights, capacity: capacity),
      fifo: CheApproximation.hitRatio(.fifo, weights: weights, capacity: capacity))
  }

  /// The number of requests that went to another cache server because the key's usual server had
  /// reached its load limit.
  public var cacheOverflows: Int { world.clients.reduce(0) { $0 + $1.loads.overflowed } }

  /// The number of outstanding requests to the cache server at this index in `cacheServers`.
  public func openRequests(atCache index: Int) -> Int {
    let host = caches.servers[index].host
    let location = Int(world.hosts[host.index].location)
    return world.clients[location].loads[world.localCacheIndex(of: host)]
  }
}
