import CellUI
import ClusterSim

/// Draws a node's silence as a bar that grows toward the failure detector's thresholds. The bar
/// covers a threshold exactly while the detector has acted on it.
struct SilenceBar {
  let width: Int
  /// The silence in seconds at the cell `last`, where the latest threshold of any node stands.
  private let limit: Double
  private let last: Int

  /// Without a threshold, the bar is full after this many seconds.
  private static let openEnded = 60.0

  init(_ scene: Scene, width: Int) {
    self.width = width
    limit = max(1e-9, scene.longestThreshold?.seconds ?? Self.openEnded)
    last = max(1, width - (width >= 16 ? 3 : 1))
  }

  func cell(of threshold: SimDuration) -> Int {
    max(1, Int((min(1, threshold.seconds / limit) * Double(last)).rounded()))
  }

  /// The cells of a node's thresholds. Two thresholds never share one.
  func cells(_ silence: Silence) -> [Int] {
    var cells = silence.thresholds.map(cell)
    if cells.count == 2, cells[0] >= cells[1] {
      cells = cells[1] > 1 ? [cells[1] - 1, cells[1]] : [1, 2]
    }
    return cells
  }

  /// The length of the bar in half cells.
  func length(_ silence: Silence) -> Int {
    let cells = cells(silence)
    guard cells.isEmpty || silence.passed < cells.count else { return 2 * width }
    let halves = Int((min(2, silence.progress.seconds / limit) * Double(2 * last)).rounded())
    let least = silence.passed > 0 ? 2 * cells[silence.passed - 1] + 2 : 1
    let most = 2 * (cells.isEmpty ? width : cells[silence.passed])
    return silence.duration == nil && halves == 0 && silence.passed == 0
      ? 0 : min(most, max(least, halves))
  }

  /// - Parameters:
  ///   - color: The bar's color until it crosses a threshold.
  ///   - rows: How many rows the marks of the thresholds cover.
  func draw(
    _ silence: Silence, _ color: Style, _ canvas: inout Canvas, x: Int, y: Int, rows: Int = 1
  ) {
    for cell in cells(silence) where cell < width {
      for row in 0..<rows { canvas.put(x + cell, y + row, "┊", Style(.soft, shade: 8)) }
    }
    let style =
      silence.passed == silence.thresholds.count
      ? Style(.failed) : silence.passed > 0 ? Style(.stale) : color
    let length = length(silence)
    canvas.hline(x, y, length / 2, style, "━")
    if length % 2 == 1 { canvas.put(x + length / 2, y, "╸", style) }
  }
}
