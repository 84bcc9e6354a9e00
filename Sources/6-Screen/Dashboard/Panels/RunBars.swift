import CellUI
import ClusterSim
import Studies

/// Runs as bars of all their requests, each between its name and its figures:
///
///     refuse  R=2 W=2  toward CP  ████████████████················  50% fail            ◀ now
///     answer  R=1 W=1  toward AP  ████████████████████▚▚▚▚▚▚▚▚▚▚··  5% fail, 32% stale  a switch
///
/// If `a` only moves reads, one bar would hide what it gains, so each kind of request gets its own:
///
///                              reads                  writes
///     CP  linearizable reads   █████····· 50% fail    █████····· 50% fail   ◀ now
///         serializable reads   ██████▚▚▚▚ 38% stale   █████····· 50% fail   a switch
enum RunBars {
  private static let minBar = 8
  static let inForce = Phrase.strong("◀ now")
  private static let other = Phrase.key("a") + .soft(" switch")

  /// Rounds up, so that the bars keep their length while the figures change.
  private static func column(_ cells: [Phrase], least: Int) -> Int {
    max(least, ((cells.map(\.columns).max() ?? 0) + 1) / 2 * 2) + 2
  }

  /// - Parameter byKind: Whether reads and writes get a column each, with a heading in the row above `y`.
  static func draw(
    _ runs: [WhatIfs.Run], _ text: RunText, byKind: Bool, _ canvas: inout Canvas, _ y: Int
  ) {
    let hasPair = runs.contains { $0.variant == .oppositeTradeoff }
    let labels = runs.map(text.label)
    let labelWidth = labels.map(\.word.columns).max() ?? 0
    var (names, notes): ([Phrase], [Phrase]) = ([], [])
    for (run, label) in zip(runs, labels) {
      let isOfPair = hasPair && [.real, .oppositeTradeoff].contains(run.variant)
      let isLabeled = labelWidth > 0 && (isOfPair || !label.word.isEmpty)
      let prefix = isLabeled ? label.word.leftAligned(labelWidth + 2) : ""
      let name = isOfPair ? Phrase(text.settings(of: run)) : text.name(of: run)
      let leaning = canvas.width >= 100 ? label.leaning.map { "  toward " + $0.rawValue } : nil
      names.append(prefix + name + .soft(leaning ?? ""))
      let mark =
        !isOfPair
        ? "" : run.variant == .real ? inForce : text.hasJustSwitched ? .soft("before") : other
      let isExplained = canvas.width >= 120 && !label.meaning.isEmpty
      notes.append(
        isExplained
          ? mark.leftAligned(hasPair ? other.columns + 2 : 0) + .soft(label.meaning) : mark
      )
    }
    let x = 1 + min(column(names, least: 12), canvas.width / 2)
    let room = canvas.width - 1 - x - notes.map(\.columns).max()!
    canvas.lines(1, y, names, end: x - 1)
    for (y, run) in zip(y..., runs) where run.variant == .oppositeTradeoff {
      canvas.clickable(y: y, .toggle(.cap))
    }
    if byKind {
      let end = drawByKind(runs, text, &canvas, Rect(x: x, y: y, width: room, height: runs.count))
      canvas.lines(end, y, notes)
      return
    }
    let figures = runs.map { run in
      let wordings = text.figures(of: run)
      // The bar gives way before a harm does.
      return wordings.prefix(2).first { $0.columns <= room - 2 * minBar - 4 }
        ?? wordings.first { $0.columns <= room - 2 } ?? wordings.last!
    }
    let width = column(figures, least: 20)
    // The figures matter more than a bar that is too short to read.
    let bar = room - width - 2 >= minBar ? min(room - width - 2, 80) : 0
    let start = x + bar + (bar > 0 ? 2 : 0)
    for (index, run) in runs.enumerated() {
      OutcomeBar.fill(run.outcomes, &canvas, x, y + index, width: bar)
      let end = canvas.phrase(start, y + index, figures[index], end: canvas.width - 1)
      let place = min(start + width, canvas.width - 1 - notes[index].columns)
      if place > end { canvas.phrase(place, y + index, notes[index]) }
    }
  }

  /// Returns the column after the last figures.
  private static func drawByKind(
    _ runs: [WhatIfs.Run], _ text: RunText, _ canvas: inout Canvas, _ area: Rect
  ) -> Int {
    var columns = RequestKind.allCases.map { kind in (kind, runs.map { text.figures(of: $0, kind) })
    }
    func widths() -> [Int] { columns.map { column($0.1, least: 10) } }
    func room() -> Int { (area.width - widths().reduce(0, +)) / columns.count - 1 }
    // The runs differ only in their reads, so the writes give way to the bar.
    if room() < minBar / 2 { columns.removeLast() }
    let bar = max(0, min(room(), 30))
    var x = area.x
    for ((kind, figures), width) in zip(columns, widths()) {
      canvas.text(x, area.y - 1, kind.plural, .soft)
      for (y, run) in zip(area.y..., runs) {
        OutcomeBar.fill(run.outcomes[kind], &canvas, x, y, width: bar)
      }
      canvas.lines(x + bar + 1, area.y, figures)
      x += bar + 1 + width
    }
    return x
  }
}
