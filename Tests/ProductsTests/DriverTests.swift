import Testing

@testable import ClusterSim
@testable import Products
@testable import ScenarioFiles
@testable import Studies

/// Clients and servers follow their products' documents. `RealStripTests` has the recorded cases.
@Suite struct DriverTests {
  /// The outcomes of the requests sent in the last `seconds` of a run. Each step is actions and a wait.
  private static func outcomes(
    _ options: String, _ overrides: [String] = [], last seconds: Double = 3,
    _ steps: (String, Double)...
  ) throws -> Outcomes {
    var simulation = try ProductFailure.simulation(options, overrides: overrides)
    for (actions, wait) in steps {
      for action in try ProductFailure.actions(actions) { try simulation.inject(action) }
      simulation.run(until: simulation.now + .seconds(wait))
    }
    return simulation.metrics.outcomes.recent(.seconds(seconds))
  }

  private static func cost(_ options: String, _ failure: String, _ overrides: [String] = []) throws
    -> Risk.Cost
  {
    try ProductFailure.cost(ProductFailure.simulation(options, overrides: overrides), of: failure)
  }

  private static func pasted(_ text: String, _ options: String) throws -> Simulation {
    let scenario = try ProductFailure.cluster(options, pasting: text).scenario()
    return try Simulation(
      scenario.applying(overrides: ["workload.rate=40", "workload.keys=5"]).configuration)
  }

  // MARK: Silent nodes

  /// A real HAProxy 2.6 left a frozen server after 25.3 to 27.0s with CouchDB's checks, and after 11.1 to
  /// 11.3s with CockroachDB's. A real Consul 1.7 failed the requests of the first 6.7s.
  @Test(arguments: [("couchdb", 26.0), ("cockroachdb", 11.2), ("consul", 6.7)])
  func frozenNode_isUsedForAsLongAsByRealClients(product: String, seconds: Double) throws {
    var simulation = try ProductFailure.simulation("--kind \(product) --nodes 3")
    simulation.run(until: .second(25))
    let leader = simulation.leaderships.last?.host
    let victim = try #require(simulation.storageNodes.last { $0 != leader })
    try simulation.inject(.freeze(host: simulation.host(victim).name))
    while simulation.world.clients[0].isUp[victim.index], simulation.now < .second(60) {
      simulation.run(until: simulation.now + .milliseconds(100))
    }
    #expect(abs(simulation.now.seconds - 25 - seconds) < 1)
  }

  @Test func consul_failsTheCallsThatWaitAtAFrozenServer() throws {
    let got = try Self.outcomes("--kind consul --nodes 3", last: 20, ("freeze n2", 20))
    #expect(got.failed > 50 && got.late == 0)
  }

  @Test func riak_keepsUsingAFrozenNode() throws {
    let got = try Self.outcomes("--kind riak --nodes 3", last: 10, ("freeze n3", 30))
    #expect(got.share(\.unserved) > 0.2)
  }

  @Test func cassandra_passesOverAFrozenReplicaOfThree() throws {
    let got = try Self.outcomes(
      "--kind cassandra --nodes 4", ["workload.rate=600"], last: 20, ("freeze n1", 20))
    #expect((1...10).contains(got.unserved))
  }

  @Test func kafka_retriesEverySecond() throws {
    let (options, down) = ("--kind kafka --nodes 3", ("kill n1,kill n2,kill n3", 70.0))
    var simulation = try ProductFailure.simulation(options)
    for (actions, wait) in [down, ("restart n1,restart n2,restart n3", 0)] {
      for action in try ProductFailure.actions(actions) { try simulation.inject(action) }
      simulation.run(until: simulation.now + .seconds(wait))
    }
    let before = simulation.metrics.outcomes.total.succeeded
    while simulation.metrics.outcomes.total.succeeded == before, simulation.now < .second(110) {
      simulation.run(until: simulation.now + .milliseconds(100))
    }
    simulation.run(until: simulation.now + .seconds(2))
    let total = simulation.metrics.outcomes.total
    #expect(total.stalled == 0 && total.failed == 0 && total.late > 1000)
  }

  @Test func riak_namesItsStrictQuorum() throws {
    let scenario = try NamedCluster.find("riak", folder: nil)
    let study = try ProductFailure.study(scenario, of: "kill n1")
    #expect(study.results.clientLine.contains("pr and pw quorum"))
  }

