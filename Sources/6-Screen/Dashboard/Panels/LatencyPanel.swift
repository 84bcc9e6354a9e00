import CellUI
import ClusterSim
import Plots

/// A latency heat map over the same time range as the clients' chart. Each row covers twice the
/// latency of the row below, and stronger cells mean more requests. The top row shows failed
/// requests in red.
enum LatencyPanel: Panel {
  static let id = PanelID.latency

  static func detail(_ scene: Scene) -> Overlay { .details(.clients(scene.state.location)) }

  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {}

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    drawTitle("Latency", note: .soft("stronger: more requests"), scene, &canvas)
    guard canvas.width > 20, canvas.height > 4 else { return }
    let record = scene.simulation.metrics.outcomes
    let chart = OutcomeChart(record, width: canvas.width - labelWidth - 2)
    canvas.inside(canvas.bounds.inset(left: 1, top: 1, right: 1, bottom: 1)) { part in
      let past = ClientsPanel.past(scene)
      scene.pictures.draw(.panel(id), [chart.cacheKey(record), past == nil], &part) {
        drawMap(chart, record, past: past, &$0)
      }
    }
    canvas.inside(canvas.bounds.inset(left: 1 + labelWidth, right: 1)) {
      ClientsPanel.drawMarks(scene, chart, &$0)
    }
  }

  private static let labelWidth = 9

  private static func drawMap(
    _ chart: OutcomeChart, _ record: OutcomeRecord, past: OutcomeRecord?, _ canvas: inout Canvas
  ) {
    // Map latency buckets to screen rows. With fewer rows than buckets, several buckets share a
    // row; with more, a bucket gets several rows.
    let bands = OutcomeRecord.bands
    let rows = max(1, canvas.height - 1)
    let bandsPerRow = (bands + rows - 1) / rows
    let groups = (bands + bandsPerRow - 1) / bandsPerRow
    func row(_ group: Int) -> Int { 1 + (groups - 1 - group) * rows / groups }
    let failed = record.outcomes(in: chart.slices(of: 0).lowerBound..<record.current).failed
    canvas.textRight(labelWidth - 1, 0, "failed", Style(failed > 0 ? .failed : .soft))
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
      let counts = record.latencyBands(in: slices)
      let failed = record.outcomes(in: slices).failed
      let all = Double(max(1, counts.reduce(failed, +)))
      if failed > 0 {
        let shade = UInt8(5 + 10 * min(1, 2 * Double(failed) / all))
        canvas.put(labelWidth + x, 0, "█", Style(.failedArea, shade: shade))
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
