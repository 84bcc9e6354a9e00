/// The most recently completed operations on one key. Reads, writes and writes with an unknown
/// outcome are kept in separate lists. Otherwise a flood of reads could evict the write that
/// explains a stale read.
struct RecentOperations: Sendable {
  /// A completed operation. Keep this type small, because a value is stored for every operation,
  /// and consecutive values are written to scattered memory addresses.
  struct Kept: Sendable {
    var process: Int64
    var invoke: Int64
    var complete: Int64
    var tag: UInt64
    private var versionOrNone: Int64
    /// `begin` and `end` are the positions of the operation's invocation and completion in the
    /// run's sequence of events.
    var begin: Int32
    var end: Int32
    var value: ValueTable.ID
    var isWrite: Bool
    var outcome: LiveWindow.Outcome

    init(
      process: Int64, isWrite: Bool, outcome: LiveWindow.Outcome, value: ValueTable.ID,
      version: Int64?, invoke: Int64, complete: Int64, begin: Int, end: Int, tag: UInt64
    ) {
      self.process = process
      self.invoke = invoke
      self.complete = complete
      self.tag = tag
      versionOrNone = version ?? .min
      self.begin = Int32(truncatingIfNeeded: begin)
      self.end = Int32(truncatingIfNeeded: end)
      self.value = value
      self.isWrite = isWrite
      self.outcome = outcome
    }

    var version: Int64? { versionOrNone == .min ? nil : versionOrNone }
  }

  private struct Ring: Sendable {
    var kept: ContiguousArray<Kept> = []
    var oldest = 0

    mutating func removeAll() {
      kept.removeAll(keepingCapacity: true)
      oldest = 0
    }

    /// Appends an operation. Returns true if an older one was evicted.
    mutating func append(_ operation: Kept, limit: Int) -> Bool {
      if kept.count < limit {
        kept.append(operation)
        return false
      }
      kept[oldest] = operation
      oldest = oldest + 1 == limit ? 0 : oldest + 1
      return true
    }
  }

  /// Whether any operation has been dropped to make room for newer ones.
  private(set) var hasForgotten = false
  private var writes = Ring()
  private var openWrites = Ring()
  private var others = Ring()

  mutating func append(_ operation: Kept, limit: Int) {
    let isForgotten =
      switch (operation.isWrite, operation.outcome) {
      case (true, .ok): writes.append(operation, limit: limit)
      case (true, .open): openWrites.append(operation, limit: limit)
      default: others.append(operation, limit: limit)
      }
    if isForgotten { hasForgotten = true }
  }

  /// Removes every operation and keeps the allocated capacity.
  mutating func removeAll() {
    writes.removeAll()
    openWrites.removeAll()
    others.removeAll()
  }

  /// The recent reads and writes that have not been discarded yet, in no particular order.
  var all: ContiguousArray<Kept> { writes.kept + openWrites.kept + others.kept }
}
