// Reconciles the ring with the nodes' roles. An action only marks a node as joining or leaving, and
// the next move is derived from the difference between those roles and the ring.
extension RingMoves {
  /// Releases the leaving nodes that own no keys, and starts the next move if none is running.
  mutating func reconcile(_ world: inout World) {
    for node in world.nodes(.leaving)
    where !world.placement.contains(node) && world.pendingPlacement?.contains(node) != true {
      world.markDrained(node)
      world.chooseCoordinators()
    }
    while move == nil, let change = takeNextChange(world) { beginMove(change, &world) }
  }

  /// Nodes that were written off go first, because any other move might wait for them forever.
  /// Running nodes leave last, so that the ring isn't smaller in between than at the end.
  private mutating func takeNextChange(_ world: World) -> Movement.Change? {
    let (joining, leaving) = (world.nodes(.joining), world.nodes(.leaving))
    if let node = leaving.first(where: world.isWrittenOff) { return .leave(node) }
    if !waitingMoves.isEmpty { return waitingMoves.removeFirst() }
    guard joining.isEmpty else { return joining.first(where: world.hasStarted).map { .join($0) } }
    return leaving.first.map { .leave($0) }
  }

  /// Abandons the current move if it sends keys to a node that is no longer wanted, and starts the
  /// next one. Returns whether it did. The ring has not changed yet, so nothing is lost.
  mutating func abandonUnwantedMove(_ world: inout World) -> Bool {
    guard let change = move?.change else { return false }
    let isUnwanted = world.nodes(.leaving).contains { node in
      world.pendingPlacement!.contains(node)
        && (world.isWrittenOff(node) || !world.placement.contains(node))
    }
    guard isUnwanted else { return false }
    switch change {
    case .rearrange, .reshard, .replicate: waitingMoves.insert(change, at: 0)
    case .join, .leave: break
    }
    move = nil
    world.pendingPlacement = nil
    world.topologyChanged()
    scheduleCleanup(&world)
    reconcile(&world)
    return true
  }
}
