// Handles failover: replacing the primary by election, manual promotion or handover.
extension PrimaryReplicaNode {
  mutating func receive(
    _ message: PrimaryReplicaMessage, now: Int64, dead: SlotSet,
    _ effects: inout [PrimaryReplicaEffect]
  ) {
    switch message.kind {
    case .ship: receiveShip(message, now: now, &effects)
    case .snapshot: receiveSnapshot(message, now: now, &effects)
    case .shipped: receiveShipped(message, now: now, &effects)
    case .behind: receiveBehind(message, now: now, &effects)
    case .refused: receiveRefused(message, now: now, &effects)
    case .vote: handleVoteRequest(message, now: now, &effects)
    case .voteReply: handleVoteReply(message, now: now, dead: dead, &effects)
    case .promote:
      guard role == .replica, message.timeline >= disk.timeline else { return }
      // The disk may have lost data since the sender chose this server.
      guard !disk.isBlank || message.isBlank,
        disk.log.contains(message.positionTimeline, message.position)
      else { return }
      becomePrimary(message.timeline, with: message.slots, now, &effects)
    }
  }

  /// Handles a replica's refusal of log entries. The primary steps down if the refusal shows that a
  /// newer primary has been promoted.
  private mutating func receiveRefused(
    _ message: PrimaryReplicaMessage, now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) {
    guard role == .primary, message.timeline > disk.timeline else { return }
    disk.timeline = message.timeline
    demote(to: nil, now, &effects)
    resumesAt = now + 5 * options.heartbeat
  }

  // MARK: Elections

  private static var longestBackoff: Int64 { 10_000_000_000 }

  /// Starts an election by asking the other voters for their last log indexes. A manual election
  /// promotes this server. An automatic election promotes the server with the most up-to-date log.
  mutating func startElection(
    _ now: Int64, isManual: Bool, _ effects: inout [PrimaryReplicaEffect]
  ) {
    guard role == .replica, isVoter, election == nil else { return }
    guard isManual || disk.wasPrimary || !exceptions.neverPromoted.contains(Int(me)) else { return }
    if options.fencing, now - lastContact < options.lease { return }
    if hadLateVote { backedOffTimeout = min(2 * electionTimeout, Self.longestBackoff) }
    hadLateVote = false
    let timeline = max(disk.timeline, seen).next(by: me)
    election = PromotionVote(
      timeline: timeline, deadline: now + electionTimeout, isManual: isManual,
      responded: [Int(me)], granted: [Int(me)], best: logStatus,
      mostAdvanced: logStatus,
      voters: electors)
    effects.append(.electionStarted)
    requestVotes(electors.intersection(others), now, &effects)
  }

  private func requestVotes(_ slots: SlotSet, _ now: Int64, _ effects: inout [PrimaryReplicaEffect])
  {
    guard let election else { return }
    for slot in slots {
      effects.append(
        .send(
          PrimaryReplicaMessage(
            kind: .vote, from: me, to: UInt8(slot), timeline: election.timeline, sentAt: now,
            isManual: election.isManual)))
    }
  }

  /// Handles a vote request. With fencing, a server that grants its vote won't follow a primary
  /// with an older timeline, and won't start an election of its own for one lease period. It may
  /// vote again at once, or voters whose waits are out of step would never form a majority.
  private mutating func handleVoteRequest(
    _ message: PrimaryReplicaMessage, now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) {
    let hears = role == .primary ? serves(now: now) : now - lastContact < options.lease
    var grants = !hears || message.isManual && !options.fencing
    if options.fencing {
      grants = grants && message.timeline > max(disk.timeline, election?.timeline ?? .zero)
      if grants {
        if role == .primary {
          demote(to: nil, now, &effects)
          // Schedule an election on this server, in case the current candidate dies before a new
          // primary is promoted.
          resumesAt = now + 5 * options.heartbeat
        }
        disk.timeline = message.timeline
        heldOffUntil = now + options.lease
        election = nil
      }
    } else if grants {
      heldOffUntil = now + 2 * options.electionTimeout
    }
    effects.append(
      .send(
        PrimaryReplicaMessage(
          kind: .voteReply, from: me, to: message.from, timeline: message.timeline, position: last,
          positionTimeline: disk.log.lastTimeline, sentAt: message.sentAt, hearsPrimary: hears,
          promised: disk.timeline, isGranted: grants, isBlank: disk.isBlank, slots: electors)))
  }

  private mutating func handleVoteReply(
    _ message: PrimaryReplicaMessage, now: Int64, dead: SlotSet,
    _ effects: inout [PrimaryReplicaEffect]
  ) {
    seen = max(seen, message.promised)
    if now - message.sentAt >= electionTimeout { hadLateVote = true }
    guard election != nil, election!.timeline == message.timeline else { return }
    // A server that doesn't vote hears of no elections, so it may have asked for a timeline that another
    // candidate has used. An operator's order is not repeated by a timer.
    if election!.isManual, !message.isGranted, message.promised > message.timeline {
      election = nil
      return startElection(now, isManual: true, &effects)
    }
    election!.responded.insert(Int(message.from))
    if message.hearsPrimary { election!.wasHeard = true }
    let other = LogStatus(
      slot: message.from, isBlank: message.isBlank, timeline: message.positionTimeline,
      position: message.position)
    if message.isGranted { election!.granted.insert(Int(message.from)) }
    if exceptions.neverPromoted.contains(Int(other.slot)) {
      if election!.mostAdvancedBarred?.isBefore(other) != false {
        election!.mostAdvancedBarred = other
      }
    } else if message.isGranted, !election!.isManual, election!.best.isBefore(other) {
      election!.best = other
    }
    adoptVoters(other, voters: message.slots, now, &effects)
    if election!.isComplete(dead: dead) { finishElection(now, &effects) }
  }

