import Consistency

// Records client operations for the history, the consistency checker and the traces. Recording
// never affects the simulation.
extension Clients {
  /// Records the start of an operation.
  @inline(__always)
  mutating func observeInvocation(_ operation: inout Operation, _ world: inout World) {
    record(operation, .invoke, &world)
    operation.trace = world.traces.begin(operation)
    guard world.settings.observe.verdict, !operation.isStatic else { return }
    operation.checkerID = checker.invoke(
      process: Int64(operation.process), key: operation.key,
      writes: operation.kind == .write ? operation.value : nil, at: world.now.nanoseconds,
      tag: operation.trace)
  }

  /// Records the end of an operation. `found` is the result of a successful read, or the version of
  /// a successful write.
  @inline(__always)
  mutating func observeCompletion(
    _ operation: Operation, _ kind: OperationRecord.Kind, found: Versioned = .none,
    failure: FailureReason? = nil, _ world: inout World
  ) {
    let hasSiblings =
      world.settings.storage.versions == .vector && operation.kind == .read && kind == .ok
      && world.vector.table.size(found.version == .none ? 0 : found.set) > 1
      && (!world.ledger.hasRepeats || world.vector.table.valueCount(found.set) > 1)
    let clock = kind == .ok ? siblingClock(found, &world) : nil
    record(operation, kind, found: found, hasSiblings: hasSiblings, clock: clock, &world)
    let value = found.version > .initial ? found.value : 0
    let outcome: (LiveChecker.Outcome, OperationTrace.Outcome) =
      switch kind {
      case .ok: (hasSiblings ? .siblings : .ok, .ok)
      case .fail: (.fail, .fail)
      case .info, .invoke: (.info, .info)
      }
    world.traces.end(
      operation.trace, outcome.1, Versioned(version: found.version, value: value), failure,
      at: world.now.nanoseconds)
    if !userOperations.isEmpty {
      noteUserResult(
        operation, values: hasSiblings ? world.vector.table.valueCount(found.set) : 1, &world)
    }
    guard world.settings.observe.verdict, !operation.isStatic else { return }
    checker.complete(
      operation.checkerID, key: operation.key, outcome.0, value: value,
      version: kind == .ok ? historyVersion(found, of: operation, &world) : nil,
      sessions: checkSessions(operation, kind, clock, &world), at: world.now.nanoseconds)
  }

  /// Records that a read which has just ended missed `versions` acknowledged writes, the first of
  /// them from the time `since`.
  mutating func observeStaleness(
    _ read: Operation, source: Metrics.StaleSource, since: Int64, versions: Int,
    _ world: inout World
  ) {
    let age = read.invoked - since
    world.traces.stale(read.trace, by: age, versions: versions)
    if read.query != 0 {
      queries.inFlight[read.query].staleness = max(age, queries.inFlight[read.query].staleness ?? 0)
    }
    world.metrics.wasStale(read, source: source, by: age, versions: versions, at: world.now)
  }

  @inline(never)
  private mutating func noteUserResult(_ operation: Operation, values: Int, _ world: inout World) {
    let number = TraceRing.number(operation.trace)
    guard let index = userOperations.firstIndex(of: number) else { return }
    userOperations.remove(at: index)
    world.deferred.userResults.append((number, values))
    world.deferred.isEmpty = false
  }

  /// Returns the vector clock of the version that was written, or the merged clock of the versions
  /// that were read. Returns nil if vector clocks are off, or if any write in the run has been
  /// retried. A retry creates a second version, which would wrongly look concurrent with the first.
  @inline(__always)
  private func siblingClock(_ found: Versioned, _ world: inout World) -> VectorClock? {
    switch world.settings.storage.versions {
    case .lastWriteWins: nil
    case .vector:
      world.ledger.hasRepeats
        ? nil : world.vector.table.untruncatedClock(of: found.version == .none ? 0 : found.set)
    }
  }

  @inline(__always)
  private mutating func checkSessions(
    _ operation: Operation, _ kind: OperationRecord.Kind, _ clock: VectorClock?,
    _ world: inout World
  ) -> LiveChecker.Sessions {
    guard kind == .ok, world.settings.storage.versions == .vector else { return .byVersion }
    guard let clock else { return .open }
    let broken = siblingSessions.note(
      process: operation.process, key: operation.key, isWrite: operation.kind == .write,
      clock: clock)
    return broken.map { .broken($0) } ?? .open
  }
}
