import ClusterSim
import Testing

@testable import ScenarioFiles

/// A removal ends, or is refused, whatever properties the remaining members have.
@Suite struct RemovalTests {
  private static func simulation(members: String, shards: String) throws -> Simulation {
    let file = """
      cluster: {nodes: 4, members: {\(members)}, shards: \(shards)}
      storage: {engine: primary-replica}
      replication: {mode: majority, decider: masters}
      cache: {enabled: false}
      workload: {rate: 20, keys: 100, read_share: 50%}
      """
    var simulation = try Simulation(Scenario.read(Array(file.utf8), file: "s.yaml").configuration)
    simulation.run(until: .zero + .seconds(1))
    return simulation
  }

  @Test(
    arguments: ["n4: {acknowledges: false}", "n4: {promotable: false}", "n4: {lag: 1h}"],
    [Action.remove(host: "n3"), .decommission(node: "n3")])
  func unfitSuccessor_isPassedOver(_ members: String, _ action: Action) throws {
    var simulation = try Self.simulation(members: members, shards: "[[n1], [n2], [n3], [n4]]")
    try simulation.inject(action)
    simulation.run(until: .zero + .seconds(30))
    #expect(!simulation.isChanging)
    let failed = simulation.metrics.outcomes.total.failed
    simulation.run(until: .zero + .seconds(35))
    #expect(simulation.metrics.outcomes.total.failed == failed)
  }

  @Test func removalThatLeavesNoMajorityForWrites_isRefused() throws {
    var simulation = try Self.simulation(
      members: "n3: {acknowledges: false}", shards: "[[n1, n2, n3]]")
    #expect(throws: ActionError.self) { try simulation.inject(.remove(host: "n2")) }
    try simulation.inject(.remove(host: "n3"))
  }
}
