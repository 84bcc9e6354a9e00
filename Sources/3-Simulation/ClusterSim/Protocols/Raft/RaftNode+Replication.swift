// Raft's log replication, snapshots and pipelining (Ongaro's dissertation, 3.5, 3.6.2, 5 and
// 10.2.2).
extension RaftNode {
  /// Sends each of the other servers the log entries that it lacks, or a heartbeat if it lacks
  /// none.
  mutating func broadcast(_ now: Int64, _ effects: inout [RaftEffect]) {
    for slot in peers.removing(Int(me)) {
      sendAppend(to: slot, now, &effects)
    }
  }

  /// A server gets only a heartbeat while it needs a snapshot, or doesn't answer a probe. The
  /// snapshot follows its reply, so a silent server is never sent one.
  mutating func sendAppend(to slot: Int, _ now: Int64, _ effects: inout [RaftEffect]) {
    let peer = progress[slot]
    let next = max(peer.next, disk.log.start + 1)
    let isHeartbeat =
      next != peer.next || next > disk.log.lastIndex || peer.isSendingSnapshot
      || peer.probing && max(peer.heardAt, electedAt) < now - options.electionMax
    let entries = isHeartbeat ? [] : disk.log.slice(from: next, limit: options.batch)
    effects.append(
      .send(
        RaftMessage(
          kind: .append, from: me, to: UInt8(slot), term: term, index: next - 1,
          indexTerm: disk.log.term(at: next - 1), commit: commit, round: round, sentAt: now,
          entries: entries, digest: digest)))
    if !peer.probing { progress[slot].next += UInt64(entries.count) }
  }

  /// Sends a server a snapshot of everything applied so far. It gets no log entries until it has
  /// confirmed the snapshot, or the caller has cleared `isSendingSnapshot`.
  mutating func sendSnapshot(to slot: Int, _ now: Int64, _ effects: inout [RaftEffect]) {
    compact()
    (progress[slot].next, progress[slot].probing) = (disk.log.base + 1, true)
    (progress[slot].isSendingSnapshot, progress[slot].snapshotIndex) = (true, disk.log.base)
    effects.append(
      .send(
        RaftMessage(
          kind: .snapshot, from: me, to: UInt8(slot), term: term, index: disk.log.base,
          indexTerm: disk.log.baseTerm, round: round, sentAt: now, voters: disk.baseVoters,
          digest: disk.baseDigest, writes: disk.baseWrites,
          shards: disk.baseShards)))
  }

  mutating func receiveAppend(
    _ message: RaftMessage, _ now: Int64, _ stream: inout RandomStream,
    _ effects: inout [RaftEffect]
  ) {
    guard message.term == term else {
      refuse(message, &effects)
      return
    }
    var reply = RaftMessage(
      kind: .appendReply, from: me, to: message.from, term: term, probedIndex: message.index,
      round: message.round, sentAt: message.sentAt, needsSnapshot: disk.needsSnapshot)
    noteLeaderContact(message.from, now, &stream, &effects)
    if contradictsAppliedEntries(message) || message.needsSnapshot && !disk.needsSnapshot {
      effects.append(.diverged)
      return
    }
    // With a log but without the keys, this server could win an election and then serve nothing.
    if message.index > disk.log.lastIndex || disk.needsSnapshot {
      reply.index = disk.log.lastIndex
    } else if message.index >= disk.log.base,
      disk.log.term(at: message.index) != message.indexTerm
    {
      // Tell the leader which index to retry from. Skip back over entries with a term later than
      // `message.indexTerm`, because they cannot match the leader's log.
      var hint = message.index - 1
      while hint > disk.log.base, hint > commit, disk.log.term(at: hint) > message.indexTerm {
        hint -= 1
      }
      reply.index = hint
      if hint >= disk.log.base { reply.indexTerm = disk.log.term(at: hint) }
    } else {
      appendEntries(message)
      reply.index = message.index + UInt64(message.entries.count)
      reply.isGranted = true
      commitUp(to: min(message.commit, reply.index), &effects)
    }
    reply.commit = max(commit, disk.applied)
    // Two leaders of the same term write different entries that only the digest tells apart.
    let isDiverged =
      !disk.needsSnapshot && applied == message.commit && digest.value != message.digest.value
    effects.append(isDiverged ? .diverged : .send(reply))
  }

