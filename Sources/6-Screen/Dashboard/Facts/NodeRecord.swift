import ClusterSim

/// A snapshot of the storage nodes, with some totals. It is computed once per metrics sample rather
/// than once per frame. With a thousand nodes, the snapshot takes longer to compute than a frame
/// takes to draw.
struct NodeRecord {
  /// The nodes in ID order.
  let nodes: [HostView]
  /// `up` is the number of nodes that are running. `present` is the number of nodes that have not
  /// left the cluster.
  let up: Int
  let present: Int

  init(_ nodes: [HostView] = []) {
    self.nodes = nodes
    up = nodes.count { $0.state == .up }
    present = nodes.count { $0.state != .left }
  }

  /// A copy of this snapshot with the nodes' faults hidden. It is used in lessons in which the
  /// learner must find the fault.
  var withoutHostFaults: NodeRecord {
    var nodes = nodes
    for index in nodes.indices { nodes[index].hideHostFault() }
    return NodeRecord(nodes)
  }
}
