import Testing

@testable import ClusterSim

/// The cost of simulating a cluster stays constant over time, and is bounded.
struct SteadyWorkTests {
  /// A timer that was replaced by an earlier one must not arm another when its own time comes.
  @Test(arguments: Settings.Engine.allCases)
  func fifthMinute_takesAsManyEventsAsTheFirst(engine: Settings.Engine) throws {
    var sim = try Clusters.two(
      east: 3, west: 2, [("storage.engine", engine.rawValue), ("workload.rate", "20")])
    func events(inMinute _: Int) -> Int {
      let before = sim.eventsProcessed
      sim.run(seconds: 60)
      return sim.eventsProcessed - before
    }
    let minutes = (1...5).map(events)
    #expect(abs(minutes[4] - minutes[0]) < minutes[0] / 20, "\(minutes)")
  }

  @Test func baselineThatLagsByMinutes_measuresTheSameCost() throws {
    let costs = try [1, 200].map { lag in
      var sim = try Clusters.local(nodes: 3, ["workload.rate": "20", "storage.w": "3"])
      var counterfactuals = Counterfactuals()
      try counterfactuals.inject(.kill(host: "n1"), &sim)
      for second in stride(from: lag, through: 200, by: lag) {
        _ = counterfactuals.run(&sim, until: .second(second))
        while counterfactuals.isBehind { _ = counterfactuals.advance(sim) }
      }
      // A cost leaves out the last second.
      let latest = sim.metrics.outcomes.outcomes(in: 199 * 8..<201 * 8)
      #expect(counterfactuals.costs[0].actual.failed == sim.loss.failed - latest.failed)
      #expect(sim.loss.failed > 100 && counterfactuals.costs[0].period == 0..<199 * 8)
      return "\(counterfactuals.costs)"
    }
    #expect(costs[0] == costs[1])
  }

  @Test func farTooManyRequests_stopTheRun_andSayWhatToChange() throws {
    var sim = try Clusters.two(east: 2, west: 1, [("workload.rate", "100000")])
    sim.state.maxInFlight = 500
    sim.run(seconds: 2)
    let overload = sim.overload ?? ""
    #expect(overload.contains("lower workload.rate"))
    // The simulation stays stopped, but its clock still reaches the requested time.
    let events = sim.eventsProcessed
    sim.run(seconds: 1)
    let (after, now) = (sim.eventsProcessed, sim.now)
    #expect(after == events && now == .zero + .seconds(3))
  }

  @Test func requestsThatPileUp_countAsMemoryOfACheckpoint() throws {
    var sim = try Clusters.two(east: 2, west: 1, [("workload.rate", "2000")])
    sim.run(seconds: 1)
    let baseline = sim.bytesInFlight
    for name in ["n1", "n2", "n3"] { try sim.inject(.freeze(host: name)) }
    sim.run(seconds: 2)
    let busy = sim.bytesInFlight
    #expect(busy > 2 * baseline)
  }

  /// A table of fewer than 1,024 slots is not worth shrinking.
  @Test func afterABurst_theMemoryComesBack() throws {
    var sim = try Clusters.two(east: 2, west: 1, [("cache.enabled", "false")])
    func slots() -> [Int] {
      [
        sim.world.operations.bytes / MemoryLayout<Operation>.stride,
        sim.world.messages.bytes / MemoryLayout<Message>.stride,
      ]
    }
    try sim.inject(.burst(factor: 50, length: .seconds(0.5)))
    for name in ["n1", "n2", "n3"] { try sim.inject(.freeze(host: name)) }
    sim.run(seconds: 0.5)
    #expect(slots().allSatisfy { $0 > 10_000 }, "\(slots())")
    for name in ["n1", "n2", "n3"] { try sim.inject(.thaw(host: name)) }
    sim.run(seconds: 15)
    #expect(slots().allSatisfy { $0 < 1024 }, "\(slots())")
  }
}
