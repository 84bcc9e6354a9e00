/// The state of anti-entropy: the exchanges in progress, and each node's metrics.
struct AntiEntropy {
  /// One node's anti-entropy schedule, current exchange and metrics.
  struct Node {
    /// The host's epoch when the next anti-entropy round was scheduled. The epoch changes when the
    /// host restarts.
    var armedEpoch: UInt32?
    /// The anti-entropy exchange that this node has started, or nil if none is in progress.
    var exchange: UInt64?
    /// The number of anti-entropy partners that the node has chosen so far. Partners are chosen
    /// round-robin.
    var turn = 0
    var metrics = AntiEntropyMetrics()
  }
  private var nodes: ContiguousArray<Node> = []
  var exchanges = PayloadSlab<TreeExchange>()
  /// The keys that each pair of replicas has in common. They are computed from the placement when
  /// first needed, and are nil until then.
  var shared: SharedKeys?

  /// A node's anti-entropy state, which is stored only once it is first modified.
  subscript(node: NodeID) -> Node {
    get { node.index < nodes.count ? nodes[node.index] : Node() }
    _modify {
      while nodes.count <= node.index { nodes.append(Node()) }
      yield &nodes[node.index]
    }
  }

  var total: AntiEntropyMetrics { nodes.reduce(into: AntiEntropyMetrics()) { $0 += $1.metrics } }

  mutating func end(_ handle: UInt64) {
    let initiator = exchanges.remove(handle).initiator
    self[initiator].exchange = nil
  }
}
