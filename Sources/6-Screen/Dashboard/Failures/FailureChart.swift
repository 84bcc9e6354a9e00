import CellUI
import ClusterSim
import Plots
import Studies

/// Charts the request outcomes of the 10s before a failure, and of the 20s after it.
struct FailureChart {
  let cost: Risk.Cost
  /// The requests per second that fill the chart.
  let rate: Double
  /// The outcomes from before the run began, if there are any.
  let past: OutcomeRecord?

  /// - Parameter label: What stands under the moment of the failure.
  func draw(_ canvas: inout Canvas, label: Phrase) {
    let chart = OutcomeChart(cost.record, width: canvas.width)
    let columns = chart.columns(
      cost.record, past: past, actionTimes: [cost.start], top: max(1, rate) * 1.04)
    let y = canvas.height - 1
    canvas.inside(canvas.bounds.inset(bottom: 1)) {
      StackedOutcomes(columns, height: $0.height).draw(&$0)
    }
    guard let x = chart.column(of: cost.start) else { return }
    for row in 0..<y { canvas.put(x, row, "│", .strong) }
    canvas.text(0, y, "10s before", .soft)
    canvas.phrase(x, y, label)
    canvas.textRight(canvas.width, y, "20s later", .soft)
  }
}
