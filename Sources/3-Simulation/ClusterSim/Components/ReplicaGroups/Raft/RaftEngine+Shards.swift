// Moves shards between Raft groups. The source group and the target group each record their steps
// of the move in their own log. The keys are copied from the source group to the target group.
extension RaftEngine {
  static var maxShardMoves: Int { .max }

  mutating func learn(parents: ContiguousArray<UInt16>) {
    for server in nodes.indices { nodes[server].parents = parents }
  }

  /// Whether any server on the host still needs the key.
  func keeps(
    _ key: UInt32, on host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    let shard = Int(world.sharded!.shardOfKey[Int(key)])
    return servers.on(host).contains { nodes[$0].needs(shard) }
  }

  /// Whether the server's group owns the key's shard, according to the log entries that the server
  /// has applied.
  func keepsShard(of key: UInt32, _ server: Int, _ world: inout World) -> Bool {
    shardEntry(of: key, server, &world).ownership != .away
  }

  /// Whether the server's replica group may serve a read of the key, given the state of the key's
  /// shard.
  func mayRead(_ key: UInt32, _ server: Int, _ world: inout World) -> Bool {
    switch shardEntry(of: key, server, &world).ownership {
    case .owned, .frozen: true
    case .away, .receiving: false
    }
  }

  /// Returns the reason to report when a server rejects a pending request.
  func refusal(of request: GroupServers.Pending, _ world: inout World) -> GroupRefusal {
    switch shardEntry(of: request.key, request.server, &world).ownership {
    case .away: .moved
    // If the group still owns the shard, a refused write must have been proposed with an outdated
    // shard directory, and the client can safely retry it.
    case .frozen, .receiving, .owned: request.isRead ? .notLeader : .frozen
    }
  }

  private func shardEntry(of key: UInt32, _ server: Int, _ world: inout World) -> GroupShards.Entry
  {
    nodes[server].shards.entry(
      of: Int(world.sharded!.shardOfKey[Int(key)]), parents: nodes[server].parents)
  }

  // MARK: Steps

  /// Proposes a step of a shard move to the Raft log, or replies immediately if the step has
  /// already been applied.
  mutating func serve(
    _ command: ShardCommand, at host: NodeID, directoryOwner: UInt16, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    guard let server = servers.server(of: command.group, on: host) else {
      servers.moves.refuse(
        command.request, group: command.group, from: host, to: directoryOwner, &world)
      return
    }
    let node = nodes[server]
    let answer = ShardMove.Answer(
      request: command.request, at: world.now.nanoseconds, sentAt: command.sentAt)
    if node.role == .leader, node.shards.hasApplied(command.step, of: command.move, command.shard) {
      servers.moves.send(.answer(answer), from: host.rawValue, to: directoryOwner, &world)
      return
    }
    let entry = RaftEntry(term: 0, kind: .shard(command.logged))
    propose([entry], server, owing: answer, to: directoryOwner, &servers, &world)
  }

  /// Proposes a batch of log entries. The last entry must record a step of a shard move. Once that
  /// entry is applied, `answer` is sent to the node that owns the shard directory.
  private mutating func propose(
    _ entries: [RaftEntry], _ server: Int, owing answer: ShardMove.Answer,
    to directoryOwner: UInt16,
    _ servers: inout GroupServers, _ world: inout World
  ) {
    let tag = servers.moves.pendingReplies.insert(
      .init(server: server, directoryOwner: directoryOwner, answer: answer))
    var entries = entries
    entries[entries.count - 1].tag = tag
    var isAccepted = false
    act(server, &servers, &world) { node, now, _, effects in
      isAccepted = node.propose(all: entries, now: now, &effects)
    }
    guard !isAccepted else { return }
    servers.moves.pendingReplies.remove(tag)
    let (group, host) = (servers[server].group, servers[server].host)
    let leader = nodes[server].leader.map { servers.host(at: $0, of: group) }
    servers.moves.refuse(
      answer.request, group: group, leader: leader == host ? nil : leader, from: host,
      to: directoryOwner, &world)
  }

  /// Called when a server applies a step of a shard move.
  mutating func applyShardStep(
    _ entry: ShardStep, replyTag: UInt64, _ server: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let (shard, step) = (Int(entry.shard), entry.step)
    let host = servers[server].host
    let group = servers[server].group
    nodes[server].disk.log.needsSync = true
    if step != .mark, !servers.shardSteps[group].contains(entry) {
      servers.shardSteps[group].append(entry)
    }
    switch step {
    case .release, .cancel: dropShard(shard, at: host, &servers, &world)
    case .mark, .receive, .freeze, .own: break
    }
    guard servers.moves.pendingReplies.contains(replyTag),
      servers.moves.pendingReplies[replyTag].server == server
    else { return }
    let owed = servers.moves.pendingReplies.remove(replyTag)
    let isApplied =
      step == .mark
      || nodes[server].shards.hasApplied(step, of: entry.move, shard)
    guard isApplied else { return }
    var answer = owed.answer
    answer.at = world.now.nanoseconds
    servers.moves.send(.answer(answer), from: host.rawValue, to: owed.directoryOwner, &world)
  }

