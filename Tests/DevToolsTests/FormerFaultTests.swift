import Platform
import ScenarioFiles
import Testing

@testable import ClusterSim

/// Cases whose right result is known exactly, which is more than the swarm checks.
@Suite struct FormerFaultTests {
  private func scenario(_ name: String, _ overrides: [String] = []) throws -> Scenario {
    try Scenario.load(path: FileSystem.folder(of: #filePath) + "/Cases/\(name).yaml")
      .applying(overrides: overrides)
  }

  private func run(_ name: String) throws -> Simulation {
    let scenario = try scenario(name)
    var simulation = try Simulation(scenario.configuration)
    simulation.run(until: .zero + scenario.duration)
    return simulation
  }

  /// Alice writes 1, and bob 2.
  @Test func lateAttempt_overwritesAWriteThatWasRetriedItself() throws {
    let simulation = try run("late-attempt-over-a-retried-write")
    let lost = simulation.lostWrites
    #expect(lost.count == 1 && lost.count(.repeated) == 1 && simulation.areLostWritesSettled)
    #expect(lost.latest.map(\.value) == [2] && lost.latest.map(\.winner) == [1])
  }

  /// Three nodes without traffic, and a write of key 0 whose first attempt takes until 6s to arrive.
  private func clusterWithLateAttempt(_ engine: String) throws -> Simulation {
    var settings = Settings()
    for (path, value) in [
      ("storage.engine", engine), ("storage.shards", "1"), ("cache.enabled", "false"),
      ("workload.rate", "0"), ("workload.keys", "1"), ("workload.read_share", "0%"),
      ("client.retries", "1"), ("client.attempt_timeout", "100ms"), ("network.transport", "udp"),
    ] { try settings.set(path, to: value) }
    var simulation = try Simulation(
      ClusterConfiguration(
        name: "test", seed: 1, locations: [.init(name: "east")],
        nodes: (1...3).map { .init(name: "n\($0)", location: "east") }, settings: settings))
    simulation.run(until: .second(2))
    for node in 1...3 { try simulation.inject(.delay(host: "n\(node)", by: .seconds(4))) }
    simulation.state.beginOperation(.write, key: 0)
    try simulation.inject(.heal(fault: nil))
    return simulation
  }

  /// The retry of write 1 succeeds, and then the later writes do. Each of those replaces the one before, so
  /// only the last is lost. Raft remembers write 1, and doesn't apply it again.
  @Test(arguments: ["leaderless", "primary-replica", "multi-primary", "raft"], 0...3)
  func lateAttempt_losesOnlyTheLastWrite(_ engine: String, later: Int) throws {
    var simulation = try clusterWithLateAttempt(engine)
    for _ in 0..<later {
      simulation.run(until: simulation.now + .milliseconds(400))
      try simulation.inject(.write(key: simulation.keyName(0), via: "n1"))
    }
    simulation.run(until: .second(10))
    try #require(simulation.metrics.total.ok == 1 + later && simulation.metrics.total.retries == 1)
    let isLost = later > 0 && engine != "raft"
    #expect(simulation.lostWrites.latest.map(\.value) == (isLost ? [UInt64(1 + later)] : []))
    #expect(simulation.areLostWritesSettled)
  }

  @Test func lateAttempt_thatRaftHasForgotten_losesTheLastWrite() throws {
    var simulation = try clusterWithLateAttempt("raft")
    simulation.run(until: simulation.now + .milliseconds(400))
    try simulation.inject(.set(path: "workload.rate", value: "1000"))
    simulation.run(until: .second(5))
    try simulation.inject(.set(path: "workload.rate", value: "0"))
    simulation.run(until: simulation.now + .milliseconds(500))
    try simulation.inject(.write(key: simulation.keyName(0), via: "n1"))
    simulation.run(until: .second(10))
    let writes = simulation.metrics.total.ok
    try #require(writes > RaftWrites.window && writes == simulation.metrics.total.begun)
    let lost = simulation.lostWrites
    #expect(lost.latest.map(\.value) == [UInt64(writes)] && lost.latest.map(\.winner) == [1])
    #expect(lost.count(.repeated) == 1 && simulation.areLostWritesSettled)
  }

  /// All disks are wiped at 5s, and the first attempts arrive from 6s on. A group with primaries refuses
  /// those that arrive before it serves again.
  @Test(arguments: [
    ("storage.engine=leaderless", 176), ("storage.versions=vector", 176),
    ("storage.engine=raft", 176), ("storage.engine=multi-primary", 50),
    ("storage.engine=primary-replica", 81),
  ])
  func writesThatComeBack_areNotLost_howeverManyTheyAre(_ setting: String, back: Int) throws {
    let scenario = try scenario("writes-come-back", [setting])
    var simulation = try Simulation(scenario.configuration)
    simulation.run(until: .zero + .seconds(5.9))
    #expect(simulation.metrics.total.ok == 176 && simulation.lostWrites.count == 176)
    simulation.run(until: .zero + scenario.duration)
    let lost = simulation.lostWrites
    var stored: Set<UInt64> = []
    simulation.state.visitCopies(in: .disks) { stored.insert($1.value) }
    #expect(stored.subtracting([0]).count == back && lost.count == 176 - back)
    #expect(lost.isExact && simulation.areLostWritesSettled)
  }

  /// Alice writes 1, bob 2 and carol 3. Alice's late attempt arrives at 6s, after carol's write or before it.
  @Test(arguments: [5.0, 6.5])
  func retryOnADeposedPrimary_losesAWrite_ifThatPrimaryReturns(_ time: Double) throws {
    var configuration = try scenario("retry-on-a-deposed-primary").configuration
    let carol = try #require(configuration.actions.firstIndex { $0.at == .second(5) })
    configuration.actions[carol].at = .zero + .seconds(time)
    var simulation = try Simulation(configuration)
    simulation.run(until: .zero + .seconds(6.9))
    #expect(simulation.lostWrites.count == 0)
    simulation.run(until: .second(20))
    let lost = simulation.lostWrites
    #expect(
      lost.latest.map(\.value) == [2, 3] && lost.latest.map(\.cause) == [.repeated, .failover])
    #expect(lost.count == 2 && simulation.areLostWritesSettled)
  }

  @Test func unsyncedWritesInShipment_areLostToTheOutage() throws {
    let simulation = try run("unsynced-writes-in-shipment")
    let lost = simulation.lostWrites
    // A write counts once, however many nodes lose a copy of it.
    #expect(lost.count == 10 && lost.count(.unsynced) == 10 && simulation.unsyncedWritesLost == 22)
  }

  @Test func conflictsAmongRetries_keepTheirCauses() throws {
    let simulation = try run("conflicts-among-retries")
    let lost = simulation.lostWrites
    #expect([.conflict, .repeated, .message].map(lost.count) == [18, 7, 2] && lost.count == 27)
    #expect(simulation.multiPrimaryMetrics?.conflicts == 22)
  }

  @Test func electionTimeoutsWithinOneTick_getTheWarningForEqualOnes() throws {
    func warnings(_ overrides: String...) throws -> Int {
      try scenario("one-election-tick", overrides).configuration.warnings
        .count { $0.text.hasSuffix("rarely elect a leader") }
    }
    #expect(try warnings() == 1)
    #expect(try warnings("raft.election_max=150ms") == 1)
    #expect(try warnings("raft.election_max=200ms") == 0)
    #expect(try warnings("raft.ticks=false") == 0)
  }

  /// Bob's write is the only one that doesn't wait in the queue, and the last of the run.
  @Test func writePastTheQueue_isLostToAnOlderOne() throws {
    let simulation = try run("write-past-the-queue")
    let lost = simulation.lostWrites
    #expect(lost.count == 1 && lost.count(.repeated) == 1)
    #expect(lost.latest.map(\.value) == [simulation.clients.nextWrite])
  }

  @Test func writeWhoseOnlyCopyIsHeld_isInDoubtUntilItArrives() throws {
    var simulation = try run("held-last-copy")
    #expect(simulation.lostWrites.count == 0 && !simulation.areLostWritesSettled)
    try simulation.inject(.release)
    simulation.run(until: simulation.now + .seconds(1))
    #expect(simulation.lostWrites.count == 0 && simulation.areLostWritesSettled)
  }

  /// Write 2 is destroyed at once. Write 1 is in doubt until its held copy meets a dead node.
  @Test func earlierWriteWhoseOnlyCopyIsHeld_isLostWithThatCopy() throws {
    var simulation = try run("held-copy-of-an-earlier-write")
    #expect(simulation.lostWrites.latest.map(\.value) == [2] && !simulation.areLostWritesSettled)
    try simulation.inject(.kill(host: "n3"))
    try simulation.inject(.release)
    simulation.run(until: simulation.now + .seconds(1))
    #expect(simulation.lostWrites.latest.map(\.value) == [2, 1] && simulation.areLostWritesSettled)
  }

  @Test(arguments: [("removed-group-changes-members", 2), ("removed-group-needs-a-replica", 4)])
  func groupThatIsBeingRemoved_handsOverItsShards(_ name: String, groups: Int) throws {
    var simulation = try run(name)
    #expect(simulation.groups.servers.groups.count == groups && !simulation.isChanging)
    let before = simulation.metrics.total
    simulation.run(until: simulation.now + .seconds(20))
    let period = simulation.metrics.total.since(before)
    #expect(period.operations > 100 && period.ok == period.operations)
    #expect(simulation.lostWrites.count == 0)
  }

  @Test func slowReplica_returnsToTheInSyncSet() throws {
    var simulation = try run("slow-replica-returns")
    let engine = try #require(simulation.groups.engine as? PrimaryReplicaEngine)
    #expect(engine.voterState?.inSync.map(\.count) == [3])
    let before = simulation.metrics.total
    simulation.run(until: simulation.now + .seconds(20))
    let total = simulation.metrics.total
    #expect(total.since(before).writeLatency.count > 40 && total.operations - total.ok == 0)
  }

  /// The west had one replica of each key, and gets two empty ones. The east drops one of its three.
  @Test func cleanup_leavesNewReplicasEmpty() throws {
    let simulation = try run("empty-replicas-stay-empty")
    let keys = simulation.storageNodes.map { simulation.world.hosts[$0.index].store.count }
    #expect(keys.prefix(3).reduce(0, +) == 2000 && keys.suffix(3).reduce(0, +) == 1000)
    #expect(simulation.hintsStored == 0)
  }

  @Test func timeoutsOfADistantService_areBlamedOnDistance() throws {
    let total = try run("service-beyond-its-timeout").metrics.total
    #expect(total.operations - total.ok == 479 && total.count(of: .distance) == 479)
  }
}
