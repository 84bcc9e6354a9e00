import CellUI
import ClusterSim
import Formatting
import Studies

/// Explains the dashboard's headline by naming the main causes of failed requests and stale reads.
/// If there are none, it explains why writes were lost, or why a fault is doing no harm.
struct Why {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }

  init(_ scene: Scene) { self.scene = scene }

  /// The main causes of each harm. The largest harm comes first, because a single line explains only
  /// its first cause.
  private var groups: [[Diagnosis.Finding]] {
    [
      (diagnosis.mainFailures, diagnosis.outcomes.worst.share(\.unserved)),
      (diagnosis.mainLateRequests, diagnosis.outcomes.share(in: .late) ?? 0),
      (diagnosis.mainStaleReads, diagnosis.staleShare),
    ].sorted { $0.1 > $1.1 }.map(\.0).filter { !$0.isEmpty }
  }

  /// How many causes would get a line of their own if there were room.
  var causeCount: Int {
    scene.isMeasuring ? 1 : groups.joined().count + Self.failedQueries(simulation).count
  }

  /// Returns the explanation in at most `rows` lines, or none if there is nothing to explain.
  func lines(width: Int, rows: Int) -> [Phrase] {
    guard !scene.hidesCause, rows > 0 else { return [] }
    guard !scene.isMeasuring else {
      return [beforeTheChange].filter { !$0.isEmpty }.map { .longest($0, within: width) }
    }
    let groups = groups
    let all = Array(groups.joined())
    guard all.isEmpty else {
      let split = all.count <= rows ? all.map { [$0] } : groups.count <= rows ? groups : [all]
      let queries = Self.failedQueries(simulation).filter { _ in diagnosis.isDisrupted }
      guard split.count == rows, !queries.isEmpty else {
        return split.map { line($0, width: width) } + queries
      }
      // Far more queries fail than the headline's requests, so they keep a place in the last line.
      let brief = " " + Self.failedQueries(simulation, isBrief: true)[0]
      return split.dropLast().map { line($0, width: width) }
        + [line(split.last!, width: width, adding: brief)]
    }
    if diagnosis.isWorsening {
      let newest = diagnosis.window.upperBound..<simulation.metrics.outcomes.current + 1
      return Diagnosis(simulation, slices: newest).failures.prefix(1).map {
        line([$0], width: width)
      }
    }
    // The headline reports failed requests even when they are too rare to be colored.
    if !diagnosis.hasBacklog, let rare = diagnosis.failures.first {
      return [line([rare], width: width)]
    }
    let wordings = backlog ?? lostWrites ?? ResilienceText(scene).wordings
    return (wordings.first { $0.columns <= width } ?? wordings.last).map { [Phrase($0)] } ?? []
  }

  /// While the headline is measuring amid other faults, says what harmed the requests before. The
  /// wordings go from long to short.
  private var beforeTheChange: [Phrase] {
    let (failures, stale) = (scene.failuresBeforeTheChange, diagnosis.mainStaleReads)
    let causes = groups.first?[0].kind.isStale == true ? stale + failures : failures + stale
    guard !scene.disruptions.isEmpty, !causes.isEmpty, let change = scene.unmeasuredChange else {
      return []
    }
    let blocking = scene.blockingFaults(at: diagnosis.end)
    let start = Phrase("Before \(NumberFormat.clock(wholeSeconds: change)): ")
    func sentence(_ causes: [Diagnosis.Finding], naming: ([FaultTimeline]) -> String) -> Phrase {
      let parts = causes.map {
        // A request records only one of the faults that took its quorum or its leader.
        let isElected =
          scene.settings.storage.engine == .raft || scene.settings.replication.failsOverByItself
        let lacksVotes = isElected && blocking.count > 1 && scene.leaders.groupLeaders.contains(nil)
        let isJoint = $0.kind.isLackOfReplicas || $0.kind == .noLeader && lacksVotes
        let faults = isJoint ? blocking : CauseText($0, scene).faults.filter { $0.at < change }
        let named =
          faults.isEmpty || $0.kind.isStale && !faults[0].action.isPartition ? [] : [naming(faults)]
        let reason = (($0.kind.isStale ? ["stale reads"] : []) + named).joined(separator: "; ")
        return Phrase.strong($0.title(simulation)) + Phrase(reason.isEmpty ? "" : " (\(reason))")
      }
      return start + parts.joined(", ") + "."
    }
    // The full wording says that a faulty host is down if it has died since.
    let killed = scene.disruptions.filter { $0.action.isCrash && $0.at >= change }.map(\.host)
    func wordings(_ causes: [Diagnosis.Finding]) -> [Phrase] {
      [
        sentence(causes) { faults in
          faults.contains { killed.contains($0.host) }
            ? FaultText.brief(faults) : FaultText.reason(faults, simulation)
        },
        sentence(causes) { FaultText.brief($0) },
      ]
    }
    // Curing only the first of two causes of failures may help nobody, so both keep their titles.
    let faults = (blocking + failures.flatMap(\.faults)).uniqued(by: \.number).filter {
      $0.at < change
    }
    let named = failures.map { Phrase.strong($0.title(simulation)) }.joined(", ")
    let endings = faults.isEmpty ? ["."] : [" (\(FaultText.brief(faults))).", "."]
    let titles = failures.count > 1 ? endings.map { start + named + Phrase($0) } : []
    return wordings(causes) + titles + wordings([causes[0]]) + [sentence([causes[0]]) { _ in "" }]
  }

  /// A line on the multi-key queries, whose parts count as requests. Empty if none has just failed.
  static func failedQueries(_ simulation: Simulation, isBrief: Bool = false) -> [Phrase] {
    let (failed, total) = simulation.latestQueries
    guard failed > 0 else { return [] }
    let count = Phrase.strong("\(failed) of the last \(counted(total, "query", "queries")) failed")
    return [count + (isBrief ? "." : ": each needs all of its reads.")]
  }

  /// Returns one line that explains the first cause in detail and only names the other causes.
  ///
  /// - Parameter sentence: What follows the causes in every wording.
  private func line(_ findings: [Diagnosis.Finding], width: Int, adding sentence: Phrase = "")
    -> Phrase
  {
    let first = findings[0]
    // Beside failures, a cause of stale reads would be taken for theirs.
    let hasBothHarms = findings.contains { $0.kind.isStale != first.kind.isStale }
    let harm = first.kind.isStale && hasBothHarms ? " (stale reads)" : ""
    let title = Phrase.strong(first.title(simulation)) + Phrase(harm)
    func others(_ detail: (CauseText) -> String) -> Phrase {
      findings.dropFirst().reduce(Phrase()) { line, next in
        let text = CauseText(next, scene)
        let isDetailed = text.isActive && !next.kind.isLackOfReplicas && !next.kind.isStale
        return line + (next.kind.isStale && !first.kind.isStale ? " Stale reads: " : " Also: ")
          + .strong(next.title(simulation)) + Phrase(isDetailed ? detail(text) : "") + "."
      }
    }
    let endings = [others(\.because), others(\.whereabouts), others { _ in "" }]
    let details = CauseText(first, scene).details
    let wordings = endings.flatMap { ending in details.map { title + ": \($0)." + ending } }
    let isMain = !first.isLate && first.kind == diagnosis.mainFailures.first?.kind
    var joint: [Phrase] = []
    if isMain, let remark = hiddenCause(behind: diagnosis.mainFailures + diagnosis.mainLateRequests)
    {
      // Curing the first cause would help few, which matters more than its details.
      joint = (wordings + [title + "."]).map { $0 + remark }
    } else if isMain, let remark = aggravation(of: first) {
      // Much of the harm is due to that, which matters more than the titles of other failures.
      let alone = hasBothHarms ? [] : details.map { title + ": \($0)." }
      joint = (wordings + alone).map { $0 + remark }
    }
    let titles = findings.map { $0.title(simulation) }.joined(separator: ", ")
    // One cause that is explained says more than two that are only named, but each harm needs one.
    let more: Phrase = " More: " + .key("w")
    let alone =
      findings.count > 1 && !hasBothHarms
      ? details.map { title + ": \($0)." + sentence + more } : []
    let all =
      (joint + wordings).map { $0 + sentence } + alone + endings.map { title + "." + $0 + sentence }
    return all.first { $0.columns <= width } ?? .strong(titles + ".") + sentence
  }

  /// Names a cause that does most of the harm in the run without the latest fault too, if the first of
  /// `named` is due to that fault. Requests run into only one of the two.
  private func hiddenCause(behind named: [Diagnosis.Finding]) -> Phrase? {
    guard let (cost, fork) = scene.counterfactuals.latestFaultBaseline,
      let omitted = named[0].faults.first, named[0].faults.count == 1, omitted.isActive,
      cost.actions.contains(omitted.action), simulation.fault(replacedBy: omitted) == nil,
      simulation.load(replacedBy: omitted) == nil,
      let slices = diagnosis.window(in: fork.simulation.metrics.outcomes, after: omitted.at)
    else { return nil }
    let without = Diagnosis(fork.simulation, slices: slices)
    let remaining = without.outcomes.share(\.unserved) / diagnosis.outcomes.share(\.unserved)
    guard remaining > 0.5, let other = without.mainFailures.first else { return nil }
    let known = named.flatMap(\.faults).map(\.action)
    // The other run can have a scheduled burst that this one's has outdone.
    let faults = other.faults.filter {
      $0.isActive && !known.contains($0.action) && !($0.action.isBurst && omitted.action.isBurst)
    }
    let isNamed = named.contains(where: other.hasSameCause)
    if remaining > 0.9, !isNamed {
      let verb = other.isMostly(.stalled) ? "wait" : "fail"
      let cause = other.title(fork.simulation).lowercasedFirst
      return Phrase(
        " Without \(omitted.action.noun(simulation)), as many would \(verb) now (\(cause)).")
    }
    if other.faults.isEmpty, !isNamed, failedBeforeTheFaults == nil {
      return " Also: " + .strong(other.title(fork.simulation)) + "."
    }
    // The text of a lost quorum has all of its faults.
    guard !faults.isEmpty, !named[0].kind.isLackOfReplicas else { return nil }
    return Phrase(" Also: \(FaultText.state(of: faults, fork.simulation)).")
  }

  /// Keeps the main cause from taking all the blame, by naming what makes it worse. A dead node does,
  /// if quorums then have to wait for a slow one.
  private func aggravation(of main: Diagnosis.Finding) -> Phrase? {
    // The texts of these causes have all of their faults.
    guard !main.kind.isLackOfReplicas else { return nil }
    if let sentence = failedBeforeTheFaults { return Phrase(" " + sentence) }
    let named = diagnosis.mainFailures.flatMap { CauseText($0, scene).faults }.map(\.action)
    let worse = scene.aggravatingActions(of: main.kind, in: diagnosis).filter {
      !named.contains($0)
    }
    let faults =
      main.kind == .noLeader ? [] : scene.disruptions.filter { worse.contains($0.action) }
    let names =
      (faults.isEmpty ? [] : [FaultText.brief(faults)])
      + worse.filter(\.isSetting).suffix(1).map { $0.label(simulation) }
    return named.isEmpty || names.isEmpty ? nil : Phrase(" Worse with \(names.listed).")
  }

  /// The share of requests that an overload was harming when a fault began, and a sentence that
  /// gives it.
  func overload(before first: FaultTimeline?) -> (share: Double, text: String)? {
    guard let first, let before = scene.diagnosis(before: first),
      before.mainFailures.first?.kind == .overloaded,
      simulation.metrics.outcomes.outcomes(in: before.window.suffix(2)).unserved > 0
    else { return nil }
    let outcomes = before.outcomes
    let haveWaited = outcomes.waited > outcomes.failed
    let share = outcomes.share(haveWaited ? Harm.Kind.failedOrWaited.count : \.failed)
    let isFirst = first.number == simulation.faults.first?.number
    // A burst that was renewed is still the cause, although its fault began later.
    guard isFirst || !scene.disruptions.contains(where: \.action.isBurst) else { return nil }
    let time = isFirst ? "any fault" : NumberFormat.clock(wholeSeconds: first.at)
    let harm =
      "\(NumberFormat.percent(share)) of requests failed" + (haveWaited ? " or waited" : "")
    return (share, "Before \(time), \(harm).")
  }

  /// The sentence on an earlier overload, if that is much of the present harm.
  private var failedBeforeTheFaults: String? {
    overload(before: scene.disruptions.first).flatMap {
      $0.share > diagnosis.outcomes.share(\.unserved) / 4 ? $0.text : nil
    }
  }

  /// Explains the requests that began before the diagnosed ones, and still wait.
  private var backlog: [String]? {
    guard diagnosis.hasBacklog else { return nil }
    let client = scene.settings.client
    let start = diagnosis.window.lowerBound - Diagnosis.slice(at: .zero + client.timeout)
    let findings = Diagnosis(simulation, slices: start..<diagnosis.window.upperBound).failures
    guard let main = findings.max(by: { $0.count(with: .stalled) < $1.count(with: .stalled) })
    else { return [] }
    let end = (client.retries > 0 ? "a retry or " : "") + "the \(client.timeout) timeout"
    let title = "Earlier requests: " + main.title(simulation).lowercased()
    let record = simulation.metrics.outcomes
    let finished = record.finished(in: diagnosis.window.lowerBound..<record.current + 1)
    if finished.failed > finished.late + diagnosis.outcomes.failed {
      return ["\(title). \(counted(finished.failed, "has", "have")) just failed.", title + "."]
    }
    return [
      "\(title). They wait for \(end).", "\(title). They wait up to \(client.timeout).",
      title + ".",
    ]
  }

  /// Explains how the present incident lost acknowledged work.
  private var lostWrites: [String]? {
    // Conflicts also happen in a healthy cluster, so they count if the latest fault adds to them.
    let cost = scene.counterfactuals.latestFaultBaseline?.cost
    let addsConflicts = cost?.lostWrites != nil && scene.disruptions.last?.at == cost?.at
    guard scene.hasLostWork || addsConflicts else { return nil }
    if let transfers = Self.lostTransfers(simulation) { return transfers }
    guard simulation.lostWrites.stranded.isEmpty else { return simulation.strandedWritesText }
    guard simulation.lostItemText.isEmpty else { return simulation.lostItemText }
    let latest = simulation.lostWrites.latest
    guard let cause = (latest.last { $0.cause != .conflict } ?? latest.last)?.cause else {
      return []
    }
    let count = counted(simulation.lostWrites.count(cause), "write")
    return ["\(count) lost. \(cause.summary)", cause.summary]
  }

  /// Explains the transfers that the bank lost in a crash, if nothing else was lost.
  static func lostTransfers(_ simulation: Simulation) -> [String]? {
    let mode = SettingCatalog.find("path.bank.synchronous")!.text(in: simulation.settings)
    guard ["off", "normal"].contains(mode), simulation.lostWrites.latest.isEmpty,
      simulation.lostWork.count == 1, simulation.faults.contains(where: { $0.host == "bank" })
    else { return nil }
    let reason = "acknowledged transfers before fsync, and then it crashed."
    return ["With synchronous=\(mode), the bank " + reason, "The bank " + reason]
  }
}
