import CellUI
import ClusterSim
import Formatting
import Studies

/// The fallback layout for screens that are too small for panels.
enum SmallScreen {
  /// Draws the headline, the metrics with a chart, the nodes in columns, and the last action. If
  /// those don't fit, draws only two metrics, a small chart and a single row of nodes.
  static func draw(_ scene: Scene, _ area: Rect, _ canvas: inout Canvas) {
    canvas.inside(area) { part in
      if scene.lesson?.trace.subject != nil, part.height >= 6 {
        part.inside(part.bounds.inset(bottom: 1)) { SubjectPanel.draw(scene, &$0) }
        if scene.state.message != nil { drawLast(scene, &part, part.height - 1) }
      } else if part.width >= 56 && part.height >= 7 {
        drawList(scene, &part)
      } else {
        drawRows(scene, &part)
      }
    }
  }

  private static func drawList(_ scene: Scene, _ canvas: inout Canvas) {
    canvas.phrase(1, 0, Headline(scene).phrase(width: canvas.width - 2), end: canvas.width - 1)
    let left = ClientFigures.width + 2
    canvas.inside(Rect(x: 1, y: 1, width: ClientFigures.width, height: 3)) {
      ClientFigures(scene).draw(&$0)
    }
    // Leave space for the nodes in two columns, and for the last action below them.
    let nodeRows = max(1, min((scene.nodes.count + 1) / 2, canvas.height - 10))
    let isTall = canvas.height >= 13
    let chartRows = max(3, canvas.height - (isTall ? nodeRows + 4 : 2))
    if chartRows >= 5, scene.settings.storage.usesNumericQuorum {
      canvas.text(1, 5, PromiseText.sizes(scene.promises, scene.settings), .strong)
    }
    canvas.inside(Rect(x: left, y: 1, width: canvas.width - left - 1, height: chartRows)) {
      ClientsPanel.drawChart(scene, &$0)
    }
    guard isTall else {
      // While there is a status message, draw it in place of the node names.
      let draw = scene.state.message == nil ? drawNames : drawLast
      return draw(scene, &canvas, canvas.height - 1)
    }
    let y = 1 + chartRows
    let note =
      NodesPanel.observerNote(scene.viewpoint) ?? scene.detection.notes(scene.settings).last ?? ""
    canvas.inside(Rect(x: 0, y: y, width: canvas.width, height: nodeRows + 1)) { part in
      part.hline(0, 0, part.width)
      part.title(3, PanelID.nodes.title(in: scene.simulation), note)
      let shown = NodesPanel.order(scene).prefix(nodeRows * 2)
      let name = scene.nameWidth + 1
      for (position, index) in shown.enumerated() {
        let x = 1 + 30 * (position / nodeRows)
        let row = 1 + position % nodeRows
        let node = scene.nodes[index]
        part.phrase(x, row, scene.label(node) + NodeMark.scissors(node, scene), end: x + name)
        Heartbeats.draw(scene, &part, index, y: row, x: x + name, seconds: 8)
        part.phrase(x + name + 9, row, NodeMark.phrase(scene.viewpoint, index))
      }
    }
    canvas.inside(Rect(x: 0, y: canvas.height - 2, width: canvas.width, height: 2)) { part in
      part.hline(0, 0, part.width)
      part.title(6, "What it cost")
      drawLast(scene, &part, 1)
    }
  }

  private static func drawRows(_ scene: Scene, _ canvas: inout Canvas) {
    var x = 1
    for (name, value) in numbers(scene) { x = canvas.phrase(x, 0, .soft(name + " ") + value) + 4 }
    let chart = Rect(x: 1, y: 1, width: canvas.width - 2, height: max(1, canvas.height - 3))
    canvas.inside(chart) { ClientsPanel.drawChart(scene, &$0) }
    drawNames(scene, &canvas, canvas.height - 2)
    drawLast(scene, &canvas, canvas.height - 1)
  }

  /// Returns the shares of requests that succeeded and of reads that were stale, colored if they
  /// indicate a problem, and that of any without an answer.
  private static func numbers(_ scene: Scene) -> [(name: String, value: Phrase)] {
    let (diagnosis, outcomes) = (scene.diagnosis, scene.diagnosis.outcomes)
    let available = NumberFormat.percent(outcomes.total == 0 ? nil : outcomes.share(\.succeeded))
    let share = outcomes.share(\.stalled)
    let unanswered = Phrase.bold(
      NumberFormat.percent(share), share >= Diagnosis.failingThreshold ? .failed : .strong)
    let stale = NumberFormat.percent(outcomes.staleShare)
    return [("available", .bold(available, diagnosis.isDisrupted ? .failed : .strong))]
      + (share > 0 ? [("no answer", unanswered)] : [])
      + [("stale", .bold(stale, diagnosis.isStale ? .stale : .strong))]
  }

  /// Draws a row such as `n1● n2● n3✗`, with wider gaps on wider screens.
  private static func drawNames(_ scene: Scene, _ canvas: inout Canvas, _ y: Int) {
    var x = 1
    let gap = canvas.width >= 56 ? 2 : 1
    for index in NodesPanel.order(scene) {
      let node = scene.nodes[index]
      guard x + node.name.columns + 1 < canvas.width else { break }
      x =
        canvas.phrase(
          x, y,
          scene.label(node) + NodeMark.symbol(scene.viewpoint, index)
            + NodeMark.scissors(node, scene))
        + gap
    }
  }

  private static func drawLast(_ scene: Scene, _ canvas: inout Canvas, _ y: Int) {
    if let message = scene.state.message {
      canvas.phrase(1, y, message.phrase, end: canvas.width - 1)
      return
    }
    guard let row = ActionRows.rows(scene, limit: 1).first else {
      if canvas.width >= 56 {
        var x = 1
        for key in SuggestedKeys.keys(scene) where x + key.columns < canvas.width {
          x = canvas.phrase(x, y, key) + 3
        }
      } else {
        canvas.phrase(1, y, .key("K") + Phrase(" kill \(scene.selectedName) and watch"))
      }
      return
    }
    let impact = row.costs.first ?? row.effect ?? ""
    let clock = Phrase.soft(NumberFormat.clock(wholeSeconds: row.at) + " ")
    let lead = canvas.width >= 56 ? clock + row.mark + " " + row.label + " " : row.mark
    canvas.phrase(1, y, lead + " " + impact, end: canvas.width - 1)
  }

  /// Draws the layout for tiny screens: the client outcomes, then one line per node.
  static func drawLine(_ scene: Scene, _ canvas: inout Canvas) {
    guard canvas.height > 0 else { return }
    canvas.phrase(0, 0, numbers(scene).reduce("") { $0 + $1.value + .soft(" \($1.name) ") })
    for y in 1..<canvas.height where y - 1 < scene.nodes.count {
      canvas.phrase(
        0, y, scene.label(scene.nodes[y - 1]) + " " + NodeMark.phrase(scene.viewpoint, y - 1))
    }
    canvas.placeCursor(0, 0)
  }
}
