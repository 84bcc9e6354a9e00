/// Maglev hashing (Eisenbud et al., NSDI 2016). The nodes take turns filling a table of 65537
/// entries (a prime), each following its own permutation `(offset + j * skip) mod 65537`. In each
/// turn, a node takes as many entries as its weight. `offset` is the first eight bytes of the SHA-1
/// of the node's name, mod 65537. `skip` is the next eight bytes mod 65536, plus 1.
///
/// A key's entry is its ring token modulo the table size, and its replicas are the next distinct
/// nodes in the table. When nodes are added or removed, a few keys also move between the remaining
/// nodes.
struct MaglevPlacement: PlacementTable {
  static let size = 65_537
  private let table: ContiguousArray<UInt16>
  private let nodeCount: Int

  init(_ nodes: [PlacementNode]) {
    let none = UInt16.max
    var table = ContiguousArray(repeating: none, count: Self.size)
    var walks = nodes.map { Walk(name: $0.name) }
    var filled = 0
    while filled < Self.size {
      for node in nodes.indices {
        for _ in 0..<min(nodes[node].weight, Self.size - filled) {
          while table[walks[node].index] != none { walks[node].advance() }
          table[walks[node].index] = UInt16(node)
          filled += 1
        }
      }
    }
    self.table = table
    nodeCount = nodes.count
  }

  /// Iterates over the entries of the Maglev table in the order in which one node prefers them.
  private struct Walk {
    private(set) var index: Int
    private let skip: Int

    init(name: String) {
      let digest = RingToken.sha1(name)
      func word(_ bytes: ArraySlice<UInt8>) -> UInt64 {
        bytes.reduce(0) { $0 << 8 | UInt64($1) }
      }
      index = Int(word(digest[0..<8]) % UInt64(MaglevPlacement.size))
      skip = Int(word(digest[8..<16]) % UInt64(MaglevPlacement.size - 1)) + 1
    }

    mutating func advance() { index = (index + skip) % MaglevPlacement.size }
  }

  var shares: [Double] {
    var shares = Array(repeating: 0.0, count: nodeCount)
    for node in table { shares[Int(node)] += 1 }
    return shares.map { $0 / Double(Self.size) }
  }

  func appendOwners(of key: KeyBytes, _ count: Int, to list: inout [Int]) {
    var index = Int(RingToken.token(of: key) % UInt64(Self.size))
    var seen = NodeSet()
    for _ in 0..<Self.size {
      let node = table[index]
      if seen.insert(NodeID(node)) { list.append(Int(node)) }
      if list.count == count { return }
      index = index + 1 == Self.size ? 0 : index + 1
    }
    // Finally, append any nodes that have no entry in the Maglev table. Such nodes exist only in a
    // cluster with thousands of heavily weighted nodes.
    for node in 0..<nodeCount where list.count < count && !seen.contains(NodeID(UInt16(node))) {
      list.append(node)
    }
  }
}
