import ClusterSim
import Formatting
import Studies

// Names the faults and changes behind a cause.
extension FindingText {
  /// Names the faults behind a row's earlier and present requests, as in `Faults: kill n1; lossy n2 until
  /// 00:20.` Empty if there are none.
  func faults(behind row: CauseRow) -> String {
    guard !hidesCause else { return "" }
    let finding = row.finding
    if let promotion = finding.forcedPromotion(simulation) {
      return "Due to \(promotion.noun(simulation))."
    }
    let current = current(finding)
    let blamed = current.map(scene.faults(behind:)) ?? []
    if let current, blamed.isEmpty, let baseline = baseline(of: current) {
      let isCostly = finding.kind.isStale ? scene.hasDoubledStaleReads : scene.hasAddedManyFailures
      let suspects = simulation.faults.filter { !$0.isActive || isCostly($0) }
      let earlier = coincidence(of: finding, among: suspects)
      return earlier.isEmpty ? baseline : earlier + " " + baseline
    }
    // No request runs into the reason for an overload or a lag, and what-if runs test only the present.
    let isTested =
      !blamed.isEmpty && current.flatMap(present.share) ?? 0 >= Diagnosis.failingThreshold
    guard !finding.needsNoFault || isTested else {
      let rise = coincidence(of: finding, among: simulation.faults)
      return rise.isEmpty ? interruption(of: finding) : rise
    }
    let recorded = ([finding] + (row.late.map { [$0] } ?? [])).flatMap(diagnosis.recordedFaults)
      .filter { fault in
        guard let current else { return true }
        // An ended fault may have mattered to the earlier requests.
        guard fault.isActive else {
          return !finding.needsNoFault || diagnosis.hasRisen(finding, during: fault)
        }
        return !present.isCleared(fault, of: current) && !scene.isOutOfReach(fault, of: current)
      }
    // A stale read records one fault, although a hot key and a burst multiply each other's.
    let loads = simulation.faults.filter {
      finding.kind.isStale && !(recorded + blamed).isEmpty && $0.action.record?.group == .load
        && scene.hasDoubledStaleReads($0) && $0.endedAt ?? scene.now > diagnosis.start
    }
    let all = (recorded + loads + lostVoters(of: finding) + blamed).uniqued(by: \.number)
    let own = names(of: all)
    guard !own.isEmpty else { return "" }
    // Retries record no fault, but their overload is due to one if it was not there before.
    let before = all.map(\.at).min().flatMap(scene.diagnosis(before:))
    let isNew = !finding.kind.isStale && before?.count(of: finding) == 0
    let isProven = finding.kind.isStale && blamed.contains { present.isDecisive($0, for: finding) }
    let some = "Some are due to \(own.listed)."
    if finding.needsNoFault, !isNew, !isProven,
      2 * all.map(finding.count(dueTo:)).reduce(0, +) < finding.count
    {
      return some
    }
    let others =
      names(of: current.map(scene.faults(worsening:)) ?? []).filter { !own.contains($0) }
      + (current.map(scene.removals(worsening:)) ?? []).map { $0.noun(simulation) }
    let isNeeded = current.map(scene.isCuredWithoutRemoval) == true && others.count == 1
    let worse =
      others.isEmpty
      ? standIns(for: all, behind: finding)
      : " \(isNeeded ? "Harmful only after" : "Made worse by") \(others.listed)."
    // These were sent too early to have been in flight at the first fault.
    let first = all.map(\.at).min()!
    let earlier =
      finding.kind == .overloaded ? count(of: finding, before: first - Outcomes.stallAfter) : 0
    let unexplained = max(finding.countWithoutFault, earlier)
    let prelude =
      50 * earlier >= finding.count
      ? " \(NumberFormat.count(earlier)) are from before \(NumberFormat.clock(wholeSeconds: first))."
      : ""
    let isPart = finding.kind != .lostWrite && 50 * unexplained >= finding.count
    if isPart, !finding.needsNoFault, 2 * unexplained > finding.count { return some }
    let label = isPart ? "Main fault" : "Fault"
    return "\(plural(own.count, label, label + "s")): \(own.joined(separator: "; "))." + prelude
      + worse + (current == nil ? trigger(of: finding, besides: all) : "")
  }

