import CellUI
import ClusterSim
import Formatting
import Studies

/// Words what happens to the requests, with one line for each large cause. If there is none, it says why
/// the faults do no harm.
struct Why {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }
  let reasons: [Explanation.Reason]
  /// Each line's wordings, from long to short.
  private var wordings: [[Phrase]] = []

  init(_ scene: Scene) {
    self.scene = scene
    let isSilent = scene.hidesCause || scene.isMeasuring
    reasons = isSilent ? [] : scene.explanation.mainReasons
    guard !isSilent else { return }
    let others = [backlog, lostWrites].map { $0.map { Phrase($0) } }
    wordings = (reasons.map(wordings(of:)) + [Self.failedQueries(scene)] + others).filter {
      !$0.isEmpty
    }
    if wordings.isEmpty, case let resilience = ResilienceText(scene).wordings, !resilience.isEmpty {
      wordings = [resilience.map { Phrase($0) }]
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
      let contrast = Phrase(
        "The database is CP, but the \(kind.source) in front of it serves stale reads")
      titled = clauses.map { contrast + Phrase(": \($0).") } + [contrast + "."] + titled
    }
    return titled + [Phrase(clauses.last! + "."), title + "."]
  }

  /// A line on the multi-key queries, whose parts count as requests. Empty if none has just failed.
  static func failedQueries(_ scene: Scene) -> [Phrase] {
    let ((failed, total), all) = (scene.simulation.latestQueries, scene.simulation.queryMetrics)
    // A query can time out long after the cluster has recovered.
    guard failed > 0, scene.diagnosis.outcomes.unserved > 0 else { return [] }
    let open = scene.diagnosis.stalledCount > 0 ? all.begun - all.ok - all.failed : 0
    let rest = open > 0 ? ", and \(NumberFormat.count(open)) more are unfinished" : ""
    let count = Phrase.strong(
      "\(failed) of the last \(counted(total, "query", "queries")) failed" + rest)
    return [count + (open > 0 ? "." : ": a query needs all of its reads.")]
  }

  /// The requests that began before the diagnosed ones, and still wait.
  private var backlog: [String] {
    guard diagnosis.hasBacklog else { return [] }
    let client = scene.settings.client
    let count = diagnosis.stalledCount - diagnosis.outcomes.stalled
    let waiting = counted(count, "earlier request still waits", "earlier requests still wait")
    let end = (client.retries > 0 ? "a retry or " : "") + "the \(client.timeout) timeout"
    return ["\(waiting), for \(end).", waiting + "."]
  }

  /// Explains how the present incident lost acknowledged work. Panel 1 has the count.
  private var lostWrites: [String] {
    guard scene.hasLostWork else { return [] }
    if let transfers = Self.lostTransfers(simulation) { return transfers }
    guard simulation.lostItemText.isEmpty else { return simulation.lostItemText }
    let latest = simulation.lostWrites.latest
    return (latest.last { $0.cause != .conflict } ?? latest.last).map {
      [$0.cause.summary(scene.settings)]
    } ?? []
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
