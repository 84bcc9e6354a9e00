import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Shows how the cluster is serving its clients: a one-line summary, the availability, stale reads,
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
    default: NodesPanel.move(move, &state, scene)
    }
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let panel = canvas.bounds
    let (area, seconds) = (chartArea(panel), seconds(scene))
    let legend = Self.legend(withStalls: scene.diagnosis.stalledCount > 0)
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
    return panel.inset(left: panel.width >= 100 ? 24 : 21, top: top, right: 1)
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

  /// Draws availability, stale reads and latency. Reads and writes get a row each if they fare
  /// differently, and the share of waiting requests stands below whenever there are any.
  static func drawNumbers(_ scene: Scene, _ canvas: inout Canvas) {
    let diagnosis = scene.diagnosis
    let recent = scene.simulation.metrics.recentTotal
    let isWide = canvas.width >= 20
    let plain = Style(.text, .bold)
    var rows: [(label: String, value: String, style: Style?)] = diagnosis.kindsShown.map { kind in
      let availability = diagnosis.availability(of: kind)
      return (
        kind?.plural ?? (isWide ? "availability" : "available"), NumberFormat.percent(availability),
        availability.flatMap(style(availability:))
      )
    }
    if diagnosis.stalledCount > 0 || canvas.height >= 4 + rows.count {
      // Such requests are answered in the end, so they agree with a full availability.
      let isSlow = diagnosis.isStalling && diagnosis.keepsUp
      rows.append(
        (
          isSlow ? "slow" : "waiting", waiting(diagnosis),
          diagnosis.stalledCount > 0 ? .strong : nil
        ))
    }
    rows.append(
      (
        staleLabel(diagnosis, width: canvas.width - 5),
        NumberFormat.percent(diagnosis.outcomes.freshShare.map { 1 - $0 }),
        diagnosis.isStale ? Style(.stale, .bold) : nil
      ))
    let percentiles = [("p50", recent.p50, 0.5), ("p99", recent.p99, 0.01)]
    for (name, series, tail) in percentiles.suffix(max(0, canvas.height - rows.count)) {
      rows.append((isWide ? "latency " + name : name, latency(series, tail: tail, diagnosis), nil))
    }
    for (y, row) in rows.enumerated() {
      canvas.text(0, y, row.label, .soft)
      canvas.rightAlignedText(canvas.width, y, row.value, row.style ?? plain)
    }
  }

  /// The share of recent requests that are waiting, or their number if they all stalled earlier.
  static func waiting(_ diagnosis: Diagnosis) -> String {
    diagnosis.outcomes.stalled == 0 && diagnosis.stalledCount > 0
      ? NumberFormat.count(diagnosis.stalledCount) + " req"
      : NumberFormat.percent(diagnosis.stalledShare)
  }

  /// A percentile of the latency, beyond which lies the share `tail` of the requests. If that many
  /// are stalled, the finished ones understate it.
  static func latency(_ series: TimeSeries, tail: Double, _ diagnosis: Diagnosis) -> String {
    diagnosis.stalledShare >= tail && !(series.latest >= Outcomes.stallAfter.seconds * 1000)
      ? ">\(Outcomes.stallAfter)" : NumberFormat.duration(milliseconds: series.latest)
  }

  /// The label for the stale reads metric. If there are stale reads, the label also names their
  /// source.
  private static func staleLabel(_ diagnosis: Diagnosis, width: Int) -> String {
    guard let main = diagnosis.staleReads.first else { return "stale reads" }
    let labels =
      ["stale (\(main.kind.source))"] + (main.kind.isStaleInDatabase ? ["stale (DB)"] : [])
    return labels.first { $0.columns <= width } ?? "stale"
  }

  // MARK: The chart

  /// The legend for the chart of request outcomes.
  static let legend = [(Role.freshArea, "fresh"), (.staleArea, "stale"), (.failedArea, "failed")]
    .reduce(Phrase()) { phrase, kind in
      phrase + Phrase(phrase.isEmpty ? "" : "  ") + Phrase("■", Style(kind.0, shade: 15))
        + .soft(" " + kind.1)
    }

  static func legend(withStalls: Bool) -> Phrase {
    let hatch = StackedOutcomes.hatch
    return withStalls
      ? legend + "  " + Phrase("\(hatch.scalar)", hatch.style) + .soft(" waiting") : legend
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
      let key = [pastActions.count, past(scene) == nil ? 0 : 1, Int(seconds)]
      scene.pictures.draw(id, chart.cacheKey(record) + key, &part) {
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
        canvas.rightAlignedText(end, y, to, .soft)
      }
      end = x - 1
    }
    if end == canvas.width, end >= 60 { canvas.rightAlignedText(end, y, to, .soft) }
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

extension Diagnosis {
  /// The kinds of request whose availability is shown. Nil stands for all requests together.
  var kindsShown: [RequestKind?] {
    let differ = worseKind != nil || !isDisrupted && finished.worseKind != nil
    return differ ? RequestKind.allCases : [nil]
  }
}
