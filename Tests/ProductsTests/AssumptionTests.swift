import ClusterSim
import Studies
import Testing

@testable import Products
@testable import ScenarioFiles

/// What a user pastes and answers reaches the verdict, and so does what had to be assumed.
@Suite struct AssumptionTests {
  /// Returns the output of `kafka-topics --describe` for partitions written as `replicas/isr`.
  private static func topic(_ name: String, minInSync: Int, _ partitions: String...) -> String {
    "Topic: \(name)\tPartitionCount: \(partitions.count)\tConfigs: min.insync.replicas=\(minInSync)\n"
      + partitions.enumerated().map { number, text in
        let lists = text.split(separator: "/")
        return "\tTopic: \(name)\tPartition: \(number)\tLeader: \(lists.last!.prefix { $0 != "," })"
          + "\tReplicas: \(lists[0])\tIsr: \(lists.last!)\n"
      }.joined()
  }

  /// The scenario with few requests, and the measured failure.
  private static func measure(_ cluster: UserCluster, _ failure: String) throws -> (Scenario, Risk)
  {
    let scenario = try cluster.scenario().applying(overrides: [
      "workload.rate=40", "workload.keys=100",
    ])
    var simulation = try Simulation(scenario.configuration)
    simulation.run(until: .second(2))
    let actions = try failure.split(separator: ",").map {
      try ActionGrammar.parse(String($0), names: ActionNames(of: simulation))
    }
    var study = RiskStudy(simulation, simultaneous: actions, for: .seconds(2))
    try study.measure(Work())
    return (scenario, study.risks[0])
  }

  private static func recovers(_ cluster: UserCluster, from failure: String) throws -> Bool {
    try #require(measure(cluster, failure).1.cost).recoveryTime != nil
  }

  private static func reversals(_ cluster: UserCluster, _ failure: String) throws -> [String] {
    let (scenario, risk) = try measure(cluster, failure)
    let study = AssumptionStudy(scenario, risks: [risk], at: .second(2), for: .seconds(2))
    return try study.reversals(Work()).map(\.text)
  }

  @Test func brokerThatIsOutOfSync_doesNotCountForWrites() throws {
    let cluster = try UserCluster(pasting: Self.topic("a", minInSync: 2, "0,1,2/0,1", "1,2,0/1,0"))
    #expect(cluster.nodeNames == ["n0", "n1", "n2"] && cluster.replicationFactor == 3)
    #expect(try !Self.recovers(cluster, from: "kill broker 0"))
    #expect(try Self.recovers(cluster, from: "kill n2"))
  }

