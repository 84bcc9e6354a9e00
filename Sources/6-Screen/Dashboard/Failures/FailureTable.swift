import CellUI
import Formatting
import Products
import Studies

/// The rows of a page of failures. A text that is too long for its row continues on the next line.
struct FailureTable {
  private struct Row {
    let title: String
    let facts: [Risk.Cost.Cells]
    let style: Style
    var cost: Risk.Cost?
    var evidence: Evidence?
  }

  private var rows: [Row]
  private let width: Int
  private let strip: HarmStrip
  /// The columns at which the title, the two facts and the lost writes end.
  private let ends: (title: Int, facts: Int, lost: Int)
  private let gap: Int
  private var factsStart: Int { ends.title + strip.width + 2 * gap }
  /// Whether each mark has its word beside it, so that no legend is needed.
  private let namesBasis: Bool

  private static let left = 3

  init(_ results: FailureResults, width: Int) {
    let single = results.rows.map {
      Row(
        title: $0.title, facts: $0.worst.cost?.cells ?? [.init("simulating")],
        style: $0.worst.cost.map(Style.outcome) ?? .soft, cost: $0.worst.cost, evidence: $0.evidence
      )
    }
    func widest(_ columns: (Row) -> Int?) -> Int { single.compactMap(columns).max() ?? 0 }
    self.width = width
    rows = single + results.sequences.map { Self.row($0, results) }
    gap = width < 100 ? 1 : 2
    strip = HarmStrip(single.compactMap(\.cost), width: width < 100 ? 7 : width < 140 ? 10 : 20)
    let lost = max(4, widest { $0.cost?.lostWritesText.columns }) + gap
    let titles = max(33, widest(\.title.columns))
    let facts = max(30, widest { $0.facts.map { $0.worst.columns + 3 + $0.end.columns }.max() })
    let label = widest { $0.evidence.map { $0.label.columns + 4 } }
    let room = width - Self.left - strip.width - 2 * gap - lost - 1
    namesBasis = titles + facts + label <= room
    let free = room - (namesBasis ? label : label > 0 ? 2 : 0)
    let title = max(1, min(titles, max(free - facts, min(free * 6 / 11, max(31, free - 30)))))
    let end = Self.left + title + strip.width + 2 * gap + max(1, min(facts, free - title))
    ends = (Self.left + title, end, end + lost)
  }

  private static func row(_ finding: SequenceFinding, _ results: FailureResults) -> Row {
    let title = "Faults in a row: " + finding.harm.title.lowercasedFirst
    guard let example = finding.example else {
      let isOpen = !results.hasSearchedSequences
      let isStarted = finding.tries > 0 || results.scenario.product != nil
      return Row(
        title: title,
        facts: [.init(isOpen ? isStarted ? "searching" : "select to search" : finding.summary())],
        style: .soft)
    }
    let isMild = [.nothing, .crashesOrPartitions].contains(example.need)
    return Row(
      title: title, facts: [.init(example.need.text)],
      style: isMild ? Style(finding.harm == .lostWrites ? .failed : .stale, .bold) : .text)
  }

  /// The two facts share their columns: the worst begins at the left, and the end is at the right. If
  /// they don't fit side by side, the end goes on the next line.
  private func cells(_ row: Row) -> (title: [String], facts: [Risk.Cost.Cells]) {
    let room = ends.facts - factsStart
    let facts = row.facts.flatMap { fact -> [Risk.Cost.Cells] in
      // "ok" gets no line of its own, and the strip says "from then on" as well.
      let space = fact.endsWell ? 1 : 3
      let shown = fact.isConstant ? "" : fact.worst
      var left = TextWrap.lines(shown, width: room - (fact.endsWell ? 3 : 0)).filter { !$0.isEmpty }
      var right = TextWrap.lines(fact.end, width: room).map { end in
        var line = fact
        line.worst = ""
        line.end = end
        return line
      }
      if let last = left.last,
        fact.end.isEmpty || last.columns + space + right[0].end.columns <= room
      {
        right[0].worst = left.removeLast()
      }
      return left.map { .init($0) } + right
    }
    return (TextWrap.lines(row.title, width: ends.title - Self.left, hanging: 2), facts)
  }

  /// For each line of the table, its row and its number within that row.
  private var lines: [(row: Int, line: Int)] {
    rows.indices.flatMap { index in
      let cells = cells(rows[index])
      return (0..<max(cells.title.count, cells.facts.count)).map { (index, $0) }
    }
  }

  /// The number of lines, with the headings.
  var height: Int { lines.count + 1 }

  func draw(_ canvas: inout Canvas, chosen: Int) {
    canvas.hline(0, 0, canvas.width)
    let marks = Basis.allCases.reversed().filter(rows.map(\.evidence?.basis).contains)
    let legend = marks.reduce(Phrase(" ")) { $0 + .mark($1) + .soft(" \($1.rawValue) ") }
    let heading = namesBasis || marks.isEmpty ? .soft(" worst case of each failure ") : legend
    let spare = ends.title + gap - heading.columns
    if spare >= 0 { canvas.phrase(min(2, spare), 0, heading) }
    let scale = " 0s" + "\(strip.span)s ".rightAligned(strip.width - 1)
    canvas.phrase(ends.title + gap - 1, 0, .soft(scale))
    canvas.phrase(factsStart - 1, 0, .soft(" at worst "))
    canvas.phraseRight(ends.facts + 1, 0, .soft(" in the end "))
    canvas.phraseRight(ends.lost + 1, 0, .soft(" lost "))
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
      if line < cells.facts.count {
        let fact = cells.facts[line]
        let lasts = row.cost.map { $0.isLasting || $0.harms.contains { $0.end != nil } } == true
        canvas.text(factsStart, y, fact.worst, (lasts ? .text : row.style).on(background))
        let style = fact.endKind == .stale ? Style(.stale) : lasts ? row.style : .soft
        canvas.textRight(ends.facts, y, fact.end, style.on(background))
      }
      guard line == 0 else { continue }
      if isChosen {
        canvas.put(1, y, "▶", Style(.strong, .bold, on: .chip))
        canvas.placeCursor(1, y)
      }
      if let cost = row.cost {
        canvas.phrase(ends.title + gap, y, strip.phrase(cost, canvas.glyphs), on: background)
        let style = cost.loss.writes > 0 ? Style(.failed, .bold) : .soft
        canvas.textRight(ends.lost, y, cost.lostWritesText, style.on(background))
      }
      guard let evidence = row.evidence else { continue }
      let mark = Phrase.mark(evidence.basis) + .soft(namesBasis ? " \(evidence.label)" : "")
      canvas.phrase(ends.lost + (namesBasis ? 2 : 1), y, mark, on: background)
    }
    Scroll.drawBar(&canvas, x: width - 1, y: 1, rows: height, offset: first, count: lines.count)
  }
}

extension Style {
  /// The style of the words on what clients get.
  fileprivate static func outcome(_ cost: Risk.Cost) -> Style {
    if cost.settlement.staysDown || cost.hidesNewWrites { return Style(.failed, .bold) }
    if cost.worstHarm?.kind == .stale { return Style(.stale) }
    return cost.recoveryTime != .zero || cost.isLasting
      ? .strong : cost.worstHarm == nil ? .soft : .text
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
