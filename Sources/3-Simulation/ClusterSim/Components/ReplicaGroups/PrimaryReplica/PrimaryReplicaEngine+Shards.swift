// Moves shards between replica groups. Each step of a move, and each moved key, goes through the
// replication log like a write. A move is always replicated synchronously: the primary confirms a
// step only when the step's log entries would survive any failover.
extension PrimaryReplicaEngine {
  static var maxShardMoves: Int { LogPosition.maxGeneration }

  func leader(
    of group: GroupID, knownTo node: NodeID, attempt: UInt8, _ servers: inout GroupServers,
    _ world: inout World
  ) -> NodeID? { address(of: group, at: node) }

  mutating func learn(parents: ContiguousArray<UInt16>) {
    for server in nodes.indices { nodes[server].disk.log.parents = parents }
  }

  func keeps(
    _ key: UInt32, on host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    servers.server(of: world.shardGroup(of: key), on: host) != nil
      || servers.moves.number > 0 && isServed(key, on: host, &servers, &world)
  }

  // MARK: At the primary

  /// Returns the reason why the replica group rejects a request for the key, or nil if the group
  /// serves the key.
  ///
  /// A primary stops serving a shard as soon as it logs the entry that gives up the shard. It
  /// starts serving a new shard only after applying the entry that grants ownership, because the
  /// keys are not on its disk until then. A replica considers only the entries that it has
  /// replayed.
  func shardRefusal(_ key: UInt32, isRead: Bool, _ server: Int, _ world: inout World)
    -> GroupRefusal?
  {
    let disk = nodes[server].disk
    let shard = Int(world.sharded!.shardOfKey[Int(key)])
    let isPrimary = nodes[server].role == .primary
    let applied = disk.log.holding(of: shard, at: disk.applied)
    switch isPrimary ? disk.log.holding(of: shard).ownership : applied.ownership {
    case .owned: return applied.ownership == .owned || applied.ownership == .frozen ? nil : .frozen
    case .frozen: return isRead ? nil : .frozen
    case .receiving: return .frozen
    case .away: return world.has(.staleRouteServed) ? nil : .moved
    }
  }

  /// Returns the group's server on `host` if it is the serving primary, or nil otherwise. Only that
  /// primary may append the steps of a shard move to the log.
  private func movingPrimary(
    of group: GroupID, on host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) -> Int? {
    guard let server = servers.server(of: group, on: host),
      nodes[server].serves(now: world.clock(of: host))
    else { return nil }
    return server
  }

  mutating func serve(
    _ command: ShardCommand, at host: NodeID, directoryOwner: UInt16, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    guard let server = movingPrimary(of: command.group, on: host, &servers, &world) else { return }
    guard !servers.moves.isSecuring(command.request, server) else { return }
    let log = nodes[server].disk.log
    var position = log.shardsChangedAt
    if !log.shards.hasApplied(command.step, of: command.move, command.shard) {
      let step = LogRecord(timeline: .zero, kind: .shard(command.logged))
      // If a step of the shard move arrives out of order, applying it would change nothing. Ignore
      // it, and send no acknowledgment.
      guard log.wouldApply(command.logged), let written = propose([step], server, &servers, &world)
      else {
        return
      }
      position = written
      servers.shardSteps[command.group].append(command.logged)
    }
    holdUntilDurable(
      .answer(ShardMove.Answer(request: command.request, sentAt: command.sentAt)), command.request,
      at: position, server,
      to: directoryOwner, &servers, &world)
  }

  /// Gives a primary the steps of shard moves that its log lacks. Without fencing, a server that
  /// missed a move can be the primary, and it would otherwise serve a shard that has moved away.
  mutating func correctShards(
    of server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard nodes[server].role == .primary, !servers[server].isRetired else { return }
    for step in servers.shardSteps[servers[server].group]
    where nodes[server].disk.log.wouldApply(step) {
      let keys = step.step == .own ? leftovers(of: step, on: server, servers, world) : []
      act(server, &servers, &world) { node, now, _ in
        for record in keys + [LogRecord(timeline: .zero, kind: .shard(step))] {
          node.correct(record, now: now)
        }
      }
    }
  }

  /// What the server's host still has of a shard from the group that it came from. The primary will
  /// serve these keys, so its replicas need them too.
  private func leftovers(
    of step: ShardStep, on server: Int, _ servers: GroupServers, _ world: World
  ) -> [LogRecord] {
    let (log, store) = (nodes[server].disk.log, world.hosts[servers[server].host.index].store)
    return (0..<UInt32(world.keys.count)).compactMap { key in
      let held = log.holding(of: Int(world.sharded!.shardOfKey[Int(key)]))
      guard held.ownership == .receiving, held.move == step.move, store.get(key).version != .none
      else { return nil }
      return .adopted(key, store.get(key))
    }
  }

