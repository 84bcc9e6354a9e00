// Adds, removes and resizes machines while the system runs.
extension Simulation {
  mutating func add(
    _ kind: MachineKind, count: Int, in location: String?, _ action: Action,
    _ source: LogEntry.Kind
  ) throws(ActionError) {
    throw ActionError("a \(kind.rawValue) can't be added while the cluster runs")
  }

  mutating func remove(
    _ name: String, _ action: Action, _ source: LogEntry.Kind
  ) throws(ActionError) {
    try decommission(name, action, source)
  }

  mutating func resize(
    _ name: String, to size: MachineSize, _ action: Action, _ source: LogEntry.Kind
  ) throws(ActionError) {
    throw ActionError("\(name) can't be resized while the cluster runs")
  }
}
