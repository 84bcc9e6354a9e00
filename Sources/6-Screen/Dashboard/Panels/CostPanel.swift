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
    let isSmall = canvas.height < (canvas.width >= 120 ? 5 : 6)
    let extent: CostRows.Extent = isZoomed ? .zoomed : isSmall ? .small : .large
    let rows = CostRows(scene, rows: height, width: canvas.width - whyColumn(canvas) - 1, extent)
    let isCalm = rows.costs.isEmpty && scene.disruptions.isEmpty && !scene.diagnosis.affectsClients
    guard rows.count > 0, !isCalm || scene.hasLostWork || rows.writes != nil else {
      return planned.isEmpty ? drawSuggestions(scene, &canvas) : draw(planned, scene, &canvas)
    }
    var costs = rows.costs
    if scene.situation.isRepaired, !scene.counterfactuals.recovery.counts.isEmpty,
      rows.runs.isEmpty, rows.writes == nil, extent == .large
    {
      costs = drawRecovery(costs, scene, &canvas, height: height)
    } else {
      draw(rows, &canvas, height: height, showsTimes: isZoomed || canvas.width >= 100)
    }
    let undo: Phrase = scene.isUndoable && !scene.hidesCause ? .key("u") + .soft(" undo") : ""
    let why: Phrase = scene.pointer?.note ?? (rows.why.isEmpty ? "" : .key("w") + .soft(" why"))
    let (notes, extras) = ([planned.next, why, undo], extraKeys(scene, width: canvas.width))
    guard rows.writes == nil else {
      return drawTitle("Durability trade-off", notes: notes, extras: extras, scene, &canvas)
    }
    guard let text = rows.text, rows.runs.count > 1 else {
      let legend: Phrase =
        costs.contains(where: \.hasPair) ? .soft("without the action → with it") : ""
      let title = costs.isEmpty ? "Diagnosis" : "What it cost"
      return drawTitle(title, notes: [legend] + notes, extras: extras, scene, &canvas)
    }
    let isTradeoff = rows.runs.contains { $0.variant == .oppositeTradeoff }
    let date =
      text.isDated
      ? " at "
        + NumberFormat.clock(wholeSeconds: Diagnosis.start(of: text.whatIfs.period.upperBound)) : ""
    let title =
      (isTradeoff ? "CAP trade-off" : "What if") + date + (text.whatIfs.isNoisy ? " (noisy)" : "")
    drawTitle(title, notes: notes, extras: extras, scene, &canvas)
  }

  /// The keys that help now, and that the footer lacks. A lesson gives its own instructions.
  private static func extraKeys(_ scene: Scene, width: Int) -> [Phrase] {
    guard scene.lesson == nil else { return [] }
    let hasOtherRun =
      scene.explanation.comparison != nil && scene.counterfactuals.latestFaultBaseline != nil
    let keys: [Phrase?] = [
      scene.isShortOfCapacity ? .key("I") + .soft(" improve") : nil,
      scene.markedActions.count > 1 && !scene.state.isZoomed
        ? .key("6") + .soft(" all actions") : nil,
      hasOtherRun ? .key("V") + .soft(" both runs") : nil,
      scene.pointer != nil && width >= 120 ? .key("w") + .soft(" all causes") : nil,
    ]
    return keys.compactMap(\.self)
  }

  private static func draw(_ planned: PlannedActions, _ scene: Scene, _ canvas: inout Canvas) {
    drawTitle("What will happen", notes: [PlannedActions.legend], scene, &canvas)
    canvas.inside(canvas.bounds.inset(left: 1, top: 1, right: 1)) { planned.draw(&$0) }
  }

  /// Why has two rows if there is room, so that a second cause doesn't move what is below it.
  private static func draw(_ rows: CostRows, _ canvas: inout Canvas, height: Int, showsTimes: Bool)
  {
    drawWhy(rows.why, &canvas, 1)
    var spare = height - rows.count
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
  }

  /// The status message, if it belongs in a panel of this height. One that ends by itself goes over
  /// the footer rather than displace the cost of an action.
  static func message(_ scene: Scene, height: Int) -> Message? {
    guard scene.state.line == nil, let message = scene.state.message else { return nil }
    return height <= 6 && message.until != nil && !scene.simulation.faults.isEmpty ? nil : message
  }

  /// Draws the title with the losses that panel 1 doesn't count, and with those of the other notes that fit.
  /// The extras stand before them, in the room that is left.
  private static func drawTitle(
    _ title: String, notes: [Phrase], extras: [Phrase] = [], _ scene: Scene, _ canvas: inout Canvas
  ) {
    let room = canvas.width - title.columns - 9
    let losses = scene.hidesCause ? [] : Losses.besidesWrites(scene.simulation)
    func line(_ parts: [Phrase]) -> Phrase { parts.filter { !$0.isEmpty }.joined("   ") }
    func fitting(_ wanted: [Phrase], beside others: [Phrase]) -> [Phrase] {
      wanted.reduce([]) { line(others + $0 + [$1]).columns <= room ? $0 + [$1] : $0 }
    }
    let first = Array(losses.prefix(1))
    let lost = first + fitting(Array(losses.dropFirst()), beside: first)
    let shown = fitting(notes, beside: lost)
    let note = line(lost + fitting(extras, beside: lost + shown) + shown)
    drawTitle(title, note: note, scene, &canvas)
  }

  /// The column at which the text after the "Why" label begins.
  private static func whyColumn(_ canvas: Canvas) -> Int { canvas.width >= 100 ? 8 : 6 }

  /// Draws a chart of the replicas converging after a fault. A line below the chart explains any
  /// remaining failures or stale reads. Returns the rows that fit.
  private static func drawRecovery(
    _ rows: [ActionRows.Row], _ scene: Scene, _ canvas: inout Canvas, height: Int
  ) -> [ActionRows.Row] {
    let why = Why(scene).lines(width: canvas.width - whyColumn(canvas) - 1, rows: 1)
    let shown = RecoveryView.draw(scene, rows, above: 1 + height - why.count, &canvas)
    drawWhy(why, &canvas, height)
    return shown
  }

  private static func drawWhy(_ lines: [Phrase], _ canvas: inout Canvas, _ y: Int) {
    if !lines.isEmpty { canvas.text(1, y, "Why", .strong) }
    canvas.lines(whyColumn(canvas), y, lines, end: canvas.width - 1)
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
    Suggestions.draw(isBuilding ? Suggestions.growth : Suggestions.faults(scene), &canvas)
  }

  static func drawMessage(_ message: Message, _ canvas: inout Canvas, _ y: Int) {
    canvas.cover(y: y)
    canvas.phrase(1, y, message.phrase, end: canvas.width - 1)
  }
}
