// How the load balancer forwards requests to web servers and relays their responses.
extension WebTier {
  /// The CPU time that a load balancer spends on one request, in nanoseconds. With its two workers,
  /// a `small` load balancer can forward 50,000 requests per second, and rejects any beyond that.
  private static var workPerRequest: Int64 { 40_000 }

  /// Forwards a request to a web server. The work counts against the load balancer's CPU capacity
  /// but adds no latency. The only added latency is the extra network hop in each direction.
  mutating func balance(_ request: Message, at host: NodeID, _ world: inout World) {
    if world.hosts[host.index].gray { return }
    let location = Int(world.hosts[host.index].location)
    guard world.spend(Self.workPerRequest, at: host) else {
      balancers[location].reject()
      return world.refuse(request)
    }
    guard let index = chooseServer(for: request, in: location, &world) else {
      balancers[location].reject()
      world.traceStep(request.tag, .noWebServer, by: host)
      world.send(
        Message(
          kind: .pathReply, from: request.to, to: request.from,
          failure: FailureReason.noWebServer.rawValue + 1, shortcut: .rejected, tag: request.tag,
          key: request.key))
      return
    }
    balancers[location].forward(to: index)
    let web = balancers[location].servers[index].host
    if !world.cookies.isEmpty { world.cookies[Int(request.user)] = web }
    let forward = forwards.insert(
      Forward(
        operation: request.tag, client: request.from, location: UInt16(location),
        serverIndex: UInt16(index)))
    forwardDeadlines.insert(
      due: world.now.nanoseconds + clientTimeout(&world), handle: forward)
    forwardDeadlines.arm(.forwards, of: forwards, &world.queue, at: world.now)
    world.traceStep(request.tag, .balanced, by: host, to: web)
    var onward = request
    onward.kind = request.kind == .pathRead ? .webRead : .webWrite
    onward.from = host.rawValue
    onward.to = web.rawValue
    onward.handle = request.tag
    onward.tag = forward
    world.send(onward)
  }

  /// Chooses a web server for the request, and returns its index in the pool. Returns nil if no
  /// server is available.
  private mutating func chooseServer(
    for request: Message, in location: Int, _ world: inout World
  ) -> Int? {
    guard !balancers[location].pool.healthy.isEmpty else {
      // If the location's last web server is being removed, requests that were already in flight
      // still arrive here. Send them to a server that is still draining.
      guard !world.isOpen(location) else { return nil }
      return balancers[location].servers.lastIndex {
        world.hosts[$0.host.index].phase == .draining && world.hosts[$0.host.index].isRunning
      }
    }
    return stickyServerIndex(request.user, location, &world)
      ?? world.settings.path.policy.rule.choose(
        &balancers[location].pool, client: request.process, &stream)
  }

  /// Returns the pool index of the web server named in the client's sticky session cookie. Returns
  /// nil if there is no cookie, or if that server is unhealthy or in another location.
  private func stickyServerIndex(_ user: UInt16, _ location: Int, _ world: inout World) -> Int? {
    guard !world.cookies.isEmpty, let web = world.cookies[Int(user)],
      Int(world.hosts[web.index].location) == location
    else { return nil }
    let index = servers[world.hosts[web.index].webIndex].poolIndex
    return balancers[location].servers[index].isHealthy ? index : nil
  }

  /// How long a client waits for a response before closing its connection, in nanoseconds.
  private func clientTimeout(_ world: inout World) -> Int64 {
    let client = world.settings.client
    return client.retries == 0
      ? client.timeout.nanoseconds : min(client.timeout, client.attemptTimeout).nanoseconds
  }

  /// Relays a web server's response to the client.
  mutating func relayResponse(_ reply: Message, _ world: inout World) {
    guard forwards.contains(reply.tag) else { return }
    let forward = forwards.remove(reply.tag)
    balancers[Int(forward.location)].recordResponse(from: Int(forward.serverIndex))
    var onward = reply
    onward.kind = .pathReply
    onward.from = reply.to
    onward.to = forward.client
    onward.tag = forward.operation
    world.send(onward)
  }

  /// Drops a forwarded request whose client has timed out and closed its connection.
  mutating func abandonForward(_ handle: UInt64) {
    let forward = forwards.remove(handle)
    balancers[Int(forward.location)].recordTimeout(on: Int(forward.serverIndex))
  }
}
