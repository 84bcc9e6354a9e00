import ClusterSim
import ScenarioFiles

/// A randomized test of the action costs on the dashboard. It plays a session of faults, heals and
/// switches between consistency and availability. Each action's reported cost must equal the
/// difference between two separate runs, one with the action and one without it.
struct CostTrial {
  private(set) var simulation: Simulation
  private(set) var counterfactuals = Counterfactuals()
  private(set) var story: [String] = []
  private var random: RandomStream

  private static let length = 12.0

  init(seed: UInt64) throws {
    var configuration = try Catalog.find("default", folder: nil).configuration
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
    guard var with = try? Simulation(simulation.configuration) else { return "no cluster" }
    var remaining = log[...]
    for cost in counterfactuals.costs {
      Self.replay(&remaining, in: &with, until: cost.at - .nanoseconds(1))
      with.run(until: cost.at)
      var (without, repairs) = (with, remaining.dropFirst(cost.actions.count))
      let before = with.loss
      Self.replay(&remaining, in: &with, until: cost.comparedUntil, before: cost.frozenAt)
      Self.replay(&repairs, in: &without, until: cost.comparedUntil, before: cost.frozenAt)
      let (actual, baseline) = (with.loss.since(before), without.loss.since(before))
      guard cost.actualLoss == actual, cost.baselineLoss == baseline else {
        return "\(cost.actions[0].text): \(cost.loss) instead of \(actual - baseline)"
      }
    }
    return nil
  }

  /// Runs the simulation until `end`, injecting each action at its scheduled time. If an action is
  /// scheduled at exactly `limit`, that action and all later ones are skipped.
  private static func replay(
    _ actions: inout ArraySlice<TimedAction>, in simulation: inout Simulation, until end: Instant,
    before limit: Instant? = nil
  ) {
    while let next = actions.first, next.at <= end, next.at != limit {
      simulation.run(until: next.at)
      try? simulation.inject(next.action)
      actions.removeFirst()
    }
    simulation.run(until: end)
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
    case 8: return simulation.settings.oppositeCAPSettings[random.below(2)]
    default: return .wipe(host: node)
    }
  }
}

extension Trial {
  static let costs = Trial(
    name: "costs",
    about: "each action's cost equals the difference between a run with it and one without",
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
