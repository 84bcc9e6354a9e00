import Formatting

// These methods split and move shards while clients keep using them. The node that owns the shard
// directory coordinates each move.
extension GroupEngine {
  // MARK: Operator commands

  mutating func splitShard(
    _ number: Int?, _ issued: IssuedAction, _ servers: inout GroupServers,
    _ world: inout World
  ) throws(ActionError) {
    let shard = try world.chosenShard(number)
    guard servers.moves.current?.shard != shard else {
      throw ActionError("can't split shard \(shard + 1) while it is being moved")
    }
    guard world.sharded!.directory.shards.count < ShardedKeys.limit else {
      throw ActionError("the limit of \(ShardedKeys.limit) shards has been reached")
    }
    guard let upper = world.sharded!.split(shard, world.keys) else {
      throw ActionError("can't split shard \(shard + 1): it has fewer than two keys")
    }
    world.note(issued)
    noteSplit(of: shard, upper: upper, &servers, &world)
  }

  mutating func noteSplit(
    of shard: Int, upper: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    servers.moves.splits += 1
    learn(parents: world.sharded!.parents)
    let count = world.sharded!.shardOfKey.count { $0 == upper }
    world.note(
      .storage,
      "shard \(shard + 1) was split: new shard \(upper + 1) has \(counted(count, "key"))")
  }

  mutating func moveShard(
    _ number: Int?, _ group: GroupID?, _ issued: IssuedAction,
    _ servers: inout GroupServers, _ world: inout World
  ) throws(ActionError) {
    let shard = try world.chosenShard(number)
    guard Self.maxShardMoves > 0 else {
      throw ActionError(
        "shards can't be moved with storage.engine \(world.settings.storage.engine.rawValue); "
          + "split a shard or add a node instead")
    }
    if let current = servers.moves.current {
      throw ActionError(
        "shard \(current.shard + 1) is still moving; only one can move at a time")
    }
    let source = world.sharded!.directory.shards[shard].group
    let target = try world.targetGroup(group, not: source)
    guard world.sharded!.generation(of: shard) < Self.maxShardMoves else {
      throw ActionError("shard \(shard + 1) has moved \(Self.maxShardMoves) times, the limit")
    }
    world.note(issued)
    beginMove(of: shard, to: target, rate: world.settings.storage.shardCopyRate, &servers, &world)
  }

  func beginMove(
    of shard: Int, to target: GroupID, rate: Int, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let source = world.sharded!.directory.shards[shard].group
    servers.moves.number += 1
    servers.moves.firstNew = UInt32(world.keys.count)
    servers.moves.current = ShardMove(
      number: servers.moves.number, shard: shard, from: source, to: target,
      rate: rate,
      stallTimeout: world.settings.storage.shardMoveTimeout.nanoseconds,
      roundTrip: servers.moves.past.last?.stream.roundTrip, now: world.now.nanoseconds)
    world.note(
      .storage,
      "shard \(shard + 1) started moving from group \(source.number) to group \(target.number)")
    servers.moves.arm(&world)
  }

  // MARK: The directory's owner

  mutating func shardMoveDue(_ event: Event, _ servers: inout GroupServers, _ world: inout World) {
    let host = NodeID(event.node)
    guard servers.moves.timerHost == event.node, servers.moves.timerEpoch == event.a,
      event.time >= servers.moves.timerDeadline
    else { return }
    servers.moves.timerDeadline = .max
    guard world.hosts[host.index].isRunning(in: event.a), world.directoryOwner == host,
      servers.moves.current != nil
    else { return }
    driveMove(&servers, &world) { move, now, effects in move.fire(now: now, &effects) }
  }

  mutating func receiveShard(
    _ message: Message, _ servers: inout GroupServers, _ world: inout World
  ) {
    let content = servers.moves.payloads[message.payload]
    servers.moves.payloads.release(message.payload)
    let host = NodeID(message.to)
    switch content {
    case .directory(let directory): servers.moves.receiveDirectory(directory, at: host, &world)
    case .command(let command):
      serve(command, at: host, directoryOwner: message.from, &servers, &world)
    case .order(let order): serve(order, at: host, directoryOwner: message.from, &servers, &world)
    case .batch(let batch): serve(batch, at: host, &servers, &world)
    case .answer(let answer):
      guard servers.moves.current != nil, world.directoryOwner == host else { return }
      var answer = answer
      if world.has(.ownsBeforeCopied), servers.moves.current!.phase == .copy { answer.next = nil }
      driveMove(&servers, &world) { move, now, effects in
        move.receive(answer, now: now, &effects)
      }
    case .refusal(let request, let group, let leader):
      remember(leader: leader, of: group, at: host)
      guard let move = servers.moves.current, move.request == request, leader != .max else {
        return
      }
      servers.moves.current!.retrySoon(now: world.now.nanoseconds)
      servers.moves.arm(&world)
    }
  }

