import ClusterSim
import Testing

@testable import Products
@testable import ScenarioFiles
@testable import Studies

/// Rules that the products' documentation states, for cases that no real server has recorded.
@Suite struct ProductRuleTests {
  @Test(arguments: [("sloppy", false), ("strict", true)])
  func riak_refusesWritesOnlyWithPW(_ quorum: String, _ refuses: Bool) throws {
    let riak = try ProductFailure.simulation(
      "--kind riak --nodes 3", overrides: ["storage.quorum=\(quorum)"])
    #expect(try ProductFailure.cost(riak, of: "kill n1,kill n2").isLasting == refuses)
  }

  @Test(arguments: [("etcd", "50s", false), ("etcd", "60s", true), ("consul", "60s", true)])
  func timeoutAboveTheProductsLimit_getsANote(_ kind: String, _ timeout: String, _ warns: Bool)
    throws
  {
    let cluster = try ProductFailure.cluster(
      "--kind \(kind) --nodes 3 --failover-timeout \(timeout)")
    #expect(cluster.remarksOnPaste.contains { $0.contains("can't be more than") } == warns)
  }

  @Test(arguments: [
    ("--kind cassandra --nodes 3 --replicas 2 --read quorum --write quorum", "kill n1", false),
    ("--kind cassandra --nodes 6 --read quorum --write quorum", "kill n1,kill n2", false),
    ("--kind cassandra --nodes 3 --replicas 1", "kill n1", false),
    ("--kind cassandra --nodes 6 --racks 3 --read quorum --write quorum", "outage rack1", true),
    ("--kind cockroachdb --nodes a=3,b=3,c=3", "outage a", true),
    ("--kind etcd --nodes a=1,b=1,c=1 --between 50ms", "delay n1 100ms", true),
    ("--kind postgresql-plain --nodes 2", "kill n1", false),
    ("--kind postgresql-plain --nodes 2", "kill n2", true),
    ("--kind postgresql-plain --nodes 3 --write sync", "kill n2", true),
    ("--kind postgresql-plain --nodes 3 --write sync", "kill n2,kill n3", false),
    ("--kind postgresql-plain --nodes 3 --write all", "kill n3", false),
    ("--kind postgresql --nodes 2", "kill v1", true),
    ("--kind postgresql --nodes 2", "kill v1,kill v2", false),
    ("--kind kafka --nodes 3 --min-insync 2", "kill n1", true),
    ("--kind kafka --nodes 3 --min-insync 2", "kill n1,kill n2", false),
    ("--kind kafka --nodes 3 --min-insync 3", "kill n1", false),
    ("--kind kafka --nodes 3 --min-insync 2 --write 1", "kill n1,kill n2", true),
    ("--kind kafka --nodes 3 --replicas 1 --min-insync 2", "kill v1", true),
    ("--kind kafka --nodes 3", "kill n1,kill n2", true),
    ("--kind kafka --nodes 3", "kill v1,kill v2", true),
    ("--kind kafka --nodes 3", "kill v1,kill v2,kill n1", false),
  ])
  func failure_isSurvivedOrNot(_ options: String, _ actions: String, _ recovers: Bool) throws {
    let fork = try ProductFailure.settled(ProductFailure.simulation(options), after: actions)
    #expect((fork.recoveryTime != nil) == recovers)
    #expect(fork.settlement.staysDown != recovers)
    if !options.contains("--write 1") { #expect(fork.outcome.lostWrites == 0) }
  }

  /// The follower misses writes while it is down, and is the only replica left when it returns.
  @Test(arguments: [false, true])
  func kafka_electsAnOutOfSyncReplicaOnlyIfUnclean(_ isUnclean: Bool) throws {
    let simulation = try ProductFailure.simulation(
      "--kind kafka --nodes 2 --shards n1+n2 --unclean-election \(isUnclean)"
    ).fork(applying: [.kill(host: "n2")], for: .seconds(20))
    let fork = try ProductFailure.settled(simulation, after: "kill n1,restart n2")
    #expect((fork.recoveryTime != nil) == isUnclean)
    #expect((fork.outcome.lostWrites > 0) == isUnclean)
  }

  @Test(arguments: ["postgresql --write sync", "mongodb", "kafka --min-insync 2", "redis", "mysql"])
  func restartedPrimary_servesAgain(_ product: String) throws {
    for downtime in [2.0, 40] {
      let simulation = try ProductFailure.simulation("--nodes 3 --kind \(product)")
        .fork(applying: [.kill(host: "n1")], for: .seconds(downtime))
      let fork = try ProductFailure.settled(simulation, after: "restart n1")
      #expect(try #require(fork.recoveryTime) < .seconds(3), "after \(downtime)s")
    }
  }

  @Test func outcome_isTheShareThatNeverRecovers() throws {
    var study = RiskStudy(
      try ProductFailure.simulation("--nodes a=3,b=3"), actions: [.gray(host: "n1")],
      for: .seconds(5))
    try study.measure(Work())
    #expect(study.risks[0].cost?.effect.contains(/^\d\d?% fail from then on$/) == true)
    study = RiskStudy(
      try ProductFailure.simulation("--kind mysql --nodes a=1,b=1"),
      actions: [.partition(.dataCenter(location: "a"))], for: .seconds(5))
    try study.measure(Work())
    #expect(
      study.risks[0].cost?.effect.contains(/^[45]\d% fail from then on, after a wait$/) == true)
    #expect(study.risks[0].cost?.settlement.recoveryTimes == [.zero, nil])
  }

