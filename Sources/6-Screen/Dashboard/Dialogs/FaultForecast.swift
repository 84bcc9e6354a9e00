import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// Shows what a fault would do: the predicted request outcomes for the next 20s, and the fault's
/// impact on each host that it could target.
struct FaultForecast {
  let scene: Scene
  let record: FaultDefinition
  /// The measured impact of applying the fault to the target selected in the fault menu.
  let risk: Risk?

  /// The minimum and maximum height of the forecast, in rows. Two rows fit only the text, and ten
  /// rows also fit both charts.
  static let rows = 2...10

  func draw(_ canvas: inout Canvas) {
    let target = risk.map { $0.target.isEmpty ? "" : " \($0.target)" } ?? ""
    let whole = .strong("\(record.name.capitalizedFirst)\(target): ") + (record.summary + ".")
    let short = Phrase(record.summary.capitalizedFirst + ".")
    canvas.phrase(0, 0, whole.columns <= canvas.width ? whole : short)
    guard let cost = risk?.cost else { return }
    let others = scene.state.faultCosts.risks.filter {
      $0.record.verb == record.verb && $0.cost != nil
    }
    let hasCharts = canvas.height >= Self.rows.upperBound
    let names = min(max(8, others.map(\.target.count).max() ?? 0), canvas.width / 4)
    let side = hasCharts && others.count > 1 ? 30 + names : 0
    var x = 0
    for sentence in findings(cost) where x + sentence.columns <= canvas.width - side {
      x = canvas.phrase(x, 1, sentence) + 1
    }
    guard hasCharts else { return }
    let chart = FailureChart(
      cost: cost, rate: scene.settings.workload.rate, past: scene.counterfactuals.past.outcomes)
    let label = .key(record.key.map(String.init) ?? "x") + .soft(" if applied now")
    canvas.inside(canvas.bounds.inset(top: 2, right: side)) { chart.draw(&$0, label: label) }
    guard side > 0 else { return }
    canvas.inside(canvas.bounds.inset(left: canvas.width - side + 4, top: 1)) {
      drawTargets(others, nameWidth: names, &$0)
    }
  }

  /// What the measurement says, in sentences, the most important first.
  private func findings(_ cost: Risk.Cost) -> [Phrase] {
    var sentences: [Phrase] = []
    if let kill = scene.state.faultCosts.risk("kill", on: nil)?.cost, record.verb != "kill",
      kill.loss.failed > ActionCost.noiseThreshold, cost.harm >= 2 * kill.harm
    {
      sentences.append(.strong("\(Int(cost.harm / kill.harm)) times as harmful as a node crash."))
    }
    if let time = cost.detectionTime {
      sentences.append(
        Phrase("It is detected after \(NumberFormat.duration(seconds: time.seconds))."))
    } else if cost.isWatched {
      sentences.append("It goes undetected.")
    }
    return sentences
  }

  /// Draws a bar for the fault's impact on each target. If they don't all fit, only the worst
  /// targets are shown.
  private func drawTargets(_ risks: [Risk], nameWidth: Int, _ canvas: inout Canvas) {
    let simulation = scene.simulation
    canvas.text(0, 0, "\(record.name), by target", .soft, width: canvas.width)
    let harms = risks.map { $0.cost!.harm }
    let maxHarm = max(0.001, harms.max() ?? 0)
    let shown = risks.indices.sorted { (harms[$1], $0) < (harms[$0], $1) }
      .prefix(canvas.height - 1).sorted()
    for (row, index) in shown.enumerated() {
      let risk = risks[index]
      let isChosen = risk.target == self.risk?.target
      let location =
        simulation.hostID(named: risk.target).map { Int(simulation.host($0).location) }
        ?? simulation.locationNames.firstIndex(of: risk.target)
      if isChosen { canvas.put(0, 1 + row, canvas.glyphs.pointer, .strong) }
      canvas.text(
        1, 1 + row, scene.short(risk.target, nameWidth),
        location.map { Style(.location($0), .bold) } ?? .text,
        width: nameWidth)
      let role: Role = risk.cost!.loss.stale > risk.cost!.loss.failed ? .staleArea : .failedArea
      ShareBar.draw(harms[index] / maxHarm, role, &canvas, nameWidth + 2, 1 + row, width: 14)
      canvas.rightAlignedText(
        canvas.width, 1 + row, NumberFormat.fixed(harms[index] * 100, 1) + "%",
        isChosen ? Style(.strong, .bold) : .text)
    }
  }
}
