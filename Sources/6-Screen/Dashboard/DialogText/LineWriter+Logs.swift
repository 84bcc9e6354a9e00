import CellUI
import Formatting

extension LineWriter {
  /// One server of a replica group, with the index of its last entry and of its last committed or
  /// applied entry.
  typealias Log = (cells: [String], style: Style, last: UInt64, safe: UInt64)

  /// Adds a row for each server, with its log as a bar. The bars' scale covers only the range in which
  /// the logs differ, so that a lag of a few entries is visible even in a long log.
  ///
  /// - Parameter word: What the green entries are, such as "committed".
  mutating func table(
    of logs: [Log], _ titles: [String], widths: [Int], barsAt x: Int, safe word: String
  ) {
    let end = logs.map(\.last).max() ?? 0
    let behind = end - (logs.map { min($0.last, $0.safe) }.min() ?? 0)
    let start = end - min(end, max(10, behind * 5 / 4))
    let width = max(0, min(40, width - x))
    func share(_ entry: UInt64) -> Double {
      end > start ? Double(max(entry, start) - start) / Double(end - start) : 0
    }
    func row(_ cells: [String]) -> String { zip(cells, widths).map { $0.leftAligned($1) }.joined() }
    heading("Nodes and their logs")
    add(row(titles), .soft)
    for log in logs {
      let safe = Strip(x: x, width: width, to: share(min(log.safe, log.last)), style: Style(.fresh))
      let rest = Strip(x: x, width: width, from: safe.to, to: share(log.last), style: Style(.stale))
      add(row(log.cells), log.style, strips: log.last > log.safe ? [safe, rest] : [safe])
    }
    add("Log entries \(start) to \(end): green is \(word), yellow is not yet \(word).", .soft)
  }
}
