/// One entry of a primary's log. This is a trivial type, so logs copy fast.
package struct LogRecord: Equatable {
  package enum Kind: Equatable {
    case put
    /// The entry that a server writes when it is promoted to primary. It is the first entry of that
    /// primary's timeline.
    case promotion
    /// A membership change. From this entry on, these are the group's voters.
    case membership(SlotSet)
    case shard(ShardStep)
    /// The entry stores a key that arrived in a shard move, with the timestamp of its version.
    case adopt(time: Int64)
  }
  var timeline: TimelineID
  package var kind: Kind
  /// For a write, the number of times that the key's shard had moved between groups before the
  /// write.
  var generation: UInt8 = 0
  /// The node that coordinates the request.
  var coordinator: UInt16 = 0
  package var key: UInt32 = 0
  package var value: UInt64 = 0
  /// The handle by which the primary identifies the client request that created this entry.
  var tag: UInt64 = 0
  /// When the primary wrote the entry, in nanoseconds on its clock.
  var writtenAt: Int64 = 0
}

/// A replicated log whose oldest entries can be dropped. Positions are counted from 1.
///
/// As in PostgreSQL, a timeline is the part of the log that one primary wrote, and each promotion
/// starts a new timeline. The position at which each timeline starts is kept forever, so that two
/// logs can be compared even after trimming.
package struct ReplicationLog {
  struct Timeline: Equatable {
    var id: TimelineID
    /// The log index of the timeline's first entry.
    var from: UInt64
  }
  /// The members of the replica group, effective from a given log position.
  struct Membership: Equatable {
    var from: UInt64
    var voters: SlotSet
  }
  /// The shards that the replica group owns from log index `from` onward.
  struct Holding {
    var from: UInt64
    var shards: GroupShards
  }
  /// The log index of the last entry that was trimmed from the log, or 0 if none has been.
  package private(set) var base: UInt64 = 0
  private(set) var timelines: [Timeline]
  /// The history of the group's membership changes. It is never trimmed, because a restarted server
  /// must know whose votes count.
  private(set) var memberships: [Membership]
  /// The history of which shards the replica group has held. It goes back to log index `base`,
  /// because a server that is still replaying its log may need the shards as of any index from
  /// `base` on.
  private(set) var holdings: [Holding]
  /// For each shard, the shard that it was split from.
  var parents: ContiguousArray<UInt16> = []
  private var entries: ContiguousArray<LogRecord> = []
  /// Whether the log has a new entry that must be synced to disk right away, even if
  /// `storage.fsync` is off. This applies to membership changes and to the entries of a shard move,
  /// in every replication mode.
  var needsSync = false

  /// - Parameters:
  ///   - voters: The group's initial voters, or none for a server that joins later.
  ///   - shards: The shards that the group owns before the first entry.
  init(timeline: TimelineID, voters: SlotSet, shards: GroupShards = GroupShards(shard: 0)) {
    timelines = [Timeline(id: timeline, from: 1)]
    memberships = [Membership(from: 0, voters: voters)]
    holdings = [Holding(from: 0, shards: shards)]
  }

  /// The latest membership in the log, even if its entry hasn't been replicated yet.
  var membership: Membership { memberships[memberships.count - 1] }

  var last: UInt64 { base + UInt64(entries.count) }
  var count: Int { entries.count }
  /// The timeline of the entry at `last`.
  var lastTimeline: TimelineID { timeline(at: last) }

  package subscript(position: UInt64) -> LogRecord { entries[Int(position - base - 1)] }

  func timeline(at position: UInt64) -> TimelineID {
    (timelines.last { $0.from <= max(1, position) } ?? timelines[0]).id
  }

  /// Whether the log has an entry at `position` that belongs to `timeline`. This is always true for
  /// position 0, which comes before the first entry.
  func contains(_ timeline: TimelineID, _ position: UInt64) -> Bool {
    position == 0 || position <= last && self.timeline(at: position) == timeline
  }

  /// Whether the retained entries write `value`, and do so before they write `other`.
  func contains(value: UInt64, before other: UInt64) -> Bool {
    let puts = entries.lazy.filter { $0.kind == .put }.map(\.value)
    return puts.first { $0 == value || $0 == other } == value && puts.contains(other)
  }

  mutating func append(_ entry: LogRecord) {
    if entry.timeline != timelines[timelines.count - 1].id {
      timelines.append(Timeline(id: entry.timeline, from: last + 1))
    }
    entries.append(entry)
    switch entry.kind {
    case .put, .promotion: break
    case .adopt: needsSync = true
    case .shard(let step):
      needsSync = true
      holdings.append(Holding(from: last, shards: after(step)))
    case .membership(let voters):
      needsSync = true
      memberships.append(Membership(from: last, voters: voters))
    }
  }

  /// Returns up to `limit` entries, starting at `position` and going no further than `end`.
  func slice(from position: UInt64, to end: UInt64, limit: Int) -> [LogRecord] {
    guard position <= end else { return [] }
    let start = Int(position - base - 1)
    return Array(entries[start..<min(Int(end - base), limit > count ? count : start + limit)])
  }

  /// Drops the oldest entries once the log has more than `2 * keeping` of them. The newest
  /// `keeping` entries, and all entries after index `position`, are kept.
  mutating func trim(to position: UInt64, keeping: Int) {
    guard entries.count > 2 * keeping else { return }
    let end = min(position, last - UInt64(keeping))
    guard end > base else { return }
    entries.removeFirst(Int(end - base))
    base = end
    while holdings.count > 1, holdings[1].from <= base { holdings.removeFirst() }
  }

  /// Drops the entries after log index `position`. Use it for entries that were lost because they
  /// had not been synced to disk.
  mutating func truncate(after position: UInt64) {
    guard position < last else { return }
    entries.removeLast(Int(last - max(base, position)))
    while timelines.count > 1, timelines[timelines.count - 1].from > last {
      timelines.removeLast()
    }
    while memberships.count > 1, membership.from > last { memberships.removeLast() }
    while holdings.count > 1, holdings[holdings.count - 1].from > last { holdings.removeLast() }
  }

  /// Empties the log after installing a snapshot that includes everything up to `position`.
  mutating func reset(
    to position: UInt64, _ timelines: [Timeline], _ memberships: [Membership],
    _ shards: GroupShards
  ) {
    entries.removeAll()
    holdings = [Holding(from: position, shards: shards)]
    base = position
    self.timelines = timelines.filter { $0.from <= max(1, position) }
    if self.timelines.isEmpty { self.timelines = [timelines[0]] }
    self.memberships = memberships.filter { $0.from <= position }
    if self.memberships.isEmpty { self.memberships = [memberships[0]] }
  }

  func mix(into hash: inout StateHash) {
    hash.mix(last)
    hash.mix(UInt64(lastTimeline.bits))
    for membership in memberships.dropFirst() {
      hash.mix(membership.from << 16 | UInt64(membership.voters.bits))
    }
    for entry in shards.entries {
      hash.mix(
        UInt64(entry.move) << 32 | UInt64(entry.shard) << 8 | UInt64(entry.ownership.rawValue))
    }
  }
}

