/// Shrinks a non-linearizable history to a minimal subset that is still not linearizable.
///
/// Only safe removals are tried, meaning those that could never turn a valid history into an
/// invalid one. A violation in the subset is therefore also a violation in the whole history.
///
/// Removing a read is always safe. Removing a write or compare-and-set is safe if no remaining
/// operation could have observed its value. For example, a read can't observe a write that began
/// after the read ended, or a write that was definitely overwritten before the read began. However,
/// one write of every observed value is kept. Otherwise every stale read would shrink to a read of
/// a value that nobody wrote.
struct Shrinker {
  private var check: LinearizabilityCheck
  private let options: CheckOptions

  /// During shrinking, one linearizability check may explore this number of states, plus twice the
  /// number explored for the whole history. A longer check is not worth the time.
  private static let statesPerPart = 100_000
  /// The remaining work budget for shrinking the violation. It starts at
  /// `CheckOptions.shrinkSteps`.
  private var steps: Int
  /// Whether shrinking finished within its step limit. If it didn't, the operations found still
  /// violate linearizability, but a smaller subset may do so too.
  var isSmallest: Bool { steps > 0 }

  init(_ check: LinearizabilityCheck, options: CheckOptions) {
    self.check = check
    self.options = options
    steps = options.shrinkSteps
    self.check.limit = min(options.limit, Self.statesPerPart + 2 * check.tried)
  }

  /// Finds the smallest subset of `operations` that is still not linearizable. Returns nil if the
  /// search reaches a limit first. `operations` must be in order of invocation. `failure` is the
  /// index of the operation that cannot be linearized.
  mutating func smallest(_ operations: [HistoryOperation], failure: Int) -> [HistoryOperation]? {
    let end = operations[failure].complete
    guard var part = recent(begun(operations, before: end)) else { return nil }
    var size = part.count / 2
    while size >= 1 {
      var hasShrunk = false
      var start = 0
      while start < part.count {
        guard check.mayContinue() else { return nil }
        guard steps > 0 else { return part }
        let range = start..<min(start + size, part.count)
        let kept = without(range, part)
        if kept.count < part.count, violates(kept) {
          part = kept
          hasShrunk = true
        } else {
          start += size
        }
      }
      if size > 1 {
        size /= 2
      } else if !hasShrunk {
        break
      }
    }
    return part
  }

  /// Returns the history as it looked at event `end`. Operations that began later are left out,
  /// because they cannot undo a violation. Operations still running at `end` have no result yet. Of
  /// those, reads are dropped and compare-and-sets get an unknown outcome.
  private func begun(_ operations: [HistoryOperation], before end: Int32) -> [HistoryOperation] {
    operations.compactMap { operation in
      guard operation.invoke < end, LinearizabilityCheck.search(operation, options) != nil else {
        return nil
      }
      guard operation.complete > end, operation.outcome != .open else { return operation }
      switch operation.function {
      case .write, .append: return operation
      case .read: return nil
      case .cas:
        guard operation.outcome == .ok else { return nil }
        var open = operation
        open.outcome = .open
        open.complete = HistoryOperation.never
        return open
      }
    }
  }

  /// Returns a short suffix of the history that still violates linearizability, or nil if none is
  /// found. The result also keeps the earlier writes whose values the suffix could have read.
  private mutating func recent(_ operations: [HistoryOperation]) -> [HistoryOperation]? {
    var count = 8
    while check.mayContinue(), steps > 0 {
      let kept = without(0..<max(0, operations.count - count), operations)
      if violates(kept) { return kept }
      if kept.count == operations.count { return nil }
      count *= 2
    }
    return nil
  }

  private mutating func violates(_ operations: [HistoryOperation]) -> Bool {
    check.limit = min(check.limit, max(1, steps))
    defer { steps -= operations.count + check.tried }
    return check.isViolated(operations)
  }

