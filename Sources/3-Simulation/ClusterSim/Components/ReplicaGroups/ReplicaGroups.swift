/// The replica groups, and the storage engine that runs them. Each group stores some of the keys
/// and has its own log.
package struct ReplicaGroups {
  package var servers = GroupServers()
  /// The engine that `storage.engine` selects, or nil for the leaderless store.
  var engine: (any GroupEngine)?
  /// By server. It is only for display, and no part of the state hash.
  var activity: [LogActivity] = []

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
  func canServe(_ kind: Operation.Kind, _ group: GroupID, location: Int, _ world: inout World)
    -> Bool
  {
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
  /// Answers a driver's question who leads a group. Under `client.discovery` `ask`, the host names
  /// the leader that it has heard of. Otherwise it speaks only for itself.
  @inline(never)
  mutating func answer(_ hello: Message, _ world: inout World) {
    let (host, group) = (NodeID(hello.to), hello.logGroup)
    var reply = hello.acknowledgment(.helloReply)
    reply.other = .max
    if world.driver.search == .hearsay, !world.followersForward {
      reply.other = engine?.announcedLeader(of: group, at: host, servers)?.rawValue ?? .max
    } else if let server = servers.server(of: group, on: host),
      let term = engine!.servedTerm(of: server, &servers, &world)
    {
      (reply.other, reply.term) = (host.rawValue, term)
    }
    world.send(reply)
  }
}
