import CellUI
import ClusterSim
import Formatting
import Lessons
import Plots
import ScenarioFiles

extension Overlay {
  static func statement(_ statement: Statement) -> Overlay {
    Overlay(.statement(statement), row: max(0, (statement.trial?.sides.count ?? 1) - 1))
  }
}

/// A page that demonstrates a claim about system design. It shows the metrics and charts of two
/// simulated clusters side by side.
struct StatementPage: PageDialog {
  let statement: Statement
  let overlay: Overlay
  let state: LearnState
  let lessons: [LessonEntry]

  var keys: [ScreenKey] {
    let sides = statement.trial?.sides.count ?? 0
    return [
      .enter(next == nil && state.nextLesson == nil ? "back" : "next", action: enter),
      ScreenKey(
        "← →", "change", help: "Compare with another value.", refusal: sides > 2 ? nil : ""
      ) { $1.overlay.row = min(sides - 1, max(1, side + $0.step)) },
      ScreenKey("o", "open live", refusal: sides == 0 ? "This page has no cluster." : nil) {
        openCluster(atExample: false, &$1)
      },
      .lesson(lesson?.id, "lesson"),
      ScreenKey("w", exampleLabel ?? "an example request", refusal: exampleLabel == nil ? "" : nil)
      {
        openCluster(atExample: true, &$1)
      },
      ScreenKey("Tab", "next page", .helpOnly, refusal: next == nil ? "" : nil) { _, reducer in
        if let next { reducer.overlay = .statement(next) }
      },
      ScreenKey(.copyScreen, "screenshot"), .close("back"),
    ]
  }

  private var position: Int? { state.playlist.firstIndex(of: statement) }
  private var next: Statement? { position.flatMap { state.playlist.dropFirst($0 + 1).first } }
  private var topic: ReviewTopic? {
    (Catalog.review + state.userTopics).first { $0.statements.contains(statement) }
  }
  /// The topic's first unfinished lesson, or else its first lesson.
  private var lesson: LessonEntry? {
    let all = lessons.filter { $0.topic == topic?.name }
    return all.first { !$0.isDone } ?? all.first
  }
  /// The label of the shortcut that opens an example request: "a stale read" or "a failed request".
  /// The label names whichever outcome is more common in the cluster charted on the right. Nil if
  /// neither occurred.
  private var exampleLabel: String? {
    guard let outcomes = state.result(statement, side)?.outcomes else { return nil }
    let (stale, failed) = outcomes.reduce((0, 0)) { ($0.0 + $1.stale, $0.1 + $1.failed) }
    return stale + failed == 0 ? nil : stale > failed ? "a stale read" : "a failed request"
  }

  // MARK: Keys

  private func enter(_ reducer: inout AppReducer) {
    if let next {
      reducer.state.overlays.append(.statement(next))
    } else if let lesson = state.nextLesson {
      reducer.startLesson(lesson)
    }
  }

  /// Opens the cluster that is charted on the right. Esc there returns to this page.
  private func openCluster(atExample: Bool, _ reducer: inout AppReducer) {
    guard let trial = statement.trial else { return }
    let (cluster, name) = (trial.sides[side].opened(after: trial.warmUp), trial.sides[side].name)
    reducer.commands.append(
      atExample
        ? .openIncident(cluster, name: name, after: trial.warmUp + trial.length)
        : .openCluster(cluster, name: name))
  }

  // MARK: Drawing

  var subtitle: String { topic?.name ?? "" }
  var note: Phrase {
    position.map { .strong("\($0 + 1)") + .soft(" of \(state.playlist.count)") } ?? ""
  }

