import CellUI
import ClusterSim
import Formatting
import ScenarioFiles
import Studies

/// The results so far of the improvement study, which the "What would help most?" list shows.
struct ImprovementResults: PageState {
  var advice: Advice?
  var capacity = ""
  var demand = 0.0
  var unit = "req"
  var progress = 0.0
  /// Why the study could not start.
  var refusal: String?

  var rows: [Improvement] { advice?.rows ?? [] }
  var others: [Improvement] { advice?.others ?? [] }
}

extension AppState {
  /// Whether the list of improvements is open, possibly behind another dialog.
  public var showsImprovements: Bool { shows(.improve) }

  var improvements: ImprovementResults? {
    get { self[page: .improve]?[ImprovementResults.self] }
    set { self[page: .improve]?[ImprovementResults.self] = newValue ?? ImprovementResults() }
  }

  /// Prepares the study for the list of improvements. Returns nil if the cluster
  /// is too large to fork. During a lesson's growth stage, the goals and budget of `stage` replace
  /// the scenario's objectives.
  public mutating func studyImprovements(
    _ simulation: Simulation, objectives: [Condition], stage: Lesson.Step?
  ) -> ImprovementStudy? {
    do {
      if let stage { return try ImprovementStudy(simulation, for: stage) }
      return try ImprovementStudy(simulation, objectives: objectives)
    } catch {
      improvements = ImprovementResults(refusal: "Not measured, because \(error.message).")
      return nil
    }
  }

  /// Updates the list with the results measured so far. If the ranking changes, the selection
  /// follows the selected entry, unless the selection is on the first row, where it stays.
  public mutating func update(_ study: ImprovementStudy) {
    let advice = Advice(study)
    if let list = overlays.firstIndex(where: { $0.kind == .improve }), overlays[list].row > 0 {
      let selected = improvements?.rows.dropFirst(overlays[list].row).first
      overlays[list].row =
        selected.map { selected in advice?.rows.firstIndex { $0.change == selected.change } ?? 0 }
        ?? advice?.rows.count ?? 0
    }
    improvements = ImprovementResults(
      advice: advice, capacity: study.baseline?.capacityText ?? "", demand: study.shownDemand,
      unit: study.unit, progress: study.progress)
  }
}

/// Lists the possible changes to the system, each with its measured capacity, price and drawback.
/// The list is docked at the bottom of the screen, so that the system diagram stays visible above
/// it.
struct ImprovementList: Dialog {
  private let results: ImprovementResults
  private let overlay: Overlay
  private let isInLesson: Bool
  private let isInGrowthStage: Bool

  init(_ overlay: Overlay, _ scene: Scene) {
    results = scene.state.improvements ?? ImprovementResults()
    self.overlay = overlay
    isInLesson = scene.lesson != nil
    isInGrowthStage = scene.lesson?.budget != nil
  }

  /// Returns the list's height on a screen of the given height, excluding the key bar.
  static func rows(onScreenOfHeight height: Int) -> Int {
    height < 22 ? max(0, height - 2) : Advice.maxRows + (height < 30 ? 6 : 7)
  }

  let title = "What would help most?"

  var hasKeyBar: Bool { true }

  var keys: [ScreenKey] {
    if isOnOthers {
      let open = ScreenKey("Enter", "why not these?", .high, help: "List the other changes.") {
        $1.state.overlays.append(Overlay(.otherChanges))
      }
      return [open, .rows("select"), .close()]
    }
    let pending = isTopRowPending ? "Still measuring: a better change may yet come first." : nil
    guard let selected, let change = selected.change else {
      return (pending.map { [.note("Enter", $0)] } ?? []) + [.rows("select"), .close()]
    }
    let span = max(.seconds(20), (selected.readyAfter ?? .zero) + .seconds(10))
    return [
      .enter("make this change", refusal: pending) { reducer in
        for action in change.actions { reducer.inject(action) }
      },
      .rows("select"),
      ScreenKey("V", "compare", help: "Compare the run with and without this change.") {
        $1.commands.append(.preview(change.actions, for: span))
      },
      .lesson(lesson(about: change), "its lesson"), .close(),
    ]
  }

  private var row: Int { min(overlay.row, max(0, rowCount - 1)) }
  /// The line about the other changes can be selected too, after the last change.
  private var rowCount: Int { results.rows.count + (results.others.isEmpty ? 0 : 1) }
  private var isOnOthers: Bool { !results.others.isEmpty && row == results.rows.count }
  private var selected: Improvement? { results.rows.dropFirst(row).first }

  /// Whether the first row is selected while the ranking is still incomplete. A better change may
  /// yet take the place of the selected one.
  private var isTopRowPending: Bool { row == 0 && results.progress < 1 }

  // MARK: Geometry

  func area(_ size: Size) -> Rect {
    Rect(size).splitBottom(min(size.height, Self.rows(onScreenOfHeight: size.height) + 1)).1
  }

