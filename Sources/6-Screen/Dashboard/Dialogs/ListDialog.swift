import CellUI
import Formatting

/// A dialog with a list of rows to choose from. Typing filters the rows, and Enter acts on the
/// selected row. A text that is too long for its row is wrapped.
struct ListDialog: Dialog {
  var title: String
  /// The dialog's preferred width, which fits the longest row. On a narrow screen, the dialog may
  /// be narrower.
  var width: Int
  /// Titles above the columns of `ListRow.values`.
  var columns: [String] = []
  /// What stands before those titles, and in the rule of the detail pane, while values are in sight.
  var corner = ""
  var legend = Phrase()
  /// A row that belongs to the selected one, and stands first in the detail pane.
  var pinned: ListRow?
  var enterLabel: String
  /// Why Enter does nothing on the selected row, if it does nothing.
  var enterRefusal: String?
  var enterHelp: String?
  var extraKeys: [ScreenKey] = []
  /// A pane below the list that describes the selected row, with as many whole sentences as fit.
  var detail: (rows: Int, text: String)?
  var isFilterable = true
  /// What stands before the filter.
  var prompt = Phrase.soft("type to filter: ")
  let overlay: Overlay
  private let table: Table
  private var rows: [(index: Int, row: ListRow)] { table.rows }
  /// The rows that pass the filter.
  var listedRows: [ListRow] { rows.map(\.row) }
  /// Called when the user presses Enter. The first argument is the selected row's index in the
  /// unfiltered list.
  let onEnter: (Int, inout AppReducer) -> Void

  init(
    _ title: String, width: Int, columns: [String] = [], _ overlay: Overlay, rows: [ListRow],
    rest: String = "more: type to search", enterLabel: String,
    onEnter: @escaping (Int, inout AppReducer) -> Void
  ) {
    self.title = title
    self.columns = columns
    self.overlay = overlay
    self.enterLabel = enterLabel
    self.onEnter = onEnter
    let filter = overlay.filter.text
    table = overlay.cached(for: rows, filter, columns, rest) { Table(rows, filter, columns, rest) }
    // Rows with a name column of their own have made room for their values.
    let values = rows.contains { $0.nameWidth != nil } ? 0 : table.valueWidths.reduce(0, +)
    self.width = max(
      width,
      Self.nameColumn(table.widest.key) + min(Self.nameLimit, table.widest.name) + table.widest.text
        + values + 8)
  }

  /// The filtered, measured and wrapped rows, which stay the same while the selection moves.
  private final class Table {
    /// The rows that pass the filter, with their indices in the full list.
    let rows: [(index: Int, row: ListRow)]
    /// The heading that counts the rows that only a search shows, if there are any.
    let restHeading: String?
    /// The widths of the longest shortcut, name and description among all rows.
    let widest: (key: Int, name: Int, text: Int)
    let valueWidths: [Int]
    /// The lines for the width that was last asked for.
    var wrapped: (width: Int, lines: [Line])?

    init(_ all: [ListRow], _ filter: String, _ columns: [String], _ rest: String) {
      rows = all.matching(filter).map { ($0, all[$0]) }
      let hidden = filter.isEmpty ? all.count - rows.count : 0
      restHeading = hidden > 0 ? "\(hidden) \(rest)" : nil
      // Measure all rows, not only the matches, so that the columns don't move while the user types.
      widest = all.reduce(into: (key: 0, name: 0, text: 0)) {
        $0.key = max($0.key, $1.key.columns)
        $0.name = max($0.name, $1.name.columns)
        $0.text = max($0.text, $1.text.columns)
      }
      valueWidths = (0..<(all.map(\.values.count).max() ?? 0)).map { index in
        let isTitled = columns.indices.contains(index)
        return all.reduce(isTitled ? columns[index].columns : 0) {
          max($0, $1.values.indices.contains(index) ? $1.values[index].columns : 0)
        } + 2
      }
    }
  }

