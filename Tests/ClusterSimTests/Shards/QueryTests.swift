import Testing

@testable import ClusterSim

/// Compares multi-key queries with the formulas for independent subqueries.
@Suite("Multi-key queries")
struct QueryTests {
  /// One replica per key on `nodes` nodes, without jitter or queuing. A subquery's latency is then
  /// just its replica's service time, drawn independently.
  private func cluster(nodes: Int, fanOut: Int, rate: Double, seed: UInt64) -> ClusterConfiguration
  {
    var settings = Settings()
    settings.storage.n = 1
    settings.storage.r = 1
    settings.storage.w = 1
    settings.cache.enabled = false
    settings.observe.verdict = false
    settings.network.localJitter = .constant(.zero)
    settings.network.transport = .udp
    settings.host.readService = .exponential(.milliseconds(1))
    settings.host.workers = 1024
    settings.host.coordinators = 1024
    settings.workload.readShare = 1
    settings.workload.distribution = .uniform
    settings.workload.rate = rate
    settings.workload.queryShare = 1
    settings.workload.fanOut = fanOut
    return ClusterConfiguration(
      name: "queries", seed: seed, locations: [.init(name: "east")],
      nodes: (0..<nodes).map { .init(name: "n\($0 + 1)", location: "east") }, settings: settings)
  }

  /// Of the ranges of 40 among 1,000 keys, 3 * 39 cross one of the three boundaries between four
  /// range shards. With a hash, a range misses one of four shards with probability 4 * 0.75^40.
  @Test(arguments: [(Settings.Sharding.range, 1.117), (.hash, 4)])
  func rangeQuery_asksOneRangeShard_butEveryHashShard(
    _ sharding: Settings.Sharding, _ groups: Double
  ) throws {
    var configuration = cluster(nodes: 4, fanOut: 40, rate: 100, seed: 1)
    configuration.settings.storage.engine = .primaryReplica
    configuration.settings.storage.shards = 4
    configuration.settings.storage.sharding = sharding
    configuration.settings.workload.queryRange = true
    var simulation = try Simulation(configuration)
    simulation.run(until: .zero + .seconds(5))
    let metrics = simulation.queryMetrics
    #expect(abs(Double(metrics.groups) / Double(metrics.ok) - groups) < 0.045)
    #expect(metrics.failed == 0 && metrics.parts == metrics.groups)
  }

