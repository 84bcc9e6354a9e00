import ClusterSim
import Formatting
import Studies

/// Words the rows of `WhyDialog`: each cause's title, what it means, and the faults behind it.
struct FindingText {
  let scene: Scene
  var simulation: Simulation { scene.simulation }
  var hidesCause: Bool { scene.hidesCause }
  /// The requests of the whole incident, and those that the dashboard describes now.
  let diagnosis: Diagnosis
  let present: Diagnosis

  init(_ diagnosis: Diagnosis, present: Diagnosis, _ scene: Scene) {
    self.scene = scene
    self.diagnosis = diagnosis
    self.present = present
  }

  /// Whether the cluster or its clients' results have changed since the requests of `present`.
  var isOutdated: Bool { scene.isMeasuring || present.isOutdated }

  func title(of finding: Diagnosis.Finding) -> String {
    if hidesCause, let symptom = Self.symptom(finding) { return symptom.title }
    if finding.isLate, finding.wasOnlyQueued { return "Late: Full queues" }
    // A title depends on what most requests have in common, and must be that of the row "Why".
    // But a key that is hot now must not get the blame for an earlier overload.
    let current = present.failures.first { $0.hasSameCause(as: finding) } ?? finding
    let named = current.isHotKey && !finding.isMostly(.hotKey) ? finding : current
    let title =
      named.isHotKey == current.isHotKey ? named.title(simulation) : "Overload, now a hot key"
    let outcome = finding.isLate ? "Late" : finding.kind.isStale ? "Stale" : ""
    return title.hasPrefix(outcome) ? title : "\(outcome): \(title)"
  }

  /// Which faults are behind the cause, and how it harms requests now or else what it means. The
  /// shortest version has only the faults.
  func meanings(of row: CauseRow) -> [String] {
    let finding = row.finding
    if hidesCause, let symptom = Self.symptom(finding) {
      return [symptom.meaning + lateness(in: row)]
    }
    if finding.isLate, finding.wasOnlyQueued,
      diagnosis.failures.contains(where: { $0.kind == finding.kind })
    {
      return ["These queued behind stuck requests, and took over \(Outcomes.stallAfter)."]
    }
    let faults = [
      setting(behind: finding), faults(behind: row), removal(behind: finding),
      growth(behind: finding),
    ]
    .filter { !$0.isEmpty }.joined(separator: " ")
    let meaning = summary(of: finding).capitalizedFirst + "."
    let brief = faults.isEmpty ? meaning : faults
    let now = mechanism(of: finding).map { " \(isOutdated ? "Then" : "Now"): \($0)." } ?? ""
    let start = faults.isEmpty || !now.isEmpty ? brief : meaning + " " + faults
    return [
      start + now + queuing(of: finding) + fencing(behind: finding) + staleRoutes(behind: finding)
        + lateness(in: row),
      brief + now, brief,
    ]
  }

  private func summary(of finding: Diagnosis.Finding) -> String {
    // What keeps a group without a primary now says nothing about an earlier fault's requests.
    if finding.kind == .noLeader { return finding.summary(simulation.settings) }
    // A request records only one of the replicas that rejected it.
    if finding.kind == .overloaded, !finding.isHotKey, finding.faults.isEmpty,
      finding.hosts.count > 1,
      simulation.host(finding.hosts[0]).kind == .storage
    {
      return "more requests arrived at once than the replicas could queue"
    }
    // The what-if runs may have shown that an overload is as bad without its hot key.
    let isCleared =
      finding.isHotKey && present.failures.contains { $0.hasSameCause(as: finding) && !$0.isHotKey }
    return isCleared ? finding.kind.summary : finding.summary(simulation)
  }

  private func lateness(in row: CauseRow) -> String {
    row.late.map { " \(NumberFormat.count($0.count)) succeeded late." } ?? ""
  }

  /// The present requests with this cause, if they are enough to explain.
  func current(_ finding: Diagnosis.Finding) -> Diagnosis.Finding? {
    (present.frequentFailures + present.mainStaleReads).first(where: finding.hasSameCause)
  }

