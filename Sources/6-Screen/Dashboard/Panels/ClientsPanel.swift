import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Shows how the cluster is serving its clients: a one-line summary, a chart of request
/// outcomes, and the figures that are its legend. The other panels explain these results.
enum ClientsPanel: Panel {
  static let id = PanelID.clients

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    switch move {
    case .left, .right:
      let next = state.location + (move == .left ? -1 : 1)
      state.location = max(0, min(scene.simulation.locationNames.count - 1, next))
    default: NodesPanel.selectNode(move, &state, scene)
    }
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let panel = canvas.bounds
    let (area, seconds) = (chartArea(panel), seconds(scene))
    if hasHeadlineRow(panel) {
      let note = ClientFigures.swatch(.freshArea) + .soft(" fresh   last \(Int(seconds))s")
      drawTitle("Clients", note: note, scene, &canvas)
      canvas.phrase(1, 1, Headline(scene).phrase(width: panel.width - 2), end: panel.width - 1)
    } else {
      drawTitle("Clients", note: Headline(scene).phrase(width: panel.width - 16), scene, &canvas)
    }
    canvas.inside(Rect(x: 1, y: area.y, width: ClientFigures.width, height: area.height)) {
      ClientFigures(scene).draw(&$0)
    }
    guard area.width >= leastChartWidth else { return }
    canvas.inside(area) { drawChart(scene, &$0, seconds: seconds) }
    guard area.y > 2 else { return }
    canvas.inside(Rect(x: area.x, y: 2, width: area.width, height: 1)) {
      ChartAnnotations.draw(scene, &$0)
    }
  }

  /// Draws the headline and one row of figures. The map has the charts, whose legend is in the title.
  static func drawBesideMap(_ scene: Scene, _ canvas: inout Canvas) {
    let (width, headline) = (canvas.width - 2, Headline(scene))
    drawTitle(
      "Clients", note: .longest([legend(scene), legend], within: width - 13), scene, &canvas)
    let lines =
      canvas.height > 3 ? headline.twoLines(width: width) : [headline.phrase(width: width)]
    canvas.lines(1, 1, lines, end: width + 1)
    canvas.phrase(1, canvas.height - 1, ClientFigures(scene).row(width: width))
  }

  /// Whether the panel is tall enough to give its one-line summary a separate row. In a shorter
  /// panel, the summary is in the title row.
  private static func hasHeadlineRow(_ panel: Rect) -> Bool { panel.height >= 5 }

  /// Nothing can be read from a narrower chart.
  private static let leastChartWidth = 15

  private static func chartArea(_ panel: Rect) -> Rect {
    let top = panel.height >= 9 ? 3 : hasHeadlineRow(panel) ? 2 : 1
    return panel.inset(left: ClientFigures.width + 2, top: top, right: 1)
  }

  /// Returns the chart's time range in seconds. Normally the range is fixed, and the time before
  /// the start of the run is backfilled with simulated traffic. A large cluster and a lesson
  /// have no backfill, so their range starts small and grows with the run.
  static func seconds(_ scene: Scene) -> Double {
    NodeGridView.isShown(scene) || scene.lesson != nil
      ? min(OutcomeChart.span, max(5, scene.now.seconds.rounded(.up))) : OutcomeChart.span
  }

  // MARK: The chart

  /// The legend of a chart that has no figures beside it.
  static let legend = [(Role.freshArea, "fresh"), (.staleArea, "stale"), (.failedArea, "failed")]
    .map { ClientFigures.swatch($0) + .soft(" " + $1) }.joined("  ")

  /// Like `legend`, with the hatching if this run's chart has any.
  static func legend(_ scene: Scene) -> Phrase {
    ClientFigures(scene).noAnswerLabel.map { legend + "  " + $0 } ?? legend
  }

  /// Draws the stacked chart of request outcomes, and marks the user's actions on a time axis below
  /// it. If there is no room for the axis, the marks are drawn over the chart's last row.
  ///
  /// - Parameter location: The data center whose frame the chart is in, or nil for all clients.
  static func drawChart(
    _ scene: Scene, of location: Int? = nil, _ canvas: inout Canvas,
    seconds: Double = OutcomeChart.span
  ) {
    guard canvas.width > 2, canvas.height > 1 else { return }
    let hasAxis = canvas.height >= 5 || location != nil
    let record = scene.simulation.metrics.requests
    let chart = OutcomeChart(record, width: canvas.width, seconds: seconds)
    let area = hasAxis ? canvas.bounds.inset(bottom: 1) : canvas.bounds
    canvas.inside(area) { part in
      let pastActions = scene.simulation.pastActions.suffix(50).filter { !$0.action.isOperation }
      let inputs: [any Equatable] = [
        chart.cacheKey(record), pastActions.count, past(scene) == nil, seconds,
      ]
      scene.pictures.draw(.outcomes(location), inputs, &part) {
        let columns = chart.columns(
          record, of: location, past: past(scene), actionTimes: pastActions.map(\.at),
          top: OutcomeChart.top(scene.simulation))
        StackedOutcomes(columns, height: $0.height).draw(&$0)
      }
    }
    for x in 0..<canvas.width {
      guard let instant = chart.instant(of: x) else { continue }
      canvas.clickable(Rect(x: x, y: 0, width: 1, height: canvas.height), .time(instant))
    }
    if hasAxis { return TimeAxis.draw(scene, chart, &canvas) }
    let marks = TimeAxis.drawActions(scene, &canvas, isOverChart: true, chart.column(of:))
    // Until something happens, nothing else says what the green is.
    let shown = record.recent(.seconds(seconds)).afterOneSecond
    guard marks == nil, past(scene) != nil, shown.total > 0, shown.share(\.fresh) > 0.9 else {
      return
    }
    let label = " fresh answers, last \(Int(seconds))s "
    canvas.phrase(1, canvas.height - 1, .longest([.pressed(label)], within: canvas.width - 2))
  }

  /// Returns the outcomes to draw before time 0, so that the chart is full from the start. Returns
  /// nil in a lesson, where the chart starts empty.
  static func past(_ scene: Scene) -> OutcomeRecord? {
    scene.lesson == nil ? scene.counterfactuals.past.outcomes : nil
  }
}
