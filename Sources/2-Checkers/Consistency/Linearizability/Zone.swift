/// The time span of a block of operations. A block consists of a write and the reads that returned
/// its value. These operations must be adjacent in every valid order.
struct Zone: Sendable {
  /// The earliest completion of any operation in the zone, as an event index in the history. A zone
  /// consists of one write and the reads of its value.
  var firstEnd: Int
  /// The latest invocation of any operation in the zone, as an event index in the history. A zone
  /// consists of one write and the reads of its value.
  var lastStart: Int

  mutating func add(_ other: Zone) {
    firstEnd = min(firstEnd, other.firstEnd)
    lastStart = max(lastStart, other.lastStart)
  }

  /// Whether two blocks of operations contradict each other, because each would have to come before
  /// the other. A block must come first if one of its operations ended before an operation in the
  /// other block began.
  @inline(__always)
  func contradicts(_ other: Zone) -> Bool {
    firstEnd < other.lastStart && other.firstEnd < lastStart
  }
}

extension [Zone] {
  /// Whether the array contains two contradictory zones, each of which would have to come before
  /// the other. Takes O(n log n) time.
  var hasContradiction: Bool {
    let zones = sorted { $0.firstEnd < $1.firstEnd }
    // `latest[i]` is the largest `lastStart` in `zones[0...i]`.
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
