import ClusterSim
import Formatting
import Studies

/// Words the rows of `WhyDialog`: each cause's title, what it means, and the faults behind it.
struct FindingText {
  private let simulation: Simulation
  /// The requests of the whole incident, and those that the dashboard describes now.
  private let diagnosis: Diagnosis
  private let present: Diagnosis
  private let hidesCause: Bool
  /// Whether the cluster or its clients' results have changed since the requests of `present`.
  let isOutdated: Bool
  private let queuedTier: String?
  private let costs: [ActionCost]
  /// Whether several faults take replicas away.
  private let isJoint: Bool
  /// For each lack of replicas, the faults that had taken some away when the last of its own began.
  private var jointFaults: [Cause.Kind: [FaultTimeline]] = [:]
  /// The crashes that left a single group no majority for a failover.
  private var lostVoters: [Action] = []
  /// What the row "Why" would say about each frequent cause if it had the room.
  private let details: [(finding: Diagnosis.Finding, text: String)]

  init(_ diagnosis: Diagnosis, present: Diagnosis, _ scene: Scene) {
    simulation = scene.simulation
    self.diagnosis = diagnosis
    self.present = present
    hidesCause = scene.hidesCause
    isOutdated = scene.isMeasuring || present.isOutdated
    queuedTier = scene.queuedTier
    costs = scene.counterfactuals.costs
    let isJoint = scene.blockingFaults.count > 1
    self.isJoint = isJoint
    for finding in diagnosis.failures where !finding.faults.isEmpty {
      let last = (finding.faults + simulation.faults.filter(finding.isPartlyDue)).map(\.at).max()!
      let blocking = scene.blockingFaults(at: last + .milliseconds(1))
      if finding.kind.isLackOfReplicas { jointFaults[finding.kind] = finding.faults + blocking }
      if finding.kind == .noLeader, scene.leaders.groups == 1,
        scene.settings.replication.failsOverByItself
      {
        lostVoters = scene.crashesOfMajority(of: scene.rules, among: blocking).map(\.action)
      }
    }
    // A few stale reads need no more explanation if they come from a cache.
    let stale = present.staleReads.filter {
      $0.share >= 0.05 && $0.kind != .clockSkew
        && (present.isStale || $0.kind == .replica && !present.isDisrupted)
    }
    let explained =
      hidesCause || scene.isMeasuring ? [] : present.frequentFailures + stale
    details = explained.compactMap { finding in
      // A row that names its faults doesn't repeat them, and the stranded writes have their own line.
      let text = CauseText(finding, scene)
      let isNamed =
        Self.namesFaults(finding, isJoint: isJoint) && !text.faults.isEmpty
        && text.faults.count == finding.faults.count
      let stranded = scene.simulation.strandedWritesClauses
      func repeatsFaults(_ wording: String) -> Bool {
        let brief = FaultText.brief(text.faults)
        return isNamed
          && (wording.contains(text.state) || wording == brief || wording.hasSuffix("(\(brief))"))
      }
      let summary = finding.summary(scene.settings)
      let wording = text.specifics?.first {
        !stranded.contains($0) && !repeatsFaults($0) && !summary.contains($0)
      }
      return wording.map {
        (finding, $0 + text.additions(to: (isNamed ? text.state + " " : "") + $0)[0])
      }
    }
  }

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