  /// Whether the leader's log has another term than this server's at an index that this server has
  /// applied.
  private func contradictsAppliedEntries(_ message: RaftMessage) -> Bool {
    let last = min(max(commit, disk.applied), message.index + UInt64(message.entries.count))
    guard message.index <= last else { return false }
    return (message.index...last).contains { index in
      let offset = Int(index - message.index)
      let term = offset == 0 ? message.indexTerm : message.entries[offset - 1].term
      if index < disk.log.base { return term > disk.log.baseTerm }
      return index <= disk.log.lastIndex && term != disk.log.term(at: index)
    }
  }

  /// Rejects a message from a leader with an older term. The reply must not echo the message's
  /// round number, which a leader uses to confirm its leadership before it serves a read. By the
  /// time the reply arrives, the old leader may have won the new term. It would then mistake the
  /// echo for a current confirmation, and could serve reads without a majority.
  private func refuse(_ message: RaftMessage, _ effects: inout [RaftEffect]) {
    effects.append(
      .send(
        RaftMessage(
          kind: .appendReply, from: me, to: message.from, term: term, sentAt: .min)))
  }

  private mutating func noteLeaderContact(
    _ from: UInt8, _ now: Int64, _ stream: inout RandomStream, _ effects: inout [RaftEffect]
  ) {
    // A term can have two leaders if a wiped server voted twice.
    if role == .leader { becomeFollower(term, now, &stream, &effects) }
    role = .follower
    leader = from
    lastContact = now
    resetElectionTimer(now, &stream)
  }

  /// Keeps matching entries, truncates conflicting ones, and appends new ones.
  private mutating func appendEntries(_ message: RaftMessage) {
    precondition(role != .leader, "Leader Append-Only: a leader never changes its own entries")
    var changesVoters = false
    var index = message.index
    for entry in message.entries {
      index += 1
      if index <= disk.log.base { continue }
      if index <= disk.log.lastIndex {
        if disk.log.term(at: index) == entry.term || has(.logNotTruncated) { continue }
        precondition(index > commit, "State Machine Safety: a committed entry is never replaced")
        disk.log.truncate(from: index)
        changesVoters = true
      }
      precondition(
        entry.term <= term, "a log has no entry from a term that its server hasn't reached")
      precondition(
        index == disk.log.lastIndex + 1, "Log Matching: an entry has one index in every log")
      disk.log.append(entry)
      if entry.voters != nil { changesVoters = true }
    }
    if changesVoters { voters = disk.log.latestVoters ?? disk.baseVoters }
  }

  mutating func receiveSnapshot(
    _ message: RaftMessage, _ now: Int64, _ stream: inout RandomStream,
    _ effects: inout [RaftEffect]
  ) {
    guard message.term == term else {
      refuse(message, &effects)
      return
    }
    var reply = RaftMessage(
      kind: .appendReply, from: me, to: message.from, term: term, round: message.round,
      sentAt: message.sentAt)
    noteLeaderContact(message.from, now, &stream, &effects)
    let wasErased = disk.needsSnapshot
    disk.needsSnapshot = false
    if message.index > commit, message.index <= disk.log.lastIndex,
      disk.log.term(at: message.index) == message.indexTerm
    {
      // This server's log already contains everything in the snapshot. Keep the log's later
      // entries, because they may have been acknowledged (Ongaro's dissertation, section 5).
      commitUp(to: message.index, &effects)
    } else if message.index > commit || wasErased {
      disk.log.reset(to: message.index, term: message.indexTerm)
      disk.applied = 0
      disk.baseVoters = message.voters
      disk.baseDigest = message.digest
      disk.baseWrites = message.writes
      writes = message.writes
      disk.baseShards = message.shards
      shards = message.shards
      voters = message.voters
      commit = message.index
      applied = message.index
      digest = message.digest
      effects.append(.restore(index: message.index))
    }
    reply.index = message.index
    reply.isGranted = true
    effects.append(.send(reply))
  }

