/// Rendezvous hashing (Thaler and Ravishankar 1998). Each node gets a score for a key, and the key
/// is stored on the nodes with the highest scores. The score is `-weight / ln(u)` (Schindelhauer
/// and Schomaker 2005), where u is a hash of the key and the node, scaled to lie between 0 and 1.
///
/// The hash is `mix(mix(keyToken) ^ nodeToken)`. The tokens are the ring's SHA-1 tokens of the key
/// and of the node's name. `mix` is SplitMix64's increment followed by its finalizer. To get u,
/// take the hash's upper 53 bits, add 0.5 and divide by 2^53.
struct RendezvousPlacement: PlacementTable {
  private let tokens: [UInt64]
  private let weights: [Double]

  init(_ nodes: [PlacementNode]) {
    tokens = nodes.map { RingToken.token($0.name) }
    weights = nodes.map { Double($0.weight) }
  }

  var shares: [Double] {
    let total = weights.reduce(0, +)
    return weights.map { $0 / total }
  }

  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int]) {
    var mixer = SplitMix64(seed: RingToken.token(of: key))
    let mixed = mixer.next()
    withUnsafeTemporaryAllocation(of: Double.self, capacity: tokens.count) { distances in
      for node in tokens.indices { distances[node] = distance(mixed, node) }
      if count > 16 {
        list += tokens.indices.sorted { (distances[$0], $0) < (distances[$1], $1) }.prefix(count)
        return
      }
      for node in tokens.indices {
        let last = list.count - 1
        if list.count == count && distances[list[last]] <= distances[node] { continue }
        if list.count == count { list.removeLast() }
        var index = list.count
        while index > 0 && distances[list[index - 1]] > distances[node] { index -= 1 }
        list.insert(node, at: index)
      }
    }
  }

  /// Returns the reciprocal of a node's rendezvous hashing score, so that the lowest value wins.
  @inline(__always)
  private func distance(_ mixed: UInt64, _ node: Int) -> Double {
    var mixer = SplitMix64(seed: mixed ^ tokens[node])
    let unit = (Double(mixer.next() >> 11) + 0.5) * 0x1p-53
    return -PortableMath.log(unit) / weights[node]
  }
}
