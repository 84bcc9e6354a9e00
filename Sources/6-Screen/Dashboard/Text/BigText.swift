import CellUI

/// Draws numbers that are three rows high.
enum BigText {
  static let height = 3

  /// The large form of each character, as six rows of pixels. Each pixel is half a cell high.
  private static let shapes: [Character: [String]] = [
    "0": [".###.", "##.##", "##.##", "##.##", "##.##", ".###."],
    "1": [".##.", "###.", ".##.", ".##.", ".##.", "####"],
    "2": ["####.", "...##", "..##.", ".##..", "##...", "#####"],
    "3": ["####.", "...##", ".###.", "...##", "...##", "####."],
    "4": ["##.##", "##.##", "#####", "...##", "...##", "...##"],
    "5": ["#####", "##...", "####.", "...##", "...##", "####."],
    "6": [".###.", "##...", "####.", "##.##", "##.##", ".###."],
    "7": ["#####", "...##", "..##.", "..##.", ".##..", ".##.."],
    "8": [".###.", "##.##", ".###.", "##.##", "##.##", ".###."],
    "9": [".###.", "##.##", "##.##", ".####", "...##", ".###."],
    " ": ["..", "..", "..", "..", "..", ".."],
    ".": ["..", "..", "..", "..", "##", "##"],
    ",": ["..", "..", "..", "..", "##", ".#"],
  ]

  /// The width of `text` in columns, or nil if a character has no large form.
  static func columns(_ text: String) -> Int? {
    var sum = -1
    for character in text {
      guard let shape = shapes[character] else { return nil }
      sum += shape[0].utf8.count + 1
    }
    return max(0, sum)
  }

  /// Draws large text and returns the column after it. Characters that have no large form are
  /// skipped. In ASCII mode, ordinary bold text is drawn instead.
  @discardableResult
  static func draw(_ text: String, _ style: Style, _ canvas: inout Canvas, _ x: Int, _ y: Int)
    -> Int
  {
    guard !canvas.glyphs.isASCII else { return x + canvas.text(x, y + 1, text, style.with(.bold)) }
    var x = x
    for character in text {
      let shape = (shapes[character] ?? []).map { Array($0.utf8) }
      guard let width = shape.first?.count else { continue }
      for column in 0..<width {
        for row in 0..<height {
          let dot = UInt8(ascii: "#")
          let glyph: Unicode.Scalar? =
            switch (shape[row * 2][column] == dot, shape[row * 2 + 1][column] == dot) {
            case (true, true): "█"
            case (true, false): "▀"
            case (false, true): "▄"
            case (false, false): nil
            }
          if let glyph { canvas.put(x + column, y + row, glyph, style) }
        }
      }
      x += width + 1
    }
    return x
  }
}
