/// The replica groups, and the storage engine that runs them. Each group stores some of the keys
/// and has its own log.
package struct ReplicaGroups {
  package var servers = GroupServers()
  /// The engine that `storage.engine` selects, or nil for the leaderless store.
  var engine: (any GroupEngine)?

  package var hasLeaders: Bool { engine is any LeaderEngine }

  mutating func start(_ world: inout World) {
    guard let type = world.settings.storage.engine.type else { return }
    servers = GroupServers(world)
    engine = type.init(&servers, &world)
  }

  @inline(never)
  mutating func due(_ event: Event, _ world: inout World) {
    switch event.kind {
    case .serverTimer: engine!.timerDue(event, &servers, &world)
    case .groupRetry: engine!.retryDue(event, &servers, &world)
    case .snapshotStep: engine!.snapshotChunkDue(event, &servers, &world)
    case .shardMove: engine!.shardMoveDue(event, &servers, &world)
    case .movement:
      engine!.reconcile(&servers, &world)
      if servers.reconciliation == nil { balanceLeaders(&world) }
    case .cleanup: engine!.dropUnownedKeys(&servers, &world)
    default: engine!.due(event, &servers, &world)
    }
  }

  mutating func balanceLeaders(_ world: inout World) {
    guard var engine = engine as? any LeaderEngine else { return }
    engine.balanceLeaders(&servers, &world)
    self.engine = engine
  }

  /// Handles a message for the replica groups. If the message needs a worker, this method is called
  /// after the worker has finished. Otherwise it is called on arrival.
  @inline(never)
  mutating func receive(_ message: Message, _ world: inout World) {
    switch message.kind {
    case .raftRequest, .logRead, .logWrite: engine!.serve(message, &servers, &world)
    case .groupReply: engine!.receiveReply(message, &world)
    case .groupRefused: engine!.receiveRefusal(message, &servers, &world)
    case .snapshotChunk: engine!.receiveSnapshotChunk(message, &servers, &world)
    case .snapshotAck: engine!.receiveChunkAck(message, &servers, &world)
    case .directoryRequest: servers.moves.serveDirectory(message, &world)
    case .shard, .shardCopy: engine!.receiveShard(message, &servers, &world)
    default: engine!.receive(message, &servers, &world)
    }
  }

  /// Whether the cluster could serve a request from a location's clients now, with any engine.
  @inline(__always)
  func isAvailable(_ kind: Operation.Kind, key: UInt32, location: Int, _ world: inout World) -> Bool
  {
    world.hasGroups
      ? canServe(kind, world.shardGroup(of: key), location: location, &world)
      : world.isAvailableOnRing(kind, key: key, location: location)
  }

  /// Whether a replica group can serve a request from a location's clients, across the present
  /// partitions. Inlining this method would make the caller copy the whole `World`.
  @inline(never)
  func canServe(_ kind: Operation.Kind, _ group: Int, location: Int, _ world: inout World) -> Bool {
    let (reach, settings) = (world.reach[location], world.settings.replication)
    guard !world.network.rules.isEmpty, world.routesDirectly else {
      return engine!.canServe(kind, group, side: reach, servers, settings)
    }
    // The clients may reach servers that can't reach each other, so each has a side of its own.
    let hosts = servers.hosts(ofGroup: group).filter {
      world.hosts[$0.index].state == .up && !world.hosts[$0.index].gray
    }
    return hosts.contains { host in
      let side = NodeSet(hosts.filter { world.reachable(host, $0) })
      return reach.contains(host) && engine!.canServe(kind, group, side: side, servers, settings)
    }
  }

  /// Adds a reference to a message's payload when the network duplicates the message, because both
  /// copies share the payload.
  mutating func retain(_ payload: UInt64, of kind: MessageKind) {
    switch kind {
    case .log, .logAppend, .logShip: engine!.retain(payload)
    case .shard, .shardCopy: servers.moves.payloads.retain(payload)
    default: break
    }
  }

  /// Releases the payload of a message that was lost or has been handled.
  mutating func release(_ payload: UInt64, of kind: MessageKind) {
    switch kind {
    case .log, .logAppend, .logShip: engine!.release(payload)
    case .shard, .shardCopy: servers.moves.payloads.release(payload)
    default: break
    }
  }
}

extension ReplicaGroups {
  /// Returns the node to which a client sends a request when `client.routing` is `direct`. The
  /// client picks the most recent leader of the key's replica group or, if the request needs no
  /// leader, picks nodes round-robin. Nodes that refuse the connection are skipped.
  @inline(never)
  func directTarget(
    _ kind: Operation.Kind, key: UInt32, location: Int, _ world: inout World
  ) -> UInt16? {
    let client = world.clients[location].host
    // A killed process closes its connections, which a client driver notices immediately. A frozen
    // process leaves them open.
    func connects(_ node: NodeID) -> Bool { world.hosts[node.index].state != .killed }
    let readsAnywhere = kind == .read && world.settings.readsAnyReplica
    guard let engine = engine as? any LeaderEngine, !readsAnywhere else {
      for _ in world.clients[location].coordinators.indices {
        let next = world.clients[location].chooseCoordinator()!
        if connects(NodeID(next)) { return next }
      }
      return world.nodesKnown(toClientsIn: location).first {
        connects($0) && world.clients[location].isUp[$0.index] && world.serves($0)
      }?.rawValue
    }
    var newest: (term: UInt32, host: NodeID)?
    for server in servers.groups[world.shardGroup(of: key)] where !servers[server].isRetired {
      let host = servers[server].host
      guard let term = engine.ledTerm(of: server), term >= newest?.term ?? 0, connects(host),
        world.reachable(client, host)
      else { continue }
      newest = (term, host)
    }
    guard let host = newest?.host else {
      return engine.forwarder(of: world.shardGroup(of: key), for: client, servers, &world)?.rawValue
    }
    // A client that has met a later leader never goes back to a deposed one.
    let group = world.shardGroup(of: key) + 1
    if let known = servers.leaderships.last(where: {
      $0.group == group && world.reachable(client, $0.host)
    }), known.host != host,
      servers.leaderships.contains(where: {
        $0.group == group && $0.host == host && $0.until == nil && $0.term < known.term
      })
    {
      return nil
    }
    return host.rawValue
  }
}
