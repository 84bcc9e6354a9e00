import CellUI
import ClusterSim
import Formatting
import MessageDiagrams
import Studies

/// Breaks down the failures, stalls and stale reads since the last fault by cause and data center. Also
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
  /// The latest fault. The dialog covers the period since that fault began. Nil if there was no
  /// fault or if it began too long ago.
  private let fault: FaultTimeline?
  private let hidesCause: Bool
  /// When the requests of `present` were sent.
  private let period: String?
  private let text: FindingText
  private let whatIfs: [String]

  init(_ overlay: Overlay, _ scene: Scene) {
    self.overlay = overlay
    simulation = scene.simulation
    hidesCause = scene.hidesCause
    period = scene.lesson == nil ? scene.diagnosis.period : nil
    // A fault that begins as another ends continues its incident.
    let ends = simulation.faults.compactMap(\.endedAt)
    let incidents = simulation.metrics.phases.filter(\.beginsIncident).map(\.from).filter { start in
      !ends.contains { $0 <= start && start - $0 <= .seconds(1) }
    }
    // Until a new incident is measured, the harm on the dashboard is that of the previous one.
    let isHarmed = scene.diagnosis.affectsClients && !hidesCause
    let since =
      incidents.last { !(isHarmed && $0 >= scene.diagnosis.end) } ?? .zero
    let end = simulation.metrics.outcomes.current + 1
    var start = max(Diagnosis.slice(at: since), end - OutcomeRecord.capacity)
    // An incident that has only just begun has none of the requests that the dashboard describes.
    if start >= scene.diagnosis.window.upperBound { start = scene.diagnosis.window.lowerBound }
    fault = simulation.faults.first { Diagnosis.slice(at: $0.at) == start }
    // The fault also hit the requests that were in flight when it began.
    if let number = fault?.number {
      let record = simulation.metrics.outcomes
      let earlier = (start - Diagnosis.slice(at: .zero + Outcomes.stallAfter))..<start
      start =
        earlier.first { record.causes(in: $0..<$0 + 1).contains { $0.cause.fault == number } }
        ?? start
    }
    let hidden = hidesCause ? FindingText.revealingKinds : []
    diagnosis = Diagnosis(simulation, slices: start..<end).merging(hidden)
    present = scene.diagnosis.merging(hidden)
    text = FindingText(diagnosis, present: present, scene)
    whatIfs = scene.isInLesson ? [] : WhatIfText(scene)?.sentences ?? []
    (rows, rest) = CauseRow.rows(of: diagnosis, present: present)
  }

  var title: String {
    diagnosis.outcomes.waited > 0
      ? "Why do requests wait, fail or read stale data?"
      : "Why did requests fail or read stale data?"
  }
  var note: Phrase {
    guard fault != nil else {
      let seconds = Double(diagnosis.window.count) * OutcomeRecord.slice.seconds
      return .soft(
        diagnosis.window.lowerBound == 0 ? "since the start" : "last \(max(1, Int(seconds)))s")
    }
    return .soft(
      "sent since " + NumberFormat.clock(diagnosis.start))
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
    let losses = closingBlocks(width: width).joined().count + separation.count
    return findings.isEmpty
      ? 4 + losses
      : Self.firstRow + findings.count + meanings(width: width).joined().count + 1 + losses
  }

  /// The run's lost writes by cause and its lost items, after an empty line. Empty if there are none.
  private func lossLines(width: Int) -> [Phrase] {
    let lost = simulation.lostWrites
    guard !hidesCause else { return [] }
    let items = simulation.lostItemText.prefix(1).flatMap { text -> [Phrase] in
      let total = "\(counted(simulation.items.lost, "acknowledged item")) lost since the start."
      let meaning =
        "An item is what an append adds to a value. Items are counted apart from writes. "
      return ["", .bold(total, .failed)] + Phrase.wrapped(meaning + text, .soft, width: width - 3)
    }
    guard lost.count > 0 else {
      if items.isEmpty, simulation.loss.writes == 0, !simulation.areLostWritesSettled {
        let text = "0 writes lost so far. " + simulation.unsettledLossText
        return [""] + Phrase.wrapped(text, .soft, width: width - 3)
      }
      // A tier such as the bank keeps its own count.
      guard items.isEmpty, let total = Losses.wordings(simulation).first else { return items }
      let reason = Why.lostTransfers(simulation)?.last
      return ["", total + "."]
        + (reason.map { [.soft($0), .soft("Transfers don't count as requests here.")] } ?? [])
    }
    let total = "\(counted(lost.count, "acknowledged write")) lost since the start"
    var lines: [Phrase] = ["", .bold(total + (lost.breakdown.map { " (\($0))." } ?? "."), .failed)]
    let causes = lost.causes.map { cause in
      let caveat = cause == .conflict ? " " + LostWrite.Cause.conflictCaveat : ""
      return (NumberFormat.count(lost.count(cause)), cause.summary(simulation.settings) + caveat)
    }
    for (count, text) in causes {
      lines += Phrase.wrapped(
        text, .soft, width: width - 12, after: .bold(count.rightAligned(8), .failed) + "  ")
    }
    let unsettled = simulation.areLostWritesSettled ? [] : [simulation.unsettledLossText]
    for text in simulation.strandedWritesText.prefix(1) + unsettled {
      lines += Phrase.wrapped(text, .soft, width: width - 3)
    }
    return lines + items
  }

  /// What stands below the findings: the count of those without a row, the what-if runs and the losses.
  private func closingBlocks(width: Int) -> [[Phrase]] {
    // Panel 1 also counts the requests that have been waiting since before the period.
    let older = present.stalledCount - diagnosis.outcomes.stalled
    let largest = hidesCause ? nil : rest.max { $0.count < $1.count }?.finding
    let others = largest.map(text.title).map {
      rest.count == 1 ? "Other causes: " + $0 : "Other causes, such as '\($0)'"
    }
    let counts = [
      (rest.reduce(0) { $0 + $1.count }, others ?? "Other causes"),
      (older, "Waiting since before this period"),
      (
        simulation.metrics.outcomes.total.failed - diagnosis.outcomes.failed,
        "Failed before this period"
      ),
    ]
    .filter { $0.0 > 0 }.map { Phrase.soft(NumberFormat.count($0).rightAligned(8) + "  " + $1) }
    let comparisons = whatIfs.enumerated().map { index, sentence in
      (index == 0 ? [""] : []) + Phrase.wrapped(sentence, .text, width: width - 3)
    }
    return [counts + Why.failedQueries(simulation)] + comparisons + [lossLines(width: width)]
  }

  /// A line on the side that clients are on, if a partition runs through their data center. It
  /// comes last, and is the first that a small screen leaves out.
  private var separation: [Phrase] {
    let apart = simulation.storageViews.filter {
      $0.state == .up && !simulation.reachable(simulation.clientHosts[$0.location], $0.id)
    }
    guard !apart.isEmpty, !hidesCause, present.isDisrupted else { return [] }
    let nodes = FaultText.list(apart.map(\.name), of: "node")
    return [.soft("A partition separates \(nodes) from the local clients.")]
  }

  /// The explanation of each finding, wrapped for a dialog of this width.
  private func meanings(width: Int) -> [[String]] {
    rows.map { TextWrap.lines(text.meaning(of: $0), width: width - 12) }
  }

  private static let firstRow = 3
  /// The width of the table's label area, in screen columns. The per-location counts follow it.
  private static let firstColumn = 38

  private var locations: Int { min(3, simulation.locationNames.count) }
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
    guard !findings.isEmpty else {
      // A tier beside the database, such as the bank, has requests of its own.
      let aside = OtherServerPanel.tier(simulation).map { "Outside the \($0.name), no" } ?? "No"
      canvas.phrase(1, 1, .strong("\(aside) requests failed, and no reads were stale."))
      let note = lostWrite == nil ? "" : Phrase.key("Enter") + " shows how a write was lost."
      canvas.lines(1, 3, Array(closingBlocks(width: canvas.width).joined()))
      canvas.phrase(
        1, 2,
        violation == nil
          ? note
          : .bold("But the history is not linearizable. ", .stale) + .key("Enter") + " shows how.")
      return
    }
    let (meanings, closing, showsLosses) = fitted(to: canvas.bounds.size)
    let summaries = [false, true].map { summary(isShort: $0, withLosses: !showsLosses) }
    canvas.phrase(1, 1, .longest(summaries, within: canvas.width - 1))
    for (index, name) in simulation.shortLocationNames.prefix(3).enumerated() {
      canvas.textRight(
        Self.firstColumn + columnWidth * (index + 1), Self.firstRow - 1,
        String(name.prefix(columnWidth - 1)),
        Style(.location(index), .bold))
    }
    canvas.textRight(9, Self.firstRow - 1, "total", .soft)
    canvas.text(11, Self.firstRow - 1, "cause", .soft)
    canvas.textRight(presentColumn, Self.firstRow - 1, text.isOutdated ? "then" : "now", .soft)
    canvas.phrase(
      presentColumn + 2, Self.firstRow - 1,
      .longest(shareLegends.map(Phrase.soft), within: canvas.width - presentColumn - 2))
    var y = Self.firstRow
    for (index, row) in rows.enumerated() {
      draw(row, meanings[index], isChosen: index == chosen, y, &canvas)
      canvas.clickable(y: y, rows: 1 + meanings[index].count, .row(index))
      y += 1 + meanings[index].count
    }
    canvas.lines(1, y, closing)
  }

  /// Says which requests the shares are of, in wordings from long to short.
  private var shareLegends: [String] {
    let isStale = findings.map(\.kind.isStale)
    let whole = isStale.contains(false) ? "of all requests" : "of reads"
    let exception = Set(isStale).count > 1 ? " (stale: of reads)" : ""
    let sent = period.map { " sent " + $0 } ?? ""
    // The headline then has the share of only one kind.
    let brief = present.worseKind == nil ? period ?? "" : "of requests"
    return ["% \(whole)\(sent)\(exception)", "% \(whole)\(exception)", brief, ""]
  }

  /// The explanations and the closing lines that fit. The selected finding is always explained. The
  /// lines on losses give way to the causes that harm clients now, and those to the what-if runs.
  private func fitted(to size: Size) -> (meanings: [[String]], closing: [Phrase], hasLosses: Bool) {
    let meanings = meanings(width: size.width)
    var blocks = closingBlocks(width: size.width)
    let room = size.height - Self.firstRow - findings.count
    let shares = rows.map { $0.share(in: present) ?? 0 }
    let needed = findings.indices.filter { $0 == chosen || shares[$0] >= Diagnosis.staleThreshold }
    let hasLosses = needed.flatMap { meanings[$0] }.count + blocks.joined().count <= room
    if !hasLosses {
      // One line still gives their causes.
      let brief = Losses.wordings(simulation).first { $0.columns < size.width - 2 }
      blocks[blocks.count - 1] =
        simulation.lostWrites.causes.count > 1 && !hidesCause ? brief.map { [$0 + "."] } ?? [] : []
    }
    if meanings.joined().count + blocks.joined().count > room {
      blocks = blocks.map { $0.filter { !$0.isEmpty } }
    }
    while meanings[chosen].count + blocks.joined().count > room, !blocks.isEmpty {
      blocks.removeLast()
    }
    var free = room - blocks.joined().count - meanings[chosen].count
    var kept = meanings.indices.map { $0 == chosen ? meanings[$0] : [] }
    let others = findings.indices.filter { $0 != chosen }.sorted { shares[$0] > shares[$1] }
    func show(_ lines: [String], for index: Int) {
      let added = lines.count - kept[index].count
      guard added <= free else { return }
      kept[index] = lines
      free -= added
    }
    func showBriefly(_ index: Int) {
      guard kept[index].isEmpty, let brief = text.briefMeaning(of: rows[index]) else { return }
      show(TextWrap.lines(brief, width: size.width - 12), for: index)
    }
    // Every present cause names its faults before one is explained in full, and then the others do.
    for index in others where needed.contains(index) { showBriefly(index) }
    for index in others where needed.contains(index) { show(meanings[index], for: index) }
    for index in others { showBriefly(index) }
    for index in others { show(meanings[index], for: index) }
    return (kept, blocks.joined() + separation, hasLosses)
  }

  /// The totals of the period, such as `30 requests failed.  65 stale reads.`
  private func summary(isShort: Bool, withLosses: Bool) -> Phrase {
    let outcomes = diagnosis.outcomes
    func count(_ count: Int, _ noun: String, _ plural: String? = nil) -> String {
      isShort ? NumberFormat.count(count) : counted(count, noun, plural ?? noun + "s")
    }
    var parts: [Phrase] = []
    if outcomes.failed > 0 {
      parts.append(.bold(count(outcomes.failed, "request") + " failed.", .failed))
    }
    if present.stalledCount > 0 {
      parts.append(.strong(count(present.stalledCount, "request is", "requests are") + " waiting."))
    }
    if outcomes.failed == 0 {
      parts.append(.strong(parts.isEmpty ? "No requests failed." : "None failed."))
    }
    let late = diagnosis.lateRequests.reduce(0) { $0 + $1.count }
    if late > 0 {
      parts.append(.strong("\(NumberFormat.count(late)) late (over \(Outcomes.stallAfter))."))
    }
    if outcomes.stale > 0 {
      let stale =
        isShort ? count(outcomes.stale, "") + " stale" : count(outcomes.stale, "stale read")
      parts.append(.bold(stale + ".", .stale))
    }
    if withLosses, !hidesCause, simulation.lostWrites.count > 0 {
      let bound = simulation.lostWrites.isExact ? "" : "At least "
      parts.append(
        .bold(bound + count(simulation.lostWrites.count, "write") + " lost since 00:00.", .failed))
    }
    return parts.joined(isShort ? " " : "  ")
  }

  private func draw(
    _ row: CauseRow, _ meaning: [String], isChosen: Bool, _ y: Int,
    _ canvas: inout Canvas
  ) {
    let finding = row.finding
    let role: Role = finding.kind.isStale ? .stale : finding.isMostly(.stalled) ? .text : .failed
    canvas.textRight(9, y, NumberFormat.count(row.count), Style(role, .bold))
    canvas.text(11, y, text.title(of: finding), .strong)
    for (offset, line) in meaning.enumerated() {
      canvas.text(11, y + 1 + offset, line, isChosen ? .text : .soft, width: canvas.width - 12)
    }
    for location in 0..<locations {
      let count = NumberFormat.count(row.count(in: diagnosis, location: location))
      canvas.textRight(Self.firstColumn + columnWidth * (location + 1), y, count, .text)
    }
    // Requests that are waiting may yet be rejected, or succeed late.
    let isOpen =
      2 * present.outcomes.stalled > present.outcomes.total && row.count(in: present) == 0
      && (finding.isLate || finding.kind == .overloaded)
    let share = isOpen ? nil : row.share(in: present)
    let isTiny = share.map { $0 > 0 && $0 < 0.0005 } ?? false
    canvas.textRight(presentColumn, y, (isTiny ? "<" : "") + NumberFormat.percent(share), .text)
    let x = presentColumn + 3
    Bar(share ?? 0, look: .solid, style: Style(role, on: .track))
      .draw(&canvas, x, y, width: canvas.width - x - 3 < 4 ? 0 : canvas.width - x - 3)
    guard isChosen else { return }
    canvas.pointer(0, y, "▶")
    canvas.shade(Rect(x: 0, y: y, width: canvas.width, height: 1 + meaning.count), .chip)
  }

  private func showExample(_ reducer: inout AppReducer) {
    if let example {
      reducer.openMessages(ofOperation: example.number)
    } else if let query = violation ?? lostWrite {
      reducer.openMessages(query)
    }
  }
}
