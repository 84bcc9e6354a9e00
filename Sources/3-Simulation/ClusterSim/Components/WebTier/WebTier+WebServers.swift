// Implements web servers, which have a bounded queue and workers that call the cache or the
// database.
extension WebTier {
  /// Handles an arriving request, which starts immediately, waits in the queue or is rejected.
  mutating func acceptWebRequest(_ handle: UInt64, at host: NodeID, _ world: inout World) {
    let request = world.messages[handle]
    let index = world.hosts[host.index].webIndex
    if world.hosts[host.index].gray {
      world.messages.remove(handle)
      return
    }
    let hasWorker = world.hosts[host.index].workers.busy < world.hosts[host.index].workerCount
    guard hasWorker || world.hosts[host.index].workers.waiting.count < world.settings.path.queue
    else {
      world.messages.remove(handle)
      servers[index].refuse()
      world.traceStep(request.handle, .queueFull, by: host)
      world.refuse(request, with: .webReply)
      return
    }
    servers[index].arrive(at: world.now.nanoseconds)
    world.messages[handle].handle = calls.insert(
      WebCall(
        web: request.to, balancer: request.from, forward: request.tag, operation: request.handle,
        isRead: request.kind == .webRead, key: request.key, entry: request.entry,
        arrivedAt: world.now.nanoseconds))
    if hasWorker {
      _ = world.hosts[host.index].workers.occupy(of: world.hosts[host.index].workerCount)
      world.begin(job: handle, at: host)
    } else {
      world.hosts[host.index].workers.wait(handle, at: world.now.nanoseconds)
    }
  }

  /// Starts a worker on a request, and returns the processing time in nanoseconds.
  @inline(never)
  mutating func beginWebWork(_ message: Message, _ world: inout World) -> Int64 {
    let host = Int(message.to)
    let waited = world.now.nanoseconds - calls[message.handle].arrivedAt
    calls[message.handle].began = world.now.nanoseconds
    servers[world.hosts[host].webIndex].begin(waited: waited, at: world.now.nanoseconds)
    world.traceStep(calls[message.handle].operation, .begun(waited: waited), by: NodeID(message.to))
    return world.settings.path.service.sample(&world.hosts[host].stream)
  }

  /// Sends a processed request on to the cache, the message queue or the database. The request
  /// keeps its worker while it waits.
  mutating func callBackend(_ message: Message, _ world: inout World) {
    let handle = message.handle
    let host = NodeID(message.to)
    let location = Int(world.hosts[host.index].location)
    let call = calls[handle]
    if message.failure > 0 {
      fail(handle, FailureReason(rawValue: message.failure - 1)!, shortcut: .rejected, &world)
      return
    }
    let queue = call.isRead ? nil : world.queueHost(forWriteTo: call.key)
    let goesToCache =
      queue == nil && world.settings.cache.enabled
      && (call.isRead || world.settings.cache.mode.acceptsWrites)
    let cache =
      goesToCache ? world.chooseCache(for: call.key, location: location, isRead: call.isRead) : nil
    let coordinator = queue?.rawValue ?? world.clients[location].chooseCoordinator()
    guard let server = cache?.rawValue ?? coordinator else {
      fail(handle, .noCoordinator, shortcut: .rejected, &world)
      return
    }
    calls[handle].sentTo = server
    if let cache, world.settings.cache.servers > 1 {
      calls[handle].openAt = server
      world.openCacheLoad(at: cache, for: call.key, location: location)
    }
    callDeadlines.insert(
      due: world.now.nanoseconds + world.settings.path.timeout.nanoseconds, handle: handle)
    callDeadlines.arm(.calls, of: calls, &world.queue, at: world.now)
    world.traceStep(
      call.operation, .forwarded(worked: world.now.nanoseconds - call.began), by: host,
      to: NodeID(server))
    if let cache, world.operations.contains(call.operation) {
      world.operations[call.operation].coordinator = coordinator ?? .max
      world.traces.throughCache(world.operations[call.operation].trace, cache)
    }
    let kind: MessageKind =
      call.isRead
      ? (cache == nil ? .clientRead : .cacheGet) : (cache == nil ? .clientWrite : .cachePut)
    world.send(
      Message(
        kind: kind, from: message.to, to: server, handle: trace(of: call, &world),
        tag: handle,
        key: call.key, other: coordinator ?? .max,
        // A read leaves the `value` field unused, so put the client operation's handle there. The
        // cache uses the handle to attribute a hit to that operation.
        entry: call.isRead ? Versioned(version: .none, value: call.operation) : call.entry))
  }

