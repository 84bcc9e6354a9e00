import Testing

@testable import ClusterSim

/// Compares the cache server in the full simulation with Che's approximation. `EvictionTests`
/// compares each policy with a simple model.
@Suite struct CacheTests {
  /// Belady's anomaly, from the textbook: FIFO gets worse with a fourth frame, LRU does not.
  @Test func beladysAnomaly_faultsAsInTheTextbook() {
    let trace: [UInt32] = [1, 2, 3, 4, 1, 2, 5, 1, 2, 3, 4, 5]
    for (policy, frames, faults) in [
      (Settings.Policy.fifo, 3, 9), (.fifo, 4, 10), (.lru, 3, 10), (.lru, 4, 8),
    ] {
      var store = CacheStore()
      for key in trace where store.get(key, now: 0, ttl: 1, policy: policy) == nil {
        store.fill(key, .initial, now: 0, capacity: frames)
      }
      #expect(store.misses == faults, "\(policy) \(frames)")
    }
  }

  /// The age counts from the fill; a hit does not extend it.
  @Test func expiry_countsFromFilling() {
    var store = CacheStore()
    store.fill(1, .initial, now: 0, capacity: 5)
    #expect(store.get(1, now: 99, ttl: 100, policy: .lru) != nil)
    #expect(store.get(1, now: 100, ttl: 100, policy: .lru) == nil)
    #expect(store.expired == 1 && store.misses == 1 && store.count == 0)
    store.fill(1, .initial, now: 100, capacity: 5)
    store.invalidate(1)
    #expect(store.get(1, now: 100, ttl: 100, policy: .lru) == nil && store.invalidated == 1)
  }

  @Test func missReason_isWhatLastRemovedTheKey() {
    var store = CacheStore()
    for key: UInt32 in 1...5 { store.fill(key, .initial, now: 0, capacity: 4) }
    store.invalidate(2)
    _ = store.get(3, now: 100, ttl: 100, policy: .lru)
    #expect(store.missReason(4) == nil)
    store.clear()
    store.fill(5, .initial, now: 100, capacity: 4)
    let reasons = (0...6).map(store.missReason)
    #expect(
      reasons == [.neverCached, .evicted, .invalidated, .expired, .flushed, nil, .neverCached])
  }

  /// For Zipf 0.99 over 1,000 keys, Che's approximation gives LRU 0.5665 at capacity 100 and 0.4504
  /// at 50, and FIFO 0.5104 at 100. The simulation has only reads, one location and no expiry.
  @Test func hitRatio_inTheFullSimulation_matchesChe() throws {
    for (policy, capacity, expected) in [
      ("lru", 100, 0.5665), ("lru", 50, 0.4504), ("fifo", 100, 0.5104),
    ] {
      var settings = Settings()
      for (path, value) in [
        ("cache.policy", policy), ("cache.capacity", "\(capacity)"), ("cache.ttl", "86400s"),
        ("workload.read_share", "1"), ("workload.rate", "2000"), ("host.workers", "100"),
      ] { try settings.set(path, to: value) }
      var sim = try Simulation(
        ClusterConfiguration(
          name: "che", seed: 3, locations: [.init(name: "here")],
          nodes: (1...3).map { .init(name: "n\($0)", location: "here") }, settings: settings))
      sim.run(seconds: 5)
      let warm = sim.cache(0)
      sim.run(seconds: 12)
      let hits = sim.cache(0).hits - warm.hits
      let gets = hits + sim.cache(0).misses - warm.misses
      let ratio = Double(hits) / Double(gets)
      #expect(abs(ratio - expected) < 0.012, "\(policy) \(capacity): \(ratio)")
      // Clients and server count the same hits.
      let slices = OutcomeRecord.slices(from: .second(5), to: sim.now)
      #expect(sim.metrics.caches.hitRatio(in: slices, of: 0)?.all == ratio)
      #expect(sim.metrics.total.cacheHits == sim.cache(0).hits)
      let recorded = sim.metrics.caches.counts(in: 0..<CacheRecord.capacity)
      #expect(recorded.hits == sim.cache(0).hits && recorded.misses == sim.cache(0).misses)
    }
  }

  /// Each hit counts once, even if the client times out first or the request goes through a web
  /// server.
  @Test(arguments: ["0", "2"]) func hits_areCountedOnce(webServers: String) throws {
    var sim = try Clusters.two(
      east: 3, west: 2,
      [("cache.enabled", "true"), ("path.web.servers", webServers), ("client.timeout", "300ms")])
    sim.run(seconds: 2)
    try sim.inject(.gray(host: "n2"))
    sim.run(seconds: 4)
    let caches = sim.cacheServers.indices.map { sim.cache($0) }
    #expect(sim.metrics.total.cacheHits == caches.reduce(0) { $0 + $1.hits })
    #expect(sim.metrics.total.cacheMisses == caches.reduce(0) { $0 + $1.misses })
    #expect(sim.metrics.total.cacheMisses > 50 && sim.metrics.total.info > 0)
  }

  @Test func killedCache_sendsItsLoadToTheDatabase() throws {
    var sim = try Clusters.two(east: 3, west: 2, [("cache.ttl", "60s")])
    sim.run(seconds: 20)
    func coordinated(_ sim: Simulation) -> Double {
      sim.storageNodes.reduce(0) { $0 + sim.host($1).operationsPerSecond }
    }
    let before = coordinated(sim)
    try sim.inject(.kill(host: "c-east"))
    sim.run(seconds: 5)
    #expect(coordinated(sim) > before * 1.3)
    #expect(sim.cache(0).objects == 0)
    #expect(!sim.clientsUse(sim.id("c-east"), location: 0))
    #expect(sim.metrics.locations[0].failures(.noAnswer) > 0)
    let succeeded = sim.metrics.locations[0].ok
    try sim.inject(.restart(host: "c-east"))
    sim.run(seconds: 5)
    #expect(sim.metrics.locations[0].ok - succeeded > 1000)
    #expect(sim.cache(0).objects > 0 && sim.clientsUse(sim.id("c-east"), location: 0))
  }
}
