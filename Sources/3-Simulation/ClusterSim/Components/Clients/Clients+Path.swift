// Sends operations through the tiers in front of the database.
extension Clients {
  /// Sends a new operation through the tiers between its client and the database, and returns the
  /// operation's handle.
  @inline(never)
  @discardableResult
  mutating func beginThroughPath(_ begun: Operation, _ world: inout World) -> UInt64 {
    var operation = begun
    if world.settings.client.retries > 0 {
      retries.earn(Int(operation.location), world.settings.client)
    }
    operation.server = pathEntry(of: operation, &world).rawValue
    world.traces.sent(operation.trace, to: NodeID(operation.server), isCache: false)
    let handle = world.operations.insert(operation)
    world.operationDeadlines.insert(
      due: world.now.nanoseconds + world.settings.client.timeout.nanoseconds, handle: handle)
    world.operationDeadlines.arm(.operations, of: world.operations, &world.queue, at: world.now)
    if world.settings.client.retries > 0 { scheduleAttemptTimeout(handle, &world) }
    sendToBalancer(operation, handle, &world)
    return handle
  }

  private func pathEntry(of operation: Operation, _ world: inout World) -> NodeID {
    let location = Int(operation.location)
    return world.nextHop(
      after: -1, in: location, toward: location, for: UInt32(truncatingIfNeeded: operation.trace))
  }

  /// Retries an operation by sending it through the tiers in front of the database again.
  @inline(never)
  mutating func retryThroughPath(_ handle: UInt64, _ world: inout World) {
    world.operations[handle].rejectedAtEntry = false
    world.operations[handle].server = pathEntry(of: world.operations[handle], &world).rawValue
    let operation = world.operations[handle]
    world.traces.sent(operation.trace, to: NodeID(operation.server), isCache: false)
    world.traces.step(
      operation.trace, .retried, by: world.clients[Int(operation.location)].host,
      to: NodeID(operation.server), at: world.now.nanoseconds)
    sendToBalancer(operation, handle, &world)
    scheduleAttemptTimeout(handle, &world)
  }

  private mutating func sendToBalancer(
    _ operation: Operation, _ handle: UInt64, _ world: inout World
  ) {
    world.operations[handle].route = Route()
    world.extendRoute(
      of: handle, from: world.clients[Int(operation.location)].host, to: NodeID(operation.server))
    world.send(
      Message(
        kind: operation.kind == .read ? .pathRead : .pathWrite,
        from: world.clients[Int(operation.location)].host.rawValue, to: operation.server,
        tag: handle, key: operation.key,
        entry: Versioned(version: .none, set: operation.context, value: operation.value)
      ) {
        ($0.isStatic, $0.process, $0.user) = (operation.isStatic, operation.process, operation.user)
      })
  }
}
