// Client and operator requests to a Raft leader (Ongaro's dissertation, sections 3.10 and 6.4).
extension RaftNode {
  /// Appends a command to the log and returns its index. Returns nil if this server is not the
  /// leader or is transferring leadership.
  mutating func propose(
    _ kind: RaftEntry.Kind, host: UInt16 = 0, key: UInt32 = 0, shard: UInt16 = 0,
    known: UInt16 = 0, value: UInt64 = 0, tag: UInt64 = 0, now: Int64,
    _ effects: inout [RaftEffect]
  ) -> UInt64? {
    guard role == .leader, successor == nil else { return nil }
    disk.log.append(
      RaftEntry(
        term: term, kind: kind, host: host, key: key, shard: shard, known: known, value: value,
        tag: tag))
    ship(now, &effects)
    return disk.log.lastIndex
  }

  /// Appends several commands to the log at once. Returns false if this server is not the leader or
  /// is transferring leadership.
  mutating func propose(
    all entries: [RaftEntry], now: Int64, _ effects: inout [RaftEffect]
  ) -> Bool {
    guard role == .leader, successor == nil else { return false }
    for entry in entries {
      var entry = entry
      entry.term = term
      disk.log.append(entry)
    }
    ship(now, &effects)
    return true
  }

  /// Sends new log entries to the followers, except those whose logs are not yet known to match the
  /// leader's.
  private mutating func ship(_ now: Int64, _ effects: inout [RaftEffect]) {
    for slot in peers.removing(Int(me)) where !progress[slot].probing {
      sendAppend(to: slot, now, &effects)
    }
    advanceCommit(&effects)
  }

  /// Transfers leadership to another voter once that voter has the whole log (Ongaro's
  /// dissertation, section 3.10). Proposals are rejected until then.
  mutating func transfer(to slot: UInt8, now: Int64, _ effects: inout [RaftEffect]) -> Bool {
    guard role == .leader, slot != me, voters.contains(Int(slot)) else { return false }
    successor = slot
    transferDeadline = now + options.electionMax
    handOver(to: Int(slot), &effects)
    return true
  }

  mutating func handOver(to slot: Int, _ effects: inout [RaftEffect]) {
    guard successor == UInt8(slot), progress[slot].match == disk.log.lastIndex else { return }
    leaseVoid = true
    effects.append(
      .send(RaftMessage(kind: .timeoutNow, from: me, to: UInt8(slot), term: term)))
  }

  // MARK: Reads

  /// Starts a read without writing to the log. Returns false if this server is not the leader. It
  /// also returns false until an entry from the leader's own term is committed, because the leader
  /// does not know the true commit index before then.
  mutating func read(tag: UInt64, now: Int64, _ effects: inout [RaftEffect]) -> Bool {
    guard role == .leader, commit >= disk.log.base, disk.log.term(at: commit) == term else {
      return false
    }
    if options.reads == .local || options.reads == .lease && holdsLease(now) {
      effects.append(.readReady(tag: tag))
      return true
    }
    let isIdle = reads.isEmpty
    reads.append(PendingRead(tag: tag, round: round + 1))
    if isIdle {
      round += 1
      broadcast(now, &effects)
      confirmReads(now, &effects)
    }
    return true
  }

  /// Whether the leader's lease is valid. Once a majority has heard from this leader, no other
  /// server can be elected until the shortest election timeout has passed.
  private func holdsLease(_ now: Int64) -> Bool {
    guard !leaseVoid else { return false }
    let length = options.electionMin / 1000 * options.leaseThousandths
    return acknowledged { progress[$0].ackedAt > now - length } >= majority
  }

  /// Lets waiting reads proceed once a majority has confirmed that this server is still the leader.
  /// If any reads arrived after that confirmation round began, a new round is started for them.
  mutating func confirmReads(_ now: Int64, _ effects: inout [RaftEffect]) {
    while role == .leader, let first = reads.first {
      let wanted = first.round
      guard wanted <= round, acknowledged({ progress[$0].round >= wanted }) >= majority else {
        return
      }
      while let read = reads.first, read.round <= wanted {
        effects.append(.readReady(tag: read.tag))
        reads.removeFirst()
      }
      if !reads.isEmpty {
        round += 1
        broadcast(now, &effects)
      }
    }
  }
}
