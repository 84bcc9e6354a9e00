import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Draws the labels above the chart of request outcomes, once all faults are healed.
enum ChartAnnotations {
  /// Labels each interval between two actions with its share of failed, unanswered or stale requests,
  /// whichever is highest.
  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    guard !scene.hidesCause, scene.situation.isRepaired else { return }
    let record = scene.simulation.metrics.outcomes
    let chart = OutcomeChart(record, width: canvas.width)
    let times = scene.simulation.pastActions.filter { !$0.action.isOperation }.map(\.at)
    for (start, end) in zip(times, times.dropFirst()) {
      guard let from = chart.column(of: start), let to = chart.column(of: end) else { continue }
      let outcomes = record.outcomes(in: OutcomeRecord.slices(from: start, to: end)).afterOneSecond
      let harms: [(share: Double, word: String, role: Role)] = [
        (outcomes.share(\.failed), "failed", .failed), (outcomes.staleShare ?? 0, "stale", .stale),
        (outcomes.share(\.stalled), "no answer", .failed),
      ]
      guard let worst = harms.max(by: { $0.share < $1.share }), worst.share >= 0.05 else {
        continue
      }
      let words = Phrase(" \(NumberFormat.percent(worst.share)) \(worst.word) ", Style(worst.role))
      let width = to - 1 - from
      guard width >= words.columns else { continue }
      canvas.hline(from, 0, width, .soft)
      canvas.phrase(from + (width - words.columns) / 2, 0, words)
    }
  }
}
