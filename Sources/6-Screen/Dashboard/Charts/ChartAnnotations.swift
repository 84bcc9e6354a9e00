import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Draws the labels above the chart of request outcomes, once all faults are healed.
enum ChartAnnotations {
  /// Labels each interval between two actions with its largest harm.
  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    guard !scene.hidesCause, scene.situation.isRepaired else { return }
    let record = scene.simulation.metrics.requests
    let chart = OutcomeChart(record, width: canvas.width)
    let times = scene.simulation.pastActions.filter { !$0.action.isOperation }.map(\.at)
    for (start, end) in zip(times, times.dropFirst()) {
      guard let from = chart.column(of: start), let to = chart.column(of: end) else { continue }
      let outcomes = record.outcomes(in: OutcomeRecord.slices(from: start, to: end)).afterOneSecond
      let own = scene.experience.alike(outcomes)
      guard let worst = own.largest, worst.share >= 0.05 else { continue }
      let words = " " + HarmText(own, scene).phrase([worst], .brief) + " "
      let width = to - 1 - from
      guard width >= words.columns else { continue }
      canvas.hline(from, 0, width, .soft)
      canvas.phrase(from + (width - words.columns) / 2, 0, words)
    }
  }
}
