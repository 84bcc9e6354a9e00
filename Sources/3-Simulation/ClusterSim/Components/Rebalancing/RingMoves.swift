import Formatting

/// Applies changes to the hash ring, one at a time. For each change, the data moves first, and then
/// the new ring takes effect.
struct RingMoves {
  var move: Movement?
  /// The number of scheduled cleanups. In a cleanup, each node drops the keys that it no longer
  /// owns.
  var cleanupsArmed = 0
  /// Whether a cleanup was ever scheduled, which a node that was down may have missed.
  private(set) var hasHadCleanup = false
  /// The changes of the placement rules or key ranges that wait for the current move.
  var waitingMoves: [Movement.Change] = []
  /// Whether the next change of the placement rules takes effect without copying any key.
  var skipsNextRearrangement = false
  /// Whether a join or a change of `storage.n` has left replicas empty, which only a repair may fill.
  var hasUnfilledReplicas = false
  /// The most recently finished rebalance of the ring. It is kept only for display.
  var lastRebalance: Rebalance?
  /// The number of keys that were sent, including those that were sent again.
  var keysSent = 0
}

extension RingMoves {
  /// Starts a change of the ring, or queues it if another is in progress.
  mutating func beginMove(_ change: Movement.Change, _ world: inout World) {
    if move != nil {
      // The other moves assume that every replica has its keys.
      waitingMoves.insert(change, at: change == .replicate ? 0 : waitingMoves.count)
      return
    }
    guard let target = world.target(of: change) else { return }
    if case .join = change, !world.settings.ring.bootstraps {
      world.pendingPlacement = target
      let move = Movement(change: change, transfers: [], began: world.now.nanoseconds)
      return finishMovement(move, &world)
    }
    var transfers =
      change == .replicate ? Self.missingReplicas(world) : Self.transfers(to: target, world)
    if change == .rearrange, skipsNextRearrangement {
      (transfers, skipsNextRearrangement) = ([], false)
    }
    if change == .replicate, transfers.isEmpty { return }
    world.pendingPlacement = target
    move = Movement(change: change, transfers: transfers, began: world.now.nanoseconds)
    world.queue.push(time: world.now.nanoseconds + CopyPace.period, kind: .movement)
  }

  private static func transfers(to target: ClusterPlacement, _ world: World) -> [Movement.Transfer]
  {
    DataMovement.between(
      keys: world.keys.count, { world.ringReplicas(of: $0) }, { world.replicas(of: $0, in: target) }
    ).flatMap { change in
      change.receivers.map {
        Movement.Transfer(
          key: UInt32(change.key), from: change.from, outgoing: change.drops, to: $0)
      }
    }
  }

  /// Returns a transfer to each replica that is behind another, from those that are not.
  private static func missingReplicas(_ world: World) -> [Movement.Transfer] {
    (0..<UInt32(world.keys.count)).flatMap { key in
      let replicas = world.ringReplicas(of: key)
      let held = replicas.map { world.hosts[$0.index].store.get(key) }
      let behind = zip(replicas, held).filter { _, own in
        held.contains { world.isBehind(own, $0) }
      }.map { $0.0 }
      // With siblings, every replica may lack a version that another has.
      let holders = behind == replicas ? replicas : replicas.filter { !behind.contains($0) }
      return behind.map { Movement.Transfer(key: key, from: holders, outgoing: [], to: $0) }
    }
  }

  /// Sends the next keys within the rate limit, and finishes the move once all keys have arrived.
  mutating func continueMovement(_ world: inout World) {
    guard !abandonUnwantedMove(&world), var move else { return }
    self.move = nil
    if Self.awaitsRequests(olderThan: move.began, &world) {
      Self.noteWait(of: &move, &world)
    } else {
      move.isHeldUp = false
      if move.done == move.total {
        finishMovement(move, &world)
        return
      }
      Self.probeSilentLinks(of: &move, &world)
      sendKeys(of: &move, &world)
    }
    self.move = move
    world.queue.push(time: world.now.nanoseconds + CopyPace.period, kind: .movement)
  }

  private static func noteWait(of move: inout Movement, _ world: inout World) {
    guard !move.isHeldUp, world.now - Instant(nanoseconds: move.began) > .seconds(1) else { return }
    move.isHeldUp = true
    let end =
      world.scripts.heldMessages.isEmpty
      ? "within \(world.settings.storage.timeout) (storage.timeout)" : "after `release`"
    world.note(.ring, "no key moves until older requests end, \(end)")
  }

