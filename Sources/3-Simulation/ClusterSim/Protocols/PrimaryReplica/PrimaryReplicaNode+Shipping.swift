// Implements log shipping. The primary appends writes to its log, sends them to the replicas and
// counts their acknowledgments. The replicas receive and replay the log.
extension PrimaryReplicaNode {
  // MARK: At the primary

  /// Appends a write. Returns false if this server is not accepting writes.
  mutating func write(
    coordinator: UInt16, key: UInt32, value: UInt64, tag: UInt64, generation: UInt8 = 0,
    now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) -> Bool {
    guard serves(now: now), successor == nil,
      options.mode != .sync || hasEnoughInSync || options.waitsForInSync,
      hasEnoughResponding(now: now)
    else { return false }
    disk.log.append(
      LogRecord(
        timeline: disk.timeline, kind: .put, generation: generation, coordinator: coordinator,
        key: key, value: value, tag: tag, writtenAt: now))
    advance(now, &effects)
    release(now)
    for slot in others { ship(to: slot, now, beats: false, &effects) }
    return true
  }

  /// Whether entries are shipped as soon as they are written.
  private var shipsAtOnce: Bool {
    switch options.mode {
    case .async: options.shipDelay == 0
    case .semiSync: waitsForReplicas
    case .sync, .majority: true
    }
  }

  /// In asynchronous replication, marks log entries as ready to send once their shipping delay has
  /// passed.
  mutating func release(_ now: Int64) {
    if shipsAtOnce { released = last }
    while released < last, disk.log[released + 1].writtenAt + options.shipDelay <= now {
      released += 1
    }
  }

  /// Sends a server the log entries that have not been sent to it yet, up to the limit on entries
  /// in flight.
  mutating func ship(
    to slot: Int, _ now: Int64, beats: Bool, _ effects: inout [PrimaryReplicaEffect]
  ) {
    if progress[slot].isSendingSnapshot {
      if beats { effects.append(.send(shipment(to: slot, after: progress[slot].start, [], now))) }
      return
    }
    // The entries that the replica needs may have been trimmed from the log. In that case the
    // replica replies with `behind` and is sent a snapshot.
    progress[slot].next = max(progress[slot].next, disk.log.base + 1)
    var sent = false
    let released = released(to: slot, now: now)
    while progress[slot].next <= released,
      progress[slot].next <= max(progress[slot].match, progress[slot].start) + options.window
    {
      let next = progress[slot].next
      let entries = disk.log.slice(from: next, to: released, limit: options.batch)
      effects.append(.send(shipment(to: slot, after: next - 1, entries, now)))
      progress[slot].next += UInt64(entries.count)
      sent = true
    }
    if beats, !sent {
      effects.append(.send(shipment(to: slot, after: progress[slot].next - 1, [], now)))
    }
  }

  private func shipment(
    to slot: Int, after position: UInt64, _ entries: [LogRecord], _ now: Int64
  ) -> PrimaryReplicaMessage {
    PrimaryReplicaMessage(
      kind: .ship, from: me, to: UInt8(slot), timeline: disk.timeline, position: position,
      positionTimeline: disk.log.timeline(at: position), sentAt: now, entries: entries)
  }

  /// Sends a replica a snapshot of all keys as of the last acknowledged log entry. Later entries
  /// are sent through the log as usual.
  mutating func sendSnapshot(
    to slot: Int, _ now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) {
    (progress[slot].isSendingSnapshot, progress[slot].isCatchingUp) = (true, true)
    progress[slot].next = applied + 1
    progress[slot].start = applied
    effects.append(
      .send(
        PrimaryReplicaMessage(
          kind: .snapshot, from: me, to: UInt8(slot), timeline: disk.timeline, position: applied,
          positionTimeline: disk.log.timeline(at: applied), sentAt: now,
          timelines: disk.log.timelines, memberships: disk.log.memberships,
          shards: disk.log.shards(at: applied))))
  }

  mutating func receiveShipped(
    _ message: PrimaryReplicaMessage, now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) {
    guard role == .primary, message.timeline == disk.timeline else { return }
    let slot = Int(message.from)
    progress[slot].ackedAt = max(progress[slot].ackedAt, message.sentAt)
    progress[slot].heardAt = now
    if message.position >= progress[slot].match {
      progress[slot].match = message.position
      if progress[slot].isSendingSnapshot { progress[slot].restoredAt = now }
      progress[slot].isSendingSnapshot = false
      progress[slot].next = max(progress[slot].next, message.position + 1)
      if message.position + UInt64(options.logLimit) >= last { progress[slot].isCatchingUp = false }
    }
    if message.position == last {
      if !options.hasVoters, voters.contains(slot) { syncSet.insert(slot) }
      if !waitsForReplicas, acknowledgers.contains(slot), semiSyncPosition == last {
        waitsForReplicas = true
        effects.append(.semiSyncResumed)
      }
    }
    // Semi-sync resumes once the very last entry is acknowledged, as in MySQL. Under load, some entry is
    // always within its shipping delay, so replicas that have all the others get the rest at once.
    if options.mode == .semiSync, !waitsForReplicas, released < last, semiSyncPosition >= released {
      released = last
      for other in others { ship(to: other, now, beats: false, &effects) }
    }
    advance(now, &effects)
    ship(to: slot, now, beats: false, &effects)
    completeHandOver(now, &effects)
  }

