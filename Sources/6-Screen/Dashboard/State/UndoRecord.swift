import ClusterSim

/// Records how to undo an action, and tells whether the action can still be undone.
///
/// If the action has an inverse, undoing applies the inverse without rewinding. For example, it
/// restarts a killed node or heals a partition. Otherwise, undoing rewinds the session to just
/// before the action.
public struct UndoRecord: Equatable, Sendable {
  public let action: Action
  /// The simulated time at which the action happened. If the user has rewound, this may be later
  /// than the current time.
  public internal(set) var at: Instant
  /// The actions of one key press have the same number, and are undone together.
  var press = 0
  private let strategy: Strategy

  private enum Strategy: Equatable, Sendable {
    case by([Action])
    /// Undo by healing the fault. The number of the fault is not stored, because it is known only
    /// after the fault has been injected.
    case healing
    case rewind
  }

  public enum Undo: Equatable, Sendable {
    case actions([Action])
    /// Rewind to just before the action, because no inverse action would restore the state.
    case rewind
  }

  /// Creates a record from the state before `action`. Returns nil if the action changes nothing.
  public init?(_ action: Action, before simulation: Simulation) {
    self.action = action
    at = simulation.now
    switch action {
    case .kill(let host): strategy = .by([.restart(host: host)])
    case .restart(let host): strategy = .by([.kill(host: host)])
    case .freeze(let host): strategy = .by([.thaw(host: host)])
    case .thaw(let host): strategy = .by([.freeze(host: host)])
    case .fault: strategy = simulation.replaced(by: action).map { .by([$0.action]) } ?? .healing
    case .partition, .outage, .coldCache, .burst, .hotKey: strategy = .healing
    case .recover(let host):
      let faults = simulation.activeFaultTimelines.map(\.action).filter { $0.host == host }
      guard !faults.isEmpty else { return nil }
      strategy = .by(faults)
    case .heal(let number):
      let healed = simulation.activeFaultTimelines.filter {
        number == nil ? $0.action.record.undo == .heal : $0.number == number
      }
      guard !healed.isEmpty else { return nil }
      strategy = .by(healed.map(\.action))
    case .join(let node, _, _, _): strategy = .by([.decommission(node: node)])
    case .split(let key, _): strategy = .by([.split(key: key, replicas: 1)])
    case .ramp(_, let length):
      let rate = Action.set(path: "workload.rate", value: "\(simulation.settings.workload.rate)")
      // An earlier ramp may not have arrived yet, and while the run is paused it never does.
      strategy = .by([simulation.rampTarget.map { .ramp(rate: $0, length: length) } ?? rate])
    case .set(let path, _):
      guard let definition = SettingCatalog.find(path) else { return nil }
      strategy = .by([.set(path: path, value: definition.text(in: simulation.settings))])
    case .wipe, .decommission, .reshard, .transfer, .promote, .splitShard, .moveShard, .tier,
      .write, .append, .release, .releaseMessage, .dropMessage, .add, .remove, .resize:
      strategy = .rewind
    case .read(_, _, let script):
      guard script.holdsMessages else { return nil }
      strategy = .rewind
    }
  }

  /// Creates the record of any action, which is undone by rewinding.
  public init(rewinding done: TimedAction) {
    (action, at, strategy) = (done.action, done.at, .rewind)
  }

  /// How to undo the action now, or nil if there is nothing left to undo.
  public func inverse(in simulation: Simulation) -> Undo? {
    guard at <= simulation.now else { return nil }
    switch strategy {
    case .healing: return fault(in: simulation).map { .actions([.heal(fault: $0.number)]) }
    case .by(let inverse): return isInEffect(in: simulation) ? .actions(inverse) : nil
    case .rewind: return .rewind
    }
  }

  /// Returns the fault that this record's action started, or nil if no such fault is active.
  private func fault(in simulation: Simulation) -> FaultTimeline? {
    simulation.faults.last { $0.isActive && $0.action == action && $0.at >= at }
  }

  private func isInEffect(in simulation: Simulation) -> Bool {
    switch action {
    case .kill(let name): return simulation.host(named: name)?.state == .killed
    case .freeze(let name): return simulation.host(named: name)?.state == .frozen
    case .restart(let name), .thaw(let name), .recover(let name):
      return simulation.host(named: name)?.state == .up
    case .fault: return fault(in: simulation) != nil
    case .join(let name, _, _, _):
      let role = simulation.host(named: name)?.ringRole
      return role == .member || role == .joining
    case .set(let path, let value):
      guard let definition = SettingCatalog.find(path) else { return false }
      // Compare values, not text: the user may have typed 0.5s for 500ms.
      return (try? definition.kind.parse(value)) == definition.get(simulation.settings)
    default: return true
    }
  }
}
