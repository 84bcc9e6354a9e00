/// One server of a Raft group (Ongaro, "Consensus: Bridging Theory and Practice", 2014; chapter and
/// section numbers refer to that dissertation). It is a state machine with no network or clock:
/// every call takes the current time and returns what to do as effects.
///
/// Each server has an index from 0 to 15 in its group, called its slot, and sets of servers are bit
/// masks.
package struct RaftNode {
  static let maxServers = 16
  package enum Role: UInt8 { case follower, preCandidate, candidate, leader }

  /// A leader's record of how far one follower has replicated the log.
  package struct Progress {
    var next: UInt64 = 1
    package var match: UInt64 = 0
    /// Whether the leader is still searching for the point at which the follower's log matches its
    /// own. Until it finds that point, it sends one message at a time.
    var probing = true
    var round: UInt64 = 0
    /// When the leader sent the latest message that the follower has replied to.
    var ackedAt = Int64.min
    /// When the latest reply arrived.
    var heardAt = Int64.min
    var isSendingSnapshot = false
    /// The index of the follower's snapshot, as long as it needs the log that follows.
    var snapshotIndex: UInt64?
    /// When the follower confirmed its last snapshot. Replies to earlier messages are outdated.
    var restoredAt = Int64.min
  }
  struct PendingRead {
    var tag: UInt64
    var round: UInt64
  }

  let me: UInt8
  package var options: RaftOptions

  // The state that survives a crash.
  package var disk: RaftDisk

  // The state below is lost in a crash.
  package var role = Role.follower
  package var leader: UInt8?
  package var commit: UInt64 = 0
  var applied: UInt64 = 0
  var digest = StateHash()
  var writes: RaftWrites
  var shards: GroupShards
  /// For each shard, the shard that it was split from. All servers that know of a split agree on
  /// this.
  var parents: ContiguousArray<UInt16> = []
  /// The voters, according to the latest membership entry in the log. Such an entry takes effect as
  /// soon as it is appended (Ongaro's dissertation, section 4.1).
  package var voters: SlotSet
  package var votes = SlotSet()
  /// The servers that receive the log but don't vote. These are new servers, and any removed server
  /// that has not yet learned of its removal.
  var learners = SlotSet()
  package var progress = ContiguousArray(repeating: Progress(), count: RaftNode.maxServers)
  /// When the leader was last heard from.
  package var lastContact = Int64.min
  var electionDue: Int64 = 0
  var heartbeatDue = Int64.max
  var electedAt: Int64 = 0
  /// The time of this server's first clock tick, if the `ticks` option is on.
  private let firstTick: Int64
  var round: UInt64 = 0
  var reads: [PendingRead] = []
  /// The server to which leadership is being transferred. The leader gives up at
  /// `transferDeadline`.
  var successor: UInt8?
  var transferDeadline: Int64 = 0
  /// Whether the leader's lease is void for the rest of this term. It becomes void when the leader
  /// tells a successor to take over, because the successor could then be elected at any moment.
  var leaseVoid = false

  /// A bug injected by a test.
  var bug: RaftBug?

  init(
    me: UInt8, disk: RaftDisk, options: RaftOptions, now: Int64, stream: inout RandomStream
  ) {
    self.me = me
    self.disk = disk
    self.options = options
    firstTick = options.ticks ? Int64(stream.below(Int(options.heartbeat))) : 0
    voters = disk.log.latestVoters ?? disk.baseVoters
    commit = disk.log.base
    applied = disk.log.base
    digest = disk.baseDigest
    writes = disk.baseWrites
    shards = disk.baseShards
    // Before it crashed, the server may have promised not to vote during a leader's lease. To keep
    // that promise, act as if the server had just heard from the leader.
    if options.reads == .lease, disk.term > 0 { lastContact = now }
    resetElectionTimer(now, &stream)
  }

  package var term: UInt32 { disk.term }
  var isVoter: Bool { voters.contains(Int(me)) }
  /// All servers that a leader sends its log to, including itself.
  var peers: SlotSet { voters.union(learners) }
  package var majority: Int { voters.majority }

  /// The time at which the next timer is due. The caller must call `fire` then.
  var due: Int64 { role == .leader ? heartbeatDue : electionDue }

  /// The disk as the server would leave it if it stopped now.
  var stoppedDisk: RaftDisk {
    var disk = disk
    if applied > disk.applied { (disk.applied, disk.appliedShards) = (applied, shards) }
    return disk
  }

  /// Whether the server needs a shard's keys. After a restart, the keys on its disk are ahead of
  /// `shards` until it has replayed its log.
  func needs(_ shard: Int) -> Bool {
    shards.keeps(shard, parents: parents)
      || applied < disk.applied && disk.appliedShards.keeps(shard, parents: parents)
  }

  func has(_ wanted: RaftBug) -> Bool { bug == wanted }

  /// Draws a new election timeout.
  mutating func resetElectionTimer(_ now: Int64, _ stream: inout RandomStream) {
    if options.ticks {
      let ticks = Int64(stream.below(options.tickChoices)) + shortestTicks
      electionDue = firstTick + (ticksUntil(now) + ticks) * options.heartbeat
      return
    }
    let range = Int(options.electionMax - options.electionMin)
    electionDue = now + options.electionMin + Int64(range > 0 ? stream.below(range) : 0)
  }

  /// Returns how many times this server's clock has ticked between its first tick and `now`.
  private func ticksUntil(_ now: Int64) -> Int64 {
    (now - firstTick + options.heartbeat) / options.heartbeat - 1
  }
  private var shortestTicks: Int64 { options.shortestTicks }

  // MARK: Time

  /// Runs the timers that are due.
  mutating func fire(now: Int64, _ stream: inout RandomStream, _ effects: inout [RaftEffect]) {
    switch role {
    case .leader:
      guard now >= heartbeatDue else { return }
      if options.reads != .local, !hearsMajority(now) {
        becomeFollower(term, now, &stream, &effects)
        return
      }
      if successor != nil, now >= transferDeadline { successor = nil }
      heartbeatDue = now + options.heartbeat
      broadcast(now, &effects)
    case .follower, .preCandidate, .candidate:
      guard now >= electionDue else { return }
      resetElectionTimer(now, &stream)
      leader = nil
      guard mayCampaign else { return }
      if options.preVote {
        startPreVote(now, &effects)
      } else {
        campaign(now, transfer: false, &effects)
      }
    }
  }

  /// Whether a majority has responded within the step-down time. If not, the leader steps down
  /// (Ongaro's dissertation, section 6.2). With local reads it doesn't check, as in early etcd.
  private func hearsMajority(_ now: Int64) -> Bool {
    let limit = now - options.stepDownTime
    if electedAt > limit { return true }
    return acknowledged { progress[$0].ackedAt >= limit } >= majority
  }

  /// Counts the voters for which `test` returns true. This server always counts itself if it is a
  /// voter.
  func acknowledged(_ test: (Int) -> Bool) -> Int {
    var count = 0
    for slot in voters {
      if slot == Int(me) || test(slot) { count += 1 }
    }
    return count
  }

  // MARK: Messages

  mutating func receive(
    _ message: RaftMessage, now: Int64, _ stream: inout RandomStream,
    _ effects: inout [RaftEffect]
  ) {
    switch message.kind {
    case .preVote:
      handlePreVote(message, now, &effects)
      return
    case .preVoteReply:
      if !message.isGranted, message.term > term {
        becomeFollower(message.term, now, &stream, &effects)
      }
      if message.isGranted, role == .preCandidate, message.term == term + 1 {
        votes.insert(Int(message.from))
        if hasWon { campaign(now, transfer: false, &effects) }
      }
      return
    // A server that hears its leader ignores vote requests (the Raft paper, section 6).
    case .vote where !message.isTransfer && hearsLeader(now): return
    case .vote, .voteReply, .append, .appendReply, .snapshot, .timeoutNow: break
    }
    if message.term > term { becomeFollower(message.term, now, &stream, &effects) }
    switch message.kind {
    case .vote: handleVoteRequest(message, now, &stream, &effects)
    case .voteReply:
      guard role == .candidate, message.term == term, message.isGranted else { return }
      votes.insert(Int(message.from))
      if hasWon { becomeLeader(now, &effects) }
    case .append: receiveAppend(message, now, &stream, &effects)
    case .appendReply: receiveAppendReply(message, now, &stream, &effects)
    case .snapshot: receiveSnapshot(message, now, &stream, &effects)
    case .timeoutNow:
      guard message.term == term, isVoter, role != .leader else { return }
      resetElectionTimer(now, &stream)
      campaign(now, transfer: true, &effects)
    case .preVote, .preVoteReply: break
    }
  }

  /// Whether a leader was heard from within the shortest election timeout.
  package func hearsLeader(_ now: Int64) -> Bool {
    if role == .leader { return true }
    if lastContact == .min { return false }
    return options.ticks
      ? ticksUntil(now) - ticksUntil(lastContact) < shortestTicks
      : now - lastContact < options.electionMin
  }

  var hasWon: Bool { votes.intersection(voters).count >= majority }

  mutating func becomeFollower(
    _ newTerm: UInt32, _ now: Int64, _ stream: inout RandomStream, _ effects: inout [RaftEffect]
  ) {
    precondition(newTerm >= term, "a server's term never decreases")
    let led = role == .leader
    if newTerm > term {
      disk.term = newTerm
      disk.vote = nil
      leader = nil
    }
    role = .follower
    votes = []
    learners = []
    successor = nil
    guard led else { return }
    leader = nil
    heartbeatDue = .max
    resetElectionTimer(now, &stream)
    for read in reads { effects.append(.readRefused(tag: read.tag)) }
    reads.removeAll()
    effects.append(.steppedDown)
  }
}