  /// Names a later fault with which a cause began, since the what-if runs test only present causes.
  /// Under a partition, requests can lack a quorum only once a node dies too. Empty if there is none.
  private func trigger(of finding: Diagnosis.Finding, besides known: [FaultTimeline]) -> String {
    let margin = SimDuration.seconds(2)
    let trigger = simulation.faults.first { fault in
      !known.contains { $0.number == fault.number || fault.at - $0.at < margin }
        && count(of: finding, before: fault.at - Outcomes.stallAfter) == 0
        && count(of: finding, before: fault.at + margin + margin) >= WhatIfRuns.fewestRequests
    }
    return trigger.map { " They began with \(name(of: $0))." } ?? ""
  }

  /// Says that other faults set off the same overload in the run without this one. Empty if they don't.
  private func standIns(for faults: [FaultTimeline], behind finding: Diagnosis.Finding) -> String {
    let blame = present.blame
    guard finding.kind == .overloaded, faults.count == 1, current(finding) != nil,
      let run = blame.omission(of: faults[0])?.run, let faultless = blame.withoutFaults,
      blame.remainder(of: finding.measure, in: run) > 0.8,
      blame.remainder(of: finding.measure, in: faultless) < 0.3
    else { return "" }
    let others = simulation.faults.map(name).uniqued.filter { $0 != name(of: faults[0]) }
    return others.isEmpty ? "" : " Without it, \(others.listed) would have been enough."
  }

  private func count(of finding: Diagnosis.Finding, before time: Instant) -> Int {
    diagnosis.count(of: finding, sent: 0..<max(0, Diagnosis.slice(at: time)))
  }

  /// Names a change of settings before which no replica served a stale read. Empty if there is none.
  func setting(behind finding: Diagnosis.Finding) -> String {
    guard finding.kind == .replica, !hidesCause else { return "" }
    let spreading = scene.counterfactuals.costs.filter(\.spreadsReads).map(\.at)
    let changes = simulation.pastActions.filter {
      ($0.action.isSetting || spreading.contains($0.at)) && $0.at > diagnosis.start
        && count(of: finding, before: $0.at) == 0
    }
    if let last = changes.last, !last.action.isSetting {
      return "All came after '\(last.action.label(simulation))' sent reads to replicas."
    }
    let labels = changes.filter { $0.at == changes.last?.at }.map { $0.action.label(simulation) }
    return labels.isEmpty ? "" : "All came after the change to \(labels.joined(separator: " "))."
  }

  /// Counts the requests that ran into no fault after a node was removed. Empty if there are none.
  func removal(behind finding: Diagnosis.Finding) -> String {
    let removals = simulation.pastActions.filter {
      $0.action.removedNode != nil && (diagnosis.start..<diagnosis.end).contains($0.at)
    }
    guard [.noLeader, .falseSuspicion].contains(finding.kind), !hidesCause,
      let first = removals.first
    else { return "" }
    let since = Diagnosis(
      simulation, slices: Diagnosis.slice(at: first.at)..<diagnosis.window.upperBound)
    let count = since.failures.first(where: finding.hasSameCause)?.countWithoutFault ?? 0
    let nodes = removals.compactMap(\.action.removedNode).listed(with: "or")
    return count == 0
      ? "" : "\(NumberFormat.count(count)) of these followed the removal of \(nodes)."
  }

  /// Names the larger quorum of a group that had grown before these requests. Empty if it hadn't.
  func growth(behind finding: Diagnosis.Finding) -> String {
    let added = simulation.pastActions.last { if case .add = $0.action { true } else { false } }
    guard finding.kind == .noQuorum, !hidesCause, current(finding) == nil, let added,
      scene.settings.storage.engine == .raft,
      scene.rules.voters > simulation.configuration.settings.storage.n,
      count(of: finding, before: added.at) == 0
    else { return "" }
    return
      "After '\(added.action.label(simulation))', a quorum is \(scene.rules.votesNeeded) of \(scene.rules.voters)."
  }

  /// Quotes the run without any fault, if it has most of a present cause.
  private func baseline(of cause: Diagnosis.Finding) -> String? {
    guard scene.isInherent(cause), let run = present.blame.withoutFaults else { return nil }
    let harm = cause.measure.harm(in: run.outcomes)
    let kind = cause.kind.isStale ? .stale : Harm.Kind.describing(run.outcomes)
    let condition = WhatIfRuns(scene)?.faultless?.name ?? "without any fault"
    return "\(harm.subject) \(kind.verb) \(condition)."
  }

