/// An acknowledged write, and its place in the log of a group with one primary.
struct LoggedWrite {
  var timeline: TimelineID
  var position: UInt64
  var key: UInt32
  var coordinator: UInt16
  var value: UInt64
  /// When it was acknowledged, in nanoseconds.
  var at: Int64
  /// Whether the write came into the log with its shard, and so stands for the earlier ones too.
  var cameWithShard = false
  /// Whether a newer write of its key was acknowledged first, so that `AcknowledgedWrites` lacks it.
  var isOutOfOrder = false
}

extension LoggedWrite {
  /// An entry at the place in the log that its version stands for.
  init(_ entry: Versioned, key: UInt32, at time: Int64) {
    let place = LogPosition(time: entry.version.time)
    self.init(
      timeline: place.timelineID, position: place.position, key: key,
      coordinator: entry.version.node, value: entry.value, at: time)
  }
}

/// What the ledger sees of a group with one primary, at one moment.
struct GroupLogs {
  /// The log that a group continues from. Which writes are stranded changes only when this does, or
  /// when a disk loses data.
  struct Continuation: Equatable {
    let server: Int
    /// The highest timeline that the server has written in, followed or voted for.
    let timeline: TimelineID
    let isRunningPrimary: Bool
    /// The end of the log, unless the server is a primary, whose log gains only new writes.
    let last: UInt64?

    /// Whether the group has settled on its log. Until a failover, a replica that has the write may
    /// yet take over.
    func hasMovedOn(from write: LoggedWrite) -> Bool {
      write.timeline < timeline || isRunningPrimary
    }
  }

  let group: GroupID
  let members: [(server: Int, host: NodeID)]
  /// The servers of all groups.
  let servers: ContiguousArray<PrimaryReplicaNode>
  let continuation: Continuation
  /// The keys on the disk of the server that the group continues from.
  let store: ReplicaStore
  /// The group's recent promotions, oldest first.
  let promotions: [(timeline: Int, at: Instant)]
  /// How often a key's shard has moved, or nil if another group has it.
  let generation: (_ key: UInt32) -> Int?
  let keyNames: ContiguousArray<String>
  let now: Instant

  var continuingLog: ReplicationLog { servers[continuation.server].disk.log }

  /// When the primary that logged the write was succeeded.
  ///
  /// Both sides of a partition can promote a replica, and give its timeline the same number. The one
  /// that lost counts as deposed from the second promotion on.
  func deposition(after write: LoggedWrite) -> Instant? {
    let number = write.timeline.number
    let hasLostTie = continuingLog.timelines.contains {
      $0.id.number == number && $0.id != write.timeline
    }
    let rival = hasLostTie ? promotions.filter { $0.timeline == number }.dropFirst().first : nil
    return (rival ?? promotions.first { $0.timeline > number })?.at
  }

  /// Whether the group continues from the very primary that logged the write, and no other has come between.
  func hasKeptPrimary(since write: LoggedWrite) -> Bool {
    (continuingLog.timelines.map(\.id).filter { $0 > write.timeline } + [continuation.timeline])
      .allSatisfy { $0.author == write.timeline.author }
      && servers[continuation.server].me == write.timeline.author
  }

  /// The first member whose log has the write, and the write's place there.
  func holder(of write: LoggedWrite, _ retries: RetriedWrites) -> (host: NodeID, at: LoggedWrite)? {
    for (server, host) in members {
      if let held = servers[server].disk.log.place(of: write, retries) { return (host, held) }
    }
    return nil
  }

  /// The write's place in the continuing log, or else in any other.
  func place(of write: LoggedWrite, _ retries: RetriedWrites) -> LoggedWrite? {
    continuingLog.place(of: write, retries) ?? holder(of: write, retries)?.at
  }
}

extension ReplicationLog {
  func contains(_ write: LoggedWrite) -> Bool { contains(write.timeline, write.position) }

  /// Whether the log began on an empty disk after the write was logged.
  func beginsAfter(_ write: LoggedWrite) -> Bool {
    timelines[0].id == .zero || timelines[0].id > write.timeline
  }

  /// The write as this log has it, or nil if the log lacks it. A retry can log a write a second time,
  /// and the first entry may be gone.
  func place(of write: LoggedWrite, _ retries: RetriedWrites) -> LoggedWrite? {
    if contains(write) { return write }
    guard retries[write.value].isRepeated else { return nil }
    let position = stride(from: base + 1, through: last, by: 1).first {
      self[$0].kind == .put && self[$0].value == write.value
    }
    return position.map {
      var twin = write
      (twin.timeline, twin.position) = (self[$0].timeline, $0)
      return twin
    }
  }
}
