/// A model of where keys are stored, for display. The keys lie on an axis from 0 to 1, which is
/// divided into ranges. All keys in a range have the same replicas. The same model serves every
/// placement scheme and engine.
public struct KeySpace: Sendable {
  public enum Form: Sendable {
    /// The key space is a hash ring, and each key range ends at a token.
    case ring
    /// Each key range is a shard, and its length is the shard's share of the keys.
    case shards
    /// Each key is shown as its own range, because the placement scheme has no tokens.
    case keys
  }

  public struct Range: Sendable {
    /// Where the key range ends, on an axis from 0 to 1. Each range starts where the previous one
    /// ends. On a ring, the first range wraps around.
    public let end: Double
    public let share: Double
    /// The range's replicas, in preference order.
    public let replicas: [NodeID]
    /// The ID of one workload key in this range, or nil if the range contains no workload key.
    public internal(set) var key: Int?
    /// The shard's zero-based index, and its replica group. Nil with the leaderless engine.
    public internal(set) var shard: (index: Int, group: GroupID)?
  }

  public let form: Form
  /// The ranges, sorted by `end`. There is always at least one.
  public let ranges: [Range]

  /// The index of the range that contains a position.
  public func index(at position: Double) -> Int {
    let index = ranges.partitioningIndex { $0.end >= position }
    return index == ranges.count ? 0 : index
  }

  /// A token's position on the ring, from 0 to 1.
  public static func position(ofToken token: UInt64) -> Double { Double(token >> 11) * 0x1p-53 }
}

/// A change to the assignment of keys to nodes. It may be in progress or finished.
public struct Rebalance: Sendable {
  /// The node that is joining and the node that is leaving. Both are nil if the rebalance was
  /// caused by a change of placement scheme or replication factor, or by a range split.
  public let joining: NodeID?
  public let leaving: NodeID?
  public let before: ClusterPlacement
  /// The progress of the rebalance: how many key replicas must be streamed to their new nodes, and
  /// how many have arrived.
  public let progress: MovementView
  /// When the rebalance ended, or nil while keys are still being transferred.
  public let endedAt: Instant?

  init(_ move: Movement, before: ClusterPlacement, endedAt: Instant?) {
    switch move.change {
    case .join(let node): (joining, leaving) = (node, nil)
    case .leave(let node): (joining, leaving) = (nil, node)
    case .rearrange, .reshard, .replicate: (joining, leaving) = (nil, nil)
    }
    self.before = before
    progress = MovementView(total: move.total, done: move.done)
    self.endedAt = endedAt
  }
}
