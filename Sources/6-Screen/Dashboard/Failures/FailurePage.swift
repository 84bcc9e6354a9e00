import CellUI
import ClusterSim
import Formatting
import Products
import Studies

/// The page "What would hurt most?": one verdict, a row for each failure, and the selected row in full,
/// with its fix. It is about the open cluster, or about one that the form or a fix proposes.
struct FailurePage: Dialog {
  private let page: FailurePageState
  private let overlay: Overlay
  private let scene: Scene
  private var results: FailureResults? { page.results }
  private var isProposal: Bool { overlay.kind == .proposal }

  init(_ overlay: Overlay, _ scene: Scene) {
    self.overlay = overlay
    self.scene = scene
    page = overlay[FailurePageState.self]
  }

  var title: String { overlay.name }
  var subtitle: String {
    guard let scenario = results?.scenario else { return "" }
    let product = scenario.product == nil ? nil : results?.product?.fullName
    let name = product == scene.location[0] ? nil : product
    let fixes = page.fixes.count == 1 ? "the fix" : "\(page.fixes.count) fixes"
    let size = (name.map { "\($0), " } ?? "") + counted(scenario.configuration.nodes.count, "node")
    return (page.baseline.isEmpty ? size : page.baseline)
      + (!isProposal && page.start > scene.now ? ", once settled" : "")
      + (page.fixes.isEmpty ? "" : ", with \(fixes)")
  }
  var note: Phrase {
    guard let results else { return "" }
    let (done, total) = results.progress
    guard results.isMeasured else { return .strong("\(done) of \(total)") + .soft(" tried") }
    let simulation = scene.simulation
    let time = "tried at " + NumberFormat.clock(wholeSeconds: page.start)
    let isLater = page.start > simulation.now
    if !isProposal, simulation.plannedDone < simulation.configuration.actions.count {
      return .soft((isLater ? time + "; " : "") + "omits scheduled actions")
    }
    let all =
      isProposal || page.start == simulation.now ? "\(total) failures tried" : "\(total) \(time)"
    return .soft(results.isSampled ? "on a sample of nodes" : all)
  }
  var isPage: Bool { true }
  var isFilterable: Bool { !isProposal }
  func count(_ size: Size) -> Int { rowCount }
  func page(_ size: Size) -> Int { max(1, size.height / 2) }

  private var rowCount: Int { results.map { $0.rows.count + $0.sequences.count } ?? 0 }
  private var chosenIndex: Int { max(0, min(overlay.row, rowCount - 1)) }
  private var chosen: FailureRow? { results?.rows.dropFirst(chosenIndex).first }
  private var chosenSequence: SequenceFinding? {
    guard let results, chosen == nil else { return nil }
    return results.sequences[chosenIndex - results.rows.count]
  }
  private var fix: Fix? {
    if case .found(let fix)? = chosen.flatMap({ results?.fix(for: $0) }) { fix } else { nil }
  }

  // MARK: Keys

  var keys: [ScreenKey] {
    let count = results?.scenario.currentAssumptions.count ?? 0
    let isTried = chosen.map { results?.fix(for: $0) != nil } ?? (chosenSequence != nil)
    let tryFix = ScreenKey(
      "1", "try fix", .high, help: "Test every failure again, on the cluster with the fix.",
      refusal: fix != nil
        ? nil : isTried ? "This row has no fix." : "The fixes had not been tried yet."
    ) { _, reducer in
      if let fix, let scenario = results?.scenario {
        reducer.commands.append(.tryFix(fix, on: scenario))
      }
    }
    let assumptions = ScreenKey(
      "3", "assumptions", help: "List what was assumed, and what each verdict rests on."
    ) {
      $1.state.overlays.append(Overlay(.assumptions))
    }
    let hasAssumptions = count > 0 || results?.scenario.product != nil
    return [simulateKey, tryFix, .lesson(chosen?.lesson, "lesson", key: "2")]
      + (hasAssumptions ? [assumptions] : []) + (isProposal ? proposalKeys : [listKey, searchKey])
      + [.rows("choose"), .close("back")]
  }

