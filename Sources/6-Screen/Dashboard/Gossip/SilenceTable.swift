import CellUI
import ClusterSim
import Formatting

/// Gossip's picture where `SilenceChart` has none: a row for each node with its silence against the thresholds, the
/// detector's verdict, and who believes what.
struct SilenceTable {
  private let scene: Scene
  /// The node of each row, as an index into `scene.nodes`.
  private let nodes: [Int]
  private let rowHeight: Int
  private let beliefs: BeliefColumns
  private let bar: SilenceBar
  private let hasCounters: Bool
  private let barX: Int

  static let headerRows = 2
  private static let verdictWidth = 14

  var height: Int { Self.headerRows + max(0, (nodes.count - 1) * rowHeight + 1) }

  /// - Parameter rows: How many nodes to show at most.
  init(_ scene: Scene, _ order: [Int], rows: Int, rowHeight: Int, width: Int) {
    (self.scene, self.rowHeight) = (scene, rowHeight)
    nodes = Self.shown(order, rows: rows, scene)
    hasCounters = scene.settings.membership.detector != .swim && width >= 76
    barX = scene.nameWidth + (hasCounters ? 20 : 11)
    let room = width - barX - Self.verdictWidth - 2
    beliefs = BeliefColumns(scene, order, width: room - max(20, room * 55 / 100))
    bar = SilenceBar(scene, width: max(3, room - beliefs.width))
  }

  /// The first nodes, which in a large cluster are the suspected ones. The last rows go to the node
  /// that SWIM is probing and to the selected one, if those would be out of sight.
  private static func shown(_ order: [Int], rows: Int, _ scene: Scene) -> [Int] {
    guard order.count > rows else { return order }
    let kept = Set([rows > 3 ? scene.probed : nil, scene.selected].compactMap { $0 })
    var room = max(0, rows - order.count(where: kept.contains))
    return order.filter { index in
      if kept.contains(index) { return true }
      room -= 1
      return room >= 0
    }
  }

  func draw(_ canvas: inout Canvas) {
    let verdictX = barX + bar.width + 1
    let beliefsX = verdictX + Self.verdictWidth
    let isSwim = scene.settings.membership.detector == .swim
    if hasCounters { canvas.textRight(barX - 10, 1, "heartbeat", .soft) }
    canvas.textRight(barX - 1, 1, isSwim ? "waited" : "silence", .soft)
    drawThresholds(&canvas)
    beliefs.drawHeader(&canvas, x: beliefsX)
    for (row, index) in nodes.enumerated() {
      let (node, y) = (scene.nodes[index], Self.headerRows + row * rowHeight)
      canvas.clickable(y: y, rows: rowHeight, .host(node.id))
      NodesPanel.drawName(scene, index, &canvas, 1, y)
      if hasCounters, let observer = scene.observer,
        let belief = scene.simulation.belief(of: scene.nodes[observer].id, about: node.id)
      {
        canvas.textRight(barX - 10, y, NumberFormat.count(Int(belief.counter)), .soft)
      }
      if let silence = scene.silence(index) {
        let text = silence.duration.map(duration) ?? "-"
        canvas.textRight(barX - 1, y, text, silence.passed > 0 ? .strong : .text)
        bar.draw(
          silence, scene.colors[node], &canvas, x: barX, y: y,
          rows: row + 1 < nodes.count ? rowHeight : 1)
      } else {
        canvas.text(barX, y, index == scene.observer ? "itself" : "", .soft, width: bar.width)
      }
      canvas.phrase(verdictX, y, verdict(index), end: beliefsX - 1)
      beliefs.drawRow(index, &canvas, x: beliefsX, y: y)
    }
  }

  /// Tenths of a second change calmly enough to read, unless the timeouts themselves are shorter.
  private func duration(_ span: SimDuration) -> String {
    span < .seconds(1) && scene.longestThreshold.map { $0 < .seconds(1) } == true
      ? NumberFormat.fixed(span.seconds * 1000, 0) + "ms" : NumberFormat.age(span)
  }

  /// Names the thresholds above their marks. A label gives way to the one on its right.
  private func drawThresholds(_ canvas: inout Canvas) {
    var end = barX + bar.width + Self.verdictWidth
    for threshold in DetectorText(scene).thresholds.reversed() {
      let width = max(threshold.name.columns, threshold.value.columns)
      let x = max(barX, min(barX + bar.cell(of: threshold.at) - width / 2, end - width))
      guard x + width <= end else { continue }
      for (y, text) in [threshold.name, threshold.value].enumerated() {
        canvas.text(
          x + (width - text.columns + 1) / 2, y, text, Style(y == 0 ? threshold.role : .soft))
      }
      end = x - 1
    }
  }

  private func verdict(_ index: Int) -> Phrase {
    switch scene.belief(index) {
    case .suspect?: return .bold("? suspected", .stale)
    case .alive? where index == scene.probed:
      let symbol = scene.viewpoint.status(index) == .looksAlive ? "◐" : "●"
      return .strong(symbol + (scene.silence(index)?.duration == .zero ? " ping, ack" : " ping…"))
    default: return NodeMark.phrase(scene.viewpoint, index)
    }
  }
}
