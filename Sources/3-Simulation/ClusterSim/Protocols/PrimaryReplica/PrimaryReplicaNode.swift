/// One server of a replica group, either the primary or a replica. It is a state machine with no
/// network or clock: every call takes the current time and returns what to do as effects.
///
/// Logs are shipped as in MySQL and PostgreSQL replication. Timelines, as in PostgreSQL,
/// distinguish one primary's writes from another's. Each server has an index from 0 to 15 in its
/// group, called its slot.
package struct PrimaryReplicaNode {
  static let maxServers = 16
  package enum Role: UInt8 { case replica, primary }

  /// The state that survives a crash.
  package struct Disk {
    /// The highest timeline that the server has written in, followed or voted for.
    package var timeline: TimelineID
    package var log: ReplicationLog
    /// On a replica, this is the last log index that was replayed. On the primary, it is the last
    /// log index that is acknowledged and visible to reads.
    var applied: UInt64 = 0
    /// Whether the server has no data, because its disk is new or was wiped.
    package var isBlank = false
    var wasPrimary = false
    /// The primary that this server last followed, as an index within the replica group. If this
    /// server was the primary, it is the server's own index.
    package var primary: UInt8
  }
  /// A primary's record of how far another server has replicated the log.
  package struct Progress {
    var next: UInt64 = 1
    /// The highest log index that the other server has acknowledged.
    package var match: UInt64 = 0
    /// The log index from which the primary started replicating to this server. Entries sent after
    /// this index count as in flight until the server acknowledges them.
    var start: UInt64 = 0
    /// When the primary sent the latest message that the other server has acknowledged.
    var ackedAt = Int64.min
    /// When the latest reply arrived. Over a slow link, that is much later than `ackedAt`.
    var heardAt = Int64.min
    var roundTrip: Int64 { heardAt == .min ? 0 : max(0, heardAt - ackedAt) }
    var isSendingSnapshot = false
    /// When the other server confirmed its last snapshot. Replies to earlier messages are outdated.
    var restoredAt = Int64.min
    /// Whether the other server got a snapshot, and still needs the log that was written meanwhile.
    var isCatchingUp = false
    /// Whether the other server has been refused, because its log has entries that this one lacks.
    var wasRefused = false
  }
  /// An election in progress.
  package struct PromotionVote {
    var timeline: TimelineID
    var deadline: Int64
    var isManual: Bool
    var responded: SlotSet
    var granted: SlotSet
    var wasHeard = false
    var best: LogStatus
    /// The most up-to-date log reported so far in this election. Only the voters listed in this log
    /// count toward the majority. The candidate's own list of voters may be several membership
    /// changes old, so a majority of that list might not overlap a current majority.
    var mostAdvanced: LogStatus
    var voters: SlotSet
    /// The most up-to-date log among the servers that have replied and must not be promoted.
    var mostAdvancedBarred: LogStatus?

    var votes: Int { granted.intersection(voters).count }
    var needed: Int { voters.majority }
    func isComplete(dead: SlotSet) -> Bool { voters.isSubset(of: responded.union(dead)) }
  }
  /// The timeline and index of the last entry in a server's log. An election promotes the server
  /// with the most up-to-date log.
  struct LogStatus {
    var slot: UInt8
    var isBlank: Bool
    var timeline: TimelineID
    var position: UInt64

    func isBefore(_ other: LogStatus) -> Bool {
      if isBlank != other.isBlank { return isBlank }
      if timeline != other.timeline { return timeline < other.timeline }
      if position != other.position { return position < other.position }
      return slot > other.slot
    }
  }

  let me: UInt8
  var options: PrimaryReplicaOptions
  var exceptions = MemberExceptions()
  package var disk: Disk

  // The properties below are kept only in memory, so a crash loses them.
  package var role = Role.replica
  package var lastContact: Int64
  /// The primary from which this server has been receiving the log, last at `lastContact`.
  var source: UInt8?
  /// The non-voting servers that receive the log. Writes never wait for them, and they cannot be
  /// promoted.
  var learners = SlotSet()
  package var progress = ContiguousArray(
    repeating: Progress(), count: PrimaryReplicaNode.maxServers)
  /// The servers whose acknowledgments a write waits for in synchronous mode.
  var syncSet = SlotSet()
  /// The highest log index that may be trimmed. Later entries have not been synced to disk yet, so
  /// they must be kept.
  var trimFloor = UInt64.max
  /// Whether the caller is in the middle of replaying the log entry that `unreplayed` returns.
  var isReplaying = false
  /// `released` is the highest log index that may be sent to replicas. `commit` is the highest log
  /// index that has as many acknowledgments as the replication mode requires.
  var released: UInt64 = 0
  package var commit: UInt64 = 0
  /// The log index of the first entry that this server wrote as primary. Requests wait until that
  /// entry is committed.
  package var promotedAt: UInt64 = 0
  var ledSince = Int64.min
  /// The time at which a newly promoted server finishes starting up, or `.max` if the server is not
  /// starting up.
  var startDue = Int64.max
  package var isReady = false
  /// Whether this server has been fenced by the hosts that vote on failovers. A fenced server must
  /// not serve requests. See `VoterState`.
  package var isFenced = false
  /// Whether the primary waits for replicas to acknowledge writes. It is false while
  /// semi-synchronous replication has fallen back to asynchronous.
  var waitsForReplicas = true
  var heartbeatDue = Int64.max
  /// When the replica next checks whether the primary is alive.
  var checkDue: Int64
  package var election: PromotionVote?
  /// The election timeout after backing off, or 0. It doubles after each election whose votes came
  /// too late, until there is a primary again.
  var backedOffTimeout: Int64 = 0
  var hadLateVote = false
  /// The highest timeline number that another server is known to have voted for. Any timeline that
  /// this server starts must have a higher number.
  var seen = TimelineID.zero
  /// The server does not start an election before this time.
  var heldOffUntil = Int64.min
  /// The time at which this server, a former primary, will start an election unless it hears from
  /// another primary first. It is set when a primary restarts or steps down.
  var resumesAt: Int64?
  var successor: UInt8?
  var handoverDeadline: Int64 = 0

  /// Starts a server as a replica, with the state that is stored on its disk.
  init(
    me: UInt8, disk: Disk, options: PrimaryReplicaOptions, now: Int64
  ) {
    self.me = me
    self.disk = disk
    self.options = options
    lastContact = now
    checkDue = now + options.heartbeat
    if disk.wasPrimary { resumesAt = now + 3 * options.heartbeat }
  }

  /// Creates a server of a new replica group, in which all servers know that the first server is
  /// the primary.
  static func initialMember(
    _ me: UInt8, voters: SlotSet, options: PrimaryReplicaOptions, now: Int64,
    shards: GroupShards = GroupShards(shard: 0)
  ) -> PrimaryReplicaNode {
    var node = PrimaryReplicaNode(
      me: me,
      disk: Disk(
        timeline: .first, log: ReplicationLog(timeline: .first, voters: voters, shards: shards),
        primary: 0),
      options: options, now: now)
    guard me == 0 else { return node }
    node.role = .primary
    node.isReady = true
    node.syncSet = voters
    node.disk.wasPrimary = true
    node.resumesAt = nil
    node.heartbeatDue = now
    for slot in node.progress.indices { node.progress[slot].ackedAt = now }
    return node
  }

  /// The servers that count toward majorities, acknowledgments and elections.
  var voters: SlotSet { disk.log.membership.voters }
  var electionTimeout: Int64 { max(options.electionTimeout, backedOffTimeout) }
  var isVoter: Bool { voters.contains(Int(me)) }
  var majority: Int { electors.majority }
  /// The servers to which this server sends its log when it is the primary.
  var others: SlotSet { voters.union(learners).removing(Int(me)) }
  package var last: UInt64 { disk.log.last }
  var applied: UInt64 {
    get { disk.applied }
    set { disk.applied = newValue }
  }
  var logStatus: LogStatus {
    LogStatus(
      slot: me, isBlank: disk.isBlank, timeline: disk.log.lastTimeline, position: last)
  }

  /// The time at which the next timer is due. The caller must call `fire` then.
  var due: Int64 {
    switch role {
    case .replica: min(checkDue, election?.deadline ?? .max)
    case .primary: min(heartbeatDue, shipDue, waitDue, startDue)
    }
  }

  /// The time at which the next delayed log entry may be sent to the replicas, or `.max` if no
  /// entry is waiting.
  private var shipDue: Int64 {
    released < last ? disk.log[released + 1].writtenAt + options.shipDelay : .max
  }

  /// The time at which a semi-synchronous write stops waiting for a replica's acknowledgment.
  private var waitDue: Int64 {
    guard options.mode == .semiSync, options.fallsBack, waitsForReplicas, commit < last else {
      return .max
    }
    // Find the oldest uncommitted entry that is still in the log. `commit` is 0 after a promotion,
    // so it may point to entries that have been trimmed.
    let oldest = max(commit, disk.log.base) + 1
    guard oldest <= last else { return .max }
    return max(ledSince, disk.log[oldest].writtenAt) + options.semiSyncTimeout
  }

  /// Whether the server may serve requests: it is a ready primary and, with fencing, holds a lease.
  func serves(now: Int64) -> Bool {
    role == .primary && isReady && !isFenced && (!options.fencing || holdsLease(now: now))
  }

  /// Whether the primary holds a lease. This requires acknowledgments from a majority of the
  /// voters, each for a message that was sent less than one lease period ago.
  func holdsLease(now: Int64) -> Bool {
    var count = 0
    for slot in electors {
      let acked = progress[slot].ackedAt
      if slot == Int(me) || acked != .min && acked + options.leaseHeld > now { count += 1 }
    }
    return count >= majority
  }

  // MARK: Time

  /// Runs the timers that are due. `dead` has the servers in the group that are dead according to
  /// the local host's failure detector.
  mutating func fire(now: Int64, dead: SlotSet, _ effects: inout [PrimaryReplicaEffect]) {
    switch role {
    case .primary: tickPrimary(now, &effects)
    case .replica: tickReplica(now, dead, &effects)
    }
  }

  private mutating func tickPrimary(_ now: Int64, _ effects: inout [PrimaryReplicaEffect]) {
    if waitDue <= now {
      waitsForReplicas = false
      effects.append(.fellBack)
    }
    if startDue <= now { startDue = .max }
    advance(now, &effects)
    release(now)
    let beats = heartbeatDue <= now
    if beats { heartbeatDue = now + options.heartbeat }
    for slot in others {
      ship(to: slot, now, beats: beats, &effects)
    }
    if successor != nil, handoverDeadline <= now { successor = nil }
    if beats, options.failBack, me != 0, isReady, successor == nil, isCurrent(0, now) {
      handOver(to: 0, now, &effects)
    }
  }

  /// Whether a server is responsive and has the whole log.
  private func isCurrent(_ slot: Int, _ now: Int64) -> Bool {
    let acked = progress[slot].ackedAt
    return progress[slot].match == last && acked != .min && now - acked <= 2 * options.heartbeat
  }

  private mutating func tickReplica(
    _ now: Int64, _ dead: SlotSet, _ effects: inout [PrimaryReplicaEffect]
  ) {
    if checkDue <= now { checkDue = now + options.heartbeat }
    if let election {
      if election.isComplete(dead: dead) || election.deadline <= now {
        finishElection(now, &effects)
      }
      return
    }
    guard isVoter, heldOffUntil <= now, !options.hasVoters else { return }
    // After a heal, the primary's log can arrive before the gossip that says it is alive.
    let isSilent = now - lastContact >= 3 * options.heartbeat
    let isOrphan = options.automatic && dead.contains(Int(disk.primary)) && isSilent
    let resumes = resumesAt.map { $0 <= now } ?? false
    guard isOrphan || resumes else { return }
    if resumes { resumesAt = now + 5 * options.heartbeat }
    startElection(now, isManual: false, &effects)
  }

  mutating func demote(to primary: UInt8?, _ now: Int64, _ effects: inout [PrimaryReplicaEffect]) {
    guard role == .primary else { return }
    role = .replica
    isReady = false
    successor = nil
    learners = []
    heartbeatDue = .max
    checkDue = now + options.heartbeat
    lastContact = now
    // Leave `wasPrimary` set until this server hears from another primary. If the intended
    // successor never takes over, the flag makes this server start an election, even after a
    // restart.
    if let primary { disk.primary = primary }
    effects.append(.demoted)
  }
}
