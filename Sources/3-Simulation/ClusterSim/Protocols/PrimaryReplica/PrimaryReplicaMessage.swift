/// A message between the servers of one replica group. Each server is identified by its index in
/// the group.
package struct PrimaryReplicaMessage {
  package enum Kind: UInt8 {
    /// A `ship` message carries log entries, and an empty one serves as a heartbeat. `shipped`,
    /// `behind` and `refused` are the replies to `ship`.
    case ship, shipped, behind, refused
    /// A snapshot of all the group's keys as of one log position. It is sent to a replica that
    /// cannot catch up from the log.
    case snapshot
    /// A `vote` message starts an election and asks each server for its last log index. A
    /// `voteReply` answers it and may grant the vote.
    case vote, voteReply
    /// A message that tells its receiver to become the primary.
    case promote
  }
  package var kind: Kind
  package var from: UInt8
  package var to: UInt8
  /// The sender's timeline number, which increases with each promotion. In `vote` and `voteReply`
  /// messages, it is the number proposed for the next timeline.
  package var timeline: TimelineID
  /// A log index whose meaning depends on the kind of message. In `ship`, it is the index just
  /// before the entries being sent. In `shipped`, it is the last index received. In `behind` and
  /// `voteReply`, it is the end of the sender's log. In `snapshot`, it is the index at which the
  /// snapshot was taken. In a handover's `promote`, it is the last entry that the receiver must have.
  package var position: UInt64 = 0
  /// The timeline of the log entry at index `position`. Each promotion of a primary starts a new
  /// timeline.
  var positionTimeline = TimelineID.zero
  /// In a `ship` or `vote` message and its replies, the time on the first sender's clock when it
  /// was sent.
  var sentAt: Int64 = 0
  /// In a `voteReply` message, whether the sender is still in contact with a primary.
  package var hearsPrimary = false
  /// In a `voteReply` message, the highest timeline number that the sender has voted for or
  /// followed.
  var promised = TimelineID.zero
  /// In a `vote` message, whether an operator asked for the failover.
  var isManual = false
  /// In a `voteReply` message, whether the vote is granted.
  package var isGranted = false
  /// For `behind` and `voteReply`, whether the sender's disk has no data. For `promote`, whether the
  /// receiver was chosen although it has none.
  var isBlank = false
  /// In a `promote` message, this lists the new primary's initial synchronous replicas. In a
  /// `voteReply`, it lists the voters that the sender knows of.
  var slots = SlotSet()
  package var entries: [LogRecord] = []
  /// These three fields are used in `snapshot` messages. `timelines` is the history of the group's
  /// primaries, `memberships` is the history of its voters, and `shards` lists the shards that it
  /// owns.
  var timelines: [ReplicationLog.Timeline] = []
  var memberships: [ReplicationLog.Membership] = []
  var shards = GroupShards(shard: 0)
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
  /// The election ended without a promotion. If `heard` is true, some member is still in contact
  /// with the primary. Otherwise too few members responded.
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
  var mode = Settings.ReplicationMode.async
  /// Whether dedicated voter hosts decide which replica to promote and which replicas are in sync.
  /// If false, the group's own servers decide.
  var hasVoters = false
  /// The number of arbiters, which are members that count toward a majority but store no data.
  var arbiters = 0
  /// The minimum number of in-sync servers, including the primary. In synchronous mode, writes are
  /// rejected while fewer servers than this are in sync.
  var minInSync = 1
  /// Whether a write waits while fewer are in sync, as in PostgreSQL. Kafka rejects it.
  var waitsForInSync = false
  /// How many replicas a semi-synchronous write waits for. An asynchronous write is rejected unless
  /// this many have responded within `replicaTimeout`.
  var minReplicas = 0
  var replicaTimeout: Int64 = 30_000_000_000
  /// Whether an asynchronous write stays uncommitted until all in-sync replicas have it. The caller
  /// then acknowledges the write as soon as it is logged.
  var highWatermark = false
  /// Whether semi-synchronous replication turns asynchronous after `semiSyncTimeout`.
  var fallsBack = true
  /// Whether a log entry is committed only once all in-sync replicas have it.
  var commitsAtInSyncSet: Bool { mode == .sync || highWatermark }
  /// Whether replicas start an election when they believe that the primary is dead.
  var automatic = true
  /// How long a promoted server takes to start.
  var startUp: Int64 = 0
  /// In async mode, the time between writing an entry and sending it.
  var shipDelay: Int64 = 20_000_000
  var semiSyncTimeout: Int64 = 10_000_000_000
  var heartbeat: Int64 = 100_000_000
  /// Whether fencing is on. With fencing, a promotion needs a majority, and a primary stops serving
  /// if it hasn't heard from a majority for the duration of `lease`.
  var fencing = true
  var lease: Int64 = 1_000_000_000
  /// How long a server waits for the other servers' log positions during an election.
  var electionTimeout: Int64 = 200_000_000
  /// Whether the group's original primary becomes the primary again once it has caught up after a
  /// failover.
  var failBack = false
  var logLimit = 1000
  /// `batch` is the maximum number of log entries in one message. `window` is the maximum number of
  /// entries in flight to one replica.
  var batch = 64
  var window: UInt64 = 1024
  /// How long a primary considers its lease valid. This is 10% shorter than `lease`, so that the
  /// primary stops serving before the other servers consider the lease expired.
  var leaseHeld: Int64 { lease / 10 * 9 }
}