  /// Handles a replica's report that it can't append the entries that it was sent. Its log either
  /// ends before those entries or has diverged from this server's log.
  mutating func receiveBehind(
    _ message: PrimaryReplicaMessage, now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) {
    guard role == .primary, message.timeline == disk.timeline else { return }
    let slot = Int(message.from)
    progress[slot].ackedAt = max(progress[slot].ackedAt, message.sentAt)
    progress[slot].heardAt = now
    guard message.sentAt >= progress[slot].restoredAt else { return }
    let canResume =
      !message.isBlank && message.position >= disk.log.base
      && disk.log.contains(message.positionTimeline, message.position)
    if canResume {
      progress[slot].isSendingSnapshot = false
      progress[slot].match = message.position
      progress[slot].next = message.position + 1
    } else if !progress[slot].isSendingSnapshot {
      sendSnapshot(to: slot, now, &effects)
    }
    ship(to: slot, now, beats: false, &effects)
  }

  /// Commits the log entries that have as many acknowledgments as the replication mode requires,
  /// and makes them visible.
  mutating func advance(_ now: Int64, _ effects: inout [PrimaryReplicaEffect]) {
    commit = max(commit, min(last, acknowledged))
    // A primary without replicas can't wait for one to acknowledge its promotion, because it must be
    // ready before it can add any.
    if !isReady, voters == [Int(me)] { commit = max(commit, promotedAt) }
    if !isReady, commit >= promotedAt, applied + 1 >= promotedAt, startDue == .max,
      !options.fencing || holdsLease(now: now)
    {
      applied = promotedAt
      isReady = true
      effects.append(.ready)
    }
    guard isReady else { return }
    precondition(commit <= last, "a primary's log holds every entry that it has committed")
    while applied < commit {
      applied += 1
      effects.append(.commit(position: applied, entry: disk.log[applied]))
    }
    disk.log.trim(
      to: min(applied, released, trimFloor, snapshotFloor(now)), keeping: options.logLimit)
  }

  /// The log must keep all entries after this index, because a server needs them after its
  /// snapshot. This works like a PostgreSQL replication slot, but not for a server that stays silent.
  private func snapshotFloor(_ now: Int64) -> UInt64 {
    var floor = UInt64.max
    for slot in others {
      let progress = progress[slot]
      if progress.isSendingSnapshot || exceptions.lag(of: slot) > 0
        || (progress.isCatchingUp || learners.contains(slot))
          && progress.heardAt > now - CopyStream.patience
      {
        floor = min(floor, max(progress.match, progress.start))
      }
    }
    return floor
  }

  /// The highest log index that enough replicas have acknowledged. During a membership change, the
  /// sync and semi-sync modes take both the old and the new voters into account. Majority mode
  /// doesn't need to: a change adds or removes one server, so old and new majorities overlap.
  private var acknowledged: UInt64 {
    switch options.mode {
    case .async where !options.highWatermark: return last
    case .semiSync: return waitsForReplicas ? semiSyncPosition : last
    case .majority:
      // Treat the log as acknowledged at least up to `promotedAt`, this primary's first entry.
      // Otherwise a new primary would have to wait for a majority before it could serve reads.
      let needed = majorityWriteSize - (electors.contains(Int(me)) ? 1 : 0)
      return max(
        promotedAt, position(acknowledgedBy: needed, of: acknowledgers.intersection(electors)))
    case .sync, .async:
      guard hasEnoughInSync else { return promotedAt }
      var lowest = last
      for slot in syncSet.intersection(others).subtracting(exceptions.neverAcknowledging) {
        lowest = min(lowest, progress[slot].match)
      }
      // Only an election by a majority of the replicas needs the old voters. After any other, they may
      // be gone for good.
      let isBinding =
        options.fencing && !options.hasVoters || disk.log.membership.from > promotedAt
      guard isBinding, let outgoing = outgoingVoters else { return lowest }
      return min(lowest, position(ofMajorityOf: outgoing))
    }
  }

  /// The highest log index that a semi-synchronous write needn't wait for.
  private var semiSyncPosition: UInt64 {
    position(acknowledgedBy: semiSyncSize, of: acknowledgers.intersection(outgoingVoters ?? voters))
  }

  // MARK: At a replica

