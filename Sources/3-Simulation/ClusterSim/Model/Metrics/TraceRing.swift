import CPrefetch

/// The traces of the latest operations, and of earlier operations that failed, were slow or
/// returned stale data.
///
/// Traces are stored in chunks, so that a checkpoint can share every unchanged chunk with the live
/// run. Like `ExclusiveSlab`, this type skips the copy-on-write check on each change.
/// `makeUnique()` does that check once.
public struct TraceRing: Sendable {
  private static let chunk = TraceChunk.size

  private var chunks: ContiguousArray<TraceChunk> = []
  /// For each chunk, a pointer to its memory if this `TraceRing` is its only owner, or nil if a
  /// copy of the ring may share it.
  private var owned: ContiguousArray<TraceChunk.Cells?> = []
  /// The number of operations started.
  public private(set) var count: UInt64 = 0
  /// The number of traces kept, or 0 if tracing is off. It is a power of two, so that finding a
  /// trace's index needs no division.
  private var capacity: UInt64
  /// The saved traces of failed, slow and stale operations. Each failure reason has its own ring
  /// buffer, so that a flood of rejections can't evict a few earlier timeouts. Slow and stale
  /// operations share one more ring buffer.
  private var notable = ContiguousArray(
    repeating: ContiguousArray<OperationTrace>(), count: FailureReason.allCases.count + 1)
  private var oldestNotable = [Int](repeating: 0, count: FailureReason.allCases.count + 1)
  private let notableLimit: Int
  /// Traces that the ring had to give up while their operations were still waiting, in order. These
  /// are four a second, and all those of `watchedKey`.
  private var lingering: ContiguousArray<OperationTrace> = []
  private var nextSample = Int64.min
  var watchedKey: UInt32?
  /// A ring buffer of the latest steps of all operations.
  private var steps: ContiguousArray<TraceStep> = []
  private var nextStep = 0
  var slow: Int64
  /// The traces that are waiting to be written to an exported history, or nil if no history is
  /// being exported.
  var ledger: TraceLedger?

  init(_ settings: Settings.Observe) {
    var slotCount = Self.chunk
    while slotCount < settings.traces { slotCount *= 2 }
    capacity = UInt64(slotCount)
    notableLimit = max(1, settings.notable / 4)
    slow = settings.slow.nanoseconds
  }

  /// Drops all traces and stops recording new ones.
  mutating func stop() {
    (chunks, owned, steps, notable, ledger, capacity) = ([], [], [], [], nil, 0)
    lingering = []
  }

  /// Marks the chunks that this ring shares with a copy of itself, so that each is copied before it
  /// is next written. Call this after copying a ring and before modifying it.
  mutating func makeUnique() {
    for index in chunks.indices {
      owned[index] = isKnownUniquelyReferenced(&chunks[index]) ? chunks[index].cells : nil
    }
  }

  /// Returns a chunk's traces so that the caller can modify them. A shared chunk is copied first.
  @inline(__always)
  private mutating func cells(_ chunk: Int) -> UnsafeMutablePointer<OperationTrace> {
    owned[chunk]?.first ?? ownCopy(of: chunk)
  }

  @inline(never)
  private mutating func ownCopy(of chunk: Int) -> UnsafeMutablePointer<OperationTrace> {
    chunks[chunk] = TraceChunk(copyOf: chunks[chunk])
    owned[chunk] = chunks[chunk].cells
    return chunks[chunk].cells.first
  }

  /// Returns the trace with this number. The trace must still be stored, as checked by
  /// `isHeld(number)`.
  @inline(__always)
  private func held(_ number: UInt64) -> OperationTrace {
    chunks[Self.chunk(number, capacity)].cells.first[Self.offset(number)]
  }

  /// Returns the trace with this number, or nil if the trace is not stored.
  public func trace(_ number: UInt64) -> OperationTrace? {
    if isHeld(number) { return held(number) }
    if let index = lingeringIndex(number) { return lingering[index] }
    return notable.lazy.joined().first { $0.number == number }
  }