  private var simulateKey: ScreenKey {
    if let sequence = chosenSequence {
      return ScreenKey(
        "Enter", "play it", .high, refusal: sequence.example == nil ? "No series was found." : nil
      ) {
        _, reducer in
        if let example = sequence.example { reducer.commands.append(.playSequence(example)) }
      }
    }
    let actions = chosen?.worst.actions ?? []
    let refusal = chosen == nil ? "" : nil
    guard isProposal else {
      return .enter("apply fault", refusal: refusal) { reducer in
        for action in actions { reducer.inject(action) }
      }
    }
    return ScreenKey("Enter", "apply fault", .high, refusal: refusal) {
      $1.commands.append(.openProposal(actions))
    }
  }

  private var listKey: ScreenKey {
    ScreenKey(
      "Tab", "all faults", .high, help: "List every fault and change, with any target and amount."
    ) { $1.state.overlays.append(Overlay(.faultList)) }
  }

  /// Typing searches the list, so the page of the open cluster has no letter keys.
  private var searchKey: ScreenKey {
    func isText(_ key: Key) -> Bool { key.beginsSearch || key.isPaste }
    return .typing("a…z", "find a fault", accepts: isText) { key, reducer in
      reducer.state.overlays.append(Overlay(.faultList))
      reducer.filter(key)
    }
  }

  private var proposalKeys: [ScreenKey] {
    [
      ScreenKey("s", "save") {
        $1.commands.append(page.fixes.isEmpty ? .saveMyCluster : .saveProposal)
      },
      ScreenKey("o", "dashboard", help: "Open this cluster on the dashboard.") {
        $1.commands.append(.openProposal([]))
      },
    ]
  }

  // MARK: Drawing

  private static let margin = 1
  private static let chartHeights = 6...9

  func draw(_ canvas: inout Canvas) {
    let gap = canvas.height >= 30 ? 1 : 0
    let textWidth = max(1, min(110, canvas.width - Self.margin - 1))
    let verdict = verdictLines(width: textWidth)
    for (y, line) in verdict.enumerated() { canvas.phrase(Self.margin, gap + y, line) }
    guard let results else { return }
    let table = FailureTable(results, width: canvas.width)
    let top = gap + max(2, verdict.count) + 1
    canvas.text(Self.margin, top - 1, results.clientLine, .soft, width: textWidth)
    let help = detailLines(results, width: textWidth)
    // The table keeps its place while the selection moves, unless a row has unusually much to say.
    let room = canvas.height - top - 2 - max(5, help.count)
    let height = max(2, min(table.height, room))
    canvas.inside(Rect(x: 0, y: top, width: canvas.width, height: height)) {
      table.draw(&$0, chosen: chosenIndex)
    }
    let y = top + height + 1
    if let row = chosen {
      let basis = row.evidence.map { "(\($0.label))" } ?? ""
      let title =
        "If " + (row.foldedTitles.isEmpty ? results.event(of: row) : "one of these happens")
      Page.rule(title, basis, &canvas, y: y)
    } else {
      Page.rule("The shortest series", "at \(SequenceSearch.workload)", &canvas, y: y)
    }
    let isMarked = results.rows.contains(where: results.isQualified)
    let legend = isMarked ? FailureTable.mark + " generic, or has a caveat" : ""
    canvas.textRight(table.width, y - 1, legend, .soft)
    if case let kinds = results.notTried.map(\.rawValue), !kinds.isEmpty {
      let lines = (1...kinds.count).reversed().map {
        Phrase.soft("Not tried: " + kinds.listed(first: $0))
      }
      canvas.phrase(
        Self.margin + 2, y - 1, .longest(lines, within: table.width - legend.columns - 5))
    }
    canvas.lines(Self.margin, y + 1, help)
    let chartHeight = min(Self.chartHeights.upperBound, room - height - gap)
    guard Self.chartHeights.contains(chartHeight), let row = chosen, let cost = row.worst.cost
    else {
      return
    }
    let area = Rect(
      x: Self.margin, y: canvas.height - chartHeight - gap, width: min(80, textWidth),
      height: chartHeight)
    canvas.inside(area) {
      FailureChart(
        cost: cost, rate: results.scenario.configuration.settings.workload.rate,
        past: isProposal ? nil : scene.counterfactuals.past.outcomes
      ).draw(&$0, label: .soft(row.worst.action.verb.rawValue))
    }
  }

