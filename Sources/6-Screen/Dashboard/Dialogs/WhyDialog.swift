import CellUI
import ClusterSim
import Formatting
import MessageDiagrams
import Studies

/// Two tables: the causes of the recent past's failures, waits and stale reads, and every what-if run. Enter
/// shows one of a cause's requests hop by hop.
struct WhyDialog: Dialog {
  private let overlay: Overlay
  private let scene: Scene
  private let causes: CauseTable
  private var simulation: Simulation { scene.simulation }
  private var diagnosis: Diagnosis { causes.diagnosis }

  init(_ overlay: Overlay, _ scene: Scene) {
    self.overlay = overlay
    self.scene = scene
    let since = scene.lesson == nil ? .zero : Self.startOfIncident(scene)
    let end = scene.simulation.metrics.outcomes.current + 1
    // A fault also hits the requests that are in flight, so the period begins a second early.
    let first = Diagnosis.slice(at: .second(max(0, since.second - 1)))
    let start = max(min(first, scene.diagnosis.window.lowerBound), end - OutcomeRecord.capacity)
    causes = CauseTable(start..<end, scene)
  }

  /// A lesson's earlier steps had faults of their own, which would distract from the present one.
  private static func startOfIncident(_ scene: Scene) -> Instant {
    // A fault that begins while clients are harmed, or as another ends, continues the incident.
    let ends = scene.simulation.faults.compactMap(\.endedAt)
    let incidents = scene.simulation.metrics.phases.filter(\.beginsIncident).map(\.from).dropFirst()
      .filter { start in
        scene.diagnosis(before: start)?.affectsClients != true
          && !ends.contains { $0 <= start && start - $0 <= .seconds(1) }
      }
    // Until a new incident is measured, the harm on the dashboard is that of the previous one.
    let isHarmed = scene.diagnosis.affectsClients && !scene.hidesCause
    return incidents.last { !(isHarmed && $0 >= scene.diagnosis.end) } ?? .zero
  }

  var title: String {
    diagnosis.outcomes.stalled > 0
      ? "Why do requests wait, fail or read stale data?"
      : "Why did requests fail or read stale data?"
  }
  var note: Phrase {
    .soft(
      diagnosis.window.lowerBound == 0
        ? "since the start" : "sent since " + NumberFormat.clock(diagnosis.start))
  }
  var width: Int { 108 }
  /// Past the last cause, the selection scrolls what has no room.
  func count(_ size: Size) -> Int {
    max(1, causes.rows.count) + max(0, lines(in: size).count - size.height)
  }
  var keys: [ScreenKey] {
    let hasExample = chosen == nil ? (violation ?? lostWrite) != nil : example != nil
    let missing = chosen == nil ? "" : "No finished request with this cause is kept."
    return [
      ScreenKey(
        "Enter", "show an example", .high, help: "Show the messages of one such request.",
        refusal: scene.hidesCause
          ? "The messages would give away the fault." : hasExample ? nil : missing
      ) {
        showExample(&$1)
      },
      .rows("choose"),
      ScreenKey("Tab", "consistency guarantees", help: "Show which guarantees have held so far.") {
        $1.state.overlays.append(Overlay(.consistency))
      },
      .close(),
    ]
  }
  func height(width: Int) -> Int { lines(in: Size(width: width, height: .max)).count }

  private var chosenIndex: Int { min(overlay.row, causes.rows.count - 1) }
  private var chosen: Diagnosis.Finding? { causes.rows.isEmpty ? nil : causes.rows[chosenIndex] }

  /// The most recent request with the selected cause.
  private var example: OperationTrace? {
    guard let chosen else { return nil }
    let alike = simulation.traces.notableTraces(limit: 2000).filter(chosen.includes)
    // A cache hit never reaches the replicas, so it shows less than any other request.
    let deep = alike.filter { !$0.isCacheHit }
    return deep.first { $0.outcome != .ok } ?? deep.first ?? alike.first
  }

  private var violation: MessageQuery? {
    simulation.checker.concluded().violations.first.flatMap { MessageQuery($0, in: simulation) }
  }

  private var lostWrite: MessageQuery? {
    scene.hidesCause
      ? nil : simulation.lostWrites.latest.last.map { MessageQuery($0, in: simulation) }
  }

  /// A line, and the index of the cause that it belongs to.
  private typealias Line = (phrase: Phrase, row: Int?)

  /// The fullest version that fits, or else the shortest.
  private func lines(in size: Size) -> [Line] {
    func plain(_ phrases: [Phrase]) -> [Line] { phrases.map { ($0, nil) } }
    let width = size.width - 2
    let past = chosen.flatMap { causes.isPast($0) ? $0 : nil }
    let whatIfs = scene.isInLesson ? nil : scene.explanation.whatIfs
    let runs = whatIfs.map { WhatIfTable($0, scene).lines(width: width, past: past) } ?? []
    let losses = scene.hidesCause ? [] : LossReport(simulation).versions(width: width - 1)
    let notes =
      earlier + Why.failedQueries(scene).prefix(1) + ClientNotes(scene).sentences.map(Phrase.soft)
    func version(isRoomy: Bool, isWhole: Bool) -> [Line] {
      let blocks = [runs, (isWhole ? losses.first : losses.last) ?? [], isWhole ? notes : []]
      return causeLines(width: width, explainsAll: isRoomy)
        + plain(blocks.filter { !$0.isEmpty }.flatMap { (isRoomy ? [""] : []) + $0 })
    }
    let versions = [
      version(isRoomy: true, isWhole: true), version(isRoomy: false, isWhole: true),
      version(isRoomy: false, isWhole: false),
    ]
    return versions.first { $0.count <= size.height } ?? versions.last!
  }