  @Test(arguments: [
    ("--kind cassandra --nodes 3 --read all --write one", "kill n1", "100% of reads"),
    ("--kind cassandra --nodes a=3,b=3 --read local_quorum", "outage a", "[45][0-9]%"),
    ("--kind mysql --nodes 2", "kill n1", "100%"),
  ])
  func outcome_saysWhatIsDown(_ options: String, _ actions: String, _ outcome: String) throws {
    let cost = try ProductFailure.cost(ProductFailure.simulation(options), of: actions)
    #expect(try cost.effect.wholeMatch(of: Regex("\(outcome) fail( or wait)? from then on")) != nil)
  }

  /// The reads of the dead brokers' partitions return once the last broker leads them.
  @Test func kafka_belowItsMinimum_servesOnlyReads() throws {
    let simulation = try ProductFailure.simulation("--kind kafka --nodes 3 --min-insync 2")
    let effect = try ProductFailure.cost(simulation, of: "kill n1,kill n2").effect
    let pattern =
      /% of reads [a-z ]+ [\d.]+s, and 100% of writes still (fail|wait)/
    #expect(effect.contains(pattern), "\(effect)")
  }

  @Test func dataCenterWithoutReplicas_failsLocalReadsWhileHealthy() throws {
    let simulation = try ProductFailure.simulation("--nodes a=3,b=3 --replicas a=0,b=3")
    #expect(simulation.metrics.outcomes.totals.map(\.availability) == [0, 1])
  }

  @Test(arguments: Product.all.map(\.id))
  func healthyCluster_failsNoRequestAndLeavesNoNodeEmpty(_ id: String) throws {
    let simulation = try ProductFailure.simulation(
      "--kind \(id) --nodes a=3,b=3,c=3 --between 200ms")
    #expect(simulation.metrics.outcomes.total.availability == 1)
    #expect(simulation.storageViews.allSatisfy { $0.keys > 0 })
  }

  @Test func fewShards_areSpreadOverAllNodes() throws {
    let simulation = try ProductFailure.simulation("--kind kafka --nodes 6 --replicas 2 --shards 3")
    #expect(simulation.storageViews.allSatisfy { $0.keys > 0 })
  }

  @Test func redisCluster_putsEachReplicaInAnotherDataCenter() throws {
    let cluster = try ProductFailure.cluster("--kind redis-cluster --nodes a=2,b=2,c=2")
    #expect(cluster.shards == [[0, 3], [2, 5], [4, 1]])
  }

  @Test func shardsAndVoters_surviveARecording() throws {
    let configuration = try ProductFailure.cluster(
      "--kind kafka --nodes a=3 --voters b=1 --shards n2+n1,n3"
    )
    .scenario().configuration
    let text = try RecordingText.text(configuration, Recording(), end: .second(1))
    #expect(try Scenario.read(Array(text.utf8), file: "recording").configuration == configuration)
  }

  @Test func levelThatTheProductLacks_runsWithANote() throws {
    for options in [
      "--kind redis --write sync", "--kind riak --read each_quorum", "--kind mongo --read majority",
    ] {
      let cluster = try ProductFailure.cluster(options)
      let remarks = cluster.notes.filter { $0.question == nil && !$0.isRoutine }
      #expect(remarks.count == 1 && cluster.file.contains("has no"), "\(options)")
      _ = try cluster.simulation()
    }
    #expect(try ProductFailure.cluster("--kind mongo --nodes 2 --voters 1").write.id == "1")
    #expect(try ProductFailure.cluster("--kind mongo --nodes 4 --voters 1").write.id == "majority")
  }
}
