import ClusterSim
import Studies
import Testing

@testable import Products
@testable import ScenarioFiles

/// The expected verdicts are those that each product documents for a cluster in the pasted state.
@Suite struct MemberVerdictTests {
  private typealias Paste = PasteSignTests

  private static func scenario(_ text: String) throws -> Scenario {
    let cluster =
      text.hasPrefix("--") ? try ProductFailure.cluster(text) : try UserCluster(pasting: text)
    return try cluster.scenario().applying(overrides: ["workload.rate=40", "workload.keys=100"])
  }

  private static func study(_ scenario: Scenario, _ failure: String) throws -> RiskStudy {
    var simulation = try Simulation(scenario.configuration)
    simulation.run(until: .second(5))
    var study = RiskStudy(
      simulation, simultaneous: try ProductFailure.actions(failure), for: .seconds(15))
    try study.measure(Work())
    try study.findCures(Work())
    return study
  }

  private static let down = "100% fail from then on, after a wait"
  private static let refused = "100% fail from then on"
  private static let writesDown = "100% of writes fail from then on, after a wait"
  private static let hourOld = "stateStr: 'SECONDARY', optimeDate: ISODate('2026-02-28T23:00:05Z')"
  private static let quorum = Paste.standbys(
    "s1 | streaming | quorum |", "s2 | streaming | quorum |", "s3 | streaming | quorum |")

  private static func topic(_ config: String) -> String {
    "Topic: a PartitionCount: 1 Configs: \(config)\nTopic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1\n"
  }

  @Test(arguments: [
    (Paste.patroni("Replica | running | 3 | 20480 |"), "kill db1", refused),
    (
      Paste.patroni("Sync Standby | streaming | 3 | 0 | nofailover: true"), "kill db1", refused
    ),
    (Paste.replicaSet(hourOld), "kill db2", writesDown),
    (Paste.replicaSet(hourOld), "kill db3", "no errors"),
    (Paste.replicaSet("stateStr: 'ARBITER'", votes: 2), "kill db1", down),
    (Paste.replicaSet("stateStr: 'RECOVERING'"), "kill db3", "no errors"),
    ("ANY 2 (s1, s2, s3)\n" + quorum, "kill s1,kill s2", writesDown),
    ("ANY 2 (s1, s2, s3)\n" + quorum, "kill s1", "no errors"),
    (
      Paste.standbys("s1 | streaming | sync |", "s2 | streaming | async |"), "kill s1",
      writesDown
    ),
    (topic("unclean.leader.election.enable=false"), "kill n1", "100% wait from then on"),
    (
      topic("unclean.leader.election.enable=true"), "kill n1",
      "writes lost, and what n2 missed in 30s"
    ),
    (
      "--kind kafka --nodes 3 --shards 1 --write 1 --min-insync 2", "kill n1,kill n2",
      "consumers get nothing new"
    ),
    ("--kind etcd --nodes 3 --no-vote n3", "kill n2", down),
    ("--kind etcd --nodes 3 --no-vote n3", "kill n3", "no errors"),
    ("--kind riak --nodes 3", "kill n1,kill n2", "no errors"),
    ("--kind postgresql-plain --nodes 3 --write sync", "kill n1,promote n2", " for "),
  ])
  func failure_hasTheProductsOutcome(_ text: String, _ failure: String, _ expected: String) throws {
    let study = try Self.study(Self.scenario(text), failure)
    let summary = try #require(study.risks[0].cost).summary()
    #expect(summary.contains(expected) && study.baseline?.outage == nil, "\(summary)")
  }

  /// The replicas' own election obeys the properties too.
  @Test(arguments: [
    ("n2: {promotable: false}", "n3"), ("n3: {promotable: false}", "n2"), ("n2: {lag: 1h}", "n3"),
    ("n2: {votes: false}", "n1"),
  ])
  func electionAmongReplicas_choosesAnEligibleOne(_ members: String, _ primary: String) throws {
    let text =
      "cluster: {nodes: 3, members: {\(members)}}\nworkload: {rate: 40}\n"
      + "storage: {engine: primary-replica, shards: 1}\nactions: [{at: 2s, kill: n1}]\n"
    let configuration = try Scenario.read(Array(text.utf8), file: "members").configuration
    var simulation = try Simulation(configuration)
    simulation.run(until: .second(12))
    #expect(simulation.leaderships.last.map { simulation.host($0.host).name } == primary)
    let recording = try RecordingText.text(configuration, Recording(), end: .zero)
    #expect(try Scenario.read(Array(recording.utf8), file: "r").configuration == configuration)
  }

