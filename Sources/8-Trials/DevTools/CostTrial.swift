import ClusterSim
import ScenarioFiles

/// A randomized test of the action costs on the dashboard. It plays a session of faults, heals and
/// switches between consistency and availability. Each action's reported cost must be the
/// outcomes of two separate runs, one with the action and one without it.
struct CostTrial {
  private(set) var simulation: Simulation
  private(set) var counterfactuals = Counterfactuals()
  private(set) var story: [String] = []
  private var random: RandomStream

  private static let length = 12.0

  init(seed: UInt64) throws {
    var configuration = try Catalog.find("one-ring", folder: nil).configuration
    configuration.seed = seed
    simulation = try Simulation(configuration)
    random = RandomStream(seed: seed, purpose: 99)
  }

  mutating func play() {
    var at = 1.0
    while at < Self.length {
      run(until: at)
      var action = anything()
      while (try? counterfactuals.inject(action, &simulation)) == nil { action = anything() }
      story.append("\(at) s: \(action.text)")
      at += 0.3 + Double(random.below(3000)) / 1000
    }
    run(until: Self.length)
  }

  /// Describes the first action whose reported cost differs from the cost found by replaying the
  /// run. Nil if there is no such action.
  var difference: String? {
    let log = simulation.actionLog
    for cost in counterfactuals.costs {
      let others = log.filter { $0.at != cost.at }
      let outcomes = [log, others].map { replay($0)?.metrics.requests.outcomes(in: cost.period) }
      guard outcomes == [cost.actual, cost.baseline] else {
        return "\(cost.actions[0].text): \([cost.actual, cost.baseline]) instead of \(outcomes)"
      }
    }
    return nil
  }

  /// A new run with these actions, as far as the session has gone.
  private func replay(_ actions: [TimedAction]) -> Simulation? {
    guard var run = try? Simulation(simulation.configuration) else { return nil }
    for timed in actions {
      run.run(until: timed.at)
      try? run.inject(timed.action)
    }
    run.run(until: simulation.now)
    return run
  }

  private mutating func run(until seconds: Double) {
    _ = counterfactuals.run(&simulation, until: .zero + .seconds(seconds))
    while counterfactuals.isBehind { _ = counterfactuals.advance(simulation) }
  }

  private mutating func anything() -> Action {
    let node = "n\(1 + random.below(8))"
    switch random.below(10) {
    case 0, 1: return .partition(.dataCenter(location: "west"))
    case 2: return .kill(host: node)
    case 3: return .restart(host: node)
    case 4: return .gray(host: node)
    case 5, 6: return .heal(fault: nil)
    case 7: return .burst(factor: 3, length: .seconds(4))
    case 8:
      return CAPChoice(of: simulation).opposite(of: simulation.settings)!.actions[random.below(2)]
    default: return .wipe(host: node)
    }
  }
}

extension Trial {
  static let costs = Trial(
    name: "costs",
    about: "each action's cost is what clients get in a run with it and in one without",
    seeds: 200
  ) { seed in
    guard var trial = try? CostTrial(seed: seed) else {
      return Outcome(violations: ["the cluster is refused"])
    }
    trial.play()
    return Outcome(
      violations: trial.difference.map { [$0] } ?? [], story: trial.story,
      stateHash: trial.simulation.stateHash, counts: [("actions", trial.story.count)])
  }
}
