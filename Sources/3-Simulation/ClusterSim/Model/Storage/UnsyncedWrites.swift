/// An undo log for writes that were acknowledged but not yet synced to disk, which happens when
/// `storage.fsync` is off. It holds the entries that were overwritten since the last sync, so that
/// they can be restored if the node is killed.
///
/// Each node syncs every `storage.sync_interval`, but the sync is not a simulated event. Instead,
/// each undo record belongs to a numbered interval. When the first record of a new interval is
/// added, all earlier records count as synced and are dropped.
struct UnsyncedWrites {
  private struct Overwritten {
    var key: UInt32
    var before: Versioned
  }
  private var overwritten: ContiguousArray<Overwritten> = []
  private var interval: Int64 = 0
  /// The maximum number of unsynced writes. Exceeding it forces a sync, just as a full page cache
  /// would.
  static var limit: Int { 65_536 }
  var isNearlyFull: Bool { overwritten.count > Self.limit / 8 * 7 }

  /// Saves a key's previous value, `before`, so that a crash during this sync interval can restore
  /// it.
  mutating func record(_ before: Versioned, key: UInt32, interval number: Int64) {
    if number != interval || overwritten.count == Self.limit {
      overwritten.removeAll(keepingCapacity: true)
      interval = number
    }
    overwritten.append(Overwritten(key: key, before: before))
  }

  func visit(_ body: (Versioned) -> Void) {
    for entry in overwritten { body(entry.before) }
  }

  /// Marks everything as synced.
  mutating func sync() { overwritten.removeAll() }

  /// Undoes the writes made in sync interval `number` that are not yet synced to disk. Returns the
  /// keys of those writes.
  mutating func rollBack(
    _ store: inout ReplicaStore, interval number: Int64
  ) -> ContiguousArray<UInt32> {
    guard number == interval else {
      sync()
      return []
    }
    var keys: ContiguousArray<UInt32> = []
    while let last = overwritten.popLast() {
      store.replace(last.before, at: last.key)
      keys.append(last.key)
    }
    return keys
  }
}
