/// Counts the causes of failed requests, stalled requests and stale reads, by time interval and
/// location. An interval with none of them uses no memory.
struct CauseRecord: Equatable, Sendable {
  private struct Entry: Equatable, Sendable {
    let cause: Cause
    let slice: Int32
    let location: UInt8
    var count: Int32
  }

  /// The recorded causes, ordered by time slice.
  private var entries: ContiguousArray<Entry> = []
  private var totals: [Cause: Int] = [:]

  /// Adds `change` to a cause's count. A slice outside `kept` counts only toward the totals.
  mutating func count(_ cause: Cause, _ change: Int, location: UInt8, slice: Int, kept: Range<Int>)
  {
    totals[cause, default: 0] += change
    guard kept.contains(slice) else { return }
    // Expired entries are dropped in batches, because each removal shifts all the remaining
    // entries.
    if let first = entries.first, Int(first.slice) < kept.lowerBound - OutcomeRecord.capacity / 4 {
      entries.removeAll { Int($0.slice) < kept.lowerBound }
    }
    let end = entries.partitioningIndex { $0.slice > slice }
    for index in (0..<end).reversed() {
      guard entries[index].slice == slice else { break }
      if entries[index].cause == cause, entries[index].location == location {
        entries[index].count += Int32(change)
        return
      }
    }
    entries.insert(
      Entry(cause: cause, slice: Int32(clamping: slice), location: location, count: Int32(change)),
      at: end)
  }

  func causes(in slices: Range<Int>, of location: Int?) -> [CauseCount] {
    var counts: [Cause: Int] = [:]
    for entry in entries.reversed() {
      guard entry.slice >= slices.lowerBound else { break }
      if entry.slice < slices.upperBound, location == nil || Int(entry.location) == location {
        counts[entry.cause, default: 0] += Int(entry.count)
      }
    }
    return CauseCount.ranked(counts)
  }

  var total: [CauseCount] { CauseCount.ranked(totals) }
}
