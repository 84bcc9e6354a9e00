// These methods record the restarts needed to resize machines. A machine is unavailable while it
// restarts, so a restart can be reported as the cause of failed requests. In other respects it is
// not a fault: for example, it can't be healed.
extension Simulation.State {
  mutating func recordRestart(of host: NodeID, as size: MachineSize) {
    let number = (injected.restarts.last?.timeline.number ?? 0) - 1
    if injected.restarts.count >= PastAction.capacity,
      let oldest = injected.restarts.firstIndex(where: { !$0.timeline.isActive })
    {
      injected.restarts.remove(at: oldest)
    }
    var timeline = FaultTimeline(
      number: number, action: .resize(host: world.name(host), size: size), at: world.now)
    timeline.isDownsize = size.workers < world.hosts[host.index].workerCount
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