  /// Drops a shard's keys if no server on this host owns the shard anymore.
  private mutating func dropShard(
    _ shard: Int, at host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard !servers.on(host).contains(where: { nodes[$0].needs(shard) }) else { return }
    for key in 0..<UInt32(world.keys.count) where Int(world.sharded!.shardOfKey[Int(key)]) == shard
    {
      world.hosts[host.index].store.remove(key)
    }
  }

  /// Drops the keys of shards that the replica group no longer owns. Normally a log entry triggers
  /// this, but a server that installs a snapshot may never apply that entry.
  mutating func dropGoneShards(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    let host = servers[server].host
    for entry in nodes[server].shards.entries where entry.ownership == .away {
      dropShard(entry.shard, at: host, &servers, &world)
    }
  }

  // MARK: Keys

  /// Sends a moving shard's next batch of keys from the old replica group to the new one. A server
  /// replies only if it has applied the log entry that starts the move. The final batch must come
  /// from a server that has stopped accepting writes to the shard, so that no write is missed.
  mutating func serve(
    _ order: ShardCopyRequest, at host: NodeID, directoryOwner: UInt16,
    _ servers: inout GroupServers,
    _ world: inout World
  ) {
    guard let server = servers.server(of: order.source, on: host) else {
      servers.moves.refuse(
        order.request, group: order.source, from: host, to: directoryOwner, &world)
      return
    }
    let node = nodes[server]
    guard node.role == .leader else {
      let leader = node.leader.map { servers.host(at: $0, of: order.source) }
      servers.moves.refuse(
        order.request, group: order.source, leader: leader, from: host, to: directoryOwner, &world)
      return
    }
    let held = node.shards.entry(of: order.shard, parents: node.parents)
    if order.settles {
      guard held.ownership == .frozen, held.move == order.move else { return }
    } else {
      guard node.applied >= order.since ?? 0 else { return }
    }
    let floor =
      order.settles ? UInt64(held.generation) << RaftEntry.indexBits | (order.since ?? 0) : 0
    let (keys, next) = world.nextKeysToCopy(order, from: host) { key, entry in
      UInt64(entry.version.time) > floor || key >= order.firstNew || !order.settles
    }
    var entries = keys.map { RaftEntry.adopted($0.key, $0.entry) }
    let count = entries.count
    if order.settles, next == nil { entries += remembered(order.shard, node, &world) }
    servers.moves.send(
      .batch(
        CopyBatch(
          move: order.move, shard: order.shard, target: order.target,
          directoryOwner: directoryOwner,
          answer: ShardMove.Answer(
            request: order.request, next: next, index: node.applied, keys: count,
            sentAt: order.sentAt),
          entries: entries)),
      from: host.rawValue, to: order.to, &world)
  }

  /// Returns a moving shard's recent writes, so that the shard's new group can detect duplicate
  /// writes just as its old group would have.
  private func remembered(_ shard: Int, _ node: RaftNode, _ world: inout World) -> [RaftEntry] {
    node.writes.remembered { Int(world.sharded!.shardOfKey[Int($0)]) == shard }.map {
      RaftEntry(
        term: 0, kind: .recall(time: $0.time), key: $0.key, value: UInt64($0.number))
    }
  }

  /// Handles a batch of keys from a shard that is being moved. Appends the keys to the log of the
  /// shard's new replica group, and replies once they have been applied.
  mutating func serve(
    _ batch: CopyBatch, at host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard let server = servers.server(of: batch.target, on: host) else {
      servers.moves.refuse(
        batch.answer.request, group: batch.target, from: host, to: batch.directoryOwner, &world)
      return
    }
    let node = nodes[server]
    if node.role == .leader {
      let held = node.shards.entry(of: batch.shard, parents: node.parents)
      guard held.ownership == .receiving, held.move == batch.move else { return }
      // Check whether the batch is already in the log, because the sender may retry before a large
      // batch commits. Appending it twice would delay the next batch even more.
      let isInLog = servers.moves.pendingReplies.contains {
        $0.server == server && $0.answer.request == batch.answer.request
      }
      if isInLog { return }
    }
    let barrier = ShardStep(step: .mark, shard: UInt16(batch.shard))
    propose(
      batch.entries + [RaftEntry(term: 0, kind: .shard(barrier))], server,
      owing: batch.answer, to: batch.directoryOwner, &servers, &world)
  }
}

extension RaftEntry {
  /// An entry that stores a key of a shard that has come from another group.
  static func adopted(_ key: UInt32, _ entry: Versioned) -> RaftEntry {
    RaftEntry(
      term: 0, kind: .adopt(time: UInt64(entry.version.time)), host: entry.version.node, key: key,
      value: entry.value)
  }
}
