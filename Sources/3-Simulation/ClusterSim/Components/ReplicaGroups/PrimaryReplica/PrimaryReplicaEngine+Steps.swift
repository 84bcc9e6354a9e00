import Formatting

// Runs the servers' state machines and carries out the effects that they return.
extension PrimaryReplicaEngine {
  /// Returns the replica group's newest primary. If the group has no primary, returns the server
  /// with the most advanced log.
  func leading(_ group: GroupID, _ servers: GroupServers) -> Int {
    let present = servers.present(group)
    return present.filter { nodes[$0].role == .primary }
      .max { nodes[$0].disk.timeline < nodes[$1].disk.timeline }
      ?? present.max { nodes[$0].logStatus.isBefore(nodes[$1].logStatus) }!
  }

  // MARK: Time

  mutating func nextTime(
    of server: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Int64 {
    armReplay(server, &servers, &world)
    return nodes[server].due
  }

  mutating func fire(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    let dead = deadMembers(of: server, &servers, &world)
    act(server, &servers, &world) { node, now, effects in
      node.fire(now: now, dead: dead, &effects)
    }
  }

  mutating func due(_ event: Event, _ servers: inout GroupServers, _ world: inout World) {
    switch event.kind {
    case .replay:
      guard event.a == world.hosts[Int(event.node)].epoch else { return }
      finishReplay(Int(event.b), &servers, &world)
    case .logAnnounce: announceDue(event, &servers, &world)
    case .addressMoves: addressMoves(event, &servers, &world)
    default: preconditionFailure("this engine has no \(event.kind)")
    }
  }

  /// Returns the members of the server's replica group that the server's host believes to be dead.
  func deadMembers(of server: Int, _ servers: inout GroupServers, _ world: inout World) -> SlotSet {
    let host = servers[server].host
    guard let table = world.members[host.index]?.table, table.deadCount > 0 else { return [] }
    var dead = SlotSet()
    for (slot, other) in servers.groups[servers[server].group].enumerated()
    where !servers[other].isRetired && !table.isNotDead(servers[other].host) {
      dead.insert(slot)
    }
    return dead
  }

  /// Starts replaying the next log entry. Entries are replayed one at a time, and each takes as
  /// long as a write.
  private mutating func armReplay(
    _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    let host = servers[server].host
    guard !nodes[server].isReplaying, let entry = nodes[server].unreplayed else { return }
    nodes[server].isReplaying = true
    // A new shard's keys are loaded in bulk. Only one log entry per batch takes time to replay, so
    // a whole batch costs as much as one write.
    let isInBatch =
      entry.adopted != nil
      && !nodes[server].applied.isMultiple(of: UInt64(nodes[server].options.batch))
    let lag =
      nodes[server].role == .replica
      ? nodes[server].exceptions.replayLags[servers[server].slot] : nil
    if let wait = lag.map({ entry.writtenAt + $0 - world.clock(of: host) }), wait > 0 {
      world.setTimer(host, .replay, value: UInt64(server), after: wait)
    } else if isInBatch {
      world.setTimer(host, .replay, value: UInt64(server), after: 0)
    } else if world.settings.replication.replayOnWorkers {
      world.beginReplayJob(of: server, at: host)
    } else {
      let service = world.work(world.settings.host.writeService, at: host)
      world.setTimer(host, .replay, value: UInt64(server), after: service)
    }
  }

  private mutating func finishReplay(
    _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    let host = servers[server].host
    guard world.hosts[host.index].state == .up, !servers[server].isRetired else { return }
    if world.hosts[host.index].gray {
      world.setTimer(host, .replay, value: UInt64(server), after: 100_000_000)
      return
    }
    nodes[server].isReplaying = false
    let entry = nodes[server].unreplayed
    if let entry, entry.kind == .put {
      let position = nodes[server].applied + 1
      storeLoggedEntry(entry, at: position, server, &servers, &world)
    }
    noteDiskChange(server, &servers, &world)
    act(server, &servers, &world) { node, now, effects in node.replayed(now: now, &effects) }
    if let entry, entry.belongsToMove {
      applyShardRecord(entry, at: nodes[server].applied, server, &servers, &world)
    }
  }

  /// Returns the value and version that a log entry writes. The version is built from the entry's
  /// log index and the host of the primary that created it, so every server computes the same one.
  func logged(
    _ entry: LogRecord, at position: UInt64, _ server: Int, _ servers: GroupServers
  ) -> Versioned {
    let author = servers.host(at: entry.timeline.author, of: servers[server].group)
    return Versioned(
      version: Version(
        time: LogPosition(entry.generation, entry.timeline, position).time, node: author.rawValue),
      value: entry.value)
  }

  private mutating func storeLoggedEntry(
    _ entry: LogRecord, at position: UInt64, _ server: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let host = servers[server].host
    world.hosts[host.index].writesServed += 1
    if servers.moves.number > 0,
      isSuperseded(entry.key, UInt32(entry.generation), by: server, &servers, &world)
    {
      return
    }
    let write = logged(entry, at: position, server, servers)
    if world.ledger.hasRepeats, nodes[server].role == .primary {
      reportApplying(write, key: entry.key, at: server, servers, &world)
    }
    world.storeVersion(write, key: entry.key, at: host)
  }

  // MARK: Effects

  /// Runs one step of a server's state machine and carries out its effects.
  mutating func act(
    _ server: Int,
    _ servers: inout GroupServers, _ world: inout World,
    _ body: (inout PrimaryReplicaNode, Int64, inout [PrimaryReplicaEffect]) -> Void
  ) {
    let clock = world.clock(of: servers[server].host)
    var effects = self.effects
    self.effects = []
    noteDiskChange(server, &servers, &world)
    let applied = nodes[server].applied
    body(&nodes[server], clock, &effects)
    if nodes[server].disk.log.needsSync {
      nodes[server].disk.log.needsSync = false
      syncDisk(with: server, appliedTo: min(applied, nodes[server].applied), &servers, &world)
    }
    for effect in effects { perform(effect, server, &servers, &world) }
    effects.removeAll(keepingCapacity: true)
    self.effects = effects
    if !servers.moves.heldMessages.isEmpty { sendHeldMessages(server, &servers, &world) }
    arm(server, &servers, &world)
  }

  /// Syncs the host's disk. After a crash, the server will roll back to log index `applied`. The
  /// caller passes this index because the server marks entries as applied before their writes reach
  /// the key-value store.
  mutating func syncDisk(
    with server: Int, appliedTo applied: UInt64, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard !world.settings.storage.fsync else { return }
    servers.syncDisk(of: servers[server].host, &world)
    noteDiskChange(server, &servers, &world)
    nodes[server].trimFloor = applied
  }

  private mutating func perform(
    _ effect: PrimaryReplicaEffect, _ server: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let host = servers[server].host
    let group = servers[server].group
    switch effect {
    case .send(let message): send(message, server, &servers, &world)
    case .commit(let position, let entry):
      switch entry.kind {
      case .put:
        storeLoggedEntry(entry, at: position, server, &servers, &world)
        // The entry is committed, meaning that it has as many acknowledgments as the replication
        // mode requires. Reply to the client.
        if let request = servers.removePending(entry.tag, at: server) {
          servers.reply(request, logged(entry, at: position, server, servers), &world)
        }
      case .shard, .adopt: applyShardRecord(entry, at: position, server, &servers, &world)
      case .promotion, .membership: break
      }
    case .restore: break
    case .electionStarted:
      if electionBegan[group] == nil {
        electionBegan[group] = world.now
        // Without automatic failover, this is only how a restarted primary takes up its role.
        guard world.settings.replication.failsOverByItself else { break }
        world.note(inGroup: group, "\(world.name(host)) starts an election")
      }
    case .electionCanceled(let heard):
      if heard { electionBegan[group] = nil }
      canceledElections += 1
    case .promoted: promoted(server, &servers, &world)
    case .ready: ready(server, &servers, &world)
    case .demoted:
      primaryChanges += 1
      servers.endLeaderships(of: [server], at: world.now)
      servers.interruptPending(of: server, &world)
      servers.dropPending(of: [server])
      let role = world.settings.replication.decider.leaderWord
      world.note(inGroup: group, "\(world.name(host)) is no longer the \(role)")
      world.topologyChanged()
    case .fellBack:
      fallbacks += 1
      world.note(
        inGroup: group, "no replica acknowledged in time: \(world.name(host)) falls back to async")
    case .semiSyncResumed:
      world.note(inGroup: group, "a replica has caught up: semi-sync resumes")
    }
  }

  private mutating func send(
    _ message: PrimaryReplicaMessage, _ server: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    var payload = GroupServers.Payload(content: message)
    var kind = MessageKind.log
    switch message.kind {
    case .ship:
      entriesShipped += message.entries.count
      kind = .logShip
      backOffIfPartitioned(server, to: message.to, &servers, &world)
      if world.scripts.isHolding, holds(message, from: server, &servers, &world) { return }
    case .snapshot:
      snapshotsSent += 1
      payload.keys =
        servers.moves.number > 0
        ? shardContents(of: server, &servers, &world)
        : servers.contents(of: servers[server].group, at: servers[server].host, &world)
      let receiver = servers.groups[servers[server].group][Int(message.to)]
      let store = world.hosts[servers[receiver].host.index].store
      let size =
        rewinds(receiver, world) ? payload.keys.count { store.get($0.key) != $0.entry } : nil
      sendSnapshot(payload, size: size, from: server, to: message.to, &servers, &world)
      return
    case .shipped:
      if withholdsReport(of: server, servers[server].host, &world) { return }
      acknowledgements += 1
    case .behind, .refused, .vote, .voteReply, .promote: break
    }
    send(
      payload, kind, from: server, to: message.to,
      isHeartbeat: kind == .logShip && message.entries.isEmpty, &servers, &world)
  }

  private mutating func holds(
    _ shipment: PrimaryReplicaMessage, from server: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) -> Bool {
    let log = nodes[server].disk.log
    return sendHolding(
      shipment, .logShip, timeline: shipment.timeline, from: server, to: shipment.to, &servers,
      &world
    ) { entries, position in
      var part = shipment
      (part.position, part.positionTimeline) = (position, log.timeline(at: position))
      part.entries = Array(shipment.entries[entries])
      return part
    }
  }

  /// Whether a snapshot for this server takes only as long as the keys that it lacks. Those are what
  /// a real replica fetches after it has truncated its log to the last entry in common.
  private func rewinds(_ server: Int, _ world: World) -> Bool {
    world.settings.replication.rewind && !nodes[server].disk.isBlank
  }

  // MARK: Messages between servers

  mutating func receive(_ message: Message, _ servers: inout GroupServers, _ world: inout World) {
    if message.kind == .logAnnounce {
      learnPrimary(
        of: NodeID(message.from), group: message.logGroup, timeline: message.timeline,
        at: NodeID(message.to), &servers, &world)
      return
    }
    if message.kind == .voterHeartbeat || message.kind == .voterAck {
      voterState!.heartbeats.receive(message, &world)
      return
    }
    if message.kind == .logReplay {
      finishReplay(message.replayingServer, &servers, &world)
      return
    }
    let host = NodeID(message.to)
    let payload = payloads[message.payload]
    release(message.payload)
    let (to, from) = (payload.content.to, payload.content.from)
    guard let server = servers.receiver(of: message, at: to, from: from) else { return }
    if payload.content.kind == .ship, isHeldUp(from: from, to: server, &servers, &world) {
      return
    }
    if let source = nodes[server].source, source != from,
      waitsForSilentPrimary(server, source, servers, world)
    {
      return noteStuckReport(of: server, to: source, servers, world)
    }
    if awaitsSentinels(server, despite: payload.content, &world) { return }
    // A replica that has restarted needs a new link to its master, so a message that was still under
    // way when the master was lost must not make it eligible for promotion.
    if world.settings.replication.decider == .masters, nodes[server].source == nil,
      payload.content.kind == .ship || payload.content.kind == .snapshot,
      world.hosts[Int(message.from)].state != .up || !world.reachable(host, NodeID(message.from))
    {
      return
    }
    if payload.content.kind == .behind, refuses(payload.content, at: server, servers, &world) {
      return
    }
    if world.traces.ledger != nil {
      noteReplicatedWrites(payload.content, server, from: NodeID(message.from), &servers, &world)
    }
    let dead = deadMembers(of: server, &servers, &world)
    let rewinds = payload.content.kind == .snapshot && rewinds(server, world)
    var restored = false
    act(server, &servers, &world) { node, now, effects in
      node.receive(payload.content, now: now, dead: dead, &effects)
      restored = effects.contains { if case .restore = $0 { true } else { false } }
    }
    switch payload.content.kind {
    case .ship, .snapshot:
      learnPrimary(
        of: NodeID(message.from), group: message.logGroup, timeline: payload.content.timeline,
        at: host, &servers, &world)
    case .shipped, .behind, .refused, .vote, .voteReply, .promote: break
    }
    guard restored else { return }
    if servers.moves.number > 0 {
      installShardContents(payload.keys, server, &servers, &world)
    } else {
      for item in payload.keys { world.hosts[host.index].store.replace(item.entry, at: item.key) }
    }
    servers.syncDisk(of: host, &world)
    world.note(
      inGroup: message.logGroup,
      rewinds
        ? "\(world.name(host)) rewound its log and caught up"
        : "\(world.name(host)) installed a snapshot (\(counted(payload.keys.count, "key")))")
    reportLostEntries(of: message.logGroup, .failover, servers, &world)
  }
}
