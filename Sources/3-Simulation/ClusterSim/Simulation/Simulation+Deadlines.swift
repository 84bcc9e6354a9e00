extension Simulation.State {
  /// Fails the requests whose deadline has passed. A client waits `client.timeout` for an
  /// operation, and a coordinator waits `storage.timeout` for its replicas.
  mutating func expireDeadlines(_ line: DeadlineQueue.Kind) {
    let now = world.now
    switch line {
    case .operations:
      world.operationDeadlines.armed = false
      while let expired = world.operationDeadlines.next(
        line, of: world.operations, &world.queue, at: now)
      {
        if let due = postponedDeadline(ofOperation: expired) {
          world.operationDeadlines.insert(due: due, handle: expired)
          continue
        }
        let operation = world.operations.remove(expired)
        world.closeCacheRequest(operation)
        clients.fail(operation, .noAnswer, &world)
      }
    case .fetches:
      caches.fetchDeadlines.armed = false
      while let expired = caches.fetchDeadlines.next(
        line, of: caches.fetches, &world.queue, at: now)
      {
        let fetch = caches.fetches[expired]
        if world.clientHosts.contains(NodeID(fetch.client)),
          let due = postponedDeadline(ofOperation: fetch.operation)
        {
          caches.fetchDeadlines.insert(due: due, handle: expired)
          continue
        }
        caches.abandonFetch(expired, &world)
      }
    case .forwards:
      webTier.forwardDeadlines.armed = false
      while let expired = webTier.forwardDeadlines.next(
        line, of: webTier.forwards, &world.queue, at: now)
      { webTier.abandonForward(expired) }
    case .calls:
      webTier.callDeadlines.armed = false
      while let expired = webTier.callDeadlines.next(line, of: webTier.calls, &world.queue, at: now)
      {
        webTier.abandonCall(expired, &world)
      }
    case .coordinations:
      world.coordinationDeadlines.armed = false
      while let expired = world.coordinationDeadlines.next(
        line, of: world.coordinations, &world.queue, at: now)
      { coordinationTimedOut(expired) }
    }
  }

  /// The later deadline of an operation that has held a message, or nil if its timeout stands.
  private mutating func postponedDeadline(ofOperation handle: UInt64) -> Int64? {
    guard world.operations.contains(handle), world.operations[handle].holds else { return nil }
    return world.scripts[trace: world.operations[handle].trace]?
      .postponedDeadline(world.settings.client.timeout, now: world.now.nanoseconds)
  }

  private mutating func coordinationTimedOut(_ handle: UInt64) {
    if let due = world.scripts[coordination: handle]?
      .postponedDeadline(world.settings.storage.timeout, now: world.now.nanoseconds)
    {
      return world.coordinationDeadlines.insert(due: due, handle: handle)
    }
    let node = world.coordinations[handle].coordinator
    if world.hosts[Int(node)].state == .frozen {
      world.queue.push(time: world.now.nanoseconds, kind: .coordinationDue, node: node, b: handle)
    } else {
      timeOutCoordination(handle)
    }
  }
}
