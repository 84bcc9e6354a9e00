// These methods run client-side health checks. A location's clients judge a server's health only by
// their own pings and connections.
extension World {
  /// Extends a location's health table so that it covers `server` and all lower host indexes.
  /// Clients treat a newly added server as up until it stops responding to pings.
  mutating func learnServer(_ server: NodeID, location: Int) {
    while clients[location].lastPong.count <= server.index {
      clients[location].lastPong.append(now.nanoseconds)
      clients[location].unanswered.append(0)
      clients[location].awaited.append(0)
      clients[location].isUp.append(true)
    }
  }

  /// Tells the location's clients that a newly started server is up, so that they don't wait for it
  /// to answer a ping.
  mutating func trustServer(_ server: NodeID, location: Int) {
    guard hosts[server.index].isRunning, reachable(clients[location].host, server) else { return }
    clients[location].lastPong[server.index] = now.nanoseconds
    clients[location].isUp[server.index] = true
  }

  /// Runs one round of health checks for a location's clients. Servers that have not responded
  /// recently are marked as down. Then every storage node is pinged, along with the location's
  /// caches and edge servers. Returns the servers that have just been marked.
  @discardableResult
  mutating func pingServers(location: Int) -> [NodeID] {
    var marked: [NodeID] = []
    let host = clients[location].host
    for server in pinged(by: location) {
      if clients[location].isUp[server.index], givesUp(on: server, location: location),
        hosts[server.index].kind != .storage || heedsPings
      {
        markServer(server, location, downFor: "no response to pings")
        marked.append(server)
      }
      send(Message(kind: .ping, from: host.rawValue, to: server.rawValue))
    }
    queue.push(
      time: now.nanoseconds + settings.client.pingInterval.nanoseconds,
      kind: .pingRound,
      a: UInt32(location))
    return marked
  }

  /// Whether a server has been silent for too long. The host of a frozen process still acknowledges
  /// packets, so `client.ack_timeout` doesn't notice that.
  private func givesUp(on server: NodeID, location: Int) -> Bool {
    let silence = now.nanoseconds - clients[location].lastPong[server.index]
    if let patience = settings.client.patience, silence > patience.nanoseconds { return true }
    let (most, timeout) = (settings.client.maxUnanswered, settings.client.ackTimeout)
    if most > 0, clients[location].unanswered[server.index] >= most { return true }
    return timeout > .zero && silence > timeout.nanoseconds
      && acknowledgesNothing(server, location: location)
  }

  func acknowledgesNothing(_ server: NodeID, location: Int) -> Bool {
    hosts[server.index].isPoweredOff || !reachable(clients[location].host, server)
  }

  /// Whether clients avoid a silent node. Web servers and multi-key queries have health checks.
  @inline(__always)
  private var heedsPings: Bool {
    settings.client.routing != .direct || settings.path.isEnabled
      || settings.workload.queryShare > 0 || driver.avoidsSilentNodes
  }

  /// Clients avoid a node that has refused a connection, until it responds to a ping.
  mutating func noteRefusal(by node: NodeID, location: Int) {
    guard clients[location].isUp[node.index], heedsPings else { return }
    markServer(node, location, downFor: "connection refused")
  }

  func pinged(by location: Int) -> [NodeID] {
    storageNodes.filter { hosts[$0.index].ringRole != .left } + clients[location].activeCaches
      + entryPoints[location].filter(\.isPinged).flatMap(\.hosts)
  }

  mutating func receivePong(_ message: Message) {
    let location = Int(hosts[Int(message.to)].location)
    let server = NodeID(message.from)
    guard message.failure == 0 else { return noteRefusal(by: server, location: location) }
    clients[location].lastPong[server.index] = now.nanoseconds
    clients[location].unanswered[server.index] = 0
    clients[location].awaited[server.index] = 0
    if !clients[location].isUp[server.index] { markServer(server, location, downFor: nil) }
  }

  private mutating func markServer(_ server: NodeID, _ location: Int, downFor reason: String?) {
    clients[location].isUp[server.index] = reason == nil
    note(
      .client,
      "clients in \(locations[location].name) "
        + (reason.map { "stop using \(name(server)): \($0)" } ?? "use \(name(server)) again"))
    chooseCoordinators(location: location)
    trafficMoved()
  }

  mutating func chooseCoordinators() {
    for location in clients.indices { chooseCoordinators(location: location) }
  }

  /// Chooses the coordinators for a location's clients. These are the healthy storage nodes in that
  /// location or, if there are none, the healthy nodes elsewhere.
  mutating func chooseCoordinators(location: Int) {
    let usable = nodesKnown(toClientsIn: location).filter {
      clients[location].isUp[$0.index] && serves($0)
    }
    let near = usable.filter { Int(hosts[$0.index].location) == location }
    clients[location].coordinators = ContiguousArray((near.isEmpty ? usable : near).map(\.rawValue))
  }

  /// The nodes that a location's clients may use as coordinators. Without `client.remote_failover`,
  /// these are only the location's own nodes, if it has any.
  func nodesKnown(toClientsIn location: Int) -> [NodeID] {
    guard !settings.client.remoteFailover else { return storageNodes }
    let own = storageNodes.filter {
      Int(hosts[$0.index].location) == location && hasJoined($0)
    }
    return own.isEmpty ? storageNodes : own
  }

  /// Whether the node accepts requests. A node starts accepting them when it has joined the ring,
  /// and stops when it has handed over its keys. It also pauses during a planned restart.
  @inline(__always)
  func serves(_ node: NodeID) -> Bool {
    hasJoined(node) && hosts[node.index].lifecycle.phase != .restarting
  }

  /// Whether the node has received its keys, and not handed them over yet.
  @inline(__always)
  private func hasJoined(_ node: NodeID) -> Bool {
    let role = hosts[node.index].lifecycle.role
    return role == .member || role == .leaving
  }
}