  func count(_ size: Size) -> Int { rows.count }
  var note: Phrase {
    guard isFilterable else { return "" }
    return prompt + .strong(overlay.filter.text + "▏")
  }
  var keys: [ScreenKey] {
    let select = [.rows("choose", help: "Select a row.")] + extraKeys + [.close()]
    guard let index = chosenIndex else { return select + [.note("Enter", "")] }
    guard !enterLabel.isEmpty else { return select }
    return [.enter(enterLabel, help: enterHelp, refusal: enterRefusal) { onEnter(index, &$0) }]
      + select
  }

  private enum Line: Equatable {
    case blank
    case heading(String)
    /// The first line of a row, with the part of its text that fits there.
    case row(Int, text: String)
    /// More of a row's text, starting at column `x`.
    case rest(Int, text: String, x: Int)

    var row: Int? {
      switch self {
      case .row(let row, _), .rest(let row, _, _): row
      case .blank, .heading: nil
      }
    }
  }

  /// The lines of the list as displayed: the rows, plus headings and blank lines between groups.
  private func lines(width: Int) -> [Line] {
    if let wrapped = table.wrapped, wrapped.width == width { return wrapped.lines }
    var lines: [Line] = []
    func addHeading(_ text: String) { lines += (lines.isEmpty ? [] : [.blank]) + [.heading(text)] }
    for index in rows.indices {
      let group = rows[index].row.group
      if group != (index == 0 ? "" : rows[index - 1].row.group) { addHeading(group) }
      lines += self.lines(ofRow: index, width: width)
    }
    if let heading = table.restHeading { addHeading(heading) }
    table.wrapped = (width, lines)
    return lines
  }

  /// Wraps a row's text in its column. If that column is narrow, the text goes below the name.
  private func lines(ofRow index: Int, width: Int) -> [Line] {
    let row = rows[index].row
    let start = textStart(row, width)
    let room = textEnd(row, width) - start
    if row.text.columns <= max(0, room) { return [.row(index, text: row.text)] }
    guard room >= 45 else {
      let x = nameColumn + 2
      return [.row(index, text: "")]
        + TextWrap.lines(row.text, width: width - x - 2).map { .rest(index, text: $0, x: x) }
    }
    return TextWrap.lines(row.text, width: room).enumerated().map {
      $0 == 0 ? .row(index, text: $1) : .rest(index, text: $1, x: start)
    }
  }

  /// The height of the detail pane with its rule, or 0 if there is none.
  private var detailHeight: Int { detail.map { 1 + $0.rows } ?? 0 }

  func height(width: Int) -> Int {
    // With fewer than three lines, the frame would have no room for the keys.
    max(3, lines(width: width).count) + (columns.isEmpty ? 1 : 2) + detailHeight
  }

  /// The index of the first visible line, and the canvas rows that the list occupies.
  private func window(_ size: Size) -> (first: Int, rows: Range<Int>) {
    let lines = lines(width: size.width)
    let below = size.height >= 10 ? detailHeight : 0
    // Reserve the top row for the column titles. If there are none, reserve it as padding, but only
    // if the list has room to spare.
    let top = columns.isEmpty && lines.count + below >= size.height ? 0 : 1
    let height = max(0, size.height - top - below)
    let chosen = chosen
    let start = lines.firstIndex { $0.row == chosen } ?? 0
    let end = max(start, (lines[start...].firstIndex { $0.row != chosen } ?? lines.count) - 1)
    // Keep two lines visible above and below the selected row, so that a heading just above the row
    // stays on screen.
    let margin = height > 6 ? 2 : 0
    let wanted = overlay.first ?? start - height / 2
    let near = min(max(wanted, end + margin + 1 - height), start - margin)
    return (max(0, min(near, lines.count - height)), top..<top + height)
  }

  func first(_ size: Size) -> Int? { window(size).first }

  func page(_ size: Size) -> Int {
    let (first, shown) = window(size)
    let rows = lines(width: size.width).dropFirst(first).prefix(shown.count).count {
      if case .row = $0 { true } else { false }
    }
    return max(1, rows - 1)
  }

