/// Splits the sorted key names into ranges, and gives one range to each node, in node order. Names
/// are compared byte by byte, which for UTF-8 is code point order. A range is replicated to the
/// nodes that own the following ranges.
///
/// If the caller supplies keys, each node gets a share of the distinct keys in proportion to its
/// weight. Otherwise, the ranges evenly divide all possible values of a name's first eight bytes.
/// Real key names are spread very unevenly over those values, which is why range-partitioned stores
/// split their ranges as they grow.
struct RangePlacement: PlacementTable {
  /// The lowest key of each node's range. The first node has no entry, because its range has no
  /// lower bound.
  private let bounds: [[UInt8]]
  let shares: [Double]

  init(_ nodes: [PlacementNode]) {
    let total = nodes.reduce(0) { $0 + $1.weight }
    var bounds: [[UInt8]] = []
    var sum = 0
    for node in nodes.dropLast() {
      sum += node.weight
      let bound = (UInt128(sum) << 64) / UInt128(total)
      var bytes = (0..<8).map { UInt8(truncatingIfNeeded: bound >> (56 - 8 * $0)) }
      // Trailing zero bytes are redundant, because comparisons treat a shorter key as if it were
      // padded with zeros.
      while bytes.last == 0 { bytes.removeLast() }
      bounds.append(bytes)
    }
    self.bounds = bounds
    shares = nodes.map { Double($0.weight) / Double(total) }
  }

  /// Divides the given keys among the nodes. `keys` must not be empty.
  init(_ nodes: [PlacementNode], keys: KeyInterner) {
    precondition(keys.count > 0)
    let sorted = (0..<UInt32(keys.count)).sorted { keys.isOrdered($0, before: $1) }
    let total = nodes.reduce(0) { $0 + $1.weight }
    var boundaries = [0]
    var sum = 0
    for node in nodes {
      sum += node.weight
      boundaries.append(sorted.count * sum / total)
    }
    bounds = boundaries.dropFirst().dropLast().map { keys.withBytes(of: sorted[$0]) { Array($0) } }
    shares = nodes.indices.map {
      Double(boundaries[$0 + 1] - boundaries[$0]) / Double(sorted.count)
    }
  }

  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int]) {
    let owner = bounds.partitioningIndex { bound in
      bound.withUnsafeBytes { ByteOrder.isOrdered(key, before: $0) }
    }
    for rank in 0..<count { list.append((owner + rank) % (bounds.count + 1)) }
  }
}

enum ByteOrder {
  /// Whether the first text comes before the other, byte by byte.
  @inline(__always)
  static func isOrdered(_ one: KeyBytes, before other: KeyBytes) -> Bool {
    let shared = min(one.count, other.count)
    for index in 0..<shared where one[index] != other[index] { return one[index] < other[index] }
    return one.count < other.count
  }
}

extension KeyInterner {
  /// Whether the first text comes before the other, byte by byte.
  func isOrdered(_ one: UInt32, before other: UInt32) -> Bool {
    withBytes(of: one) { first in
      withBytes(of: other) { ByteOrder.isOrdered(first, before: $0) }
    }
  }
}