  mutating func receiveAppendReply(
    _ message: RaftMessage, _ now: Int64, _ stream: inout RandomStream,
    _ effects: inout [RaftEffect]
  ) {
    guard role == .leader, message.term == term else { return }
    // A server that has applied more than this log holds followed another leader of this term. Its
    // digest can't be compared until this log is as long, which takes writes.
    guard message.commit <= disk.log.lastIndex else {
      effects.append(
        .send(
          RaftMessage(kind: .append, from: me, to: message.from, term: term, needsSnapshot: true)))
      return
    }
    let slot = Int(message.from)
    progress[slot].round = max(progress[slot].round, message.round)
    progress[slot].ackedAt = max(progress[slot].ackedAt, message.sentAt)
    progress[slot].heardAt = now
    if message.isGranted {
      noteMatch(message.index, of: slot, now, &effects)
    } else if message.sentAt >= progress[slot].restoredAt, !progress[slot].isSendingSnapshot {
      noteMismatch(message, of: slot, now, &effects)
    }
    confirmReads(now, &effects)
    if role == .leader, !isVoter, votersAreCommitted {
      becomeFollower(term, now, &stream, &effects)
    }
  }

  private mutating func noteMatch(
    _ index: UInt64, of slot: Int, _ now: Int64, _ effects: inout [RaftEffect]
  ) {
    if progress[slot].isSendingSnapshot {
      guard index >= progress[slot].snapshotIndex ?? 0 else { return }
      (progress[slot].isSendingSnapshot, progress[slot].restoredAt) = (false, now)
    }
    if index + UInt64(options.snapshotAfter) >= applied { progress[slot].snapshotIndex = nil }
    let wasProbing = progress[slot].probing
    progress[slot].match = max(progress[slot].match, index)
    progress[slot].probing = false
    progress[slot].next =
      wasProbing ? progress[slot].match + 1 : max(progress[slot].next, progress[slot].match + 1)
    advanceCommit(&effects)
    handOver(to: slot, &effects)
    if role == .leader, progress[slot].next <= disk.log.lastIndex {
      sendAppend(to: slot, now, &effects)
    }
  }

  private mutating func noteMismatch(
    _ reply: RaftMessage, of slot: Int, _ now: Int64, _ effects: inout [RaftEffect]
  ) {
    // A server whose disk was wiped or not synced has lost entries that it had acknowledged.
    if reply.needsSnapshot
      || reply.probedIndex <= progress[slot].match && reply.sentAt == progress[slot].ackedAt
    {
      progress[slot].match = 0
    }
    if reply.needsSnapshot {
      sendSnapshot(to: slot, now, &effects)
      return
    }
    guard reply.probedIndex > progress[slot].match,
      reply.probedIndex < max(progress[slot].next, disk.log.start + 1)
    else { return }
    progress[slot].probing = true
    // If the follower's entry is from term 1, none of this log's entries from term 2 can match it or
    // an earlier one. Probing them in turn would take a round trip each.
    var index = min(reply.index, reply.probedIndex - 1, disk.log.lastIndex)
    while reply.indexTerm > 0, index > disk.log.start, disk.log.term(at: index) > reply.indexTerm {
      index -= 1
    }
    progress[slot].next = max(progress[slot].match, index) + 1
    if progress[slot].next <= disk.log.start {
      sendSnapshot(to: slot, now, &effects)
    } else {
      sendAppend(to: slot, now, &effects)
    }
  }

