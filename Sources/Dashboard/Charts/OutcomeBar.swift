import CellUI
import ClusterSim
import Formatting

/// A one-row bar of fresh, stale and failed requests, labeled with their shares.
enum OutcomeBar {
  private static let kinds: [(area: Role, shade: UInt8, word: String)] = [
    (.freshArea, 4, "fresh"), (.staleArea, 10, "stale"), (.failedArea, 10, "failed"),
  ]

  static func draw(
    _ outcomes: Outcomes, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int, words: Bool = true
  ) {
    let all = Double(max(1, outcomes.total))
    var (sum, from) = (0, x)
    for (kind, count) in zip(kinds, [outcomes.fresh, outcomes.stale, outcomes.failed]) {
      sum += count
      let end = x + Int((Double(sum) / all * Double(width)).rounded())
      let style = Style(.strong, .bold, on: kind.area, backgroundShade: kind.shade)
      for cell in from..<max(from, end) {
        canvas.put(cell, y, " ", Style(.strong, on: kind.area, backgroundShade: kind.shade))
      }
      let share = "\(NumberFormat.wholePercent(Double(count) / all))%"
      let texts = words ? [" \(share) \(kind.word) ", " \(share) "] : []
      if let text = texts.first(where: { $0.columns <= end - from }) {
        // `style` must be bold. Otherwise, a terminal without color would draw the bar's fill
        // pattern in the spaces of the label.
        canvas.text(from, y, text, style)
      }
      from = max(from, end)
    }
  }
}