  /// Handles a response from the cache or the database at a web server.
  @inline(never)
  mutating func finishCall(_ message: Message, _ world: inout World) {
    let handle = message.tag
    guard calls.contains(handle) else { return }
    let call = calls[handle]
    let location = Int(world.hosts[Int(call.web)].location)
    if message.failure == 0 {
      if call.missedAt != .max {
        world.send(
          Message(
            kind: .cacheSet, from: call.web, to: call.missedAt, key: call.key,
            entry: message.entry))
      }
      if !call.isRead, !message.isQueued, world.settings.cache.enabled {
        world.invalidate(call.key, location: location, excluding: call.sentTo, from: call.web)
      }
    }
    respond(handle, message, &world)
  }

  /// Handles a cache-aside miss. The web server reads the database itself, and later stores the
  /// result in the cache.
  @inline(never)
  mutating func readAside(forWeb message: Message, _ world: inout World) {
    let handle = message.tag
    guard calls.contains(handle) else { return }
    let call = calls[handle]
    closeCacheLoad(ofCall: handle, &world)
    guard message.coordinator != .max else {
      fail(handle, .noCoordinator, shortcut: .rejected, &world)
      return
    }
    calls[handle].missedAt = message.from
    calls[handle].sentTo = message.coordinator
    world.traceStep(
      call.operation, .forwarded(worked: 0), by: NodeID(call.web), to: NodeID(message.coordinator))
    world.send(
      Message(
        kind: .clientRead, from: call.web, to: message.coordinator, handle: trace(of: call, &world),
        tag: handle,
        key: call.key))
  }

  /// Returns the trace ID of the client operation behind a web request, or 0 if the client has
  /// stopped waiting.
  func trace(of call: WebCall, _ world: inout World) -> UInt64 {
    world.operations.contains(call.operation) ? world.operations[call.operation].trace : 0
  }

  private mutating func closeCacheLoad(ofCall handle: UInt64, _ world: inout World) {
    let server = calls[handle].openAt
    guard server != .max else { return }
    calls[handle].openAt = .max
    world.endCacheLoad(
      at: NodeID(server), location: Int(world.hosts[Int(calls[handle].web)].location))
  }

  /// Responds with a failure that the web server found itself.
  private mutating func fail(
    _ handle: UInt64, _ reason: FailureReason, shortcut: Message.Shortcut?, _ world: inout World
  ) {
    let response = Message(
      kind: .webReply, from: calls[handle].web, to: calls[handle].balancer,
      failure: reason.rawValue + 1, shortcut: shortcut, key: calls[handle].key)
    respond(handle, response, &world)
  }

  /// Sends a response to the load balancer and frees the worker.
  mutating func respond(_ handle: UInt64, _ response: Message, _ world: inout World) {
    closeCacheLoad(ofCall: handle, &world)
    let call = calls.remove(handle)
    let host = NodeID(call.web)
    servers[world.hosts[host.index].webIndex].end(
      responseTime: world.now.nanoseconds - call.arrivedAt, ok: response.failure == 0,
      at: world.now.nanoseconds)
    world.traceStep(call.operation, .responded, by: host)
    var reply = response
    reply.kind = .webReply
    reply.from = call.web
    reply.to = call.balancer
    reply.tag = call.forward
    reply.attempt = 0
    world.send(reply)
    world.hosts[host.index].workers.busy -= 1
    startWaiting(at: host, &world)
  }

  /// Starts queued requests until no worker is free. None starts if the server is still at its
  /// worker limit, which can happen after the limit is lowered.
  mutating func startWaiting(at host: NodeID, _ world: inout World) {
    while world.hosts[host.index].workers.busy < world.hosts[host.index].workerCount,
      let next = world.hosts[host.index].workers.popWaiting(at: world.now.nanoseconds)
    {
      if world.messages[next].kind == .probe {
        answerProbe(next, &world)
        continue
      }
      world.hosts[host.index].workers.busy += 1
      world.begin(job: next, at: host)
    }
  }

  /// Fails a request whose cache or database call timed out. Its outcome is unknown.
  mutating func abandonCall(_ handle: UInt64, _ world: inout World) {
    let call = calls[handle]
    if world.hosts[Int(call.web)].state == .frozen {
      world.queue.push(time: world.now.nanoseconds, kind: .webDue, node: call.web, b: handle)
      return
    }
    fail(handle, .timeout, shortcut: nil, &world)
  }

  /// Handles a timeout that expired while the web server was frozen.
  mutating func webDue(_ event: Event, _ world: inout World) {
    if calls.contains(event.b) { abandonCall(event.b, &world) }
  }
}
