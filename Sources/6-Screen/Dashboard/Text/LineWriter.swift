import CellUI
import Formatting

/// Builds the wrapped lines of text for lessons and detail dialogs.
struct LineWriter {
  struct Line: Equatable {
    let text: String
    let style: Style
    /// The bar charts in this line. They are drawn over the blank parts of the line's text.
    var strips: [Strip] = []
  }

  /// A bar in a line of text. It is filled between `from` and `to`, which are fractions of its
  /// width.
  struct Strip: Equatable {
    var x: Int
    var width: Int
    var from = 0.0
    var to: Double
    var style: Style
  }

  let width: Int
  private(set) var lines: [Line] = []

  mutating func add(_ text: String, _ style: Style = .text, hanging: Int = 0) {
    // Text that fits is not wrapped: wrapping would collapse the spaces of a table.
    let wrapped =
      text.columns <= width ? [text] : TextWrap.lines(text, width: width, hanging: hanging)
    lines += wrapped.map { Line(text: $0, style: style) }
  }

  /// Adds a table row that contains small bar charts, given by `strips`.
  mutating func add(_ text: String, _ style: Style = .text, strips: [Strip]) {
    lines.append(Line(text: text, style: style, strips: strips))
  }

  /// Adds a heading, after a blank line unless it is the first line.
  mutating func heading(_ text: String) {
    if !lines.isEmpty { add("") }
    add(text, Style(.strong, .bold))
  }

  /// Adds a line with a name and its value, in two columns.
  mutating func pair(_ name: String, _ value: String, _ style: Style = .text, column: Int = 22) {
    let start = max(0, min(column, width / 3))
    let short = name.columns < start ? name : String(name.prefix(max(0, start - 1)))
    let head = short.leftAligned(start)
    let indent = String(repeating: " ", count: start)
    let rows =
      value.columns <= width - start ? [value] : TextWrap.lines(value, width: width - start)
    for (row, line) in rows.enumerated() { add((row == 0 ? head : indent) + line, style) }
  }
}
