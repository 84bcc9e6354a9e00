extension QuorumStore {
  /// Runs one step of hinted handoff. The node `holder` sends its stored hints to every replica
  /// that it believes alive, within the rate limit.
  mutating func drainHints(_ holder: NodeID, epoch: UInt32, _ world: inout World) {
    guard world.hosts[holder.index].isRunning(in: epoch) else { return }
    world.hosts[holder.index].hintDrainArmed = false
    let start =
      world.settings.storage.hintWindowKeeps == .first
      ? Int64.min : world.now.nanoseconds - world.settings.storage.hintWindow.nanoseconds
    if world.hosts[holder.index].hints.isIdle(since: start, now: world.now.nanoseconds) {
      return world.armHintDrain(holder)
    }
    world.hosts[holder.index].hints.reclaim(before: world.now.nanoseconds)
    let expired = world.hosts[holder.index].hints.expire(before: start)
    world.hintsDropped += expired.count
    world.noteReplicasLost(expired, .hints)
    var budget = max(1, world.settings.storage.hintRate * Int(World.drainPeriod) / 1_000_000_000)
    let last = world.hosts[holder.index].hints.lastTarget
    var next = NodeID(0)
    var isBlocked = true
    while let last, let replica = world.hosts[holder.index].hints.target(from: next),
      replica <= last
    {
      next = NodeID(replica.rawValue + 1)
      if world.hasDrained, world.hosts[replica.index].isDrained {
        isBlocked = false
        redirectHints(from: holder, leaver: replica, &world)
        continue
      }
      guard world.hosts[holder.index].hints.canSend(to: replica),
        world.members[holder.index]!.table.isAlive(replica)
      else { continue }
      isBlocked = false
      while budget > 0, world.hosts[holder.index].hints.canSend(to: replica),
        let sent = world.hosts[holder.index].hints.send(
          to: replica, now: world.now.nanoseconds,
          timeout: world.settings.storage.timeout.nanoseconds)
      {
        budget -= 1
        let target =
          world.has(.hintToWrongNode)
          ? world.storageNodes[(replica.index + 1) % world.storageNodes.count] : replica
        world.send(
          Message(
            kind: .hintReplay, from: holder.rawValue, to: target.rawValue, handle: sent.handle,
            key: sent.hint.key, entry: sent.hint.entry))
        if world.has(.hintForgottenWhenSent) {
          _ = world.hosts[holder.index].hints.acknowledged(sent.handle, now: world.now.nanoseconds)
        }
      }
    }
    if isBlocked { world.hosts[holder.index].hints.block() }
    world.armHintDrain(holder)
  }

  /// Redirects the hints stored for a decommissioned node to each key's current replicas, so that
  /// no write is lost.
  private mutating func redirectHints(from holder: NodeID, leaver: NodeID, _ world: inout World) {
    let taken = world.hosts[holder.index].hints.removeAll(for: leaver)
    for hint in taken {
      for replica in world.ringReplicas(of: hint.key) {
        world.storeHint(hint.entry, key: hint.key, for: replica, at: holder, always: true)
      }
    }
    world.noteReplicasLost(ContiguousArray(taken.map(\.key)), .hints)
  }

  mutating func serveHint(_ message: Message, _ world: inout World) {
    world.storeVersion(
      message.entry, key: message.key, at: NodeID(message.to), overwritingIf: .hintOverNewer)
    world.send(
      Message(
        kind: .hintAck, from: message.to, to: message.from, handle: message.hint,
        key: message.key))
  }

  mutating func receiveHintAck(_ message: Message, _ world: inout World) {
    let now = world.now.nanoseconds
    guard world.hosts[Int(message.to)].hints.acknowledged(message.hint, now: now) else { return }
    world.hintsDelivered += 1
    if world.hosts[Int(message.to)].hints.isEmpty {
      world.note(.storage, NodeID(UInt16(message.to)), .finishedHandoff)
    }
  }
}
