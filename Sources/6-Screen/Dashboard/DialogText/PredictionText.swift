import CellUI
import Formatting
import Predictions

/// The details of one prediction: its inputs, formula, source and assumptions.
enum PredictionText {
  static func lines(_ prediction: Prediction?, _ writer: inout LineWriter) {
    guard let prediction else { return writer.add("This prediction is no longer available.") }
    let unit = prediction.unit
    let both = [prediction.measured, prediction.predicted]
    let maxValue = both.compactMap { $0 }.filter(\.isFinite).map(\.magnitude).max() ?? 0
    for ((name, role), value) in zip([("measured", Role.strong), ("predicted", .soft)], both) {
      let share = value.map { maxValue > 0 ? $0.magnitude / maxValue : 0 } ?? 0
      let bar = LineWriter.Strip(
        x: 31, width: max(0, writer.width - 32), to: share, style: Style(role))
      writer.add(name.leftAligned(14) + unit.text(value).rightAligned(14), .strong, strips: [bar])
    }
    writer.add("difference".leftAligned(14) + unit.text(prediction.difference).rightAligned(14))
    if !prediction.inputs.isEmpty { writer.add("") }
    for input in prediction.inputs { writer.add(input, .soft) }
    writer.heading("Formula and source")
    writer.add(prediction.formula, .text)
    writer.add(prediction.source, .soft)
    writer.heading("The formula assumes that")
    for assumption in prediction.assumptions {
      writer.add(
        (assumption.holds ? "✓ " : "✗ ") + assumption.text + (assumption.holds ? "" : " (not met)"),
        assumption.holds ? .text : Style(.failed), hanging: 2)
    }
    writer.heading("Why the measurement may differ")
    writer.add(prediction.caveat, .text)
  }
}
