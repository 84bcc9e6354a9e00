import CellUI
import Formatting
import Products
import Studies

/// The rows of a page of failures. A text that is too long for its row continues on the next line.
struct FailureTable {
  private struct Row {
    let title: String
    var initial: Phrase = ""
    /// The outcome's wordings, the longest first.
    let outcomes: [String]
    let style: Style
    var lost: Phrase = ""
    var evidence: Evidence?
  }

  private var rows: [Row]
  private let width: Int
  /// The columns at which `initial` and `lost` end.
  private let ends: (initial: Int, lost: Int)
  /// Whether each mark has its word beside it, so that no legend is needed.
  let namesBasis: Bool

  private static let left = 3
  private static let gap = 2

  init(_ results: FailureResults, width: Int) {
    let single = results.rows.map(Self.row)
    let rows = single + results.sequences.map { Self.row($0, results) }
    func widest(_ columns: (Row) -> Int) -> Int { single.map(columns).max() ?? 0 }
    let first = max(36, widest { $0.title.columns + Self.gap + $0.initial.columns })
    let (long, short) = (
      max(24, widest { $0.outcomes[0].columns + Self.gap + $0.lost.columns }),
      max(22, widest { $0.outcomes.last!.columns + 1 + $0.lost.columns })
    )
    let label = widest { $0.evidence.map { $0.label.columns + 2 + Self.gap } ?? 0 }
    let room = width - Self.left - Self.gap - 1
    namesBasis = first + short + label <= room
    let free = room - (namesBasis ? label : label > 0 ? 2 : 1)
    let second = max(min(long, free - first), min(short, free / 3))
    let initial = Self.left + max(1, min(first + 4, free - second))
    (self.rows, self.width, ends) = (rows, width, (initial, initial + Self.gap + second))
  }

  private static func row(_ row: FailureRow) -> Row {
    guard let cost = row.worst.cost else {
      return Row(title: row.title, outcomes: ["measuring"], style: .soft, evidence: row.evidence)
    }
    return Row(
      title: row.title, initial: .initialHarm(row.initialHarm),
      outcomes: [cost.recovery, cost.shortRecovery], style: .outcome(cost),
      lost: .lostWrites(cost), evidence: row.evidence)
  }

  private static func row(_ finding: SequenceFinding, _ results: FailureResults) -> Row {
    let title = "Faults in a row: " + finding.harm.title.lowercasedFirst
    guard let example = finding.example else {
      let isOpen = !results.hasSearchedSequences
      let isStarted = finding.tries > 0 || results.scenario.product != nil
      return Row(
        title: title,
        outcomes: [isOpen ? isStarted ? "searching" : "select to search" : finding.summary()],
        style: .soft)
    }
    let isMild = [.nothing, .crashesOrPartitions].contains(example.need)
    return Row(
      title: title, outcomes: [example.need.text],
      style: isMild ? Style(finding.harm == .lostWrites ? .failed : .stale, .bold) : .text)
  }

  private func cells(_ row: Row) -> (title: [String], outcome: [String]) {
    func room(_ span: Int, beside other: Phrase) -> Int {
      max(1, span - (other.isEmpty ? 0 : other.columns + 1))
    }
    let second = room(ends.lost - ends.initial - Self.gap, beside: row.lost)
    let outcome = row.outcomes.first { $0.columns <= second } ?? row.outcomes.last!
    return (
      TextWrap.lines(
        row.title, width: room(ends.initial - Self.left, beside: row.initial), hanging: 2),
      TextWrap.lines(outcome, width: second)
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
    canvas.phraseRight(ends.initial + 1, 0, .soft(" at first "))
    canvas.phrase(ends.initial + Self.gap - 1, 0, .soft(" then "))
    canvas.phraseRight(ends.lost + 1, 0, .soft(" writes lost "))
    let (lines, height) = (lines, canvas.height - 1)
    let first = Scroll.offset(
      0, selected: lines.lastIndex { $0.row == chosen }, rows: height, count: lines.count)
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
        canvas.text(ends.initial + Self.gap, y, cells.outcome[line], row.style.on(background))
      }
      guard line == 0 else { continue }
      if isChosen {
        canvas.put(1, y, canvas.glyphs.pointer, Style(.strong, .bold, on: .chip))
        canvas.placeCursor(1, y)
      }
      canvas.phraseRight(ends.initial, y, row.initial, on: background)
      canvas.phraseRight(ends.lost, y, row.lost, on: background)
      guard let evidence = row.evidence else { continue }
      let mark = Phrase.mark(evidence.basis) + .soft(namesBasis ? " \(evidence.label)" : "")
      canvas.phrase(ends.lost + (namesBasis ? Self.gap : 1), y, mark, on: background)
    }
    Scroll.drawBar(&canvas, x: width - 1, y: 1, rows: height, offset: first, count: lines.count)
  }
}

extension Style {
  /// The style of the words on whether and when the cluster recovers.
  static func outcome(_ cost: Risk.Cost) -> Style {
    if cost.settlement.staysDown || cost.hidesNewWrites { return Style(.failed, .bold) }
    return cost.recoveryTime == .zero ? .soft : .strong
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

  static func initialHarm(_ harm: InitialHarm?) -> Phrase {
    guard let harm else { return .soft(InitialHarm.noneText) }
    switch harm.kind {
    case .failed: return Phrase(harm.text, Style(.failed))
    case .stale: return Phrase(harm.text, Style(.stale))
    case .waiting, .slow: return Phrase(harm.text)
    }
  }

  static func lostWrites(_ cost: Risk.Cost) -> Phrase {
    cost.loss.writes > 0 ? .bold(cost.lostWritesText, .failed) : .soft(cost.lostWritesText)
  }
}
