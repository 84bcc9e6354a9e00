import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// One row of the table of outcomes as a bar, labeled with its shares.
enum OutcomeBar {
  /// The kinds of request that get a bar when these outcomes are shown together. Writes get one
  /// only if they fare differently from the reads somewhere, or if there are no reads.
  static func kinds(of all: [Outcomes]) -> [RequestKind] {
    if all.allSatisfy({ $0[.read].total == 0 }) { return [.write] }
    // Writes can be too few for a certain difference, but panel 1 shows a large one anyway.
    let differ = all.contains {
      $0.harms(.failed).count > 1 || $0.harms(.noAnswer).count > 1
        || $0[.write].total >= Harm.fewestForShare
          && $0[.write].share(\.unserved) > $0[.read].share(\.unserved) + 0.15
    }
    return differ ? RequestKind.allCases : [.read]
  }

  /// Draws a named bar for each kind of request, side by side.
  static func draw(
    _ outcomes: Outcomes, of kinds: [RequestKind], _ canvas: inout Canvas, _ x: Int, _ y: Int,
    width: Int
  ) {
    let gap = 2
    let names = kinds.map { $0.plural + " " }
    let each = (width + gap - names.reduce(0) { $0 + $1.columns + gap }) / kinds.count
    var x = x
    for (kind, name) in zip(kinds, names) {
      x += canvas.text(x, y, name, .soft)
      draw(outcomes, of: kind, &canvas, x, y, width: each)
      x += each + gap
    }
  }

  /// Draws the bar of one kind of request, without its name.
  static func draw(
    _ all: Outcomes, of kind: RequestKind, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int
  ) {
    let outcomes = all[kind]
    guard outcomes.total > 0, width > 0 else { return }
    let segments = segments(of: outcomes, kind: kind, x, width: width)
    // A share of 2% that had no label would read as none beside the other bar's 4%.
    let detailed = segments.filter { $0.share >= 0.01 }
    let named =
      labels(detailed) != nil ? detailed : segments.filter { $0.share >= Diagnosis.staleThreshold }
    guard let labels = labels(named) else {
      // The words matter more than a bar that is too narrow for them.
      let harms = named.filter { $0.column != .fresh }
      let largest = Array(harms.sorted { $0.share > $1.share }.prefix(1))
      let lists = [named, harms, largest].flatMap {
        [phrase($0, ", "), phrase($0, " ", isShort: true)]
      }
      canvas.phrase(x, y, .longest(lists, within: width), end: x + width)
      return
    }
    for segment in segments {
      let cells = Rect(x: segment.cells.lowerBound, y: y, width: segment.cells.count, height: 1)
      if segment.column == .noAnswer {
        canvas.fill(cells, StackedOutcomes.hatch.scalar, StackedOutcomes.hatch.style)
      } else {
        canvas.fill(cells, " ", segment.style)
      }
    }
    for (segment, label) in zip(named, labels) {
      // Without bold, a terminal without color would draw the bar's pattern in the spaces.
      canvas.text(segment.cells.lowerBound, y, label, segment.style.with(.bold))
    }
  }

  /// Draws a bar of all requests, without words. It is lower than its row, so that two bars don't touch.
  static func fill(_ outcomes: Outcomes, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int) {
    fill(counts(of: outcomes), &canvas, x, y, width: width)
  }

  /// Draws such a bar of writes. Those that are at risk or lost take the place of stale reads.
  static func fill(_ totals: WriteTotals, _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int) {
    let counts = [totals.kept, totals.atRisk + totals.lost, totals.failed, totals.noAnswer]
    fill(counts, &canvas, x, y, width: width)
  }

  private static let columns = RequestOutcome.allCases

  private static func counts(of outcomes: Outcomes) -> [Int] { columns.map(outcomes.count) }

  private static func fill(_ counts: [Int], _ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int)
  {
    let block: Unicode.Scalar = canvas.glyphs.isASCII ? "#" : "▆"
    for (column, cells) in zip(columns, cells(of: counts, x, width: width)) {
      let (scalar, style) =
        column == .noAnswer
        ? (StackedOutcomes.hatch.scalar, StackedOutcomes.hatch.style)
        : (block, Style(column.area.role, shade: 10))
      for cell in cells { canvas.put(cell, y, scalar, style) }
    }
  }

  private static func cells(of counts: [Int], _ x: Int, width: Int) -> [Range<Int>] {
    let total = Double(max(1, counts.reduce(0, +)))
    var (sum, from) = (0, x)
    return counts.map { count in
      sum += count
      let end = x + Int((Double(sum) / total * Double(width)).rounded())
      defer { from = end }
      return from..<end
    }
  }

  /// - Parameter kind: What the words are about.
  private static func segments(of outcomes: Outcomes, kind: RequestKind, _ x: Int, width: Int)
    -> [Segment]
  {
    let counts = counts(of: outcomes)
    return zip(columns, zip(counts, cells(of: counts, x, width: width))).map { column, part in
      Segment(
        column: column, word: column.word(for: kind),
        cells: part.1, share: Double(part.0) / Double(max(1, outcomes.total)))
    }
  }

  private struct Segment {
    let column: RequestOutcome
    let word: String
    let cells: Range<Int>
    let share: Double

    var style: Style { Style(.strong, on: column.area.role, backgroundShade: column.area.shade) }
  }

  private static func phrase(_ segments: [Segment], _ separator: String, isShort: Bool = false)
    -> Phrase
  {
    segments.map { segment in
      let word = isShort && segment.column == .failed ? "fail" : segment.word
      let role: Role =
        segment.column == .fresh ? .text : segment.column == .stale ? .stale : .failed
      return .bold(NumberFormat.percent(segment.share) + " " + word, role)
    }.joined(Phrase(separator))
  }

  /// The label of each segment. The widest one also lists the shares that are too narrow for their
  /// words, as in `76% fresh, 12% failed`. Nil if a share would have no label.
  private static func labels(_ segments: [Segment]) -> [String]? {
    func label(_ listed: [Segment]) -> String? {
      let full = phrase(listed, ", ").text
      // A label must not run into that of the next segment.
      let gap = listed[0].column == segments.last!.column ? "" : " "
      return [" \(full) ", full + gap, phrase(listed, ", ", isShort: true).text + gap]
        .first { $0.columns <= listed[0].cells.count }
    }
    var labels = segments.map { label([$0]) ?? "" }
    let widest = segments.indices.max { segments[$0].share < segments[$1].share }!
    let narrow = segments.indices.filter { labels[$0].isEmpty && $0 != widest }
    guard let list = label(([widest] + narrow).map { segments[$0] }) else { return nil }
    labels[widest] = list
    return labels
  }
}

extension RequestOutcome {
  func word(for kind: RequestKind?) -> String {
    switch self {
    case .fresh: kind == .read ? "fresh" : "ok"
    case .stale: "stale"
    case .failed: "failed"
    case .noAnswer: "no answer"
    }
  }

  fileprivate var area: (role: Role, shade: UInt8) {
    switch self {
    case .fresh: (.freshArea, 4)
    case .stale: (.staleArea, 10)
    case .failed: (.failedArea, 10)
    case .noAnswer: (.page, 0)
    }
  }
}
