import Testing

@testable import ClusterSim

/// Compares the caches' long run with long runs of the whole cluster, and with formulas.
@Suite struct CacheForecastTests {
  /// Two data centers with 400 keys, after two seconds.
  private static func cluster(_ settings: [String]) throws -> Simulation {
    let usual = [
      "workload.keys=400", "workload.rate=300", "cache.capacity=80", "observe.verdict=false",
    ]
    let pairs = (usual + settings).map { $0.split(separator: "=").map(String.init) }
    var cluster = try Clusters.two(east: 2, west: 1, pairs.map { ($0[0], $0[1]) })
    cluster.run(seconds: 2)
    return cluster
  }

  private static func expectAgreesWithLongRun(_ settings: [String]) throws {
    var cluster = try cluster(settings)
    let forecast = try #require(CacheForecast(cluster)).figures()
    cluster.run(seconds: 60)
    let (before, reads) = (cluster.metrics.total, cluster.metrics.caches.databaseReads)
    cluster.run(seconds: 120)
    let hits = Double(cluster.metrics.total.cacheHits - before.cacheHits)
    let misses = Double(cluster.metrics.total.cacheMisses - before.cacheMisses)
    #expect(abs(forecast.hitRatio - hits / (hits + misses)) < 0.02, "\(settings)")
    let rate = Double(cluster.metrics.caches.databaseReads - reads) / 120
    #expect(abs(forecast.databaseReadsPerSecond - rate) < 0.02 * 300, "\(settings)")
  }

  /// No object lives to the age of 200s in these runs.
  @Test(arguments: Settings.Policy.allCases)
  func everyPolicy_agreesWithALongRun(_ policy: Settings.Policy) throws {
    for ttl in ["3s", "200s"] {
      for share in ["100%", "85%"] {
        try Self.expectAgreesWithLongRun([
          "cache.policy=\(policy.rawValue)", "cache.ttl=\(ttl)", "workload.read_share=\(share)",
        ])
      }
    }
  }

  @Test(arguments: [
    ["cache.mode=cache-aside", "cache.servers=3"], ["cache.mode=write-through"],
    ["cache.mode=write-back"], ["cache.invalidate=own"], ["cache.invalidate=none"],
    ["cache.ttl_jitter=80%"], ["workload.read_modify_write=true"], ["path.web.servers=2"],
    // Many reads of the hot key miss while one waits for the other data center.
    ["workload.distribution=hot", "storage.r=3"],
    ["workload.distribution=hot", "storage.r=3", "cache.coalesce=true"],
  ])
  func otherSettings_agreeWithALongRun(_ settings: [String]) throws {
    try Self.expectAgreesWithLongRun(settings)
  }

  @Test(arguments: [Settings.Policy.lru, .fifo], [40, 200])
  func withoutWritesOrExpiry_agreesWithChe(_ policy: Settings.Policy, capacity: Int) throws {
    let cluster = try Self.cluster([
      "cache.policy=\(policy.rawValue)", "cache.capacity=\(capacity)", "cache.ttl=1000s",
      "workload.read_share=100%",
    ])
    let outlook = cluster.cacheOutlook(0)
    let che = try #require(policy == .lru ? outlook.lru : outlook.fifo)
    #expect(abs(try #require(CacheForecast(cluster)).figures().hitRatio - che) < 0.02)
  }

  /// A key that is read n times per TTL misses once in n + 1 reads. The second TTL alone would be
  /// three points off for n = 3, because of the waves that follow an empty start.
  @Test func withTimeForOneTTL_agreesWithTheFormulaForATTL() throws {
    var cluster = try Clusters.one([
      ("cache.enabled", "true"), ("cache.capacity", "200000"), ("cache.ttl", "1000s"),
      ("workload.keys", "200000"), ("workload.distribution", "uniform"),
      ("workload.read_share", "100%"), ("workload.rate", "600"),
    ])
    cluster.run(seconds: 1)
    #expect(abs(try #require(CacheForecast(cluster)).figures().hitRatio - 0.75) < 0.015)
  }

  @Test(arguments: [(1000, 0.5), (30_000, 1), (30_000, 8), (1_000_000, 0.5)])
  func anyNumberOfKeys_agreesWithTheFormulaForATTL(keys: Int, readsPerTTL: Double) throws {
    var cluster = try Clusters.one([
      ("cache.enabled", "true"), ("cache.capacity", "\(keys)"), ("cache.ttl", "3600s"),
      ("workload.keys", "\(keys)"), ("workload.distribution", "uniform"),
      ("workload.read_share", "100%"), ("workload.rate", "\(readsPerTTL * Double(keys) / 3600)"),
    ])
    cluster.run(seconds: 1)
    let figures = try #require(CacheForecast(cluster)).figures()
    #expect(abs(figures.hitRatio - readsPerTTL / (1 + readsPerTTL)) < 0.01)
    #expect(figures.leastStaleShare == nil)
  }

  /// Settings, and by how much the least staleness may fall short under them.
  private static let staleCaches: [([String], Double)] = [
    ([], 0.03), (["cache.invalidate=own"], 0.03), (["cache.mode=write-through"], 0.03),
    (["cache.ttl_jitter=80%", "cache.capacity=400"], 0.03),
    (["storage.r=1", "storage.w=1", "network.between=150ms"], 0.1),
    (["workload.distribution=hot", "cache.ttl=300ms", "network.between=100ms"], 1),
  ]

  /// The margin of one point is the long run's own sampling error.
  @Test(arguments: staleCaches)
  func staleness_isAtMostThatOfALongRun(_ settings: [String], shortfall: Double) throws {
    var cluster = try Self.cluster(["cache.invalidate=none"] + settings)
    let least = try #require(CacheForecast(cluster)?.figures().leastStaleShare)
    cluster.run(seconds: 10)
    let before = cluster.metrics.outcomes.total
    cluster.run(seconds: 300)
    let later = cluster.metrics.outcomes.total - before
    let share = Double(later.stale) / Double(later.reads)
    #expect(least > 0 && least < share + 0.01 && least > share - shortfall, "\(least) \(share)")
  }

  @Test(arguments: [
    (["cache.capacity=20", "cache.ttl=1h"], false), (["cache.ttl=1h", "workload.keys=50"], false),
    (["cache.capacity=9000", "cache.ttl=3s", "workload.keys=9000"], false),
    (["cache.capacity=9000", "cache.ttl=1h", "workload.keys=9000"], true),
  ])
  func filling_endsWhenFull_orWithEveryKey_orAfterATTL(_ settings: [String], _ lasts: Bool) throws {
    var cluster = try Self.cluster(settings)
    cluster.run(seconds: 15)
    for _ in 0..<20 {
      cluster.run(seconds: 0.5)
      #expect(cluster.isCacheFilling == lasts)
    }
  }

  @Test func faultsAndLongTTLs_haveNoForecast() throws {
    var cluster = try Self.cluster([])
    try cluster.inject(.coldCache(location: nil))
    #expect(cluster.canForecastCache)
    try cluster.inject(.kill(host: "n1"))
    #expect(!cluster.canForecastCache)
    #expect(try !Self.cluster(["cache.ttl=24h"]).canForecastCache)
  }
}