  private mutating func driveMove(
    _ servers: inout GroupServers, _ world: inout World,
    _ body: (inout ShardMove, Int64, inout [ShardMove.Effect]) -> Void
  ) {
    var effects: [ShardMove.Effect] = []
    let before = servers.moves.current!.phase
    body(&servers.moves.current!, world.now.nanoseconds, &effects)
    if let move = servers.moves.current, move.phase != before { world.notePhase(of: move) }
    for effect in effects { perform(effect, &servers, &world) }
    servers.moves.arm(&world)
  }

  private mutating func perform(
    _ effect: ShardMove.Effect, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard let move = servers.moves.current, let directoryOwner = world.directoryOwner else {
      return
    }
    switch effect {
    case .command(let group, let step):
      sendToLeader(
        .command(
          ShardCommand(
            group: group, shard: move.shard, step: step, move: move.number,
            request: move.request,
            generation: UInt32(world.sharded!.generation(of: move.shard)) + 1,
            known: world.sharded!.directory.shards.count, sentAt: world.now.nanoseconds)), group,
        from: directoryOwner, &servers,
        &world)
    case .copy(let cursor, let since, let settles):
      let to = leader(
        of: move.target, knownTo: directoryOwner, attempt: servers.moves.attempt, &servers, &world)
      sendToLeader(
        .order(
          ShardCopyRequest(
            move: move.number, request: move.request, shard: move.shard, source: move.source,
            target: move.target, to: (to ?? directoryOwner).rawValue, cursor: cursor,
            limit: move.batchSize, since: since, settles: settles,
            firstNew: servers.moves.firstNew, sentAt: world.now.nanoseconds)), move.source,
        from: directoryOwner, &servers, &world)
    case .flip:
      handOver(shard: move.shard, from: move.source, to: move.target, &servers, &world)
      world.sharded!.move(move.shard, to: move.target)
      world.sharded!.deliver(directoryOwner, world.sharded!.directory)
      world.topologyChanged()
    case .ended(let moved):
      servers.moves.past.append(move)
      if servers.moves.past.count > ShardMoves.maxHistory { servers.moves.past.removeFirst() }
      servers.moves.current = nil
      world.noteEnd(ShardMoveView(move, valueSize: world.settings.workload.valueSize), moved: moved)
    }
  }

  /// Sends a message to the group's last known leader. If no leader is known, each call tries a
  /// different server.
  private mutating func sendToLeader(
    _ content: ShardMessage, _ group: GroupID, from directoryOwner: NodeID,
    _ servers: inout GroupServers,
    _ world: inout World
  ) {
    servers.moves.attempt &+= 1
    let leader = leader(
      of: group, knownTo: directoryOwner, attempt: servers.moves.attempt, &servers, &world)
    guard let leader else { return }
    servers.moves.send(content, from: directoryOwner.rawValue, to: leader.rawValue, &world)
  }
}

extension World {
  /// Returns the index of the shard with the given number. If `number` is nil, picks the shard that
  /// had the most requests in the last sample.
  fileprivate func chosenShard(_ number: Int?) throws(ActionError) -> Int {
    guard let directoryOwner = directoryOwner, hosts[directoryOwner.index].state == .up else {
      throw ActionError("the node that owns the shard directory is not running")
    }
    let sharded = sharded!
    let count = sharded.directory.shards.count
    if let number {
      guard (1...count).contains(number) else {
        throw ActionError("the shard number must be from 1 to \(count)")
      }
      return number - 1
    }
    return (0..<count).max {
      (sharded.rates[$0], sharded.served(by: $0), $1)
        < (sharded.rates[$1], sharded.served(by: $1), $0)
    }!
  }

  fileprivate func targetGroup(_ group: GroupID?, not source: GroupID) throws(ActionError)
    -> GroupID
  {
    let count = sharded!.directory.groups
    guard count > 1 else { throw ActionError("the cluster has only one replica group") }
    if let group {
      guard GroupID.all(count).contains(group) else {
        throw ActionError("the group number must be from 1 to \(count)")
      }
      guard group != source else { throw ActionError("the shard is already in that group") }
      return group
    }
    var held = [Int](repeating: 0, count: count)
    for key in 0..<UInt32(keys.count) { held[sharded!.group(of: key)] += 1 }
    return held.groupIDs.filter { $0 != source }.min { (held[$0], $0) < (held[$1], $1) }!
  }

  fileprivate mutating func notePhase(of move: ShardMove) {
    switch move.phase {
    case .settle:
      note(
        .storage,
        "shard \(move.shard + 1): group \(move.source.number) stopped accepting writes")
    case .undoSource: note(.storage, "canceling the move of shard \(move.shard + 1)")
    case .receive, .copy, .freeze, .release, .own, .undoTarget, .done, .undone: break
    }
  }

  fileprivate mutating func noteEnd(_ move: ShardMoveView, moved: Bool) {
    guard moved else {
      note(.storage, "shard \(move.shard) stays in group \(move.from.number)")
      return
    }
    keysMoved += move.keys
    bytesMoved += move.bytes
    let waited = move.writesWaited.map { "; writes waited \($0.rough)" } ?? ""
    note(
      .storage,
      "shard \(move.shard) moved to group \(move.to.number): \(counted(move.keys, "key")) in "
        + "\((move.endedAt! - move.beganAt).rough)\(waited)")
  }
}
