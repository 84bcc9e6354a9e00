// Raft's leader election (Ongaro's dissertation, sections 3.4, 3.6, 3.10 and 9.6).
extension RaftNode {
  /// Starts a pre-vote, which asks whether a majority would vote for this server. The server
  /// increments its term only if they would.
  mutating func startPreVote(_ now: Int64, _ effects: inout [RaftEffect]) {
    role = .preCandidate
    votes = [Int(me)]
    if hasWon {
      campaign(now, transfer: false, &effects)
      return
    }
    requestVotes(.preVote, term + 1, transfer: false, &effects)
  }

  mutating func campaign(_ now: Int64, transfer: Bool, _ effects: inout [RaftEffect]) {
    disk.term += 1
    disk.vote = me
    role = .candidate
    leader = nil
    votes = [Int(me)]
    if hasWon {
      becomeLeader(now, &effects)
      return
    }
    requestVotes(.vote, term, transfer: transfer, &effects)
  }

  private func requestVotes(
    _ kind: RaftMessage.Kind, _ term: UInt32, transfer: Bool, _ effects: inout [RaftEffect]
  ) {
    for slot in voters.removing(Int(me)) {
      effects.append(
        .send(
          RaftMessage(
            kind: kind, from: me, to: UInt8(slot), term: term, index: disk.log.lastIndex,
            indexTerm: disk.log.lastTerm, isTransfer: transfer, needsSnapshot: disk.needsSnapshot)))
    }
  }

  /// Whether the sender's log is at least as up to date as this server's (Ongaro's dissertation,
  /// section 3.6.1). That is true if its last term is later, or if the last terms are equal and its
  /// log is at least as long. The initial keys count as the start of every log.
  package func isUpToDate(_ message: RaftMessage) -> Bool {
    if message.needsSnapshot, !disk.needsSnapshot { return false }
    return message.indexTerm != disk.log.lastTerm
      ? message.indexTerm > disk.log.lastTerm : message.index >= disk.log.lastIndex
  }

  /// Handles a pre-vote request. Granting a pre-vote promises nothing, so nothing is written to
  /// disk.
  mutating func handlePreVote(
    _ message: RaftMessage, _ now: Int64, _ effects: inout [RaftEffect]
  ) {
    let isGranted = message.term > term && isUpToDate(message) && !hearsLeader(now)
    effects.append(
      .send(
        RaftMessage(
          kind: .preVoteReply, from: me, to: message.from, term: isGranted ? message.term : term,
          isGranted: isGranted)))
  }

  mutating func handleVoteRequest(
    _ message: RaftMessage, _ now: Int64, _ stream: inout RandomStream,
    _ effects: inout [RaftEffect]
  ) {
    let free = disk.vote == nil || disk.vote == message.from || has(.twoVotesATerm)
    let isGranted =
      message.term == term && free && role != .leader
      && (isUpToDate(message) || has(.staleLogLeads))
    if isGranted {
      disk.vote = message.from
      role = .follower
      resetElectionTimer(now, &stream)
    }
    effects.append(
      .send(
        RaftMessage(kind: .voteReply, from: me, to: message.from, term: term, isGranted: isGranted))
    )
  }

  /// Becomes the leader after winning a majority of the votes. The new leader appends a no-op entry
  /// in its own term, which lets entries from earlier terms commit (Ongaro's dissertation, 3.6.2
  /// and 6.4).
  mutating func becomeLeader(_ now: Int64, _ effects: inout [RaftEffect]) {
    // With `raft.start_with_leader`, the leader of the first term is appointed.
    precondition(
      role == .candidate ? disk.vote == me && hasWon : term == 1,
      "Election Safety: a leader has the votes of a majority in its term, including its own")
    role = .leader
    leader = me
    electedAt = now
    if disk.needsSnapshot {
      // This history starts without the initial keys, so it differs even where its entries don't.
      digest.mix(UInt64.max)
      (disk.baseDigest, disk.needsSnapshot) = (digest, false)
    }
    leaseVoid = false
    round = 0
    successor = nil
    learners = []
    reads.removeAll()
    for slot in 0..<Self.maxServers {
      progress[slot] = Progress(next: disk.log.lastIndex + 1)
    }
    effects.append(.elected)
    disk.log.append(RaftEntry(term: term, kind: .noop))
    heartbeatDue = now + options.heartbeat
    broadcast(now, &effects)
    advanceCommit(&effects)
  }
}
