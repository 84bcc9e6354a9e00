import ClusterSim
import Testing

@testable import ScenarioFiles
@testable import Studies

/// Systems with one well-known fix each.
@Suite struct AdviceTests {
  private static let primary = """
    storage: {engine: primary-replica, shards: 1, n: 3}
    cluster: {nodes: {east: 3}}
    host: {workers: 2, read_service: exponential 10ms, write_service: exponential 10ms}

    """

  private static func advice(_ text: String, cache: String = "{enabled: false}") throws -> Advice {
    let scenario = try Scenario.read(
      Array((text + "\ncache: \(cache)").utf8), file: "s.yaml")
    var simulation = try Simulation(scenario.configuration)
    simulation.run(until: .second(10))
    var study = try ImprovementStudy(simulation, objectives: scenario.objectives)
    var shown: [Double] = []
    try study.measure(Work()) { shown.append($0.progress) }
    #expect(shown == shown.sorted() && shown.last == 1)
    let advice = try #require(Advice(study))
    #expect(advice.rows.count <= 5 && advice.rows.dropFirst().allSatisfy(\.helps))
    #expect(
      study.changes.allSatisfy { ($0.change?.kind == .machines) == ($0.price > 0) },
      "\(study.changes.map { ($0.title, $0.price) })")
    return advice
  }

  @Test func idleReplicas_serveReadsForFree_andAFixWithFreshReadsIsNamed() throws {
    let advice = try Self.advice(Self.primary + "workload: {rate: 260, read_share: 97%}")
    #expect(advice.rows[0].change?.commands == "set replication.reads any")
    #expect(advice.rows[0].price == 0 && !advice.rows[0].sacrifices.isEmpty)
    let alternative = try #require(advice.alternative?.change)
    #expect(alternative.resizes && advice.recommendation.contains("`\(alternative.commands)`"))
    let replica = try #require(
      (advice.rows + advice.others).first { $0.title.contains("a replica") })
    #expect(replica.catchText.contains("reads also move to the replicas"))
  }

  @Test func twoContinents_needLocalQuorums_andLoseFreshReads() throws {
    let advice = try Self.advice(
      """
      cluster: {nodes: {us: 3, eu: 3}}
      workload: {rate: 400, read_share: 90%}
      network: {between: 45ms}
      storage: {n: {us: 3, eu: 3}, r: 4, w: 4}
      objectives: [p99 <= 50ms]
      """)
    #expect(advice.problem == "The bottleneck is distance.")
    #expect(advice.rows[0].title == "Use local quorums" && advice.rows[0].meetsDemand)
    #expect(advice.rows[0].catches.contains(.lostGuarantee(.freshReads)))
  }

  @Test func hotKey_needsOnlyItsThreeReplicasResized() throws {
    let advice = try Self.advice(
      """
      cluster: {nodes: {east: 8}}
      workload: {rate: 1000, read_share: 70%, keys: 2000, distribution: hot, hot_share: 60%}
      host: {workers: 2, read_service: exponential 3ms, write_service: exponential 3ms}
      """)
    #expect(advice.problem.contains("hot key"))
    #expect(advice.rows[0].title == "Resize n1, n4, n8: small to medium")
    #expect(advice.rows[0].price == 780)
  }

  @Test func deadMachine_isRestartedFirst() throws {
    let advice = try Self.advice(
      """
      cluster: {nodes: 3}
      storage: {n: 3, r: 3, w: 3}
      workload: {rate: 200}
      actions: [{at: 2s, kill: n2}]
      """)
    #expect(advice.rows[0].change?.actions == [.restart(host: "n2")] && advice.rows[0].meetsDemand)
  }

  /// Two workers serve 200 req/s, so only the retries keep 140 req/s from getting through.
  @Test func retryStorm_isNamed_andEndedByARetryBudget() throws {
    let advice = try Self.advice(
      """
      cluster: {nodes: {east: 3}}
      storage: {engine: primary-replica, shards: 1, n: 3}
      workload: {rate: 140, read_share: 95%}
      host: {workers: 2, queue: 200, coordinators: 2000, read_service: 10ms, write_service: 10ms}
      client: {timeout: 3s, retries: 4, attempt_timeout: 250ms, retry_backoff: 10ms}
      actions: [{at: 1s, burst: x4 3s}]
      """)
    #expect(advice.problem.hasPrefix("A retry storm"), "\(advice.problem)")
    #expect(advice.rows[0].change?.commands == "set client.retry_budget 0.1")
    #expect(advice.rows.allSatisfy { $0.price == 0 || $0.capacity > 210 })
  }

  /// Each consumer finishes 25 jobs a second. The 700 jobs of the first 10s, and the 350 that pile
  /// up while four more consumers start, then drain at 30 a second.
  @Test func backgroundJobs_areJudgedInJobsPerSecond_andByTheirDrainTime() throws {
    let advice = try Self.advice(
      """
      workload: {rate: 50}
      path: {queue: {consumers: 2, rate: 120, service: 40ms}}
      """)
    let row = try #require(advice.rows.first)
    #expect(advice.rows.count == 1 && row.change?.actions == [.add(.consumer, count: 4)])
    #expect((140...155).contains(row.shownCapacity))
    #expect((28...60).contains(try #require(row.drainTime).seconds))
  }

  /// The web server and the database can each serve 200 req/s.
  @Test func twoBottlenecks_getOneRowWithBothChanges() throws {
    let advice = try Self.advice(
      Self.primary + """
        workload: {rate: 280, read_share: 97%}
        path: {web: {servers: 1, workers: 16, queue: 16, service: 70ms}}
        """)
    let actions = try #require(advice.rows[0].change?.actions)
    #expect(advice.rows[0].meetsDemand && actions.count == 2 && actions.contains(.add(.web)))
  }

  /// Three web servers are enough to make the database the limit, but too few for the demand.
  @Test func twoBottlenecks_getAPair_ifTheFirstTierMustGrowBeyondTheSecondsLimit() throws {
    let advice = try Self.advice(
      """
      cluster: {nodes: {east: 3}}
      workload: {rate: 800, read_share: 50%, keys: 4000, distribution: uniform}
      storage: {engine: primary-replica, shards: 1, n: 3}
      host: {workers: 4, read_service: exponential 6ms, write_service: exponential 7ms}
      path: {web: {servers: 2, workers: 8, queue: 32, service: exponential 25ms}}
      """)
    let change = try #require(advice.rows[0].change)
    #expect(advice.rows[0].meetsDemand && change.actions.count == 2, "\(change.title)")
    #expect(change.actions.contains(.add(.web, count: 2)), "\(change.title)")
  }

  @Test func slowWebServer_canBeRemovedOrAvoided_forFree() throws {
    let advice = try Self.advice(
      """
      cluster: {nodes: {east: 3}}
      workload: {rate: 200, keys: 200}
      path: {web: {servers: 4, workers: 2, queue: 16, service: exponential 10ms}}
      actions: [{at: 2s, slow: web3 x10}]
      """)
    let free = advice.rows.filter { $0.meetsDemand && $0.price <= 0 }.map(\.title)
    #expect(free.first == "Repair web3", "\(free)")
    #expect(
      free.contains("Remove web3") && free.contains("Balance by least connections"), "\(free)")
  }

  @Test func idleSystem_isOfferedSavings_andNothingToBuy() throws {
    let advice = try Self.advice(
      """
      cluster: {nodes: {east: 3}}
      host: {workers: 16}
      workload: {rate: 20, keys: 100}
      path: {web: {servers: 2, workers: 16}}
      """)
    #expect(advice.rows[0].change == nil && advice.problem.contains("far larger"))
    #expect(advice.rows.count > 1 && (advice.rows + advice.others).allSatisfy { $0.price <= 0 })
    #expect(advice.rows.dropFirst().allSatisfy { $0.price < 0 && $0.capacity >= 40 })
    #expect(advice.recommendation.contains("saves $"))
  }

  @Test func secondWebServer_hasNoCatch_althoughTheCacheServesStaleReads() throws {
    let advice = try Self.advice(
      """
      cluster: {nodes: {east: 3}}
      workload: {rate: 150, keys: 200}
      path: {web: {servers: 1, workers: 2, queue: 16, service: 15ms}}
      """, cache: "{ttl: 10s}")
    #expect(advice.rows[0].change?.actions == [.add(.web)] && advice.rows[0].sacrifices.isEmpty)
  }

  @Test func assertionsAboutScriptedFaults_areNotGoals() throws {
    let text = """
      actions: [{at: 20s, kill: n1}]
      objectives: [lost_writes > 0, availability < 97%, availability(east) > 80%, keys_moved < 700,
        stale_reads = 0, p99 < 25ms]
      """
    let scenario = try Scenario.read(Array(text.utf8), file: "s.yaml")
    let goals = scenario.objectives.goals(for: try Simulation(scenario.configuration))
    #expect(goals.map(\.text) == ["stale_reads = 0", "p99 < 25ms"])
  }

  @Test(arguments: SystemTier.allCases) func moreWorkers_neverComeFree(tier: SystemTier) {
    for workers in 1..<32 {
      #expect(
        PriceTable.price(tier, workers: workers) < PriceTable.price(tier, workers: workers + 1))
    }
  }
}
