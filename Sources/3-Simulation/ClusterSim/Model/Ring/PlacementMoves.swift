/// Describes how keys move when one list of nodes is replaced by another. Nodes in the two lists
/// are matched by name.
public struct PlacementMoves: Sendable {
  /// `keys` counts the keys that were compared, and `moved` counts those whose owner changed.
  public private(set) var keys = 0
  public private(set) var moved = 0
  /// The number of keys that moved to a newly added node.
  public private(set) var toAddedNodes = 0
  /// The number of keys that moved off a removed node.
  public private(set) var fromRemovedNodes = 0
  /// The number of keys that moved between two nodes that were neither added nor removed.
  public private(set) var betweenExistingNodes = 0
  /// The part of `betweenExistingNodes` that moved to or from a node whose weight changed.
  public private(set) var withReweightedNodes = 0
  /// The total number of replicas after the change, summed over all keys. The copy on a key's owner
  /// counts as a replica.
  public private(set) var replicas = 0
  /// The number of replicas that the change places on a node that did not hold the key before.
  public private(set) var replicasMoved = 0

  /// For each node in the new node list, its index in the old list, or -1 if the node is new.
  private let before: [Int]
  /// For each node in the old node list, whether it is also in the new list.
  private let stays: [Bool]
  /// For each node in the old node list, whether the new list gives it another weight.
  private let isReweighted: [Bool]

  public init(from old: Placement, to new: Placement) {
    let oldIndices = Dictionary(
      uniqueKeysWithValues: old.nodes.enumerated().map { ($1.name, $0) })
    before = new.nodes.map { oldIndices[$0.name] ?? -1 }
    var stays = Array(repeating: false, count: old.nodes.count)
    var isReweighted = stays
    for (node, index) in zip(new.nodes, before) where index >= 0 {
      stays[index] = true
      isReweighted[index] = node.weight != old.nodes[index].weight
    }
    (self.stays, self.isReweighted) = (stays, isReweighted)
  }

  /// Adds one key to the counts, given the nodes that store it before and after the change.
  public mutating func record(_ old: [Int], _ new: [Int]) {
    keys += 1
    replicas += new.count
    for node in new where before[node] < 0 || !old.contains(before[node]) { replicasMoved += 1 }
    let owner = before[new[0]]
    guard owner != old[0] else { return }
    moved += 1
    if owner < 0 { toAddedNodes += 1 }
    if !stays[old[0]] { fromRemovedNodes += 1 }
    guard owner >= 0, stays[old[0]] else { return }
    betweenExistingNodes += 1
    if isReweighted[owner] || isReweighted[old[0]] { withReweightedNodes += 1 }
  }

  /// Returns the expected share of keys that change owner, from 0 to 1.
  ///
  /// `ring` and `ketama` give a key to the nearest node clockwise, and `rendezvous` gives it to the
  /// node with the highest score. With these schemes, a key keeps its owner if its best node among
  /// all old and new nodes belongs to both placements. The same is approximately true of `maglev`.
  /// `modulo`, `jump` and `range` each have their own calculation.
  public static func expectedShare(from old: Placement, to new: Placement) -> Double {
    let before = PlacementMoves(from: old, to: new).before
    switch new.scheme {
    case .ring, .ketama, .rendezvous, .maglev:
      // Changing a node's weight adds or removes some of its ring points and leaves the rest in
      // place. A key keeps its owner if its nearest point is unchanged, or if its old and new
      // nearest points belong to the same node.
      let (oldPoints, newPoints) = (old.relativePoints, new.relativePoints)
      let (oldTotal, newTotal) = (oldPoints.reduce(0, +), newPoints.reduce(0, +))
      var (common, same) = (0, 0.0)
      for (now, index) in zip(newPoints, before) where index >= 0 {
        let was = oldPoints[index]
        common += min(was, now)
        same += Double(min(was, now))
        if was > now { same += Double((was - now) * now) / Double(newTotal) }
        if now > was { same += Double((now - was) * was) / Double(oldTotal) }
      }
      return 1 - same / Double(oldTotal + newTotal - common)
    case .modulo:
      return 1 - sameByRemainder(WeightedSlots(old.nodes), WeightedSlots(new.nodes), before)
    case .jump:
      return 1 - sameByJump(WeightedSlots(old.nodes), WeightedSlots(new.nodes), before)
    case .range where new.hash != nil:
      // Hash slots are rebalanced, so a node only gains or only loses.
      return zip(new.shares, before).reduce(0) {
        $0 + max(0, $1.0 - ($1.1 < 0 ? 0 : old.shares[$1.1]))
      }
    case .range: return 1 - sameByOverlap(old.shares, new.shares, before)
    }
  }

  /// Returns the share of keys that keep their owner under modulo placement, where the owner
  /// depends on the key's hash modulo the bucket count. The pattern of old and new owners repeats,
  /// so it is enough to check hashes up to the least common multiple of the two bucket counts.
  private static func sameByRemainder(
    _ old: WeightedSlots, _ new: WeightedSlots, _ before: [Int]
  ) -> Double {
    var (one, two) = (old.nodes.count, new.nodes.count)
    while two != 0 { (one, two) = (two, one % two) }
    let period = old.nodes.count / one * new.nodes.count
    let steps = min(period, 4_000_000)
    var same = 0
    for step in 0..<steps
    where before[new.nodes[step % new.nodes.count]] == old.nodes[step % old.nodes.count] {
      same += 1
    }
    return Double(same) / Double(steps)
  }

  /// Returns the share of keys that keep their owner under jump hashing.
  ///
  /// When the number of buckets shrinks, the keys of each removed bucket are spread uniformly over
  /// the remaining buckets, and all other keys stay where they are. Growth is the same process in
  /// reverse.
  private static func sameByJump(
    _ old: WeightedSlots, _ new: WeightedSlots, _ before: [Int]
  ) -> Double {
    let small = min(old.nodes.count, new.nodes.count)
    let large = max(old.nodes.count, new.nodes.count)
    let same = (0..<small).count { before[new.nodes[$0]] == old.nodes[$0] }
    let shrinks = new.nodes.count == small
    var sum = Double(same)
    for bucket in small..<large {
      let alike = (0..<small).count {
        before[new.nodes[shrinks ? $0 : bucket]] == old.nodes[shrinks ? bucket : $0]
      }
      sum += Double(alike) / Double(small)
    }
    return sum / Double(large)
  }

  private static func sameByOverlap(
    _ old: [Double], _ new: [Double], _ before: [Int]
  ) -> Double {
    func starts(_ shares: [Double]) -> [Double] {
      shares.reduce(into: [0]) { $0.append($0.last! + $1) }
    }
    let (oldStarts, newStarts) = (starts(old), starts(new))
    return new.indices.filter { before[$0] >= 0 }.reduce(0) { sum, index in
      let low = max(newStarts[index], oldStarts[before[index]])
      let high = min(newStarts[index + 1], oldStarts[before[index] + 1])
      return sum + max(0, high - low)
    }
  }
}

extension Placement {
  /// The sum of all weights.
  public var weight: Int { nodes.reduce(0) { $0 + $1.weight } }

  /// Each node's number of points, in a unit that doesn't depend on the other nodes. ketama gives a
  /// node points by its share of the total weight, so one change can alter every node's points.
  fileprivate var relativePoints: [Int] {
    guard scheme == .ketama else { return nodes.map(\.weight) }
    let total = weight
    return nodes.map { KetamaPlacement.groups(weight: $0.weight, total: total, count: nodes.count) }
  }
}
