import CellUI
import ClusterSim

/// The picture in gossip's zoom: the silences over time and, where there is room, who believes what and how one
/// heartbeat spread. Under SWIM and in a large cluster, it is a table of the silences with their past.
enum GossipPicture {
  /// Whether the narrow panel beside a lesson has the tree instead of the nodes' rows. It does if a node
  /// can't tell all others itself, so that they have to pass its heartbeat on.
  static func isOnlyTree(_ scene: Scene, in size: Size) -> Bool {
    scene.lesson?.instrument == .gossip && size.height >= scene.nodes.count + 4
      && scene.nodes.count > scene.settings.membership.fanout + 1
      && HeartbeatChoice(scene.state, scene.simulation, lesson: scene.lesson) != nil
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    guard let chart = SilenceChart(scene) else { return drawTable(scene, &canvas) }
    let rows = scene.present + 3
    guard canvas.height - rows >= SilenceChart.leastRows + 2 else {
      return canvas.inside(canvas.bounds.inset(left: 1, right: 1)) {
        isOnlyTree(scene, in: $0.bounds.size) ? HeartbeatTree(scene)?.draw(&$0) : chart.draw(&$0)
      }
    }
    let (upper, below) = canvas.bounds.splitBottom(rows)
    let gap = upper.height >= 14 ? 1 : 0
    canvas.inside(upper.inset(left: 1, right: 1, bottom: gap)) { chart.draw(&$0) }
    let hasTree = HeartbeatChoice(scene.state, scene.simulation, lesson: scene.lesson) != nil
    let tree = hasTree ? HeartbeatTree.width(scene, within: canvas.width) : 0
    let matrix = BeliefMatrix(scene, width: canvas.width - tree)
    let (left, right) = below.splitLeft(!hasTree ? canvas.width : matrix?.width ?? 0)
    canvas.inside(left) { matrix?.draw(&$0) }
    guard hasTree else { return }
    canvas.hline(right.x, right.y, right.width)
    canvas.inside(right.inset(left: 1, right: 1)) { part in
      scene.pictures.draw(.panel(.nodes), [scene.heartbeat, scene.up], &part) {
        $0.hline(0, 0, $0.width)
        HeartbeatTree(scene)?.draw(&$0)
      }
    }
  }

  private static func drawTable(_ scene: Scene, _ canvas: inout Canvas) {
    let order = NodesPanel.order(scene)
    guard !order.isEmpty else { return }
    let rule = Phrase.wrapped(DetectorText(scene).rule, .soft, width: canvas.width - 2)
    let room = canvas.height - SilenceTable.headerRows
    guard order.count + rule.count <= room else { return drawMany(order, rule, scene, &canvas) }
    // Rows are spread out only if the history still fits below them.
    let spare = room - rule.count - 1
    let rowHeight = [3, 2].first { $0 * order.count + order.count + 1 <= spare } ?? 1
    let table = SilenceTable(scene, order, rows: room, rowHeight: rowHeight, width: canvas.width)
    table.draw(&canvas)
    var y = table.height + (table.height + rule.count < canvas.height ? 1 : 0)
    y = canvas.lines(1, y, rule)
    if canvas.height - y > order.count + 1 { y += 1 }
    guard canvas.height - y >= 2 else { return }
    canvas.inside(canvas.bounds.inset(top: y)) { drawPast(order, scene, &$0) }
  }

  /// With more nodes than rows, the grid of who has heard of a crash goes below the first few.
  private static func drawMany(
    _ order: [Int], _ rule: [Phrase], _ scene: Scene, _ canvas: inout Canvas
  ) {
    let room = canvas.height - SilenceTable.headerRows
    // The grid's first row is its title. Where room is short, it is left to the table.
    let gridRows = [room * 3 / 5, room - 3, room - 1].first {
      scene.gossip.subject != nil && NodeGridView.fits(scene, Size(width: canvas.width, height: $0))
    }
    let below = gridRows ?? (order.count > room && room >= 10 ? rule.count + 1 : 0)
    let table = SilenceTable(
      scene, order, rows: max(2, room - below), rowHeight: 1, width: canvas.width)
    table.draw(&canvas)
    guard gridRows != nil else {
      if below > 0 { canvas.lines(1, table.height + 1, rule) }
      return
    }
    canvas.inside(canvas.bounds.splitBottom(below).bottom) { part in
      if room - below >= 2 {
        part.section("Spread", NodeGridView.note(scene))
      }
      NodeGridView.draw(scene, &part)
    }
  }

  /// Draws the last 30s of each node's heartbeats, and the events beside them.
  private static func drawPast(_ order: [Int], _ scene: Scene, _ canvas: inout Canvas) {
    let name = scene.nameWidth
    let hasHistory = canvas.height > order.count && canvas.width >= 76
    let (history, events) = canvas.bounds.splitLeft(hasHistory ? name + 35 : 0)
    if hasHistory {
      canvas.inside(history) { part in
        part.section("Last 30s", .soft("▪ heard  · silent"))
        for (row, index) in order.enumerated() {
          part.phrase(2, row + 1, scene.label(scene.nodes[index], width: name), end: 2 + name)
          Heartbeats.draw(scene, &part, index, y: row + 1, x: name + 3, seconds: 30)
        }
      }
    }
    // The event log names faults, which a learner may have to find.
    guard !scene.hidesCause else { return canvas.hline(events.x, 0, events.width) }
    canvas.inside(events) { part in
      part.section("Events")
      let lines = RecentEvents.lines(scene, width: part.width - 3, rows: part.height - 1)
      part.lines(2, 1, lines.isEmpty ? [.soft("None yet.")] : lines)
    }
  }
}
