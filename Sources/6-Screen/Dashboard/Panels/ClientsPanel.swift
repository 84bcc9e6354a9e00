import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Shows how the cluster is serving its clients: a one-line summary, what reads and writes get, the
/// latency and a chart of request outcomes. The other panels explain these results.
enum ClientsPanel: Panel {
  static let id = PanelID.clients

  static func detail(_ scene: Scene) -> Overlay {
    scene.diagnosis.affectsClients || !scene.simulation.faults.isEmpty
      ? Overlay(.why) : .details(.clients(scene.state.location))
  }

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    switch move {
    case .left, .right:
      let next = state.location + (move == .left ? -1 : 1)
      state.location = max(0, min(scene.simulation.locationNames.count - 1, next))
    // Let the nodes panel handle other moves. The clients panel's shortcuts act on the selected
    // node, but only the nodes panel can change that selection.
    default: NodesPanel.selectNode(move, &state, scene)
    }
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let panel = canvas.bounds
    let (area, seconds) = (chartArea(panel), seconds(scene))
    let legend = Self.legend(scene)
    if hasHeadlineRow(panel) {
      let notes = [legend + .soft("   last \(Int(seconds))s"), legend]
      drawTitle("Clients", note: .longest(notes, within: panel.width - 17), scene, &canvas)
      canvas.phrase(1, 1, Headline(scene).phrase(width: panel.width - 2), end: panel.width - 1)
    } else {
      let headline = Headline(scene).phrase(width: panel.width - 16)
      let notes = [headline + "  " + legend, headline, legend]
      drawTitle("Clients", note: .longest(notes, within: panel.width - 16), scene, &canvas)
    }
    canvas.inside(Rect(x: 1, y: area.y, width: area.x - 3, height: area.height)) {
      drawNumbers(scene, &$0)
    }
    canvas.inside(area) { drawChart(scene, &$0, seconds: seconds) }
    guard area.y > 2 else { return }
    canvas.inside(Rect(x: area.x, y: 2, width: area.width, height: 1)) {
      ChartAnnotations.draw(scene, &$0)
    }
  }

  /// Whether the panel is tall enough to give its one-line summary a separate row. In a shorter
  /// panel, the summary is in the title row.
  private static func hasHeadlineRow(_ panel: Rect) -> Bool { panel.height >= 5 }

  private static func chartArea(_ panel: Rect) -> Rect {
    let top = panel.height >= 9 ? 3 : hasHeadlineRow(panel) ? 2 : 1
    return panel.inset(left: numbersWidth + 3, top: top, right: 1)
  }

  /// Returns the chart's time range in seconds. Normally the range is fixed, and the time before
  /// the start of the run is backfilled with simulated traffic. A large cluster and a lesson
  /// have no backfill, so their range starts small and grows with the run.
  private static func seconds(_ scene: Scene) -> Double {
    NodeGridView.isShown(scene) || scene.lesson != nil
      ? min(OutcomeChart.span, max(5, scene.now.seconds.rounded(.up))) : OutcomeChart.span
  }

  // MARK: The numbers

  /// Returns red if a significant share of requests fails, and nil otherwise.
  static func style(availability: Double) -> Style? {
    1 - availability >= Diagnosis.failingThreshold ? Style(.failed, .bold) : nil
  }

  /// Returns yellow if a significant share of reads is stale, and nil otherwise.
  static func style(stale: Double) -> Style? {
    stale >= Diagnosis.staleThreshold ? Style(.stale, .bold) : nil
  }

  /// The columns that `drawNumbers` needs.
  static let numbersWidth = 30

  /// Draws what reads and writes get, the run's lost writes, the latency, and how many requests are
  /// waiting. Each has a fixed place, whatever the numbers are.
  static func drawNumbers(_ scene: Scene, _ canvas: inout Canvas) {
    let (diagnosis, simulation) = (scene.diagnosis, scene.simulation)
    let plain = scene.isMeasuring ? Style.soft : Style(.text, .bold)
    func put(_ value: String, _ word: String, _ style: Style?, end: Int, y: Int) {
      canvas.textRight(end, y, value, style ?? plain)
      canvas.text(end + 1, y, word, .soft)
    }
    for (y, kind) in RequestKind.allCases.enumerated() {
      let (count, total) = (diagnosis.outcomes[kind].count(.fresh), diagnosis.outcomes[kind].total)
      let fresh =
        total < Harm.fewestForShare && count < total
        ? "\(count)/\(total)" : NumberFormat.percent(diagnosis.outcomes[kind].share(in: .fresh))
      canvas.text(0, y, kind.plural, .soft)
      put(fresh, OutcomeColumn.fresh.word(for: kind), nil, end: 12, y: y)
    }
    let isStale = diagnosis.isStale && !scene.isMeasuring
    let stale = NumberFormat.percent(diagnosis.outcomes.staleShare)
    put(stale, "stale", isStale ? Style(.stale, .bold) : nil, end: 24, y: 0)
    let lost = simulation.lostWrites.count
    let count = lost < 10_000 ? NumberFormat.count(lost) : NumberFormat.compact(lost)
    // A zero would contradict the lost items or transfers that panel 6 reports.
    if lost > 0 || simulation.items.lost == 0 && simulation.workLostInTiers.isEmpty {
      let style = lost > 0 ? Style(.failed, .bold) : nil
      let word = "lost so far"
      if simulation.mayHaveLostMoreWrites, lost < 100 {
        put(count, word, style, end: numbersWidth - 1 - word.columns, y: 1)
      } else {
        put(count + (simulation.mayHaveLostMoreWrites ? "+" : ""), "lost", style, end: 24, y: 1)
      }
    }
    for (row, (name, quantile)) in [("p99", 0.99), ("p50", 0.5)].enumerated() {
      let quoted = scene.lesson?.quotedValue(of: name, in: simulation)
      // A lesson's picture of the cluster has the medians, over a longer time.
      if name == "p50", quoted == nil, scene.lesson?.instrument == .cluster { continue }
      canvas.text(0, 2 + row, name, .soft)
      let text = quoted.map { NumberFormat.duration(milliseconds: $0) }
      put(text ?? diagnosis.latency(quantile), "", nil, end: 12, y: 2 + row)
    }
    if let change = scene.unmeasuredChange, canvas.height >= 4 || diagnosis.stalledCount == 0 {
      // Without a fourth row, the remark takes the place of the waiting requests.
      let remark = "before " + NumberFormat.clock(wholeSeconds: change)
      canvas.textRight(numbersWidth, canvas.height < 4 ? 2 : 3, remark, .soft)
    }
    guard diagnosis.stalledCount > 0 else { return }
    // Requests that are older than the diagnosed ones are not in the percentiles beside them.
    let older = plural(diagnosis.stalledCount, "still waits", "still wait")
    let word = diagnosis.outcomes.stalled == 0 ? older : "waiting"
    let end = numbersWidth - word.columns - 1
    put(NumberFormat.count(diagnosis.stalledCount), word, .strong, end: end, y: 2)
  }

  // MARK: The chart

  static let legend = [(Role.freshArea, "fresh"), (.staleArea, "stale"), (.failedArea, "failed")]
    .reduce(Phrase()) { phrase, kind in
      phrase + Phrase(phrase.isEmpty ? "" : "  ") + Phrase("■", Style(kind.0, shade: 15))
        + .soft(" " + kind.1)
    }

  /// The legend, with the hatching if the chart has any.
  private static func legend(_ scene: Scene) -> Phrase {
    let record = scene.simulation.metrics.outcomes
    let shown = record.outcomes(
      in: max(0, record.current - OutcomeChart.spanSlices)..<record.current + 1)
    let words =
      (scene.diagnosis.stalledCount > 0 ? ["waiting"] : []) + (shown.late > 0 ? ["late"] : [])
    guard !words.isEmpty else { return legend }
    let hatch = StackedOutcomes.hatch
    return legend + "  " + Phrase("\(hatch.scalar)", hatch.style)
      + .soft(" " + words.listed(with: "or"))
  }

  /// Draws the chart with a heading, as a part of another panel's zoom.
  static func drawInZoom(_ scene: Scene, _ canvas: inout Canvas) {
    // Beside a lesson, the clients' own panel has this chart.
    guard canvas.height >= 3, scene.state.isZoomed else { return }
    let heading = Phrase.soft("What clients get")
    canvas.phrase(
      0, 0, .longest([heading + "   " + legend, heading], within: canvas.width))
    canvas.inside(canvas.bounds.inset(top: 1)) { drawChart(scene, &$0) }
  }

  /// Draws the stacked chart of request outcomes, and marks the user's actions on a time axis below
  /// it. If there is no room for the axis, the marks are drawn over the chart's last row.
  static func drawChart(_ scene: Scene, _ canvas: inout Canvas, seconds: Double = OutcomeChart.span)
  {
    guard canvas.width > 2, canvas.height > 1 else { return }
    let hasAxis = canvas.height >= 5
    let record = scene.simulation.metrics.outcomes
    let chart = OutcomeChart(record, width: canvas.width, seconds: seconds)
    let area = hasAxis ? canvas.bounds.inset(bottom: 1) : canvas.bounds
    canvas.inside(area) { part in
      let pastActions = scene.simulation.pastActions.suffix(50).filter { !$0.action.isOperation }
      let inputs: [any Equatable] = [
        chart.cacheKey(record), pastActions.count, past(scene) == nil, seconds,
      ]
      scene.pictures.draw(.panel(id), inputs, &part) {
        let columns = chart.columns(
          record, past: past(scene), actionTimes: pastActions.map(\.at),
          top: OutcomeChart.top(scene.simulation))
        StackedOutcomes(columns, height: $0.height).draw(&$0)
      }
    }
    for x in 0..<canvas.width {
      guard let instant = chart.instant(of: x) else { continue }
      canvas.clickable(Rect(x: x, y: 0, width: 1, height: canvas.height), .time(instant))
    }
    if hasAxis { return drawMarks(scene, chart, &canvas) }
    for row in ActionRows.rows(scene, limit: 12).reversed() {
      if let x = chart.column(of: row.at) { canvas.phrase(x, canvas.height - 1, row.mark) }
    }
  }

  /// Returns the outcomes to draw before time 0, so that the chart is full from the start. Returns
  /// nil in a lesson, where the chart starts empty.
  static func past(_ scene: Scene) -> OutcomeRecord? {
    scene.lesson == nil ? scene.counterfactuals.past.outcomes : nil
  }

  static func drawMarks(_ scene: Scene, _ chart: OutcomeChart, _ canvas: inout Canvas) {
    drawMarks(scene, &canvas, from: chart.start, to: "now", chart.column(of:))
  }

  /// Draws the time axis, with a label at each end and a marker for each action.
  static func drawMarks(
    _ scene: Scene, _ canvas: inout Canvas, from: String, to: String,
    _ column: (Instant) -> Int?
  ) {
    let y = canvas.height - 1
    var end = canvas.width
    for row in ActionRows.rows(scene, limit: 12) {
      guard let x = column(row.at) else { break }
      guard x < end else { continue }
      canvas.phrase(x, y, row.mark)
      if let words = [row.label.text, row.short].first(where: { x + 2 + $0.columns < end }) {
        canvas.text(x + 2, y, words, .text)
      }
      if end == canvas.width, x + row.label.columns + to.columns + 3 <= end {
        canvas.textRight(end, y, to, .soft)
      }
      end = x - 1
    }
    if end == canvas.width, end >= 60 { canvas.textRight(end, y, to, .soft) }
    // Label the gap at the start of the chart. No requests are served there, because Raft has not
    // yet elected its first leader.
    let words = "first election"
    if scene.settings.storage.engine == .raft, let x = column(.zero), x > 12,
      x + words.columns + 6 < end
    {
      canvas.text(x, y, words, .soft)
    }
    if end > 12, canvas.width >= 60 { canvas.text(0, y, from, .soft) }
  }
}
