/// Places a key by its hash (the same token as on the ring) modulo the number of buckets. Each node
/// has one bucket per unit of weight, and the replicas are the next distinct nodes in order. Adding
/// or removing a node moves almost every key.
struct ModuloPlacement: PlacementTable {
  let slots: WeightedSlots
  /// The hash function for keys, or nil to use each key's ring token as its hash. With a hash
  /// function, keys go to the same nodes as in twemproxy's `modula` distribution.
  let hash: KeyHash?

  init(_ nodes: [PlacementNode], hash: KeyHash? = nil) {
    slots = WeightedSlots(nodes)
    self.hash = hash
  }

  var shares: [Double] { slots.shares }

  @inline(__always)
  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int]) {
    let number = hash.map { UInt64($0.value(of: key)) } ?? RingToken.token(of: key)
    let slot = number % UInt64(slots.nodes.count)
    let first = slots.nodes[Int(slot)]
    for rank in 0..<count { list.append((first + rank) % slots.nodeCount) }
  }
}
