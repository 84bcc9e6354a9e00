import TestSupport
import Testing

@testable import ClusterSim

/// Compares the hottest keys, and what the caches are said to hold of them, with real reads.
@Suite struct CachedKeysTests {
  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 12, thorough: 48))
  func cachedValue_isWhatAReadGets(seed: UInt64) throws {
    var cluster = try Clusters.two(
      east: 3, west: 2, seed: seed,
      [
        ("workload.keys", "300"), ("workload.distribution", seed % 2 == 0 ? "zipf" : "uniform"),
        ("cache.servers", seed % 3 == 0 ? "3" : "1"), ("cache.capacity", "100"),
        ("cache.invalidate", ["none", "own", "all"][Int(seed / 2 % 3)]),
        ("storage.versions", seed % 5 == 4 ? "vector" : Settings().storage.versions.rawValue),
      ])
    let faults: [Action] = [
      .coldCache(location: nil), .kill(host: cluster.host(cluster.cacheServers[0]).name),
    ]
    cluster.run(seconds: 4)
    for fault in faults.dropFirst(Int(seed % 4)).prefix(1) { try cluster.inject(fault) }
    cluster.run(seconds: 0.5)
    try cluster.inject(.set(path: "workload.rate", value: "0"))
    cluster.run(seconds: 0.3)

    var mismatches = 0
    for (location, name) in cluster.locationNames.enumerated() {
      for key in cluster.hottestKeys(30) {
        let number = cluster.traces.count + 1
        let run = try cluster.fork(
          observing: .read(key: cluster.keyName(key.number), via: name))
        let read = try #require(run.traces.trace(number))
        let got: CachedValue? = !read.isCacheHit ? nil : read.isStale ? .stale : .fresh
        if got != cluster.cachedValue(of: key.number, in: location) { mismatches += 1 }
      }
    }
    #expect(mismatches == 0)
  }

  @Test(arguments: ["zipf", "uniform", "hot", "latest"], [0.0, 0.5])
  func shares_areThoseOfTheReads(distribution: String, hotShare: Double) throws {
    var cluster = try Clusters.one([
      ("workload.keys", "200"), ("workload.distribution", distribution), ("workload.rate", "500"),
      ("workload.read_share", "100%"),
    ])
    if hotShare > 0 { try cluster.inject(.hotKey(share: hotShare, length: .seconds(60))) }
    cluster.recordHistory(limit: 100_000, includeTraces: false)
    cluster.run(seconds: 20)
    let reads = cluster.drainHistory().filter { $0.kind == .invoke }.map(\.key)
    let counts = Dictionary(reads.map { ($0, 1.0) }, uniquingKeysWith: +)
    let hottest = cluster.hottestKeys(8)
    #expect(hottest.count == 8 && hottest.map(\.share) == hottest.map(\.share).sorted(by: >))
    for key in hottest {
      let expected = key.share * Double(reads.count)
      #expect(
        abs(counts[cluster.keyName(key.number), default: 0] - expected) < 4 * expected.squareRoot())
    }
    let least = hottest[7].share * Double(reads.count)
    let others = counts.filter { name, _ in !hottest.contains { cluster.keyName($0.number) == name }
    }
    #expect(others.values.allSatisfy { $0 < least + 5 * least.squareRoot() })
  }
}

extension Simulation {
  fileprivate func fork(observing action: Action) throws -> Simulation {
    var fork = try Fork(self, applying: [action], isObserved: true)
    _ = fork.run(until: now + .milliseconds(200), events: .max)
    return fork.simulation
  }
}