  private func verdictLines(width: Int) -> [Phrase] {
    guard let verdict = results?.verdict else {
      let wait = "Trying each failure in a what-if run. Advice will follow."
      return [.strong(results?.isMeasured == true ? "No node is left to lose." : wait)]
    }
    let style: Style = verdict.tone == .bad ? Style(.failed, .bold) : Style(.strong, .bold)
    return Phrase.wrapped(verdict.conclusion, style, width: width)
      + Phrase.wrapped(verdict.briefSupport ?? verdict.support, width: width)
  }

  /// The selected row in full: what happens, what that depends on, and its fix or why it has none.
  private func detailLines(_ results: FailureResults, width: Int) -> [Phrase] {
    guard let row = chosen else {
      return chosenSequence.map { Phrase.wrapped(story(of: $0, results), width: width) } ?? []
    }
    let others = row.otherPredicates.listed(with: "or")
    var notes = results.caveats(of: row) + (row.worst.cost?.notes ?? [])
    if row.worst.cost?.mayMissLoss == true { notes.append("another run can lose writes") }
    if !others.isEmpty { notes.append("about the same if it " + others) }
    if !row.foldedTitles.isEmpty { notes.append("tried: " + row.foldedTitles.listed(first: 4)) }
    func lines(_ clauses: [String], _ style: Style) -> [Phrase] {
      let text = clauses.map { $0.capitalizedFirst + "." }.joined(separator: " ")
      return text.isEmpty ? [] : Phrase.wrapped(text, style, width: width)
    }
    return lines(row.worst.cost.map { [$0.consequence] } ?? [], .text) + lines(notes, .soft)
      + fixLines(row, results, width: width)
  }

  private func fixLines(_ row: FailureRow, _ results: FailureResults, width: Int) -> [Phrase] {
    switch results.fix(for: row) {
    case .found(let fix)?:
      let label = Phrase.key("1") + " Fix: "
      return Phrase.wrapped(
        fix.remedy.title + ".", .strong, width: width - label.columns, after: label)
        + Phrase.wrapped(fix.effect, width: width - 2, after: "  ")
    case .nothing(let reason)?: return Phrase.wrapped(reason, width: width)
    case nil:
      let wait = results.isMeasured ? "the fixes" : "all \(results.progress.total) failures"
      return [Phrase("Advice will follow once \(wait) have been tried.")]
    }
  }

  private func story(of finding: SequenceFinding, _ results: FailureResults) -> String {
    guard let example = finding.example, let measurement = finding.measurement else {
      return results.hasSearchedSequences
        ? "Finding none proves nothing." : "Searching for a short series of faults that does this."
    }
    let steps = example.actions.isEmpty ? "No fault is needed" : example.story(8).capitalizedFirst
    // Kafka's consumers don't read by key, as the simulated clients do.
    let isByKey = finding.harm == .staleReads && results.product?.decider == .controllers
    return "\(steps). Then: \(measurement). " + (isByKey ? "These are reads by key. " : "")
      + (finding.milderTriesText ?? "")
  }
}

extension Overlay.Kind {
  /// The page of failures of the open cluster.
  public static let faults = Self("what would hurt most?") { FailurePage($0, $1) }

  /// The page of failures of a cluster that is not open: the one in the form, or one with a fix.
  public static let proposal = Self("what would hurt most?: in a proposal") { FailurePage($0, $1) }
}
