import ClusterSim
import Testing

@testable import ScenarioFiles
@testable import Studies

@Suite struct ImprovementStudyTests {
  /// A shop whose web workers need 30ms per request, and whose database serves 400 req/s per node.
  private static func shop(
    rate: Int, web: String, reads: String = "95%", replicas: Int = 1, more: String = ""
  ) throws -> Scenario {
    let text = """
      name: shop
      cluster: {nodes: {east: \(replicas)}}
      workload: {rate: \(rate), read_share: \(reads), keys: 1000}
      storage: {engine: primary-replica, shards: 1, n: \(replicas)}
      host: {workers: 2, read_service: exponential 5ms, write_service: exponential 5ms}
      cache: {enabled: false, capacity: 200, ttl: 30s}
      path: {web: {\(web), queue: 16, service: exponential 30ms}}
      \(more)
      """
    return try Scenario.read(Array(text.utf8), file: "shop.yaml")
  }

  private static func running(_ scenario: Scenario) throws -> Simulation {
    var simulation = try Simulation(scenario.configuration)
    simulation.run(until: .second(5))
    return simulation
  }

  private static func study(_ scenario: Scenario, _ actions: [Action]? = nil, budget: Int? = nil)
    throws -> ImprovementStudy
  {
    let simulation = try running(scenario)
    var study = try ImprovementStudy(
      simulation, goals: scenario.objectives.goals(for: simulation), budget: budget,
      actions: actions)
    try study.measure(Work())
    #expect(study.progress == 1)
    return study
  }

  /// A lesson with a budget doesn't allow a restart.
  @Test func withABudget_aDeadMachineIsReplaced() throws {
    let scenario = try Self.shop(
      rate: 100, web: "servers: 1, workers: 8", more: "actions: [{at: 1s, kill: web1}]")
    let best = try #require(Self.study(scenario, budget: 5000).ranking.first)
    #expect(best.change?.title == "Replace web1" && best.meetsDemand && best.price == 0)
  }

  /// Whether a plain run at this rate serves 99% of its requests with a p99 of at most 400ms.
  private static func carries(_ rate: Double, _ scenario: Scenario, after change: Change?) throws
    -> Bool
  {
    var simulation = try Simulation(
      scenario.applying(overrides: ["workload.rate=10"]).configuration)
    for action in change?.actions ?? [] { try simulation.inject(action) }
    repeat { simulation.run(until: simulation.now + .seconds(1)) } while simulation.isChanging
    try simulation.inject(.set(path: "workload.rate", value: "\(Int(rate))"))
    simulation.run(until: simulation.now + .seconds(10))
    let before = simulation.metrics.total
    simulation.run(until: simulation.now + .seconds(30))
    let clients = simulation.metrics.total.since(before)
    return clients.availability! >= 0.99 && clients.readLatency.milliseconds(0.99)! <= 400
  }

  @Test func everyCapacity_isWithin10PercentOfPlainRuns() throws {
    let scenario = try Self.shop(rate: 300, web: "servers: 1, workers: 8")
    let study = try Self.study(scenario)
    #expect(study.bottleneck == .tier(.web))
    #expect(study.changes.count >= 6)
    for change in study.ranking where !change.catches.contains(.needsStaticFiles) {
      let capacity = Double(change.capacity)
      #expect(try Self.carries(capacity * 0.9, scenario, after: change.change), "\(change.title)")
      #expect(try !Self.carries(capacity * 1.1, scenario, after: change.change), "\(change.title)")
    }
  }

  /// One small web server does 56 req/s, so 140 req/s need three of them.
  @Test func count_isTheSmallestThatMeetsTheDemand() throws {
    let scenario = try Self.shop(rate: 140, web: "servers: 1, workers: 2")
    let study = try Self.study(scenario)
    let added = try #require(study.changes.first { $0.title.contains("web server") })
    #expect(added.change?.actions == [.add(.web, count: 2)])
    let prices = study.changes.prefix(while: \.meetsDemand).map(\.price)
    #expect(!prices.isEmpty && prices == prices.sorted())
    #expect(try Self.carries(140, scenario, after: study.changes[0].change))
  }

  @Test func moreWebServers_dontHelpASaturatedDatabase() throws {
    let scenario = try Self.shop(rate: 600, web: "servers: 4, workers: 8")
    let study = try Self.study(
      scenario, [.add(.web, count: 4), .add(.cache), .resize(host: "database", size: .large)])
    #expect(study.bottleneck == .tier(.database))
    let (cache, resize, web) = (study.changes[0], study.changes[1], study.changes[2])
    #expect(web.title == "Add 4 web servers" && !web.helps && web.readyAfter == nil)
    #expect(web.catchText.hasPrefix("limited by the database; the median read slows"))
    #expect(cache.meetsDemand && cache.catchText.contains("fail if c-east dies"))
    #expect(resize.meetsDemand && resize.catchText.contains("to restart"))
  }