  /// Returns the operation's recorded steps in order, leaving out any that have been overwritten.
  public func steps(of trace: OperationTrace) -> [TraceStep] {
    var found: [TraceStep] = []
    var index = Int(trace.lastStep)
    while steps.indices.contains(index), steps[index].number == trace.number,
      found.last.map({ steps[index].at <= $0.at }) ?? true, found.count < steps.count
    {
      found.append(steps[index])
      index = Int(steps[index].previous)
    }
    return found.reversed()
  }

  /// The steps of the operation with this number.
  func steps(of number: UInt64) -> [TraceStep] {
    trace(Self.number(number)).map { steps(of: $0) } ?? []
  }

  /// Returns the traces of up to `limit` failed, stalled, slow or stale operations, newest first.
  public func notableTraces(limit: Int) -> [OperationTrace] {
    var found: [OperationTrace] = []
    var number = count
    while found.count < limit, isHeld(number) {
      let trace = held(number)
      if isNotable(trace) || trace.isStalled { found.append(trace) }
      number -= 1
    }
    if found.count < limit {
      let older = (Array(notable.joined()) + lingering.filter { isNotable($0) || $0.isStalled })
        .sorted { $0.number > $1.number }
      found += older.prefix(limit - found.count)
    }
    return found
  }

  /// Visits the traces of the operations that began at or after `start`, in nanoseconds, newest
  /// first. Returns false if some of them are no longer kept.
  @discardableResult
  func visit(since start: Int64, _ body: (OperationTrace) -> Void) -> Bool {
    var number = count
    while isHeld(number) {
      let trace = held(number)
      if trace.invoked < start { return true }
      body(trace)
      number -= 1
    }
    return number == 0
  }

  /// Whether the operation failed, was stale, or took longer than `observe.slow`.
  public func isNotable(_ trace: OperationTrace) -> Bool { trace.isNotable(slow: slow) }

  private func isHeld(_ number: UInt64) -> Bool {
    number > 0 && number <= count && count - number < capacity
  }

  private static func chunk(_ number: UInt64, _ capacity: UInt64) -> Int {
    Int(truncatingIfNeeded: (number &- 1) & (capacity &- 1)) / chunk
  }

  private static func offset(_ number: UInt64) -> Int { Int((number &- 1) % UInt64(chunk)) }

  // MARK: Recording

  mutating func begin(_ operation: Operation) -> UInt64 {
    count += 1
    if ledger != nil { ledger!.begin(operation, number: count) }
    guard capacity > 0 else { return count }
    let chunk = Self.chunk(count, capacity)
    let offset = Self.offset(count)
    if chunk == chunks.count {
      chunks.append(TraceChunk())
      owned.append(chunks[chunk].cells)
    }
    let cells = cells(chunk)
    if count > capacity {
      if cells[offset].isNotable(slow: slow) {
        keep(cells[offset])
      } else if cells[offset].outcome == .pending {
        linger(cells[offset])
      }
    }
    cells[offset].begin(operation, number: count)
    // The next trace was last touched thousands of operations ago. Waiting for it to come back from
    // memory would take a twentieth of a run's time.
    for line in 0..<3 { prefetch_for_writing(UnsafeRawPointer(cells + offset + 1) + 64 * line) }
    return count
  }

  /// Keeps the trace of an ordinary, successful operation for longer than usual, by storing it with
  /// the traces of failed, slow and stale operations.
  mutating func remember(_ trace: OperationTrace) { if !isNotable(trace) { keep(trace) } }

  @inline(never)
  private mutating func keep(_ trace: OperationTrace) {
    let ring = trace.failure.map { Int($0.rawValue) + 1 } ?? 0
    if notable[ring].count < notableLimit {
      notable[ring].append(trace)
    } else {
      notable[ring][oldestNotable[ring]] = trace
      oldestNotable[ring] = (oldestNotable[ring] + 1) % notableLimit
    }
  }