  /// Removes the operations in `range` and returns the rest. A write in `range` is kept if a
  /// remaining operation could have read its value.
  mutating func without(_ range: Range<Int>, _ operations: [HistoryOperation]) -> [HistoryOperation]
  {
    let candidates = LastWriters(operations, initial: check.initial)
    var isKept = operations.indices.map { !range.contains($0) }
    // If an operation is kept, the writes that it could have observed must be kept too. Those
    // writes may in turn require further writes.
    var demanding = operations.indices.filter { isKept[$0] }
    while let index = demanding.popLast() {
      steps -= 1 + candidates.count(index, in: operations)
      for writer in candidates.of(index, in: operations) where !isKept[writer] {
        isKept[writer] = true
        demanding.append(writer)
      }
      let sources = candidates.sources(of: index, in: operations)
      if let last = sources.last, !sources.contains(where: { isKept[$0] }) {
        isKept[last] = true
        demanding.append(last)
      }
    }
    return operations.indices.filter { isKept[$0] }.map { operations[$0] }
  }
}

/// For each operation that observes a value, such as a read, finds the writes that could have
/// produced that value.
private struct LastWriters {
  /// When each successful write completed, as an event index in the history. The list is in
  /// ascending order.
  private var completions: [Int32] = []
  /// `latest[i]` is the latest invocation of any write that completed at or before
  /// `completions[i]`. Both arrays hold event indices in the history.
  private var latest: [Int32] = []
  private var setters: [ValueTable.ID: [Int]] = [:]
  private var allSetters: [Int] = []
  /// Whether the history has appends. If so, a value may be the concatenation of everything
  /// appended since the last write.
  private let hasAppends: Bool
  private let initial: ValueTable.ID

  init(_ operations: [HistoryOperation], initial: ValueTable.ID) {
    self.initial = initial
    hasAppends = operations.contains { $0.function == .append }
    let certain = operations.filter { $0.isSetter && $0.function != .append }.sorted {
      $0.complete < $1.complete
    }
    var invoke: Int32 = -1
    for operation in certain {
      invoke = max(invoke, operation.invoke)
      completions.append(operation.complete)
      latest.append(invoke)
    }
    for (index, operation) in operations.enumerated()
    where operation.function != .read && operation.outcome != .fail {
      setters[operation.value, default: []].append(index)
      allSetters.append(index)
    }
  }

  /// Estimates the cost of calling `of(_:in:)` and `sources(of:in:)` for the operation at `index`,
  /// as the number of operations that they would examine.
  func count(_ index: Int, in operations: [HistoryOperation]) -> Int {
    let observer = operations[index]
    if hasAppends || observer.function == .cas && observer.outcome == .fail {
      return allSetters.count
    }
    return found(observer).flatMap { setters[$0]?.count } ?? 0
  }

  /// Returns the writes whose value the operation at `index` may have observed. Each of them could
  /// have been the last to set the register before that operation took effect.
  func of(_ index: Int, in operations: [HistoryOperation]) -> [Int] {
    let observer = operations[index]
    let possible: [Int]
    if hasAppends, observer.function != .write {
      possible = allSetters
    } else if observer.function == .cas, observer.outcome == .fail {
      // A failed compare-and-set may have seen any value except the expected one. So it may have
      // observed any write of a different value.
      possible = allSetters.filter { operations[$0].value != observer.from }
    } else if let value = found(observer) {
      possible = setters[value] ?? []
    } else {
      return []
    }
    let blocked = latestBefore(observer.invoke)
    return possible.filter {
      $0 != index && operations[$0].invoke < observer.complete
        && operations[$0].complete >= blocked
    }
  }

  /// Returns the writes that the operation at `index` could have read from. Each of them wrote the
  /// value that was read, and began before the read ended.
  func sources(of index: Int, in operations: [HistoryOperation]) -> [Int] {
    let observer = operations[index]
    guard !hasAppends, let value = found(observer), value != initial else { return [] }
    return (setters[value] ?? []).filter {
      $0 != index && operations[$0].invoke < observer.complete
    }
  }

  /// The value that the operation read from the register. It is nil for a write, an append or a
  /// failed compare-and-set.
  private func found(_ operation: HistoryOperation) -> ValueTable.ID? {
    switch (operation.function, operation.outcome) {
    case (.read, _): operation.value
    case (.write, _), (.append, _), (.cas, .fail): nil
    case (.cas, _): operation.from
    }
  }

  /// Returns the index of the latest invocation among the successful writes that completed before
  /// `event`, or -1 if there are no such writes.
  private func latestBefore(_ event: Int32) -> Int32 {
    var low = 0
    var high = completions.count
    while low < high {
      let middle = (low + high) / 2
      if completions[middle] < event { low = middle + 1 } else { high = middle }
    }
    return low == 0 ? -1 : latest[low - 1]
  }
}