  /// If `other` is the most up-to-date log seen in this election, makes that log's `voters` the
  /// election's voters. Then sends a vote request to each voter that hasn't been asked yet.
  private mutating func adoptVoters(
    _ other: LogStatus, voters: SlotSet, _ now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) {
    guard !other.isBlank, election!.mostAdvanced.isBefore(other) else { return }
    election!.mostAdvanced = other
    let unasked = voters.subtracting(self.voters.union(election!.voters))
    election!.voters = voters
    requestVotes(unasked, now, &effects)
  }

  /// Decides the election once all voters have responded or it has timed out.
  mutating func finishElection(_ now: Int64, _ effects: inout [PrimaryReplicaEffect]) {
    guard let election else { return }
    self.election = nil
    heldOffUntil = now + options.electionTimeout
    let isVetoed = election.wasHeard && !election.isManual
    let tooFew = options.fencing && election.votes < election.needed
    // A server with no data is promoted only if every voter has responded and none has data. With
    // manual failover, a wiped primary likewise picks its successor only from among all logs.
    let needsAll = election.best.isBlank || disk.isBlank && !options.automatic && !election.isManual
    // A voter that said no can't be chosen, but its log counts all the same.
    let discardsData =
      election.best.isBlank && !election.mostAdvanced.isBlank
      || election.mostAdvancedBarred.map { wouldDiscardWrites(promoting: election.best, over: $0) }
        == true
    let mayMissData =
      needsAll && !election.isComplete(dead: []) || !election.isManual && discardsData
    guard !tooFew, !mayMissData, options.fencing || !isVetoed else {
      effects.append(.electionCanceled(heard: isVetoed))
      return
    }
    if options.fencing {
      disk.timeline = election.timeline
      lastContact = now
    }
    // Record this election's timeline number, no matter who wins, so that this server never reuses
    // it for a new timeline.
    seen = max(seen, election.timeline)
    if election.best.slot == me {
      becomePrimary(election.timeline, with: election.granted, now, &effects)
    } else {
      effects.append(
        .send(
          PrimaryReplicaMessage(
            kind: .promote, from: me, to: election.best.slot, timeline: election.timeline,
            isBlank: election.best.isBlank, slots: election.granted)))
    }
  }

  /// Makes this server the primary and starts a new timeline. Requests wait until the server has
  /// replayed its log and enough replicas have acknowledged that log. The replication mode
  /// determines how many are enough.
  mutating func becomePrimary(
    _ timeline: TimelineID, with slots: SlotSet, _ now: Int64,
    _ effects: inout [PrimaryReplicaEffect]
  ) {
    election = nil
    (backedOffTimeout, hadLateVote) = (0, false)
    resumesAt = nil
    source = nil
    role = .primary
    isReady = false
    successor = nil
    disk.timeline = timeline
    disk.primary = me
    disk.wasPrimary = true
    if disk.isBlank {
      // Index 0 stands for the initial keys, which this disk lacks. Starting after it makes even a
      // replica with an empty log take a snapshot.
      disk.log.reset(to: 1, [.init(id: timeline, from: 1)], disk.log.memberships, disk.log.shards)
      (applied, disk.isBlank) = (1, false)
    }
    syncSet = slots.intersection(voters)
    learners = []
    waitsForReplicas = true
    commit = 0
    for slot in progress.indices { progress[slot] = Progress(next: last + 1, start: last) }
    disk.log.append(LogRecord(timeline: timeline, kind: .promotion, writtenAt: now))
    promotedAt = last
    released = last
    ledSince = now
    startDue = options.startUp > 0 ? now + options.startUp : .max
    heartbeatDue = now
    effects.append(.promoted)
    advance(now, &effects)
  }

  // MARK: Handover

  /// Hands the primary role to another voter, as soon as that voter has the whole log.
  mutating func handOver(
    to slot: Int, _ now: Int64, _ effects: inout [PrimaryReplicaEffect]
  ) {
    guard role == .primary, isReady, slot != Int(me), voters.contains(slot) else {
      return
    }
    successor = UInt8(slot)
    handoverDeadline = now + 10 * options.heartbeat + 2 * progress[slot].roundTrip
    released = last
    ship(to: slot, now, beats: true, &effects)
    completeHandOver(now, &effects)
  }

  mutating func completeHandOver(_ now: Int64, _ effects: inout [PrimaryReplicaEffect]) {
    guard let successor, progress[Int(successor)].match == last, commit == last,
      !progress[Int(successor)].isSendingSnapshot
    else { return }
    let timeline = disk.timeline.next(by: me)
    effects.append(
      .send(
        PrimaryReplicaMessage(
          kind: .promote, from: me, to: successor, timeline: timeline, position: last,
          positionTimeline: disk.log.lastTimeline, slots: syncSet)))
    demote(to: successor, now, &effects)
    // Record the timeline number that the successor will use, so that this server doesn't reuse it
    // in a later election.
    disk.timeline = timeline
    resumesAt = now + 10 * options.heartbeat
  }
}
