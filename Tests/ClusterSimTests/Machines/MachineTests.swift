import Testing

@testable import ClusterSim

@Suite struct MachineTests {
  /// One web server with two workers of 30ms each, in front of a fast database.
  private func shop(_ settings: [(String, String)] = []) throws -> Simulation {
    try Clusters.one(
      [
        ("path.web.servers", "1"), ("path.web.workers", "2"), ("path.web.queue", "16"),
        ("path.web.service", "30ms"), ("workload.rate", "30"),
      ] + settings)
  }

  /// A web worker is held for its own 30ms and about 1.5ms at the database.
  private let ratePerWorker = 1 / 0.0315

  @Test func aNewWebServer_addsItsCapacityOnceItHasStarted() throws {
    var sim = try shop([("workload.rate", "300")])
    sim.run(seconds: 2)
    try sim.inject(.add(.web, count: 2))
    #expect(sim.phases(.web) == [.serving, .starting, .starting] && sim.isChanging)
    #expect(sim.monthlyPrice == 3 * 40 + 20 + PriceTable.price(.database, workers: 8))
    #expect(sim.throughput(seconds: 4).isNear(2 * ratePerWorker))
    sim.run(seconds: 2)
    #expect(sim.throughput(seconds: 4).isNear(6 * ratePerWorker))
    #expect(!sim.isChanging && sim.activeFaultTimelines.isEmpty)
  }

  @Test func removingAWebServer_withSharedSessions_failsNoRequest() throws {
    var sim = try shop([("path.web.servers", "3"), ("path.web.sessions", "shared")])
    sim.run(seconds: 5)
    try sim.inject(.remove(host: "web1"))
    #expect(sim.phases(.web) == [.draining, .serving, .serving])
    sim.run(seconds: 5)
    #expect(sim.host(sim.id("web1")).state == .left && sim.phases(.web).count == 2)
    #expect(sim.failures == 0 && sim.sessions.loggedOut == 0)
  }

  @Test func removingAWebServer_withStickySessions_logsItsUsersOut() throws {
    var sim = try shop([("path.web.servers", "3"), ("path.web.sessions", "sticky")])
    sim.run(seconds: 5)
    let users = sim.sessions.activeSessions(by: sim.id("web3"))
    try sim.inject(.remove(host: "web"))
    sim.run(seconds: 5)
    #expect(users > 10 && sim.sessions.loggedOut == users && sim.failures == 0)
  }

  @Test func stickyUsers_stayOnTheOldServer_untilThereIsASessionStore() throws {
    var sim = try shop([("path.web.service", "1ms"), ("workload.rate", "500")])
    try sim.inject(.set(path: "path.web.sessions", value: "sticky"))
    sim.run(seconds: 15)
    try sim.inject(.add(.web))
    sim.run(seconds: 10)
    // Nearly all of the 1,023 users already have a session on web1.
    #expect(sim.webServer(1).requests < 2500 / 50)
    try sim.inject(.add(.sessionStore))
    sim.run(seconds: 5)
    let before = sim.webServer(1).requests
    sim.run(seconds: 4)
    #expect(Double(sim.webServer(1).requests - before).isNear(4 * 500 / 2))
    #expect(sim.sessions.loggedOut == 0 && sim.failures == 0)
    try sim.inject(.remove(host: "session-store"))
    #expect(sim.settings.tiers.sessions.mode == .sticky)
  }

  @Test func resizingTheOnlyWebServer_causesDowntime() throws {
    var sim = try shop([("workload.rate", "400")])
    try sim.inject(.resize(host: "web1", size: .large))
    sim.run(seconds: 2)
    #expect(sim.phases(.web) == [.restarting] && sim.activeFaultTimelines.isEmpty)
    #expect(sim.throughput(seconds: 4) == 0)
    sim.run(seconds: 2)
    #expect(sim.throughput(seconds: 4).isNear(8 * ratePerWorker))
  }

