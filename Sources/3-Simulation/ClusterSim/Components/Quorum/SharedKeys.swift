/// The keys that each pair of replicas has in common. The lists are derived from the key placement,
/// and rebuilt when the placement changes.
///
/// Every list is sorted by key hash, so that the keys of one Merkle tree leaf are adjacent.
struct SharedKeys {
  /// The inputs that determine which keys the nodes share.
  struct Basis: Equatable {
    var members: [NodeID]
    var replicationFactor: Int
    var keys: Int
    /// The revision number of the key placement, which increases whenever the placement changes.
    var revision = 0
  }
  let basis: Basis
  private let replicationFactor: Int
  /// The replicas of all keys as one flat array, with `replicationFactor` consecutive elements per
  /// key.
  private var replicas: ContiguousArray<UInt16> = []
  /// For each node, the keys that it is a replica of.
  private var keysOfNode: ContiguousArray<ContiguousArray<UInt32>> = []
  /// For each node, the nodes that share a key with it, in ascending order.
  private var peers: ContiguousArray<ContiguousArray<NodeID>> = []

  /// - Parameters:
  ///   - hashes: The hash of each key.
  ///   - replicasOf: Returns a key's replicas. Every key must have the same number of them.
  init(basis: Basis, hashes: ContiguousArray<UInt64>, replicasOf: (UInt32) -> [NodeID]) {
    self.basis = basis
    replicationFactor = min(basis.replicationFactor, basis.members.count)
    let nodes = (basis.members.map(\.index).max() ?? -1) + 1
    keysOfNode = ContiguousArray(repeating: [], count: nodes)
    var shares = ContiguousArray(repeating: NodeSet(), count: nodes)
    replicas.reserveCapacity(hashes.count * replicationFactor)
    for key in 0..<UInt32(hashes.count) {
      let list = replicasOf(key)
      precondition(
        list.count == replicationFactor,
        "a key has \(list.count) replicas, but the replication factor is \(replicationFactor)")
      for replica in list { replicas.append(replica.rawValue) }
    }
    let inOrder = (0..<UInt32(hashes.count)).sorted {
      (hashes[Int($0)], $0) < (hashes[Int($1)], $1)
    }
    for key in inOrder {
      let list = replicas(of: key)
      for replica in list {
        keysOfNode[Int(replica)].append(key)
        for other in list where other != replica { shares[Int(replica)].insert(NodeID(other)) }
      }
    }
    peers = ContiguousArray(shares.map { ContiguousArray($0) })
  }

  /// The nodes that are replicas of at least one of the same keys as `node`.
  func peers(of node: NodeID) -> ContiguousArray<NodeID> {
    node.index < peers.count ? peers[node.index] : []
  }

  /// The keys that both nodes are replicas of, in hash order.
  func keys(of node: NodeID, and other: NodeID) -> ContiguousArray<UInt32> {
    guard node.index < keysOfNode.count else { return [] }
    return keysOfNode[node.index].filter { replicas(of: $0).contains(other.rawValue) }
  }

  @inline(__always)
  private func replicas(of key: UInt32) -> ContiguousArray<UInt16>.SubSequence {
    replicas[Int(key) * replicationFactor..<(Int(key) + 1) * replicationFactor]
  }
}
