/// A Merkle tree over a set of keys (Merkle 1988; Dynamo section 4.7). Each leaf covers the keys
/// whose hashes begin with the same `depth` bits, and each inner node covers its two children.
///
/// Nodes are numbered as in a heap: the root is 1, the children of `n` are `2n` and `2n + 1`, and
/// the leaves are 2^depth to 2^(depth+1) - 1. The order in which keys are added does not matter.
struct MerkleTree: Equatable {
  static let root: UInt32 = 1
  let depth: Int
  private var hashes: ContiguousArray<UInt64>

  /// Creates a tree that contains no keys.
  init(depth: Int) {
    precondition((1...20).contains(depth), "a tree of depth \(depth)")
    self.depth = depth
    hashes = ContiguousArray(repeating: 0, count: 2 << depth)
  }

  subscript(node: UInt32) -> UInt64 { hashes[Int(node)] }

  func isLeaf(_ node: UInt32) -> Bool { Int(node) >= 1 << depth }

  /// The leaf that holds the keys with this hash.
  func leaf(of hash: UInt64) -> UInt32 { UInt32(1 << depth) | UInt32(hash >> (64 - UInt64(depth))) }

  /// Adds a key and its content to the leaf for that key. The inner nodes are out of date until
  /// `seal` is called.
  @inline(__always)
  mutating func add(key hash: UInt64, content: UInt64) {
    hashes[Int(leaf(of: hash))] &+= Self.mix(hash &+ Self.mix(content))
  }

  /// Computes the inner nodes from the leaves.
  mutating func seal() {
    var node = (1 << depth) - 1
    while node > 0 {
      hashes[node] = Self.mix(Self.mix(hashes[2 * node]) &+ hashes[2 * node + 1])
      node -= 1
    }
  }

  /// Scrambles a 64-bit word with the finalizer of SplitMix64. Different inputs always give
  /// different outputs.
  @inline(__always)
  static func mix(_ word: UInt64) -> UInt64 {
    var mixer = SplitMix64(seed: word)
    return mixer.next()
  }
}
