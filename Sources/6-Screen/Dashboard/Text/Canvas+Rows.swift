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

  /// Writes the first of `wordings` that fits inside the border, in the middle of a box.
  mutating func centered(_ y: Int, _ wordings: [Phrase]) {
    let text = Phrase.longest(wordings, within: width - 2)
    phrase((width - text.columns) / 2, y, text)
  }

  /// Whether the terminal can show a color in several shades. One of 16 colors can't.
  var hasShades: Bool { [.direct, .indexed].contains(palette.depth) && !glyphs.isASCII }

  /// Gives a background to the cells in `rect` that have none of their own.
  mutating func shade(_ rect: Rect, _ background: Role) {
    restyle(rect) { $0.background == .page ? $0.on(background) : $0 }
  }
}

extension Rect {
  /// The column in which a wire meets a box.
  var middle: Int { x + (width - 1) / 2 }
}

extension Phrase {
  /// Breaks the phrase in two if it is wider than `width`, after a word that ends in the first of `marks`
  /// with which both parts fit. Returns nil if there is none.
  func broken(at width: Int, after marks: [String]) -> [Phrase]? {
    guard columns > width else { return [self] }
    guard columns <= 2 * width + 1 else { return nil }
    let words = parts.flatMap { part in
      part.text.split(separator: " ", omittingEmptySubsequences: false).enumerated().flatMap {
        let word = String($1)
        return ($0 > 0 ? [Phrase(" ", part.style)] : []) + [
          part.isKey ? .key(word) : Phrase(word, part.style)
        ]
      }
    }
    let breaks = words.indices.filter { words[$0].text == " " }.map {
      [words[..<$0].joined(""), words[($0 + 1)...].joined("")]
    }.filter { $0.allSatisfy { $0.columns <= width } }
    return marks.lazy.compactMap { mark in breaks.last { $0[0].text.hasSuffix(mark) } }.first
  }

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
