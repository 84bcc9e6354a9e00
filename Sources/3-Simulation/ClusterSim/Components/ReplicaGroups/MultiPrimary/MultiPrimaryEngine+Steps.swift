// Handles requests in multi-primary replication. A primary replies to a write immediately and
// replicates it afterward.
extension MultiPrimaryEngine {
  func nextTime(
    of server: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Int64 { nodes[server].due }

  mutating func fire(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    let clock = world.clock(of: servers[server].host)
    if nodes[server].source != nil, servers.isReceivingSnapshot(server, &world) {
      nodes[server].noteSnapshotProgress()
    }
    act(server, &servers, &world) { node, effects in node.fire(now: clock, &effects) }
  }

  /// Whether concurrent writes are kept as siblings instead of overwriting each other.
  func keepsSiblings(_ world: World) -> Bool { world.settings.storage.versions == .vector }

  mutating func act(
    _ server: Int, _ servers: inout GroupServers, _ world: inout World,
    _ body: (inout MultiPrimaryNode, inout [PeerEffect]) -> Void
  ) {
    var effects = self.effects
    self.effects = []
    noteDiskChange(server, &servers, &world)
    let wasBlank = nodes[server].disk.isBlank
    body(&nodes[server], &effects)
    if wasBlank, !nodes[server].disk.isBlank { world.topologyChanged() }
    for effect in effects { perform(effect, server, &servers, &world) }
    effects.removeAll(keepingCapacity: true)
    self.effects = effects
    arm(server, &servers, &world)
  }

  private mutating func perform(
    _ effect: PeerEffect, _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    switch effect {
    case .send(let message): send(message, server, &servers, &world)
    case .apply(let entry):
      let host = servers[server].host
      world.hosts[host.index].writesServed += 1
      store(entry.entry, key: entry.key, at: server, servers, &world)
      // The replicated write is readable immediately, but applying it still occupies a worker for
      // the usual service time.
      if world.settings.replication.replayOnWorkers,
        world.hosts[host.index].workers.urgent.count < world.settings.host.queue
      {
        world.beginReplayJob(of: server, at: host)
      }
    case .merge: break
    }
  }

  /// Stores a version. With a truncated clock, the result of a merge depends on the order of its
  /// inputs. The primaries still agree in the end, because each logs the siblings that it arrives at.
  private mutating func store(
    _ entry: Versioned, key: UInt32, at server: Int, _ servers: GroupServers, _ world: inout World
  ) {
    let host = servers[server].host
    let before = world.hosts[host.index].store.get(key)
    world.storeVersion(entry, key: key, at: host)
    let after = world.hosts[host.index].store.get(key)
    guard after != before, after != entry, world.vector.table.hasTruncatedClock(after.set) else {
      return
    }
    nodes[server].relay([PeerEntry(key: key, entry: after, writtenAt: world.clock(of: host))])
  }

  private mutating func send(
    _ message: PeerMessage, _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    var payload = GroupServers.Payload(content: message)
    entriesShipped += message.entries.count
    if world.scripts.isHolding, message.kind == .ship {
      let isHeld = sendHolding(message, .log, from: server, to: message.to, &servers, &world) {
        PeerMessage(
          kind: .ship, from: message.from, to: message.to, position: $1,
          entries: Array(message.entries[$0]))
      }
      if isHeld { return }
    }
    guard message.kind == .snapshot else {
      send(payload, .log, from: server, to: message.to, &servers, &world)
      return
    }
    snapshotsSent += 1
    payload.keys = servers.contents(of: servers[server].group, at: servers[server].host, &world)
    sendSnapshot(payload, from: server, to: message.to, &servers, &world)
  }

  mutating func receive(_ message: Message, _ servers: inout GroupServers, _ world: inout World) {
    guard message.kind != .logReplay else { return }
    let host = NodeID(message.to)
    let payload = payloads[message.payload]
    release(message.payload)
    let (to, from) = (payload.content.to, payload.content.from)
    guard let server = servers.receiver(of: message, at: to, from: from) else { return }
    // Over a slow link, a new primary asks several others before the first chunk reaches it.
    if payload.content.kind == .snapshotRequest,
      case let requester = servers.groups[message.logGroup][Int(from)],
      nodes[requester].disk.isBlank, servers.isReceivingSnapshot(requester, &world)
    {
      return
    }
    let wasBlank = nodes[server].disk.isBlank
    act(server, &servers, &world) { node, effects in node.receive(payload.content, &effects) }
    guard payload.content.kind == .snapshot else { return }
    var deferred: [PeerEntry] = []
    for item in payload.keys {
      if !wasBlank, world.isBehind(world.hosts[host.index].store.get(item.key), item.entry) {
        deferred.append(
          PeerEntry(key: item.key, entry: item.entry, writtenAt: world.clock(of: host)))
      }
      store(item.entry, key: item.key, at: server, servers, &world)
    }
    if !deferred.isEmpty { act(server, &servers, &world) { node, _ in node.relay(deferred) } }
    world.note(inGroup: message.logGroup, "\(world.name(host)) installed a snapshot")
  }

  // MARK: Requests

  func canServe(
    _ kind: Operation.Kind, _ group: GroupID, side: NodeSet, _ servers: GroupServers,
    _ settings: Settings.Replication
  ) -> Bool {
    servers.groups[group].contains {
      servers[$0].counts && side.contains(servers[$0].host) && !nodes[$0].disk.isBlank
    }
  }

  /// Picks a primary for a node's clients. It prefers the node itself, then a primary in the same
  /// location, then any primary.
  mutating func target(
    in group: GroupID, isWrite: Bool, at node: NodeID, attempt: UInt8,
    _ servers: inout GroupServers,
    _ world: inout World
  ) -> NodeID? {
    let serving = servers.groups[group]
      .filter { servers[$0].counts && servers[$0].leavesSince == nil }
      .map { servers[$0].host }
    if serving.contains(node) { return node }
    let table = world.members[node.index]!.table
    let usable = serving.filter { table.isNotDead($0) }
    let near = usable.filter { world.hosts[$0.index].location == world.hosts[node.index].location }
    let choice = near.isEmpty ? usable : near
    guard !choice.isEmpty else { return nil }
    // All groups share the counter, so wrapping it at one group's count would favor some primaries.
    turn += 1
    return choice[turn % choice.count]
  }

  mutating func serve(
    _ request: GroupServers.Pending, _ write: Versioned, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let (server, host) = (request.server, servers[request.server].host)
    guard !nodes[server].disk.isBlank else {
      servers.reply(request, failure: .notEnoughReplicas, &world)
      return
    }
    var entry = world.hosts[host.index].store.get(request.key)
    if request.isRead {
      world.hosts[host.index].readsServed += 1
    } else {
      entry = Versioned(version: world.nextVersion(at: host), value: write.value)
      if keepsSiblings(world) {
        entry = world.newSibling(entry, key: request.key, context: write.set, at: host)
      }
      world.beginWrite(
        entry, key: request.key, coordination: request.handle, waitsForMajority: false)
      let written = PeerEntry(key: request.key, entry: entry, writtenAt: world.clock(of: host))
      act(server, &servers, &world) { node, effects in node.write(written, &effects) }
      store(entry, key: request.key, at: server, servers, &world)
      world.hosts[host.index].writesServed += 1
      if world.traces.ledger != nil {
        world.traceReplication(ofCoordination: request.handle, by: host)
      }
      if world.ledger.followsWrites { world.completeWrite(entry, key: request.key, waited: [host]) }
    }
    servers.reply(request, entry, &world)
  }

  func visitCopies(
    in places: CopyPlaces, _ servers: GroupServers, _ body: (UInt32, Versioned) -> Void
  ) {
    guard places.contains(.transit) else { return }
    for (server, node) in nodes.enumerated() where !servers[server].isRetired {
      let others = servers.present(servers[server].group).filter { $0 != server }
      let shipped = others.map { nodes[$0].disk.received[Int(node.me)] }.min() ?? node.last
      let unshipped = Int(node.last - min(shipped, node.last))
      for entry in node.disk.entries.suffix(places.contains(.shippedLogs) ? .max : unshipped) {
        body(entry.key, entry.entry)
      }
    }
    payloads.visit { payload in
      for entry in payload.content.entries { body(entry.key, entry.entry) }
      for item in payload.keys { body(item.key, item.entry) }
    }
  }
}
