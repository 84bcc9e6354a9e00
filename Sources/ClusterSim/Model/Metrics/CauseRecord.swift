/// Counts the causes of failed requests and stale reads, by time interval and location. An interval
/// with no failed requests or stale reads uses no memory.
struct CauseRecord: Equatable, Sendable {
  private struct Entry: Equatable, Sendable {
    let cause: Cause
    let slice: Int32
    let location: UInt8
    var count: UInt16
  }

  /// The recorded causes, ordered by time slice.
  private var entries: ContiguousArray<Entry> = []
  private var totals: [Cause: Int] = [:]

  mutating func count(_ cause: Cause, location: UInt8, slice: Int) {
    totals[cause, default: 0] += 1
    for index in entries.indices.reversed() {
      guard entries[index].slice == slice else { break }
      if entries[index].cause == cause, entries[index].location == location,
        entries[index].count < .max
      {
        entries[index].count += 1
        return
      }
    }
    // Expired entries are dropped in batches, because each removal shifts all the remaining
    // entries.
    if let first = entries.first, Int(first.slice) < slice - OutcomeRecord.capacity * 5 / 4 {
      entries.removeAll { Int($0.slice) <= slice - OutcomeRecord.capacity }
    }
    entries.append(Entry(cause: cause, slice: Int32(clamping: slice), location: location, count: 1))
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