  private static func probeSilentLinks(of move: inout Movement, _ world: inout World) {
    let now = world.now.nanoseconds
    for index in move.links.indices where move.links[index].stream.takeProbe(now: now) {
      let (from, to) = (move.links[index].from, move.links[index].to)
      guard world.hosts[from.index].state == .up, world.reachable(from, to) else {
        // Another replica may be able to send these keys.
        for lost in move.links[index].stream.giveUp() { move.waiting.append(lost) }
        continue
      }
      world.send(
        Message(kind: .transferProbe, from: from.rawValue, to: to.rawValue) {
          ($0.chunkSentAt, $0.isProbe) = (now, true)
        })
    }
  }

  /// A key that can't be sent yet goes to the end of the line, and uses up its turn.
  private mutating func sendKeys(of move: inout Movement, _ world: inout World) {
    // After N is raised, each key goes to all of its new replicas at once.
    let keys = max(1, world.keys.count)
    let copies = move.change == .replicate ? max(1, (move.transfers.count + keys / 2) / keys) : 1
    let (now, rate) = (world.now.nanoseconds, world.settings.ring.moveRate * copies)
    // Transfers wait in the receiver's queue like requests, and must leave room for those.
    let window = max(1, min(rate, world.settings.host.queue / 2))
    var turns = min(move.pace.allowance(rate: rate, now: now), move.waiting.count)
    while turns > 0, let index = move.waiting.popFirst() {
      let transfer = move.transfers[index]
      guard !transfer.isDone else { continue }
      let sources = Self.sources(of: transfer, in: move.change, &world)
      var (sender, entry) = (sources?.first, Versioned.none)
      for source in sources ?? [] {
        let held = world.hosts[source.index].store.get(transfer.key)
        if world.isBehind(entry, held) { sender = source }
        entry = world.merged(entry, held)
      }
      // A replica that stays needs only what it lacks.
      let isUnneeded =
        (move.change == .replicate || transfer.from.contains(transfer.to))
        && !world.isBehind(world.hosts[transfer.to.index].store.get(transfer.key), entry)
      if sources != nil, sender == nil || isUnneeded {
        move.transfers[index].isDone = true
        move.total -= 1
        continue
      }
      if sources == nil { move.blockedAt = world.now }
      turns -= 1
      move.pace.spend(1, rate: rate)
      guard let sender, case let link = move.link(from: sender, to: transfer.to),
        move.links[link].stream.hasRoom(window: window)
      else {
        move.waiting.append(index)
        continue
      }
      move.links[link].stream.send(index, now: now)
      keysSent += 1
      world.send(
        Message(
          kind: .transfer, from: sender.rawValue, to: transfer.to.rawValue, handle: UInt64(index),
          key: transfer.key, entry: entry
        ) { $0.chunkSentAt = now })
    }
  }

  /// Whether a request that began by `time` may still be acknowledged. Such a write doesn't go to
  /// its key's next replicas, so no key may be copied until it has ended.
  private static func awaitsRequests(olderThan time: Int64, _ world: inout World) -> Bool {
    let since = max(time, world.scripts.heldUntil(now: world.now.nanoseconds))
    guard world.now.nanoseconds <= since + world.settings.storage.timeout.nanoseconds else {
      return false
    }
    return world.coordinations.contains { $0.began <= time && !$0.replied }
  }

  /// Returns the replicas whose latest version the new replica receives, or nil if too few of them
  /// are running and reachable. The list is empty if the key's only replica is gone for good.
  ///
  /// An acknowledged write must be on as many replicas after the move as before. That holds if the
  /// sources include the replicas that give up the key, or else a read quorum.
  private static func sources(
    of transfer: Movement.Transfer, in change: Movement.Change, _ world: inout World
  ) -> [NodeID]? {
    let sources = transfer.from.filter {
      world.hosts[$0.index].state == .up && world.reachable($0, transfer.to)
    }
    if change == .replicate, !sources.isEmpty { return sources }
    if !transfer.outgoing.isEmpty, transfer.outgoing.allSatisfy(sources.contains) { return sources }
    let remaining = transfer.from.count {
      world.hosts[$0.index].state != .left && !world.isWrittenOff($0)
    }
    let quorum = world.settings.storage.requiredResponses(.read) ?? transfer.from.count / 2 + 1
    return sources.count >= min(quorum, remaining) ? sources : nil
  }

  mutating func serveTransfer(_ message: Message, _ world: inout World) {
    if !message.isProbe {
      world.storeVersion(message.entry, key: message.key, at: NodeID(message.to))
    }
    world.send(message.acknowledgment(.transferAck))
  }

