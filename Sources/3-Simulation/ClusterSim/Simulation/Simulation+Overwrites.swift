import Formatting

// Counts a write as overwritten once last-write-wins has discarded it on the replicas.
extension Simulation.State {
  mutating func settleOverwrites() {
    guard !world.overwrites.keys.isEmpty else { return }
    let before = world.lostWrites.overwritten
    var remaining: [UInt32] = []
    for key in world.overwrites.keys {
      var open = world.overwrites.byKey.removeValue(forKey: key)!
      settle(&open, of: key)
      guard !canBeRestored(open, of: key) else { continue }
      world.overwrites.byKey[key] = open
      remaining.append(key)
    }
    world.overwrites.keys = remaining
    // A healthy cluster may lose a few writes all the time, which must not flood the log.
    let lost = world.lostWrites.overwritten - before
    if lost >= 10 || lost > 0 && before == 0 {
      world.note(.storage, "\(counted(lost, "acknowledged write")) overwritten by other writes")
    }
  }

  /// Whether some acknowledged write will be overwritten when the replicas have converged.
  var hasUnsettledConflicts: Bool {
    world.overwrites.keys.contains { key in
      world.overwrites.byKey[key]!.writes.contains {
        $0.winner != nil && $0.lastAcknowledged != nil
      }
    }
  }

  /// Whether a conflict is still open only because the replicas can't exchange their writes yet.
  var hasDelayedConflicts: Bool { isConvergenceDelayed && hasUnsettledConflicts }

  /// Whether replicas may differ for longer than a message takes.
  var isConvergenceDelayed: Bool { hintsWaiting > 0 || !injected.activeFaults.isEmpty }

  private mutating func canBeRestored(_ open: OpenWrites, of key: UInt32) -> Bool {
    guard let only = open.writes.first else { return true }
    return open.writes.count == 1 && only.next == nil && only.retry == nil
      && only.entry.version == world.acknowledged.frontier(key)
      && !world.isFromCache(only.entry.version)
  }

  private mutating func settle(_ open: inout OpenWrites, of key: UInt32) {
    var closed: Set<Version> = []
    var waiting: [OpenWrites.Write] = []
    for write in open.writes {
      guard case .waiting(let handle) = write.progress else { continue }
      if world.coordinations.contains(handle), !world.coordinations[handle].replied {
        waiting.append(write)
      } else {
        closed.insert(write.entry.version)
      }
    }
    var replicas: [NodeID]?
    for write in open.writes where write.next != nil || write.retry != nil {
      guard let completedAt = write.completedAt, !OpenWrites.mayChange(write, waiting: waiting)
      else { continue }
      if let winner = write.winner {
        replicas = replicas ?? groups.servers.replicaNodes(of: key, world)
        let mayBeAcknowledged =
          write.acknowledgment == nil
          && world.now.nanoseconds - completedAt < 2 * world.settings.client.timeout.nanoseconds
        guard !mayBeAcknowledged, isDiscarded(write.entry.version, of: key, by: replicas!),
          !isRepeatInFlight(write.entry.value)
        else { continue }
        if !survivesAsRetry(write, in: open, except: closed) { lose(write, of: key, to: winner) }
      }
      closed.insert(write.entry.version)
    }
    let limit = BoundedRecord.openWrites.limit
    let excess = open.writes.prefix(max(0, open.writes.count - closed.count - limit))
    if !excess.isEmpty { world.noteOverflow(of: .openWrites) }
    world.overwrites.untracked += excess.count { closed.insert($0.entry.version).inserted }
    if !closed.isEmpty { open.removeAll { closed.contains($0.entry.version) } }
  }

  /// Whether no write can replace the version any more: every running replica has a newer one, and
  /// neither a dead replica nor a stand-in holds it.
  private mutating func isDiscarded(_ version: Version, of key: UInt32, by replicas: [NodeID])
    -> Bool
  {
    for replica in replicas {
      let held = world.hosts[replica.index].store.get(key).version
      if held == version || held < version && world.hosts[replica.index].isRunning { return false }
    }
    guard world.settings.storage.quorum == .sloppy else { return true }
    for node in world.storageNodes
    where !replicas.contains(node) && world.hosts[node.index].hints.latest(key).version == version {
      return false
    }
    return true
  }

  private mutating func isRepeatInFlight(_ value: UInt64) -> Bool {
    guard world.retriedWrites.contains(value) else { return false }
    var isFound = false
    world.messages.visit { _, message in
      let isRequest = message.kind == .clientWrite || message.kind == .logWrite
      if isRequest, message.entry.value == value { isFound = true }
    }
    return isFound
  }

  /// Whether another attempt of the write has been replaced, or is still open.
  private mutating func survivesAsRetry(
    _ write: OpenWrites.Write, in open: OpenWrites, except closed: Set<Version>
  ) -> Bool {
    let value = write.entry.value
    guard world.retriedWrites.contains(value) else { return false }
    return world.overwrites.replacedValues.contains(value)
      || open.writes.contains {
        $0.entry.value == value && $0.entry != write.entry && !closed.contains($0.entry.version)
      }
  }

  private mutating func lose(_ write: OpenWrites.Write, of key: UInt32, to winner: Versioned) {
    let cause: LostWrite.Cause = write.retry == nil ? .conflict : .repeated
    if cause == .conflict { world.overwrites.conflicts += 1 }
    guard let (entry, client) = write.lastAcknowledged else { return }
    // Where retries are involved, another attempt may have brought the earlier write back.
    let mayBeBack = cause == .repeated || world.retriedWrites.contains(entry.value)
    let isReverted =
      cause == .repeated && winner.value != entry.value
      && world.acknowledgedRetries.time(of: winner.value) ?? .max < client.at
    if write.acknowledgment == nil, mayBeBack, !isReverted { return }
    // A leaderless store counts its `conflicts` when it acknowledges a write.
    if cause == .conflict, world.hasGroups {
      world.metrics.discarded(location: Int(client.location), phase: client.phase)
    }
    let lost = world.lostWrite(entry, key: key, acknowledged: client.at, cause, to: winner)
    world.lostWrites.append(lost)
    world.acknowledged.markLost(entry.version, key: key)
  }
}
