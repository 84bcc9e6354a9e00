import CellUI
import ClusterSim
import Formatting
import Lessons
import Plots
import Products
import ScenarioFiles

/// What has been replayed or measured for a lesson's last page, or for a design's conclusion.
public struct LessonEnding: Equatable, Sendable {
  /// The message diagram of the decisive step, once it has been replayed.
  public var diagram: MessageViewState?
  public var losers: [DesignNeighbors.Loser] = []
  public var isMeasuring = true
  /// What each setup did, at the conclusion of a step that is a choice among them.
  public var outcomes: [DesignNeighbors.Outcome] = []

  public init() {}
}

/// The picture that decided a lesson, as it was at the conclusion of the decisive step.
struct ClosingPicture {
  private enum Kind {
    case designs(Design)
    case replays([ItemsLeft])
    case twins(TwinTable)
    case table(DesignTable)
    case messages
    case subject(LessonTrace)
    case panel(PanelID)
    case outcomes
    case databases(SessionStatus)
  }

  private let kind: Kind
  private let ending: LessonEnding
  private let scene: Scene
  private let lesson: LessonRunner

  /// The share of stale or failed requests from which a chart of outcomes shows something.
  private static let visibleHarm = 0.05

  /// Returns nil if no picture shows the lesson's point.
  init?(_ present: Scene) {
    guard let moment = present.lesson?.decisiveMoment, let step = moment.lesson.step else {
      return nil
    }
    (lesson, ending) = (moment.lesson, present.status.lessonEnding)
    var state = AppState(home: .lesson)
    state.pressed = present.state.pressed
    state.followedKey = present.state.followedKey
    scene = Scene(moment.simulation, state, lesson: lesson)
    let trace = lesson.trace
    if lesson.lesson.comparesDatabases {
      kind = .databases(present.status)
    } else if let table = DesignTable(lesson), step.row != nil {
      kind = .table(table)
    } else if let design = step.design, !moment.hasDiagram {
      kind = .designs(design)
    } else if lesson.replays.contains(where: { $0.items != nil }) {
      kind = .replays(lesson.replays.compactMap(\.items))
    } else if let twins = lesson.twinRuns {
      kind = .twins(TwinTable(answersOf: twins))
    } else if moment.hasDiagram {
      kind = .messages
    } else if let main = trace.subject?.main {
      guard trace.samples.indices.contains(where: { trace.value(main, at: $0) ?? 0 > 0 }) else {
        return nil
      }
      kind = .subject(trace)
    } else if let instrument = lesson.instrument {
      kind = .panel(PanelID(instrument))
    } else if lesson.timeline.rates(20).contains(where: {
      $0.sum() >= 10 && $0.y + $0.z >= Self.visibleHarm * $0.sum()
    }) {
      kind = .outcomes
    } else {
      return nil
    }
  }

  /// Says which step the picture is from, unless that is the last.
  var caption: String {
    if case .databases = kind { return "" }
    let (number, count) = (lesson.stepIndex + 1, lesson.lesson.steps.count)
    return number < count ? "as it was after step \(number) of \(count)" : ""
  }

  /// The rows that the picture can use.
  var rows: ClosedRange<Int> {
    switch kind {
    case .designs: 4...max(4, 3 + ending.losers.count)
    case .replays(let replays): replays.count + 1...replays.count + 2
    case .twins: 5...6
    case .table(let table): table.count + 1...table.count + 1
    case .databases: 5...3 + Product.listed.count(where: \.fitsComparison)
    case .messages: 6...max(6, min(22, 3 + (ending.diagram?.content?.lines.count ?? 0)))
    case .subject, .outcomes: 5...10
    case .panel(.cluster): 9...14
    case .panel: 8...16
    }
  }

  func draw(_ canvas: inout Canvas) {
    let margins = canvas.bounds.inset(left: 1, top: 1, right: 1)
    switch kind {
    case .designs(let design): drawLosers(design, &canvas)
    case .replays(let replays):
      let lines = LessonLines(scene, lesson, width: canvas.width - 2).replayRows(replays)
      drawRows("Your actions, replayed", lines.map(\.text), &canvas)
    case .twins(let table):
      drawRows("Two runs that look the same", table.lines(width: margins.width), &canvas)
    case .table(let table): table.draw(marking: nil, &canvas)
    case .databases(let status): drawDatabases(status, &canvas)
    case .messages:
      guard let view = ending.diagram else {
        return drawRows("Messages", [.soft(DiagramPicture.waiting)], &canvas)
      }
      if let index = view.replayIndex {
        Page.rule("Your run, replayed", "with " + lesson.replays[index].name, &canvas, y: 0)
      } else {
        Page.rule(
          "Messages:", MessageText.name(of: view.query.subject, scene.simulation), &canvas, y: 0)
      }
      canvas.inside(canvas.bounds.inset(top: 1)) {
        MessageView(view: view, scene: scene).picture(hasBoxes: false)?.draw(&$0)
      }
    case .subject(let trace):
      let subject = trace.subject!
      Page.rule(subject.title + ":", subject.values[subject.main].label, &canvas, y: 0)
      canvas.inside(margins) { SubjectPanel.drawChart(scene, trace, &$0) }
    case .panel(let id):
      canvas.hline(0, 0, canvas.width)
      PanelCatalog.panel(id).draw(scene, &canvas)
    case .outcomes:
      Page.rule("What clients got", "", &canvas, y: 0)
      let legend =
        Phrase(" fresh", Style(.fresh)) + Phrase("  stale", Style(.stale))
        + Phrase("  failed ", Style(.failed))
      canvas.phraseRight(canvas.width - 1, 0, legend)
      canvas.inside(margins) { drawOutcomes(&$0) }
    }
  }