  /// A replica replays 200 writes a second, although the primary could accept 400.
  @Test func growingReplicationLag_isACatch_unlessAnObjectiveLimitsIt() throws {
    func baseline(_ objectives: String) throws -> Improvement {
      let scenario = try Self.shop(
        rate: 300, web: "servers: 4, workers: 8", reads: "0%", replicas: 2, more: objectives)
      return try #require(try Self.study(scenario, []).baseline)
    }
    let (free, limited) = (try baseline(""), try baseline("objectives: [replica_lag < 1s]"))
    #expect(free.meetsDemand && free.catches.contains(.growingLag(isAtDemand: true)))
    #expect((340...420).contains(free.capacity))
    #expect(!limited.meetsDemand && limited.limit == .replicaLag)
    #expect((170...230).contains(limited.capacity))
  }

  /// With reads of 1ms, the database can do about 450 req/s in a burst of writes, and 1,600 req/s
  /// between the bursts. A queue can bridge a short burst, but not one that hardly ever ends.
  @Test(arguments: [(4, true), (19, false)])
  func queue_meetsTheDemand_onlyIfItsBacklogClearsBetweenBursts(seconds: Int, isEnough: Bool) throws
  {
    let scenario = try Self.shop(rate: 600, web: "servers: 6, workers: 8")
      .applying(overrides: ["host.read_service=1ms"])
    let burst = RecurringBurst(
      beginning: [.set(path: "workload.read_share", value: "15%")],
      ending: [.set(path: "workload.read_share", value: "95%")], length: .seconds(Double(seconds)),
      period: .seconds(20))
    var study = try ImprovementStudy(
      try Self.running(scenario), burst: burst, actions: [.add(.consumer)])
    try study.measure(Work())
    #expect(study.baseline?.meetsDemand == false)
    #expect(study.changes[0].meetsDemand == isEnough, "\(study.changes[0])")
  }

  @Test(arguments: [(share: "0%", helps: false), (share: "40%", helps: true)])
  func cdn_isRanked_onlyIfThereAreStaticFiles(share: String, helps: Bool) throws {
    let scenario = try Self.shop(rate: 70, web: "servers: 1, workers: 2")
      .applying(overrides: ["path.cdn.static=\(share)"])
    let study = try Self.study(scenario)
    let edge = try #require(study.changes.first { $0.change?.actions == [.add(.edge)] })
    #expect(edge.helps == helps)
    #expect((study.changes.last?.catches == [.needsStaticFiles]) == !helps)
  }

  /// Four nodes that serve 400 req/s each, with three replicas per request, carry about 533 req/s.
  /// Their queues are so long that an overload makes every request time out.
  @Test func collapsedQuorumCluster_isMeasuredWithoutItsBacklog() throws {
    let text = """
      cluster: {nodes: {east: 4}}
      workload: {rate: 900, read_share: 80%, keys: 5000}
      host: {workers: 2, read_service: exponential 5ms, write_service: exponential 5ms}
      cache: {enabled: false}
      """
    let scenario = try Scenario.read(Array(text.utf8), file: "quorum.yaml")
    let baseline = try #require(try Self.study(scenario, []).baseline)
    #expect(baseline.throughput < 100)
    #expect((450...570).contains(baseline.capacity))
  }

  @Test func latencyObjective_replacesTheDefaultGoal() throws {
    let scenario = try Self.shop(
      rate: 100, web: "servers: 1, workers: 8", more: "objectives: [p50(phase) <= 10ms]")
    let study = try Self.study(scenario, [])
    #expect(study.goal.text == "availability >= 99%, p50 <= 10ms")
    #expect(study.baseline?.capacity == 0)
  }

  @Test func changeThatBreaksAnotherObjective_doesNotMeetTheDemand() throws {
    let scenario = try Self.shop(
      rate: 500, web: "servers: 4, workers: 8", more: "objectives: [stale_reads = 0]")
    let replica = try Self.study(scenario, [.add(.replica)]).changes[0]
    #expect(replica.capacity > 500 && !replica.meetsDemand)
    #expect(replica.catches.first == .missedObjective("stale reads"))
  }

  @Test func changeOverBudget_goesLast() throws {
    let scenario = try Self.shop(rate: 80, web: "servers: 1, workers: 2")
    let budget = try Self.running(scenario).monthlyPrice + 100
    let study = try Self.study(scenario, [.add(.web, count: 8), .add(.cache)], budget: budget)
    #expect(study.changes.map(\.isOverBudget) == [false, true])
  }

  @Test func healthySystem_needsNoChange() throws {
    let study = try Self.study(try Self.shop(rate: 50, web: "servers: 1, workers: 8"), [.add(.web)])
    #expect(study.bottleneck == nil)
    #expect(study.ranking.map(\.title) == ["No change", "Add a web server"])
  }

  @Test func burst_countsAsDemand() throws {
    var simulation = try Self.running(try Self.shop(rate: 50, web: "servers: 1, workers: 8"))
    try simulation.inject(.burst(factor: 6, length: .seconds(2)))
    var study = try ImprovementStudy(simulation, actions: [])
    try study.measure(Work())
    #expect(study.demand == 300 && study.baseline?.meetsDemand == false)
  }
}
