import ClusterSim
import Testing

@testable import ScenarioFiles
@testable import Studies

@Suite struct RiskStudyTests {
  /// The default cluster at 5s, with few requests.
  private static func cluster(_ overrides: [String] = [], plan: [TimedAction] = []) throws
    -> Simulation
  {
    var configuration = try Catalog.find("one-ring", folder: nil)
      .applying(overrides: ["workload.rate=100"] + overrides).configuration
    configuration.actions = plan
    var simulation = try Simulation(configuration)
    simulation.run(until: .second(5))
    return simulation
  }

  private static func costs(
    _ actions: [Action], _ simulation: Simulation, for span: SimDuration = .seconds(8),
    threads: Int = 1
  ) throws -> [Risk.Cost] {
    var study = RiskStudy(simulation, actions: actions, for: span)
    let work = Work(threads: threads)
    try study.measure(work)
    #expect(work.progress > 0.999)
    return try study.risks.map { try #require($0.cost) }
  }

  @Test func recoveryTime_tellsAPauseFromAnOutage() throws {
    let simulation = try Self.cluster()
    let kill = Action.kill(host: "n1")
    let costs = try Self.costs(
      [.duplicate(host: "n1", share: 0.2), kill, .outage(location: "west")], simulation)
    #expect(costs[0].recoveryTime == .zero)
    #expect(costs[2].recoveryTime == nil)
    // In a plain run, the last request to fail is sent in the time slice that ends at the recovery time.
    let pause = try #require(costs[1].recoveryTime)
    func failed(within span: SimDuration) throws -> Int {
      try simulation.fork(applying: [kill], for: span).loss.failed
    }
    let end = pause + simulation.settings.client.timeout
    #expect(try failed(within: end) == failed(within: .seconds(15)))
    #expect(try failed(within: pause - OutcomeRecord.slice) < failed(within: end))
  }

  @Test func costs_areTheSame_onOneThreadAndOnFour() throws {
    let simulation = try Self.cluster()
    let actions: [Action] = [.outage(location: "west"), .kill(host: "n1"), .kill(host: "n2")]
    #expect(try Self.costs(actions, simulation) == Self.costs(actions, simulation, threads: 4))
  }

  /// The healthy cluster has about as many conflicts as the heal overwrites, and they must not cancel.
  @Test func partition_costsWhatItsHealOverwrites() throws {
    var simulation = try Self.cluster([
      "storage.engine=multi-primary", "network.between=80ms", "workload.read_share=0%",
    ])
    let partition = Action.partition(.dataCenter(location: "west"))
    let cost = try Self.costs([partition], simulation)[0]
    simulation = try simulation.fork(applying: [partition], for: .seconds(8))
    var healed = try Fork(simulation, applying: [.heal(fault: nil)])
    healed.ignoreLaterWrites()
    while !healed.run(until: simulation.now + .seconds(20)) {}
    let overwritten = healed.simulation.lostWrites.count - simulation.lostWrites.count
    #expect(cost.loss.writes > 10 && cost.loss.writes + cost.overwrittenWrites == overwritten)
  }

  /// Clients write only to n1 during the partition. Just after the heal, n2 takes writes that know
  /// nothing of those.
  @Test func partition_costsWhatARequestOverwritesAfterTheHeal() throws {
    let file = """
      cluster: {nodes: 2}
      storage: {n: 2, quorum: sloppy, partial_quorum: true}
      cache: {enabled: false}
      client: {routing: direct}
      workload: {rate: 600, read_share: 50%}
      """
    var simulation = try Simulation(Scenario.read(Array(file.utf8), file: "two.yaml").configuration)
    simulation.run(until: .second(1))
    let cost = try Self.costs([.partition(.halves)], simulation)[0]
    simulation = try simulation.fork(applying: [.partition(.halves)], for: .seconds(8))
    let healed = try simulation.fork(applying: [.heal(fault: nil)], for: .seconds(20))
    let overwritten = healed.lostWrites.latest.count {
      $0.acknowledged <= simulation.now && $0.at > simulation.now
    }
    #expect(overwritten > 0 && cost.loss.writes == overwritten)
  }

  /// The minority's hints take many seconds to arrive, and new writes overwrite them meanwhile.
  @Test func partition_costsWhatIsOverwrittenDuringASlowCatchUp() throws {
    let file = """
      cluster: {nodes: 3}
      storage: {r: 1, w: 1, read_repair: false, anti_entropy: false}
      membership: {gossip_interval: 5s, suspect_after: 15s, dead_after: 16s}
      cache: {enabled: false}
      workload: {rate: 200, read_share: 50%}
      """
    var simulation = try Simulation(
      Scenario.read(Array(file.utf8), file: "slow.yaml").configuration)
    simulation.run(until: .second(1))
    let cost = try Self.costs([.partition(.majorityMinority)], simulation)[0]
    simulation = try simulation.fork(applying: [.partition(.majorityMinority)], for: .seconds(8))
    func overwritten(within seconds: Double) throws -> Int {
      var healed = try Fork(simulation, applying: [.heal(fault: nil)])
      healed.ignoreLaterWrites()
      while !healed.run(until: simulation.now + .seconds(seconds)) {}
      return healed.simulation.lostWrites.count - simulation.lostWrites.count
    }
    #expect(try overwritten(within: 2) < overwritten(within: 30))
    #expect(try cost.loss.writes + cost.overwrittenWrites >= overwritten(within: 30))
  }

  /// n3 lacks every write, so the audit holds them all: 8,000 after 2s, and too many after 17s.
  @Test(arguments: [(2.0, true), (17.0, false)])
  func lostWrites_areALowerBound_onceTheAuditIsFull(_ seconds: Double, _ isExact: Bool) throws {
    let file = """
      cluster: {nodes: 3, members: {n3: {lag: 1h}}}
      storage: {engine: primary-replica, shards: 1}
      cache: {enabled: false}
      observe: {verdict: false}
      host: {workers: 64, write_service: 50us}
      workload: {rate: 4000, read_share: 0%}
      """
    var simulation = try Simulation(Scenario.read(Array(file.utf8), file: "lag.yaml").configuration)
    simulation.run(until: .zero + .seconds(seconds))
    try simulation.inject(.set(path: "workload.rate", value: "200"))
    let cost = try Self.costs([.kill(host: "n1")], simulation, for: .seconds(1))[0]
    #expect(cost.loss.writes > 0 && cost.areLostWritesExact == isExact)
    #expect(cost.summary().contains("at least") == !isExact)
    #expect(cost.lostWritesText.hasSuffix("+") == !isExact)
  }

  /// The failover takes longer than the span, and only then are the lost writes known.
  @Test func recoveryTimeAndLostWrites_doNotDependOnTheSpan() throws {
    let simulation = try Self.cluster([
      "storage.engine=primary-replica", "replication.failover=cold", "replication.ship_delay=2s",
    ])
    let wipe = Action.wipe(host: "n1")
    let short = try Self.costs([wipe], simulation, for: .milliseconds(1500))[0]
    let long = try Self.costs([wipe], simulation, for: .seconds(20))[0]
    #expect(try #require(short.recoveryTime) > .seconds(5))
    #expect(short.recoveryTime == long.recoveryTime)
    #expect(short.loss.writes > 0 && short.loss.writes == long.loss.writes)
    #expect(short.loss.failed < long.loss.failed)
  }

  /// A skewed clock goes on losing writes, so the count must be that of a run of the same length.
  @Test(arguments: [1.0, 3, 10])
  func lostWrites_coverOnlyTheSpan(_ seconds: Double) throws {
    let simulation = try Self.cluster(["workload.keys=20", "workload.read_share=0%"])
    let skew = try ActionGrammar.parse("skew n2 500ms")
    let run = try simulation.fork(applying: [skew], for: .seconds(seconds))
    let cost = try Self.costs([skew], simulation, for: .seconds(seconds))[0]
    #expect(cost.loss.writes > 0 && cost.loss.writes == run.lostAcknowledgedWrites())
  }

  @Test func plannedActions_changeNeitherCostsNorDetectionTimes() throws {
    let actions: [Action] = [.gray(host: "n2"), .kill(host: "n1")]
    let plan = [TimedAction(at: .second(6), action: .kill(host: "n3"))]
    let costs = try Self.costs(actions, Self.cluster(plan: plan))
    #expect(try costs == Self.costs(actions, Self.cluster()))
    #expect(costs[0].detectionTime == nil && costs[1].detectionTime != nil)
  }

  @Test func faults_areTriedOnEveryNode_orOnAFewOfEachLocation() throws {
    let simulation = try Self.cluster()
    #expect(RiskStudy(simulation, only: [.gray]).risks.map(\.target) == (1...8).map { "n\($0)" })
    #expect(
      RiskStudy(simulation, only: [.gray], nodesPerLocation: 2).risks.map(\.target)
        == ["n1", "n2", "n6", "n7"])
  }
}
