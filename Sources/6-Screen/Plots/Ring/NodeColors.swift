import CellUI
import ClusterSim

/// The color that each host has on every panel. A node of the database has its own, and any other
/// host has that of its location.
public struct NodeColors {
  private var styles: [NodeID: Style] = [:]

  /// - Parameter nodes: All nodes in ID order, including those that have left.
  public init(_ nodes: [HostView]) {
    var counts = Array(repeating: 0, count: 1 + (nodes.map(\.location).max() ?? 0))
    for node in nodes {
      styles[node.id] = Style(
        node: counts[node.location], inLocation: node.location, of: counts.count)
      counts[node.location] += 1
    }
  }

  public subscript(host: HostView) -> Style { styles[host.id] ?? Style(.location(host.location)) }
}
