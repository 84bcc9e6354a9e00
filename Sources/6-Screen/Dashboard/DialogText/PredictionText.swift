import CellUI
import ClusterSim
import Formatting
import Predictions

/// The details of one prediction: its inputs, formula, source and assumptions.
enum PredictionText {
  private static func find(_ name: String, _ scene: Scene) -> Prediction? {
    scene.predictions.first { $0.name == name }
  }

  static func title(_ name: String, _ scene: Scene) -> String {
    find(name, scene)?.title ?? "Prediction"
  }

  static func lines(_ name: String, _ scene: Scene, _ writer: inout LineWriter) {
    guard let prediction = find(name, scene) else {
      writer.add("This prediction is no longer available.")
      return
    }
    let unit = prediction.unit
    let both = [prediction.measured, prediction.predicted]
    let maxValue = both.compactMap { $0 }.filter(\.isFinite).map(\.magnitude).max() ?? 0
    for ((name, role), value) in zip([("measured", Role.strong), ("predicted", .soft)], both) {
      let share = value.map { maxValue > 0 ? $0.magnitude / maxValue : 0 } ?? 0
      writer.add(
        name.leftAligned(14) + unit.text(value).rightAligned(14), .strong,
        strips: [
          .init(
            x: 31, width: max(0, writer.width - 32), to: share,
            style: Style(role))
        ])
    }
    writer.add(
      "difference".leftAligned(14) + unit.text(prediction.difference).rightAligned(14))
    if !prediction.inputs.isEmpty { writer.add("") }
    for input in prediction.inputs { writer.add(input, .soft) }
    writer.heading("Formula and source")
    writer.add(prediction.formula, .text)
    writer.add(prediction.source, .soft)
    writer.heading("The formula assumes that")
    for assumption in prediction.assumptions {
      writer.add(
        (assumption.holds ? "✓ " : "✗ ") + assumption.text
          + (assumption.holds ? "" : " (not met)"),
        assumption.holds ? .text : Style(.failed), hanging: 2)
    }
    writer.heading("Why the measurement may differ")
    writer.add(prediction.caveat, .text)
  }
}
