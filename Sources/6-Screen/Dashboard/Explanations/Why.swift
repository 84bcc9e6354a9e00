import CellUI
import ClusterSim
import Formatting
import Studies

/// Explains the dashboard's headline by naming the main causes of failed requests and stale reads,
/// each with its share. If there are no such causes to report, it explains why writes were lost, or
/// why a fault is doing no harm. What the latest action did comes first, and older harm after it.
struct Why {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }

  init(_ scene: Scene) { self.scene = scene }

  /// Returns an explanation of the current failures and stale reads, in at most `rows` lines. The
  /// result is empty if there is nothing to explain.
  func lines(width: Int, rows: Int) -> [Phrase] {
    guard !scene.hidesCause, rows > 0 else { return [] }
    let action = diagnosis.lastAction
    let groups = [
      (findings: diagnosis.mainFailures, isOlder: action?.areFailuresOlder == true),
      (findings: diagnosis.mainStaleReads, isOlder: action?.areStaleReadsOlder == true),
    ].filter { !$0.findings.isEmpty }
    let own = groups.filter { !$0.isOlder }.map(\.findings)
    let older = groups.filter(\.isOlder).map(\.findings)
    // Causes that have to share one line are not marked, since the headline has told them apart.
    guard own.isEmpty || older.isEmpty || rows > 1 else {
      return lines(of: own + older, width: width, rows: 1)
    }
    var lines: [Phrase] = []
    if !own.isEmpty {
      lines = self.lines(of: own, width: width, rows: rows - older.count)
    } else if older.isEmpty || action?.isFault == true && (rows > 1 || !diagnosis.isDisrupted) {
      lines = diagnosis.isDisrupted ? [addsNothing] : self.lines(of: [], width: width, rows: 1)
    }
    if !older.isEmpty, lines.count < rows {
      let mark = Phrase.soft("As before: ")
      lines += self.lines(of: older, width: width - mark.columns, rows: rows - lines.count)
        .map { mark + $0 }
    }
    return lines
  }

  private var addsNothing: Phrase {
    scene.isMeasuring
      ? "The new fault has only just begun." : "About as many requests fail without the new fault."
  }

  /// Explains groups of findings or, if there are none, what else the headline reports.
  private func lines(of groups: [[Diagnosis.Finding]], width: Int, rows: Int) -> [Phrase] {
    let all = Array(groups.joined())
    guard !all.isEmpty else {
      if let earlierCause { return [.longest(earlierCause, within: width)] }
      // The headline reports failed requests even when they are too rare to need an explanation.
      // Explain them anyway if a fault caused them, unless every fault has been repaired.
      if lostWrites == nil, !scene.isMeasuring, let rare = diagnosis.failures.first,
        !rare.faults.isEmpty, !scene.disruptions.isEmpty
      {
        return [line([rare], width: width)]
      }
      let wordings =
        lostWrites
        ?? (scene.hasLostWork && !scene.situation.isRepaired ? [] : ResilienceText(scene).wordings)
      return (wordings.first { $0.columns <= width } ?? wordings.last).map { [Phrase($0)] } ?? []
    }
    if diagnosis.mainFailures.isEmpty, diagnosis.hasBacklog, rows > 1, let earlierCause {
      return [line(all, width: width), .longest(earlierCause, within: width)]
    }
    let split = all.count <= rows ? all.map { [$0] } : groups.count <= rows ? groups : [all]
    let either: [Phrase] = [
      "Either fault is enough: replays with only one of them go just as badly.",
      "Either fault alone is enough.",
    ]
    guard namesTwoSufficientFaults else { return split.map { line($0, width: width) } }
    guard split.count == rows else {
      return split.map { line($0, width: width) } + [.longest(either, within: width)]
    }
    let suffix = Phrase(" Either fault is enough.")
    return split.dropLast().map { line($0, width: width) }
      + [line(split.last!, width: width - suffix.columns) + suffix]
  }

  /// Explains harm that the headline reports although its cause lies before the diagnosed seconds.
  private var earlierCause: [Phrase]? {
    guard diagnosis.hasBacklog || diagnosis.hasLateFailures || lostWrites == nil,
      let main = scene.earlierFinding
    else { return nil }
    let client = scene.settings.client
    let title = Phrase.strong(main.title(simulation)) + .soft(" (earlier)")
    guard diagnosis.hasBacklog else {
      return [title + ": \(main.summary(simulation)).", title + "."]
    }
    let end = (client.retries > 0 ? "a retry or " : "") + "the \(client.timeout) timeout"
    let faults = main.faults.map(\.action).map {
      $0.isPartition ? $0.label(simulation) : ChoiceBars.name(of: $0, simulation)
    }
    let named =
      faults.isEmpty
      ? []
      : [title + ": requests caught by \(FaultText.list(faults, of: "fault")) wait for \(end)."]
    return named + [
      title + ": requests from that time wait for \(end).", title + ": they wait for \(end).",
      title + ".",
    ]
  }

  /// Whether the headline names two faults of which either is enough. It describes a dead host only
  /// as down, whatever other fault the host has, and several partitions or a repeated fault as one.
  private var namesTwoSufficientFaults: Bool {
    let faults = diagnosis.blamedFaults
    guard diagnosis.isOverdetermined, !faults.allSatisfy(\.action.isPartition) else { return false }
    let host = faults[0].host.flatMap { simulation.hostID(named: $0) }.map { simulation.host($0) }
    return faults[0].host != faults[1].host
      || host?.state != .killed && faults[0].action.verb != faults[1].action.verb
  }

  /// What a finding's share is a share of.
  private func unit(of finding: Diagnosis.Finding) -> String {
    if finding.kind.isStale { return "stale reads" }
    let outcomes = diagnosis.outcomes
    guard outcomes.stalled * 20 > outcomes.unserved else { return "failures" }
    let stalled = diagnosis.keepsUp ? "slow" : "waiting"
    return outcomes.failed * 20 > outcomes.unserved
      ? "failed or \(stalled) requests" : "\(stalled) requests"
  }

  /// Returns one line that explains the first cause in detail and only names the other causes.
  private func line(_ findings: [Diagnosis.Finding], width: Int) -> Phrase {
    func heading(_ finding: Diagnosis.Finding, unit: Bool) -> Phrase {
      let unit = unit ? " of " + self.unit(of: finding) : ""
      return .strong(finding.title(simulation))
        + .soft(" (\(NumberFormat.percent(finding.share))\(unit))")
    }
    let first = findings[0]
    // List the other causes, each with its share of the failures or of the stale reads. Print the
    // unit (failures or stale reads) only where it differs from the previous cause's unit.
    let others = zip(findings, findings.dropFirst()).reduce(Phrase()) {
      $0 + " " + heading($1.1, unit: $1.0.kind.isStale != $1.1.kind.isStale) + "."
    }
    let details = CauseText(first, scene).details
    let headings =
      [heading(first, unit: true)]
      + (width < 100 && findings.allSatisfy { $0.kind.isStale == first.kind.isStale }
        ? [heading(first, unit: false)] : [])
    let wordings =
      details.flatMap { detail in headings.map { $0 + ": \(detail)." + others } }
      + [headings[0] + "." + others]
    var brief = Phrase()
    for finding in findings {
      let prefix = (brief.isEmpty ? "" : " ") + (finding.kind.isStale ? "Stale: " : "")
      brief += Phrase(prefix) + heading(finding, unit: false) + "."
    }
    let titles = findings.map { $0.title(simulation) }.joined(separator: ", ")
    return (wordings + [brief]).first { $0.columns <= width } ?? .strong(titles + ".")
  }

  /// Explains why acknowledged writes were lost. It ignores writes that were lost before the
  /// current faults began.
  private var lostWrites: [String]? {
    if scene.hasLostWork, let lostTransfers { return lostTransfers }
    guard scene.hasLostWork else { return nil }
    guard simulation.lostWrites.stranded.isEmpty else { return simulation.strandedWritesText }
    guard simulation.lostItemText.isEmpty else { return simulation.lostItemText }
    let recent = simulation.lostWrites.latest.filter { $0.at >= scene.episodeStart ?? .zero }
    guard let cause = (recent.last { $0.cause != .conflict } ?? recent.last)?.cause else {
      return nil
    }
    return cause == .conflict
      ? [cause.summary + " " + LostWrite.Cause.conflictCaveat, cause.summary] : [cause.summary]
  }

  /// Explains the transfers that the bank lost in a crash, if nothing else was lost.
  private var lostTransfers: [String]? {
    let mode = SettingCatalog.find("path.bank.synchronous")!.text(in: scene.settings)
    guard ["off", "normal"].contains(mode), simulation.lostWrites.latest.isEmpty,
      simulation.lostWork.count == 1, simulation.faults.contains(where: { $0.host == "bank" })
    else { return nil }
    let reason = "acknowledged transfers before fsync, and then it crashed."
    return ["With synchronous=\(mode), the bank " + reason, "The bank " + reason]
  }
}
