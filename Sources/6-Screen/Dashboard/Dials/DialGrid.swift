import CellUI
import ClusterSim
import Dials
import Formatting

/// A dial that crosses two settings. Each cell has as many captions as fit. If the cells don't all fit,
/// they scroll with the cursor.
struct DialGrid {
  private let view: DialView
  private let grid: Dial.Grid
  private let rows: [Dial.Row]

  private static let minCellWidth = 19

  init(_ view: DialView, _ grid: Dial.Grid) {
    (self.view, self.grid, rows) = (view, grid, view.open.dial.rows)
  }

  /// The indices of the rows that get a line of their own below the cells.
  private var lines: [Int] { rows.indices.filter { rows[$0].place == .belowColumn } }

  /// The titles of the columns have their figures below them if they are long.
  private var headerRows: Int { grid.columns.contains { $0.columns > 9 } ? 2 : 1 }

  func height(within available: Int) -> Int {
    let fixed = headerRows + lines.count
    let cell = cellHeight(within: available - fixed)
    return fixed + grid.rows.count * cell - (cell > 1 ? 1 : 0)
  }

  /// One line, or several with a blank one, which the last cell doesn't need.
  private func cellHeight(within available: Int) -> Int {
    let fitting = (available + 1) / grid.rows.count
    return fitting < 3 ? 1 : min(fitting, 2 + rows.count { $0.place == .detail })
  }

  /// Where each of these columns begins, and where the last ends. They are equally wide, unless one
  /// needs more for its first captions.
  private func edges(of columns: Range<Int>, in span: Range<Int>) -> [Int] {
    let even = min(36, span.count / columns.count)
    let needs = columns.map { column in
      stride(from: column, to: view.figures.count, by: grid.columns.count)
        .compactMap { captions(of: $0).first?.text.columns }
        .reduce(grid.columns[column].columns, max) + 1
    }
    let spare = (span.count - needs.reduce(0, +)) / columns.count
    let widths = needs.map { needs.max()! <= even || spare < 0 ? even : $0 + spare }
    return widths.reduce([span.lowerBound]) { $0 + [$0.last! + $1] }
  }

  /// Returns the indices of the values that are on the screen.
  func draw(_ canvas: inout Canvas) -> [Int] {
    let cursor = view.open.cursor.quotientAndRemainder(dividingBy: grid.columns.count)
    let bottom = canvas.height - lines.count
    let height = cellHeight(within: bottom - headerRows)
    let longest = grid.rows.map(\.columns).max() ?? 0
    let isHarmed = view.figures.indices.contains {
      figures(at: .rowTitle, of: $0).first?.role == .failed
    }
    let beside = (longest > 4 ? "    ✗ 100%" : isHarmed ? " 100% not served" : " mean 1.0ms")
      .columns
    let left = height > 1 ? max(12, longest + 1) : longest + beside
    let shownRows = DialView.window(
      (bottom - headerRows + (height > 1 ? 1 : 0)) / height, of: grid.rows.count,
      around: cursor.quotient)
    let shownColumns = DialView.window(
      max(3, (canvas.width - left) / Self.minCellWidth), of: grid.columns.count,
      around: cursor.remainder)
    let edges = edges(of: shownColumns, in: left..<max(left, canvas.width))
    // A title shows its figure for the cell in the cursor's row or column.
    for (x, column) in shownColumns.enumerated() {
      let title = Phrase(grid.columns[column], column == cursor.remainder ? .strong : .text)
      let end = canvas.phrase(edges[x] + 1, 0, title)
      let start = headerRows > 1 ? edges[x] + 1 : end + 1
      let wordings = notes(.columnTitle, of: cursor.quotient * grid.columns.count + column)
      canvas.phrase(start, headerRows - 1, .longest(wordings, within: edges[x + 1] - start))
    }
    for (y, row) in shownRows.enumerated() {
      let top = headerRows + y * height
      let end = canvas.text(0, top, grid.rows[row], row == cursor.quotient ? .strong : .text)
      let (x, y) = height > 1 ? (0, top + 1) : (end + 1, top)
      let wordings = notes(.rowTitle, of: row * grid.columns.count + cursor.remainder)
      canvas.phrase(x, y, .longest(wordings, within: left - (height > 1 ? 0 : longest + 1)))
      for (x, column) in shownColumns.enumerated() {
        let value = row * grid.columns.count + column
        let frame = Rect(
          x: edges[x], y: top, width: edges[x + 1] - edges[x], height: max(1, height - 1))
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
          max(rows[line].name.columns + 1, edges[x + 1] - 1 - text.columns), y, text,
          view.style(figure, of: cursor.quotient * grid.columns.count + column))
      }
    }
    return shownRows.flatMap { row in shownColumns.map { row * grid.columns.count + $0 } }
  }

  private func figures(at place: Dial.Row.Place, of value: Int) -> [Figure] {
    zip(rows, view.figures[value]).filter { $0.0.place == place }.map(\.1)
  }

  /// A title's figure, in wordings from long to short.
  private func notes(_ place: Dial.Row.Place, of value: Int) -> [Phrase] {
    guard let figure = figures(at: place, of: value).first, let caption = figure.caption else {
      return []
    }
    let bare = figure.brief == nil ? caption : String(caption.drop { !$0.isNumber })
    return [caption, bare, figure.brief ?? figure.text].map {
      Phrase($0, Style(figure.color ?? .soft))
    }
  }

  private func captions(of value: Int) -> [(text: String, figure: Figure)] {
    (figures(at: .cell, of: value) + figures(at: .detail, of: value)).compactMap { figure in
      figure.caption.map { ($0 + (figure.footnote == nil ? "" : "*"), figure) }
    }
  }

  private func drawCell(_ value: Int, _ canvas: inout Canvas) {
    if value == view.open.present {
      canvas.put(0, 0, "▸", .strong)
    } else if value == view.open.cursor {
      canvas.put(0, 0, "›", Style.strong.selected())
    }
    let captions = captions(of: value)
    if captions.isEmpty {
      canvas.text(1, 0, view.figures[value].isEmpty ? view.placeholder : "-", .soft)
    }
    for (y, caption) in zip(0..<canvas.height, captions) {
      canvas.text(
        1, y, caption.text, view.style(caption.figure, of: value), width: canvas.width - 1)
    }
  }
}
