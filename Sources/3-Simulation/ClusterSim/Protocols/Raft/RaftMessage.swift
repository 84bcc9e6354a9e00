/// A message between the servers of one Raft group. Each server is identified by its index in the
/// group.
package struct RaftMessage {
  package enum Kind: UInt8 {
    case preVote, preVoteReply, vote, voteReply, append, appendReply, snapshot, timeoutNow
  }
  package var kind: Kind
  package var from: UInt8
  package var to: UInt8
  package var term: UInt32
  /// A log index whose meaning depends on the kind of message. In `vote`, it is the candidate's
  /// last index. In `append`, it is the index just before the entries being sent. In `appendReply`,
  /// it is the last matching index, or the index at which the leader should retry. In `snapshot`,
  /// it is the last index that the snapshot covers.
  package var index: UInt64 = 0
  /// The term of the entry at `index`. A reply has 0, unless the logs conflict.
  package var indexTerm: UInt32 = 0
  /// In an `append` message and its reply, the sender's commit index.
  var commit: UInt64 = 0
  /// In an `appendReply`, the `index` of the `append` that it answers.
  var probedIndex: UInt64 = 0
  /// These two fields are used in `append` messages and their replies. `round` identifies the round
  /// of messages in which the leader confirms that it still leads, for ReadIndex reads. `sentAt` is
  /// the send time on the leader's clock, which is used for leases.
  var round: UInt64 = 0
  var sentAt: Int64 = 0
  /// In a reply, whether the vote was granted or the entries were accepted.
  package var isGranted = false
  /// In a vote request, whether the election is a leadership transfer.
  package var isTransfer = false
  /// Whether the sender's disk was erased. In an `append`, that it must be.
  var needsSnapshot = false
  package var entries: [RaftEntry] = []
  /// In a `snapshot` message, this field and the next three hold the snapshot's state: the voters,
  /// a digest of the applied entries, the recently applied writes and the group's shards. In an
  /// `append` message, `digest` covers the entries up to `commit`.
  var voters = SlotSet()
  var digest = StateHash()
  var writes = RaftWrites()
  var shards = GroupShards(shard: 0)
}

/// An effect that a Raft server asks its caller to carry out. Effects must be carried out in the
/// order in which they are returned.
enum RaftEffect {
  case send(RaftMessage)
  /// Apply this entry to the state machine. The entry is committed and is the next one in log
  /// order. `indexOffset` is the one of `RaftWrites` at this entry, which a later entry of the same
  /// step may have changed.
  case apply(index: UInt64, entry: RaftEntry, indexOffset: UInt64)
  /// Replace the state machine with the one in the received snapshot.
  case restore(index: UInt64)
  /// The read may now be served from the state machine.
  case readReady(tag: UInt64)
  /// This server lost its leadership before it could serve the read.
  case readRefused(tag: UInt64)
  case elected
  case steppedDown
  /// This server has applied entries that the leader lacks, so its state must be discarded. Raft
  /// rules this out unless a server has lost what it had stored.
  case diverged
}

/// The options of one Raft group. Durations are in nanoseconds on the server's own clock.
package struct RaftOptions {
  /// Each election timeout is a random value between `electionMin` and `electionMax`, in
  /// nanoseconds.
  var electionMin: Int64 = 150_000_000
  package var electionMax: Int64 = 300_000_000
  var heartbeat: Int64 = 50_000_000
  /// How long a leader goes on without hearing from a majority, or nil for `electionMax`.
  var stepDown: Int64?
  /// Whether a server asks for votes before it increments its term (Pre-Vote, in section 9.6 of
  /// Ongaro's dissertation).
  var preVote = false
  /// Whether servers measure time in whole heartbeat ticks, as in etcd. Servers tick at
  /// different moments, so one may start an election while the others are still ignoring vote
  /// requests.
  var ticks = false
  var reads = Settings.RaftReads.index
  /// The length of a lease, in thousandths of the shortest election timeout.
  var leaseThousandths: Int64 = 900
  /// The maximum number of entries per message.
  var batch = 64
  /// The number of applied entries after which the log is compacted into a snapshot.
  var snapshotAfter = 1024

  package var stepDownTime: Int64 { stepDown ?? electionMax }
  var shortestTicks: Int64 { max(1, electionMin / heartbeat) }
  /// How many different numbers of ticks an election timeout can have.
  var tickChoices: Int { Int((electionMax - electionMin) / heartbeat) + 1 }
  /// Whether all servers draw the same election timeout, so that split votes tend to repeat.
  var hasFixedTimeout: Bool { ticks ? tickChoices == 1 : electionMin == electionMax }
}

/// Typical implementation bugs, which tests inject to show that the invariants catch them.
enum RaftBug: CaseIterable {
  case twoVotesATerm, commitsOldTermByCount, voteNotPersisted, logNotTruncated, staleLogLeads
}
