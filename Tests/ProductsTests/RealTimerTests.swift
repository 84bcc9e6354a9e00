import Testing

@testable import ClusterSim
@testable import Products
@testable import ScenarioFiles

/// Compares timers with what was measured on real servers, on one machine.
@Suite struct RealTimerTests {
  private func inject(_ actions: String, into run: inout Simulation, at second: Int) throws {
    run.run(until: .second(second))
    for action in try ProductFailure.actions(actions) { try run.inject(action) }
  }

  /// At 712 and 628 writes a second, MySQL 9.6 resumed 3.0s and 3.6s after its replica returned.
  @Test func semiSync_resumesUnderLoad() throws {
    let scenario = try ProductFailure.cluster("--kind mysql --nodes 2 --write semi-sync").scenario()
      .applying(overrides: ["workload.rate=3500", "workload.read_share=80%"])
    var run = try Simulation(scenario.configuration)
    func isAsynchronous() -> Bool { !run.state.groups.primaryReplica!.nodes[0].waitsForReplicas }
    try inject("kill n2", into: &run, at: 1)
    try inject("restart n2", into: &run, at: 16)
    #expect(isAsynchronous())
    run.run(until: .second(16) + .milliseconds(3600 * 5 / 4))
    #expect(!isAsynchronous())
    try inject("kill n1", into: &run, at: 22)
    try inject("promote n2", into: &run, at: 23)
    run.run(until: .second(25))
    #expect(run.lostWrites.count == 0)
  }

  /// Without its followers, the leader of Consul 1.7.3 stepped down after 2.4s to 2.5s. The simulated one
  /// checks at each heartbeat.
  @Test(arguments: [("", 1.0), (" --failover-timeout 1s", 0.2)])
  func consulLeader_stepsDownBeforeAnotherIsElected(options: String, scale: Double) throws {
    var run = try ProductFailure.simulation("--kind consul --nodes 3" + options)
    try inject("partition peers n1", into: &run, at: 5)
    run.run(until: .second(40))
    let end = try #require(run.leaderships[0].until)
    #expect((2.4 * scale...3.05 * scale).contains((end - .second(5)).seconds))
    #expect(try #require(run.leaderships.dropFirst().first).from > end)
  }

  @Test func leader_withoutATimerOfItsOwn_stepsDownAfterTheLongestElectionTimeout() throws {
    var run = try ProductFailure.simulation(
      "--kind consul --nodes 3", overrides: ["raft.step_down=0s"])
    try inject("partition peers n1", into: &run, at: 5)
    run.run(until: .second(40))
    #expect((16.9...17.55).contains((try #require(run.leaderships[0].until) - .second(5)).seconds))
  }
}
