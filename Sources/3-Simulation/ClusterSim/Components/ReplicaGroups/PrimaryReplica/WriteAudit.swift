/// A replica group's acknowledged writes that may not be in every server's log yet, as an outside
/// observer sees them. The simulated protocols never read this record.
struct WriteAudit {
  struct Entry {
    var timeline: TimelineID
    var position: UInt64
    var key: UInt32
    var coordinator: UInt16
    var value: UInt64
    var at: Int64
    /// Whether the write came into the log with its shard, and so stands for the earlier ones too.
    var cameWithShard = false
  }

  /// The log that a group continues from. Which writes are stranded changes only when this does, or
  /// when a disk loses data.
  struct Continuation: Equatable {
    let server: Int
    /// The highest timeline that the server has written in, followed or voted for.
    let timeline: TimelineID
    let isRunningPrimary: Bool
    /// The end of the log, unless the server is a primary, whose log gains only new writes.
    let last: UInt64?
  }

  /// In the order in which they were acknowledged.
  var entries: ArraySlice<Entry> = []
  /// The latest entry that is no longer tracked. A log that has it has all the earlier ones too.
  var newestUntracked: Entry?
  /// Nil if the entries have to be compared with the logs again.
  var continuation: Continuation?
  /// Why some entries are in no log. They are not lost for as long as a message carries them.
  var pendingCause: LostWrite.Cause?

  /// Stops tracking a write that is not lost so far.
  mutating func untrack(_ entry: Entry) {
    if let newest = newestUntracked,
      (entry.timeline, entry.position) < (newest.timeline, newest.position)
    {
      return
    }
    newestUntracked = entry
  }
}

extension ReplicationLog {
  func contains(_ entry: WriteAudit.Entry) -> Bool { contains(entry.timeline, entry.position) }

  /// Whether the log began on an empty disk after the entry was written.
  func beginsAfter(_ entry: WriteAudit.Entry) -> Bool {
    timelines[0].id == .zero || timelines[0].id > entry.timeline
  }

  /// The entry at the place where this log has the same write. A client's retry can log a write a
  /// second time, and the first may be gone.
  func twin(of entry: WriteAudit.Entry) -> WriteAudit.Entry? {
    let position = stride(from: base + 1, through: last, by: 1).first {
      self[$0].kind == .put && self[$0].value == entry.value
    }
    return position.map {
      var twin = entry
      (twin.timeline, twin.position) = (self[$0].timeline, $0)
      return twin
    }
  }
}
