/// Divides the key names into sorted ranges, each owned by one node. Ranges can be split while the
/// cluster runs, like Bigtable's tablets (OSDI 2006 section 5) and HBase's regions. Names are
/// compared byte by byte.
///
/// A range is stored on its owner and replicated to the owners of the following ranges. If that
/// yields too few replicas, nodes that own no range are added, in the order in which they joined.
struct KeyRanges: Equatable, Sendable {
  /// The key name at which each range begins. The first range begins before every name.
  private(set) var starts: [String]
  /// The node that owns each key range.
  private(set) var owners: [UInt16]
  /// The cluster's nodes, in the order in which they were added.
  private(set) var members: [UInt16]
  /// Whether the ranges are still as `divided` created them, with one per node and no splits since.
  private(set) var isDivided: Bool

  /// Divides the key names into one range per node, in proportion to the nodes' weights.
  static func divided(
    _ names: ContiguousArray<String>, over nodes: [(node: UInt16, weight: Int)]
  ) -> KeyRanges {
    let sorted = names.sorted(by: Self.isOrdered)
    let total = nodes.reduce(0) { $0 + $1.weight }
    var ranges = KeyRanges(
      starts: [], owners: nodes.map(\.node), members: nodes.map(\.node), isDivided: true)
    var sum = 0
    for node in nodes {
      let boundary = sorted.count * sum / total
      ranges.starts.append(
        sum == 0 ? "" : boundary < sorted.count ? sorted[boundary] : "\u{10FFFF}")
      sum += node.weight
    }
    return ranges
  }

  /// Returns the ranges of a new table: a single range that holds every key and belongs to the
  /// first node.
  static func one(over nodes: [UInt16]) -> KeyRanges {
    KeyRanges(starts: [""], owners: [nodes[0]], members: nodes, isDivided: false)
  }

  /// Returns the index of the range that contains a key name.
  func range(of name: String) -> Int {
    starts.dropFirst().partitioningIndex { Self.isOrdered(name, $0) } - 1
  }

  /// Returns the first `count` distinct nodes for a key name, starting with its owner.
  func list(for name: String, count: Int) -> [UInt16] {
    var list: [UInt16] = []
    let first = range(of: name)
    for step in owners.indices where list.count < count {
      let owner = owners[(first + step) % owners.count]
      if !list.contains(owner) { list.append(owner) }
    }
    for node in members where list.count < count && !list.contains(node) { list.append(node) }
    return list
  }

  /// Returns the ranges with a member added. The new member owns no range until a split gives it
  /// one.
  func adding(_ node: UInt16) -> KeyRanges {
    var ranges = self
    ranges.members.append(node)
    return ranges
  }

  /// Returns the ranges with a member removed. The next member in the list takes over the removed
  /// member's ranges.
  func removing(_ node: UInt16) -> KeyRanges {
    var ranges = self
    guard let index = members.firstIndex(of: node) else { return self }
    ranges.members.remove(at: index)
    guard !ranges.members.isEmpty else { return ranges }
    let successor = ranges.members[index % ranges.members.count]
    ranges.owners = owners.map { $0 == node ? successor : $0 }
    return ranges
  }

  /// Splits the range with the most keys at its median key, and gives the upper half to the member
  /// that owns the fewest keys. Returns nil if no range has more than `limit` keys, or if there is
  /// no other member.
  func splittingFullest(
    _ names: ContiguousArray<String>, limit: Int
  ) -> (ranges: KeyRanges, from: UInt16, to: UInt16, keys: Int)? {
    var held = [Int](repeating: 0, count: starts.count)
    let rangeIndices = names.map { range(of: $0) }
    for index in rangeIndices { held[index] += 1 }
    guard let fullest = held.indices.max(by: { (held[$0], $1) < (held[$1], $0) }),
      held[fullest] > max(1, limit)
    else { return nil }
    let owned = members.map { node in
      owners.indices.reduce(0) { $0 + (owners[$1] == node ? held[$1] : 0) }
    }
    let from = owners[fullest]
    let others = members.indices.filter { members[$0] != from }
    guard let emptiest = others.min(by: { (owned[$0], $0) < (owned[$1], $1) }) else { return nil }
    let sorted = names.indices.filter { rangeIndices[$0] == fullest }.map { names[$0] }
      .sorted(by: Self.isOrdered)
    var ranges = self
    ranges.isDivided = false
    ranges.starts.insert(sorted[sorted.count / 2], at: fullest + 1)
    ranges.owners.insert(members[emptiest], at: fullest + 1)
    return (ranges, from, members[emptiest], sorted.count - sorted.count / 2)
  }

  private static func isOrdered(_ one: String, _ other: String) -> Bool {
    one.utf8.lexicographicallyPrecedes(other.utf8)
  }
}
