import CellUI
import ClusterSim
import Formatting
import MessageDiagrams
import Studies

/// Breaks down the failures, stalls and stale reads of the recent past by cause and data center. Also
/// shows one of the affected requests hop by hop.
struct WhyDialog: Dialog {
  private let overlay: Overlay
  private let simulation: Simulation
  private let diagnosis: Diagnosis
  /// The requests that the dashboard describes now.
  private let present: Diagnosis
  private let rows: [CauseRow]
  /// The causes that get no row of their own.
  private let rest: [CauseRow]
  private var findings: [Diagnosis.Finding] { rows.map(\.finding) }
  private let notes: [Phrase]
  /// The note without which panel 1 would seem to contradict the causes.
  private let essentialNote: [Phrase]
  private let hidesCause: Bool
  /// When the requests of `present` were sent.
  private let period: String?
  private let text: FindingText
  private let whatIfs: WhatIfTable?

  init(_ overlay: Overlay, _ scene: Scene) {
    self.overlay = overlay
    simulation = scene.simulation
    hidesCause = scene.hidesCause
    period = scene.lesson == nil ? scene.diagnosis.period : nil
    let since = scene.lesson == nil ? .zero : Self.startOfIncident(scene)
    let end = simulation.metrics.outcomes.current + 1
    // A fault also hits the requests that are in flight, so the period begins a second early.
    let first = Diagnosis.slice(at: .second(max(0, since.second - 1)))
    let start = max(min(first, scene.diagnosis.window.lowerBound), end - OutcomeRecord.capacity)
    notes = Why.failedQueries(scene) + ClientNotes(scene).sentences.map(Phrase.soft)
    essentialNote = notes.filter { $0.text == ClientNotes(scene).skippedWrites }
    let hidden = hidesCause ? FindingText.revealingKinds : []
    diagnosis = Diagnosis(simulation, slices: start..<end).merging(hidden)
    present = scene.diagnosis.merging(hidden)
    text = FindingText(diagnosis, present: present, scene)
    whatIfs = scene.isInLesson ? nil : WhatIfRuns(scene).flatMap(WhatIfTable.init)
    (rows, rest) = CauseRow.rows(of: diagnosis, present: present)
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
    diagnosis.outcomes.waited > 0
      ? "Why do requests wait, fail or read stale data?"
      : "Why did requests fail or read stale data?"
  }
  var note: Phrase {
    .soft(
      diagnosis.window.lowerBound == 0
        ? "since the start" : "sent since " + NumberFormat.clock(diagnosis.start))
  }
  var width: Int { 108 }
  func count(_ size: Size) -> Int { max(1, findings.count) }
  var keys: [ScreenKey] {
    let hasExample = findings.isEmpty ? (violation ?? lostWrite) != nil : example != nil
    let missing = findings.isEmpty ? "" : "No finished request with this cause is kept."
    return [
      ScreenKey(
        "Enter", "show an example", .high, help: "Show the messages of one such request.",
        refusal: hidesCause ? "The messages would give away the fault." : hasExample ? nil : missing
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
  func height(width: Int) -> Int {
    let blocks = fitted(to: Size(width: width, height: 1000))
    return Self.firstRow + findings.count + allBlocks.flatMap { blocks[$0] }.count + 1
  }

  /// The counts of the requests that have no row.
  private var counts: [Phrase] {
    let largest = hidesCause ? nil : rest.max { $0.count < $1.count }?.finding
    let others = largest.map(text.title).map {
      rest.count == 1 ? "Other causes (\($0))" : "Other causes, such as '\($0)'"
    }
    let count = NumberFormat.count(rest.reduce(0) { $0 + $1.count }).rightAligned(8)
    // Panel 1 also counts the requests that have been waiting since before the period.
    let earlier = [
      (simulation.metrics.outcomes.total.failed - diagnosis.outcomes.failed, "failed"),
      (simulation.metrics.outcomes.total.stale - diagnosis.outcomes.stale, "stale"),
      (present.stalledCount - diagnosis.outcomes.stalled, "of the waiting requests"),
    ].filter { $0.0 > 0 }.map { "\(NumberFormat.count($0)) \($1)" }
    let before = "Sent before \(NumberFormat.clock(diagnosis.start)): \(earlier.listed)."
    return (rest.isEmpty ? [] : [.soft(count + "  " + (others ?? "Other causes"))])
      + (earlier.isEmpty ? [] : [.soft(before)])
  }

  private static let firstRow = 3
  /// The width of the table's label area, in screen columns. The per-location counts follow it.
  private static let firstColumn = 38

  /// How many data centers have a column. That of a single one would repeat the totals.
  private var locations: Int {
    simulation.locationNames.count == 1 ? 0 : min(3, simulation.locationNames.count)
  }
  private var columnWidth: Int {
    min(10, max(8, 1 + (simulation.shortLocationNames.prefix(3).map(\.columns).max() ?? 0)))
  }
  /// Where the column ends that has each cause's share of the present requests.
  private var presentColumn: Int { Self.firstColumn + columnWidth * locations + 7 }

  private var chosen: Int { min(overlay.row, findings.count - 1) }

  /// The most recent request with the selected cause.
  private var example: OperationTrace? {
    guard !findings.isEmpty else { return nil }
    let row = rows[chosen]
    let alike = simulation.traces.notableTraces(limit: 2000).filter {
      let isLate = $0.outcome == .ok && !$0.isStale
      return $0.cause == row.finding.kind && (row.late != nil || isLate == row.finding.isLate)
    }
    // A cache hit never reaches the replicas, so it shows less than any other request.
    let deep = alike.filter { !$0.isCacheHit }
    return deep.first { $0.outcome != .ok } ?? deep.first ?? alike.first
  }

  private var violation: MessageQuery? {
    simulation.checker.concluded().violations.first.flatMap { MessageQuery($0, in: simulation) }
  }

  private var lostWrite: MessageQuery? {
    hidesCause ? nil : simulation.lostWrites.latest.last.map { MessageQuery($0, in: simulation) }
  }

  func draw(_ canvas: inout Canvas) {
    let blocks = fitted(to: canvas.bounds.size)
    let closing = Block.closing.flatMap { blocks[$0] }
    guard !findings.isEmpty else {
      // A tier beside the database, such as the bank, has requests of its own.
      let aside = OtherServerPanel.tier(simulation).map { "Outside the \($0.name), no" } ?? "No"
      canvas.phrase(1, 1, .strong("\(aside) requests failed, and no reads were stale."))
      let note = lostWrite == nil ? "" : Phrase.key("Enter") + " shows how a write was lost."
      canvas.lines(1, Self.firstRow, closing)
      canvas.phrase(
        1, 2,
        violation == nil
          ? note
          : .bold("But the history is not linearizable. ", .stale) + .key("Enter") + " shows how.")
      return
    }
    canvas.phrase(1, 1, .longest(Length.allCases.map(summary), within: canvas.width - 2))
    for (index, name) in simulation.shortLocationNames.prefix(locations).enumerated() {
      canvas.textRight(
        Self.firstColumn + columnWidth * (index + 1), Self.firstRow - 1,
        String(name.prefix(columnWidth - 1)),
        Style(.location(index), .bold))
    }
    canvas.textRight(9, Self.firstRow - 1, "harmed", .soft)
    canvas.text(11, Self.firstRow - 1, "cause", .soft)
    canvas.textRight(presentColumn, Self.firstRow - 1, text.isOutdated ? "then" : "now", .soft)
    canvas.phrase(
      presentColumn + 2, Self.firstRow - 1,
      .longest(shareLegends.map(Phrase.soft), within: canvas.width - presentColumn - 2))
    var y = Self.firstRow
    for (index, row) in rows.enumerated() {
      let meaning = blocks[.meaning(row: index)]
      draw(row, meaning, isChosen: index == chosen, y, &canvas)
      canvas.clickable(y: y, rows: 1 + meaning.count, .row(index))
      y += 1 + meaning.count
    }
    canvas.lines(1, y, closing)
  }

  /// Whether shares of reads stand beside shares of all requests.
  private var hasBothHarms: Bool { Set(findings.map(\.kind.isStale)).count > 1 }

  /// Says which requests the shares are of, in wordings from long to short.
  private var shareLegends: [String] {
    let isOfReads = findings.allSatisfy(\.kind.isStale)
    let whole = isOfReads ? "% of reads" : "% of all requests"
    let sent = period.map { " sent " + $0 } ?? ""
    // The headline then has the share of only one kind, or the table of what-if runs has the period.
    let isUndated = present.worseKind != nil || whatIfs != nil
    let brief = isUndated ? "% of all" : period.map { "(\($0))" } ?? ""
    let dated = whatIfs == nil && !sent.isEmpty ? ["%" + sent] : []
    return [whole + sent] + dated + [whole] + (isOfReads ? [] : [brief]) + [""]
  }

  /// The parts of the dialog that can shrink.
  private enum Block: Hashable {
    case meaning(row: Int)
    case counts, notes, whatIfs, losses

    static let closing: [Block] = [.counts, .notes, .whatIfs, .losses]
  }

  private var allBlocks: [Block] { rows.indices.map(Block.meaning) + Block.closing }

  /// Every block that says something about the present gets its shortest version, before any gets a
  /// longer one.
  private func fitted(to size: Size) -> RowBudget<Block> {
    let meanings = rows.indices.map { index in
      text.meanings(of: rows[index]).map { meaning in
        TextWrap.lines(meaning, width: size.width - 12).map {
          Phrase($0, index == chosen ? .text : .soft)
        }
      }
    }
    let tables = whatIfs?.versions(width: size.width - 2) ?? []
    let losses = hidesCause ? [] : LossReport(simulation).versions(width: size.width - 3)
    let shares = rows.map { $0.share(in: present) ?? 0 }
    let ranked = rows.indices.sorted { shares[$0] > shares[$1] }
    let current = ([chosen] + ranked.filter { shares[$0] >= Diagnosis.staleThreshold })
      .filter(rows.indices.contains)
    var budget = RowBudget<Block>(rows: size.height - Self.firstRow - rows.count)
    func explain(_ indexes: some Sequence<Int>, versions count: Int) {
      for index in indexes { budget.grow(.meaning(row: index), to: meanings[index].suffix(count)) }
    }
    explain(current.prefix(1), versions: 1)
    budget.grow(.whatIfs, to: tables.suffix(1))
    budget.grow(.losses, to: losses.suffix(1))
    explain(current, versions: 1)
    explain(rows.indices.sorted { rows[$0].count > rows[$1].count }.prefix(1), versions: 1)
    budget.grow(.counts, to: [rest.isEmpty ? [] : [counts[0]]])
    explain(current, versions: 2)
    explain(current.prefix(1), versions: .max)
    budget.grow(.notes, to: [essentialNote])
    budget.grow(.counts, to: [counts])
    budget.grow(.whatIfs, to: tables)
    explain(ranked.filter { !current.contains($0) }, versions: 1)
    budget.grow(.notes, to: notes.indices.map { notes.dropLast($0) })
    budget.grow(.losses, to: losses)
    explain(ranked, versions: .max)
    for block in [Block.whatIfs, .losses] where !budget[block].isEmpty {
      budget.grow(block, to: [[""] + budget[block]])
    }
    return budget
  }

  private enum Length: CaseIterable { case full, short, shortest }

  /// The totals of the period, such as `30 requests failed.  65 stale reads.`
  private func summary(_ length: Length) -> Phrase {
    let isShort = length != .full
    let outcomes = diagnosis.outcomes
    func count(_ count: Int, _ noun: String, _ plural: String? = nil) -> String {
      isShort ? NumberFormat.count(count) : counted(count, noun, plural ?? noun + "s")
    }
    var parts: [Phrase] = []
    if outcomes.failed > 0 {
      parts.append(.bold(count(outcomes.failed, "request") + " failed.", .failed))
    }
    if present.stalledCount > 0 {
      let waiting = count(present.stalledCount, "request is", "requests are") + " waiting"
      parts.append(.strong(waiting + (isShort ? "." : " (over \(Outcomes.stallAfter)).")))
    }
    if outcomes.failed == 0 {
      parts.append(.strong(parts.isEmpty ? "No requests failed." : "None failed."))
    }
    let late = diagnosis.lateRequests.reduce(0) { $0 + $1.count }
    if late > 0 {
      let limit = length == .shortest ? "" : " (over \(Outcomes.stallAfter))"
      parts.append(.strong("\(NumberFormat.count(late)) late\(limit)."))
    }
    if outcomes.stale > 0 {
      let stale =
        isShort ? count(outcomes.stale, "") + " stale" : count(outcomes.stale, "stale read")
      let alsoLate =
        outcomes.lateStale > 0 ? " (\(NumberFormat.count(outcomes.lateStale)) also late)" : ""
      parts.append(.bold(stale + alsoLate + ".", .stale))
    }
    return parts.joined(isShort ? " " : "  ")
  }

  private func draw(
    _ row: CauseRow, _ meaning: [Phrase], isChosen: Bool, _ y: Int,
    _ canvas: inout Canvas
  ) {
    let finding = row.finding
    let role: Role = finding.kind.isStale ? .stale : finding.isMostly(.stalled) ? .text : .failed
    canvas.textRight(9, y, NumberFormat.count(row.count), Style(role, .bold))
    canvas.text(11, y, text.title(of: finding), .strong)
    canvas.lines(11, y + 1, meaning)
    for location in 0..<locations {
      let count = NumberFormat.count(row.count(in: diagnosis, location: location))
      canvas.textRight(Self.firstColumn + columnWidth * (location + 1), y, count, .text)
    }
    // Requests that are waiting may yet be rejected, or succeed late.
    let isOpen =
      2 * present.outcomes.stalled > present.outcomes.total && row.count(in: present) == 0
      && (finding.isLate || finding.kind == .overloaded)
    // The present requests say nothing about a cause that came with an unmeasured fault.
    let isNew =
      !finding.faults.isEmpty && finding.faults[0].at >= present.end
      && row.share(in: present) ?? 0 < Diagnosis.failingThreshold
    let share = isOpen || isNew ? nil : row.share(in: present)
    canvas.textRight(presentColumn, y, NumberFormat.percent(share), .text)
    let x = presentColumn + 3
    if share == 0 || isOpen, let dates = dates(of: row) {
      canvas.phrase(x - 1, y, .longest(dates + [""], within: canvas.width - x + 1))
    } else if hasBothHarms, finding.kind.isStale {
      canvas.phrase(x - 2, y, .longest([.soft("of reads"), ""], within: canvas.width - x + 2))
    } else {
      Bar(share ?? 0, look: .solid, style: Style(role, on: .track))
        .draw(&canvas, x, y, width: canvas.width - x - 3 < 4 ? 0 : canvas.width - x - 3)
    }
    guard isChosen else { return }
    canvas.pointer(0, y, "▶")
    canvas.shade(Rect(x: 0, y: y, width: canvas.width, height: 1 + meaning.count), .chip)
  }

  /// Says when a cause last harmed a request, in wordings from long to short.
  private func dates(of row: CauseRow) -> [Phrase]? {
    guard let sent = row.lastOccurrence(in: diagnosis) else { return nil }
    // A time before the fault would seem to contradict it.
    let time = max(sent, row.finding.faults.map(\.at).min() ?? sent)
    let words = time.second > sent.second ? "in flight at " : "last sent "
    return [words, "last at "].map { .soft($0 + NumberFormat.clock(wholeSeconds: time)) }
  }

  private func showExample(_ reducer: inout AppReducer) {
    if let example {
      reducer.openMessages(ofOperation: example.number)
    } else if let query = violation ?? lostWrite {
      reducer.openMessages(query)
    }
  }
}