  @Test func redisMasterThatReturnsEmpty_erasesEveryReplica() throws {
    var simulation = try ProductFailure.simulation("--kind redis --nodes 3")
    let written = simulation.metrics.outcomes.total.total - simulation.metrics.outcomes.total.reads
    simulation = try simulation.fork(
      applying: [.wipe(host: "n1"), .restart(host: "n1")], for: .seconds(10))
    #expect(simulation.leaders.map { simulation.host($0).name } == ["n1"])
    #expect(written > 20 && abs(simulation.lostWrites.destroyed - written) <= 2)
  }

  @Test func onlyAWipeOfEverything_isSaidToLoseAllData() throws {
    for (product, losesAll) in [("redis", true), ("postgresql", false)] {
      let study = try Self.study(Self.scenario("--kind \(product) --nodes 3"), "wipe n1,restart n1")
      #expect(study.risks[0].cost?.losesAllData == losesAll, "\(product)")
    }
  }

  @Test(arguments: [
    (Paste.replicaSet("stateStr: 'ARBITER'", votes: 2), FailoverObstacle.noMajority),
    (Paste.patroni("Sync Standby | streaming | 3 | 0 | nofailover: true"), .noneEligible),
  ])
  func aFailoverThatCannotHappen_namesWhatBlocksIt(_ paste: String, _ obstacle: FailoverObstacle)
    throws
  {
    var simulation = try Simulation(Self.scenario(paste).configuration)
    simulation.run(until: .second(5))
    try simulation.inject(.kill(host: "db1"))
    simulation.run(until: .second(45))
    let found = simulation.leaderships.last.flatMap { simulation.failoverObstacle(of: $0) }
    #expect(found == obstacle)
  }

  /// Patroni's limit is 1 MB, and Redis Cluster's is 11 node timeouts plus 10s.
  @Test(arguments: [
    ("--kind postgresql --nodes 2", "kill n2", 64, false),
    ("--kind postgresql --nodes 2", "kill n2", 1, true),
    ("--kind redis-cluster --nodes 6 --failover-timeout 1s", "kill n1,kill n2", 1, false),
  ])
  func replicaThatMissedTooMuch_isNotPromoted(
    _ options: String, _ first: String, _ kilobytes: Int, _ recovers: Bool
  ) throws {
    let start = try ProductFailure.simulation(
      options, overrides: ["workload.value_size=\(kilobytes << 10)"])
    let later = try start.fork(applying: ProductFailure.actions(first), for: .seconds(25))
    let next = first.contains("n1") ? "restart n2" : "kill n1,restart n2"
    #expect(try (ProductFailure.settled(later, after: next).recoveryTime != nil) == recovers)
  }

  @Test func clusterThatIsDown_saysSo_andNoFailureIsHarmless() throws {
    let members = ["failed", "failed", "alive"].enumerated().map {
      "s\($0) 10.0.0.\($0):8301 \($1) server 1.17 2 dc\n"
    }
    let consul = try Self.study(Self.scenario(members.joined()), "slow s2 x2")
    #expect(
      consul.baseline?.outage?.cures == [["s0"], ["s1"]]
        && consul.risks[0].cost?.effect == Self.down)
    let kafka = try Self.study(Self.scenario(Self.topic("min.insync.replicas=2")), "kill n3")
    #expect(
      kafka.baseline?.outage?.extent == "writes are down"
        && kafka.baseline?.outage?.laggingHosts == ["n2", "n3"])
    // The producer retries for 120s, which is longer than the test.
    #expect(kafka.risks[0].cost?.effect == "100% of writes wait from then on")
  }

  @Test(arguments: [
    (
      Paste.replicaSet(hourOld), "kill db2",
      [
        "assuming db3 stays behind (once caught up: no errors)",
        "assuming w:majority (with w:1: no errors)",
      ]
    ),
    (
      quorum, "kill s1,kill s2",
      [
        "assuming ANY 1 (with ANY 2: 100% of writes fail from then on, after a wait)",
        "assuming no member is missing (the paste can't show dead ones)",
      ]
    ),
    (
      Paste.etcd("90000, 90000, memberID:1 alarm:NOSPACE"), "slow b x2",
      ["assuming the alarm 'NOSPACE' is gone (until then: writes are down)"]
    ),
  ])
  func doubt_standsBesideTheVerdictThatItReverses(
    _ text: String, _ failure: String, _ expected: [String]
  ) throws {
    let scenario = try Self.scenario(text)
    let study = AssumptionStudy(
      scenario, risks: try Self.study(scenario, failure).risks, at: .second(5), for: .seconds(15))
    #expect(try study.reversals(Work()).map(\.text) == expected)
  }
}
