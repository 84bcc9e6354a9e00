// Runs the servers' state machines and carries out the effects that they return.
extension RaftEngine {
  func nextTime(
    of server: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Int64 { nodes[server].due }

  mutating func fire(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    act(server, &servers, &world) { node, now, stream, effects in
      node.fire(now: now, &stream, &effects)
    }
  }

  /// Runs one step of a server's state machine and carries out its effects.
  mutating func act(
    _ server: Int,
    _ servers: inout GroupServers, _ world: inout World,
    _ body: (inout RaftNode, Int64, inout RandomStream, inout [RaftEffect]) -> Void
  ) {
    let clock = world.clock(of: servers[server].host)
    var effects = self.effects
    self.effects = []
    if !world.settings.storage.fsync { noteDiskChange(server, &servers, &world) }
    body(&nodes[server], clock, &stream, &effects)
    for effect in effects { perform(effect, server, &servers, &world) }
    if nodes[server].disk.log.needsSync {
      nodes[server].disk.log.needsSync = false
      servers.syncDisk(of: servers[server].host, &world)
    }
    effects.removeAll(keepingCapacity: true)
    self.effects = effects
    arm(server, &servers, &world)
  }

  private mutating func perform(
    _ effect: RaftEffect, _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    let group = servers[server].group
    let host = servers[server].host
    switch effect {
    // Raft sends again what a stalled server couldn't.
    case .send(let message)
    where world.now.nanoseconds < world.hosts[host.index].stalledUntil && message.kind != .snapshot:
      break
    case .send(let message):
      if message.kind == .preVote || message.kind == .vote,
        let leader = servers.leaderships.last(where: { $0.group == group })
      {
        world.declareFailed(leader.host, by: host)
      }
      var payload = GroupServers.Payload(content: message)
      if message.kind == .snapshot {
        snapshotsSent += 1
        payload.keys = snapshot(of: server, &servers, &world)
        sendSnapshot(payload, from: server, to: message.to, &servers, &world)
        return
      }
      send(
        payload, message.entries.isEmpty ? .log : .logAppend, from: server, to: message.to,
        &servers,
        &world)
    case .apply(let index, let entry, let offset):
      apply(entry, at: index + offset, server, &servers, &world)
    case .restore:
      // Once a disk has lost entries, the server's own versions may be later than the snapshot's and
      // still be wrong.
      if diskLoss != nil { dropKeys(of: server, &servers, &world) }
      dropGoneShards(server, &servers, &world)
    case .diverged: discardState(server, &servers, &world)
    case .readReady(let tag): serveRead(tag, server, &servers, &world)
    case .readRefused(let tag):
      if let request = servers.removePending(tag, at: server) { refuse(request, &servers, &world) }
    case .elected:
      elections += 1
      servers.beginLeadership(of: server, term: Int(nodes[server].term), at: world.now)
      world.note(
        inGroup: group, "\(world.name(host)) leads in term \(nodes[server].term)")
      guard diskLoss != nil else { return }
      rebaseVersions(server, &servers, &world)
      correctShards(of: server, &servers, &world)
    case .steppedDown:
      servers.endLeaderships(of: [server], at: world.now)
      world.note(inGroup: group, "\(world.name(host)) steps down")
    }
  }

  /// Applies a log entry to the keys of the group. A key's version is the index
  /// of the entry that wrote it.
  private mutating func apply(
    _ entry: RaftEntry, at index: UInt64, _ server: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let host = servers[server].host
    switch entry.kind {
    case .put:
      let request = servers.removePending(entry.tag, at: server)
      var time = entry.versionTime(at: index)
      switch entry.outcome {
      case .refused:
        if let request { refuse(request, &servers, &world) }
        return
      case .applied:
        if nodes[server].writes.time(of: entry.value) == nil { hasAppliedLateWrite = true }
      // A duplicate gets the same reply as the original write.
      case .duplicate: time = nodes[server].writes.time(of: entry.value) ?? time
      }
      world.hosts[host.index].writesServed += 1
      let write = Versioned(
        version: Version(time: Int64(time), node: entry.host), value: entry.value)
      if entry.outcome == .applied {
        if world.ledger.hasRepeats, ledTerm(of: server) == entry.term {
          if world.ledger.isRepeated(write.value) { world.noteStoredAgain(write, key: entry.key) }
          world.noteApplying(write, key: entry.key, at: host)
        }
        world.storeVersion(write, key: entry.key, at: host)
      }
      if let request { servers.reply(request, write, &world) }
    case .read: serveRead(entry.tag, server, &servers, &world)
    case .adopt(let time):
      guard keepsShard(of: entry.key, server, &world) else { return }
      world.storeVersion(
        Versioned(version: Version(time: Int64(time), node: entry.host), value: entry.value),
        key: entry.key, at: host)
    case .shard(let step):
      // A leader that replays an entry of an earlier term has yet to apply the writes after it.
      if step.step == .own, diskLoss != nil, ledTerm(of: server) == entry.term {
        countLostWrites(server, &servers, &world)
      }
      applyShardStep(step, replyTag: entry.tag, server, &servers, &world)
    case .noop where diskLoss != nil && ledTerm(of: server) == entry.term:
      countLostWrites(server, &servers, &world)
    case .noop, .voters, .recall, .rebase: break
    }
  }

  mutating func serveRead(
    _ tag: UInt64, _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard let request = servers.removePending(tag, at: server) else { return }
    guard mayRead(request.key, server, &world) else {
      refuse(request, &servers, &world)
      return
    }
    let host = servers[server].host.index
    world.hosts[host].readsServed += 1
    servers.reply(request, world.hosts[host].store.get(request.key), &world)
  }

  private func snapshot(of server: Int, _ servers: inout GroupServers, _ world: inout World) -> [(
    key: UInt32, entry: Versioned
  )] {
    let host = servers[server].host
    return (0..<UInt32(world.keys.count)).compactMap { key in
      guard keepsShard(of: key, server, &world) else { return nil }
      let entry = world.hosts[host.index].store.get(key)
      return entry.version > .none ? (key, entry) : nil
    }
  }

  // MARK: Messages between servers

  mutating func receive(_ message: Message, _ servers: inout GroupServers, _ world: inout World) {
    let host = NodeID(message.to)
    let payload = payloads[message.payload]
    release(message.payload)
    let (to, from) = (payload.content.to, payload.content.from)
    guard let server = servers.receiver(of: message, at: to, from: from) else { return }
    if world.traces.ledger != nil {
      noteReplicatedWrites(payload.content, server, from: NodeID(message.from), &servers, &world)
    }
    act(server, &servers, &world) { node, now, stream, effects in
      node.receive(payload.content, now: now, &stream, &effects)
    }
    guard payload.content.kind == .snapshot, payload.content.term == nodes[server].term else {
      return
    }
    for item in payload.keys { world.hosts[host.index].store.apply(item.entry, to: item.key) }
    servers.syncDisk(of: host, &world)
  }

  func visitCopies(
    in places: CopyPlaces, _ servers: GroupServers, _ body: (UInt32, Versioned) -> Void
  ) {
    guard places.contains(.logs) else { return }
    for (server, node) in nodes.enumerated() where !servers[server].isRetired {
      node.visitUnapplied { entry, time in
        let version = Version(time: Int64(time), node: entry.host)
        body(entry.key, Versioned(version: version, value: entry.value))
      }
    }
  }
}
