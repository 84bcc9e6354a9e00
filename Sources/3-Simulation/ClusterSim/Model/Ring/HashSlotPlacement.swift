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

  /// The slots of `old` after `redis-cli --cluster rebalance`, which moves only each node's surplus.
  /// The node with the most to give gives its lowest slots to the node that lacks the most.
  init(_ nodes: [PlacementNode], rebalancing old: Self, of oldNodes: [PlacementNode]) {
    let indices = Dictionary(uniqueKeysWithValues: nodes.enumerated().map { ($1.name, $0) })
    // The nodes that leave are numbered after all others.
    let renumbered = oldNodes.enumerated().map { indices[$1.name] ?? nodes.count + $0 }
    var slots = Array(repeating: [Int](), count: nodes.count + oldNodes.count)
    for (slot, owner) in old.owners.enumerated() { slots[renumbered[Int(owner)]].append(slot) }
    let weight = nodes.reduce(0) { $0 + $1.weight }
    var wanted = nodes.map { Self.slotCount * $0.weight / weight }
    // The slots that rounding leaves over go in turn to the nodes that have no surplus.
    let takers = nodes.indices.filter { slots[$0].count <= wanted[$0] }
    for turn in 0..<Self.slotCount - wanted.reduce(0, +) {
      wanted[takers[turn % takers.count]] += 1
    }
    let surplus = slots.indices.map { slots[$0].count - ($0 < nodes.count ? wanted[$0] : 0) }
    let order = slots.indices.sorted { (surplus[$0], $0) < (surplus[$1], $1) }
    let given = order.reversed().flatMap { slots[$0].prefix(max(0, surplus[$0])) }
    let receivers = order.flatMap { repeatElement($0, count: max(0, -surplus[$0])) }
    var owners = old.owners.map { UInt16(renumbered[Int($0)]) }
    for (slot, receiver) in zip(given, receivers) { owners[slot] = UInt16(receiver) }
    (hash, self.owners) = (old.hash, owners)
    shares = wanted.map { Double($0) / Double(Self.slotCount) }
  }

  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int]) {
    let first = Int(owners[Int(hash.value(of: key)) % Self.slotCount])
    for rank in 0..<count { list.append((first + rank) % shares.count) }
  }
}