  /// A query of ten of twenty nodes' keys meets the dead one with probability 1 - 0.95^10, which is 40%. Half of
  /// the requests are plain reads, of which 5% meet it.
  @Test func requests_countEachQueryOnce() throws {
    var configuration = cluster(nodes: 20, fanOut: 10, rate: 400, seed: 1)
    configuration.settings.workload.queryShare = 0.5
    configuration.settings.ring.vnodes = 256
    var simulation = try Simulation(configuration)
    try simulation.inject(.kill(host: "n2"))
    simulation.run(until: .zero + .seconds(20))
    let slices = OutcomeRecord.slices(from: .zero + .seconds(8), to: .zero + .seconds(18))
    let sent = simulation.metrics.requests.outcomes(in: slices)
    #expect(
      abs(Double(sent.total) / 4000 - 1) < 0.05
        && sent.total == simulation.metrics.requests.begun(in: slices))
    #expect(abs(sent.share(\.unserved) - (0.40 + 0.05) / 2) < 0.04)
    #expect(abs(simulation.metrics.outcomes.outcomes(in: slices).share(\.unserved) - 0.05) < 0.015)
  }

  @Test func latestDistribution_drawsOnlyTheNewestTwentieth() {
    let sampler = KeySampler(.latest, count: 100)
    var stream = RandomStream(seed: 1, purpose: 0)
    #expect(Set((0..<200).map { _ in sampler.draw(&stream) }) == Set(95..<100))
    #expect([94, 95].map(sampler.probability) == [0, 0.2])
  }

  /// P(query > t) = 1 - (1 - p)^K (Dean and Barroso 2013). Tolerance: the measured quantile q of N
  /// queries lies between those predicted for q - 3 e and q + 3 e, where e = sqrt(q (1 - q) / N) is
  /// the standard error of q; 1.6% for two readings of a histogram. At K = 100 the quantile 36.6%
  /// is the p99 of one subquery: 63.4% of queries are slower.
  @Test func latency_independentParts_isThatOfTheSlowest() throws {
    for (fanOut, quantiles) in [(10, [0.5, 0.9, 0.99]), (100, [0.366, 0.5, 0.9])] {
      var simulation = try Simulation(cluster(nodes: 20, fanOut: fanOut, rate: 60, seed: 3))
      simulation.run(until: .zero + .seconds(50))
      let metrics = simulation.queryMetrics
      let count = Double(metrics.ok)
      #expect(metrics.failed == 0 && count > 2500)
      for q in quantiles {
        let error = 3 * (q * (1 - q) / count).squareRoot()
        let measured = Double(try #require(metrics.latency.quantile(q)))
        let low = Double(try #require(metrics.independentLatency(q - error)))
        let high = Double(try #require(metrics.independentLatency(min(1, q + error))))
        #expect(
          measured > low * 0.984 && measured < high * 1.016,
          "K \(fanOut), q \(q): \(measured / 1e6) ms, predicted \(low / 1e6) to \(high / 1e6)")
      }
      if fanOut == 100 {
        let one = Double(try #require(metrics.partLatency.quantile(0.99)))
        let query = Double(try #require(metrics.latency.quantile(0.366)))
        #expect(abs(query / one - 1) < 0.05, "36.6% quantile \(query), subquery p99 \(one)")
      }
    }
  }

  /// Availability is a^K if each subquery succeeds with probability a. Two of twenty nodes are
  /// dead, each with the only replica of its keys. The tolerance is 3 sqrt(A (1 - A) / N) + 0.01,
  /// because subqueries read different keys, and dead coordinators still get requests for a second.
  @Test func availability_independentParts_fallsAsThePowerOfTheirNumber() throws {
    for fanOut in [1, 3, 10] {
      var simulation = try Simulation(cluster(nodes: 20, fanOut: fanOut, rate: 100, seed: 5))
      try simulation.inject(.kill(host: "n4"))
      try simulation.inject(.kill(host: "n11"))
      simulation.run(until: .zero + .seconds(60))
      let metrics = simulation.queryMetrics
      let measured = try #require(metrics.availability)
      let predicted = try #require(metrics.independentAvailability)
      let error =
        3 * (predicted * (1 - predicted) / Double(metrics.ok + metrics.failed)).squareRoot() + 0.01
      #expect(abs(measured - predicted) < error, "K \(fanOut): \(measured), a^K \(predicted)")
      #expect(try #require(metrics.partAvailability) < 0.97)
    }
  }

  /// With scatter-gather, each query has a subquery for every group, whatever `fan_out` is. One
  /// dead group therefore fails every query, although five of six reads succeed.
  @Test func allGroups_everyQueryAsksEach_andFailsWithAny() throws {
    for engine in [Settings.Engine.raft, .primaryReplica, .multiPrimary] {
      var configuration = cluster(nodes: 6, fanOut: 2, rate: 100, seed: 9)
      configuration.settings.storage.engine = engine
      configuration.settings.storage.shards = 6
      configuration.settings.workload.queryAllGroups = true
      var simulation = try Simulation(configuration)
      simulation.run(until: .zero + .seconds(10))
      let before = simulation.queryMetrics
      #expect(before.groups == 6 * before.ok && before.parts == 6 * (before.ok + before.failed))
      #expect(try #require(before.availability) > 0.9, "\(engine)")
      try simulation.inject(.kill(host: "n6"))
      simulation.run(until: simulation.now + .seconds(10))
      let after = simulation.queryMetrics
      #expect(after.ok - before.ok < 20, "\(engine): \(after.ok - before.ok) of \(after.begun)")
      let (ok, parts) = (after.partsOk - before.partsOk, after.parts - before.parts)
      #expect(Double(ok) / Double(parts) > 0.6, "\(engine): \(ok) of \(parts) parts")
    }
  }

  /// The hops are the request, a response for each subquery, and a round trip for each subquery
  /// that another node holds (19 of 20 on average). The tolerance is 2%.
  @Test func hops_oneReplicaOnTwentyNodes_areThreePerRemoteSubquery() throws {
    var simulation = try Simulation(cluster(nodes: 20, fanOut: 10, rate: 100, seed: 7))
    simulation.run(until: .zero + .seconds(20))
    let metrics = simulation.queryMetrics
    let mean = Double(metrics.hops) / Double(metrics.ok)
    #expect(abs(mean / 30 - 1) < 0.02, "\(mean) hops")
  }

  @Test func keys_families_areAUserAnOrderAndProductsAllDifferent() {
    var configuration = cluster(nodes: 3, fanOut: 6, rate: 10, seed: 1)
    configuration.settings.workload.families = true
    configuration.settings.workload.keys = 30
    var simulation = try! Simulation(configuration)
    var wrong: [[UInt32]] = []
    for _ in 0..<1000 {
      let keys = Array(simulation.state.clients.queries.drawKeys(6))
      if keys.map({ $0 % 3 }) != [0, 1, 2, 2, 2, 2] || Set(keys).count < 6 { wrong.append(keys) }
    }
    #expect(wrong.isEmpty)
    // A query cannot have more distinct keys than exist.
    #expect(simulation.state.clients.queries.drawKeys(50).count == 12)
  }

  /// Shares of operations, within 3 standard errors of a share of N.
  @Test func families_shares_matchTheSettings() throws {
    var configuration = cluster(nodes: 5, fanOut: 1, rate: 500, seed: 2)
    configuration.settings.workload.queryShare = 0
    configuration.settings.workload.families = true
    configuration.settings.workload.usersShare = 0.5
    configuration.settings.workload.ordersShare = 0.2
    var simulation = try Simulation(configuration)
    simulation.run(until: .zero + .seconds(20))
    let counts = KeyFamily.allCases.map { simulation.familyMetrics(of: $0)!.operations }
    let sum = Double(counts.reduce(0, +))
    for (count, share) in zip(counts, [0.5, 0.2, 0.3]) {
      let error = 3 * (share * (1 - share) / sum).squareRoot()
      #expect(abs(Double(count) / sum - share) < error, "\(count) of \(sum), set \(share)")
    }
  }
}