  /// Names a fault that these requests ran into although all were sent before it. Empty if there is none.
  private func interruption(of finding: Diagnosis.Finding) -> String {
    guard let fault = finding.faults.first, let last = diagnosis.lastOccurrence(of: finding),
      last < fault.at
    else { return "" }
    return "They were in flight when \(name(of: fault)) began."
  }

  /// Names the faults during which a cause became far more frequent. Empty if there are none.
  private func coincidence(of finding: Diagnosis.Finding, among faults: [FaultTimeline]) -> String {
    guard finding.count >= WhatIfRuns.fewestRequests else { return "" }
    // TCP releases what it has held back so late that another fault may have begun by then.
    if finding.isRetransmissionBurst(simulation.settings) {
      return "Rose during: \(names(of: finding.faults).joined(separator: "; "))."
    }
    // An earlier fault's stale reads can hide a rise that panel 6 has measured.
    let risen = faults.filter {
      (diagnosis.hasRisen(finding, during: $0) || $0.action.isHotKey && finding.isMostly(.hotKey))
        // A burst can turn other failures into an overload without adding to their share.
        && (!scene.isFree($0, of: finding.kind) || $0.action.isBurst && finding.kind == .overloaded)
        || finding.kind.isStale && finding.count(dueTo: $0) > 0 && scene.hasDoubledStaleReads($0)
    }
    let names = names(of: risen)
    guard !names.isEmpty else {
      let returned = faults.last { finding.kind == .replica && scene.staleShare(after: $0) != nil }
      return returned.map {
        "Rose when \($0.host!) came back at \(NumberFormat.clock(wholeSeconds: $0.endedAt!))."
      } ?? ""
    }
    let loads = self.names(of: self.loads(during: finding)).filter { !names.contains($0) }
    let base = loads.isEmpty ? "" : ", on top of " + loads.listed
    return "Rose during: \(names.joined(separator: "; "))\(base)."
  }

  /// The bursts and hot keys during which nearly all requests of an overload were sent.
  private func loads(during finding: Diagnosis.Finding) -> [FaultTimeline] {
    guard finding.kind == .overloaded else { return [] }
    return simulation.faults.filter { fault in
      guard fault.action.isBurst || fault.action.isHotKey else { return false }
      let slices =
        Diagnosis.slice(at: fault.at)..<Diagnosis.slice(at: fault.endedAt ?? scene.now) + 1
      return 10 * diagnosis.count(of: finding, sent: slices) > 9 * finding.count
    }
  }

  /// Oldest first. Of a repeated fault, the last one says whether it has ended. A load that was replaced
  /// at once has done nothing.
  private func names(of faults: [FaultTimeline]) -> [String] {
    faults.filter { $0.endedAt != $0.at || !$0.action.isBurst && !$0.action.isHotKey }.sorted {
      $0.at < $1.at
    }.reversed().uniqued(by: name).reversed().map {
      name(of: $0)
        + (scene.disruptions.map(name).contains(name(of: $0)) ? "" : $0.ending(in: simulation))
    }
  }

  /// The crashes that left a single group no majority for a failover, even if they have ended.
  private func lostVoters(of finding: Diagnosis.Finding) -> [FaultTimeline] {
    guard finding.kind == .noLeader, scene.leaders.groups == 1,
      scene.settings.replication.failsOverByItself, let first = finding.faults.first
    else { return [] }
    // A voter can also die after the primary, while the failover is still to come.
    let times = simulation.faults.map(\.at).filter {
      $0 == first.at
        || (first.at..<(first.endedAt ?? scene.now)).contains($0)
          && 10 * count(of: finding, before: $0) < 9 * finding.count
    }
    return times.lazy.map { time in
      let active = simulation.faults.filter { $0.at <= time && $0.endedAt ?? scene.now > time }
      return scene.crashesOfMajority(of: scene.rules, among: active)
    }.first { !$0.isEmpty } ?? []
  }

  /// The name that the what-if runs have for this fault too.
  private func name(of fault: FaultTimeline) -> String {
    let partitions = simulation.faults.filter(\.action.isPartition).uniqued(by: \.action)
    return fault.action.isPartition && partitions.count > 1
      ? fault.action.label(simulation) : fault.action.definiteNoun(simulation)
  }
}
