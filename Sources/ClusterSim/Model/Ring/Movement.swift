/// The data that is being moved to new replicas while a node joins or leaves. The hash ring changes
/// only after all the data has arrived.
struct Movement {
  enum Change: Sendable {
    case join(NodeID)
    case leave(NodeID)
    /// The placement scheme or the spread of replicas over failure domains was changed.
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
  /// The number of key replicas to move, and how many have arrived. Engines with replica groups
  /// count servers instead of keys.
  public let total: Int
  public let done: Int
}