  @Test func cassandra_losesNoWriteWithOneNode() throws {
    let cost = try Self.cost(
      "--kind cassandra --nodes a=4,b=4 --read local_quorum --write local_quorum", "kill n1",
      ["workload.rate=600", "workload.read_share=50%"])
    #expect(cost.overwrittenWrites > 0 && cost.losesNoWrite)
    #expect(cost.notes.contains { $0.contains("overwritten") })
  }

  @Test func addReplica_leavesPostgreSQLsReadsFresh() throws {
    let got = try Self.outcomes("--kind postgresql --nodes 3", last: 20, ("add replica", 20))
    #expect(got.stale == 0 && got.unserved == 0)
  }

  // MARK: Connections

  @Test(arguments: [("kill n1", false), ("freeze n1", true), ("outage a", true)])
  func onlyAKilledProcess_refuses(failure: String, isSilent: Bool) throws {
    let got = try Self.outcomes("--kind postgresql --nodes a=1,b=2", [], (failure, 5))
    #expect(got.fresh == 0 && (got.stalled > 0) == isSilent && (got.failed > 0) != isSilent)
  }

  @Test(arguments: Settings.Discovery.allCases)
  func everyDriver_butAFixedAddress_findsTheNewPrimary(_ discovery: Settings.Discovery) throws {
    let got = try Self.outcomes(
      "--kind postgresql --nodes 3", ["client.discovery=\(discovery.rawValue)"], ("kill n1", 30),
      ("restart n1", 15))
    #expect(got.availability == (discovery == .fixed ? 0 : 1))
  }

  /// Against a TCP echo with 20% loss, 3% of pooled requests took over 1s, and over 92% on one connection.
  @Test func lostPacket_delaysOnlyItsOwnRequest_inAPool() throws {
    let shares = try [true, false].map { hasPool in
      try Self.outcomes(
        "--kind postgresql-plain --nodes 2", ["client.pool=\(hasPool)", "workload.rate=250"],
        last: 10, ("lossy n1 20%", 15)
      ).share(Harm.Kind.failedOrWaited.count)
    }
    #expect(shares[0] < 0.06 && shares[1] > 0.9, "\(shares)")
  }

