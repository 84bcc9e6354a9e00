import CellUI
import ClusterSim
import Formatting

/// Lists the user's actions and their impact on clients. It is the only panel that compares
/// two runs.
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
    let limit = max(12, canvas.height)
    let rows = ActionRows.rows(scene, limit: limit)
    let choice = scene.choice
    let isCrowded = barsGiveWay(to: rows, scene, canvas)
    let planned = PlannedActions(scene)
    if rows.isEmpty, choice == nil, !scene.diagnosis.affectsClients, !scene.hasLostWork {
      if planned.isEmpty {
        drawSuggestions(scene, &canvas)
      } else {
        drawTitle("What will happen", notes: [PlannedActions.legend], scene, &canvas)
        let end = canvas.height - (canvas.height >= 5 ? 1 : 0)
        canvas.inside(Rect(x: 1, y: 1, width: canvas.width - 2, height: end - 1)) {
          planned.draw(&$0)
        }
        draw(SuggestedKeys.keys(scene), &canvas, end)
      }
    } else {
      let title =
        rows.isEmpty
        ? "Diagnosis"
        : choice?.showsTradeoff == true && !isCrowded && scene.situation.isPartitioned
          ? "CAP trade-off" : "What it cost"
      let lead = planned.next.isEmpty ? choice?.meaning(width: canvas.width) ?? "" : planned.next
      let undo: Phrase = scene.isUndoable && !scene.hidesCause ? .key("u") + .soft(" undo") : ""
      let shown: [ActionRows.Row]
      if scene.situation.isRepaired, !scene.counterfactuals.recovery.counts.isEmpty,
        canvas.height >= 6
      {
        shown = drawRecovery(rows, scene, &canvas, hasMessage: message != nil)
      } else {
        shown = drawExplanation(
          rows, scene, &canvas, isCrowded: isCrowded, hasMessage: message != nil)
      }
      let hasPair = shown.contains { $0.costs.first?.text.contains("→") == true }
      let others = [!lead.isEmpty || shown.count < rows.count, scene.simulation.loss.writes > 0]
        .count { $0 }
      let isTight = others >= (canvas.width < 100 ? 1 : 2)
      let legend = Phrase.soft(isTight ? "without it → with it" : "without the action → with it")
      let notes = [lead, hasPair ? legend : ""]
      drawTitle(
        title, hidden: hiddenRows(of: rows, besides: shown, isAll: rows.count < limit, scene),
        notes: (planned.next.isEmpty ? notes : notes.reversed()) + [undo], scene, &canvas)
    }
  }

  /// Names or else counts the rows that have no room, in wordings from long to short.
  ///
  /// - Parameter isAll: Whether the run has no older actions than `rows`.
  private static func hiddenRows(
    of rows: [ActionRows.Row], besides shown: [ActionRows.Row], isAll: Bool, _ scene: Scene
  ) -> [Phrase] {
    let hidden = rows.count - shown.count
    guard hidden > 0, !shown.isEmpty else { return [] }
    let count = Phrase.soft((isAll ? "+\(hidden)" : "more") + " hidden")
    // The faults that are in effect or have done harm matter more than the number of rows.
    let unseen = rows.filter { row in !shown.contains { $0.at == row.at && $0.short == row.short } }
    let active = unseen.filter { $0.relevance >= .inEffect || hidden == 1 }
    let harmful = unseen.filter { $0.relevance == .explainsPast && !$0.isRepair }
    let names = (active.isEmpty && scene.simulation.loss.writes == 0 ? harmful : active).map {
      row in
      let isRepeated = shown.contains { $0.short == row.short }
      return row.short + (isRepeated ? " at " + NumberFormat.clock(wholeSeconds: row.at) : "")
    }.uniqued
    guard (1...2).contains(names.count) else { return [count] }
    let rest = hidden > names.count ? ["\(hidden - names.count) more"] : []
    return [.soft("hidden: " + (names + rest).joined(separator: ", ")), count]
  }

  /// Whether the bars leave no room for an action that matters or for a cause. The rows have each
  /// fault's cost too, so only a CAP trade-off that few faults obscure is worth more.
  private static func barsGiveWay(to rows: [ActionRows.Row], _ scene: Scene, _ canvas: Canvas)
    -> Bool
  {
    guard let choice = scene.choice else { return false }
    let needed = countInEffect(rows)
    let isObscured =
      scene.disruptions.count > 1
      && (choice.isAlternativeIdentical || count(of: rows, from: .costly) > 1)
    let isTradeoff = choice.key != nil && needed < 3 && !isObscured
    return needed > 1 && !isTradeoff && needed + whyCount(scene) + choice.height >= canvas.height
  }

  private static func whyCount(_ scene: Scene) -> Int { min(3, max(1, Why(scene).causeCount)) }

  /// How many rows are those of the latest action, or at least this relevant.
  private static func count(of rows: [ActionRows.Row], from least: ActionRows.Relevance) -> Int {
    rows.count { $0.at == rows[0].at || $0.relevance >= least }
  }

  /// How many rows are those of the latest action, or of one that still has an effect.
  private static func countInEffect(_ rows: [ActionRows.Row]) -> Int {
    count(of: rows, from: .inEffect) - rows.dropFirst().count { $0.relevance == .harmedEarlier }
  }

  /// The status message, if it belongs in a panel of this height. One that ends by itself goes over
  /// the footer rather than displace the cost of an action.
  static func message(_ scene: Scene, height: Int) -> Message? {
    guard scene.state.line == nil, let message = scene.state.message else { return nil }
    return height <= 6 && message.until != nil && !scene.simulation.faults.isEmpty ? nil : message
  }

  /// Draws the title with the run's losses, and with those of the other notes that fit.
  private static func drawTitle(
    _ title: String, hidden: [Phrase] = [], notes: [Phrase], _ scene: Scene,
    _ canvas: inout Canvas
  ) {
    let room = canvas.width - title.columns - 9
    let wordings = scene.hidesCause ? [] : Losses.wordings(scene.simulation)
    let fitting = wordings.filter { $0.columns <= room }
    func fits(_ losses: Phrase, _ hidden: Phrase) -> Bool {
      losses.columns + hidden.columns + 3 <= room
    }
    let hidden = hidden.first { fits(fitting.last ?? "", $0) } ?? hidden.last ?? ""
    let losses =
      fitting.first { hidden.isEmpty || fits($0, hidden) } ?? fitting.first
      ?? wordings.last
    let note = ([hidden] + notes).filter { !$0.isEmpty }.reduce(losses ?? "") {
      line, next in
      .longest([line + (line.isEmpty ? "" : "   ") + next, line], within: room)
    }
    drawTitle(title, note: note, scene, &canvas)
  }

  /// The column at which the text after the "Why" label begins.
  private static func whyColumn(_ canvas: Canvas) -> Int { canvas.width >= 100 ? 8 : 6 }

  /// Draws the latest actions, the causes of failures, two bars and the keyboard hints. The bars
  /// compare the request outcomes under the current settings with those of an alternative.
  ///
  /// If the panel is too short, past actions are dropped first, then the hints, then the bars. A
  /// status message takes the last row, but never displaces the bars. Returns the rows that fit.
  ///
  /// - Parameter isCrowded: Whether the actions and the causes get all of the rows.
  private static func drawExplanation(
    _ rows: [ActionRows.Row], _ scene: Scene, _ canvas: inout Canvas, isCrowded: Bool,
    hasMessage: Bool
  ) -> [ActionRows.Row] {
    let height = canvas.height - (hasMessage ? 2 : 1)
    // A slow request is as fresh as a quick one, so the two bars would be alike.
    let areAlike = scene.diagnosis.measures == [.slow] && scene.choice?.key == nil
    let bars = canvas.height >= 5 && !isCrowded && !areAlike ? scene.choice : nil
    let isTight = height - (bars?.height ?? 0) < 2
    let needsWhy =
      !scene.isMeasuring && (scene.diagnosis.affectsClients || scene.diagnosis.hasBacklog)
    let rows = hasMessage && isTight && needsWhy ? [] : rows
    var free = height - min(1, rows.count) - (bars?.height ?? 0)
    let isComplex = isCrowded || scene.disruptions.count > 1
    let wanted = count(of: rows, from: isComplex ? .past : .explainsPast)
    // The remark gets a line of its own if that displaces no action that matters.
    let width = canvas.width - whyColumn(canvas) - 1
    let hasSpareRow = free >= countInEffect(rows) + whyCount(scene)
    let remark =
      hasSpareRow ? Array(Why(scene).remark.filter { $0.columns <= width }.prefix(1)) : []
    free -= remark.count
    let hasHints = free >= max(3, wanted + whyCount(scene)) && !hasMessage
    let keys = hasHints ? SuggestedKeys.keys(scene, choice: scene.choice) : []
    if !keys.isEmpty { free -= 1 }
    // Several causes share a line rather than displace an action that harms clients.
    let spare = max(1, free + 1 - rows.count { $0.relevance >= .costly })
    let why = Why(scene).lines(width: width, rows: min(3, free, spare), withRemark: remark.isEmpty)
    free -= why.count
    let older = max(0, min(rows.count - 1, bars == nil ? free : min(free, max(3, wanted))))
    free -= older
    var y = 1
    let shown = mostTelling(rows, count: 1 + older, scene)
    for row in shown {
      row.draw(&canvas, y)
      y += 1
    }
    drawWhy(why + remark, &canvas, y)
    y += why.count + remark.count + (free > 0 ? 1 : 0)
    bars?.draw(&canvas, y)
    draw(keys, &canvas, min(height, y + (bars.map { $0.height + 1 } ?? 0)))
    return shown
  }

  /// Chooses the rows for a panel that has no room for all, and keeps their order.
  private static func mostTelling(_ rows: [ActionRows.Row], count: Int, _ scene: Scene)
    -> [ActionRows.Row]
  {
    let latest = rows.indices.filter { rows[$0].at == rows[0].at }
    // A fault's row says that it has ended, so repairs come last. Harms count in tenths, so that similar
    // rows don't trade places by chance.
    let ranks = rows.map {
      (
        $0.isRepair ? 0 : 1, min($0.relevance, .costly),
        $0.relevance != .inEffect ? Int($0.addedHarm * 10) : 0,
        $0.relevance
      )
    }
    let ranked = rows.indices.sorted { ranks[$0] > ranks[$1] }
    // The user waits for the result of a key. A planned or older action that has done nothing, or a heal
    // without a figure, says less than the rows of the actions that have done harm.
    let newest = latest.filter { index in
      let row = rows[index]
      let isPlanned = row.key == ActionRows.plannedMark && !scene.isMeasuring
      let isKnown = isPlanned || !row.costs.isEmpty || row.relevance == .explainsPast
      let isIdle = isKnown && row.relevance < .costly && abs(row.addedHarm) < 0.02
      return !(isIdle && (isPlanned || scene.now - row.at >= .seconds(4)))
    }
    let blamed = ranked.filter { rows[$0].relevance == .blamed }
    let harmful = ranked.filter { rows[$0].relevance >= .costly }
    let described = latest.filter { !rows[$0].costs.isEmpty || rows[$0].effect != nil }
    let first = [newest.first, blamed.first].compactMap { $0 }
    return (first + newest + harmful + described + ranked).uniqued.prefix(count).sorted().map {
      rows[$0]
    }
  }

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
      canvas.text(1, 1, "You have made no changes yet.", .text)
      return
    }
    let isBuilding = scene.state.focus == .path
    drawTitle(isBuilding ? "Grow it" : "Break something", notes: [], scene, &canvas)
    let isWide = canvas.width >= 100
    var suggestions = [
      ("K", "kill \(scene.selectedName)", "Will clients notice?"),
      (
        "P", "partition the network",
        isWide ? "CAP: do you keep consistency or availability?" : "Consistency or availability?"
      ),
      ("x", "list all faults", "What would hurt most?"),
      ("t", "learn CAP", "Short lessons: predict, break, measure"),
    ]
    if canvas.height >= 6 { suggestions.insert(("A", "add a node", "Which keys move?"), at: 2) }
    if scene.present < 2 { suggestions.removeAll { $0.0 == "P" } }
    if isBuilding {
      suggestions = [
        (")", "increase the traffic", "Which tier saturates first?"),
        ("A", "add a machine", "Does it help, and what does it cost?"),
        ("I", "rank improvements", "What would help most?"),
        (">", "use larger machines", "Scale up, or scale out?"),
      ]
    }
    let first = canvas.height >= 8 ? 2 : 1
    for (row, suggestion) in suggestions.enumerated() where first + row < canvas.height {
      canvas.phrase(
        1, first + row,
        .key(suggestion.0) + .strong("  " + (suggestion.1 + "  ").leftAligned(25))
          + .soft(suggestion.2),
        end: canvas.width - 1)
    }
  }

  static func drawMessage(_ message: Message, _ canvas: inout Canvas, _ y: Int) {
    canvas.cover(y: y)
    canvas.phrase(1, y, message.phrase, end: canvas.width - 1)
  }
}