  func draw(_ page: inout Canvas) {
    let isLarge = page.height >= 30
    let x = page.width >= 100 ? 3 : 1
    var y = isLarge ? 1 : 0
    let end = page.text(x, y, statement.sentence, .strong, width: page.width - x - 8)
    page.text(x + end + 3, y, statement.kind.rawValue, .soft)
    y += isLarge ? 2 : 1
    let why = Phrase.wrapped(statement.why, width: page.width - 2 * x)
    guard let trial = statement.trial else {
      let end = page.lines(x, y + 1, why)
      return drawNext(&page, x, end + 1, isLarge)
    }
    let notes = notes(trial, width: page.width - 2 * x)
    let textRows = why.count + notes.count + (trial.sides.count > 2 ? (isLarge ? 4 : 2) : 0)
    let rows = max(2, min(9, page.height - textRows - (isLarge ? 19 : 8)))
    let height = 5 + rows + (isLarge ? 1 : 0)
    let half = page.width / 2
    let top = top(trial)
    for (index, side) in [0, self.side].enumerated() {
      page.inside(
        Rect(x: index * half + x, y: y, width: half - 2 * x + (index == 0 ? 0 : 1), height: height)
      ) {
        drawSide(trial, side, top: top, isLarge: isLarge, &$0)
      }
    }
    page.vline(half, y, height)
    y = page.lines(x, y + height + (isLarge ? 1 : 0), why)
    if isLarge {
      page.hline(0, y + 1, page.width)
      y += 2
    }
    y = drawSideSelector(trial, &page, x, y + (isLarge ? 1 : 0), isLarge)
    y = page.lines(x, y, notes, end: page.width - 1)
    drawNext(&page, x, y, isLarge)
  }

  /// Returns the text below the charts. It gives the downside of the trade-off, followed by the
  /// caveats that apply to the claim.
  private func notes(_ trial: Statement.Trial, width: Int) -> [Phrase] {
    var notes = statement.caveats
    if let tradeoff = trial.secondary {
      let values = [0, side].map {
        state.result(statement, $0).map { tradeoff.metric.unit.words($0.secondary) } ?? "…"
      }
      notes.insert(("Meanwhile", "\(tradeoff.label): \(values[0]) vs. \(values[1])"), at: 0)
    }
    let indent = 2 + (notes.map(\.label.count).max() ?? 0)
    return notes.flatMap { label, text in
      Phrase.wrapped(text, width: max(8, width - indent), after: .soft(label.leftAligned(indent)))
    }
  }

  private func drawNext(_ page: inout Canvas, _ x: Int, _ y: Int, _ isLarge: Bool) {
    var y = isLarge ? y + 1 : y
    if isLarge, y < page.height {
      page.hline(0, y, page.width)
      y += 2
    }
    if y < page.height {
      let words =
        next.map { "next: " + $0.sentence }
        ?? state.nextLesson.flatMap { id in lessons.first { $0.id == id } }
        .map { "play the lesson: " + $0.title } ?? "back to the list"
      page.phrase(x, y, .key("Enter") + .soft("  ") + .strong(words), end: page.width - 1)
      y += isLarge ? 2 : 1
    }
    if statement.trial != nil, y < page.height {
      let live = statement.tryLive ?? "experiment freely"
      page.phrase(
        x, y, .key("o") + .soft("      open dashboard: ") + .strong(live), end: page.width - 1)
    }
  }
}

// This extension charts two clusters side by side to demonstrate a claim about system design. Both
// charts use the same scale.
extension StatementPage {
  /// Whether the experiment for this claim measures request outcomes. If so, its charts use the
  /// dashboard's colors for fresh, stale and failed requests.
  private func isOutcome(_ trial: Statement.Trial) -> Bool {
    guard case .measured(let name, _) = trial.metric else { return false }
    return [
      "availability", "old_share", "old_reads", "stale_reads", "stale_share", "failed", "succeeded",
    ].contains(name)
  }

  private func role(_ trial: Statement.Trial) -> Role {
    guard case .measured(let name, _) = trial.metric else { return .strong }
    if name.hasPrefix("old") || name.hasPrefix("stale") { return .stale }
    return name == "failed" ? .failed : .strong
  }

  /// The maximum of the vertical axis that both charts share. It is 5% above the highest column of
  /// either chart.
  func top(_ trial: Statement.Trial) -> Double {
    let results = [0, trial.sides.count - 1].compactMap { state.result(statement, $0) }
    return results.reduce(0) { top, result in
      isOutcome(trial)
        ? result.outcomes.reduce(top) { max($0, Double($1.total)) }
        : result.series.reduce(top) { max($0, $1 ?? 0) }
    } * 1.05
  }

