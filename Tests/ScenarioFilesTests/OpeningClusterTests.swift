import ClusterSim
import ScenarioFiles
import Testing

/// Tests the effect of the dashboard's actions on the default cluster.
struct OpeningClusterTests {
  private func cluster(_ overrides: [String] = []) throws -> Simulation {
    let scenario = try #require(try Catalog.builtIn("default")).applying(overrides: overrides)
    var sim = try Simulation(scenario.configuration)
    sim.run(until: .zero + .seconds(20))
    return sim
  }

  /// The share of requests that succeed during the next `seconds`.
  private func availability(_ sim: inout Simulation, seconds: Double) -> Double {
    let before = sim.metrics.total
    sim.run(until: sim.now + .seconds(seconds))
    let after = sim.metrics.total
    let failed = after.fail + after.info - before.fail - before.info
    return 1 - Double(failed) / Double(after.operations - before.operations)
  }

  @Test func healthy_everyRequestSucceeds() throws {
    var sim = try cluster()
    let share = availability(&sim, seconds: 20)
    #expect(share > 0.999)
  }

  @Test(arguments: [
    (Action.burst(factor: 5, length: .seconds(10)), 0.8),
    (.hotKey(share: 0.5, length: .seconds(10)), 0.95),
  ])
  func load_lowersAvailability(action: Action, maxAvailability: Double) throws {
    var sim = try cluster()
    try sim.inject(action)
    let share = availability(&sim, seconds: 2)
    #expect(share < maxAvailability, "\(action.text): \(share)")
    sim.run(until: sim.now + .seconds(15))
    let later = availability(&sim, seconds: 5)
    #expect(later > 0.99, "\(action.text): \(later) afterwards")
  }

  /// How many requests fail depends on which nodes hold the hottest keys, and so on the tokens.
  @Test(arguments: [(3, 0.9995), (64, 0.995)])
  func coldCache_lowersAvailability(tokens: Int, maxAvailability: Double) throws {
    var sim = try cluster(["ring.vnodes=\(tokens)"])
    try sim.inject(.coldCache(location: nil))
    let share = availability(&sim, seconds: 2)
    #expect(share < maxAvailability, "\(share)")
    sim.run(until: sim.now + .seconds(15))
    let later = availability(&sim, seconds: 5)
    #expect(later > 0.99, "\(later) afterwards")
  }

  /// Nodes serve requests as soon as they see each other again, however long the partition lasted.
  /// The fault counts as recovered only once the replicas have converged.
  @Test(arguments: [4, 8, 12] as [Double])
  func healedPartition_servesWithinASecond_andRecoversWhenReplicasConverge(length: Double) throws {
    var sim = try cluster()
    try sim.inject(.partition(.halves))
    sim.run(until: sim.now + .seconds(length))
    try sim.inject(.heal(fault: nil))
    while !sim.membershipsAgree { sim.run(until: sim.now + .milliseconds(50)) }
    sim.run(until: sim.now + .seconds(1))
    let share = availability(&sim, seconds: 3)
    #expect(share > 0.95, "\(share)")
    while sim.faults[0].recovered == nil, sim.now < .zero + .seconds(80) {
      sim.run(until: sim.now + .milliseconds(50))
    }
    let (recovered, differing) = (sim.faults[0].recovered, sim.divergentKeys())
    #expect(recovered != nil && differing < 5, "\(differing) keys differ")
  }

  @Test func simultaneousSettings_shareOnePhase() throws {
    var sim = try cluster()
    try sim.inject(.set(path: "storage.r", value: "1"))
    try sim.inject(.set(path: "storage.w", value: "1"))
    sim.run(until: sim.now + .seconds(1))
    let labels = sim.metrics.phases.map(\.label)
    #expect(labels == ["before", "storage.r 1, storage.w 1"])
  }

  /// Emptying the caches is a fault that ends by itself, or at once if it is healed.
  @Test func coldCache_isAFault() throws {
    var sim = try cluster()
    let held = sim.cache(0).objects
    try sim.inject(.coldCache(location: nil))
    let empty = sim.cache(0).objects
    let number = try #require(sim.activeFaultTimelines.first?.number)
    var healed = sim
    try healed.inject(.heal(fault: number))
    let refilled = healed.cache(0).objects
    #expect(empty == 0 && refilled == held && healed.activeFaultTimelines.isEmpty)
    sim.run(until: sim.now + .seconds(31))
    #expect(sim.activeFaultTimelines.isEmpty)
  }

  @Test func heal_endsAnOutage() throws {
    var sim = try cluster()
    try sim.inject(.outage(location: "west"))
    sim.run(until: sim.now + .seconds(1))
    try sim.inject(.heal(fault: nil))
    let down = sim.storageNodes.count { sim.host($0).state != .up }
    #expect(down == 0)
  }
}