  /// Commits the latest entry that is from the current term and is stored on a majority of the
  /// servers (Ongaro's dissertation, section 3.6.2).
  mutating func advanceCommit(_ effects: inout [RaftEffect]) {
    var index = disk.log.lastIndex
    while index > commit {
      if disk.log.term(at: index) != term && !has(.commitsOldTermByCount) { return }
      if count(holding: index) >= majority { break }
      index -= 1
    }
    precondition(
      index <= commit || disk.log.term(at: index) == term || bug != nil,
      "a leader commits only an entry of its own term by counting replicas")
    commitUp(to: index, &effects)
  }

  private func count(holding index: UInt64) -> Int {
    acknowledged { progress[$0].match >= index }
  }

  private mutating func commitUp(to index: UInt64, _ effects: inout [RaftEffect]) {
    let index = min(index, disk.log.lastIndex)
    if index > commit { commit = index }
    while applied < commit {
      applied += 1
      var entry = disk.log[applied]
      entry.mix(into: &digest)
      apply(&entry)
      effects.append(.apply(index: applied, entry: entry, indexOffset: writes.indexOffset))
    }
    if applied - disk.log.base >= UInt64(options.snapshotAfter) { compact() }
  }

  /// Calls `body` with each unapplied entry that will store a value, and the timestamp of its version.
  /// That depends on the entries before it, such as the steps of a shard move.
  func visitUnapplied(_ body: (RaftEntry, _ time: UInt64) -> Void) {
    var later = self
    for index in stride(from: max(applied, disk.log.base) + 1, through: disk.log.lastIndex, by: 1) {
      var entry = disk.log[index]
      later.applied = index
      later.apply(&entry)
      switch entry.kind {
      case .put where entry.outcome == .applied:
        body(entry, entry.versionTime(at: index + later.writes.indexOffset))
      case .adopt(let time): body(entry, time)
      default: break
      }
    }
  }

  /// Applies a log entry to the Raft node's own replicated state, which tracks recent writes and
  /// shards.
  @inline(__always)
  private mutating func apply(_ entry: inout RaftEntry) {
    switch entry.kind {
    case .put:
      let shard = Int(entry.shard)
      let known = Int(entry.known)
      let generation = shards.entry(of: shard, parents: parents).generation
      entry.generation = UInt16(truncatingIfNeeded: generation)
      if writes.time(of: entry.value) != nil {
        entry.outcome = .duplicate
      } else if !shards.accepts(shard, known: known, parents: parents) {
        entry.outcome = .refused
      } else {
        writes.note(
          entry.value, key: entry.key, time: entry.versionTime(at: applied + writes.indexOffset))
      }
    case .shard(let step):
      shards.apply(
        step.step, of: step.move, Int(step.shard), known: Int(step.known), parents: parents)
    case .recall(let time): writes.note(entry.value, key: entry.key, time: time)
    case .rebase(let version):
      if version > applied + writes.indexOffset { writes.indexOffset = version - applied }
    case .noop, .read, .voters, .adopt: break
    }
  }

  /// Takes a snapshot of all applied entries. The log keeps the latest of them, and those that a
  /// follower needs after its snapshot.
  mutating func compact() {
    precondition(applied <= commit, "a snapshot covers only committed entries")
    disk.baseVoters = disk.log.voters(upTo: applied) ?? disk.baseVoters
    disk.baseDigest = digest
    disk.baseWrites = writes
    disk.baseShards = shards
    var unneeded = applied - min(applied, UInt64(options.snapshotAfter))
    for slot in peers where role == .leader {
      guard let index = progress[slot].snapshotIndex,
        progress[slot].isSendingSnapshot
          || progress[slot].heardAt > heartbeatDue - CopyStream.patience
      else { continue }
      unneeded = min(unneeded, max(index, progress[slot].match))
    }
    disk.log.compact(to: applied, discardingUpTo: unneeded)
  }
}
