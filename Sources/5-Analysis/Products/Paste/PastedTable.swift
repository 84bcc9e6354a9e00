import PastedText

/// A text table with vertical bars between its cells, as etcdctl and patronictl print it.
struct PastedTable {
  /// A row with the titles of its own header, since a later listing may have other columns.
  struct Row {
    fileprivate let titles: [String]
    fileprivate(set) var cells: [String]
    /// The indices of the pasted lines that the row was read from.
    fileprivate(set) var lines: [Int]
    let firstLine: Int
    /// The number of repeated header lines above the row.
    let repetition: Int

    var text: Substring { cells.joined(separator: " | ")[...] }

    subscript(title: String) -> String { all([title]).first ?? "" }

    /// The cells of every column that has one of these titles.
    func all(_ wanted: [String]) -> [String] {
      zip(titles, cells).filter { wanted.contains($0.0) }.map(\.1)
    }
  }

  /// A header with one of these begins another table, even if no prompt comes before it.
  private static let tellingTitles = ["member", "endpoint", "peer addrs", "sync_state"]

  let rows: [Row]
  let headerLines: Set<Int>

  /// Parses a table from pasted lines. Returns nil unless a header row has all the `wanted` column
  /// titles.
  init?(_ lines: PastedLines, with wanted: [String]) {
    guard lines.has("|") else { return nil }
    let bars = Self.bars(lines)
    let records = lines.records(
      { Self.beginsRow($0) || $0.first == "+" || $0.first == "-" },
      isComplete: { row in
        row.first != "|" || row.last == "|" || bars > 0 && row.count { $0 == "|" } >= bars
      },
      continues: { row, line, _ in
        // A row that is closed goes on only if a wrap came right after one of its bars.
        line.has("|")
          && (row.last != "|" || line.last == "|" || (row + line).count { $0 == "|" } <= bars)
      }
    ).filter { $0.text.first == "|" }
    var (titles, repetition, output) = ([String](), -1, -1)
    var (all, headerLines) = ([Row](), Set<Int>())
    for record in records {
      // Text after the last `|` is not part of the table, so its line is left over.
      let row = record.text.split(separator: "|", omittingEmptySubsequences: false).dropFirst()
        .dropLast().map { $0.words.joined(separator: " ") }
      let lower = row.map { $0.lowercased() }
      let used = record.lines.dropLast(record.text.last == "|" ? 0 : 1)
      if wanted.allSatisfy(lower.contains) {
        headerLines.formUnion(used)
        (titles, repetition, output) = (lower, repetition + 1, record.output)
      } else if lower.contains(where: Self.tellingTitles.contains) {
        output = -1
      } else if record.output == output, row.count == titles.count {
        all.append(
          Row(
            titles: titles, cells: row, lines: Array(used), firstLine: record.lines[0],
            repetition: repetition))
      }
    }
    guard repetition >= 0 else { return nil }
    (rows, self.headerLines) = (all, headerLines)
  }

  /// A shell's prompt, such as `|--$`, may begin with a bar too. A row has more bars or, if it was
  /// wrapped within its first cell, a space after the only one.
  private static func beginsRow(_ line: Substring) -> Bool {
    guard line.first == "|", !"$#".contains(line.words[0].last!) else { return false }
    return line.dropFirst().contains("|") || line.words[0] == "|" && !line.contains("$ ")
  }

  /// Returns the number of `|` characters in a complete row, or 0 if unknown. It equals the number
  /// of `+` characters in the table's border.
  ///
  /// The count is needed because a complete row doesn't always end with `|`: the user may have
  /// typed a remark after the row.
  private static func bars(_ lines: PastedLines) -> Int {
    var (maxCount, runningCount) = (0, 0)
    for line in lines.lines {
      let isBorder = line.first == "+" || line.first == "-"
      runningCount = isBorder ? runningCount + line.count { $0 == "+" } : 0
      maxCount = max(maxCount, runningCount)
    }
    return maxCount
  }

  /// The rows, where one whose cell under `title` is empty continues the cells of the row above.
  func joinedRows(startingWith title: String) -> [Row] {
    self.rows.reduce(into: []) { rows, row in
      if !row[title].isEmpty {
        rows.append(row)
      } else if rows.last?.repetition == row.repetition {
        rows[rows.count - 1].lines += row.lines
        for (index, cell) in row.cells.enumerated() where !cell.isEmpty {
          rows[rows.count - 1].cells[index] += " " + cell
        }
      }
    }
  }
}
