@testable import ClusterSim

// The control is the same run without its faults. It shows what the cluster's own settings, machines and
// distances allow. A run that serves in full needs none, so it is played only on demand.
extension Swarm {
  /// What an action did. A fault can change that: `add web` passes over a data center that is down, and
  /// `remove` replaces a member only with a node that runs. The control must get the same cluster.
  enum Effect {
    /// A machine was started in each of these locations.
    case machines(MachineKind, locations: [String])
    /// These nodes were told to leave, and the replica groups were given these hosts.
    case members(layout: [[String]], leavers: [String])
    case asWritten

    init(of action: Action, from before: Simulation, to after: Simulation) {
      let added = (before.world.hosts.count..<after.world.hosts.count).map { after.world.hosts[$0] }
      let layout = after.groups.servers.layout
      func names(_ nodes: [NodeID]) -> [String] { nodes.map { after.host($0).name } }
      switch action {
      // Where the cache is off, `add cache` starts its old servers first.
      case .add(let kind, _, nil)
      where ![.replica, .shard, .dataCenter].contains(kind)
        && (kind != .cache || before.settings.cache.enabled):
        let locations = added.filter { $0.machineKind == kind }.map { Int($0.location) }
        self = .machines(kind, locations: locations.map { after.world.locationNames[$0] })
      case .remove(let name), .decommission(let name):
        let isOfMembers = name == "replica" || before.hostID(named: name) != nil
        guard isOfMembers, layout != before.groups.servers.layout else { fallthrough }
        let leavers = before.world.stayingNodes.filter { !after.world.stayingNodes.contains($0) }
        self = .members(layout: layout.map(names), leavers: names(leavers))
      default: self = .asWritten
      }
    }
  }

  /// Repeats an action's effect, and returns whether the cluster accepted it.
  private mutating func apply(_ effect: Effect, of action: Action) -> Bool {
    switch effect {
    case .machines(let kind, let locations):
      return locations.map { apply(.add(kind, location: $0), keeping: nil) }.contains(true)
    case .members(let layout, let leavers):
      let staying = simulation.world.stayingNodes
      func nodes(_ names: [String]) -> [NodeID] {
        names.compactMap { simulation.hostID(named: $0) }.filter(staying.contains)
      }
      let (hosts, leaving) = (layout.map(nodes), nodes(leavers))
      guard hosts.map(\.count) == layout.map(\.count),
        (try? simulation.state.atomically(IssuedAction(action: action, source: .you)) {
          state throws(ActionError) in
          try state.setMembers(
            hosts, removing: leaving, by: action.verb == .remove ? .scale : .rebalance)
        }) != nil
      else { fallthrough }
      simulation.state.runDeferred()
      return true
    case .asWritten: return apply(action, keeping: nil)
    }
  }

  /// The control at the run's present time, under the light load and with the same leaders.
  var control: Swarm {
    var control = Swarm(played.configuration)
    var refused: [Action] = []
    for (timed, effect) in zip(played.actions, effects) where !timed.action.isFaultOrRepair {
      control.simulation.run(toStartOf: timed.at)
      if !control.apply(effect, of: timed.action) { refused.append(timed.action) }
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
    record.undo != nil || [.nodes, .network, .load].contains(record.group)
      || FaultCatalog.all.contains { $0.undo == verb } || [.promote, .transfer].contains(verb)
  }
}
