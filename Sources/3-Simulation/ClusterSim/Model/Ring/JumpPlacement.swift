/// Jump consistent hash (Lamping and Veach, arXiv 1406.2294). It maps a key's ring token to a
/// bucket, and each node has one bucket per unit of weight. A bucket added at the end takes its
/// share of the keys, and no other keys move. Removing a node from the middle renumbers all later
/// buckets.
///
/// Further replicas are chosen by rehashing the token with SplitMix64 and skipping nodes that are
/// already chosen. Each rehashed token is mapped in the same way, so replicas too move only to a
/// newly added bucket. If 64 attempts per replica find too few nodes, the rest are taken in list
/// order.
struct JumpPlacement: PlacementTable {
  let slots: WeightedSlots

  init(_ nodes: [PlacementNode]) { slots = WeightedSlots(nodes) }

  var shares: [Double] { slots.shares }

  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int]) {
    let token = RingToken.token(of: key)
    list.append(slots.nodes[Self.bucket(token, of: slots.nodes.count)])
    var stream = SplitMix64(seed: token)
    var attempts = 0
    while list.count < count && attempts < 64 * count {
      attempts += 1
      let node = slots.nodes[Self.bucket(stream.next(), of: slots.nodes.count)]
      if !list.contains(node) { list.append(node) }
    }
    var next = list[0]
    while list.count < count {
      next = (next + 1) % slots.nodeCount
      if !list.contains(next) { list.append(next) }
    }
  }

  /// Returns a key's bucket in 0..<count. `count` must be positive.
  static func bucket(_ key: UInt64, of count: Int) -> Int {
    var key = key
    var bucket = -1
    var next = 0
    while next < count {
      bucket = next
      key = key &* 2_862_933_555_777_941_757 &+ 1
      next = Int(Double(bucket + 1) * (0x1p31 / Double((key >> 33) + 1)))
    }
    return bucket
  }
}
