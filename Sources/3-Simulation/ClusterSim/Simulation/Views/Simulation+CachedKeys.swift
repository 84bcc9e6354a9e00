/// A key of the workload, with the probability that a read is for it.
public struct PopularKey: Equatable, Sendable {
  public let number: UInt32
  public let share: Double
}

/// What a cache would give a read of a key.
public enum CachedValue: Sendable { case fresh, stale }

// Describes the workload's hottest keys, and what the caches hold of them.
extension Simulation {
  /// The number of keys that the workload reads from.
  public var workloadKeys: Int {
    clients.sampler.count + clients.splits.reduce(0) { $0 + $1.filled.count - 1 }
  }

  /// The keys that the workload reads most often, hottest first. A split key counts as its subkeys.
  public func hottestKeys(_ count: Int) -> [PopularKey] {
    let (sampler, hotShare, splits) = (clients.sampler, clients.hotShare ?? 0, clients.splits)
    var hottest: [PopularKey] = []
    func offer(_ key: UInt32, _ share: Double) {
      guard share > (hottest.count < count ? 0 : hottest.last?.share ?? 1) else { return }
      let index = hottest.firstIndex { $0.share < share } ?? hottest.count
      hottest.insert(PopularKey(number: key, share: share), at: index)
      if hottest.count > count { hottest.removeLast() }
    }
    // Only a trace can have hot keys elsewhere than at the two ends.
    let first = sampler.distribution == .trace ? sampler.count : min(count, sampler.count)
    for range in [0..<first, max(first, sampler.count - count)..<sampler.count] {
      for key in range.lazy.map(UInt32.init) {
        let share =
          (1 - hotShare) * sampler.probability(of: Int(key))
          + (key == Clients.hotKey ? hotShare : 0)
        guard let subkeys = splits.first(where: { $0.key == key })?.filled else {
          offer(key, share)
          continue
        }
        for subkey in subkeys { offer(subkey, share / Double(subkeys.count)) }
      }
    }
    return hottest
  }

  /// What a location's cache would give a read of `key` now, or nil if that would be no hit.
  public func cachedValue(of key: UInt32, in location: Int) -> CachedValue? {
    guard world.settings.cache.enabled, let host = world.cacheServer(for: key, location: location),
      world.hosts[host.index].state == .up
    else { return nil }
    let server = caches.servers[world.hosts[host.index].cacheIndex]
    let stored = server.store.peek(key).flatMap {
      world.now.nanoseconds - $0.since < world.settings.cache.ttl.nanoseconds ? $0.entry : nil
    }
    guard let entry = server.dirty[key]?.entry ?? stored else { return nil }
    let isStale =
      switch world.settings.storage.versions {
      case .lastWriteWins:
        max(world.effectiveVersion(entry, key), .initial) < world.ledger.acknowledged.frontier(key)
      case .vector:
        !world.vector.table.missing(in: entry.set, of: world.vector.acknowledged(key)).isEmpty
      }
    return isStale ? .stale : .fresh
  }
}