  /// Returns the area for the list of changes. The rows above it hold the title, the problem and the
  /// headings. The rows below it hold the other changes, the selected change's drawbacks and the keys.
  func inside(_ area: Rect) -> Rect { area.inset(top: 3, bottom: 4) }

  private static func hasBars(_ width: Int) -> Bool { width >= 100 }

  func count(_ size: Size) -> Int { rowCount }

  func first(_ size: Size) -> Int? {
    Scroll.offset(
      overlay.first ?? 0, selected: min(row, max(0, results.rows.count - 1)), rows: size.height,
      count: results.rows.count)
  }

  /// The horizontal positions of the table's columns. Numbers are right-aligned at their position,
  /// and text is left-aligned.
  private struct Columns {
    let bar: Range<Int>
    let capacity, price, catches: Int

    init(width: Int) {
      let titleEnd = max(20, min(43, width - 38))
      bar = titleEnd..<titleEnd + (hasBars(width) ? min(40, (width - 80) / 2) : 0)
      capacity = bar.upperBound + 7
      price = capacity + (bar.isEmpty ? 8 : 10)
      catches = price + 2
    }
  }

  // MARK: Drawing

  func show(_ canvas: inout Canvas) {
    canvas.inside(area(canvas.bounds.size)) { box in
      box.fill()
      drawTitle(&box)
      let rows = inside(box.bounds)
      let width = max(1, box.width - 4)
      if let advice = results.advice {
        box.text(3, 1, advice.problem, .strong, width: width)
        drawHeadings(&box)
        box.inside(rows) { draw(&$0) }
        let end = min(rows.maxY, rows.y + results.rows.count)
        let hasMarker = Self.hasBars(box.width) && end < rows.maxY
        if hasMarker { drawDemand(&box, y: end) }
        drawOthers(advice, &box, y: hasMarker ? end + 1 : end)
        box.lines(3, box.height - 3, details(width: width).map { Phrase($0) }, end: 3 + width)
      } else {
        let text = results.refusal ?? "Measuring the current system…"
        box.paragraph(3, 2, text, .soft, width: width)
      }
    }
  }

  private func drawOthers(_ advice: Advice, _ canvas: inout Canvas, y: Int) {
    guard !advice.others.isEmpty else { return }
    let width = max(1, canvas.width - 4)
    let text = advice.remainder(isBrief: advice.remainder().columns > width)
    canvas.text(3, y, text, isOnOthers ? .strong : .soft, width: width)
    let line = Rect(x: 0, y: y, width: canvas.width - 1, height: 1)
    canvas.clickable(line, .row(results.rows.count))
    guard isOnOthers else { return }
    canvas.put(1, y, "▶", .strong)
    canvas.restyle(line) { $0.on(.chip) }
  }

  private func drawTitle(_ canvas: inout Canvas) {
    canvas.hline(0, 0, canvas.width)
    let end = canvas.phrase(1, 0, Phrase(" ") + .key("I") + .strong(" \(title) "))
    guard results.advice != nil else { return }
    let standing: Phrase =
      .soft("capacity ") + .strong(results.capacity) + .soft(", needed ")
      + .strong(NumberFormat.rate(results.demand, of: results.unit))
    let method: Phrase = .soft(
      results.progress < 1
        ? "measuring… \(NumberFormat.percent(results.progress))" : "each change tested in a what-if"
    )
    let note = Phrase.longest(
      [method + .soft(" · ") + standing, results.progress < 1 ? method : standing],
      within: canvas.width - end - 4)
    if !note.isEmpty { canvas.phraseRight(canvas.width - 1, 0, Phrase(" ") + note + " ") }
  }

  private func drawHeadings(_ canvas: inout Canvas) {
    let columns = Columns(width: canvas.width)
    canvas.text(3, 2, "change", .soft)
    canvas.textRight(
      columns.capacity, 2, columns.bar.isEmpty ? "capacity" : "capacity, \(results.unit)/s", .soft)
    canvas.textRight(columns.price, 2, "a month", .soft)
    canvas.text(columns.catches, 2, "the catch", .soft)
  }

  /// The request rate that a full-width bar represents.
  private var scale: Double {
    max(1, results.demand, Double(results.rows.map(\.shownCapacity).max() ?? 0))
  }

  func draw(_ canvas: inout Canvas) {
    let first = first(canvas.bounds.size)!
    canvas.scrolling(results.rows, from: first) { change, y, canvas in
      let line = Rect(x: 0, y: y, width: canvas.width - 1, height: 1)
      canvas.inside(line) {
        draw(change, Columns(width: line.width + 1), isSelected: first + y == row, &$0)
      }
      canvas.clickable(line, .row(first + y))
      if first + y == row { canvas.shade(line, .chip) }
    }
  }

