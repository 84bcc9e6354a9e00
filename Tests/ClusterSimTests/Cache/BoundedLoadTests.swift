import Testing

@testable import ClusterSim

/// `cache.bound` (Mirrokni, Thorup, Zadimoghaddam, arXiv 1608.01350): none of a location's n cache
/// servers has more than ceil(c m / n) of the m requests in flight. Overflow goes to the next
/// server clockwise.
@Suite struct BoundedLoadTests {
  private func cluster(_ bound: String, seed: UInt64 = 1) throws -> Simulation {
    try Clusters.two(
      east: 3, west: 2, seed: seed,
      [
        ("cache.servers", "4"), ("cache.workers", "1"), ("cache.service", "exponential 800us"),
        ("cache.ttl", "60s"), ("workload.rate", "3000"), ("workload.read_share", "99%"),
        ("workload.distribution", "hot"), ("workload.hot_share", "60%"), ("workload.keys", "100"),
        ("client.timeout", "2s"), ("cache.bound", bound),
      ])
  }

  /// Checks the rule for each server, clockwise from the key, using only the request counts.
  @Test func eachRequest_goesToTheFirstServerBelowTheBound() throws {
    for bound in [1.0, 1.25, 2] {
      var sim = try cluster("\(bound)", seed: 3)
      sim.run(seconds: 1)
      var passed = 0
      for _ in 0..<400 {
        sim.run(seconds: 0.003)
        for location in 0..<2 {
          let servers = sim.world.clients[location].caches.map {
            sim.world.hosts[$0.index].cacheIndex
          }
          let open = servers.map { sim.openRequests(atCache: $0) }
          let maxLoad = Int((bound * Double(open.reduce(0, +) + 1) / 4).rounded(.up))
          for key in 0..<20 as Range<UInt32> {
            let ring = try #require(sim.world.clients[location].cacheRing)
            let position = ring.index(of: sim.world.keys.tokens[Int(key)])
            let order = (0..<4).map { ring.replica(at: position, rank: $0) }
            let expected = order.first { host in
              sim.openRequests(atCache: sim.cacheServers.firstIndex(of: host)!) < maxLoad
            }
            if expected != order[0] { passed += 1 }
            let chosen = sim.world.chooseCache(for: key, location: location)
            #expect(chosen == expected, "bound \(bound)")
          }
        }
      }
      #expect(passed > 0 && sim.cacheOverflows > 0)
    }
  }

  /// In-flight counts never leak: once requests stop, all counts return to 0, whatever has failed.
  @Test func inFlightRequests_returnToZero() throws {
    for (mode, retries) in Settings.CacheMode.allCases.flatMap({ [($0, 0), ($0, 3)] }) {
      var sim = try cluster("1.25", seed: 5)
      try sim.inject(.set(path: "client.retries", value: "\(retries)"))
      try sim.inject(.set(path: "cache.mode", value: mode.rawValue))
      sim.run(seconds: 2)
      try sim.inject(.kill(host: "c-east-2"))
      sim.run(seconds: 2)
      try sim.inject(.partition(.halves))
      sim.run(seconds: 2)
      try sim.inject(.heal(fault: nil))
      try sim.inject(.set(path: "workload.rate", value: "0"))
      sim.run(seconds: 5)
      let open = sim.cacheServers.indices.map { sim.openRequests(atCache: $0) }
      #expect(open == Array(repeating: 0, count: 8), "\(mode), \(retries) retries")
    }
  }

  /// 60% of requests are for one key. They keep its server's worker 80% busy (1500 x 0.6 x 0.8ms =
  /// 0.72, plus its share of the rest), so a queue builds up. With the bound, it gets only a
  /// quarter of all requests.
  @Test func aHotKeysServer_isRelieved() throws {
    var shares: [Double] = []
    for bound in ["0", "1.1"] {
      var sim = try cluster(bound, seed: 7)
      sim.run(seconds: 30)
      let gets = sim.world.clients[0].caches.map { sim.world.hosts[$0.index].cacheIndex }.map {
        sim.cache($0).hits + sim.cache($0).misses
      }
      shares.append(Double(gets.max()!) / Double(gets.reduce(0, +)))
    }
    #expect(shares[0] > 0.6 && shares[1] < 0.45, "\(shares)")
  }

  /// A write invalidates the key on every server that may have cached it. Without network faults,
  /// no cached read is staler than the latency of an invalidation.
  @Test func writes_dropTheKeyFromAllServers() throws {
    var sim = try cluster("1.1", seed: 9)
    sim.run(seconds: 20)
    #expect(sim.cacheOverflows > 100)
    let worst = sim.metrics.total.staleness.max ?? 0
    #expect(worst < 200_000_000, "\(worst) ns")
  }
}
