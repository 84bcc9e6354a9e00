import CellUI
import ClusterSim
import Plots

/// A latency heat map over the same time range as the clients' chart. Each row covers twice the
/// latency of the row below, and stronger cells mean more requests. The two top rows show the
/// requests that failed, and those without an answer.
enum LatencyPanel: Panel {
  static let id = PanelID.latency

  static func detail(_ scene: Scene) -> Overlay { .details(.clients(scene.state.location)) }

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {}

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    drawTitle("Latency", note: .soft("stronger: more requests"), scene, &canvas)
    guard canvas.width > 20, canvas.height > 4 else { return }
    let record = scene.simulation.metrics.requests
    let chart = OutcomeChart(record, width: canvas.width - labelWidth - 2)
    canvas.inside(canvas.bounds.inset(left: 1, top: 1, right: 1, bottom: 1)) { part in
      let past = ClientsPanel.past(scene)
      scene.pictures.draw(.panel(id), [chart.cacheKey(record), past == nil], &part) {
        drawMap(chart, record, past: past, &$0)
      }
    }
    canvas.inside(canvas.bounds.inset(left: 1 + labelWidth, right: 1)) {
      TimeAxis.draw(scene, chart, &$0)
    }
  }

  private static let unserved: [RequestOutcome] = [.failed, .noAnswer]
  private static let labelWidth = 10

  private static func drawMap(
    _ chart: OutcomeChart, _ record: OutcomeRecord, past: OutcomeRecord?, _ canvas: inout Canvas
  ) {
    // Map latency buckets to screen rows. With fewer rows than buckets, several buckets share a
    // row; with more, a bucket gets several rows.
    let bands = OutcomeRecord.bands
    let rows = max(1, canvas.height - unserved.count)
    let bandsPerRow = (bands + rows - 1) / rows
    let groups = (bands + bandsPerRow - 1) / bandsPerRow
    func row(_ group: Int) -> Int { unserved.count + (groups - 1 - group) * rows / groups }
    let shown = record.outcomes(in: chart.slices(of: 0).lowerBound..<record.current)
    for (y, outcome) in unserved.enumerated() {
      let style = Style(shown.count(outcome) > 0 ? .failed : .soft)
      canvas.textRight(labelWidth - 1, y, outcome == .failed ? "failed" : "no answer", style)
    }
    for group in 0..<groups {
      let last = min(bands - 1, group * bandsPerRow + bandsPerRow - 1)
      canvas.textRight(labelWidth - 1, (row(group) + row(group - 1) - 1) / 2, label(last), .soft)
    }
    for x in 0..<chart.width {
      var (record, slices) = (record, chart.slices(of: x))
      if let past, slices.upperBound <= 0 {
        let shift = OutcomeChart.spanSlices
        (record, slices) = (past, slices.lowerBound + shift..<slices.upperBound + shift)
      }
      var counts = record.latencyBands(in: slices)
      let outcomes = record.outcomes(in: slices)
      counts[bands - 1] = max(0, counts[bands - 1] - outcomes.late)
      let all = Double(max(1, outcomes.total))
      for (y, outcome) in unserved.enumerated() where outcomes.count(outcome) > 0 {
        let shade = UInt8(5 + 10 * min(1, 2 * Double(outcomes.count(outcome)) / all))
        canvas.put(labelWidth + x, y, "█", Style(.failedArea, shade: shade))
      }
      for group in 0..<groups {
        let count = counts[group * bandsPerRow..<min(bands, group * bandsPerRow + bandsPerRow)]
          .reduce(0, +)
        guard count > 0 else { continue }
        let share = (Double(count) / all * 1.6).squareRoot()
        // Use only five shades, because more would make random variation between columns visible.
        let shade = UInt8(3 * max(0, min(4, (4.3 * (1 - share)).rounded())))
        for y in row(group)..<row(group - 1) {
          canvas.put(labelWidth + x, y, "█", Style(.fresh, shade: shade))
        }
      }
    }
  }

  /// The label for the upper bound of a latency bucket.
  private static func label(_ band: Int) -> String {
    if band == 0 { return "0.5ms" }
    return band == OutcomeRecord.bands - 1 ? ">256ms" : "\(1 << (band - 1))ms"
  }
}
