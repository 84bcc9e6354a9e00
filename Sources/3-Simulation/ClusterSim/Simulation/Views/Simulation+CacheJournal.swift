extension Simulation {
  /// The journal of the cache server at this index in `cacheServers`.
  public func cacheJournal(_ index: Int) -> CacheJournal { caches.servers[index].journal }
}
