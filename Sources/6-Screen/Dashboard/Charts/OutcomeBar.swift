import CellUI
import ClusterSim
import Formatting
import Plots

/// A one-row bar of fresh, stale, failed and stalled requests, labeled with their shares.
enum OutcomeBar {
  /// Draws one labeled bar for the reads and one for the writes, side by side.
  static func drawByKind(
    _ outcomes: Outcomes, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int
  ) {
    let each = (width - "reads  writes ".columns) / 2
    var x = x
    for kind in RequestKind.allCases {
      x += canvas.text(x, y, kind.plural + " ", .soft)
      if outcomes[kind].total > 0 {
        draw(outcomes[kind], &canvas, x, y, width: each, success: kind == .read ? "fresh" : "ok")
      }
      x += each + 1
    }
  }

  /// - Parameter success: The word for the requests that got what they asked for.
  static func draw(
    _ outcomes: Outcomes, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int,
    success: String = "fresh"
  ) {
    let kinds: [(area: Role, shade: UInt8, word: String)] = [
      (.freshArea, 4, success), (.staleArea, 10, "stale"), (.failedArea, 10, "failed"),
    ]
    let all = Double(max(1, outcomes.total))
    func label(_ count: Int, _ word: String, within width: Int) -> String? {
      let share = "\(NumberFormat.wholePercent(Double(count) / all))%"
      return [" \(share) \(word) ", " \(share) "].first { $0.columns <= width }
    }
    var (sum, from) = (0, x)
    for (kind, count) in zip(kinds, [outcomes.fresh, outcomes.stale, outcomes.failed]) {
      sum += count
      let end = x + Int((Double(sum) / all * Double(width)).rounded())
      let style = Style(.strong, .bold, on: kind.area, backgroundShade: kind.shade)
      for cell in from..<max(from, end) {
        canvas.put(cell, y, " ", Style(.strong, on: kind.area, backgroundShade: kind.shade))
      }
      if let text = label(count, kind.word, within: end - from) {
        // `style` must be bold. Otherwise, a terminal without color would draw the bar's fill
        // pattern in the spaces of the label.
        canvas.text(from, y, text, style)
      }
      from = max(from, end)
    }
    guard outcomes.stalled > 0, from < x + width else { return }
    let hatch = StackedOutcomes.hatch
    canvas.fill(Rect(x: from, y: y, width: x + width - from, height: 1), hatch.scalar, hatch.style)
    if let text = label(outcomes.stalled, "waiting", within: x + width - from - 1) {
      canvas.text(from + 1, y, text, .strong)
    }
  }
}