// A replica group's shards are derived from its log, just as its membership is.
extension ReplicationLog {
  /// The shards that the group holds according to the latest log entry, even if that entry is not
  /// replicated yet.
  var shards: GroupShards { holdings[holdings.count - 1].shards }

  /// Returns the group's shards as of log index `position`. The log must not have been trimmed past
  /// that index.
  func shards(at position: UInt64) -> GroupShards {
    (holdings.last { $0.from <= position } ?? holdings[0]).shards
  }

  /// Returns a shard's state as of log index `position`, or as of the newest entry if `position` is
  /// nil.
  func holding(of shard: Int, at position: UInt64? = nil) -> GroupShards.Entry {
    (position.map { shards(at: $0) } ?? shards).entry(of: shard, parents: parents)
  }

  /// The log index of the latest change to the group's shards.
  var shardsChangedAt: UInt64 { holdings[holdings.count - 1].from }

  /// Whether applying this step of a shard move now would change the state of the group's shards.
  func wouldApply(_ step: ShardStep) -> Bool { after(step) != shards }

  private func after(_ step: ShardStep) -> GroupShards {
    var after = shards
    after.apply(
      step.step, of: step.move, Int(step.shard), known: Int(step.known), parents: parents,
      generation: step.generation)
    return after
  }
}

extension LogRecord {
  /// Whether the entry is a step of a shard move, or one of the moved keys.
  var belongsToMove: Bool { if case .shard = kind { true } else { adopted != nil } }

  /// Creates the log record for a key that arrives in a shard move. The key keeps the version that
  /// it had in the source group.
  static func adopted(_ key: UInt32, _ entry: Versioned) -> LogRecord {
    LogRecord(
      timeline: .zero, kind: .adopt(time: entry.version.time), coordinator: entry.version.node,
      key: key, value: entry.value)
  }

  /// For an `adopt` log entry, the version and value of the moved key.
  var adopted: Versioned? {
    guard case .adopt(let time) = kind else { return nil }
    return Versioned(version: Version(time: time, node: coordinator), value: value)
  }
}
