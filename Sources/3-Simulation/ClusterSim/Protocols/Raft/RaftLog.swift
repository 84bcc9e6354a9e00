/// One entry of a replicated log. This is a trivial type, so logs copy fast.
package struct RaftEntry: Equatable {
  package enum Kind: Equatable {
    case noop, put, read
    case voters(SlotSet)
    /// A step of a shard's move between replica groups.
    case shard(ShardStep)
    /// One of a moving shard's keys, with the timestamp of its version.
    case adopt(time: UInt64)
    /// A write that a moving shard's old group has applied, so that the new group won't apply it
    /// again.
    case recall(time: UInt64)
    /// Makes later writes newer than this version. A leader appends the entry if its log lacks
    /// acknowledged writes, which is possible only after a disk has lost entries.
    case rebase(after: UInt64)
  }
  /// The result of applying a write. The write is refused if the replica group no longer owns the
  /// key's shard.
  enum Outcome: UInt8 { case applied, duplicate, refused }
  package var term: UInt32
  package var kind: Kind
  var outcome = Outcome.applied
  /// The host that received the write.
  var host: UInt16 = 0
  package var key: UInt32 = 0
  /// For a put, the shard that the proposer believed the key to be in, and the number of shards that
  /// existed then.
  var shard: UInt16 = 0
  var known: UInt16 = 0
  /// For a put that has been applied, the number of times that the key's shard had moved.
  var generation: UInt16 = 0
  /// The write's sequence number.
  package var value: UInt64 = 0
  /// A handle with which the server that proposed this entry finds the request.
  var tag: UInt64 = 0

  var voters: SlotSet? { if case .voters(let voters) = kind { voters } else { nil } }

  /// Adds the entry to a digest of a log.
  func mix(into digest: inout StateHash) {
    let (code, number): (UInt64, UInt64) =
      switch kind {
      case .noop: (0, 0)
      case .put: (1, value)
      case .read: (2, 0)
      case .voters(let voters): (3, UInt64(voters.bits))
      case .shard(let step): (4, UInt64(step.move) ^ UInt64(step.shard) << 40)
      case .adopt: (5, value)
      case .recall: (6, value)
      case .rebase(let version): (7, version)
      }
    digest.mix(UInt64(term) << 8 | code)
    digest.mix(number ^ UInt64(key) << 40)
  }
}

extension RaftEntry {
  /// The number of low bits of a version's timestamp that hold the log index. See
  /// `versionTime(at:)`.
  static var indexBits: UInt64 { 36 }

  /// Returns the version timestamp for the value that this entry writes at log index `index`. The
  /// high bits hold the number of times the shard has moved, and the low bits hold the index. A
  /// write made after a move is therefore always newer than a write made before it.
  func versionTime(at index: UInt64) -> UInt64 { UInt64(generation) << RaftEntry.indexBits | index }
}

