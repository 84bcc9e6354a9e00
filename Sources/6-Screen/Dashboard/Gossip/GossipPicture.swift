import CellUI
import ClusterSim

/// The picture in the failure detector's zoom: the table of silences and, as far as there is room, how
/// one heartbeat spread or else the detector's rule, the recent heartbeats and the recent events.
enum GossipPicture {
  /// Whether a zoom of this size has the tree of a heartbeat. Its dial takes up to nine rows.
  static func hasTree(_ scene: Scene, in size: Size) -> Bool {
    let dial = scene.dial == nil ? 0 : ZoomFrame.isRoomy(size) ? 12 : 7
    return size.width - HeartbeatTree.width(scene, within: size.width) >= scene.nameWidth + 42
      && size.height - 2 - dial >= SilenceTable.headerRows + scene.nodes.count + 1
      && HeartbeatChoice(scene.state, scene.simulation, lesson: scene.lesson) != nil
  }

  /// Whether the narrow panel beside a lesson has the tree instead of the nodes' rows. It does if a node
  /// can't tell all others itself, so that they have to pass its heartbeat on.
  static func isOnlyTree(_ scene: Scene, in size: Size) -> Bool {
    scene.lesson?.instrument == .gossip && size.height >= scene.nodes.count + 4
      && scene.nodes.count > scene.settings.membership.fanout + 1
      && HeartbeatChoice(scene.state, scene.simulation, lesson: scene.lesson) != nil
  }

  /// Draws the silences on the left, and the tree on the right.
  static func drawWithTree(_ scene: Scene, _ canvas: inout Canvas) {
    let order = NodesPanel.order(scene)
    let width = HeartbeatTree.width(scene, within: canvas.width)
    // The rows are spread out as far as the history lets them, or instead of it.
    let withPast = [3, 2, 1].first { ($0 + 1) * order.count + 7 <= canvas.height }
    let rowHeight = withPast ?? (2 * order.count + 3 <= canvas.height ? 2 : 1)
    let table = SilenceTable(
      scene, order, rows: order.count, rowHeight: rowHeight, width: canvas.width - width - 1)
    let rows = min(canvas.height, max(table.height + 2, 10))
    let top = withPast == nil && canvas.height > rows ? 1 : 0
    let (left, right) = Rect(x: 0, y: top, width: canvas.width, height: rows).splitRight(width)
    canvas.inside(left) { part in
      let observer = scene.observer.map { scene.short(scene.nodes[$0].name, scene.nameWidth) }
      part.phrase(1, 0, .strong(observer.map { "Heard by \($0)" } ?? ""))
      table.draw(&part)
      part.phrase(1, rows - 1, DetectorText(scene).agreement, end: part.width - 1)
    }
    canvas.vline(right.x - 1, top, rows)
    canvas.inside(right.inset(left: 1, right: 1)) { part in
      scene.pictures.draw(.panel(.nodes), [scene.heartbeat, scene.up], &part) {
        HeartbeatTree(scene)?.draw(&$0)
      }
    }
    guard withPast != nil else { return }
    canvas.inside(canvas.bounds.inset(top: rows + 1)) { drawPast(order, scene, &$0) }
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let order = NodesPanel.order(scene)
    guard !order.isEmpty else { return }
    let rule = Phrase.wrapped(DetectorText(scene).rule, .soft, width: canvas.width - 2)
    let room = canvas.height - SilenceTable.headerRows
    guard order.count + rule.count <= room else { return drawMany(order, rule, scene, &canvas) }
    // Rows are spread out only if the history still fits below them.
    let spare = room - rule.count - 1
    let heights = scene.detection.exists ? [3, 2] : [2]
    let rowHeight = heights.first { $0 * order.count + order.count + 1 <= spare } ?? 1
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

  /// Draws the last 30s of each node's heartbeats, and the events beside them. Without a detector,
  /// the clients are the first to notice a failure, so their chart takes the place of the heartbeats.
  private static func drawPast(_ order: [Int], _ scene: Scene, _ canvas: inout Canvas) {
    let name = scene.nameWidth
    let hasHistory = scene.detection.exists && canvas.height > order.count && canvas.width >= 76
    let hasChart = !scene.detection.exists && scene.state.isZoomed && canvas.height >= 6
    let (history, events) = canvas.bounds.splitLeft(
      hasChart ? canvas.width * 3 / 5 : hasHistory ? name + 35 : 0)
    if hasChart {
      canvas.inside(history) { part in
        part.section(
          "What clients get", .longest([ClientsPanel.legend(scene)], within: part.width - 22))
        part.inside(part.bounds.inset(left: 2, top: 1, right: 1)) {
          ClientsPanel.drawChart(scene, &$0)
        }
      }
    }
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
      let invites = scene.simulation.activeFaultTimelines.isEmpty && !scene.isInLesson
      let none: Phrase =
        invites ? .key("K") + .soft(" kills the selected node") : .soft("None yet.")
      part.lines(2, 1, lines.isEmpty ? [none] : lines)
    }
  }
}
