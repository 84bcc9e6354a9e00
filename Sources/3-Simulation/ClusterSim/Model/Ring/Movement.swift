/// The data that is being copied to new replicas, for example while a node joins or leaves. The hash
/// ring changes only after all the data has arrived.
struct Movement {
  enum Change: Equatable, Sendable {
    case join(NodeID)
    case leave(NodeID)
    /// The placement scheme or the rule for spreading replicas over failure domains has changed.
    case rearrange
    /// Splits the key range that has the most keys.
    case reshard
    /// The replication factor was raised, and the new replicas lack their keys.
    case replicate
  }
  struct Transfer {
    let key: UInt32
    /// The nodes that held the key before the move, in preference order.
    let from: [NodeID]
    /// Those of `from` that give up the key.
    let outgoing: [NodeID]
    let to: NodeID
    var isDone = false
  }
  /// The transfers from one node to another. Each key is a chunk, numbered by its index in
  /// `transfers`.
  struct Link {
    let from: NodeID
    let to: NodeID
    var stream = CopyStream()
  }
  let change: Change
  /// When the move began, in nanoseconds. Older requests don't know the keys' next replicas.
  let began: Int64
  var transfers: [Transfer]
  /// The indices of the transfers that are neither done nor in flight.
  var waiting = Fifo<Int>()
  var pace: CopyPace
  var links: [Link] = []
  private var linkIndices: [UInt32: Int] = [:]
  /// The number of transfers, without those that turned out to be unnecessary.
  var total: Int
  var done = 0
  /// Whether requests from before the move have kept it from starting for over a second.
  var isHeldUp = false
  /// When a key last lacked the running and reachable replicas to be copied from.
  var blockedAt: Instant?

  init(change: Change, transfers: [Transfer], began: Int64) {
    self.change = change
    self.began = began
    self.transfers = transfers
    total = transfers.count
    pace = CopyPace(now: began + CopyPace.period)
    for index in transfers.indices { waiting.append(index) }
  }

  /// Returns the index in `links` of the link between two nodes, which is added if it is new.
  mutating func link(from: NodeID, to: NodeID) -> Int {
    let pair = UInt32(from.rawValue) << 16 | UInt32(to.rawValue)
    if let index = linkIndices[pair] { return index }
    linkIndices[pair] = links.count
    links.append(Link(from: from, to: to))
    return links.count - 1
  }
}

/// The progress of a data move, for the screen.
public struct MovementView: Sendable, Equatable {
  /// `total` is the number of key replicas that must move, and `done` is the number that have
  /// arrived. For a storage engine with replica groups, both count servers instead.
  public let total: Int
  public let done: Int
  /// Whether some keys can't move, because the replicas that have them are down or unreachable.
  public internal(set) var isBlocked = false
  /// Whether no key has moved for over a second, because requests from before the move are still open.
  public internal(set) var awaitsRequests = false
}