  /// - Parameter explainsAll: Whether every cause has its meaning below it, and not only the chosen one.
  private func causeLines(width: Int, explainsAll: Bool) -> [Line] {
    guard chosen != nil else { return withoutCauses.map { ($0, nil) } }
    let totals = Phrase.longest([false, true].map(summary), within: width)
    let rows = causes.rows.enumerated().flatMap { index, finding -> [Line] in
      let isChosen = index == chosenIndex
      let meaning =
        isChosen || explainsAll
        ? TextWrap.lines(causes.meaning(of: finding), width: width - 10) : []
      let indent = String(repeating: " ", count: 10)
      let below = meaning.map { Phrase(indent + $0, isChosen ? .text : .soft) }
      return ([causes.line(of: finding, width: width)] + below).map { ($0, index) }
    }
    let ends = Self.endsOfWaits(simulation.metrics.requests.outcomes(in: diagnosis.window))
    let waits = ends.isEmpty ? [] : Phrase.wrapped("After the wait: \(ends).", .text, width: width)
    return ([totals] + waits + [causes.heading(width: width)]).map { ($0, nil) } + rows
      + causes.others(width: width).map { ($0, nil) }
  }

  private var withoutCauses: [Phrase] {
    // A tier beside the database, such as the bank, has requests of its own.
    let aside = OtherServerPanel.tier(simulation).map { "Outside the \($0.name), no" } ?? "No"
    let fine = Phrase.strong("\(aside) requests failed, and no reads were stale.")
    if violation != nil {
      return [
        fine,
        .bold("But the history is not linearizable. ", .stale) + .key("Enter") + " shows how.",
      ]
    }
    return [fine] + (lostWrite == nil ? [] : [.key("Enter") + " shows how a write was lost."])
  }

  /// What became of the requests without an answer, such as `632 succeeded and 578 still wait`.
  private static func endsOfWaits(_ outcomes: Outcomes) -> String {
    let ends = [
      (outcomes.late - outcomes.lateStale, "succeeded"), (outcomes.lateStale, "were stale"),
      (outcomes.failedLate, "got an error"),
      (outcomes.stalled, "still " + plural(outcomes.stalled, "waits", "wait")),
    ].filter { $0.0 > 0 }
    return ends.map { "\(NumberFormat.count($0)) \($1)" }.joined(separator: ", ")
  }

  /// The harm of the requests that are too old for the table.
  private var earlier: [Phrase] {
    let record = simulation.metrics.requests
    let old = record.total - record.outcomes(in: diagnosis.window)
    let words = [
      (RequestOutcome.failed, "failed"), (.noAnswer, "with no answer"), (.stale, "stale"),
    ]
    let counts = words.filter { old.count($0.0) > 0 }.map {
      "\(NumberFormat.count(old.count($0))) \($1)"
    }
    guard !counts.isEmpty else { return [] }
    let ends = Self.endsOfWaits(old)
    return [.soft("Sent before \(NumberFormat.clock(diagnosis.start)): \(counts.listed).")]
      + (ends.isEmpty ? [] : [.soft("After their wait: \(ends).")])
  }

  func draw(_ canvas: inout Canvas) {
    let lines = lines(in: canvas.bounds.size)
    let first = min(max(0, overlay.row - max(0, chosenIndex)), max(0, lines.count - canvas.height))
    let top = lines.firstIndex { $0.row == chosenIndex }
    canvas.scrolling(lines, from: first) { line, y, canvas in
      canvas.phrase(1, y, line.phrase, end: canvas.width - 1)
      guard let row = line.row else { return }
      canvas.clickable(y: y, .row(row))
      guard row == chosenIndex else { return }
      if first + y == top { canvas.pointer(0, y, "▶") }
      canvas.shade(Rect(x: 0, y: y, width: canvas.width - 1, height: 1), .chip)
    }
  }

  /// The totals of the period, such as `30 requests failed.  65 stale reads.`
  private func summary(isShort: Bool) -> Phrase {
    let outcomes = diagnosis.outcomes
    func requests(_ count: Int) -> String {
      isShort ? NumberFormat.count(count) : scene.requests(count)
    }
    var parts: [Phrase] = []
    if outcomes.failed > 0 {
      parts.append(
        .bold(
          requests(outcomes.failed)
            + " failed.", .failed))
    }
    if outcomes.stalled > 0 {
      let unanswered = requests(outcomes.stalled) + " got no answer within \(Outcomes.stallAfter)."
      parts.append(.bold(unanswered, .failed))
    }
    if parts.isEmpty { parts.append(.strong("No requests failed.")) }
    if outcomes.stale > 0 {
      let count = outcomes.stale
      let stale = isShort ? NumberFormat.count(count) + " stale" : counted(count, "stale read")
      parts.append(.bold(stale + ".", .stale))
    }
    return parts.joined(isShort ? " " : "  ")
  }

  private func showExample(_ reducer: inout AppReducer) {
    if let example {
      reducer.openMessages(ofOperation: example.number)
    } else if let query = violation ?? lostWrite {
      reducer.openMessages(query)
    }
  }
}