  @Test func weakestTopic_isSimulatedAndNamed() throws {
    let cluster = try UserCluster(
      pasting: Self.topic("audit", minInSync: 2, "1,2,3") + Self.topic("logs", minInSync: 1, "1,2")
        + Self.topic("orders", minInSync: 2, "2,3,1/2,3"))
    #expect(
      cluster.shards == [[1, 2, 0]] && cluster.remarksOnPaste[0].contains("simulated: orders"))
  }

  @Test func ofTooManyPartitions_theWeakestIsKept() throws {
    let rows = (0..<100).map {
      "Topic: a Partition: \($0) Leader: 1 Replicas: 1,2,3 Isr: 1\($0 == 99 ? "" : ",2,3")\n"
    }
    let nodes = try UserCluster(pasting: rows.joined()).layout.nodes
    #expect(nodes.map(\.properties.shards) == [[], [64], [64]])
  }

  @Test func partitionWithoutALeader_hasItsLastReplicaDown() throws {
    let text = Self.topic("a", minInSync: 1, "1,2/1", "2,1/2").replacing(
      "Leader: 2", with: "Leader: none")
    #expect(
      try UserCluster(pasting: text).scenario().configuration.actions.map(\.action.text) == [
        "kill n2"
      ])
  }

  @Test func wrappedListOfInSyncReplicas_isReadWhole() throws {
    let row = "Topic: orders Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3"
    for width in 50..<row.count {
      let wrapped = "\(row.prefix(width))\n\(row.dropFirst(width))"
      let nodes = try UserCluster(pasting: wrapped).layout.nodes
      #expect(nodes.map(\.properties.isOrdinary) == [true, true, true], "\(wrapped)")
    }
  }

  @Test func assumedRacks_areTriedTheOtherWay_andNamedOnesAreNotAssumed() throws {
    var cluster = try UserCluster(pasting: Self.topic("a", minInSync: 2, "1,2,3", "4,5,6"))
    try cluster.apply(voters: "3")
    try cluster.apply(write: "all")
    var named = cluster
    try cluster.apply(racks: "3")
    let reversals = try Self.reversals(cluster, "outage rack1")
    #expect(
      reversals.count == 1 && reversals[0].hasPrefix("assuming round-robin racks"), "\(reversals)")
    try named.apply(racks: "1+2,3+4,5+6")
    #expect(try !Self.recovers(named, from: "outage rack1"))
    #expect(!named.file.contains(Assumption.racks.setting))
    #expect(throws: AnswerError("n6 is missing; list every node once")) {
      try named.apply(racks: "1+2,3+4+5")
    }
  }

  @Test func assumedVoters_areTriedOnTheDataNodes() throws {
    let reversals = try Self.reversals(
      ProductFailure.cluster("--kind kafka --nodes 2 --min-insync 1"), "kill n1")
    #expect(
      reversals.count == 1 && reversals[0].hasPrefix("assuming dedicated voters"), "\(reversals)")
    let answered = try ProductFailure.cluster("--kind kafka --nodes 2 --min-insync 1 --voters 3")
    #expect(try Self.reversals(answered, "kill n1") == [])
  }

  /// As on the dashboard, where the scenario describes the present cluster, but not its past.
  @Test func assumedLackOfRewind_isTriedOnTheClusterThatHasDiverged() throws {
    var scenario = try ProductFailure.scenario(
      "--kind postgresql --nodes 2", overrides: ["replication.ship_delay=500ms"])
    let origin = try Simulation(scenario.configuration).fork(applying: [], for: .seconds(5))
      .fork(applying: [.kill(host: "n1")], for: .seconds(30))
      .fork(applying: [.restart(host: "n1")], for: .seconds(30))
    scenario.configuration = origin.presentConfiguration()
    var study = FailureStudy(
      RiskStudy(origin, actions: [.kill(host: "n2")]), on: origin, of: scenario, hasHistory: true)
    try study.measure(Work())
    #expect(try study.reversals(Work()).map(\.assuming) == ["use_pg_rewind is off"])
  }

  @Test func reversals_areTheSame_onOneThreadAndOnFour() throws {
    let scenario = try ProductFailure.scenario(
      "--kind postgresql --nodes 2 --write sync", overrides: ["workload.rate=40"])
    var study = FailureStudy(try Simulation(scenario.configuration), of: scenario)
    try study.measure(Work())
    let (one, four) = (try study.reversals(Work(threads: 1)), try study.reversals(Work(threads: 4)))
    #expect(one.count > 1 && one == four)
  }

  /// Each note holds in the file as it is written, and only a change of its own setting ends it.
  @Test(arguments: Product.all.map(\.id))
  func assumption_lastsUntilItsSettingChanges(_ id: String) throws {
    let scenario = try ProductFailure.cluster("--kind \(id)").scenario()
    #expect(scenario.currentAssumptions == scenario.assumptions)
    let changed = try scenario.applying(overrides: ["network.between=99ms"])
    let gone = scenario.assumptions.filter { !changed.currentAssumptions.contains($0) }
    #expect(gone.map(\.setting) == ["network.between"])
  }

  @Test func pastedNodes_arePlacedInOrderOrByName_andKeepTheirLeader() throws {
    let pasted = try UserCluster(pasting: PastedClusterTests.text("mongodb-arbiter"))
    for (option, expected) in [
      ("a=1,b=1", "db1 a, db2 b"), ("a=db2,b=db1", "db2 a, db1 b"), ("a=1,b=1,c=1", "db1 a, db2 b"),
      ("a=2,b=2", "db1 a, db2 a, n3 b, n4 b"),
    ] {
      var cluster = pasted
      try cluster.apply(nodes: option)
      let configuration = try cluster.scenario().configuration
      #expect(
        configuration.nodes.map { "\($0.name) \($0.location)" }.joined(separator: ", ") == expected)
      #expect(configuration.shards.first?.first == "db2" && cluster.voterCount == 1, "\(option)")
      #expect(cluster.voters[0].name == (option.contains("c=") ? "c" : "a"))
      #expect(
        cluster.remarksOnPaste.contains { $0.contains("lists 2 nodes") } == (option == "a=2,b=2"))
    }
  }

  @Test func pastedNode_answersToItsNumberAndAddress_alsoInARecording() throws {
    let configuration = try UserCluster(pasting: PastedClusterTests.text("mongodb-arbiter"))
      .scenario().configuration
    for word in ["db2", "n1", "db2.example", "db2.example:27017"] {
      let action = try ActionGrammar.parse("kill \(word)", names: ActionNames(of: configuration))
      #expect(action == .kill(host: "db2"))
    }
    let recording = try RecordingText.text(configuration, Recording(), end: .zero)
    #expect(try Scenario.read(Array(recording.utf8), file: "r").configuration == configuration)
  }

  @Test func optionThatContradictsThePaste_winsWithANote() throws {
    var cluster = try UserCluster(pasting: Self.topic("a", minInSync: 2, "1,2,3"))
    try cluster.apply(replicas: "3")
    try cluster.apply(minInSync: "1")
    #expect(try cluster.scenario().configuration.settings.replication.minInSync == 1)
    #expect(
      cluster.remarksOnPaste == [
        "The pasted output has min.insync.replicas 2, but 1 was given and is used."
      ])
  }

  /// The documented default gives the product's own settings, and a shorter timer a shorter lease.
  @Test(arguments: Product.all.filter { $0.timeout != nil }.map(\.id))
  func failoverTimeout_movesTheProductsTimers(_ id: String) throws {
    var cluster = try ProductFailure.cluster("--kind \(id) --nodes 6")
    let (timer, usual) = (cluster.product.timeout!, try cluster.scenario().configuration.settings)
    try cluster.apply(timeout: timer.defaultValue.description)
    #expect(try cluster.scenario().configuration.settings == usual)
    #expect(try !cluster.scenario().assumptions.contains { $0.setting == timer.path })
    try cluster.apply(timeout: "4s")
    let settings = try cluster.scenario().configuration.settings
    let lease =
      cluster.product.engine == .raft ? settings.raft.electionMin : settings.replication.lease
    // Patroni raises its ttl to 20s, and then renews the lease every second.
    #expect((id == "postgresql" ? 19.5...19.5 : 2...5).contains(lease.seconds), "\(lease)")
    #expect(
      !settings.replication.fencing || settings.replication.stepDown <= settings.replication.lease)
  }

  @Test(arguments: [
    (
      "sentinel monitor a 10.0.0.1 6379 2\nsentinel down-after-milliseconds a 5000", "redis",
      "--failover-timeout 5000ms"
    ),
    (
      "process.roles=broker\n#min.insync.replicas=1\nmin.insync.replicas=2", "kafka",
      "--min-insync 2"
    ),
    ("bootstrap:\n  dcs:\n    ttl: 20\n    loop_wait: 5", "postgresql", "--failover-timeout 20s"),
    ("scyllaImage:\n  tag: 6\ndatacenter: east\nracks:\n- name: a", "scylladb", "Helm"),
    ("NAME READY STATUS RESTARTS\nkafka-0 1/1 Running 0", "kafka", "kubectl"),
    (
      "M: \(String(repeating: "a", count: 40)) 10.0.0.1:6379\n slots:[0-5460] (5461 slots) master",
      "redis-cluster", "--cluster check"
    ),
    ("| wsrep_cluster_size | 3 |", "etcd", "--nodes 3"),
  ])
  func otherText_isNamedWithItsOptions(_ text: String, _ product: String, _ words: String) {
    let error = #expect(throws: PasteError.self) { try PastedCluster.read(text) }
    #expect(error?.product == product && error?.message.contains(words) == true, "\(error as Any)")
  }
}
