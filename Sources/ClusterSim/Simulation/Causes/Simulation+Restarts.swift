// A machine that restarts for a resize is as unavailable as a killed one, so failed requests can be
// blamed on the restart as they would be on a fault. In other respects a restart is not a fault,
// and it can't be healed.
extension Simulation {
  /// The planned restarts of machines, oldest first. Their numbers are negative, so that they can't
  /// be mistaken for faults.
  public var restarts: [FaultTimeline] { injected.restarts.map(\.timeline) }

  /// Everything that a `Cause` can blame.
  public var faultsAndRestarts: [FaultTimeline] { faults + restarts }

  mutating func recordRestart(of host: NodeID, as size: MachineSize) {
    let number = (injected.restarts.last?.timeline.number ?? 0) - 1
    if injected.restarts.count >= PastAction.capacity,
      let oldest = injected.restarts.firstIndex(where: { !$0.timeline.isActive })
    {
      injected.restarts.remove(at: oldest)
    }
    let timeline = FaultTimeline(
      number: number, action: .resize(host: world.name(host), size: size), at: world.now)
    recordEndOfRestart(of: host)
    injected.restarts.append(ActiveFault(timeline: timeline, effect: .down(host)))
  }

  mutating func recordEndOfRestart(of host: NodeID) {
    guard
      let index = injected.restarts.firstIndex(where: { $0.timeline.isActive && $0.down == [host] })
    else { return }
    injected.restarts[index].timeline.endedAt = world.now
  }
}