/// A replicated log whose beginning may be replaced by a snapshot. Indices count from 1.
package struct RaftLog {
  /// The index of the last log entry that the snapshot covers, or 0 if there is no snapshot.
  /// `baseTerm` is that entry's term.
  package private(set) var base: UInt64 = 0
  private(set) var baseTerm: UInt32 = 0
  /// The index just before the oldest stored entry. It trails `base`, so that a follower that is
  /// a little behind needs no snapshot.
  private(set) var start: UInt64 = 0
  private var startTerm: UInt32 = 0
  private var entries: ContiguousArray<RaftEntry> = []
  /// Whether the log must be synced even if `storage.fsync` is off. Other hosts act on a change of
  /// the voters or a step of a shard move, so a crash must not undo it.
  var needsSync = false

  package var lastIndex: UInt64 { start + UInt64(entries.count) }
  var lastTerm: UInt32 { entries.last?.term ?? startTerm }

  package subscript(index: UInt64) -> RaftEntry { entries[Int(index - start - 1)] }

  /// Returns the term of the entry at `index`, which must be between `start` and `lastIndex`.
  package func term(at index: UInt64) -> UInt32 {
    index == start ? startTerm : entries[Int(index - start - 1)].term
  }

  /// Returns how many entries of the log `other` are missing from this log. It counts the entries
  /// after the last index at which both logs have the same term. Raft's Log Matching property
  /// guarantees that the logs are identical up to that index.
  ///
  /// - Parameter commit: This log's commit index. It stands in for the last common index if a
  ///   snapshot has replaced the entries of `other` that would show where the logs part.
  func missingEntries(of other: RaftLog, commit: UInt64 = .max) -> UInt64 {
    var common = min(lastIndex, other.lastIndex)
    while common > max(base, other.base), term(at: common) != other.term(at: common) { common -= 1 }
    let isUnknown = common >= base && common <= other.base && term(at: common) != other.baseTerm
    return other.lastIndex - (isUnknown ? min(common, commit) : common)
  }

  func lastTerms(_ count: Int) -> [Int] { entries.suffix(count).map { Int($0.term) } }

  mutating func append(_ entry: RaftEntry) {
    entries.append(entry)
    switch entry.kind {
    case .voters, .shard: needsSync = true
    case .noop, .put, .read, .adopt, .recall, .rebase: break
    }
  }

  /// Drops every entry from `index` on.
  mutating func truncate(from index: UInt64) {
    entries.removeLast(Int(lastIndex - index + 1))
  }

  /// Returns up to `limit` entries, starting at `index`.
  func slice(from index: UInt64, limit: Int) -> [RaftEntry] {
    Array(entries.dropFirst(Int(index - start - 1)).prefix(limit))
  }

  /// Lets the snapshot cover the entries up to `index`, and discards those up to `unneeded`.
  mutating func compact(to index: UInt64, discardingUpTo unneeded: UInt64) {
    guard index > base else { return }
    (base, baseTerm) = (index, term(at: index))
    guard unneeded > start else { return }
    startTerm = term(at: unneeded)
    entries.removeFirst(Int(unneeded - start))
    start = unneeded
  }

  /// Replaces the whole log with a received snapshot.
  mutating func reset(to index: UInt64, term: UInt32) {
    entries.removeAll()
    (base, baseTerm, start, startTerm) = (index, term, index, term)
    needsSync = true
  }

  /// The most recent set of voters in the log, whether or not it is committed. Nil if no log entry
  /// sets the voters. In that case, use the voters stored with the snapshot.
  var latestVoters: SlotSet? {
    voters(upTo: lastIndex)
  }

  /// Returns the voters as of log index `index`. Returns nil if the log has no membership entry
  /// between the snapshot and that index.
  func voters(upTo index: UInt64) -> SlotSet? {
    guard index > base else { return nil }
    return entries[Int(base - start)..<Int(index - start)].last { $0.voters != nil }?.voters
  }
}

/// The persistent state of a Raft server, including its snapshot. The server must persist this
/// state before it responds (Ongaro's dissertation, figure 3.1).
package struct RaftDisk {
  var term: UInt32 = 0
  /// The server that this server voted for in `term`, as an index within the Raft group.
  package var vote: UInt8?
  package var log = RaftLog()
  /// The voters as of the last log entry covered by the snapshot.
  var baseVoters: SlotSet
  /// A hash of all log entries that the snapshot covers. The simulation stores this in place of the
  /// state machine's actual contents.
  var baseDigest = StateHash()
  var baseWrites = RaftWrites()
  var baseShards = GroupShards(shard: 0)
  /// The last log index that had been applied to the keys on this disk when the server last stopped.
  var applied: UInt64 = 0
  /// The group's shards as of `applied`.
  var appliedShards = GroupShards()
  /// Whether the keys on this disk were erased or never copied. The log can't restore them, because the cluster's
  /// initial data is in no log.
  var needsSnapshot = false
}
