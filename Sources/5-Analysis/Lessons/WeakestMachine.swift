import ClusterSim

/// Finds the machine whose death costs clients the most, among those that a learner can replace.
/// One machine of each tier dies in a fork of its own, and the forks run beside the real run.
struct WeakestMachine {
  private var trials: [(name: String, fork: Fork)]

  init(of simulation: Simulation) {
    // Adding to the queue's tier adds only a consumer, so the queue itself can't be replaced.
    let replaceable = Set(MachineKind.allCases.compactMap(\.tier)).subtracting([.queue])
    trials = Architecture(simulation).representatives(in: simulation)
      .filter { replaceable.contains($0.tier) }
      .compactMap { machine in
        (try? Fork(simulation, applying: [.kill(host: machine.name)])).map { (machine.name, $0) }
      }
  }

  mutating func run(until now: Instant) {
    for index in trials.indices { _ = trials[index].fork.run(until: now, events: .max) }
  }

  /// The machine without which the fewest requests have succeeded so far.
  var name: String? {
    trials.min { $0.fork.simulation.metrics.total.ok < $1.fork.simulation.metrics.total.ok }?.name
  }
}
