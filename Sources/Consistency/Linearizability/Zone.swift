/// The time span of a block of operations. A block consists of a write and the reads that returned
/// its value. These operations must be adjacent in every valid order.
struct Zone: Sendable {
  /// The event at which the block's first operation ended.
  var firstEnd: Int
  /// The event at which the block's last operation began.
  var lastStart: Int

  mutating func add(_ other: Zone) {
    firstEnd = min(firstEnd, other.firstEnd)
    lastStart = max(lastStart, other.lastStart)
  }

  /// Whether two blocks of operations contradict each other. They do if each has an operation that
  /// ended before an operation of the other began, so that each block would have to come first.
  @inline(__always)
  func contradicts(_ other: Zone) -> Bool {
    firstEnd < other.lastStart && other.firstEnd < lastStart
  }
}

extension [Zone] {
  /// Whether any two zones contradict each other, in O(n log n).
  var hasContradiction: Bool {
    let zones = sorted { $0.firstEnd < $1.firstEnd }
    // Element `i` is the latest start among the time spans (zones) at indices 0 through `i`.
    var latest: [Int] = []
    for zone in zones {
      // Find the blocks that could contradict this block of operations. A candidate's `firstEnd`
      // must be earlier than both this block's `firstEnd` and its `lastStart`.
      let limit = Swift.min(zone.firstEnd, zone.lastStart)
      var (low, high) = (0, latest.count)
      while low < high {
        let middle = (low + high) / 2
        if zones[middle].firstEnd < limit { low = middle + 1 } else { high = middle }
      }
      if low > 0, latest[low - 1] > zone.firstEnd { return true }
      latest.append(Swift.max(latest.last ?? -1, zone.lastStart))
    }
    return false
  }
}
