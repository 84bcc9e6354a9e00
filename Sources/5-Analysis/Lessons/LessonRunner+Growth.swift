import ClusterSim
import ScenarioFiles

// The rules of a step in which the learner grows a system.
extension LessonRunner {
  /// Returns why the learner may not take this action now, or nil if it is allowed. Only
  /// puzzles and the scaling steps of a lesson restrict actions.
  public func objection(to action: Action, in simulation: Simulation) -> String? {
    if let puzzle = step?.puzzle, stage == .acting, !puzzle.allows(action) {
      return "This puzzle allows only: \(puzzle.allowed.joined(separator: ", "))."
    }
    guard let growth = step?.growth, !action.isOperation else { return nil }
    if action.isSetting { return "Traffic and settings are locked; scale machines instead." }
    if stage == .concluding { return "This stage is done. Press Enter to continue." }
    if simulation.now < actingStart { return "First watch what the new load does to the system." }
    if growth.weakestDiesAt != nil, action.endsFault {
      return "This machine is gone for good. Add another, and remove the dead one."
    }
    guard case .remove(let name) = action, let fork = try? Fork(simulation, applying: [action])
    else { return nil }
    // A machine that is down or restarting may be leaving too, so it doesn't count.
    let stays: (MachineView.Phase) -> Bool = { $0 == .serving || $0 == .starting }
    let target =
      simulation.machines.first { $0.name == name }?.tier ?? MachineKind(rawValue: name)?.tier
    guard let missing = missingTier(in: fork.simulation, where: stays),
      target == nil || target == missing
    else { return nil }
    return "Your system can't work without its \(missing.title). Add a machine first."
  }

  /// Returns the web tier or the database if the step began with it, and none of its machines is now
  /// in a phase that `counts`.
  func missingTier(in simulation: Simulation, where counts: (MachineView.Phase) -> Bool)
    -> SystemTier?
  {
    let (before, now) = (start.machines, simulation.machines)
    return [.web, .database].first { tier in
      before.contains { $0.tier == tier } && !now.contains { $0.tier == tier && counts($0.phase) }
    }
  }

  /// How far the learner's changes have come, as in `4 of 10 resized`. Nil if none is under way.
  public func progressOfChanges(in simulation: Simulation) -> String? {
    guard simulation.isChanging else { return nil }
    let machines = simulation.machines
    for done in simulation.actionLog.dropFirst(start.actionLog.count).reversed() {
      guard case .resize(let name, let size) = done.action else { continue }
      let resized = machines.filter { $0.name == name || $0.tier.rawValue == name }
      let finished = resized.count { $0.size == size && $0.phase == .serving }
      if finished < resized.count { return "\(finished) of \(resized.count) resized" }
    }
    let old = Set(start.machines.map(\.id))
    let added = machines.filter { !old.contains($0.id) }
    let ready = added.count { $0.phase != .starting }
    return ready < added.count
      ? "\(ready) of \(added.count) new machines ready" : "moving data and requests"
  }
}
