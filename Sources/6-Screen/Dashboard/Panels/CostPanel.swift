import CellUI
import ClusterSim
import Formatting
import Studies

/// Says why requests fail, what clients would get without an action, and what each action cost. It is the
/// only panel that compares runs.
enum CostPanel: Panel {
  static let id = PanelID.cost

  static func detail(_ scene: Scene) -> Overlay { .details(.faults) }

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {}

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let message = message(scene, height: canvas.height)
    defer { if let message { drawMessage(message, &canvas, canvas.height - 1) } }
    if NodeGridView.showsGossipSpread(scene), canvas.height >= 5 {
      let legend = NodeGridView.legend(scene, screen: canvas.grid.size)
      drawTitle("How gossip spreads", note: legend, scene, &canvas)
      return NodeGridView.drawGossipSpread(scene, &canvas)
    }
    let planned = PlannedActions(scene)
    let height = canvas.height - (message == nil ? 1 : 2)
    let isZoomed = scene.state.isZoomed && scene.state.focus == id
    let rows = CostRows(
      scene, rows: height, width: canvas.width - whyColumn(canvas) - 1,
      isZoomed ? .zoomed : canvas.height < 6 ? .small : .large)
    let isCalm = rows.costs.isEmpty && scene.disruptions.isEmpty && !scene.diagnosis.affectsClients
    guard rows.count > 0, !isCalm || scene.hasLostWork || rows.writes != nil else {
      return planned.isEmpty ? drawSuggestions(scene, &canvas) : draw(planned, scene, &canvas)
    }
    var costs = rows.costs
    if scene.situation.isRepaired, !scene.counterfactuals.recovery.counts.isEmpty,
      rows.runs.isEmpty, rows.writes == nil,
      canvas.height >= 6, !isZoomed
    {
      costs = drawRecovery(costs, scene, &canvas, hasMessage: message != nil)
    } else {
      draw(rows, scene, &canvas, height: height, showsTimes: isZoomed || canvas.width >= 100)
    }
    let undo: Phrase = scene.isUndoable && !scene.hidesCause ? .key("u") + .soft(" undo") : ""
    let why: Phrase = scene.pointer?.note ?? (rows.why.isEmpty ? "" : .key("w") + .soft(" why"))
    guard rows.writes == nil else {
      return drawTitle("Durability trade-off", notes: [planned.next, why, undo], scene, &canvas)
    }
    guard let text = rows.text, rows.runs.count > 1 else {
      let legend: Phrase =
        costs.contains(where: \.hasPair) ? .soft("without the action → with it") : ""
      let title = costs.isEmpty ? "Diagnosis" : "What it cost"
      return drawTitle(title, notes: [legend, planned.next, why, undo], scene, &canvas)
    }
    let isTradeoff = rows.runs.contains { $0.variant == .oppositeTradeoff }
    let date =
      text.isDated
      ? " at "
        + NumberFormat.clock(wholeSeconds: Diagnosis.start(of: text.whatIfs.period.upperBound)) : ""
    let title =
      (isTradeoff ? "CAP trade-off" : "What if") + date + (text.whatIfs.isNoisy ? " (noisy)" : "")
    drawTitle(title, notes: [planned.next, why, undo], scene, &canvas)
  }

  private static func draw(_ planned: PlannedActions, _ scene: Scene, _ canvas: inout Canvas) {
    drawTitle("What will happen", notes: [PlannedActions.legend], scene, &canvas)
    let end = canvas.height - (canvas.height >= 5 ? 1 : 0)
    canvas.inside(Rect(x: 1, y: 1, width: canvas.width - 2, height: end - 1)) { planned.draw(&$0) }
    draw(SuggestedKeys.keys(scene), &canvas, end)
  }

  /// Why has two rows if there is room, so that a second cause doesn't move what is below it.
  private static func draw(
    _ rows: CostRows, _ scene: Scene, _ canvas: inout Canvas, height: Int, showsTimes: Bool
  ) {
    drawWhy(rows.why, &canvas, 1)
    var spare = height - rows.count - (rows.hasKeys ? 1 : 0)
    var y = 1 + rows.why.count
    if let price = rows.price {
      canvas.phrase(1, y, .strong("Price  ") + price)
      y += 1
    }
    if let writes = rows.writes {
      let gap = y <= 2 && spare > 0 ? 1 : 0
      y += gap + (rows.hasWritesHeading ? 1 : 0)
      writes.draw(&canvas, y, hasHeading: rows.hasWritesHeading)
      y += writes.rows.count + (spare > gap ? 1 : 0)
      spare -= min(spare, gap + 1)
    }
    if let text = rows.text, !rows.runs.isEmpty {
      let gap = y == 2 && spare > 0 ? 1 : 0
      y += gap + (rows.hasHeadings ? 1 : 0)
      RunBars.draw(rows.runs, text, byKind: rows.hasHeadings, &canvas, y)
      y += rows.runs.count + (spare > gap ? 1 : 0)
    }
    for (y, row) in zip(y..., rows.costs) { row.draw(&canvas, y, showsTime: showsTimes) }
    if rows.hasKeys { draw(SuggestedKeys.keys(scene), &canvas, height) }
  }

  /// The status message, if it belongs in a panel of this height. One that ends by itself goes over
  /// the footer rather than displace the cost of an action.
  static func message(_ scene: Scene, height: Int) -> Message? {
    guard scene.state.line == nil, let message = scene.state.message else { return nil }
    return height <= 6 && message.until != nil && !scene.simulation.faults.isEmpty ? nil : message
  }

  /// Draws the title with the losses that panel 1 doesn't count, and with those of the other notes that fit.
  private static func drawTitle(
    _ title: String, notes: [Phrase], _ scene: Scene, _ canvas: inout Canvas
  ) {
    let room = canvas.width - title.columns - 9
    let losses = scene.hidesCause ? [] : Losses.besidesWrites(scene.simulation)
    let note = (losses.dropFirst() + notes).filter { !$0.isEmpty }.reduce(losses.first ?? "") {
      line, next in
      .longest([line + (line.isEmpty ? "" : "   ") + next, line], within: room)
    }
    drawTitle(title, note: note, scene, &canvas)
  }

  /// The column at which the text after the "Why" label begins.
  private static func whyColumn(_ canvas: Canvas) -> Int { canvas.width >= 100 ? 8 : 6 }

  /// Draws a chart of the replicas converging after a fault. A line below the chart explains any
  /// remaining failures or stale reads. Returns the rows that fit.
  private static func drawRecovery(
    _ rows: [ActionRows.Row], _ scene: Scene, _ canvas: inout Canvas, hasMessage: Bool
  ) -> [ActionRows.Row] {
    let why = Why(scene).lines(width: canvas.width - whyColumn(canvas) - 1, rows: 1)
    let y = canvas.height - (canvas.height >= 8 || hasMessage ? 2 : 1)
    let shown = RecoveryView.draw(scene, rows, above: why.isEmpty ? canvas.height : y, &canvas)
    guard !why.isEmpty else { return shown }
    canvas.cover(y: y)
    drawWhy(why, &canvas, y)
    return shown
  }

  private static func drawWhy(_ lines: [Phrase], _ canvas: inout Canvas, _ y: Int) {
    if !lines.isEmpty { canvas.text(1, y, "Why", .strong) }
    canvas.lines(whyColumn(canvas), y, lines, end: canvas.width - 1)
  }

  /// Draws as many key hints as fit on one row.
  static func draw(
    _ keys: [(key: Character, does: String)], _ canvas: inout Canvas, _ y: Int, from start: Int = 1
  ) {
    var x = start
    for item in keys {
      let phrase: Phrase = .key("\(item.key)") + .soft(" " + item.does)
      guard x + phrase.columns < canvas.width else { break }
      x = canvas.phrase(x, y, phrase) + 3
    }
  }

  /// Draws a list of faults that the user could try. It is shown while the cluster is healthy.
  private static func drawSuggestions(_ scene: Scene, _ canvas: inout Canvas) {
    guard !scene.hidesCause, !scene.isInLesson else {
      drawTitle("What it cost", notes: [], scene, &canvas)
      if scene.simulation.pastActions.isEmpty || scene.hidesCause {
        canvas.text(1, 1, "You have made no changes yet.", .text)
      }
      return
    }
    let isBuilding = scene.state.focus == .path
    drawTitle(isBuilding ? "Grow it" : "Break something", notes: [], scene, &canvas)
    Suggestions.draw(
      isBuilding ? Suggestions.growth : Suggestions.faults(scene, canvas.bounds.size), &canvas)
  }

  static func drawMessage(_ message: Message, _ canvas: inout Canvas, _ y: Int) {
    canvas.cover(y: y)
    canvas.phrase(1, y, message.phrase, end: canvas.width - 1)
  }
}