  func drawSide(
    _ trial: Statement.Trial, _ side: Int, top: Double, isLarge: Bool, _ part: inout Canvas
  ) {
    part.text(0, 0, trial.sides[side].name, .strong, width: part.width)
    guard let result = state.result(statement, side) else {
      part.text(0, 2, "measuring…", .soft)
      return
    }
    let y = isLarge ? 2 : 1
    let words = trial.metric.unit.words(result.value)
    // Only the number is drawn in large digits, not its unit.
    let digits = String(words.prefix { $0.isNumber || $0 == " " || $0 == "," || $0 == "." })
    let number = String(digits.reversed().drop { $0 == " " }.reversed())
    let unit = words.dropFirst(number.count).trimmed
    var end =
      !number.isEmpty && BigText.columns(number).map { $0 + 12 < part.width } == true
      ? BigText.draw(number, Style(role(trial)), &part, 0, y)
      : part.text(0, y + 1, number.isEmpty ? words : number, Style(role(trial), .bold)) + 1
    end += part.text(end, y + 2, unit, Style(role(trial), .bold)) + 2
    part.lines(end, y + 1, Phrase.wrapped(trial.label, width: max(6, part.width - end)).suffix(3))
    let area = Rect(x: 0, y: y + 3, width: part.width, height: part.height - y - 4)
    part.inside(area) { drawChart(trial, result, top, &$0) }
    let foot = part.height - 1
    if isOutcome(trial) {
      part.phrase(0, foot, ClientsPanel.legend, end: part.width - 6)
    }
    part.phraseRight(part.width, foot, .soft(MetricUnit.seconds.words(result.seconds)))
  }

  private func drawChart(
    _ trial: Statement.Trial, _ result: StatementRun, _ top: Double, _ part: inout Canvas
  ) {
    guard top > 0, !result.series.isEmpty else { return }
    func slice(_ column: Int) -> Int { column * result.series.count / max(1, part.width) }
    guard !isOutcome(trial) else {
      let columns = (0..<part.width).map { result.outcomes[slice($0)].finished / top }
      return StackedOutcomes(columns, height: part.height).draw(&part)
    }
    for column in 0..<part.width {
      part.column(column, share: (result.series[slice(column)] ?? 0) / top, .soft)
    }
  }

  /// Draws a selector that lists the compared clusters and their measured values. It highlights the
  /// cluster that the right-hand chart shows. Returns the next free screen row.
  func drawSideSelector(
    _ trial: Statement.Trial, _ page: inout Canvas, _ x: Int, _ y: Int, _ isLarge: Bool
  ) -> Int {
    guard trial.sides.count > 2 else { return y }
    let start = page.phrase(x, y, .key("← →") + .soft(isLarge ? "  try other values" : "")) + 3
    let width = (page.width - start - 1) / trial.sides.count
    let values = trial.sides.indices.map { state.result(statement, $0)?.value }
    let maxValue = values.reduce(0) { max($0, $1 ?? 0) }
    for (index, each) in trial.sides.enumerated() {
      let left = start + index * width
      let isChosen = index == side
      page.text(left, y, each.name, isChosen ? .strong : .text, width: width - 3)
      if isLarge, let value = values[index], maxValue > 0 {
        let length = max(1, Int((value / maxValue * Double(width - 4)).rounded()))
        page.hline(left, y + 1, length, Style(role(trial)), "█")
      }
      let words = values[index].map(trial.metric.unit.words) ?? "…"
      page.text(left, y + (isLarge ? 2 : 1), words, .soft, width: width - 3)
      let cell = Rect(x: left - 1, y: y, width: width - 1, height: isLarge ? 3 : 2)
      if isChosen { page.shade(cell, .chip) }
    }
    return y + (isLarge ? 4 : 2)
  }

  /// Which of the claim's clusters the right-hand chart shows, as an index into the trial's
  /// `sides`.
  var side: Int {
    let count = statement.trial?.sides.count ?? 1
    return count < 2 ? 0 : min(count - 1, max(1, overlay.row))
  }
}