  @inline(never)
  private mutating func linger(_ trace: OperationTrace) {
    let isSample = trace.invoked >= nextSample
    guard isSample || trace.key == watchedKey else { return }
    if isSample {
      nextSample = trace.invoked + 250_000_000
      for ended in lingering where ended.isNotable(slow: slow) { keep(ended) }
      lingering.removeAll { $0.outcome != .pending }
    }
    lingering.append(trace)
  }

  private func lingeringIndex(_ number: UInt64) -> Int? {
    let index = lingering.partitioningIndex { $0.number >= number }
    return index < lingering.count && lingering[index].number == number ? index : nil
  }

  @inline(never)
  private mutating func changeLingering(
    _ number: UInt64, attempt: UInt8, _ body: (inout OperationTrace) -> Void
  ) {
    guard let index = lingeringIndex(number), lingering[index].attempt == attempt else { return }
    body(&lingering[index])
  }

  @inline(__always)
  private mutating func change(_ attemptID: UInt64, _ body: (inout OperationTrace) -> Void) {
    if ledger != nil { changeLedger(attemptID, body) }
    changeHeld(attemptID, body)
  }

  @inline(never)
  private mutating func changeLedger(_ attemptID: UInt64, _ body: (inout OperationTrace) -> Void) {
    let attempt = UInt8(truncatingIfNeeded: attemptID >> Self.attemptShift)
    ledger!.change(Self.number(attemptID), attempt: attempt, body)
  }

  @inline(__always)
  private mutating func changeHeld(_ number: UInt64, _ body: (inout OperationTrace) -> Void) {
    let attempt = UInt8(truncatingIfNeeded: number >> Self.attemptShift)
    let number = Self.number(number)
    guard isHeld(number) else {
      if !lingering.isEmpty { changeLingering(number, attempt: attempt, body) }
      return
    }
    let trace = cells(Self.chunk(number, capacity)) + Self.offset(number)
    // Late events of an abandoned attempt must not change the current attempt's trace.
    guard trace.pointee.attempt == attempt else { return }
    body(&trace.pointee)
  }

  /// How many steps the step buffer reserves for each trace, on average. All traces share the
  /// buffer, so one trace may use more.
  private static var stepsPerTrace: Int { 4 }

  /// The bit position of the attempt number in an attempt ID. The lower bits hold the trace's
  /// number.
  private static var attemptShift: UInt64 { 56 }

  /// Extracts the trace's number from an attempt ID.
  package static func number(_ attemptID: UInt64) -> UInt64 { attemptID & (1 << attemptShift - 1) }

  /// Records the start of a retry in an operation's trace, and returns the new attempt's ID. Clears
  /// the trace's details of the previous attempt's coordinator.
  mutating func beginAttempt(_ attemptID: UInt64) -> UInt64 {
    if ledger != nil { ledger!.clearReplicaAcks(Self.number(attemptID)) }
    change(attemptID) {
      $0.attempt += 1
      $0.coordinator = nil
      $0.coordinatedAt = 0
      $0.repliedAt = 0
      $0.targetCount = 0
      $0.needed = 0
    }
    return attemptID &+ 1 << Self.attemptShift
  }

  /// Whether this attempt of a client operation has ended. Returns false if the operation's trace
  /// is no longer stored.
  func hasEnded(_ attemptID: UInt64) -> Bool {
    guard isHeld(Self.number(attemptID)) else { return false }
    let trace = held(Self.number(attemptID))
    return trace.outcome != .pending
      || trace.attempt != UInt8(truncatingIfNeeded: attemptID >> Self.attemptShift)
  }

  mutating func step(
    _ attemptID: UInt64, _ kind: TraceStep.Kind, by: NodeID, to: NodeID? = nil, at now: Int64
  ) {
    let number = Self.number(attemptID)
    guard isHeld(number) else { return }
    let trace = cells(Self.chunk(number, capacity)) + Self.offset(number)
    let step = TraceStep(
      kind: kind, by: by, to: to, at: now, number: number, previous: trace.pointee.lastStep)
    if steps.count < Int(capacity) * Self.stepsPerTrace {
      nextStep = steps.count
      steps.append(step)
    } else {
      nextStep = (nextStep + 1) % steps.count
      steps[nextStep] = step
    }
    trace.pointee.lastStep = Int32(nextStep)
  }