  private mutating func propose(
    _ records: [LogRecord], _ server: Int, _ servers: inout GroupServers, _ world: inout World
  )
    -> UInt64?
  {
    var position: UInt64?
    act(server, &servers, &world) { node, now, effects in
      position = node.propose(records, now: now, &effects)
    }
    return position
  }

  /// Sends the next batch of a moving shard's keys from the old replica group to the new one. The
  /// batch is held back until its data is replicated widely enough to survive a failover of the old
  /// group.
  mutating func serve(
    _ order: ShardCopyRequest, at host: NodeID, directoryOwner: UInt16,
    _ servers: inout GroupServers,
    _ world: inout World
  ) {
    guard let server = movingPrimary(of: order.source, on: host, &servers, &world),
      !servers.moves.isSecuring(order.request, server)
    else { return }
    let node = nodes[server]
    let held = node.disk.log.holding(of: order.shard)
    let since = LogPosition(time: Int64(order.since ?? 0))
    guard node.disk.log.contains(since.timelineID, since.position) else { return }
    if order.settles {
      guard held.ownership == .frozen, held.move == order.move,
        node.applied >= node.disk.log.shardsChangedAt
      else { return }
    }
    let floor = LogPosition(
      UInt8(held.generation), since.timelineID, since.position
    ).time
    var read = world.nextKeysToCopy(order, from: host) { key, entry in
      !order.settles || entry.version.time > floor || key >= order.firstNew
    }
    if order.settles, world.has(.finalKeysNotCopied) { read.keys = [] }
    let applied = node.applied
    let logPosition = LogPosition(0, node.disk.log.timeline(at: applied), applied)
    holdUntilDurable(
      .batch(
        CopyBatch(
          move: order.move, shard: order.shard, target: order.target,
          directoryOwner: directoryOwner,
          answer: ShardMove.Answer(
            request: order.request, next: read.next, index: UInt64(logPosition.time),
            keys: read.keys.count, sentAt: order.sentAt),
          keys: read.keys)),
      order.request, at: applied, server, to: order.to, &servers, &world)
  }

  /// Appends the received keys of a moving shard to the log of the shard's new replica group.
  mutating func serve(
    _ batch: CopyBatch, at host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard let server = movingPrimary(of: batch.target, on: host, &servers, &world),
      !servers.moves.isSecuring(batch.answer.request, server)
    else { return }
    let held = nodes[server].disk.log.holding(of: batch.shard)
    guard held.ownership == .receiving, held.move == batch.move else { return }
    var position = nodes[server].last
    if !batch.keys.isEmpty {
      let records = batch.keys.map { LogRecord.adopted($0.key, $0.entry) }
      guard let written = propose(records, server, &servers, &world) else { return }
      position = written
    }
    holdUntilDurable(
      .answer(batch.answer), batch.answer.request, at: position, server, to: batch.directoryOwner,
      &servers,
      &world)
  }

  // MARK: Messages that wait for durability

  /// Holds a message until the server's log entries up to index `position` would survive any
  /// failover. The message is dropped if the server stops being the primary first.
  private mutating func holdUntilDurable(
    _ content: ShardMessage, _ request: UInt64, at position: UInt64, _ server: Int, to host: UInt16,
    _ servers: inout GroupServers, _ world: inout World
  ) {
    servers.moves.heldMessages.append(
      ShardMoves.HeldMessage(
        server: server, timeline: nodes[server].disk.timeline,
        position: position, request: request, content: content, to: host))
    sendHeldMessages(server, &servers, &world)
  }

  @inline(never)
  mutating func sendHeldMessages(_ server: Int, _ servers: inout GroupServers, _ world: inout World)
  {
    let host = servers[server].host
    let node = nodes[server]
    let all = servers.moves.heldMessages
    servers.moves.heldMessages.removeAll()
    for item in all {
      guard item.server == server else {
        servers.moves.heldMessages.append(item)
        continue
      }
      guard node.role == .primary, node.disk.timeline == item.timeline else { continue }
      guard item.position <= (world.has(.stepNotSecured) ? node.last : node.secured) else {
        servers.moves.heldMessages.append(item)
        continue
      }
      var content = item.content
      if case .answer(var answer) = content {
        answer.at = world.now.nanoseconds
        content = .answer(answer)
      }
      servers.moves.send(content, from: host.rawValue, to: item.to, &world)
    }
  }
}
