import Formatting

extension Canvas {
  /// Writes text that is wrapped to `width` columns, in at most `rows` rows.
  public mutating func paragraph(
    _ x: Int, _ y: Int, _ string: String, _ style: Style, width: Int, rows: Int = .max
  ) {
    for (y, line) in zip(y..., TextWrap.lines(string, width: width).prefix(rows)) {
      text(x, y, line, style)
    }
  }
}

/// Wraps text into lines.
public enum TextWrap {
  /// Wraps text into lines of at most `width` columns, with a minimum width of 2. Breaks at spaces,
  /// keeps existing line breaks, and splits words longer than a line. A paragraph's continuation
  /// lines are indented by `hanging` spaces.
  public static func lines(_ text: String, width: Int, hanging: Int = 0) -> [String] {
    let maxWidth = max(2, width)
    let indent = String(repeating: " ", count: min(max(0, hanging), maxWidth - 2))
    return text.split(separator: "\n", omittingEmptySubsequences: false)
      .flatMap { wrap($0, maxWidth, indent) }
  }

  /// Returns as many whole sentences as fit in `width`. If even the first sentence is too long,
  /// returns the whole text.
  public static func sentences(_ text: String, width: Int) -> String {
    guard text.columns > width else { return text }
    var fitting = ""
    for sentence in text.split(separator: ". ") {
      let longer = fitting + (fitting.isEmpty ? "" : " ") + sentence + "."
      if longer.columns > width { break }
      fitting = longer
    }
    return fitting.isEmpty ? text : fitting
  }

  /// Splits a paragraph into words. A number and its unit count as one word, so that a line never
  /// breaks between them.
  private static func words(_ paragraph: Substring) -> [Substring] {
    var words: [Substring] = []
    for word in paragraph.split(separator: " ") {
      if let last = words.last, last.last?.isNumber == true,
        ["%", "ms", "s"].contains(word.prefix { $0 != "." && $0 != "," }),
        last.endIndex == paragraph.index(before: word.startIndex)
      {
        words[words.count - 1] = paragraph[last.startIndex..<word.endIndex]
      } else {
        words.append(word)
      }
    }
    return words
  }

  private static func wrap(_ paragraph: Substring, _ maxWidth: Int, _ indent: String) -> [String] {
    var result: [String] = []
    // Keep the indentation before the first word.
    var used = min(paragraph.prefix { $0 == " " }.count, maxWidth - 2)
    var line = String(repeating: " ", count: used)
    var hasWord = false
    func startLine() {
      result.append(line)
      line = indent
      used = indent.utf8.count
      hasWord = false
    }
    for word in words(paragraph) {
      let columns = word.columns
      if hasWord && used + 1 + columns > maxWidth { startLine() }
      if hasWord {
        line += " "
        used += 1
      }
      hasWord = true
      if used + columns <= maxWidth {
        line += word
        used += columns
        continue
      }
      for scalar in word.unicodeScalars {
        if used + scalar.columns > maxWidth {
          startLine()
          hasWord = true
        }
        line.unicodeScalars.append(scalar)
        used += scalar.columns
      }
    }
    return result + [line]
  }
}