  /// What the row "Why" would say about the cause if it had the room.
  private func mechanism(of finding: Diagnosis.Finding) -> String? {
    guard !hidesCause, let current = current(finding) else { return nil }
    // A few requests can be left over from just before a repair.
    let isRare = present.share(of: current) ?? 0 < Diagnosis.failingThreshold
    guard !isRare || current.faults.allSatisfy(\.isActive) && current.share > 0.5 else {
      return nil
    }
    // The stranded writes have their own line.
    return CauseText(current, scene).mechanism.clauses.first {
      !simulation.strandedWritesClauses.contains($0)
    }
  }

  /// Dates the latest fencing that has ended. Its requests recorded only one of the missing voters.
  private func fencing(behind finding: Diagnosis.Finding) -> String {
    let isWhole = scene.leaders.groups == 1
    guard finding.kind == .noLeader, !hidesCause,
      isWhole || scene.settings.replication.fullCoverage,
      let primary = simulation.leaderships.last(where: { isWhole || !$0.pastFencings.isEmpty }),
      let period = primary.pastFencings.last(where: { $0.upperBound - $0.lowerBound >= .seconds(1) }
      ),
      period.upperBound > diagnosis.start
    else { return "" }
    let times = [period.lowerBound, period.upperBound].map { NumberFormat.clock(wholeSeconds: $0) }
    let rule = isWhole ? "" : " All shards stop while one has no \(scene.settings.leaderWord)."
    return " \(scene.name(primary.host)) was fenced from \(times[0]) to \(times[1])." + rule
  }

  /// Explains requests that missed their leader long after the one crash had been made up for.
  private func staleRoutes(behind finding: Diagnosis.Finding) -> String {
    guard finding.kind == .noLeader, !hidesCause, current(finding) == nil, finding.hosts.count == 1,
      finding.faults.count == 1, finding.faults[0].action.isCrash, !finding.hasOtherFaults,
      scene.settings.storage.engine == .raft, let last = diagnosis.lastOccurrence(of: finding)
    else { return "" }
    let wereLed = scene.groups(ledBy: finding.hosts).allSatisfy { group in
      simulation.leaderships.contains {
        $0.group - 1 == group && $0.from + .seconds(1) < last && $0.until ?? scene.now > last
      }
    }
    return wereLed ? " Some still went to \(scene.name(finding.hosts[0])) after the election." : ""
  }

  /// Says what else filled the queues, or what harmed the requests that didn't need the faulty host.
  private func queuing(of finding: Diagnosis.Finding) -> String {
    if finding.kind == .overloaded, diagnosis.outcomes.retries > diagnosis.outcomes.total {
      return " Most of the load was retries."
    }
    guard finding.fillsQueues else { return "" }
    let cache = simulation.metrics.caches.counts(in: diagnosis.window)
    let coalescing =
      2 * cache.coalesced > cache.misses && !hidesCause
      ? " Cache misses are coalesced, so many wait for one stuck fetch." : ""
    let queued = NumberFormat.count(finding.count(with: .queued))
    let verb = diagnosis.outcomes.failed > 0 ? "held up or rejected" : "held up"
    return " Full queues \(verb) \(queued) of these." + coalescing
  }

  // MARK: While a lesson asks for the fault

  /// The causes that would give away the fault that a lesson asks for. They then share one row.
  static let revealingKinds: [Cause.Kind] = [
    .unresponsive, .unreachable, .packetLoss, .slow, .timeout,
  ]

  /// Describes only the symptom of a cause that would give away the fault that a lesson asks for.
  private static func symptom(_ finding: Diagnosis.Finding) -> (title: String, meaning: String)? {
    switch finding.kind {
    case let kind where revealingKinds.contains(kind):
      if finding.isLate { return ("Late", "The responses took over \(Outcomes.stallAfter).") }
      return finding.isMostly(.stalled)
        ? ("No response", "The requests are still waiting.")
        : ("Timeouts", "The requests timed out. The exercise leaves it to you to find out why.")
    case .clockSkew: return ("Stale reads", "The database returned a stale value.")
    default: return nil
    }
  }
}

extension Diagnosis {
  /// The causes of a twentieth of the failures or more.
  var frequentFailures: [Finding] { failures.filter { $0.share >= 0.05 } }
}
