import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws the nodes on both sides of a network partition, in an area about 20 columns wide and 3
/// rows high.
struct PartitionDiagram {
  private let colors: NodeColors
  private var left: [HostView] = []
  private var right: [HostView] = []
  private var bridge: HostView?
  /// The number of one-way blocking rules that make up the partition. A partition into two sides
  /// has one rule for each blocked direction. Other partitions have one rule per node.
  private var blockCount = 0

  init(_ shape: PartitionShape, _ simulation: Simulation) {
    let all = simulation.storageViews
    colors = NodeColors(all)
    let nodes = all.filter { $0.state != .left }
    guard let blocks = try? simulation.blockedLinks(of: shape) else { return }
    self.blockCount = blocks.count
    left = nodes.filter { blocks.count > 2 || blocks[0].from.contains($0.id) }
    right = nodes.filter { blocks[0].to.contains($0.id) }
    // The title names two data centers in their own order.
    if case .dataCenter(let name) = shape, simulation.locationNames.dropLast() == [name] {
      swap(&left, &right)
    }
    bridge = nodes.first { !blocks[0].from.contains($0.id) && !blocks[0].to.contains($0.id) }
  }

  func draw(_ x: Int, _ y: Int, _ canvas: inout Canvas) {
    let wall = Style(.failed, .bold)
    if blockCount > 2 {
      let positions = [(7, 0), (11, 0), (15, 1), (11, 2), (7, 2), (3, 2), (0, 1), (3, 0)]
      for (node, position) in zip(left, positions) {
        drawName(node, x + position.0, y + position.1, &canvas)
      }
      canvas.put(x + 8, y + 1, canvas.glyphs.dead, wall)
    } else if let bridge {
      drawSide(left, x, y, width: 6, &canvas)
      canvas.text(x + 6, y + 1, "─", .soft)
      drawName(bridge, x + 8, y + 1, &canvas)
      canvas.text(x + 11, y + 1, "─", .soft)
      drawSide(right, x + 13, y, width: 8, &canvas)
    } else if blockCount == 1 {
      drawSide(left, x, y, width: 8, &canvas)
      canvas.text(x + 9, y, "◀─", .soft)
      canvas.text(x + 9, y + 2, "╌✗", wall)
      drawSide(right, x + 12, y, width: 9, &canvas)
    } else {
      let isAlone = left.count == 1
      drawSide(left, x, isAlone ? y + 1 : y, width: isAlone ? 4 : 8, &canvas)
      for row in 0..<3 { canvas.put(x + (isAlone ? 5 : 9), y + row, "╱", wall) }
      drawSide(right, x + (isAlone ? 9 : 12), y, width: isAlone ? 12 : 9, &canvas)
    }
  }

  /// Draws node names in up to three rows, ending with a count of any that don't fit.
  private func drawSide(
    _ nodes: [HostView], _ x: Int, _ y: Int, width: Int, _ canvas: inout Canvas
  ) {
    let stride = (nodes.map(\.name.columns).max() ?? 2) + 1
    let perRow = max(1, (width + 1) / stride)
    let isSparse = nodes.count <= perRow * 2
    let shown = nodes.count <= perRow * 3 ? nodes.count : perRow * 3 - 1
    for (index, node) in nodes.prefix(shown).enumerated() {
      let row = index / perRow * (isSparse ? 2 : 1)
      drawName(node, x + index % perRow * stride, y + row, &canvas)
    }
    if shown < nodes.count {
      canvas.text(x + shown % perRow * stride, y + 2, "+\(nodes.count - shown)", .soft)
    }
  }

  private func drawName(_ node: HostView, _ x: Int, _ y: Int, _ canvas: inout Canvas) {
    canvas.text(x, y, node.name, colors[node].with(.bold))
  }
}
