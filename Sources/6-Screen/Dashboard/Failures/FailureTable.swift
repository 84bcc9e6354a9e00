import CellUI
import Formatting
import Products
import Studies

/// The rows of a page of failures. A text that is too long for its row continues on the next line.
struct FailureTable {
  private struct Row {
    let title: String
    let outcome: String
    let style: Style
    var lost: Phrase = ""
    var evidence: Evidence?
  }

  private var rows: [Row]
  private let width: Int
  /// The columns at which the title and the lost writes end.
  private let ends: (title: Int, lost: Int)
  /// Whether each mark has its word beside it, so that no legend is needed.
  let namesBasis: Bool

  private static let left = 3
  private static let gap = 2

  init(_ results: FailureResults, width: Int) {
    let single = results.rows.map(Self.row)
    let rows = single + results.sequences.map { Self.row($0, results) }
    func widest(_ columns: (Row) -> Int) -> Int { single.map(columns).max() ?? 0 }
    let first = max(36, widest(\.title.columns))
    let second = max(30, widest { $0.outcome.columns + Self.gap + $0.lost.columns })
    let label = widest { $0.evidence.map { $0.label.columns + 2 + Self.gap } ?? 0 }
    let room = width - Self.left - Self.gap - 1
    namesBasis = first + second + label <= room
    let free = room - (namesBasis ? label : label > 0 ? 2 : 1)
    let outcome = min(second, max(free - first, free / 2))
    let title = Self.left + max(1, min(first + 4, free - outcome))
    (self.rows, self.width, ends) = (rows, width, (title, title + Self.gap + outcome))
  }

  private static func row(_ row: FailureRow) -> Row {
    guard let cost = row.worst.cost else {
      return Row(title: row.title, outcome: "simulating", style: .soft, evidence: row.evidence)
    }
    let lost = cost.lostWritesText
    return Row(
      title: row.title, outcome: cost.effect, style: .outcome(cost),
      lost: cost.loss.writes > 0 ? .bold(lost, .failed) : .soft(lost), evidence: row.evidence)
  }

  private static func row(_ finding: SequenceFinding, _ results: FailureResults) -> Row {
    let title = "Faults in a row: " + finding.harm.title.lowercasedFirst
    guard let example = finding.example else {
      let isOpen = !results.hasSearchedSequences
      let isStarted = finding.tries > 0 || results.scenario.product != nil
      return Row(
        title: title,
        outcome: isOpen ? isStarted ? "searching" : "select to search" : finding.summary(),
        style: .soft)
    }
    let isMild = [.nothing, .crashesOrPartitions].contains(example.need)
    return Row(
      title: title, outcome: example.need.text,
      style: isMild ? Style(finding.harm == .lostWrites ? .failed : .stale, .bold) : .text)
  }

  private func cells(_ row: Row) -> (title: [String], outcome: [String]) {
    let lost = row.lost.isEmpty ? 0 : row.lost.columns + 1
    return (
      TextWrap.lines(row.title, width: ends.title - Self.left, hanging: 2),
      TextWrap.lines(row.outcome, width: max(1, ends.lost - ends.title - Self.gap - lost))
    )
  }

  /// For each line of the table, its row and its number within that row.
  private var lines: [(row: Int, line: Int)] {
    rows.indices.flatMap { index in
      let cells = cells(rows[index])
      return (0..<max(cells.title.count, cells.outcome.count)).map { (index, $0) }
    }
  }

  /// The number of lines, with the headings.
  var height: Int { lines.count + 1 }

  func draw(_ canvas: inout Canvas, chosen: Int) {
    canvas.hline(0, 0, canvas.width)
    // Otherwise the legend of the marks stands here.
    if namesBasis || rows.allSatisfy({ $0.evidence == nil }) {
      let heading = Phrase.soft(" worst case of each failure ")
      canvas.phrase(2, 0, .longest([heading, ""], within: ends.title - 2))
    }
    canvas.phrase(ends.title + Self.gap - 1, 0, .soft(" clients get "))
    canvas.phraseRight(ends.lost + 1, 0, .soft(" writes lost "))
    let (lines, height) = (lines, canvas.height - 1)
    let offset = Scroll.offset(
      0, selected: lines.lastIndex { $0.row == chosen }, rows: height, count: lines.count)
    // The rest of a row means nothing without its first line.
    let first =
      lines.indices.dropFirst(offset).first { lines[$0].line == 0 || lines[$0].row == chosen }
      ?? offset
    for (offset, (index, line)) in lines.dropFirst(first).prefix(max(0, height)).enumerated() {
      let (row, y, isChosen) = (rows[index], offset + 1, index == chosen)
      let (cells, background) = (cells(row), isChosen ? Role.chip : .page)
      if isChosen {
        canvas.fill(Rect(x: 1, y: y, width: width - 2, height: 1), " ", Style(.text, on: .chip))
      }
      canvas.clickable(y: y, .row(index))
      if line < cells.title.count {
        canvas.text(Self.left, y, cells.title[line], Style.text.on(background))
      }
      if line < cells.outcome.count {
        canvas.text(ends.title + Self.gap, y, cells.outcome[line], row.style.on(background))
      }
      guard line == 0 else { continue }
      if isChosen {
        canvas.put(1, y, "▶", Style(.strong, .bold, on: .chip))
        canvas.placeCursor(1, y)
      }
      canvas.phraseRight(ends.lost, y, row.lost, on: background)
      guard let evidence = row.evidence else { continue }
      let mark = Phrase.mark(evidence.basis) + .soft(namesBasis ? " \(evidence.label)" : "")
      canvas.phrase(ends.lost + (namesBasis ? Self.gap : 1), y, mark, on: background)
    }
    Scroll.drawBar(&canvas, x: width - 1, y: 1, rows: height, offset: first, count: lines.count)
  }
}

extension Style {
  /// The style of the words on what clients get.
  fileprivate static func outcome(_ cost: Risk.Cost) -> Style {
    if cost.settlement.staysDown || cost.hidesNewWrites { return Style(.failed, .bold) }
    if cost.worstHarm?.kind == .stale { return Style(.stale) }
    return cost.recoveryTime != .zero ? .strong : cost.worstHarm == nil ? .soft : .text
  }
}

extension Phrase {
  static func mark(_ basis: Basis) -> Phrase {
    switch basis {
    case .measured: .strong("●")
    case .documented: Phrase("◐")
    case .generic: .soft("○")
    }
  }
}
