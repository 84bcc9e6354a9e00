/// Divides 16,384 hash slots into one range for each node, in node order, as Redis Cluster does
/// when `redis-cli --cluster create` sets it up. The replicas are the next nodes in order.
struct HashSlotPlacement: PlacementTable {
  private static let slotCount = 16_384

  private let hash: KeyHash
  /// The node that owns each slot.
  private let owners: [UInt16]
  let shares: [Double]

  init(_ nodes: [PlacementNode], hash: KeyHash) {
    // redis-cli adds up the ranges in single precision, which decides on which side of a boundary
    // some slots fall.
    let slotsPerWeight = Float(Self.slotCount) / Float(nodes.reduce(0) { $0 + $1.weight })
    var (owners, shares, cursor) = ([UInt16](), [Double](), Float(0))
    for (index, node) in nodes.enumerated() {
      cursor += slotsPerWeight * Float(node.weight)
      let end = index == nodes.count - 1 ? Self.slotCount : Int((cursor - 1).rounded()) + 1
      let count = max(0, min(end, Self.slotCount) - owners.count)
      owners += repeatElement(UInt16(index), count: count)
      shares.append(Double(count) / Double(Self.slotCount))
    }
    (self.hash, self.owners, self.shares) = (hash, owners, shares)
  }

  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int]) {
    let first = Int(owners[Int(hash.value(of: key)) % Self.slotCount])
    for rank in 0..<count { list.append((first + rank) % shares.count) }
  }
}