  private func draw(
    _ change: Improvement, _ columns: Columns, isSelected: Bool, _ canvas: inout Canvas
  ) {
    let isUseful = change.change == nil ? change.meetsDemand : change.isUseful
    let style: Style = isSelected ? .strong : isUseful ? .text : .soft
    let isEnough = isUseful && change.meetsDemand
    if isSelected { canvas.put(1, 0, "▶", .strong) }
    canvas.text(3, 0, change.title, style, width: columns.bar.lowerBound - 3)
    let length = Int((Double(change.shownCapacity) / scale * Double(columns.bar.count)).rounded())
    for x in columns.bar.prefix(length) {
      canvas.put(
        x, 0, canvas.glyphs.isASCII ? "#" : "■", isEnough ? Style(.fresh) : isUseful ? .text : .soft
      )
    }
    canvas.textRight(
      columns.capacity, 0, change.capacityText, isEnough ? Style(.fresh, .bold) : style)
    canvas.textRight(columns.price, 0, change.priceText, style)
    guard let main = change.sacrifices.first ?? change.catches.first else { return }
    let room = canvas.width - columns.catches
    let isSafe = change == results.advice?.alternative && change.sacrifices.isEmpty
    let wordings = isSafe ? ["gives up nothing"] : [main.text, main.brief]
    let tone = isSafe ? Style(.fresh) : isUseful ? main.style : .soft
    canvas.phrase(columns.catches, 0, .longest(wordings.map { Phrase($0, tone) }, within: room))
  }

  private func drawDemand(_ canvas: inout Canvas, y: Int) {
    let bar = Columns(width: canvas.width).bar
    let length = Int((results.demand / scale * Double(bar.count)).rounded())
    canvas.phrase(
      bar.lowerBound + max(0, length - 1), y,
      .strong("▲") + Phrase(" needed now: \(NumberFormat.rate(results.demand, of: results.unit))"))
  }

  /// Two lines on the selected change: when it takes effect, and as many whole drawbacks as fit.
  private func details(width: Int) -> [String] {
    guard let selected else { return isOnOthers ? ["Enter says what was measured for each."] : [] }
    var sentences: [String] = []
    if isTopRowPending {
      sentences = ["Still measuring. Press Enter once the best change is known."]
    } else if selected.change == nil, isInGrowthStage {
      sentences = [
        selected.meetsDemand
          ? "No change is needed. Close this list, and give the system time to catch up."
          : "No affordable change helps. Press Esc, then i (hint) or n (skip)."
      ]
    } else {
      let titleWidth = Columns(width: width + 4).bar.lowerBound - 3
      if selected.title.columns > titleWidth { sentences.append(selected.title + ".") }
      if selected.change != nil, !selected.meetsDemand {
        sentences.append("This alone is not enough.")
      }
      if selected.readyAfter != nil { sentences.append("Ready in \(selected.readyText).") }
      sentences += selected.catches.map { $0.text.capitalizedFirst + "." }
    }
    let wrapped = sentences.indices.reversed().lazy.map {
      TextWrap.lines(sentences[...$0].joined(separator: " "), width: width)
    }
    return wrapped.first { $0.count <= 2 } ?? []
  }

  // MARK: Keys

  private func lesson(about change: Change) -> String? {
    guard !isInLesson else { return nil }
    switch change.actions.first {
    case .add(let kind, _, _)?: return Self.lesson(about: kind)
    case .set("path.balancer.policy", _)?: return "one-slow-counter"
    case .resize?: return Self.lesson(about: .web)
    case .set("replication.reads", _)?: return Self.lesson(about: .replica)
    case .set("client.retries", _)?, .set("client.retry_budget", _)?: return "reload"
    default: return nil
    }
  }

  /// The ID of the lesson that teaches the trade-off of adding this kind of machine.
  static func lesson(about kind: MachineKind) -> String {
    switch kind {
    case .web: "one-big-server"
    case .service: "who-scales-when"
    case .cache: "empty-shelf"
    case .edge: "the-paper-in-sydney"
    case .consumer: "the-letter-can-wait"
    case .replica: "my-comment-is-gone"
    case .shard: "the-star"
    case .sessionStore: "who-are-you"
    case .dataCenter: "the-old-address"
    }
  }
}

extension Overlay {
  /// The changes that the list of improvements has no row for, each with its measured reason.
  func otherChanges(_ advice: Advice?) -> TextDialog {
    text("Why not these?") { writer in
      for other in advice?.others ?? [] {
        writer.heading("\(other.title), \(other.priceText) a month")
        writer.add(advice?.reason(against: other) ?? "")
      }
    }
  }
}

extension Catch {
  fileprivate var style: Style {
    switch self {
    case .missedObjective, .lostWrites, .downtime, .failedRequests, .staysOverloaded, .unfinished,
      .lostGuarantee(.durability):
      Style(.failed)
    case .staleReads, .writeLag, .growingLag, .remainingLag, .lostGuarantee, .risk: Style(.stale)
    case .needsStaticFiles, .alsoSets, .drainTime, .dependence, .slower, .limited, .nextLimit,
      .utilization:
      .text
    }
  }
}
