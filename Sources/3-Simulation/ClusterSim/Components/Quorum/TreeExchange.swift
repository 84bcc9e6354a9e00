/// One anti-entropy comparison of two replicas, which descends from the roots of their Merkle trees
/// to the keys that differ.
///
/// Only one message is in flight at a time, so a lost message ends the exchange. Each message
/// carries a step number, so that duplicates can be ignored. A restart of either node also ends the
/// exchange, because the trees are kept only in memory: `mine` on the initiator and `theirs` on its
/// partner.
struct TreeExchange {
  let initiator: NodeID
  let partner: NodeID
  let initiatorEpoch: UInt32
  /// The partner node's epoch at the time when it built its Merkle tree. The epoch changes when the
  /// node restarts.
  var partnerEpoch: UInt32?
  /// The keys that both nodes replicate, in hash order.
  let keys: ContiguousArray<UInt32>
  let mine: MerkleTree
  var theirs: MerkleTree?
  var step: UInt32 = 0
  /// The tree nodes whose hashes were most recently requested. They are all on the same level.
  var requested: ContiguousArray<UInt32> = [MerkleTree.root]
  /// The Merkle tree leaves that differ between the two nodes and whose keys have not been compared
  /// yet. They are stored in reverse order.
  var leaves: ContiguousArray<UInt32> = []
  /// The keys that are currently being compared, each with the version stored on the node that
  /// started the exchange.
  var listing: ContiguousArray<(key: UInt32, entry: Versioned)> = []
  /// The keys that the partner node has asked for, because the node that started the exchange has
  /// newer versions of them.
  var wanted: ContiguousArray<UInt32> = []
  /// The time at which the node that started the exchange last heard from the other node.
  var lastContact: Int64

  /// Compares the requested tree nodes and returns the children to request next. Leaves that
  /// differ are added to `leaves`.
  mutating func compare() -> ContiguousArray<UInt32> {
    guard let theirs else { preconditionFailure("the partner has not sent any hashes") }
    var children: ContiguousArray<UInt32> = []
    for node in requested.reversed() where mine[node] != theirs[node] {
      if mine.isLeaf(node) {
        leaves.append(node)
      } else {
        children.append(2 * node + 1)
        children.append(2 * node)
      }
    }
    children.reverse()
    return children
  }
}

/// Counts of what anti-entropy compared and sent, for one node or for the whole cluster.
public struct AntiEntropyMetrics: Sendable, Equatable {
  /// The number of exchanges started.
  public internal(set) var exchanges = 0
  /// The number of anti-entropy exchanges that ended immediately because the two Merkle roots were
  /// equal.
  public internal(set) var equal = 0
  /// Exchanges abandoned because the partner did not respond.
  public internal(set) var abandoned = 0
  /// The number of Merkle tree hashes that were compared with another replica's hashes.
  public internal(set) var comparisons = 0
  /// The number of Merkle tree leaves (ranges of key hashes) that differed between two replicas.
  public internal(set) var ranges = 0
  /// The number of keys that were compared individually because their Merkle tree leaves differed.
  public internal(set) var keysCompared = 0
  /// The number of values that anti-entropy sent to a replica with an older version.
  public internal(set) var keysSent = 0
  /// The total bytes that anti-entropy sent. The size model is 4 bytes per Merkle tree node index,
  /// 8 per hash and 10 per version. A key takes the length of its name, and a value takes
  /// `workload.value_size` bytes.
  public internal(set) var bytes = 0

  static func += (sum: inout AntiEntropyMetrics, part: AntiEntropyMetrics) {
    sum.exchanges += part.exchanges
    sum.equal += part.equal
    sum.abandoned += part.abandoned
    sum.comparisons += part.comparisons
    sum.ranges += part.ranges
    sum.keysCompared += part.keysCompared
    sum.keysSent += part.keysSent
    sum.bytes += part.bytes
  }
}
