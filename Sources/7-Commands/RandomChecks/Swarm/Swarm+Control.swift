@testable import ClusterSim

// The control is the same run without its faults. It shows what the cluster's own settings, machines and
// distances allow. A run that serves in full needs none, so it is played only on demand.
extension Swarm {
  /// The control at the run's present time, under the light load and with the same leaders.
  var control: Swarm {
    var control = Swarm(played.configuration)
    var refused: [Action] = []
    for timed in played.actions where !timed.action.isFaultOrRepair {
      control.simulation.run(until: timed.at)
      if !control.apply(timed.action, keeping: nil) { refused.append(timed.action) }
    }
    control.simulation.run(until: played.end)
    control.set(Self.lightLoad)
    // Without the faults, an earlier change may have been at another stage.
    for action in refused {
      control.simulation.run(until: control.simulation.now + Self.window)
      // `remove` lets a node go that is down, where it would refuse one that still serves.
      if !control.apply(action, keeping: nil), case .remove(let node) = action {
        _ = control.apply(.decommission(node: node), keeping: nil)
      }
    }
    try? control.simulation.inject(.release)
    control.simulation.run(until: control.simulation.now + Self.period)
    _ = control.waitFor { simulation in
      if simulation.isChanging { simulation.run(until: simulation.now + Self.period) }
      return !simulation.isChanging
    }
    for leadership in simulation.leaderships where leadership.until == nil {
      let (node, group) = (simulation.host(leadership.host).name, leadership.group)
      let isRaft = simulation.settings.storage.engine == .raft
      try? control.simulation.inject(
        isRaft ? .transfer(node: node, group: group) : .promote(node: node, group: group))
    }
    control.simulation.run(until: control.simulation.now + Self.period)
    return control
  }

  /// What the control serves. If distance is why it mostly fails, its recorded causes must say so.
  mutating func measure(_ control: Simulation) -> Service {
    var control = control
    let before = control.metrics.total
    let service = control.service(for: Self.period * 3)
    let period = control.metrics.total.since(before)
    if 2 * period.count(of: .timeout) > period.begun,
      (try? control.inject(.set(path: "network.between", value: "1ms"))) != nil
    {
      control.run(until: control.now + Self.period)
      let isDistance = control.service(for: Self.period).isClose(to: .full)
      expect(!isDistance, "timeouts are not blamed on distance")
    }
    return service
  }
}

extension Action {
  /// Whether the action begins or ends a fault, or only chooses a leader.
  fileprivate var isFaultOrRepair: Bool {
    record?.undo != nil || [.nodes, .network, .load].contains(record?.group)
      || FaultCatalog.all.contains { $0.undo == verb } || ["promote", "transfer"].contains(verb)
  }
}
