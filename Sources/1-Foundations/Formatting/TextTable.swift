/// A plain-text table whose first column is left-aligned and whose other columns are right-aligned.
public struct TextTable {
  private var rows: [[String]]

  public init(_ headings: [String]) { rows = [headings] }

  public mutating func append(_ row: [String]) {
    precondition(row.count == rows[0].count, "a row of \(row.count) for \(rows[0].count) columns")
    rows.append(row)
  }

  /// The table with a line feed after each row.
  public var text: String { lines(indent: "").map { $0 + "\n" }.joined() }

  /// The table's rows, indented by two spaces for display under a heading.
  public var lines: [String] { lines(indent: "  ") }

  private func lines(indent: String) -> [String] {
    let widths = rows[0].indices.map { column in rows.map { $0[column].columns }.max() ?? 0 }
    return rows.map { row in
      let cells = row.enumerated().map { column, cell in
        column == 0 ? cell.leftAligned(widths[0]) : cell.rightAligned(widths[column])
      }
      var line = indent + cells.joined(separator: "  ")
      while line.last == " " { line.removeLast() }
      return line
    }
  }
}
