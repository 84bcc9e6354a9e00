import Formatting

/// Converts the manual's Markdown to plain text. It supports headings, paragraphs, lists, fenced
/// code, links, pictures and tables. Everything except code is wrapped at 78 columns.
enum MarkdownText {
  private static let width = 78

  static func plain(_ markdown: String) -> String {
    var lines = markdown.split(separator: "\n", omittingEmptySubsequences: false)[...]
    var blocks: [[String]] = []
    while let line = lines.first {
      if line.isEmpty || line.hasPrefix("<!--") {
        lines.removeFirst()
      } else if line.hasPrefix("```") {
        let code = lines.dropFirst().prefix { $0 != "```" }
        blocks.append(code.map { $0.isEmpty ? "" : "  \($0)" })
        lines = lines.dropFirst(code.count + 2)
      } else {
        let block = lines.prefix { !$0.isEmpty && !$0.hasPrefix("<!--") }
        blocks.append(plain(block: block))
        lines = lines.dropFirst(block.count)
      }
    }
    return blocks.map { $0.joined(separator: "\n") }.joined(separator: "\n\n")
  }

  private static func plain(block: ArraySlice<Substring>) -> [String] {
    let text = block.joined(separator: "\n")
    switch text.first {
    case "#":
      let title = inline(text.drop { $0 == "#" }.dropFirst())
      let rule = text.hasPrefix("##") ? "-" : "="
      return [title, String(repeating: rule, count: title.count)]
    case "|": return table(block)
    case "!":
      // A terminal can't show the picture, but the command in its title draws the same screen.
      let parts = text.dropFirst(2).split(separator: "](")
      let command = parts[1].drop { $0 != "'" }.dropFirst().dropLast(2)
      return "[\(parts[0]) To see it:]".wrapped(width: width) + [
        "  \(command) --format text"
      ]
    case "-":
      return text.dropFirst(2).split(separator: "\n- ").flatMap { hanging("  - ", inline($0)) }
    default: return inline(text[...]).wrapped(width: width)
    }
  }

  /// Formats a Markdown table's rows as plain text and omits its header. If a row's first cell is
  /// long, that cell gets a line of its own. With more than two columns, so does every cell, after
  /// its column's heading.
  private static func table(_ lines: ArraySlice<Substring>) -> [String] {
    func cells(_ line: Substring) -> [String] {
      line.replacing("\\|", with: "\0").split(separator: "|", omittingEmptySubsequences: false)
        .dropFirst().dropLast().map { cell in
          inline(cell.dropFirst().dropLast()).replacing("`", with: "").replacing("\0", with: "|")
        }
    }
    let (headings, rows) = (cells(lines.first!), lines.dropFirst(2).map(cells))
    let nameWidth = rows.map(\.[0].columns).filter { $0 <= 30 }.max() ?? 0
    let indent = "".leftAligned(nameWidth + 4)
    return rows.flatMap { row in
      let texts = zip(headings, row).dropFirst().filter { !$1.isEmpty }.map { heading, cell in
        headings.count == 2 || heading == "meaning" ? cell : "\(heading): \(cell)"
      }
      let lines = texts.flatMap { hanging(indent, $0) }
      guard row[0].columns <= nameWidth, let first = lines.first else {
        return ["  " + row[0]] + lines
      }
      return ["  " + row[0].leftAligned(nameWidth + 2) + first.dropFirst(indent.count)]
        + lines.dropFirst()
    }
  }

  /// Wraps `text` with a hanging indent. The first line starts with `head`, and later lines are
  /// indented by the width of `head`.
  private static func hanging(_ head: String, _ text: String) -> [String] {
    text.wrapped(width: width - head.columns).enumerated().map { index, line in
      (index == 0 ? head : "".leftAligned(head.columns)) + line
    }
  }

  /// Converts Markdown links to plain text. Each link is replaced by its label. If the linked
  /// page's name differs from the label, the command that opens the page (`explain PAGE`) is added.
  /// Bold text loses its asterisks.
  private static func inline(_ text: Substring) -> String {
    var result = ""
    var rest = text
    while let middle = rest.firstRange(of: "]("),
      let start = rest[..<middle.lowerBound].lastIndex(of: "["),
      let end = rest[middle.upperBound...].firstIndex(of: ")")
    {
      let label = rest[rest.index(after: start)..<middle.lowerBound]
      let target = rest[middle.upperBound..<end]
      let page = target.prefix { $0 != "." && $0 != "#" }
      let isNamed = page.isEmpty || page.hasPrefix(label)
      result += rest[..<start] + label + (isNamed ? "" : " (`explain \(page)`)")
      rest = rest[end...].dropFirst()
    }
    return (result + rest).replacing("**", with: "")
  }
}
