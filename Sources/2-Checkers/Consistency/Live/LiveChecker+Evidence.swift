// The methods below keep recent operations, which are needed to explain a violation.
extension LiveChecker {
  mutating func keep(
    _ operation: OpenOperation, _ key: UInt32, _ outcome: LiveWindow.Outcome,
    _ found: ValueTable.ID, _ version: Int64?, _ time: Int64
  ) {
    let kept = RecentOperations.Kept(
      process: operation.process, isWrite: operation.isWrite, outcome: outcome,
      value: operation.isWrite ? operation.value : found, version: version,
      invoke: operation.invoke, complete: time, begin: operation.begin, end: events - 1,
      tag: operation.tag)
    recents[Int(key)].append(kept, limit: limits.recent)
    let window = Int(registers[Int(key)].window)
    if window >= 0 { windows[window].recent.append(kept, limit: limits.recentOverlapping) }
  }

  /// Builds the violation report for a key. The report shows the smallest non-linearizable subset
  /// of the key's recent operations.
  func evidence(_ key: UInt32, at time: Int64) -> Violation {
    var kept = recents[Int(key)].all
    let window = Int(registers[Int(key)].window)
    if window >= 0 {
      let known = Set(kept.map(\.begin))
      kept += windows[window].recent.all.filter { !known.contains($0.begin) }
    }
    for operation in open where operation.isOpen && operation.key == key && operation.isWrite {
      kept.append(
        RecentOperations.Kept(
          process: operation.process, isWrite: true, outcome: .open, value: operation.value,
          version: nil, invoke: operation.invoke, complete: 0, begin: operation.begin, end: 0,
          tag: operation.tag))
    }
    kept.sort { $0.begin < $1.begin }
    // The checker keeps only recent operations, so a read in `kept` may have seen a write that has
    // since been discarded. Drop such a read if it began before the first successful write in
    // `kept` completed. The value that it read may still have been current then, so the read can't
    // prove a violation.
    let writes = kept.filter(\.isWrite)
    if recents[Int(key)].hasForgotten,
      let oldest = writes.filter({ $0.outcome == .ok }).map(\.end).min()
    {
      let values = Set(writes.map(\.value))
      kept.removeAll {
        $0.begin < oldest && $0.value <= largestWritten && !values.contains($0.value)
      }
    }
    // A read may have seen a write that the checker has since discarded. First assume that such a
    // write came before all the remaining operations. If that finds no violation, try without the
    // assumption, but only if nothing was discarded or a read returned a value larger than any
    // written.
    let isWhole = !recents[Int(key)].hasForgotten
    let isInvented = isWhole || kept.contains { !$0.isWrite && $0.value > largestWritten }
    for withForgotten in isInvented ? [true, false] : [true] {
      if let part = Self.smallest(kept, key, withForgotten: withForgotten) {
        return Violation(
          key: key, at: time, operations: part.operations, tags: part.tags,
          outOf: operationCount(ofKey: key), isSmallest: true)
      }
    }
    // The operations that prove the violation have been discarded, so show the most recent ones
    // instead.
    let last = kept.suffix(6).map { Self.operation($0, key, shift: 0) }
    var values = ValueTable()
    return Violation(
      key: key, at: time,
      operations: last.map { operation in
        var shown = operation
        shown.value = shown.value == 0 ? 0 : values.id(.integer(Int64(shown.value)))
        return Consistency.Violation.Operation(shown, values)
      }, tags: kept.suffix(6).map(\.tag), outOf: operationCount(ofKey: key), isSmallest: false)
  }

  private static func smallest(
    _ kept: ContiguousArray<RecentOperations.Kept>, _ key: UInt32, withForgotten: Bool
  ) -> (operations: [Consistency.Violation.Operation], tags: [UInt64])? {
    var operations: [HistoryOperation] = []
    var known = Set(kept.filter(\.isWrite).map(\.value))
    known.insert(ValueTable.none)
    for read in kept where withForgotten && known.insert(read.value).inserted {
      operations.append(forgottenWrite(read.value, key, index: operations.count))
    }
    // The operations added so far are placeholders for writes that the checker no longer stores.
    // Make them overlap in time, so that they can be linearized in any order.
    let before = operations.count
    for index in operations.indices { operations[index].complete = Int32(before + index) }
    var tags = [UInt64](repeating: 0, count: before)
    for item in kept {
      operations.append(operation(item, key, shift: before * 2))
      tags.append(item.tag)
    }
    let lines = operations.map(\.line)
    // Tag each operation with its index, reusing the `line` field. The tags show which operations
    // remain after the history is shrunk.
    for index in operations.indices { operations[index].line = Int32(index) }
    // Renumber the values, because the check indexes a table by value ID and therefore needs small
    // IDs.
    var values = ValueTable()
    for index in operations.indices where operations[index].value != ValueTable.none {
      operations[index].value = values.id(.integer(Int64(operations[index].value)))
    }
    let options = CheckOptions()
    var check = LinearizabilityCheck(
      initial: ValueTable.none, values: values, options: options)
    guard case .no(let failure) = check.answer(operations) else { return nil }
    var shrinker = Shrinker(check, options: options)
    guard let shown = shrinker.smallest(operations, failure: failure), shrinker.isSmallest else {
      return nil
    }
    let part = shown.map { operation in
      var operation = operation
      operation.line = lines[Int(operation.line)]
      return Consistency.Violation.Operation(operation, values)
    }
    return (part, shown.map { tags[Int($0.line)] })
  }

  /// Converts a stored operation to a `HistoryOperation`, so that a violation report can show it.
  /// `line` is set to the line where the operation is invoked in the exported history, which has
  /// one event per line.
  private static func operation(
    _ kept: RecentOperations.Kept, _ key: UInt32, shift: Int
  ) -> HistoryOperation {
    HistoryOperation(
      process: kept.process, session: 0, function: kept.isWrite ? .write : .read,
      outcome: kept.outcome == .ok ? .ok : .open, key: Int32(key), value: kept.value,
      from: ValueTable.none, invoke: kept.begin &+ Int32(truncatingIfNeeded: shift),
      complete: kept.outcome == .ok
        ? kept.end &+ Int32(truncatingIfNeeded: shift) : HistoryOperation.never,
      invokeTime: kept.invoke, completeTime: kept.outcome == .ok ? kept.complete : nil,
      version: kept.version, line: kept.begin &+ 1)
  }

  private static func forgottenWrite(
    _ value: ValueTable.ID, _ key: UInt32, index: Int
  ) -> HistoryOperation {
    HistoryOperation(
      process: -1, session: 0, function: .write, outcome: .ok, key: Int32(key), value: value,
      from: ValueTable.none, invoke: Int32(index), complete: 0, invokeTime: nil,
      completeTime: nil, version: nil, line: 0)
  }
}
