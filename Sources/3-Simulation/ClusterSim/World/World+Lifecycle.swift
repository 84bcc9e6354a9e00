// Changes and looks up the life cycles of hosts.
extension World {
  /// This alone changes a host's `Lifecycle`. A host's number is never reused: a removed host stays,
  /// in the state `left`.
  mutating func transition(_ host: NodeID, _ transition: Lifecycle.Transition) {
    hosts[host.index].lifecycle.apply(transition, at: now)
  }

  /// The database nodes in a role, oldest first.
  func nodes(_ role: Lifecycle.Role) -> [NodeID] {
    storageNodes.filter { hosts[$0.index].lifecycle.role == role }
  }

  /// The database nodes that have not been told to leave, oldest first.
  var stayingNodes: [NodeID] { storageNodes.filter { hosts[$0.index].lifecycle.isStaying } }

  /// The machines that are being added, drained or resized, oldest first.
  var changingMachines: [NodeID] {
    hosts.indices.filter { hosts[$0].lifecycle.isChanging }.map { NodeID(UInt16($0)) }
  }

  /// Whether a machine has finished starting and is running.
  func hasStarted(_ host: NodeID) -> Bool {
    hosts[host.index].phase != .starting && hosts[host.index].isRunning
  }

  func isWrittenOff(_ node: NodeID) -> Bool { hosts[node.index].lifecycle.isWrittenOff }
}