  /// The Java driver waits for a heartbeat of 30s and its timeout of 5s. Kafka's producer gives up on a
  /// connection after a `request.timeout.ms` of 30s. With Kubernetes' keepalive, a real clientv3 left a
  /// frozen member after 39s, and gRPC leaves one that acknowledges nothing after the keepalive's 10s.
  /// Among only two replicas, the Java driver passes over neither.
  @Test(arguments: [
    ("cassandra --nodes 2 --read one --write one", "freeze n1", 35.0),
    ("kafka --nodes 3", "freeze n1", 30),
    ("etcd --nodes 3", "freeze n2", 39), ("etcd --nodes a=1,b=1,c=1", "outage b", 10),
    ("cockroachdb --nodes 3", "freeze n2", 11.2), ("couchdb --nodes 3", "freeze n3", 26),
  ])
  func silentNode_isLeftWhenTheDriverNotices(options: String, failure: String, seconds: Double)
    throws
  {
    let time = try #require(
      Self.cost("--kind " + options, failure, ["client.max_unanswered=0"]).recoveryTime)
    #expect(abs(time.seconds - seconds) < 1.5, "\(time)")
  }

  /// Half of 200 requests/s go to the frozen node. The 256th is sent after 2.6s, and times out 2s later.
  @Test func javaDriver_dropsAConnectionWithTooManyOrphans() throws {
    let cost = try Self.cost(
      "--kind cassandra --nodes 2 --read one --write one", "freeze n1", ["workload.rate=200"])
    #expect(abs(try #require(cost.recoveryTime).seconds - 4.6) < 1)
  }

  @Test func fileOfEtcdWithoutAKeepalive_getsKubernetes() throws {
    func client(_ more: String) throws -> Settings.Client {
      let text = "product: etcd\nclient: {routing: direct, discovery: any\(more)}"
      return try Scenario.read(Array(text.utf8), file: "old").configuration.settings.client
    }
    #expect(try client("").downAfter == .seconds(40) && client("").ackTimeout == .seconds(10))
    #expect(try !client("").idempotent && client(", idempotent: true").idempotent)
    #expect(try client(", down_after: 3s").downAfter == .seconds(3))
  }

  @Test(arguments: [("etcd", Settings.Discovery.any), ("pg", .reconnect), ("mongodb", .monitor)])
  func fileWithoutADriver_getsItsProducts(product: String, expected: Settings.Discovery) throws {
    func discovery(_ client: String) throws -> Settings.Discovery {
      try Scenario.read(Array("product: \(product)\nclient: {\(client)}".utf8), file: "old")
        .configuration.settings.client.discovery
    }
    #expect(try discovery("routing: direct") == expected)
    #expect(try discovery("routing: direct, discovery: fixed") == .fixed)
  }

  /// The leader survives, but waits for its followers, so only the producer's requests time out.
  @Test func kafkasConsumers_keepTheirConnection_whenTheProducerLosesIt() throws {
    let got = try Self.outcomes(
      "--kind kafka --nodes a=1,b=2 --shards n1+n2+n3 --voters a=1,b=2",
      ["workload.read_share=50%"], last: 8,
      ("outage b", 40))
    let harmed = Harm.Kind.failedOrWaited.count
    #expect(got.of(.read).share(harmed) == 0 && got.of(.write).share(harmed) > 0.7)
  }

  @Test(arguments: [(110.0, false), (125, true)])
  func kafkasProducer_retriesForItsDeliveryTimeout(seconds: Double, fails: Bool) throws {
    let end = try ProductFailure.simulation(
      "--kind kafka --nodes 3", overrides: ["workload.rate=5"]
    )
    .fork(applying: ProductFailure.actions("kill n1,kill n2,kill n3"), for: .seconds(seconds))
    #expect((end.metrics.outcomes.total.failed > 0) == fails)
  }

  /// In two real runs, the clients that were cut off for 45s had no error, and waited for up to 49s.
  @Test func pyMongosLimit_isOnFindingAServer() throws {
    let got = try Self.outcomes(
      "--kind mongodb --nodes a=2,b=1 --write majority", [], last: 55,
      ("partition data-center b", 45), ("heal", 10))
    #expect(got.failed == 0 && got.late > 100)
  }

  /// Real clients first waited 5s for each of the two Sentinels that were cut off, and then succeeded.
  @Test func sentinels_areAskedInTheirOrder() throws {
    let cost = try Self.cost(
      "--kind redis --nodes a=2,b=2,c=1 --failover-timeout 5s", "outage a")
    #expect((10...15.5).contains(try #require(cost.recoveryTime).seconds))
  }

  /// In nine of nine real runs, majority writes waited until 33 or 34s.
  @Test func mongoDBsMajorityWrites_waitUntilTheStuckReportTimesOut() throws {
    let cost = try Self.cost("--kind mongodb --nodes 3 --write majority", "freeze n1")
    #expect((31...35).contains(try #require(cost.recoveryTime).seconds))
    #expect(cost.cells.last?.end.wholeMatch(of: /ok from 3[1-5]s/) != nil, "\(cost.cells)")
  }

  /// Across 600ms, every majority write takes over a second even without the failure.
  @Test(arguments: ["mongodb --write majority", "postgresql --write strict"])
  func failover_showsWhereHealthyRequestsAreSlow(options: String) throws {
    let costs = try ["10ms", "600ms"].map {
      try Self.cost(
        "--kind \(options) --nodes a=1,b=1,c=1", "kill n1",
        ["network.between=\($0)", "workload.read_share=0%"])
    }
    // The clients beside the dead primary are farther from the next one for good.
    let times = try costs.map { try #require($0.settlement.recoveryTimes[1]).seconds }
    #expect(abs(times[0] - times[1]) < 5 && times[1] > 8, "\(times)")
    #expect(costs[1].harms.first?.kind == .failed || costs[1].symptom == .longerWaits)
  }

  @Test func mongoDBPrimaryWithoutPower_isAsSilentAsAFrozenOne() throws {
    let times = try ["outage a", "freeze n1"].map {
      try #require(Self.cost("--kind mongodb --nodes a=1,b=2 --write majority", $0).recoveryTime)
    }
    #expect(abs(times[0].seconds - times[1].seconds) < 2, "\(times)")
  }

  // MARK: Servers

  /// TCP sends again 0.2s × (2ⁿ - 1) into a partition, which is at 6.2s, 25.4s and 51s, and the replica
  /// reconnects at 60s. After a partition of 40s, real replicas took 13 to 15s to catch up.
  @Test(
    arguments: ["postgresql", "redis"], [(5.0, 6.2), (15, 25.4), (40, 51), (55, 60), (70, 70)])
  func replica_catchesUpWithTheFirstRetransmissionAfterAHeal(
    product: String, times: (heal: Double, caughtUp: Double)
  ) throws {
    func staleReads(_ seconds: Double) throws -> Int {
      try Self.outcomes(
        "--kind \(product) --nodes a=2,b=1 --read any",
        ["workload.keys=1000", "workload.rate=200", "workload.distribution=uniform"], last: 1,
        ("partition data-center b", times.heal), ("heal", seconds - times.heal)
      ).stale
    }
    #expect(try staleReads(times.caughtUp) > 3 && staleReads(times.caughtUp + 3.5) <= 1)
  }

  /// The standby returns at 51s, which is later than a recovery from the partition itself is awaited.
  @Test func recoveryAfterAHeal_isAwaitedFromTheHeal() throws {
    let start = try ProductFailure.simulation(
      "--kind postgresql-plain --nodes a=1,b=1 --write sync", overrides: ["workload.read_share=0%"])
    var study = RiskStudy(
      start, simultaneous: try ProductFailure.actions("partition data-center b,heal"),
      waits: [1: .seconds(40)], for: .seconds(45))
    try study.measure(Work())
    #expect(abs(try #require(study.risks[0].cost?.recoveryTime).seconds - 51.5) < 1.5)
  }

  /// With both real standbys unreachable for 40s, no write failed, and all committed later.
  @Test func strictSynchronousMode_blocks() throws {
    let got = try Self.outcomes(
      "--kind postgresql --nodes 3 --write strict", ["workload.read_share=0%"], last: 17,
      ("kill n2,kill n3", 10), ("restart n2", 7))
    #expect(got.failed == 0 && got.late > 300)
  }

  /// The real node refused every connection from 11s of a partition until after the heal. Without etcd
  /// alone, it still answered reads.
  @Test(arguments: [("partition data-center a", false), ("kill v1,kill v2,kill v3", true)])
  func demotedPatroniPrimary_answersReads_onlyBesideItsStandbys(failure: String, answers: Bool)
    throws
  {
    let got = try Self.outcomes(
      "--kind postgresql --nodes a=1,b=2 --read any", ["workload.read_share=100%"], (failure, 22))
    #expect((got.share(Harm.Kind.failedOrWaited.count) == 0) == answers)
  }

  /// Each attempt times out before its acknowledgment arrives, so every write is sent several times.
  @Test(arguments: ["mongodb --nodes 3", "kafka --nodes 3 --shards 1"])
  func retriedWrite_isAppliedOnce(_ options: String) throws {
    let after = try ProductFailure.simulation(
      "--kind " + options,
      overrides: ["workload.keys=1", "client.attempt_timeout=200ms", "client.discovery=fixed"]
    ).fork(applying: ProductFailure.actions("delay n2 150ms,delay n3 150ms"), for: .seconds(10))
    #expect(after.metrics.total.retries > 50 && after.lostWrites.count == 0)
    #expect(after.checker.concluded().verdict(name: after.keyName).linearizable == .yes)
  }

  /// The far clients hear of their writes after the near ones have heard of newer writes.
  @Test func wipe_losesEveryAcknowledgedWrite_inWhateverOrderItWasAcknowledged() throws {
    var simulation = try ProductFailure.simulation(
      "--kind redis --nodes a=1,b=2",
      overrides: [
        "storage.fsync=true", "workload.keys=1", "workload.rate=200", "workload.read_share=0%",
      ])
    for action in try ProductFailure.actions("wipe n1,restart n1") {
      try simulation.inject(action)
    }
    let acknowledged = simulation.metrics.outcomes.total.succeeded
    simulation.run(until: simulation.now + .seconds(5))
    #expect((acknowledged...acknowledged + 5).contains(simulation.lostWrites.count))
  }

  /// Without `appendonly`, a real master and its replica went from 2,000 keys to 0.
  @Test(arguments: ["redis --nodes 3", "redis-cluster --nodes 3 --shards n1+n2+n3"])
  func redisMasterThatRestartsAtOnce_takesItsReplicasWritesWithIt(_ options: String) throws {
    let start = try ProductFailure.simulation(
      "--kind " + options, overrides: ["workload.read_share=0%"])
    let after = try start.fork(
      applying: ProductFailure.actions("kill n1,restart n1"), for: .seconds(10))
    #expect(after.lostWrites.count > start.metrics.outcomes.total.fresh * 9 / 10)
  }

  /// A write from b picks one of a's three replicas as its forwarder, until gossip reports that one dead.
  @Test func deadForwarder_failsAThirdOfTheOtherSitesWrites() throws {
    let got = try Self.outcomes(
      "--kind cassandra --nodes a=3,b=2 --replicas a=3,b=2 --write quorum",
      ["workload.read_share=0%", "workload.rate=300"], last: 10, ("kill n1", 12))
    #expect(abs(got.share(Harm.Kind.failedOrWaited.count) - 1.0 / 6) < 0.04)
  }

  @Test(arguments: ["consul", "cockroachdb"]) func defaultRead_asksNoMajority(_ product: String)
    throws
  {
    let simulation = try ProductFailure.simulation(
      "--kind \(product) --nodes 3", overrides: ["network.local=50ms"])
    // A round trip takes 100ms. The client uses all three nodes in turn, so a third of the reads go
    // straight to the leader, and the median read is forwarded to it. Asking a majority would add a trip.
    let latency = simulation.metrics.total.readLatency
    #expect(try #require(latency.milliseconds(0.25)) < 150)
    #expect(try #require(latency.milliseconds(0.5)) < 250)
  }

  /// A node exits at 80% of `--max-offset`, which is 500ms.
  @Test(arguments: [("350ms", 3), ("450ms", 2)])
  func cockroachDBNode_exitsIfItsClockIsTooFarOff(skew: String, running: Int) throws {
    let after = try ProductFailure.simulation("--kind cockroachdb --nodes 3")
      .fork(applying: ProductFailure.actions("skew n1 \(skew)"), for: .seconds(2))
    #expect(after.storageViews.count { $0.state == .up } == running)
  }

  // MARK: Reads from replicas

  @Test(arguments: [true, false]) func redisCluster_refusesReadsWhileDown(isAllowed: Bool) throws {
    let got = try Self.outcomes(
      "--kind redis-cluster --nodes 6 --shards n1+n4,n2+n5,n3+n6 --read any",
      ["workload.read_share=100%", "replication.reads_when_down=\(isAllowed)"],
      ("kill n1,kill n4", 25))
    #expect((got.fresh > 0) == isAllowed)
  }

  /// A real empty replica answered `(nil)` for five seconds.
  @Test func emptyRedisReplica_answersThatKeysDoNotExist() throws {
    let got = try Self.outcomes(
      "--kind redis --nodes 3 --read any", ["workload.keys=1000", "workload.rate=600"], last: 2,
      ("wipe n3,restart n3", 2))
    #expect(got.failed == 0 && got.stale > 10)
  }

  @Test func replica_refusesStaleReads_ifItIsToldTo() throws {
    let text =
      PasteSignTests.redisInfo("state=online,offset=900000000,lag=0")
      + "replica-serve-stale-data no"
    let after = try Self.pasted(text, "--read any").fork(applying: [], for: .seconds(2))
      .fork(applying: ProductFailure.actions("kill master"), for: .seconds(6))
    #expect(after.metrics.outcomes.recent(.seconds(3)).availability == 0)
  }

  /// The standby has every write, so a failover loses none, but it shows data that is 30s old.
  @Test func pastedReplayLag_makesReadsStale() throws {
    let text = """
       application_name | state | sync_state | flush_lag | replay_lag
       db2 | streaming | sync | 00:00:00.001021 | 00:00:29.871002
      """
    let total = try Self.pasted(text, "--read any").fork(applying: [], for: .seconds(20))
      .metrics.outcomes.total
    #expect(total.stale > total.reads / 3 && total.late == 0)
  }

  @Test(arguments: [true, false]) func hiddenMember_servesNoReads(isHidden: Bool) throws {
    let text =
      PasteSignTests.replicaSet("stateStr: 'SECONDARY'")
      + "{ host: 'db3:27017', hidden: \(isHidden), priority: 0, secondaryDelaySecs: 3600, votes: 1 }"
    let total = try Self.pasted(text, "--read nearest").fork(applying: [], for: .seconds(10))
      .metrics.outcomes.total
    #expect((total.stale > total.reads / 10) != isHidden)
  }

  @Test func readPreferenceThatIsNotModeled_isRefused() {
    #expect(throws: (any Error).self) {
      try ProductFailure.cluster("--kind mongodb --read secondary")
    }
  }
}
