import CellUI
import ClusterSim
import Studies

/// Runs as bars of all their requests, each between its name and its figures:
///
///     now              ████████████████················  50% fail              CP
///     a with R=1 W=1   ████████████████████▚▚▚▚▚▚▚▚▚▚··  5% fail, 32% stale    AP
enum RunBars {
  private static let minBar = 8

  static func draw(_ runs: [WhatIfs.Run], _ text: RunText, _ canvas: inout Canvas, _ y: Int) {
    /// Rounds up, so that the bars keep their length while the figures change.
    func column(_ cells: [Phrase], least: Int) -> Int {
      max(least, ((cells.map(\.columns).max() ?? 0) + 3) / 4 * 4) + 2
    }
    let (names, figures) = (runs.map(text.name), runs.map(text.figures))
    let labels = runs.map { text.label(of: $0, isWide: canvas.width >= 120) }
    let labelWidth =
      labels.allSatisfy(\.isEmpty)
      ? 0 : max(canvas.width >= 120 ? 37 : 9, labels.map(\.columns).max()!)
    let x = 1 + min(column(names, least: 16), canvas.width / 3 + 2)
    let room = canvas.width - 1 - x - labelWidth
    let spare = room - column(figures, least: 20)
    // The figures matter more than a bar that is too short to read.
    let bar = spare >= minBar ? min(spare, 80) : 0
    let start = x + bar + (bar > 0 ? 2 : 0)
    for (index, run) in runs.enumerated() {
      canvas.phrase(1, y + index, names[index], end: x - 1)
      OutcomeBar.fill(run.outcomes, &canvas, x, y + index, width: bar)
      let end = canvas.phrase(start, y + index, figures[index], end: canvas.width - 1)
      let place = max(end + 2, start + column(figures, least: 20) - 1)
      let label = labels[index]
      canvas.phrase(
        min(place, max(end + 2, canvas.width - 1 - label.columns)), y + index, label,
        end: canvas.width)
    }
  }
}
