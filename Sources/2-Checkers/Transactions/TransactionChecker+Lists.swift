/// Checks histories in which transactions append to lists. A single read of a list reveals the
/// order of all earlier appends.
extension TransactionChecker {
  private struct Read {
    var transaction: Int
    var step: TransactionHistory.Step
  }

  /// Infers the order of each key's elements from the longest list that any read of that key
  /// returned. Then checks the other reads against that order.
  mutating func orderLists() {
    var reads: [Read] = []
    var longest = [Int?](repeating: nil, count: history.keys.count)
    for (number, transaction) in history.transactions.enumerated()
    where transaction.outcome == .committed {
      for step in history.steps[transaction.steps] where !step.isWrite && !step.list.isEmpty {
        let best = longest[Int(step.key)].map { reads[$0].step.list.count } ?? 0
        if step.list.count > best { longest[Int(step.key)] = reads.count }
        reads.append(Read(transaction: number, step: step))
      }
    }
    // For each key, the index of the first list element that an aborted transaction appended. Only
    // the elements before that index can be trusted.
    var sound = [Int](repeating: .max, count: history.keys.count)
    for key in longest.indices {
      if let index = longest[key] { sound[key] = addOrder(reads[index]) }
    }
    for read in reads {
      let model = reads[longest[Int(read.step.key)]!]
      let list = history.list(read.step)
      let fits = history.list(model.step).prefix(list.count) == list
      if !fits {
        find(.incompatibleOrder, [read.transaction, model.transaction]) {
          "T1 \($0.read(read.step)), but T2 \($0.read(model.step))"
        }
      }
      if !fits || list.count > sound[Int(read.step.key)] { checkElements(read) }
    }
  }

  /// Derives the key's version order from the list that `read` returned, with one version per
  /// element. Returns the number of elements before the first one that an aborted transaction
  /// appended. Returns `.max` if there is no such element.
  private mutating func addOrder(_ read: Read) -> Int {
    var sound = Int.max
    var aborted: Int32?
    for (index, value) in history.list(read.step).enumerated() {
      guard let write = write(read.step.key, value) else {
        find(.garbageRead, [read.transaction]) {
          "T1 \($0.read(read.step)), but no transaction appended \($0.history.names.text(value))"
        }
        continue
      }
      guard write.version < 0 else {
        find(.duplicateElements, [read.transaction]) {
          "T1 \($0.read(read.step)), which contains \($0.history.names.text(value)) twice"
        }
        continue
      }
      addVersion(read.step.key, value)
      if outcome(write.transaction) == .aborted {
        sound = min(sound, index)
        aborted = write.transaction
      } else if let loser = aborted, outcome(write.transaction) == .committed {
        find(.dirtyUpdate, [Int(loser), Int(write.transaction)]) {
          "T2 appended \($0.history.names.text(value)) to \($0.key(read.step.key)) "
            + "after an append by T1, which was aborted"
        }
        aborted = nil
      }
    }
    return sound
  }

  private mutating func checkElements(_ read: Read) {
    for value in history.list(read.step) {
      guard let write = write(read.step.key, value) else { continue }
      if outcome(write.transaction) == .aborted {
        find(.g1a, [read.transaction, Int(write.transaction)]) {
          "T1 \($0.read(read.step)), but \($0.history.names.text(value)) was appended by T2, "
            + "which was aborted"
        }
        return
      }
    }
  }

  /// Adds the dependencies between transactions that appended to the same list. An append that no
  /// read saw must come after all the appends that were seen.
  mutating func linkLists() {
    var followers = writersByKey { self.write($0.key, $0.value)!.version < 0 }
    successors = Array(repeating: [], count: versions.count)
    for index in versions.indices.reversed() {
      let version = versions[index]
      let key = Int(version.key)
      successors[index] = followers[key]
      guard version.writer >= 0 else { continue }
      for next in followers[key] {
        graph.link(
          .init(
            from: version.writer, to: next.transaction, kind: .ww, key: version.key,
            before: version.value, after: next.value))
      }
      followers[key] = [.init(transaction: version.writer, value: version.value)]
    }
    linkReads()
  }
}
