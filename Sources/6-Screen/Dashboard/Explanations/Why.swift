import CellUI
import ClusterSim
import Formatting
import Studies

/// Words what happens to the requests, with one line for each large cause. If there is none, it says why
/// the faults do no harm.
struct Why {
  /// What a line is about, if requests can show it.
  enum Subject: Equatable {
    case writesAtRisk, lostWrites
    case cause(Diagnosis.Finding.Key)
  }

  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }
  let reasons: [Explanation.Reason]
  /// Each line's wordings, from long to short.
  private var wordings: [[Phrase]] = []
  /// The first that is named.
  private(set) var subject: Subject?

  init(_ scene: Scene) {
    self.scene = scene
    let isSilent = scene.hidesCause || scene.isMeasuring
    reasons = isSilent ? [] : scene.explanation.mainReasons
    guard !isSilent else { return }
    func phrases(_ lines: [String]...) -> [[Phrase]] { lines.map { $0.map { Phrase($0) } } }
    // Where panel 6 is about writes, their loss comes first, and accounts for the reads that miss them.
    let isAboutWrites = scene.writeComparison != nil && !lostWrites.isEmpty
    let causes = reasons.filter { !isAboutWrites || $0.finding.kind != .lostWrite }
    wordings =
      (phrases(writesAtRisk, isAboutWrites ? lostWrites : []) + causes.map(wordings(of:))
      + [Self.failedQueries(scene)] + phrases(backlog, isAboutWrites ? [] : lostWrites))
      .filter { !$0.isEmpty }
    let lost: Subject? = lostWrites.isEmpty ? nil : .lostWrites
    subject =
      !writesAtRisk.isEmpty
      ? .writesAtRisk : isAboutWrites ? lost : causes.first.map { .cause($0.finding.key) } ?? lost
    // A diverged node needs the user, unlike the writes that it has lost.
    let needsUser = subject == .lostWrites && !isAboutWrites && !scene.divergedNodes.isEmpty
    if wordings.isEmpty || needsUser, case let resilience = ResilienceText(scene).wordings,
      !resilience.isEmpty
    {
      wordings.append(resilience.map { Phrase($0) })
    }
  }

  var count: Int { wordings.count }

  func lines(width: Int = .max, rows: Int = .max) -> [Phrase] {
    wordings.prefix(rows).map { line in line.first { $0.columns <= width } ?? line.last! }
  }

  /// Ends with the shortest clause alone, and the title alone.
  private func wordings(of reason: Explanation.Reason) -> [Phrase] {
    let title = Phrase.strong(reason.finding.title(simulation))
    let clauses = MechanismText(scene).clauses(reason.mechanism)
    var titled = clauses.map { title + Phrase(": \($0).") }
    let kind = reason.finding.kind
    if kind.isStale, !kind.isStaleInDatabase, scene.capLabel(with: scene.settings) == .cp {
      let quality = scene.namesCAPSides ? "CP" : "fresh"
      let start = "The database is \(quality), but the \(kind.source)"
      let contrasts = ["\(start) in front of it serves stale reads", "\(start) serves stale reads"]
      titled =
        clauses.flatMap { clause in contrasts.map { Phrase("\($0): \(clause).") } }
        + [Phrase(contrasts[0] + ".")] + titled
    }
    return titled + [Phrase(clauses.last! + "."), title + "."]
  }

  /// A line on the multi-key queries, which panel 1 counts among the other requests. Empty if they are served.
  static func failedQueries(_ scene: Scene) -> [Phrase] {
    guard scene.diagnosis.outcomes.unserved > 0, let share = scene.unservedQueries, share > 0
    else { return [] }
    guard !scene.sendsOnlyQueries else { return ["A query needs all of its reads."] }
    let figure = Phrase.strong(NumberFormat.percent(share) + " of multi-key queries are not served")
    return [figure + ": each needs all of its reads.", figure + "."]
  }

  /// The requests that began before the diagnosed ones, and still wait.
  private var backlog: [String] {
    guard diagnosis.hasBacklog else { return [] }
    return [
      counted(diagnosis.backlog, "earlier request still waits.", "earlier requests still wait.")
    ]
  }

  /// Explains how the present incident lost most of its acknowledged work. Panel 1 has the count.
  private var lostWrites: [String] {
    guard scene.hasLostWork else { return [] }
    if let transfers = Self.lostTransfers(simulation) { return transfers }
    guard simulation.lostItemText.isEmpty else { return simulation.lostItemText }
    guard let cause = scene.mainLossCause else { return [] }
    guard cause == .failover,
      let write = simulation.lostWrites.newest.last(where: { $0.cause == cause }),
      let group = write.group, let successor = simulation.latestLeadership(ofGroup: group),
      let former = simulation.leaderships.last(where: {
        $0.group == successor.group && $0.from <= write.acknowledged
      }), former.host != successor.host
    else { return [cause.summary(scene.settings)] }
    let loss =
      "\(scene.name(successor.host)) took over without the last writes of \(scene.name(former.host))"
    let areMissed = reasons.contains { $0.finding.kind == .lostWrite }
    return (areMissed ? [loss + ", so reads miss them."] : []) + [loss + "."]
  }

  /// Names a serving node that has added to the writes at risk in the last second.
  private var writesAtRisk: [String] {
    guard let risk = scene.writesAtRisk.first(where: { scene.now - $0.latest < .seconds(1) }),
      simulation.replicaGroups.joined().contains(where: { $0.host == risk.holder && $0.isServing }),
      let name = risk.holder.map(scene.name)
    else { return [] }
    let lack = risk.isShared ? "majority" : scene.settings.replication.decider.replicaWord
    return [
      "\(name) reaches no \(lack), but still acknowledges writes.",
      "\(name) still acknowledges writes.",
    ]
  }

  /// Explains the transfers that the bank lost in a crash, if nothing else was lost.
  static func lostTransfers(_ simulation: Simulation) -> [String]? {
    let mode = SettingCatalog.find("path.bank.synchronous")!.text(in: simulation.settings)
    guard ["off", "normal"].contains(mode), simulation.lostWrites.latest.isEmpty,
      simulation.lostWork.count == 1, !simulation.workLostInTiers.isEmpty
    else { return nil }
    let reason = "acknowledged transfers before fsync."
    return ["With synchronous=\(mode), the bank " + reason, "The bank " + reason]
  }
}
