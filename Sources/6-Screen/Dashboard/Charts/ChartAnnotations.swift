import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws the labels above the chart of request outcomes. While a fault is active, the label says
/// what clients would have seen without the user's last action. Once all faults are healed, each
/// interval between two actions is labeled with its request outcomes.
enum ChartAnnotations {
  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let chart = OutcomeChart(scene.simulation.metrics.outcomes, width: canvas.width)
    guard !scene.hidesCause else { return }
    if scene.situation.isRepaired { return drawPast(scene, chart, &canvas) }
    guard let cost = scene.counterfactuals.costs.last,
      !scene.simulation.activeFaultTimelines.isEmpty,
      let x = chart.column(of: cost.at), let words = words(cost, scene)
    else { return }
    line(x..<canvas.width, words, &canvas)
  }

  /// Describes how the run differs from the same run without the action, such as `without K: 276
  /// fewer errors`.
  private static func words(_ cost: ActionCost, _ scene: Scene) -> Phrase? {
    guard case .cost(let count) = cost.failed, scene.now - cost.at >= .seconds(2),
      let row = ActionRows.rows(scene, limit: 12).first(where: { $0.at == cost.at })
    else { return nil }
    let name = [ActionRows.plannedMark, ",", "x"].contains(row.key) ? "it" : row.key
    let errors =
      cost.baselineLoss.failed == 0
      ? "no" : "\(NumberFormat.count(abs(count))) \(count > 0 ? "fewer" : "more")"
    return Phrase("without \(name): \(errors) errors", Style(count > 0 ? .fresh : .failed))
  }

  /// Labels each interval between two actions with its share of failed, stale or stalled requests,
  /// whichever is highest.
  private static func drawPast(
    _ scene: Scene, _ chart: OutcomeChart, _ canvas: inout Canvas
  ) {
    let record = scene.simulation.metrics.outcomes
    let pastActions = scene.simulation.pastActions.filter { !$0.action.isOperation }
    for (pastAction, next) in zip(pastActions, pastActions.dropFirst())
    where next.at > pastAction.at {
      guard let from = chart.column(of: pastAction.at), let to = chart.column(of: next.at) else {
        continue
      }
      func slice(_ at: Instant) -> Int { Int(at.nanoseconds / OutcomeRecord.slice.nanoseconds) }
      let outcomes = record.outcomes(in: slice(pastAction.at)..<slice(next.at))
      let all = Double(max(1, outcomes.total))
      let (failed, stale) = (Double(outcomes.failed) / all, Double(outcomes.stale) / all)
      let waited = Double(outcomes.stalled + outcomes.late) / all
      let harms: [(share: Double, word: String, role: Role)] = [
        (failed, "failed", .failed), (stale, "stale", .stale), (waited, "waited", .text),
      ]
      guard let worst = harms.max(by: { $0.share < $1.share }), worst.share >= 0.05 else {
        continue
      }
      let words = Phrase(
        "\(NumberFormat.wholePercent(worst.share))% \(worst.word)", Style(worst.role))
      // Two actions can fall in the same chart column, so make sure that the range doesn't end
      // before it starts.
      line(from..<max(from, to - 1), words, &canvas)
    }
  }

  private static func line(_ columns: Range<Int>, _ words: Phrase, _ canvas: inout Canvas) {
    guard columns.count >= words.columns + 2 else { return }
    canvas.hline(columns.lowerBound, 0, columns.count, .soft)
    let x = columns.lowerBound + (columns.count - words.columns - 2) / 2
    canvas.phrase(x, 0, Phrase(" ") + words + " ")
  }
}