  private func drawRows(_ title: String, _ lines: [Phrase], _ canvas: inout Canvas) {
    Page.rule(title, "", &canvas, y: 0)
    canvas.lines(1, canvas.height > lines.count + 1 ? 2 : 1, lines)
  }

  /// The lesson's own databases come first, and then as many others as fit.
  private func drawDatabases(_ status: SessionStatus, _ canvas: inout Canvas) {
    Page.rule(DatabaseRow.title + " the leader is alone in the east", "", &canvas, y: 0)
    let own = lesson.lesson.steps.compactMap { $0.database.flatMap(Product.find) }
    let rows = (own + DatabaseRow.products).uniqued(by: \.id).filter(\.fitsComparison).map {
      product in
      let row = DatabaseRow(product, status)
      let name = Phrase.strong(product.title.leftAligned(DatabaseRow.nameWidth) + "  ")
      return (name + .soft(row.note), row.values)
    }
    let lines = [("", DatabaseRow.columns.map(Phrase.soft))] + rows
    for (y, (label, values)) in zip(1..<max(1, canvas.height - 1), lines) {
      canvas.phrase(1, y, label)
      canvas.phrase(35, y, values.map { $0.rightAligned(5) }.joined("  "))
    }
    canvas.phrase(1, min(lines.count + 1, canvas.height - 1), DatabaseRow.legend)
  }

  private func drawLosers(_ design: Design, _ canvas: inout Canvas) {
    Page.rule("Similar designs that fail", ending.isMeasuring ? "measuring…" : "", &canvas, y: 0)
    let own = zip(design.parts, design.values(lesson.designChoice)).map { "\($0.name) \($1)" }
    canvas.phrase(
      1, 1, .bold("✓ ", .fresh) + .strong("Passes: " + own.joined(separator: ", ")),
      end: canvas.width)
    let losers = ending.losers.prefix(max(0, canvas.height - 3))
    let goalX = 6 + (losers.map(\.change.columns).max() ?? 0)
    let measuredX = goalX + 3 + max(6, losers.map(\.goal.columns).max() ?? 0)
    guard !losers.isEmpty else { return }
    for (x, heading) in [(3, "with"), (goalX, "misses"), (measuredX, "measured")] {
      canvas.text(x, 2, heading, .soft)
    }
    for (index, loser) in losers.enumerated() {
      let y = 3 + index
      canvas.put(1, y, "✗", loser.hasRun ? Style(.failed) : .soft)
      canvas.text(3, y, loser.change, .text)
      canvas.text(goalX, y, loser.goal, .text)
      canvas.text(measuredX, y, loser.measured, loser.hasRun ? Style(.failed, .bold) : .text)
    }
  }

  /// Charts the outcomes of requests, and marks the learner's actions.
  private func drawOutcomes(_ part: inout Canvas) {
    guard let interval = lesson.timeline.span, part.height > 1, part.width > 0 else { return }
    let rates = lesson.timeline.rates(part.width)
    // Limit the chart's vertical scale, so that a traffic burst doesn't make normal traffic too
    // small to see.
    let usual = rates.map { $0.sum() }.sorted()[rates.count / 2]
    let maxRate = rates.map { $0.sum() }.max() ?? 0
    let top = max(1, min(maxRate, usual * 1.5))
    part.inside(part.bounds.inset(bottom: 1)) {
      StackedOutcomes(rates.map { $0 * min(1, top / max(1, $0.sum())) / top }, height: $0.height)
        .draw(&$0)
    }
    let length = (interval.upperBound - interval.lowerBound).seconds
    let last = Double(part.width - 1)
    TimeAxis.draw(
      scene, &part, from: MetricUnit.seconds.words(length) + " ago", to: "end"
    ) { at in
      interval.contains(at) ? Int((at - interval.lowerBound).seconds / length * last) : nil
    }
  }
}
