import CellUI
import ClusterSim
import Formatting

/// Draws who believes what: a row for each node, with its heartbeat counter as the observer has it.
struct BeliefMatrix {
  private let scene: Scene
  private let order: [Int]
  private let columns: BeliefColumns
  /// The column of the first belief.
  private let start: Int

  var width: Int { max(start + columns.width + 13, Self.legend.columns + 3) }

  private static let legend = Phrase.soft("■ alive  ? suspected  ✗ dead  · no view")

  /// Nil if it needs more than `width` columns.
  init?(_ scene: Scene, width: Int) {
    (self.scene, order, start) = (scene, NodesPanel.order(scene), scene.nameWidth + 11)
    columns = BeliefColumns(scene, order, width: width - start - 13)
    if self.width > width { return nil }
  }

  func draw(_ canvas: inout Canvas) {
    canvas.section("Who believes what")
    let end = start + columns.width + 11
    canvas.textRight(end, 1, "heartbeat", .soft)
    columns.drawNames(&canvas, x: start, y: 1)
    for (y, index) in zip(2..., order) {
      let node = scene.nodes[index]
      canvas.clickable(y: y, .host(node.id))
      NodesPanel.drawName(scene, index, &canvas, 0, y)
      let counter = scene.viewpoint.observerID.flatMap {
        scene.simulation.belief(of: $0, about: node.id)?.counter
      }
      canvas.text(scene.nameWidth + 2, y, "seen by", .soft)
      canvas.textRight(end, y, counter.map { NumberFormat.count(Int($0)) } ?? "-", .soft)
      columns.drawRow(index, &canvas, x: start, y: y)
    }
    canvas.phrase(1, 2 + order.count, Self.legend)
  }
}