  mutating func receiveTransferAck(_ message: Message, _ world: inout World) {
    // An acknowledgment may belong to an earlier move.
    guard let began = move?.began, message.chunkSentAt > began else { return }
    let (sentAt, now) = (message.chunkSentAt, world.now.nanoseconds)
    let link = move!.link(from: NodeID(message.to), to: NodeID(message.from))
    if message.isProbe {
      let lost = move!.links[link].stream.acknowledgeProbe(sentAt: sentAt, now: now)
      for index in lost { move!.waiting.append(index) }
      return
    }
    move!.links[link].stream.acknowledge(message.transfer, sentAt: sentAt, now: now)
    guard !move!.transfers[message.transfer].isDone else { return }
    move!.transfers[message.transfer].isDone = true
    move!.done += 1
    world.keysMoved += 1
    world.bytesMoved += world.settings.workload.valueSize
  }

  /// Switches to the new ring after all keys have arrived.
  private mutating func finishMovement(_ move: Movement, _ world: inout World) {
    lastRebalance = Rebalance(move, before: world.placement, endedAt: world.now)
    world.placement = world.pendingPlacement!
    world.pendingPlacement = nil
    world.placementRevision += 1
    self.move = nil
    switch move.change {
    case .join(let node):
      world.transition(node, .admit)
      world.note(
        .ring, "\(world.name(node)) joined the ring; \(counted(move.total, "key replica")) moved")
    case .leave(let node):
      world.note(
        .ring, "\(world.name(node)) left the ring; \(counted(move.total, "key replica")) moved")
    case .rearrange:
      world.note(
        .ring,
        "placed by \(world.placement.scheme.rawValue); \(counted(move.total, "key replica")) moved")
    case .replicate:
      let copied = counted(move.total, "key replica")
      world.note(.ring, "N=\(world.settings.storage.n) is in place; \(copied) copied")
    case .reshard:
      world.note(.ring, "a key range was split; \(counted(move.total, "key replica")) moved")
    }
    world.chooseCoordinators()
    world.topologyChanged()
    // Delay the cleanup, because writes that began before the ring changed are still in flight to
    // the old replicas.
    scheduleCleanup(&world)
    reconcile(&world)
  }
}

extension RingMoves {
  mutating func scheduleCleanup(_ world: inout World) {
    (cleanupsArmed, hasHadCleanup) = (cleanupsArmed + 1, true)
    world.queue.push(
      time: world.now.nanoseconds + world.settings.storage.timeout.nanoseconds * 2, kind: .cleanup)
  }

  /// Makes each node drop the keys for which it is no longer a replica, like Cassandra's `cleanup`.
  /// If the node's value is newer than a current replica's, the node first stores the value as a
  /// hint for that replica. Nodes that are down clean up later.
  mutating func cleanUp(_ world: inout World) {
    // Reads that began before the ring last changed may still be on their way to the old replicas.
    let heldUntil = Instant(nanoseconds: world.scripts.heldUntil(now: world.now.nanoseconds))
    if let changed = lastRebalance?.endedAt,
      world.now - max(changed, heldUntil) < world.settings.storage.timeout
    {
      if cleanupsArmed == 0 { scheduleCleanup(&world) }
      return
    }
    let working = NodeSet(
      world.storageNodes.filter {
        switch world.hosts[$0.index].state {
        case .up, .left: true
        case .killed, .frozen: false
        }
      })
    for key in 0..<UInt32(world.keys.count) {
      let replicas = world.ringReplicas(of: key)
      let kept = NodeSet(replicas + world.pendingReplicas(of: key))
      holders: for node in world.storageNodes where working.contains(node) && !kept.contains(node) {
        let entry = world.hosts[node.index].store.get(key)
        guard entry.version != .none else { continue }
        for replica in heirs(among: replicas, of: key, &world)
        where world.isBehind(world.hosts[replica.index].store.get(key), entry) {
          guard world.storeHint(entry, key: key, for: replica, at: node, always: true) else {
            continue holders
          }
        }
        world.hosts[node.index].store.remove(key)
      }
    }
  }

  /// The replicas to which a cleanup hands a key. Those that were left empty stay so, except that one
  /// takes the last copy.
  private func heirs(among replicas: [NodeID], of key: UInt32, _ world: inout World) -> [NodeID] {
    guard hasUnfilledReplicas else { return replicas }
    let filled = replicas.filter { world.hosts[$0.index].store.get(key).version != .none }
    return filled.isEmpty ? Array(replicas.prefix(1)) : filled
  }
}
