import CellUI
import Formatting
import Products
import Studies

/// The rows of a page of failures, one line each, in fixed columns.
struct FailureTable {
  /// Follows the name of a row whose verdict is generic or has a caveat.
  static let mark = "*"
  private static let left = 3

  private let results: FailureResults
  private let cells: [FailureCells]
  private let strip: HarmStrip
  private let gap: Int
  /// The columns at which the strip and the worst share begin.
  private let starts: (strip: Int, worst: Int)
  /// The columns at which the recovery and the lost writes end.
  private let ends: (recovery: Int, lost: Int)

  init(_ results: FailureResults, width: Int) {
    self.results = results
    cells = results.rows.map { FailureCells($0.worst) }
    let isWide = width >= 100
    gap = isWide ? 3 : 1
    strip = HarmStrip(results.rows.compactMap(\.worst.cost), width: isWide ? 20 : 7)
    let worst = cells.reduce(11) { max($0, $1.worst.columns) }
    let recovery = cells.reduce("until healed".columns) { max($0, $1.recovery.columns) } + gap
    let lost = Self.lostTitle(isWide).columns + max(2, gap)
    let room = width - Self.left - strip.width - 2 * gap - worst - recovery - lost - 2
    let start = Self.left + max(1, min(room, 44)) + gap
    starts = (start, start + strip.width + gap)
    ends = (starts.worst + worst + recovery, starts.worst + worst + recovery + lost)
  }

  private static func lostTitle(_ isWide: Bool) -> String { isWide ? "lost writes" : "  lost" }

  var width: Int { ends.lost }
  /// The number of lines, with the headings.
  var height: Int { 1 + cells.count + results.sequences.count }

  func draw(_ canvas: inout Canvas, chosen: Int) {
    canvas.text(Self.left, 0, "failure, one run of each", .soft)
    canvas.text(starts.strip, 0, "0s", .soft)
    canvas.textRight(starts.strip + strip.width, 0, "\(strip.span)s", .soft)
    canvas.text(starts.worst + 2, 0, "at worst", .soft)
    canvas.textRight(ends.recovery, 0, "how long", .soft)
    canvas.textRight(ends.lost, 0, Self.lostTitle(gap > 1), .soft)
    let indices = Array(0..<height - 1)
    let first = Scroll.offset(0, selected: chosen, rows: canvas.height - 1, count: indices.count)
    canvas.inside(canvas.bounds.inset(top: 1)) { body in
      body.scrolling(indices, from: first) { index, y, body in
        if index < cells.count {
          drawFailure(index, y, &body)
        } else {
          draw(results.sequences[index - cells.count], y, &body)
        }
        body.clickable(y: y, .row(index))
        guard index == chosen else { return }
        body.pointer(1, y, "▶")
        // Without color, a shaded strip would be inverted, and would fuse with its neighbors.
        let end = starts.strip + (index < cells.count ? strip.width : 0)
        body.shade(Rect(x: 0, y: y, width: starts.strip, height: 1), .chip)
        body.shade(Rect(x: end, y: y, width: max(0, body.width - 1 - end), height: 1), .chip)
      }
    }
  }

  private func drawFailure(_ index: Int, _ y: Int, _ canvas: inout Canvas) {
    let (row, cells) = (results.rows[index], cells[index])
    let mark = results.isQualified(row) ? Self.mark : ""
    let room = starts.strip - gap - Self.left - mark.columns
    let title = row.titles.first { $0.columns <= room } ?? row.titles.last!
    canvas.text(Self.left, y, title, .text, width: room)
    canvas.text(Self.left + min(room, title.columns), y, mark, .soft)
    if let cost = row.worst.cost {
      canvas.phrase(starts.strip, y, strip.phrase(cost, canvas.glyphs))
    }
    canvas.phrase(starts.worst, y, cells.worst)
    canvas.phraseRight(ends.recovery, y, cells.recovery)
    canvas.phraseRight(ends.lost, y, cells.lost)
  }

  private func draw(_ finding: SequenceFinding, _ y: Int, _ canvas: inout Canvas) {
    let title = "Faults in a row: " + finding.harm.title.lowercasedFirst
    let x = max(starts.worst, Self.left + canvas.text(Self.left, y, title, .text) + 1)
    guard let need = finding.example?.need else {
      let isStarted = finding.tries > 0 || results.scenario.product != nil
      let progress = isStarted ? "searching" : "select to search"
      canvas.text(x, y, results.hasSearchedSequences ? finding.summary() : progress, .soft)
      return
    }
    let isMild = [.nothing, .crashesOrPartitions].contains(need)
    canvas.text(
      x, y, need.text, isMild ? Style(finding.harm == .lostWrites ? .failed : .stale) : .text)
  }
}
