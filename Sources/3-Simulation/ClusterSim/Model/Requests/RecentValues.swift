/// A bounded set of the most recently written values, each with an optional time.
struct RecentValues: Sendable {
  private static var limit: Int { 1 << 16 }
  private var held: [UInt64: Int64] = [:]
  /// A ring buffer of the values in insertion order.
  private var order: ContiguousArray<UInt64> = []
  private var oldest = 0

  /// A value that is already in the set keeps its time.
  mutating func insert(_ value: UInt64, at time: Int64 = 0) {
    guard held[value] == nil else { return }
    held[value] = time
    if order.count < Self.limit {
      order.append(value)
      return
    }
    held[order[oldest]] = nil
    order[oldest] = value
    oldest = (oldest + 1) % Self.limit
  }

  var isEmpty: Bool { held.isEmpty }

  func contains(_ value: UInt64) -> Bool { time(of: value) != nil }

  func time(of value: UInt64) -> Int64? { held.isEmpty ? nil : held[value] }
}