  mutating func receiveShip(
    _ message: PrimaryReplicaMessage, now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) {
    guard accepts(message, now, &effects) else { return }
    guard !disk.isBlank, disk.log.contains(message.positionTimeline, message.position) else {
      reply(.behind, message, last, &effects)
      return
    }
    // This log may go on with entries of an earlier primary that the sender never got. Confirming a
    // heartbeat would then make the sender cancel the snapshot that is to replace those entries.
    if message.entries.isEmpty, last > message.position, disk.log.lastTimeline != message.timeline {
      reply(.behind, message, last, &effects)
      return
    }
    var position = message.position
    for entry in message.entries {
      position += 1
      if position <= last {
        if disk.log.timeline(at: position) == entry.timeline { continue }
        // This server has a conflicting entry from another primary at this log index. Only a
        // snapshot can replace that entry, so reply with `behind`.
        reply(.behind, message, last, &effects)
        return
      }
      precondition(role == .replica, "a primary takes no entries from another")
      precondition(position == last + 1, "an entry has the same position in every log")
      precondition(
        entry.timeline <= disk.timeline, "a replica logs only timelines that it has accepted")
      disk.log.append(entry)
    }
    reply(.shipped, message, position, &effects)
  }

  mutating func receiveSnapshot(
    _ message: PrimaryReplicaMessage, now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) {
    guard accepts(message, now, &effects) else { return }
    // Ignore the snapshot if this server's log already includes everything in it. Installing the
    // snapshot could drop entries that the server has acknowledged.
    if !disk.isBlank, disk.log.lastTimeline == message.timeline, last >= message.position {
      reply(.shipped, message, last, &effects)
      return
    }
    disk.log.reset(
      to: message.position, message.timelines, message.memberships, message.shards)
    disk.isBlank = false
    applied = message.position
    effects.append(.restore(position: message.position))
    reply(.shipped, message, message.position, &effects)
  }

  /// Returns whether this server accepts the message's sender as its primary. If it does, and it is
  /// currently a primary itself, it steps down.
  private mutating func accepts(
    _ message: PrimaryReplicaMessage, _ now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) -> Bool {
    guard message.timeline >= disk.timeline else {
      reply(.refused, message, last, &effects)
      return false
    }
    if message.timeline > disk.timeline { disk.timeline = message.timeline }
    demote(to: message.from, now, &effects)
    disk.primary = message.from
    source = message.from
    disk.wasPrimary = false
    lastContact = now
    resumesAt = nil
    // Without fencing, an operator's promotion goes ahead even if the old primary is still heard.
    let isForced = election.map { $0.isManual && $0.timeline > disk.timeline } ?? false
    if options.fencing || !isForced { election = nil }
    (backedOffTimeout, hadLateVote) = (0, false)
    return true
  }

  private func reply(
    _ kind: PrimaryReplicaMessage.Kind, _ message: PrimaryReplicaMessage, _ position: UInt64,
    _ effects: inout [PrimaryReplicaEffect]
  ) {
    effects.append(
      .send(
        PrimaryReplicaMessage(
          kind: kind, from: me, to: message.from, timeline: disk.timeline, position: position,
          positionTimeline: disk.log.timeline(at: position), sentAt: message.sentAt,
          isBlank: disk.isBlank)))
  }

  /// The next log entry that this replica must replay, or nil if it has replayed its whole log.
  var unreplayed: LogRecord? {
    guard role == .replica || !isReady else { return nil }
    let end = role == .primary ? promotedAt - 1 : last
    guard applied < end, applied >= disk.log.base else { return nil }
    return disk.log[applied + 1]
  }

  /// Marks the next log entry as applied. Call this after replaying the entry that `unreplayed`
  /// returned.
  mutating func replayed(now: Int64, _ effects: inout [PrimaryReplicaEffect]) {
    guard unreplayed != nil else { return }
    applied += 1
    if role == .primary { advance(now, &effects) }
    if role == .replica {
      disk.log.trim(to: min(applied, trimFloor), keeping: options.logLimit)
    }
  }
}

// Determines how many replicas must acknowledge a write.
extension PrimaryReplicaNode {
  /// The number of servers that must acknowledge a write in majority mode. Arbiters increase the
  /// size of a majority but never acknowledge writes.
  var majorityWriteSize: Int {
    min(electors.count, (electors.count + options.arbiters) / 2 + 1)
  }

  /// Whether enough replicas are in sync for the primary to commit writes.
  var hasEnoughInSync: Bool {
    syncSet.adding(Int(me)).count >= options.minInSync
  }

  /// Whether a replica is following the primary's log and has replied within the last second. If
  /// it must do so `promptly`, the message that it replied to must be that recent too.
  func isKeepingUp(_ slot: Int, promptly: Bool, now: Int64) -> Bool {
    let progress = progress[slot]
    return !progress.isSendingSnapshot && progress.match + options.window >= released
      && (promptly ? progress.ackedAt : progress.heardAt)
        > now - max(1_000_000_000, 2 * options.heartbeat)
  }
}
