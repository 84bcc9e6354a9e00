/// The methods below find the anomalies that are visible within one transaction, or from one read
/// and the write that it observed.
extension TransactionChecker {
  /// The reads and writes that one transaction has made to one key so far.
  private struct Access {
    var transaction = -1
    /// The indices of the transaction's last step on this key and of its first read of the key, or
    /// -1 if there is none.
    var last = -1
    var firstRead = -1
    var hasWritten = false
  }

  /// Checks the steps of every committed transaction in a single pass.
  mutating func visit() {
    var accesses = [Access](repeating: Access(), count: history.keys.count)
    var previous = [Int32](repeating: -1, count: history.steps.count)
    for (number, transaction) in history.transactions.enumerated()
    where transaction.outcome == .committed {
      for index in transaction.steps {
        let step = history.steps[index]
        let key = Int(step.key)
        if accesses[key].transaction != number { accesses[key] = Access(transaction: number) }
        previous[index] = Int32(accesses[key].last)
        if step.isWrite {
          let read = accesses[key].firstRead
          if read >= 0, !accesses[key].hasWritten, let version = version(history.steps[read]) {
            updates.append(Visit(version: version, transaction: Int32(number)))
          }
          accesses[key].hasWritten = true
        } else {
          if accesses[key].last < 0 { accesses[key].firstRead = index }
          check(index, previous, of: number, isFirst: accesses[key].last < 0)
        }
        accesses[key].last = index
      }
    }
    reads.sort()
    updates.sort()
  }

  private mutating func check(
    _ index: Int, _ previous: [Int32], of transaction: Int, isFirst: Bool
  ) {
    let step = history.steps[index]
    let agrees = isFirst || agrees(index, previous)
    if !agrees {
      find(.internal, [transaction]) {
        "T1 \($0.read(step)), which contradicts its own earlier reads or writes"
      }
    }
    // Skip the common case: a register read that returns the value that its own transaction has
    // already read or written.
    if history.model == .register, !isFirst, agrees { return }
    if isFirst, let write = write(step.key, last(step)), write.transaction == transaction {
      find(.futureRead, [transaction]) { "T1 \($0.read(step)) before writing that value itself" }
    }
    checkSource(step, of: transaction)
    guard let version = version(step) else { return }
    let visit = Visit(version: version, transaction: Int32(transaction))
    if history.model == .register, !isFirst {
      laterReads.append(visit)
    } else {
      reads.append(visit)
    }
  }

  /// Whether a read is consistent with its transaction's earlier reads and writes.
  private func agrees(_ index: Int, _ previous: [Int32]) -> Bool {
    let step = history.steps[index]
    var before = Int(previous[index])
    if history.model == .register { return history.steps[before].value == step.value }
    var rest = history.list(step)
    while before >= 0, history.steps[before].isWrite {
      guard rest.popLast() == history.steps[before].value else { return false }
      before = Int(previous[before])
    }
    return before < 0 || rest == history.list(history.steps[before])
  }

  /// Checks the value that a read returned or, for a list, its last element. Some transaction must
  /// have written that value. That transaction must not have aborted (anomaly G1a), and the value
  /// must be its final write to the key (G1b).
  private mutating func checkSource(_ step: TransactionHistory.Step, of transaction: Int) {
    let value = last(step)
    guard value != NameTable.none else { return }
    guard let write = write(step.key, value) else {
      // In a list-append history, `addOrder` has already reported any read of a value that was
      // never written.
      if history.model == .listAppend { return }
      find(.garbageRead, [transaction]) { "T1 \($0.read(step)), a value that no transaction wrote" }
      return
    }
    let writer = Int(write.transaction)
    if history.model == .register, outcome(write.transaction) == .aborted {
      find(.g1a, [transaction, writer]) { "T1 \($0.read(step)) from T2, which was aborted" }
    } else if writer != transaction, !write.isLast {
      find(.g1b, [transaction, writer]) {
        "T1 \($0.read(step)) from T2, which then wrote to \($0.key(step.key)) again"
      }
    }
  }

  mutating func findLostUpdates() {
    var first = 0
    while first < updates.count {
      let version = updates[first].version
      let end = updates[first...].firstIndex { $0.version != version } ?? updates.count
      if end - first > 1 {
        let state = versions[Int(version)]
        find(.lostUpdate, updates[first..<min(end, first + 2)].map { Int($0.transaction) }) {
          "T1 and T2 both read \($0.key(state.key)) "
            + (state.value == NameTable.none
              ? "in its initial state"
              : "when its latest value was \($0.history.names.text(state.value))")
            + ", and both wrote to that key"
        }
      }
      first = end
    }
  }

  /// Returns the index of the version that a read observed, or nil if it is unknown.
  private func version(_ step: TransactionHistory.Step) -> Int32? {
    let value = last(step)
    if value == NameTable.none { return step.key }
    guard let version = write(step.key, value)?.version, version >= 0 else { return nil }
    return version
  }

  /// Returns the newest value that a read observed. For a list, this is the last element.
  private func last(_ step: TransactionHistory.Step) -> Name {
    history.model == .register ? step.value : history.list(step).last ?? NameTable.none
  }

  func key(_ key: Int32) -> String { "key \(history.names.text(history.keys[Int(key)]))" }

  func read(_ step: TransactionHistory.Step) -> String {
    "read \(key(step.key)) = \(history.shown(step))"
  }
}
