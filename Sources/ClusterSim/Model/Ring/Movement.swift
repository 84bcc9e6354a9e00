/// The data that is being moved to new replicas while a node joins or leaves. The hash ring changes
/// only after all the data has arrived.
struct Movement {
  enum Change: Sendable {
    case join(NodeID)
    case leave(NodeID)
    /// The placement scheme has changed, or the rule for spreading replicas over failure domains
    /// has changed.
    case rearrange
    /// The key range with the most keys is split.
    case reshard
  }
  struct Transfer {
    let key: UInt32
    /// The old replicas, in preference order. Any of them may send the key.
    let from: [NodeID]
    let to: NodeID
  }
  let change: Change
  var waiting = Fifo<Transfer>()
  var sent = PayloadSlab<(transfer: Transfer, due: Int64)>()
  var total = 0
  var done = 0
}

/// The progress of a data move, for the screen.
public struct MovementView: Sendable, Equatable {
  /// The number of key replicas to move, and the number that have arrived. If the storage engine
  /// uses replica groups, these numbers count servers instead of keys.
  public let total: Int
  public let done: Int
}
