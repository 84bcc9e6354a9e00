import CellUI
import ClusterSim
import Formatting
import Plots

/// A dial that crosses two settings. Each cell has a bar of what clients get, and as many captions
/// as fit. If the cells don't all fit, they scroll with the cursor.
struct DialGrid {
  private let view: DialView
  private let grid: Dial.Grid
  private let rows: [Dial.Row]

  /// The rows of a cell: a bar and at least two captions.
  private static let cellHeights = 3...6
  private static let minCellWidth = 21

  init(_ view: DialView, _ grid: Dial.Grid) {
    (self.view, self.grid, rows) = (view, grid, view.open.dial.rows)
  }

  /// The indices of the rows that get a line of their own below the cells.
  private var lines: [Int] { rows.indices.filter { rows[$0].place == .belowColumn } }

  func height(within available: Int) -> Int {
    let cell = cellHeight(within: available - lines.count)
    return grid.rows.count * cell + (cell > Self.cellHeights.lowerBound ? 0 : 1) + lines.count
  }

  private func cellHeight(within available: Int) -> Int {
    // The titles take one row, and the last cell needs no blank row below it.
    let fitting = available / grid.rows.count
    return min(max(fitting, Self.cellHeights.lowerBound), Self.cellHeights.upperBound)
  }

  /// Returns the indices of the values that are on the screen.
  func draw(_ canvas: inout Canvas) -> [Int] {
    let cursor = view.open.cursor.quotientAndRemainder(dividingBy: grid.columns.count)
    let left = max(12, (grid.rows.map(\.columns).max() ?? 0) + 1)
    let bottom = canvas.height - lines.count
    let height = cellHeight(within: bottom)
    let shownRows = DialView.window(
      (bottom - (height > 3 ? 0 : 1)) / height, of: grid.rows.count, around: cursor.quotient)
    let shownColumns = DialView.window(
      (canvas.width - left) / Self.minCellWidth, of: grid.columns.count, around: cursor.remainder)
    let width = min(48, (canvas.width - left) / shownColumns.count)
    // A title shows its figure for the cell in the cursor's row or column.
    for (x, column) in shownColumns.enumerated() {
      let title = Phrase(grid.columns[column], column == cursor.remainder ? .strong : .text)
      let value = cursor.quotient * grid.columns.count + column
      let measured = figures(at: .columnTitle, of: value).first { $0.caption != nil }
      let number = Phrase.soft(measured?.text ?? "")
      let wordings = [title + "  " + caption(.columnTitle, of: value), title + " " + number, title]
      canvas.phrase(left + x * width + 1, 0, .longest(wordings, within: width - 1))
    }
    for (y, row) in shownRows.enumerated() {
      let top = 1 + y * height
      canvas.text(0, top, grid.rows[row], row == cursor.quotient ? .strong : .text)
      canvas.phrase(0, top + 1, caption(.rowTitle, of: row * grid.columns.count + cursor.remainder))
      for (x, column) in shownColumns.enumerated() {
        let value = row * grid.columns.count + column
        let frame = Rect(
          x: left + x * width, y: top, width: width, height: height > 3 ? height - 1 : height)
        canvas.inside(frame) { drawCell(value, &$0) }
        view.finish(value, in: frame, &canvas)
      }
    }
    for (y, line) in zip(bottom..., lines) {
      canvas.text(0, y, rows[line].name, .soft)
      for (x, column) in shownColumns.enumerated() {
        let cells = stride(from: column, to: view.figures.count, by: grid.columns.count)
        let figure = cells.compactMap { view.figures[$0].dropFirst(line).first }.first
        let text = figure?.text ?? view.placeholder
        canvas.text(
          max(rows[line].name.columns + 1, left + (x + 1) * width - 1 - text.columns), y, text,
          view.style(figure, of: cursor.quotient * grid.columns.count + column))
      }
    }
    return shownRows.flatMap { row in shownColumns.map { row * grid.columns.count + $0 } }
  }

  private func figures(at place: Dial.Row.Place, of value: Int) -> [Figure] {
    zip(rows, view.figures[value]).filter { $0.0.place == place }.map(\.1)
  }

  private func caption(_ place: Dial.Row.Place, of value: Int) -> Phrase {
    .soft(figures(at: place, of: value).first?.caption ?? "")
  }

  private func drawCell(_ value: Int, _ canvas: inout Canvas) {
    if value == view.open.present {
      canvas.put(0, 0, "▸", .strong)
    } else if value == view.open.cursor {
      canvas.put(0, 0, "›", Style.strong.selected())
    }
    let (figures, width) = (figures(at: .cell, of: value), canvas.width - 2)
    var captioned = (figures + self.figures(at: .detail, of: value)).filter { $0.caption != nil }
    var top = 1
    if let outcomes = figures.lazy.compactMap(\.outcomes).first, outcomes.total > 0 {
      if showsKinds {
        drawKinds(outcomes, &canvas)
        captioned.removeAll { $0.outcomes != nil }
        top = RequestKind.allCases.count
      } else {
        drawBar(outcomes, x: 1, y: 0, width: width, &canvas)
      }
    } else {
      canvas.hline(1, 0, width)
    }
    if captioned.isEmpty, top == 1 {
      canvas.text(1, 1, figures.isEmpty ? view.placeholder : "-", .soft)
    }
    for (y, figure) in zip(top..<max(top, canvas.height), captioned) {
      let caption = figure.caption! + (figure.footnote == nil ? "" : "*")
      canvas.text(1, y, caption, view.style(figure, of: value), width: width + 1)
    }
  }

  /// Whether reads and writes differ for any value, so that every cell shows both.
  private var showsKinds: Bool {
    view.figures.joined().contains { $0.outcomes?.worseKind != nil }
  }

  /// Draws a line such as `writes ━━━━ 89% fail` for each kind of request. A zero is not printed.
  private func drawKinds(_ outcomes: Outcomes, _ canvas: inout Canvas) {
    for (y, kind) in RequestKind.allCases.enumerated() {
      let own = outcomes[kind]
      canvas.text(1, y, kind.plural, .soft)
      guard own.total > 0 else { continue }
      let width = max(2, canvas.width - 18)
      drawBar(own, x: 8, y: y, width: width, &canvas)
      let share = own.share(\.unserved)
      guard own.unserved > 0 else { continue }
      let percent = NumberFormat.percent(share, decimals: share < 0.0095 ? 1 : 0)
      let text = percent + (own.stalled > own.failed ? " wait" : " fail")
      canvas.text(9 + width, y, text, Style(Figure.failed(share).role ?? .soft))
    }
  }

  /// Draws the shares of the outcomes as a line.
  private func drawBar(
    _ outcomes: Outcomes, x left: Int, y: Int, width: Int, _ canvas: inout Canvas
  ) {
    let parts: [(count: Int, stroke: Unicode.Scalar, style: Style)] = [
      (outcomes.fresh, "━", Style(.freshArea, shade: 13)),
      (outcomes.stale, "━", Style(.staleArea, shade: 15)),
      (outcomes.failed, "━", Style(.failedArea, shade: 15)),
      (outcomes.stalled, StackedOutcomes.hatch.scalar, .soft),
    ]
    var (sum, from) = (0, 0)
    for part in parts {
      sum += part.count
      let end = Int((Double(sum) / Double(outcomes.total) * Double(width)).rounded())
      for x in from..<end { canvas.put(left + x, y, part.stroke, part.style) }
      from = end
    }
  }
}
