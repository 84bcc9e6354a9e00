/// Chooses which member SWIM pings next, either at random or round-robin. The round-robin order is
/// reshuffled after every round (DSN 2002, section 4.3).
///
/// In a small cluster, the order is a shuffled list. In a large cluster, one list per node would
/// take n² numbers in total. There, the order is computed from a random key instead, and only the
/// members that joined during the round are stored.
struct SwimOrder {
  /// The largest number of peers for which the ping order is stored as a list. With more peers, the
  /// order is computed on demand.
  static let listLimit = 256

  /// The order in which peers are pinged in this round, if the cluster is small.
  private var peers: ContiguousArray<NodeID> = []
  /// For a large cluster, a permutation of the host indexes that gives this round's ping order.
  /// Hosts that are not peers are skipped.
  private var numbers: KeyedPermutation?
  /// The members that joined during the current round of pings, sorted by `position`. A newcomer is
  /// pinged just before the host that has the same position in `numbers`, which is the round's ping
  /// order.
  private var newcomers: ContiguousArray<(node: NodeID, position: Int)> = []
  private var position = 0

  /// Inserts a new member at a random position in the ping order. If the current round of pings is
  /// already past that position, the member is not pinged until the next round.
  mutating func learn(_ node: NodeID, _ stream: inout RandomStream) {
    if let numbers {
      guard node.index >= numbers.count else { return }
      let chosen = stream.below(numbers.count + 1)
      if chosen < position { return }
      let end = newcomers.firstIndex { $0.position > chosen } ?? newcomers.count
      newcomers.insert((node, chosen), at: end)
    } else if !peers.isEmpty {
      let chosen = stream.below(peers.count + 1)
      peers.insert(node, at: chosen)
      // An insertion before the current position shifts the later members by one. Advance the
      // position too, or the member that was just pinged would be pinged again.
      if chosen < position { position += 1 }
    }
  }

  /// Returns the next peer that is not believed dead, or nil if all are.
  mutating func next(
    _ table: MembershipTable, _ order: Settings.ProbeOrder, _ stream: inout RandomStream
  ) -> NodeID? {
    guard table.peerCount > table.deadCount else { return nil }
    switch order {
    case .random:
      while true {
        let peer = table.peer(at: stream.below(table.peerCount))
        if table.belief(peer) != .dead { return peer }
      }
    case .roundRobin:
      while true {
        let node = nextInRound(table, &stream)
        if node != table.me, table.isKnown(node), table.isNotDead(node) { return node }
      }
    }
  }

  private mutating func nextInRound(
    _ table: MembershipTable, _ stream: inout RandomStream
  ) -> NodeID {
    if position >= numbers?.count ?? peers.count, newcomers.isEmpty { beginRound(table, &stream) }
    guard let numbers else {
      position += 1
      return peers[position - 1]
    }
    if let first = newcomers.first, first.position <= position {
      newcomers.removeFirst()
      return first.node
    }
    position += 1
    return NodeID(UInt16(numbers[position - 1]))
  }

  private mutating func beginRound(_ table: MembershipTable, _ stream: inout RandomStream) {
    position = 0
    if table.peerCount > Self.listLimit {
      peers = []
      numbers = KeyedPermutation(count: table.width, key: stream.next())
      return
    }
    numbers = nil
    peers.removeAll(keepingCapacity: true)
    for index in 0..<table.peerCount { peers.append(table.peer(at: index)) }
    stream.shuffle(&peers)
  }
}
