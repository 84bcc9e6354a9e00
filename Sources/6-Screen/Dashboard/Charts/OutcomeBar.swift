import CellUI
import ClusterSim
import Plots

/// Draws outcomes as a bar without words. It is lower than its row, so that two bars don't touch.
enum OutcomeBar {
  private typealias Part = (count: Int, glyph: Unicode.Scalar?, style: Style)

  static func fill(_ outcomes: Outcomes, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int) {
    let parts = RequestOutcome.allCases.map { part($0, outcomes.count($0)) }
    fill(parts, &canvas, x, y, width: width)
  }

  /// Draws such a bar of writes. Those at risk take the place of stale reads, and lost ones are crosses.
  static func fill(_ totals: WriteTotals, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int) {
    let parts = [
      part(.fresh, totals.kept), part(.stale, totals.atRisk), (totals.lost, "✗", Style(.failed)),
      part(.failed, totals.failed), part(.noAnswer, totals.noAnswer),
    ]
    fill(parts, &canvas, x, y, width: width)
  }

  private static func part(_ outcome: RequestOutcome, _ count: Int) -> Part {
    switch outcome {
    case .fresh: (count, nil, Style(.freshArea, shade: 10))
    case .stale: (count, nil, Style(.staleArea, shade: 10))
    case .failed: (count, nil, Style(.failedArea, shade: 10))
    case .noAnswer: (count, StackedOutcomes.hatch.scalar, StackedOutcomes.hatch.style)
    }
  }

  private static func fill(_ parts: [Part], _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int)
  {
    let block: Unicode.Scalar = canvas.glyphs.isASCII ? "#" : "▆"
    let total = Double(max(1, parts.reduce(0) { $0 + $1.count }))
    var (sum, from) = (0, x)
    for part in parts {
      sum += part.count
      let end = x + Int((Double(sum) / total * Double(width)).rounded())
      for cell in from..<end { canvas.put(cell, y, part.glyph ?? block, part.style) }
      from = end
    }
  }
}
