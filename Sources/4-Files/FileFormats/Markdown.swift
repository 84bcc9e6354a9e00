/// Writes any text into a Markdown document so that it is displayed as it is.
public enum Markdown {
  /// The text for a heading, a table cell or the middle of a line.
  public static func inline(_ text: String) -> String {
    let characters = Array(text.split(whereSeparator: \.isWhitespace).joined(separator: " "))
    func isInWord(_ index: Int) -> Bool {
      characters.indices.contains(index)
        && (characters[index].isLetter || characters[index].isNumber)
    }
    var result = ""
    for (index, character) in characters.enumerated() {
      // Compare scalars, because a sign is markup even if a combining mark follows it.
      let isMarkup =
        switch character.unicodeScalars.first {
        case "\\", "|", "*", "`", "<", "[", "~", "&": true
        case "_": !(isInWord(index - 1) && isInWord(index + 1))
        case "#": !isInWord(index - 1)
        default: false
        }
      result += isMarkup ? "\\\(character)" : "\(character)"
    }
    return result
  }

  /// The text for the start of a paragraph or of a list item, where `>`, `-` or `1.` would begin a
  /// quotation or a list.
  public static func paragraph(_ text: String) -> String {
    let text = inline(text)
    let digits = text.prefix { $0.isASCII && $0.isNumber }
    let rest = text[digits.endIndex...]
    let beginsBlock =
      digits.isEmpty
      ? rest.first.map(">-+".contains) == true
      : [".", ")"].contains(rest.prefix { $0 != " " })
    return beginsBlock ? "\(digits)\\\(rest)" : text
  }

  /// A table whose other columns than the first are right-aligned. The headings are Markdown already.
  public static func table(_ headings: [String], _ rows: [[String]]) -> String {
    func line(_ cells: [String]) -> String { "| " + cells.joined(separator: " | ") + " |\n" }
    return line(headings) + "|---|" + String(repeating: "--:|", count: headings.count - 1) + "\n"
      + rows.map { line($0.map(inline)) }.joined()
  }

  /// The text as a code span, between more backticks than it has in a row.
  public static func code(_ text: String) -> String {
    guard let longest = text.split(whereSeparator: { $0 != "`" }).map(\.count).max() else {
      return "`\(text)`"
    }
    let fence = String(repeating: "`", count: longest + 1)
    return "\(fence) \(text) \(fence)"
  }
}
