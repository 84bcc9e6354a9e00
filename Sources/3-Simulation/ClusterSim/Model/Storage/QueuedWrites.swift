/// Tracks each write that goes through the message queue, from when it is queued until shortly
/// after the database stores it.
///
/// A queued write is acknowledged before the database gives it a version. Until then,
/// `AcknowledgedWrites` can't detect the stale reads that miss the write, so this type detects them
/// instead.
struct QueuedWrites {
  struct Write {
    let key: UInt32
    let value: UInt64
    var acknowledgment: Acknowledgment?
    var storage: Storage?
    /// The newest write to the key that began after the acknowledgment, and went past the queue.
    var overtaker: (entry: Versioned, at: Int64)?
  }

  /// The message queue's acknowledgment of a write. `at` is when the client received it, in
  /// nanoseconds.
  struct Acknowledgment {
    let at: Int64
    let location: UInt8
    let phase: UInt32
  }

  /// A consumer's write to the database. `began` and `at` are its start and end times, in
  /// nanoseconds.
  struct Storage {
    let version: Version
    let consumer: NodeID
    let began: Int64
    let at: Int64
  }

  /// Each key's writes, in the order in which they were queued. Never iterate over this dictionary,
  /// because its order is not deterministic.
  private var byKey: [UInt32: [Write]] = [:]
  /// The keys of the queued writes that have reached the database, in the order in which they
  /// reached it.
  private var stored = Fifo<(key: UInt32, at: Int64)>()

  /// The acknowledged writes that the queue has lost, and of which it is not known yet whether an
  /// attempt that seemed to fail has reached the database.
  var dropped: [Write] = []

  var isEmpty: Bool { byKey.isEmpty }

  /// Whether a write to the key is still waiting for the database.
  func isPending(_ key: UInt32) -> Bool {
    byKey[key]?.contains { $0.storage == nil } ?? false
  }

  func pendingValues(of key: UInt32) -> [UInt64] {
    byKey[key]?.filter { $0.storage == nil }.map(\.value) ?? []
  }

  func isPending(key: UInt32, value: UInt64) -> Bool { pendingIndex(key: key, value: value) != nil }

  mutating func append(key: UInt32, value: UInt64) {
    byKey[key, default: []].append(Write(key: key, value: value))
  }

  /// Marks a queued write as acknowledged to its client, and returns the write. Returns nil if the
  /// write is no longer tracked, for example because the queue lost it.
  mutating func acknowledge(_ operation: Operation, at now: Int64) -> Write? {
    let key = operation.key
    guard let index = byKey[key]?.lastIndex(where: { $0.value == operation.value }) else {
      return nil
    }
    byKey[key]![index].acknowledgment = Acknowledgment(
      at: now, location: operation.location, phase: operation.phase)
    return byKey[key]![index]
  }

  /// Records that the database has stored a queued write, and returns that write. Returns nil if
  /// the write was already stored.
  mutating func store(key: UInt32, value: UInt64, _ storage: Storage) -> Write? {
    guard let index = pendingIndex(key: key, value: value) else { return nil }
    byKey[key]![index].storage = storage
    stored.append((key, storage.at))
    return byKey[key]![index]
  }

  /// Records that a write which went past the queue was acknowledged. Returns a queued write that has
  /// overwritten it already.
  mutating func overtake(by entry: Versioned, _ operation: Operation, at now: Int64) -> Write? {
    let key = operation.key
    for index in byKey[key]?.indices ?? 0..<0 {
      var write = byKey[key]![index]
      guard write.acknowledgment?.at ?? .max < operation.invoked,
        write.overtaker?.entry.version ?? .none < entry.version
      else { continue }
      write.overtaker = (entry, now)
      guard let storage = write.storage else {
        byKey[key]![index] = write
        continue
      }
      if entry.version < storage.version { return write }
    }
    return nil
  }

  /// Called when the key's overtaking write is overwritten, which happens only once.
  mutating func forgetOvertaker(of key: UInt32) {
    for index in byKey[key]?.indices ?? 0..<0 { byKey[key]![index].overtaker = nil }
  }

  /// Removes and returns a queued write that the database will never store. Returns nil if the
  /// write has already been stored.
  mutating func drop(key: UInt32, value: UInt64) -> Write? {
    pendingIndex(key: key, value: value).map { remove(at: $0, key: key) }
  }

  /// Forgets the writes that were stored before `time`, which is in nanoseconds.
  mutating func forget(storedBefore time: Int64) {
    while let (key, at) = stored.first, at < time {
      stored.removeFirst()
      _ = remove(at: byKey[key]!.firstIndex { $0.storage?.at == at }!, key: key)
    }
  }

  /// Finds the writes that a read missed because they were acknowledged but not yet stored when the
  /// read began. Returns how many there are, and when the oldest was acknowledged.
  func missed(by read: Operation, found: Versioned) -> (since: Int64, count: Int)? {
    guard let writes = byKey[read.key] else { return nil }
    var (since, count) = (Int64.max, 0)
    for write in writes.reversed() {
      if write.value == found.value { break }
      if let storage = write.storage, storage.at <= read.invoked || storage.version <= found.version
      {
        break
      }
      guard let acknowledged = write.acknowledgment?.at, acknowledged < read.invoked else {
        continue
      }
      since = min(since, acknowledged)
      count += 1
    }
    return count > 0 ? (since, count) : nil
  }

  private func pendingIndex(key: UInt32, value: UInt64) -> Int? {
    byKey[key]?.firstIndex { $0.value == value && $0.storage == nil }
  }

  private mutating func remove(at index: Int, key: UInt32) -> Write {
    let write = byKey[key]!.remove(at: index)
    if byKey[key]!.isEmpty { byKey[key] = nil }
    return write
  }
}
