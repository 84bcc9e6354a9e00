import ClusterSim
import Formatting
import Studies

/// Words the rows of `WhyDialog`: each cause's title, what it means, and the faults behind it.
struct FindingText {
  private let scene: Scene
  private var simulation: Simulation { scene.simulation }
  private var hidesCause: Bool { scene.hidesCause }
  /// The requests of the whole incident, and those that the dashboard describes now.
  private let diagnosis: Diagnosis
  private let present: Diagnosis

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
    let faults = faults(behind: row)
    let meaning = summary(of: finding).capitalizedFirst + "."
    let brief = faults.isEmpty ? meaning : faults
    let now = mechanism(of: finding).map { " \(isOutdated ? "Then" : "Now"): \($0)." } ?? ""
    let start = faults.isEmpty || !now.isEmpty ? brief : meaning + " " + faults
    return [
      start + now + queuing(of: finding) + fencing(behind: finding) + lateness(in: row),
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
  private func current(_ finding: Diagnosis.Finding) -> Diagnosis.Finding? {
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
    guard finding.kind == .noLeader, !hidesCause, scene.leaders.groups == 1,
      let primary = simulation.leaderships.last,
      let period = primary.pastFencings.last(where: { $0.upperBound - $0.lowerBound >= .seconds(1) }
      ),
      period.upperBound > diagnosis.start
    else { return "" }
    let times = [period.lowerBound, period.upperBound].map { NumberFormat.clock(wholeSeconds: $0) }
    return " \(scene.name(primary.host)) was fenced from \(times[0]) to \(times[1])."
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
    return " Full queues held up or rejected \(queued) of these."
      + coalescing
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

  // MARK: The faults behind a cause

  /// Names the faults behind a row's earlier and present requests, as in `Faults: kill n1; lossy n2 until
  /// 00:20.` Empty if there are none.
  private func faults(behind row: CauseRow) -> String {
    guard !hidesCause else { return "" }
    let finding = row.finding
    if let promotion = finding.forcedPromotion(simulation) {
      return "Due to \(promotion.noun(simulation))."
    }
    let current = current(finding)
    if let current, scene.isInherent(current) { return "This occurs without any fault, too." }
    let blamed = current.map(scene.faults(behind:)) ?? []
    let recorded = ([finding] + (row.late.map { [$0] } ?? [])).flatMap(diagnosis.recordedFaults)
      .filter { fault in
        // Replicas and caches that can be stale are so without any fault, which only adds to it.
        if [.replica, .cache].contains(finding.kind), blamed.isEmpty {
          return fault.action.isPartition || scene.hasDoubledStaleReads(fault)
        }
        if scene.wasHarmlessLoad(fault),
          blamed.contains(where: { $0.action.record?.group == .load })
        {
          return false
        }
        // An ended fault may have mattered to the earlier requests.
        guard fault.isActive, let current else { return true }
        return !present.isCleared(fault, of: current) && !scene.isOutOfReach(fault, of: current)
      }
    let all = (recorded + lostVoters(of: finding) + blamed)
      .sorted { $0.at < $1.at }
    // Of a repeated fault, the last one says whether it has ended.
    let names = all.reversed().uniqued(by: name).reversed().map {
      name(of: $0)
        + (scene.disruptions.map(name).contains(name(of: $0)) ? "" : $0.ending(in: simulation))
    }
    guard !names.isEmpty else { return "" }
    let explained = all.uniqued(by: \.number).reduce(0) { $0 + finding.count(dueTo: $1) }
    if finding.occursWithoutFaults, 2 * explained < finding.count {
      return "Some are due to \(names.listed)."
    }
    let label = finding.occursWithoutFaults ? "Main fault" : "Fault"
    return "\(plural(names.count, label, label + "s")): \(names.joined(separator: "; "))."
  }

  /// The crashes that left a single group no majority for a failover, even if they have ended.
  private func lostVoters(of finding: Diagnosis.Finding) -> [FaultTimeline] {
    guard finding.kind == .noLeader, scene.leaders.groups == 1,
      scene.settings.replication.failsOverByItself, let time = finding.faults.first?.at
    else { return [] }
    let active = simulation.faults.filter { $0.at <= time && $0.endedAt ?? scene.now > time }
    return scene.crashesOfMajority(of: scene.rules, among: active)
  }

  /// The name that the what-if runs have for this fault too.
  private func name(of fault: FaultTimeline) -> String {
    let partitions = simulation.faults.filter(\.action.isPartition).uniqued(by: \.action)
    return fault.action.isPartition && partitions.count > 1
      ? fault.action.label(simulation) : fault.action.definiteNoun(simulation)
  }
}

extension Diagnosis {
  /// The causes of a twentieth of the failures or more.
  var frequentFailures: [Finding] { failures.filter { $0.share >= 0.05 } }
}