  @Test func resizingATier_restartsOneMachineAtATime() throws {
    var sim = try shop([("path.web.servers", "3")])
    try sim.inject(.resize(host: "web", size: .medium))
    while sim.isChanging {
      sim.run(seconds: 0.5)
      #expect(sim.phases(.web).count { $0 == .serving } >= 2)
    }
    try sim.inject(.add(.web))
    #expect(sim.machines.filter { $0.tier == .web }.map(\.workers) == [4, 4, 4, 4])
    #expect(sim.failures == 0)
  }

  @Test(arguments: ["leaderless", "primary-replica", "raft", "multi-primary"])
  func resizingTheDatabase_doublesItsCapacity(_ engine: String) throws {
    var sim = try Clusters.one([
      ("storage.engine", engine), ("storage.shards", "1"), ("host.workers", "2"),
      ("host.read_service", "20ms"), ("host.write_service", "20ms"), ("host.coordinators", "8"),
      ("host.queue", "8"), ("workload.rate", "300"),
    ])
    sim.run(seconds: 2)
    #expect(sim.throughput(seconds: 3).isNear(2 / 0.02))
    try sim.inject(.resize(host: "database", size: .medium))
    sim.run(seconds: 4)
    #expect(sim.throughput(seconds: 1) == 0)
    sim.run(seconds: 7)
    #expect(sim.throughput(seconds: 3).isNear(4 / 0.02))
    #expect(sim.lostWrites.count == 0 && !sim.isChanging)
  }

  @Test(arguments: ["primary-replica", "raft"])
  func resizingAReplicatedDatabase_handsLeadershipOver(_ engine: String) throws {
    var sim = try Clusters.two(
      east: 3, west: 0,
      [
        ("storage.engine", engine), ("storage.shards", "1"), ("cache.enabled", "false"),
        ("workload.rate", "100"), ("workload.read_share", "50%"), ("workload.keys", "100"),
      ])
    sim.run(seconds: 2)
    let before = sim.failures
    try sim.inject(.resize(host: "database", size: .xlarge))
    for _ in 0..<60 where sim.isChanging { sim.run(seconds: 1) }
    #expect(sim.machines.map(\.workers) == [16, 16, 16] && sim.lostWrites.count == 0)
    // Requests fail only until the nodes switch to the new primary. An unplanned failover takes 3s.
    let pause = engine == "raft" ? 0.1 : sim.settings.replication.redirect.seconds
    #expect(Double(sim.failures - before) <= 100 * pause)
  }

  @Test func eachSize_costsMoreThanTwiceTheOneBefore() {
    for tier in SystemTier.allCases {
      let prices = MachineSize.allCases.map { PriceTable.price(tier, workers: $0.workers) }
      #expect(zip(prices, prices.dropFirst()).allSatisfy { $1 > 2 * $0 }, "\(tier): \(prices)")
    }
  }

  /// With uniform keys, the hit ratio is the share of the keys that fit.
  @Test func cacheServers_addTheirMemory() throws {
    var sim = try Clusters.one([
      ("workload.distribution", "uniform"), ("workload.read_share", "100%"),
      ("workload.rate", "500"), ("workload.keys", "500"), ("cache.capacity", "100"),
      ("cache.ttl", "60s"),
    ])
    func hitRatio(after action: Action) throws -> Double {
      try sim.inject(action)
      sim.run(seconds: 9)
      let before = sim.metrics.counted(\.cacheHits)
      let rate = sim.throughput(seconds: 4)
      return Double(sim.metrics.counted(\.cacheHits) - before) / 4 / rate
    }
    #expect(try hitRatio(after: .add(.cache)).isNear(0.2))
    #expect(try hitRatio(after: .add(.cache)).isNear(0.4))
    #expect(try hitRatio(after: .remove(host: "c-here")).isNear(0.2))
    #expect(try hitRatio(after: .resize(host: "cache", size: .large)).isNear(0.8))
    #expect(try hitRatio(after: .remove(host: "cache")) == 0)
    #expect(!sim.settings.cache.enabled && sim.phases(.cache).isEmpty && sim.failures == 0)
  }

