/// Keeps the trace of every operation until that operation has been written to the exported
/// history. `TraceRing` can't serve this purpose, because it keeps only the latest operations.
///
/// An operation is written to the history, and its trace removed, a fixed delay after it ends. No
/// trace is therefore older than that delay plus the client timeout.
struct TraceLedger: Sendable {
  /// Records that one server in a replica group has received a write.
  struct ReplicaAck: Sendable {
    var node: NodeID
    /// When the replica received the write, in nanoseconds of simulated time.
    var at: Int64
  }

  struct Entry: Sendable {
    var trace: OperationTrace
    var replicaAcks: [ReplicaAck] = []
    fileprivate var isWritten = false
  }

  /// The traces, sorted by operation number. The first one belongs to the operation numbered
  /// `oldest`.
  private var entries: ContiguousArray<Entry> = []
  /// The index of the oldest entry that is still needed. Entries before it have been exported, and
  /// are removed in batches.
  private var first = 0
  private var oldest: UInt64 = 0
  /// The number of hints that are missing from the exported history. A hint is missing if it was
  /// stored after its operation was exported, or if it belongs to no client operation.
  private(set) var unreportedHints = 0
  /// The number of replica repairs that are missing from the exported history.
  private(set) var unreportedRepairs = 0

  var count: Int { entries.count - first }

  @inline(never)
  mutating func begin(_ operation: Operation, number: UInt64) {
    if entries.isEmpty { oldest = number }
    var trace = OperationTrace()
    trace.begin(operation, number: number)
    entries.append(Entry(trace: trace))
  }

  private func index(_ number: UInt64) -> Int? {
    guard number >= oldest, number - oldest < UInt64(count) else { return nil }
    return first + Int(number - oldest)
  }

  func entry(_ number: UInt64) -> Entry? { index(number).map { entries[$0] } }

  /// Updates an operation's trace. Does nothing if `attempt` is no longer the client's current
  /// attempt.
  mutating func change(
    _ number: UInt64, attempt: UInt8, _ body: (inout OperationTrace) -> Void
  ) {
    guard let index = index(number), entries[index].trace.attempt == attempt else { return }
    body(&entries[index].trace)
  }

  /// Counts a hint that was stored for an operation. The hint counts even if the client has already
  /// abandoned that attempt.
  mutating func hinted(_ number: UInt64) {
    guard let index = index(number), !entries[index].isWritten else {
      unreportedHints += 1
      return
    }
    entries[index].trace.hints += 1
  }

  /// Counts a read repair in the operation's trace. The repair counts even if the client has given
  /// up on the attempt that triggered it.
  mutating func repaired(_ number: UInt64) {
    guard let index = index(number), !entries[index].isWritten else {
      unreportedRepairs += 1
      return
    }
    entries[index].trace.repairs += 1
  }

  mutating func replicated(_ number: UInt64, attempt: UInt8, by node: NodeID, at now: Int64) {
    guard let index = index(number), entries[index].trace.attempt == attempt,
      !entries[index].replicaAcks.contains(where: { $0.node == node })
    else { return }
    entries[index].replicaAcks.append(ReplicaAck(node: node, at: now))
  }

  /// Clears the previous attempt's replica acknowledgments, which do not apply to the next one.
  mutating func clearReplicaAcks(_ number: UInt64) {
    if let index = index(number) { entries[index].replicaAcks = [] }
  }

  /// Marks the operation as written to the exported history.
  mutating func close(_ number: UInt64) {
    guard let index = index(number) else { return }
    entries[index].isWritten = true
    entries[index].replicaAcks = []
    while first < entries.count, entries[first].isWritten {
      first += 1
      oldest += 1
    }
    if first > 1024, first * 2 > entries.count {
      entries.removeFirst(first)
      first = 0
    }
  }
}
