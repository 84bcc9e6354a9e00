/// Checks a register for linearizability in O(n log n), provided that no value is written twice.
///
/// Each value then has one write. That write and the reads of its value form a block, which must be
/// contiguous in any valid order. A valid order exists unless two blocks must each come before the
/// other (Gibbons and Korach, Testing Shared Memories, SIAM J. Comput. 1997). A compare-and-set
/// links two blocks: that of the value it found, followed by that of the value it set.
struct ZoneCheck {
  private let operations: [HistoryOperation]
  private let parts: [SearchOperation?]
  private let initial: ValueTable.ID
  /// For each value, the index of the operation that set it; -1 for the initial value.
  private var writers: [ValueTable.ID: Int]

  /// Returns nil if this fast check can't handle the history. That is the case if the history
  /// writes the same value twice, has an append, or has a failed compare-and-set that constrains
  /// the register's value.
  init?(
    _ operations: [HistoryOperation], _ parts: [SearchOperation?], initial: ValueTable.ID
  ) {
    self.operations = operations
    self.parts = parts
    self.initial = initial
    writers = [initial: -1]
    for (index, part) in parts.enumerated() {
      guard let part, part.kind != .read else { continue }
      if part.kind == .avoid || part.kind == .append
        || writers.updateValue(index, forKey: part.value) != nil
      {
        return nil
      }
    }
  }

  /// Whether the history is linearizable up to `event`, considering the operations that had
  /// completed by then.
  func explains(until event: Int32 = HistoryOperation.never) -> Bool {
    var reads: [ValueTable.ID: Zone] = [:]
    var swaps: [ValueTable.ID: Int] = [:]
    var writes: [Int] = []
    // Collect the operations that certainly happened. Start with the completed operations, and then
    // add the writes whose value some operation observed.
    var happened = parts.indices.filter {
      parts[$0]?.isRequired == true && operations[$0].complete <= event
    }
    var isKnown = [Bool](repeating: false, count: parts.count)
    for index in happened { isKnown[index] = true }
    while let index = happened.popLast() {
      let part = parts[index]!
      let found: ValueTable.ID
      switch part.kind {
      case .write, .avoid, .append:
        writes.append(index)
        continue
      case .read:
        found = part.value
        reads[found, default: zone(index)].add(zone(index))
      case .cas:
        found = part.from
        // Each value is written only once, so at most one successful compare-and-set can replace a
        // given value. If two did, the history is not linearizable.
        if swaps.updateValue(index, forKey: found) != nil { return false }
      }
      guard let writer = writers[found] else { return false }
      if writer >= 0, !isKnown[writer] {
        isKnown[writer] = true
        happened.append(writer)
      }
    }
    guard let blocks = blocks(writes, reads, swaps) else { return false }
    return !blocks.hasContradiction
  }

  private func zone(_ index: Int) -> Zone {
    Zone(
      firstEnd: Int(operations[index].complete), lastStart: Int(operations[index].invoke))
  }

  /// Groups the operations into blocks. A block is a write together with the reads of its value,
  /// and the initial value gets a block too. Returns nil if a block has no valid order, for example
  /// because a read ended before its write began.
  private func blocks(
    _ writes: [Int], _ reads: [ValueTable.ID: Zone], _ swaps: [ValueTable.ID: Int]
  ) -> [Zone]? {
    var blocks: [Zone] = []
    var swapsLeft = swaps.count
    for first in [-1] + writes {
      var block = first < 0 ? Zone(firstEnd: -1, lastStart: -1) : zone(first)
      var value = first < 0 ? initial : parts[first]!.value
      while true {
        if let found = reads[value] {
          if found.firstEnd < block.lastStart { return nil }
          block.add(found)
        }
        guard let swap = swaps[value] else { break }
        if zone(swap).firstEnd < block.lastStart { return nil }
        block.add(zone(swap))
        value = parts[swap]!.value
        swapsLeft -= 1
      }
      blocks.append(block)
    }
    // Any compare-and-set operations that are left over form a cycle: each expects a value that
    // another one wrote.
    return swapsLeft == 0 ? blocks : nil
  }

  /// Returns the index of the first operation whose completion makes the history non-linearizable.
  /// Call this only if the history has a violation.
  func failure() -> Int {
    let ended = parts.indices.filter { parts[$0]?.isRequired == true }
      .sorted { operations[$0].complete < operations[$1].complete }
    var (low, high) = (0, ended.count - 1)
    while low < high {
      let middle = (low + high) / 2
      if explains(until: operations[ended[middle]].complete) {
        low = middle + 1
      } else {
        high = middle
      }
    }
    return ended[low]
  }
}
