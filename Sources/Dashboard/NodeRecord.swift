import ClusterSim

/// A snapshot of the storage nodes, with some totals. It is computed once per metrics sample rather
/// than once per frame. With a thousand nodes, the snapshot takes longer to compute than a frame
/// takes to draw.
struct NodeRecord {
  /// The nodes in ID order.
  let nodes: [HostView]
  /// The number of nodes that are actually running, and the number that belong to the ring.
  let up: Int
  let present: Int

  init(_ nodes: [HostView] = []) {
    self.nodes = nodes
    up = nodes.count { $0.state == .up }
    present = nodes.count { $0.state != .left }
  }

  /// The same nodes with their faults hidden, which is how the other nodes see them.
  var withoutHostFaults: NodeRecord {
    NodeRecord(
      nodes.map {
        var node = $0
        node.hideHostFault()
        return node
      })
  }
}
