/// Places keys with `HashRing`, the same consistent hashing that the simulated cluster uses.
struct RingPlacement: PlacementTable {
  let ring: HashRing

  init(_ nodes: [PlacementNode], virtualNodes: Int) {
    let members = nodes.indices.map {
      HashRing.Member(
        node: NodeID(UInt16($0)), name: nodes[$0].name,
        virtualNodes: nodes[$0].weight * virtualNodes)
    }
    ring = HashRing(members)
  }

  var shares: [Double] { ring.members.map { ring.share(of: $0.node) } }

  func replicaShares(count: Int) -> [Double] {
    guard count < ring.members.count else { return ring.members.map { _ in 1 } }
    var shares = ring.members.map { _ in 0.0 }
    for index in ring.tokens.indices {
      let arc = Double(ring.arc(at: index)) * 0x1p-64
      var left = count
      ring.walk(from: index) { node in
        shares[node.index] += arc
        left -= 1
        return left > 0
      }
    }
    return shares
  }

  @inline(__always)
  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int]) {
    let index = ring.index(of: RingToken.token(of: key))
    if count <= ring.depth {
      for rank in 0..<count { list.append(ring.replica(at: index, rank: rank).index) }
      return
    }
    ring.walk(from: index) { node in
      list.append(node.index)
      return list.count < count
    }
  }
}