  @Test func aWriteBackCache_flushesBeforeItLeaves() throws {
    var sim = try Clusters.one([
      ("cache.enabled", "true"), ("cache.mode", "write-back"), ("cache.flush_interval", "4s"),
      ("workload.rate", "200"),
    ])
    sim.run(seconds: 1)
    #expect(sim.cache(0).dirty > 0)
    try sim.inject(.remove(host: "cache"))
    sim.run(seconds: 6)
    #expect(sim.phases(.cache).isEmpty && sim.lostWrites.count == 0)
  }

  @Test func aSecondServiceInstance_halvesTheLoadOfTheFirst() throws {
    var sim = try shop([
      ("path.web.workers", "32"), ("workload.rate", "200"), ("path.services.service", "10ms"),
    ])
    func utilization() -> [Double] {
      sim.run(seconds: 6)
      let before = sim.machines.filter { $0.tier == .services }
      sim.run(seconds: 5)
      return zip(before, sim.machines.filter { $0.tier == .services }).map {
        ($1.work - $0.work).seconds / 5 / Double($1.concurrency)
      }
    }
    try sim.inject(.add(.service))
    #expect(utilization().map { $0.isNear(200 * 0.01 / 4) } == [true])
    try sim.inject(.add(.service))
    #expect(utilization().map { $0.isNear(200 * 0.01 / 8) } == [true, true])
    try sim.inject(.remove(host: "service1"))
    try sim.inject(.remove(host: "service2"))
    #expect(utilization().isEmpty && sim.failures == 0)
  }

  @Test func theWebTier_switchesOnAndOff_withoutAFailure() throws {
    var sim = try Clusters.one([("workload.rate", "500")])
    try sim.inject(.add(.web))
    sim.run(seconds: 7)
    #expect(Double(sim.webServer(0).requests).isNear(2 * 500))
    try sim.inject(.remove(host: "web"))
    sim.run(seconds: 3)
    #expect(sim.machines.map(\.name) == ["n1"] && sim.failures == 0)
  }

  @Test func aSmallLoadBalancer_forwards50_000RequestsASecond() throws {
    var sim = try shop([("workload.rate", "100000"), ("path.web.queue", "0")])
    sim.run(seconds: 0.15)
    let before = sim.balancer(0).forwarded
    sim.run(seconds: 0.05)
    #expect(Double(sim.balancer(0).forwarded - before).isNear(0.05 * 50_000))
  }

  @Test func aRefusedChange_leavesNoTrace() throws {
    var sim = try Clusters.one([("cache.enabled", "true")])
    var untouched = sim
    for action: Action in [
      .add(.cache, count: 20), .add(.sessionStore), .remove(host: "web"),
      .remove(host: "data-center"), .resize(host: "n1", size: .large),
    ] {
      #expect(throws: ActionError.self, "\(action.text)") { try sim.inject(action) }
    }
    sim.run(seconds: 1)
    untouched.run(seconds: 1)
    #expect(sim.stateHash == untouched.stateHash && sim.log.total == untouched.log.total)
  }
}

extension Simulation {
  /// Runs on, and returns the successful requests per second.
  fileprivate mutating func throughput(seconds: Double) -> Double {
    let before = metrics.counted(\.ok)
    run(seconds: seconds)
    return Double(metrics.counted(\.ok) - before) / seconds
  }

  fileprivate func phases(_ tier: SystemTier) -> [MachineView.Phase] {
    machines.filter { $0.tier == tier }.map(\.phase)
  }

  fileprivate var failures: Int { metrics.outcomes.total.failed }

  fileprivate var sessions: Sessions { tiers.lazy.compactMap { $0 as? Sessions }.first! }
}

extension Double {
  /// Whether the value is within 12% of an estimate.
  fileprivate func isNear(_ estimate: Double) -> Bool { abs(self / estimate - 1) < 0.12 }
}
