/// A message between the servers of one replica group. Each server is identified by its index in
/// the group.
struct PrimaryReplicaMessage {
  enum Kind: UInt8 {
    /// A `ship` message carries log entries, and an empty one serves as a heartbeat. `shipped`,
    /// `behind` and `refused` are the replies to `ship`.
    case ship, shipped, behind, refused
    /// A snapshot of all the group's keys as of one log position. It is sent to a replica that
    /// cannot catch up from the log.
    case snapshot
    /// `vote` starts an election by asking each server for its last log position. `voteReply` may
    /// grant a vote.
    case vote, voteReply
    /// A message that tells its receiver to become the primary.
    case promote
  }
  var kind: Kind
  var from: UInt8
  var to: UInt8
  /// The sender's timeline number, which increases with each promotion. In `vote` and `voteReply`
  /// messages, it is the number proposed for the next timeline.
  var timeline: UInt32
  /// A log position whose meaning depends on the kind of message. In `ship`, it is the position
  /// just before the entries being sent. In `shipped`, it is the last position received. In
  /// `behind` and `voteReply`, it is the end of the sender's log. In `snapshot`, it is the position
  /// at which the snapshot was taken.
  var position: UInt64 = 0
  /// The timeline of the log entry at `position`. Each promotion of a primary starts a new
  /// timeline.
  var positionTimeline: UInt32 = 0
  /// In a `ship` message and its replies, the time at which `ship` was sent, on the primary's
  /// clock. In a `voteReply`, it is 1 if the voter is still in contact with a primary.
  var sentAt: Int64 = 0
  /// In a `voteReply` message, the highest timeline number that the sender has voted for or
  /// followed.
  var promised: UInt32 = 0
  /// For `voteReply`, whether the vote is granted. For `vote`, whether the failover is manual.
  var flag = false
  /// For `behind` and `voteReply`, whether the sender's disk has no data.
  var isBlank = false
  /// A bit mask of servers. In a `promote` message, they are the servers that the new primary
  /// starts with as its synchronous replicas. In a `voteReply`, they are the voters that the sender
  /// knows of.
  var slots: UInt32 = 0
  var entries: [LogRecord] = []
  /// In a `snapshot` message, the history of the group's primaries (timelines). `memberships` and
  /// `shards` hold the history of its voters and the shards that it owns.
  var timelines: [ReplicationLog.Timeline] = []
  var memberships: [ReplicationLog.Membership] = []
  var shards = GroupShards(group: 0)
}

/// An effect that a server's state machine asks its caller to carry out. Effects must be carried
/// out in the order in which they are returned.
enum PrimaryReplicaEffect: Equatable {
  case send(PrimaryReplicaMessage)
  /// The log entry has the acknowledgments that the replication mode requires. The caller should
  /// make it visible and reply to the client.
  case commit(position: UInt64, entry: LogRecord)
  /// Replace the group's keys with those in the received snapshot.
  case restore(position: UInt64)
  /// The server has started an election by asking the other servers which of them should become the
  /// primary.
  case electionStarted
  /// The election ended without a promotion, because a member is still in contact with the primary
  /// or too few members responded.
  case electionCanceled(heard: Bool)
  case promoted
  /// The promoted server has replayed its log and now accepts requests.
  case ready
  /// The server is no longer the primary. Either it learned of a newer primary, or it handed the
  /// role to another server.
  case demoted
  /// `fellBack` means that semi-synchronous replication fell back to asynchronous, because no
  /// replica acknowledged in time. `semiSyncResumed` means that it is semi-synchronous again.
  case fellBack, semiSyncResumed
}

extension PrimaryReplicaMessage: Equatable {}

/// The options of one replica group. Durations are in nanoseconds on the server's own clock.
struct PrimaryReplicaOptions {
  enum Mode: UInt8 { case async, semiSync, sync, majority }
  var mode = Mode.async
  /// Whether designated voter hosts, rather than the group's servers, decide on promotions and on
  /// the set of in-sync replicas.
  var hasVoters = false
  /// The number of arbiters, which are members that count toward a majority but store no data.
  var arbiters = 0
  /// The minimum number of in-sync servers, including the primary. In synchronous mode, writes are
  /// rejected while fewer servers than this are in sync.
  var minInSync = 1
  /// Whether replicas start an election when they believe that the primary is dead.
  var automatic = true
  /// How long a promoted server takes to start.
  var startUp: Int64 = 0
  /// In async mode, the time between writing an entry and sending it.
  var shipDelay: Int64 = 20_000_000
  var semiSyncTimeout: Int64 = 10_000_000_000
  var heartbeat: Int64 = 100_000_000
  /// With fencing, a promotion needs a majority, and a primary that has not heard from a majority
  /// for `lease` stops serving.
  var fencing = true
  var lease: Int64 = 1_000_000_000
  /// How long a server waits for the other servers' log positions during an election.
  var electionTimeout: Int64 = 200_000_000
  /// Whether the group's original primary becomes the primary again once it has caught up after a
  /// failover.
  var failBack = false
  var logLimit = 1000
  /// `batch` limits the entries per message, and `window` the entries in flight to one replica.
  var batch = 64
  var window: UInt64 = 1024
  /// How long a primary considers its lease valid. This is 10% shorter than `lease`, so that the
  /// primary stops serving before the other servers consider the lease expired.
  var leaseHeld: Int64 { lease / 10 * 9 }
}
