@_exported import Containers

/// A table of values under handles. The slabs differ only in how they store the values.
protocol HandleTable {
  associatedtype Element
  func visit(_ body: (_ handle: UInt64, _ element: Element) -> Void)
}

extension HandleTable {
  /// The handles of the values that match, in slot order.
  func handles(where matches: (Element) -> Bool) -> [UInt64] {
    var found: [UInt64] = []
    visit { if matches($1) { found.append($0) } }
    return found
  }

  func contains(where matches: (Element) -> Bool) -> Bool {
    var isFound = false
    visit { if matches($1) { isFound = true } }
    return isFound
  }
}

extension Slab: HandleTable {}
extension PayloadSlab: HandleTable {}
extension ExclusiveSlab: HandleTable {}

extension RandomAccessCollection where Index == Int {
  /// Finds the first element that matches by binary search, or returns `endIndex`. The elements
  /// that match must follow all that don't.
  @inline(__always)
  func partitioningIndex(where matches: (Element) -> Bool) -> Int {
    var (low, high) = (startIndex, endIndex)
    while low < high {
      let middle = (low + high) / 2
      if matches(self[middle]) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}

extension ContiguousArray {
  /// Makes `index` valid by appending `filler`. An array that grows at least doubles.
  @inline(__always)
  mutating func grow(toInclude index: Int, with filler: Element) {
    guard index >= count else { return }
    append(contentsOf: repeatElement(filler, count: Swift.max(index + 1, 2 * count) - count))
  }
}
