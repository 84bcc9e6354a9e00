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
    let harmed =
      diagnosis.mainLateRequests.isEmpty ? Harm.Kind.failedOrWaited.count : \Outcomes.unserved
    return [
      (diagnosis.mainFailures, diagnosis.outcomes.worst.share(harmed)),
      (diagnosis.mainLateRequests, diagnosis.outcomes.share(in: .late) ?? 0),
      (diagnosis.mainStaleReads, diagnosis.staleShare),
    ].sorted { $0.1 > $1.1 }.map(\.0).filter { !$0.isEmpty }
  }

  /// How many causes would get a line of their own if there were room.
  var causeCount: Int {
    scene.isMeasuring ? 1 : groups.joined().count + Self.failedQueries(simulation).count
  }

  /// What newer requests or the what-if runs add to the main cause, in wordings from long to short.
  var remark: [Phrase] {
    guard !scene.isMeasuring, let main = groups.first?[0] else { return [] }
    if let newest = newestFailure, !diagnosis.mainFailures.contains(where: newest.hasSameCause) {
      return [
        Phrase("Since \(NumberFormat.clock(diagnosis.end)): ") + .strong(newest.title(simulation))
          + "."
      ]
    }
    let quotes = WhatIfRuns(scene)?.remark(on: main) ?? []
    return (quotes.isEmpty ? ResilienceText(scene).remoteClients ?? [] : quotes).map { Phrase($0) }
  }

  /// The main cause since the diagnosed requests, if far more have failed since.
  private var newestFailure: Diagnosis.Finding? {
    guard diagnosis.isWorsening else { return nil }
    let since = diagnosis.window.upperBound..<simulation.metrics.outcomes.current + 1
    return Diagnosis(simulation, slices: since).failures.first
  }

  /// Whether these newest requests only met full queues, and most fail without their fault too. No
  /// `BlameStudy` has them yet.
  private func fillsQueuesAnyway(_ newest: Diagnosis.Finding) -> Bool {
    guard newest.wasOnlyQueued, let (cost, fork) = scene.counterfactuals.latestFaultBaseline,
      newest.faults.allSatisfy({ $0.at == cost.at })
    else { return false }
    let since = diagnosis.window.upperBound..<simulation.metrics.outcomes.current + 1
    let failed = [fork.simulation, simulation].map {
      $0.metrics.outcomes.outcomes(in: since).failed
    }
    return 10 * failed[0] > 7 * failed[1]
  }

  /// Returns the explanation in at most `rows` lines, or none if there is nothing to explain.
  ///
  /// - Parameter withRemark: Whether `remark` joins the first line if there is room.
  func lines(width: Int, rows: Int, withRemark: Bool = true) -> [Phrase] {
    guard !scene.hidesCause, rows > 0 else { return [] }
    guard !scene.isMeasuring else {
      return [beforeTheChange].filter { !$0.isEmpty }.map { .longest($0, within: width) }
    }
    let groups = groups
    let all = Array(groups.joined())
    guard all.isEmpty else {
      let split = all.count <= rows ? all.map { [$0] } : groups.count <= rows ? groups : [all]
      let queries = Self.failedQueries(simulation).filter { _ in diagnosis.isDisrupted }
      // Far more queries fail than the headline's requests, so they keep a place in the last line.
      let isFull = split.count == rows && !queries.isEmpty
      let brief = isFull ? " " + Self.failedQueries(simulation, isBrief: true)[0] : ""
      let lines = split.indices.map { index in
        line(
          split[index], width: width, remark: index == 0 && withRemark ? remark : [],
          adding: index == split.count - 1 ? brief : "")
      }
      return lines + (isFull ? [] : queries)
    }
    if let newestFailure {
      let queued = Phrase.strong("Full queues") + ", with or without the latest fault."
      return [fillsQueuesAnyway(newestFailure) ? queued : line([newestFailure], width: width)]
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
    func sentence(_ causes: [Diagnosis.Finding], namesFaults: Bool) -> Phrase {
      let parts = causes.map { cause in
        let faults = scene.faults(behind: cause).filter { $0.at < change }
        let notes =
          (cause.kind.isStale ? ["stale reads"] : [])
          + (namesFaults && !faults.isEmpty ? [FaultText.brief(faults)] : [])
        return Phrase.strong(cause.title(simulation))
          + Phrase(notes.isEmpty ? "" : " (\(notes.joined(separator: "; ")))")
      }
      return Phrase("Before \(NumberFormat.clock(wholeSeconds: change)): ") + parts.joined(", ")
        + "."
    }
    return [causes, [causes[0]]].flatMap { shown in
      [true, false].map { sentence(shown, namesFaults: $0) }
    }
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
  private func line(
    _ findings: [Diagnosis.Finding], width: Int, remark: [Phrase] = [], adding sentence: Phrase = ""
  ) -> Phrase {
    let first = findings[0]
    // Beside failures, a cause of stale reads would be taken for theirs.
    let hasBothHarms = findings.contains { $0.kind.isStale != first.kind.isStale }
    let harm = first.kind.isStale && hasBothHarms ? " (stale reads)" : ""
    let title = Phrase.strong(first.title(simulation)) + Phrase(harm)
    let endings = [true, false].map { namesFaults in
      zip(findings, findings.dropFirst()).reduce(Phrase()) { line, pair in
        let (previous, next) = pair
        let faults = namesFaults && !next.kind.isStale ? scene.faults(behind: next) : []
        return line + (next.kind.isStale && !previous.kind.isStale ? " Stale reads: " : " Also: ")
          + .strong(next.title(simulation))
          + Phrase(faults.isEmpty ? "." : " (\(FaultText.brief(faults))).")
      }
    }
    func sentences(_ details: [String]) -> [Phrase] {
      endings.flatMap { ending in details.map { title + ": \($0)." + ending } }
    }
    let text = CauseText(first, scene)
    // The headline names a lone fault.
    let details = text.details + (simulation.faults.count > 1 ? text.faultsOnly : [])
    let joint = sentences(text.details).flatMap { wording -> [Phrase] in
      remark.map { wording + " " + $0 }
    }
    // What the run would have anyway matters more than the details of a cause that no heal would end.
    let bare = first.faults.isEmpty ? remark.map { title + "." + endings.last! + " " + $0 } : []
    let titles = findings.map { $0.title(simulation) }.joined(separator: ", ")
    // One cause that is explained says more than two that are only named, but each harm needs one.
    let more: Phrase = " More: " + .key("w")
    let alone =
      findings.count > 1 && !hasBothHarms
      ? details.map { title + ": \($0)." + sentence + more } : []
    let all =
      (joint + bare + sentences(details)).map { $0 + sentence } + alone
      + endings.map { title + "." + $0 + sentence }
    return all.first { $0.columns <= width } ?? .strong(titles + ".") + sentence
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
    let (part, all) = (simulation.lostWrites.count(cause), simulation.lostWrites.count)
    let count =
      part < all
      ? "\(NumberFormat.count(part)) of the \(NumberFormat.count(all)) lost writes:"
      : counted(all, "write") + " lost."
    let summary = cause.summary(scene.settings)
    return ["\(count) \(summary)", summary]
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
