import ClusterSim
import Testing

@testable import ScenarioFiles

extension ActionCost {
  fileprivate var changesFailures: Bool { actual.differs(from: baseline, in: \.failed) }
}

/// Tests the cost attributed to each action on the default cluster.
@Suite struct CounterfactualsTests {
  /// A cluster with its forks, driven as the dashboard drives them.
  private struct Harness {
    var simulation: Simulation
    var counterfactuals = Counterfactuals()

    init(seed: UInt64 = 1) throws {
      var configuration = try #require(try Catalog.builtIn("one-ring")).configuration
      configuration.seed = seed
      simulation = try Simulation(configuration)
    }

    /// Runs until the given time, and lets the forks catch up.
    mutating func run(until seconds: Double) {
      _ = counterfactuals.run(&simulation, until: .zero + .seconds(seconds))
      while counterfactuals.isBehind { _ = counterfactuals.advance(simulation) }
    }

    mutating func act(_ seconds: Double, _ action: Action) throws {
      run(until: seconds)
      try counterfactuals.inject(action, &simulation)
    }

  }

  private static let westPartition = Action.partition(.dataCenter(location: "west"))

  /// The partition is charged with what began until the kill, and the kill with what it adds.
  @Test func killDuringAPartition_costsOnlyWhatItAdds() throws {
    var harness = try Harness()
    try harness.act(4, Self.westPartition)
    harness.run(until: 10.3)
    let beforeKill = harness.simulation
    try harness.act(10.3, .kill(host: "n3"))
    harness.run(until: 20)
    let withoutKill = try beforeKill.fork(for: .second(20) - beforeKill.now)
    let costs = harness.counterfactuals.costs
    #expect(costs.map(\.period) == [32..<82, 83..<152])
    #expect(costs[1].baseline == withoutKill.metrics.outcomes.outcomes(in: 83..<152))
    #expect(costs.map(\.changesFailures) == [true, true] && costs[0].baseline.failed == 0)
  }

  /// A short burst fails many requests at once, and the calm after it must not dilute that.
  @Test func shortSharpCost_coversOnlyItsOwnTime() throws {
    var harness = try Harness()
    try harness.act(2, .lossy(host: "n7", share: 0.2))
    try harness.act(6, .burst(factor: 5, length: .seconds(1)))
    harness.run(until: 16)
    let cost = harness.counterfactuals.costs[1]
    #expect(cost.period == 48..<56 && cost.baseline.failed > 0 && cost.changesFailures)
  }

  /// Duplicated messages cost nothing, however much an earlier partition costs at the same time.
  @Test func harmlessFaultDuringAPartition_costsNothing() throws {
    var harness = try Harness()
    try harness.act(8, Self.westPartition)
    try harness.act(18, .fault(.duplicate, host: "n3", amounts: [.share(0.2)]))
    harness.run(until: 23)
    let cost = try #require(harness.counterfactuals.costs.last)
    #expect(abs(cost.actual.failed - cost.baseline.failed) <= 5 && cost.baseline.failed > 1000)
    #expect(!cost.changesFailures && abs(cost.actual.stale - cost.baseline.stale) <= 5)
  }

  /// During an overload, any small change shifts hundreds of failures. That is noise, not a cost.
  @Test func harmlessChangeDuringAnOverload_costsNothing() throws {
    var charged = 0
    for seed in 1...10 as ClosedRange<UInt64> {
      var harness = try Harness(seed: seed)
      try harness.act(5, .burst(factor: 3, length: .seconds(30)))
      // A microsecond of delay is harmless, but it changes which requests find the queues full.
      try harness.act(8, .fault(.delay, host: "n3", amounts: [.time(.microseconds(1))]))
      harness.run(until: 20)
      let cost = harness.counterfactuals.costs[1]
      #expect(cost.baseline.failed > 100)
      if cost.changesFailures { charged += 1 }
    }
    #expect(charged <= 1)
  }

  /// What the opposite CAP settings saved is still reported after the partition has healed.
  @Test func oppositeCAPSettings_stayCompared_afterTheHeal() throws {
    var harness = try Harness()
    try harness.act(5, Self.westPartition)
    for path in ["storage.r", "storage.w"] { try harness.act(10, .set(path: path, value: "1")) }
    try harness.act(15, .heal(fault: 1))
    harness.run(until: 25)
    let cost = try #require(harness.counterfactuals.costs.last)
    #expect(cost.baseline.failed - cost.actual.failed > 1000 && cost.period == 80..<120)
  }

  /// A single write does not change the cluster, so it has no cost and ends no other action's.
  @Test func singleWrite_changesNoCost() throws {
    var harness = try Harness()
    try harness.act(5, Self.westPartition)
    try harness.act(8, .write(key: "user:1", via: nil))
    harness.run(until: 12)
    #expect(harness.counterfactuals.costs.map(\.period) == [40..<88])
  }

  /// A healed partition is not charged for later losses, and its baseline stops running.
  @Test func healedPartition_accruesNoMoreCost() throws {
    var harness = try Harness()
    try harness.act(5, Self.westPartition)
    try harness.act(10, .heal(fault: 1))
    harness.run(until: 45)
    let before = harness.counterfactuals.costs[0].actual
    #expect(before.failed > 1000 && harness.counterfactuals.latestFaultBaseline == nil)
    try harness.act(45, .outage(location: "west"))
    harness.run(until: 50)
    #expect(harness.counterfactuals.costs[0].actual == before)
    #expect(harness.counterfactuals.costs[1].actual.failed > 200)
  }

  /// After a rewind, running the same actions again gives the same costs.
  @Test func costs_afterRewind_areReproduced() throws {
    var harness = try Harness()
    try harness.act(5, Self.westPartition)
    harness.run(until: 8)
    let (simulation, counterfactuals) = (harness.simulation, harness.counterfactuals.rewound)
    try harness.act(10, .kill(host: "n3"))
    harness.run(until: 14)
    let costs = harness.counterfactuals.costs.map { [$0.actual, $0.baseline] }
    harness.simulation = simulation
    harness.counterfactuals.rewind(to: counterfactuals)
    try harness.act(10, .kill(host: "n3"))
    harness.run(until: 14)
    #expect(harness.counterfactuals.costs.map { [$0.actual, $0.baseline] } == costs)
  }

  /// Neither forking nor running without traces changes a run.
  @Test func forks_doNotChangeTheRun() throws {
    var harness = try Harness()
    try harness.act(3, Self.westPartition)
    harness.run(until: 9)
    var plain = try Harness().simulation
    plain.run(until: .zero + .seconds(3))
    let fork = try plain.fork(applying: [Self.westPartition], for: .seconds(6))
    try plain.inject(Self.westPartition)
    plain.run(until: .zero + .seconds(9))
    #expect(harness.simulation.stateHash == plain.stateHash)
    #expect(fork.stateHash == plain.stateHash)
  }
}
