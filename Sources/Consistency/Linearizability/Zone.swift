/// The time span of a block of operations. A block consists of a write and the reads that returned
/// its value. These operations must be adjacent in every valid order.
struct Zone: Sendable {
  /// The position in the history of the earliest completion among the write and its reads.
  var firstEnd: Int
  /// The position in the history of the latest invocation among the write and its reads.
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
  /// Whether any two of these blocks of operations would each have to come before the other. Takes
  /// O(n log n) time.
  var hasContradiction: Bool {
    let zones = sorted { $0.firstEnd < $1.firstEnd }
    // Element `i` is the latest start among the time spans (zones) at indices 0 through `i`.
    var latest: [Int] = []
    for zone in zones {
      // Use binary search to find the zones that could contradict this one. Their `firstEnd` must
      // be earlier than both this zone's `firstEnd` and its `lastStart`.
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
