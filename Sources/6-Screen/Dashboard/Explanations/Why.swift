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
    scene.isMeasuring
      ? min(2, groups.joined().count) : groups.joined().count + (doQueriesFareWorse ? 1 : 0)
  }

  /// What newer requests or the what-if runs add to the main cause, in wordings from long to short.
  var remark: [Phrase] {
    guard !scene.isMeasuring, let main = groups.first?[0] else { return [] }
    if let news { return [news] }
    let quotes = WhatIfRuns(scene)?.remark(on: main) ?? []
    return (quotes.isEmpty ? ResilienceText(scene).remoteClients ?? [] : quotes).map { Phrase($0) }
  }

  /// What the other panels already show, but the diagnosed requests are too old for.
  private var news: Phrase? {
    if let newest = newestFailure, !diagnosis.mainFailures.contains(where: newest.hasSameCause) {
      return since(newest)
    }
    guard scene.lesson == nil, scene.leaders.groups == 1, let primary = simulation.leaderships.last,
      primary.until == nil, let time = primary.fencedAt, time >= diagnosis.end
    else { return nil }
    return Phrase("Since then, \(scene.name(primary.host)) has been fenced.")
  }

  private func since(_ newest: Diagnosis.Finding) -> Phrase {
    Phrase("Main cause since \(NumberFormat.clock(diagnosis.end)): ")
      + .strong(newest.title(simulation)) + "."
  }

  /// The main cause since the diagnosed requests, if far more have failed since.
  private var newestFailure: Diagnosis.Finding? {
    guard diagnosis.isWorsening else { return nil }
    return Diagnosis(simulation, slices: diagnosis.newerSlices).failures.first
  }

  /// Whether these newest requests only met full queues, and most fail without their fault too. No
  /// `BlameStudy` has them yet.
  private func fillsQueuesAnyway(_ newest: Diagnosis.Finding) -> Bool {
    guard newest.wasOnlyQueued, let (cost, fork) = scene.counterfactuals.latestFaultBaseline,
      newest.faults.allSatisfy({ $0.at == cost.at })
    else { return false }
    let failed = [fork.simulation, simulation].map {
      $0.metrics.outcomes.outcomes(in: diagnosis.newerSlices).failed
    }
    return 10 * failed[0] > 7 * failed[1]
  }

  /// Returns the explanation in at most `rows` lines, or none if there is nothing to explain.
  ///
  /// - Parameter withRemark: Whether `remark` joins the first line if there is room.
  func lines(width: Int, rows: Int, withRemark: Bool = true) -> [Phrase] {
    guard !scene.hidesCause, rows > 0 else { return [] }
    guard !scene.isMeasuring else {
      let before = beforeTheChange(width: width, rows: rows)
      guard before.isEmpty, scene.isFailingUnmeasured, let newestFailure else { return before }
      return [since(newestFailure)]
    }
    let groups = groups
    let all = Array(groups.joined())
    guard all.isEmpty else {
      // The last line takes the causes that are left, unless each harm can have one.
      let own = all.prefix(min(all.count, rows) - 1)
      let split =
        groups.count == rows ? groups : own.map { [$0] } + [Array(all.dropFirst(own.count))]
      let queries = doQueriesFareWorse ? Self.failedQueries(scene) : []
      // Far more queries fail than the headline's requests, so they keep a place in the last line.
      let isFull = split.count == rows && !queries.isEmpty
      let brief = isFull ? " " + Self.failedQueries(scene, isBrief: true)[0] : ""
      var lines = split.indices.map { index in
        let inherent = WhatIfRuns(scene)?.remark(onInherent: split[index][0]) ?? []
        let quotes = index == 0 ? remark : inherent.map { Phrase($0) }
        return line(
          split[index], width: width, remark: withRemark ? quotes : [],
          adding: index == split.count - 1 ? brief : "")
      }
      guard lines.count + queries.count < rows,
        let index = split.firstIndex(where: {
          $0.count == 1 && twoLines($0[0], width: width) != nil
        })
      else { return lines + (isFull ? [] : queries) }
      lines.replaceSubrange(index...index, with: twoLines(split[index][0], width: width)!)
      return lines + queries
    }
    if let newestFailure {
      let queued = Phrase.strong("Full queues") + ", with or without the latest fault."
      return [fillsQueuesAnyway(newestFailure) ? queued : line([newestFailure], width: width)]
    }
    // The headline reports failed requests even when they are too rare to be colored.
    if let rare = diagnosis.failures.first,
      !diagnosis.hasBacklog || rare.count >= WhatIfRuns.fewestRequests
    {
      return [line([rare], width: width)]
    }
    // Panel 1 also shows stale reads that are too rare for the headline.
    if backlog == nil, lostWrites == nil, !diagnosis.isSlow, diagnosis.staleShare >= 0.015,
      let rare = diagnosis.staleReads.first,
      !scene.disruptions.isEmpty, scene.counterfactuals.costs.contains(where: \.doublesStaleReads)
    {
      return [line([rare], width: width)]
    }
    let wordings = backlog ?? lostWrites ?? ResilienceText(scene).wordings
    return (wordings.first { $0.columns <= width } ?? wordings.last).map { [Phrase($0)] } ?? []
  }

  /// While the headline is measuring amid other faults, says what harmed the requests before.
  private func beforeTheChange(width: Int, rows: Int) -> [Phrase] {
    let (failures, stale) = (scene.failuresBeforeTheChange, diagnosis.mainStaleReads)
    let causes = groups.first?[0].kind.isStale == true ? stale + failures : failures + stale
    guard !causes.isEmpty, let change = scene.unmeasuredChange else { return [] }
    // No row shows the end of a load, but a fault that began at that moment matters more.
    let load = simulation.faults.last {
      $0.action.record?.group == .load && simulation.continuation(of: $0).endedAt == change
        && scene.disruptions.last?.at != change
    }
    guard !scene.disruptions.isEmpty || load != nil else { return [] }
    let event = load.map { $0.action.definiteNoun(simulation) + " ended at " } ?? ""
    let start = Phrase("Before \(event)\(NumberFormat.clock(wholeSeconds: change)): ")
    func list(_ causes: some Sequence<Diagnosis.Finding>, namesFaults: Bool = true) -> Phrase {
      causes.map { cause in
        let faults = scene.faults(behind: cause).filter {
          $0.at < change && $0.number != load?.number
        }
        let notes =
          (cause.kind.isStale ? ["stale reads"] : [])
          + (namesFaults && !faults.isEmpty ? [FaultText.brief(faults, until: change)] : [])
        return Phrase.strong(cause.title(simulation))
          + Phrase(notes.isEmpty ? "" : " (\(notes.joined(separator: "; ")))")
      }.joined(", ")
    }
    let first = causes.prefix(1)
    var layouts = [[start + list(causes) + "."]]
    if rows > 1, causes.count > 1 {
      layouts.append([start + list(first) + ",", list(causes.dropFirst()) + "."])
    }
    let more: Phrase = causes.count > 1 ? " More: " + .key("w") : ""
    layouts.append([start + list(causes, namesFaults: false) + "."])
    layouts += [list(first), list(first, namesFaults: false)].map { [start + $0 + "." + more] }
    return layouts.first { $0.allSatisfy { $0.columns <= width } } ?? layouts.last!
  }

  /// Whether the headline's share of requests understates what the multi-key queries get.
  private var doQueriesFareWorse: Bool {
    let (failed, total) = simulation.latestQueries
    let share = diagnosis.outcomes.share(\.unserved)
    return diagnosis.isDisrupted && failed > 0
      && (diagnosis.stalledCount > 0 ? share < 0.9 : Double(failed) > share * Double(total))
  }

  /// A line on the multi-key queries, whose parts count as requests. Empty if none has just failed.
  static func failedQueries(_ scene: Scene, isBrief: Bool = false) -> [Phrase] {
    let ((failed, total), all) = (scene.simulation.latestQueries, scene.simulation.queryMetrics)
    // A query can time out long after the cluster has recovered.
    guard failed > 0, scene.diagnosis.outcomes.unserved > 0 else { return [] }
    let open = scene.diagnosis.stalledCount > 0 ? all.begun - all.ok - all.failed : 0
    let rest = open > 0 ? ", and \(NumberFormat.count(open)) more are unfinished" : ""
    let count = Phrase.strong(
      "\(failed) of the last \(counted(total, "query", "queries")) failed" + rest)
    return [count + (isBrief || open > 0 ? "." : ": one failed read fails a query.")]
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
    let faultsOnly = simulation.faults.count > 1 ? text.faultsOnly : []
    let isInherent = WhatIfRuns(scene)?.failsWithoutFaults == true
    let joint = sentences(text.details + (isInherent ? text.faultsOnly : [])).flatMap {
      wording -> [Phrase] in
      remark.map { wording + " " + $0 }
    }
    // What the run would have anyway matters more than the details of a cause that no heal would end.
    // So does a newer state.
    let isNews = news.map(remark.contains) == true
    let bare =
      isNews || text.faults.isEmpty && !first.kind.isLackOfReplicas
      ? (sentences(isNews ? text.faultsOnly : []) + [title + "." + endings.last!]).flatMap {
        wording in
        remark.map { wording + " " + $0 }
      } : []
    let titles = findings.map { $0.title(simulation) }.joined(separator: ", ")
    // One cause that is explained says more than two that are only named, but each harm needs one.
    let more: Phrase = " More: " + .key("w")
    func explaining(_ details: [String]) -> [Phrase] {
      let alone = findings.count > 1 && !hasBothHarms ? details : []
      return sentences(details).map { $0 + sentence }
        + alone.map { title + ": \($0)." + sentence + more }
    }
    let all =
      (joint + bare).map { $0 + sentence } + explaining(text.details) + explaining(faultsOnly)
      + endings.map { title + "." + $0 + sentence }
    return all.first { $0.columns <= width } ?? .strong(titles + ".") + sentence
  }

  /// A cause with its faults, and its mechanism below. Nil if one line has room for both.
  private func twoLines(_ finding: Diagnosis.Finding, width: Int) -> [Phrase]? {
    let text = CauseText(finding, scene)
    func titled(_ details: [String]) -> Phrase? {
      details.map { .strong(finding.title(simulation)) + ": \($0)." }.first { $0.columns <= width }
    }
    guard titled(text.details) == nil,
      let clause = text.mechanism.clauses.first(where: { $0.columns + 3 <= width }),
      let faults = text.faultsOnly.first(where: { titled([$0]) != nil })
    else { return nil }
    return [.strong(finding.title(simulation)) + ": \(faults);", Phrase("  \(clause).")]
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