  /// What the cause means, which faults are behind it, and what keeps it up now. The shorter versions
  /// leave out the meaning, and then have only the faults.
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
    let (names, isPartial) = faults(behind: row)
    let faults = (isPartial ? "mostly " : "") + names.listed
    let isNamed = !names.isEmpty && !areFaultsEvident(finding)
    let full = fullMeaning(of: row, faults: isNamed ? faults : nil, hasFaults: !names.isEmpty)
    let queues = queuedTier(of: finding).map { "the \($0)'s queues" } ?? "the queues"
    let brief =
      names.isEmpty || finding.kind.isStale
      ? finding.summary.capitalizedFirst + "."
      : "\(plural(names.count, "Fault", "Faults")): \(faults)."
        + (finding.wasOnlyQueued ? " Stuck requests filled \(queues)." : "")
    guard let detail = detail(of: finding) else { return [full, brief] }
    let now = "\(isOutdated ? "Then" : "Now"): \(detail)."
    return ["\(full) \(now)", isNamed || finding.wasOnlyQueued ? "\(brief) \(now)" : now, brief]
  }

  /// Whether the cause can only be the one partition, or the sentence after "Now" has its faults.
  private func areFaultsEvident(_ finding: Diagnosis.Finding) -> Bool {
    if finding.kind == .unreachable, finding.faults.count == 1, partitionCount == 1 { return true }
    return detail(of: finding) != nil && !Self.namesFaults(finding, isJoint: isJoint)
      && jointFaults[finding.kind]?.allSatisfy(\.isActive) != false
  }

  private func fullMeaning(of row: CauseRow, faults: String?, hasFaults: Bool) -> String {
    let finding = row.finding
    let isOwnHotKey =
      finding.isHotKey && !hasFaults && simulation.faults.contains(where: \.action.isHotKey)
    let origin = isOwnHotKey ? "the workload's own key" : faults
    let cause = summary(of: finding) + (origin.map { " (\($0))" } ?? "")
    let isStorm =
      finding.kind == .overloaded && diagnosis.outcomes.retries > diagnosis.outcomes.total
    let sentences =
      isStorm ? cause.capitalizedFirst + ". Most were retries." : addingQueues(to: cause, finding)
    return sentences + (detail(of: finding) == nil ? fencing(behind: finding) : "")
      + waiting(in: row) + lateness(in: row)
  }

  private func summary(of finding: Diagnosis.Finding) -> String {
    // What keeps a group without a primary now says nothing about an earlier fault's requests.
    if finding.kind == .noLeader { return finding.summary(simulation.settings) }
    // The what-if runs may have shown that an overload is as bad without its hot key.
    let isCleared =
      finding.isHotKey && present.failures.contains { $0.hasSameCause(as: finding) && !$0.isHotKey }
    return isCleared ? finding.kind.summary : finding.summary(simulation)
  }

  private func lateness(in row: CauseRow) -> String {
    row.late.map { " \(NumberFormat.count($0.count)) succeeded late." } ?? ""
  }

  /// Names a primary that its packet loss has fenced, which fails far more requests than the loss.
  private func fencing(behind finding: Diagnosis.Finding) -> String {
    let fenced = simulation.leaderships.last {
      $0.until == nil && $0.fencedAt != nil && finding.hosts.contains($0.host)
    }
    guard finding.kind == .packetLoss, !finding.isLate, let fenced else { return "" }
    return " \(simulation.host(fenced.host).name) is fenced until it can renew its lease."
  }

  private func detail(of finding: Diagnosis.Finding) -> String? {
    let isHotNow = present.failures.contains { $0.hasSameCause(as: finding) && $0.isHotKey }
    return details.first { $0.finding.hasSameCause(as: finding) }?.text
      ?? (isHotNow && !finding.isMostly(.hotKey) && !hidesCause ? "a hot key" : nil)
  }

  private func queuedTier(of finding: Diagnosis.Finding) -> String? {
    present.failures.contains { $0.hasSameCause(as: finding) && $0.fillsQueues } ? queuedTier : nil
  }

  /// Makes a sentence of a cause, and says what harmed the requests that didn't need the faulty host.
  private func addingQueues(to cause: String, _ finding: Diagnosis.Finding) -> String {
    guard finding.fillsQueues else { return cause.capitalizedFirst + "." }
    // A fault must not be said to have filled queues that were full without it.
    let cost = costs.last { cost in
      finding.faults.contains { $0.at == cost.at && cost.actions.contains($0.action) }
    }
    let cache = simulation.metrics.caches.counts(in: diagnosis.window)
    let coalescing =
      2 * cache.coalesced > cache.misses && !hidesCause
      ? " Cache misses are coalesced, so many wait for one stuck fetch." : ""
    let tier = queuedTier(of: finding)
    if let cost, 2 * cost.baseline.share(\.unserved) > cost.actual.share(\.unserved) {
      let queued = NumberFormat.count(finding.count(with: .queued))
      let queues = tier.map { "The \($0)'s full queues" } ?? "Full queues"
      return "\(cause.capitalizedFirst). \(queues) held up or rejected \(queued) of these."
        + coalescing
    }
    return cause.capitalizedFirst + finding.sideEffect(tier: tier) + "." + coalescing
  }

  /// Says that a row has waiting requests, if others have failed. A count would lag behind the
  /// summary's, because a stall is explained only twice a second.
  private func waiting(in row: CauseRow) -> String {
    let finding = row.finding
    let waiting = finding.count(with: .stalled)
    guard !finding.isLate, waiting > 0, diagnosis.outcomes.failed > 0 else { return "" }
    return waiting == row.count
      ? plural(waiting, " It still waits.", " These still wait.") : " Some still wait."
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

  /// The faults behind most of a row's requests, and those behind its present ones. They are partial if
  /// some of the requests had others.
  private func faults(behind row: CauseRow) -> (names: [String], isPartial: Bool) {
    let finding = row.finding
    let current = present.failures.first { $0.hasSameCause(as: finding) }
    let isPartition = finding.faults.first?.action.isPartition == true
    guard !hidesCause else { return ([], false) }
    guard Self.namesFaults(finding, isJoint: isJoint) || finding.kind.isStale && isPartition else {
      let joint = jointFaults[finding.kind] ?? []
      let adding = current.map { present.faults(joint, addingTo: $0) } ?? joint
      return (names(of: adding.map(\.action)), false)
    }
    let cleared = finding.faults.filter { fault in
      // An ended fault may have mattered to the earlier requests.
      let wasHarmless = costs.contains { $0.at == fault.at && $0.actual.unserved == 0 }
      return (fault.isActive || fault.action.isHotKey && wasHarmless)
        && current.map { present.isCleared(fault, of: $0) } == true
    }.map(\.action)
    let main = finding.blamedActions(simulation).filter { !cleared.contains($0) }
    let others =
      [current, row.late].flatMap { $0?.blamedActions(simulation) ?? [] }
      + (finding.kind == .noLeader ? lostVoters : [])
    let all = names(of: main + others + bursts(during: finding) + slowdowns(behind: current))
    return (all, finding.hasOtherFaults && !main.isEmpty && all == names(of: main))
  }

  /// The names that the what-if runs have for these actions too.
  private func names(of actions: [Action]) -> [String] {
    actions.map {
      $0.isPartition && partitionCount > 1 ? $0.label(simulation) : $0.definiteNoun(simulation)
    }.uniqued
  }

  private var partitionCount: Int {
    simulation.faults.filter(\.action.isPartition).uniqued(by: \.action).count
  }

  /// The faults that slow a presently overloaded server, unless it would be as overloaded without them.
  private func slowdowns(behind finding: Diagnosis.Finding?) -> [Action] {
    guard let finding, finding.kind == .overloaded else { return [] }
    return present.blame.omissions.filter { present.blame.isNeeded($0, for: finding.measure) }
      .flatMap(\.actions).filter {
        $0.degradation == .slow
          && $0.host.flatMap(simulation.hostID).map(finding.hosts.contains) == true
      }
  }

  /// The bursts that sent most of the requests with which TCP overflowed a queue.
  private func bursts(during finding: Diagnosis.Finding) -> [Action] {
    guard finding.isRetransmissionBurst(simulation.settings) else { return [] }
    return simulation.faults.filter(\.action.isBurst).filter { burst in
      let slices =
        Diagnosis.slice(at: burst.at)..<Diagnosis.slice(at: burst.endedAt ?? simulation.now)
      let during = Diagnosis(simulation, slices: slices.clamped(to: diagnosis.window))
      return 2 * during.count(of: finding) > finding.count
    }.map(\.action)
  }

  /// A request records one fault, but a quorum is lost to all that take a replica away. So among
  /// several faults, the recorded one need not be the one that mattered. And replicas or caches
  /// that can be stale are so without any fault, which only adds to it.
  private static func namesFaults(_ finding: Diagnosis.Finding, isJoint: Bool) -> Bool {
    finding.kind.isStale
      ? [.lostWrite, .clockSkew].contains(finding.kind)
      : !(isJoint && finding.kind.isLackOfReplicas)
  }
}

extension Diagnosis {
  /// The causes of a twentieth of the failures or more.
  var frequentFailures: [Finding] { failures.filter { $0.share >= 0.05 } }
}
