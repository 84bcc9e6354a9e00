import CellUI
import ClusterSim
import Formatting
import Plots

/// Charts how many requests each node served as a replica in the last 30s, all on one scale.
enum ReplicaLoad {
  /// The rows for the title and all nodes, or nil if the cluster is too large to keep that history.
  static func rows(_ scene: Scene) -> Int? {
    scene.nodes.count <= HeartbeatRecord.maxNodes ? scene.present + 1 : nil
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    canvas.section("Replica load", .soft("last 30s, ops/s"))
    let nodes = scene.nodes.indices.filter { scene.nodes[$0].state != .left }
    let name = scene.nameWidth
    let rowHeight = max(1, min(5, (canvas.height - 1) / max(1, nodes.count)))
    let work = scene.simulation.work
    let rates = nodes.flatMap { index in
      (0..<Int(OutcomeChart.span)).compactMap { work.served(scene.nodes[index].id, ago: $0) }
    }
    let peak = Double(max(10, rates.max() ?? 0))
    for (row, index) in nodes.enumerated() {
      let (node, top) = (scene.nodes[index], 1 + row * rowHeight)
      let y = top + rowHeight - 1
      canvas.clickable(y: top, rows: rowHeight, .host(node.id))
      NodesPanel.drawName(scene, index, &canvas, 1, y)
      canvas.inside(Rect(x: name + 3, y: top, width: canvas.width - name - 10, height: rowHeight)) {
        drawChart(scene, node, peak, &$0)
      }
      let rate = node.state == .up ? NumberFormat.count(Int(node.servedPerSecond.rounded())) : "-"
      canvas.textRight(canvas.width - 1, y, rate, node.state == .up ? .text : .soft)
    }
  }

  /// An empty track stands for the time before the run. A gap is left to the chart above.
  private static func drawChart(
    _ scene: Scene, _ node: HostView, _ peak: Double, _ canvas: inout Canvas
  ) {
    guard canvas.width > 0 else { return }
    for x in 0..<canvas.width {
      let back = OutcomeChart.span * (1 - (Double(x) + 0.5) / Double(canvas.width))
      let second = (scene.now.seconds - back).rounded(.down)
      let ago = max(0, scene.now.second - 1 - Int(second))
      let served = second < 0 ? nil : scene.simulation.work.served(node.id, ago: ago)
      guard let served, served > 0 else {
        canvas.put(
          x, canvas.height - 1, served == nil ? "▁" : "·", served == nil ? Style(.track) : .soft)
        continue
      }
      let full = 1 - 0.25 / Double(canvas.height)
      canvas.column(x, share: Double(served) / peak * full, scene.colors[node], least: 1)
    }
  }
}
