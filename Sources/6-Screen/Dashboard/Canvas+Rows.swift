import CellUI

// Draws the lines of a text and the rows of a list.
extension Canvas {
  /// Writes one phrase in each row, and returns the row below the last.
  @discardableResult
  mutating func lines(_ x: Int, _ y: Int, _ lines: some Collection<Phrase>, end: Int? = nil) -> Int
  {
    for (y, line) in zip(y..., lines) { phrase(x, y, line, end: end) }
    return y + lines.count
  }

  /// Draws as many rows as fit from the index `first` on, and a scroll bar in the last column.
  mutating func scrolling<Row>(
    _ rows: [Row], from first: Int, _ draw: (Row, _ y: Int, inout Canvas) -> Void
  ) {
    for (y, row) in rows.dropFirst(first).prefix(height).enumerated() { draw(row, y, &self) }
    Scroll.drawBar(&self, x: width - 1, y: 0, rows: height, offset: first, count: rows.count)
  }

  /// Marks the selected row, and rests the terminal's cursor on it.
  mutating func pointer(
    _ x: Int, _ y: Int, _ glyph: Unicode.Scalar = "▸", on background: Role = .page
  ) {
    put(x, y, glyph, Style.strong.on(background))
    placeCursor(x, y)
  }

  /// Gives a background to the cells in `rect` that have none of their own.
  mutating func shade(_ rect: Rect, _ background: Role) {
    restyle(rect) { $0.background == .page ? $0.on(background) : $0 }
  }
}

extension Phrase {
  /// Wraps a text to `width` columns, in a column to the right of `label`. The last of `rows` lines
  /// holds all that is left.
  static func wrapped(
    _ text: String, _ style: Style = .text, width: Int, after label: Phrase = "", rows: Int = .max
  ) -> [Phrase] {
    var lines = TextWrap.lines(text, width: width)
    if (1..<lines.count).contains(rows) {
      lines[(rows - 1)...] = [lines[(rows - 1)...].joined(separator: " ")]
    }
    let indent = Phrase(String(repeating: " ", count: label.columns))
    return lines.enumerated().map { ($0 == 0 ? label : indent) + Phrase($1, style) }
  }
}
