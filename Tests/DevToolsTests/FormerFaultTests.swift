import Platform
import ScenarioFiles
import Testing

@testable import ClusterSim

/// Cases whose right result is known exactly, which is more than the swarm checks.
@Suite struct FormerFaultTests {
  private func run(_ name: String) throws -> Simulation {
    let scenario = try Scenario.load(path: FileSystem.folder(of: #filePath) + "/Cases/\(name).yaml")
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

  /// The first attempt of write 1 is delayed until its retry and the later writes have succeeded.
  /// Each of those replaces the one before, so only the last is lost.
  @Test(arguments: ["leaderless", "primary-replica", "multi-primary"], 0...3)
  func lateAttempt_losesOnlyTheLastWrite(_ engine: String, later: Int) throws {
    var settings = Settings()
    for (path, value) in [
      ("storage.engine", engine), ("storage.shards", "1"), ("cache.enabled", "false"),
      ("workload.rate", "0"), ("client.retries", "1"), ("client.attempt_timeout", "100ms"),
      ("network.transport", "udp"),
    ] { try settings.set(path, to: value) }
    var simulation = try Simulation(
      ClusterConfiguration(
        name: "test", seed: 1, locations: [.init(name: "east")],
        nodes: (1...3).map { .init(name: "n\($0)", location: "east") }, settings: settings))
    simulation.run(until: .second(2))
    for node in 1...3 { try simulation.inject(.delay(host: "n\(node)", by: .seconds(2))) }
    simulation.state.beginOperation(.write, key: 0)
    try simulation.inject(.heal(fault: nil))
    for _ in 0..<later {
      simulation.run(until: simulation.now + .milliseconds(400))
      try simulation.inject(.write(key: simulation.keyName(0), via: "n1"))
    }
    simulation.run(until: .second(8))
    try #require(simulation.metrics.total.ok == 1 + later && simulation.metrics.total.retries == 1)
    #expect(simulation.lostWrites.latest.map(\.value) == (later == 0 ? [] : [UInt64(1 + later)]))
    #expect(simulation.areLostWritesSettled)
  }

  @Test func writeWhoseOnlyCopyIsHeld_isInDoubtUntilItArrives() throws {
    var simulation = try run("held-last-copy")
    #expect(simulation.lostWrites.count == 0 && !simulation.areLostWritesSettled)
    try simulation.inject(.release)
    simulation.run(until: simulation.now + .seconds(1))
    #expect(simulation.lostWrites.count == 0 && simulation.areLostWritesSettled)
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
    let before = simulation.metrics.total
    simulation.run(until: simulation.now + .seconds(20))
    let period = simulation.metrics.total.since(before)
    #expect(period.writeLatency.count > 40 && period.ok == period.operations)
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
