import CellUI
import Dials
import Formatting

/// A dial with a column for each value and a line for each figure. If the columns don't all fit,
/// they scroll with the cursor.
struct DialTable {
  private let view: DialView
  private let dial: Dial
  private let rows: [Dial.Row]
  private let shownRows: [Int]

  init(_ view: DialView) {
    (self.view, dial, rows, shownRows) = (view, view.open.dial, view.open.dial.rows, view.tableRows)
  }

  /// Returns the indices of the values that are on the screen.
  func draw(_ canvas: inout Canvas) -> [Int] {
    let figureWidth = view.figures.flatMap { own in
      shownRows.filter { $0 < own.count }.map { own[$0] }
    }
    .reduce(6) { max($0, $1.text.columns) }
    let textWidth = dial.values.reduce(figureWidth) { max($0, 1 + $1.label.columns) }
    let left = min(
      (shownRows.map { rows[$0].name.columns }.max() ?? 0) + 1, max(0, canvas.width - textWidth - 2)
    )
    // The last column needs no gap after it.
    let room = canvas.width - left + 1
    let shown = DialView.window(
      room / (textWidth + 1), of: dial.values.count, around: view.open.cursor)
    let width = min(textWidth + 18, room / shown.count)
    let barWidth = width - figureWidth >= 9 ? min(14, width - figureWidth - 4) : 0
    for (y, row) in zip(1..., shownRows) { canvas.text(0, y, rows[row].name, .soft, width: left) }
    if shown.count < dial.values.count {
      canvas.text(0, 0, "←→ \(dial.values.count - shown.count) more", .soft)
    }
    for (column, value) in shown.enumerated() {
      let frame = Rect(x: left + column * width, y: 0, width: width, height: shownRows.count + 1)
      canvas.inside(frame) { drawColumn(value, barWidth: barWidth, &$0) }
      view.finish(value, in: frame, &canvas)
    }
    return Array(shown)
  }

  private func drawColumn(_ value: Int, barWidth: Int, _ canvas: inout Canvas) {
    let end = canvas.width - (barWidth > 0 ? barWidth + 2 : 1)
    let label = (value == view.open.present ? "▸" : "") + dial.values[value].label
    let isAtCursor = value == view.open.cursor
    canvas.textRight(
      max(end, label.columns), 0, label,
      isAtCursor ? Style.strong.selected(value != view.open.present) : Style(.soft, .bold))
    for (y, row) in zip(1..., shownRows) {
      let figure = view.figures[value].dropFirst(row).first
      canvas.textRight(
        end, y, figure?.text ?? view.placeholder, view.style(figure, of: value))
      guard barWidth > 0, let number = figure?.value, number > 0 else { continue }
      var largest = view.figures.compactMap { $0.dropFirst(row).first?.value }.max() ?? number
      // Noise among tiny shares must not look large.
      if case .share = rows[row].unit { largest = max(largest, 0.1) }
      let cells = max(1, Int((number / largest * Double(barWidth)).rounded()))
      canvas.hline(
        end + 1, y, cells, Style(figure?.color ?? .soft, shade: isAtCursor ? 0 : 5), "━")
    }
  }
}