  /// Records that the coordinator forwarded the request to just one server.
  mutating func asked(_ attemptID: UInt64, only server: NodeID) {
    change(attemptID) {
      $0.targetCount = 1
      $0.replicas[0] = OperationTrace.Target(node: server, intendedReplica: server, counts: true)
    }
  }

  mutating func sent(_ number: UInt64, to server: NodeID, isCache: Bool) {
    change(number) {
      $0.server = server
      $0.cache = isCache ? server : nil
      $0.cacheHit = nil
    }
  }

  /// Records that a web server forwarded the request to a cache server.
  mutating func throughCache(_ number: UInt64, _ cache: NodeID) {
    change(number) { $0.cache = cache }
  }

  mutating func lookedUp(_ number: UInt64, hit: Bool) { change(number) { $0.cacheHit = hit } }

  mutating func end(
    _ number: UInt64, _ outcome: OperationTrace.Outcome, _ found: Versioned,
    _ failure: FailureReason?, at now: Int64
  ) {
    change(number) {
      $0.outcome = outcome
      $0.ended = now
      $0.failure = failure
      $0.cause = nil
      if outcome == .ok {
        $0.version = found.version.time
        if $0.isRead { $0.value = found.value }
      }
    }
  }

  mutating func stale(_ number: UInt64, by time: Int64, versions: Int) {
    change(number) {
      $0.staleBy = time
      $0.versionsBehind = Int32(clamping: versions)
    }
  }

  mutating func explained(_ number: UInt64, by cause: Cause) {
    changeHeld(number) {
      ($0.cause, $0.isAcrossPartition) = (cause.kind, cause.traits.contains(.partitioned))
    }
  }

  mutating func coordinated(_ number: UInt64, by node: NodeID, needed: Int, at now: Int64) {
    change(number) {
      $0.coordinator = node
      $0.needed = UInt8(clamping: needed)
      $0.coordinatedAt = now
    }
  }

  mutating func asked(_ coordination: Coordination) {
    change(coordination.trace) { trace in
      trace.targetCount = coordination.targetCount
      for index in 0..<min(Int(trace.targetCount), OperationTrace.maxTargets) {
        trace.replicas[index] = OperationTrace.Target(
          node: NodeID(coordination.targets[index]),
          intendedReplica: NodeID(coordination.intendedReplica[index]),
          counts: index < Int(coordination.countedTargets))
      }
    }
  }

  mutating func replicaReplied(
    _ number: UInt64, _ index: UInt8, _ reply: OperationTrace.Reply, at now: Int64
  ) {
    guard index < OperationTrace.maxTargets else { return }
    change(number) {
      $0.replicas[Int(index)].reply = reply
      $0.replicas[Int(index)].repliedAt = now
    }
  }

  mutating func replied(_ number: UInt64, at now: Int64) { change(number) { $0.repliedAt = now } }

  mutating func hinted(_ attemptID: UInt64) {
    if ledger != nil { ledger!.hinted(Self.number(attemptID)) }
    changeHeld(attemptID) { $0.hints += 1 }
  }

  mutating func repaired(_ attemptID: UInt64, _ index: UInt8) {
    if ledger != nil { ledger!.repaired(Self.number(attemptID)) }
    changeHeld(attemptID) { $0.repairs += 1 }
    guard index < OperationTrace.maxTargets else { return }
    change(attemptID) { $0.replicas[Int(index)].repaired = true }
  }

  /// Records that a server in a replica group has received the write.
  @inline(never)
  mutating func replicated(_ attemptID: UInt64, by node: NodeID, at now: Int64) {
    let attempt = UInt8(truncatingIfNeeded: attemptID >> Self.attemptShift)
    if ledger != nil {
      ledger!.replicated(Self.number(attemptID), attempt: attempt, by: node, at: now)
    }
  }
}