  private static func nameColumn(_ key: Int) -> Int { key > 0 ? 3 + min(9, key) : 2 }
  private var nameColumn: Int { Self.nameColumn(table.widest.key) }
  /// The maximum width of the list's name column. If a name is longer, the description next to it
  /// is pushed to the right.
  private static let nameLimit = 44
  private func textStart(_ row: ListRow, _ width: Int) -> Int {
    let column = row.nameWidth ?? min(table.widest.name, width < 90 ? 24 : Self.nameLimit)
    return nameColumn + max(column, row.name.columns) + 2
  }
  /// Returns the screen column at which a list entry's text must end so as not to overlap the
  /// values on its right.
  private func textEnd(_ row: ListRow, _ width: Int) -> Int {
    guard let first = row.values.firstIndex(where: { !$0.isEmpty }) else { return width - 2 }
    let others = table.valueWidths[(first + 1)...].reduce(0, +)
    return width - 4 - others - row.values[first].columns
  }

  func draw(_ canvas: inout Canvas) {
    let lines = lines(width: canvas.width)
    guard !lines.isEmpty else {
      canvas.text(
        1, 1, "Nothing matches '\(overlay.filter.text)'. Backspace edits the filter.", .text)
      return
    }
    let (first, shown) = window(canvas.bounds.size)
    var hasValues = false
    for (y, line) in zip(shown, lines.dropFirst(first)) {
      let isChosen = line.row == chosen
      let style = isChosen ? Style.text.on(.chip) : .soft
      if isChosen { canvas.fill(Rect(x: 0, y: y, width: canvas.width - 1, height: 1), " ", style) }
      switch line {
      case .blank: break
      case .heading(let text): canvas.text(1, y, text, .soft, width: canvas.width - 2)
      case .row(let index, let text):
        drawRow(rows[index].row, isChosen: isChosen, y, &canvas)
        canvas.text(textStart(rows[index].row, canvas.width), y, text, style)
        hasValues = hasValues || !rows[index].row.values.isEmpty
      case .rest(_, let text, let x): canvas.text(x, y, text, style)
      }
      if let row = line.row { canvas.clickable(y: y, .row(row)) }
    }
    Scroll.drawBar(
      &canvas, x: canvas.width - 1, y: shown.lowerBound, rows: shown.count, offset: first,
      count: lines.count)
    if hasValues {
      canvas.text(1, 0, corner, .soft)
      drawValues(columns.map(Phrase.soft), 0, on: .page, &canvas)
    }
    guard shown.upperBound < canvas.height, let detail else { return }
    canvas.hline(0, shown.upperBound, canvas.width)
    if hasValues, !legend.isEmpty {
      canvas.phraseRight(
        canvas.width - 1, shown.upperBound, .longest([" " + legend + " "], within: canvas.width))
    }
    let (width, top) = (canvas.width - 2, shown.upperBound + (pinned == nil ? 1 : 2))
    if let pinned {
      drawRow(pinned, isChosen: false, top - 1, &canvas)
      canvas.text(textStart(pinned, canvas.width), top - 1, pinned.text, .soft)
    }
    let height = shown.upperBound + 1 + detail.rows - top
    let fitsWhole = TextWrap.lines(detail.text, width: width).count <= height
    let text = TextWrap.sentences(detail.text, width: fitsWhole ? .max : (width - 6) * height)
    canvas.paragraph(1, top, text, .text, width: width)
  }

  private var chosen: Int { min(overlay.row, rows.count - 1) }

  private func drawValues(_ values: [Phrase], _ y: Int, on background: Role, _ canvas: inout Canvas)
  {
    var end = canvas.width - 2
    for (value, width) in zip(values, table.valueWidths).reversed() {
      canvas.phraseRight(end, y, value, on: background)
      end -= width
    }
  }

  private func drawRow(_ row: ListRow, isChosen: Bool, _ y: Int, _ canvas: inout Canvas) {
    let background: Role = isChosen ? .chip : .page
    if isChosen { canvas.pointer(0, y, "▶", on: .chip) }
    canvas.phrase(2, y, .key(row.key), end: nameColumn - 1)
    drawValues(row.values, y, on: background, &canvas)
    let start = textStart(row, canvas.width)
    let name = row.isDimmed ? Style.soft : .strong
    canvas.text(
      nameColumn, y, row.name, name.on(background),
      width: min(textEnd(row, canvas.width), start - 1) - nameColumn)
  }

  /// The selected row's index in the full list; nil if no row is selected.
  var chosenIndex: Int? { chosen < 0 ? nil : rows[chosen].index }
}
