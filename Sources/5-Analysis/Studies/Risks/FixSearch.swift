import ClusterSim
import Formatting
import ScenarioFiles

/// A remedy that was measured to improve the outcome of a failure.
public struct Fix: Equatable, Sendable {
  public let remedy: Remedy
  /// The cluster with the remedy.
  public let cluster: ClusterConfiguration
  /// The failure as it was injected into that cluster, with its cost there.
  public let risk: Risk
  fileprivate let before: Risk.Cost
  /// What the remedy was measured to cost clients without the failure.
  fileprivate let drawbacks: [String]

  /// What the failure costs with the remedy, and what the remedy costs, in sentences.
  public var effect: String {
    let cost = risk.cost!
    // Whether a failover loses a few writes depends on its moment, which differs between the two runs.
    let isChance = before.mayMissLoss && !before.isLasting && !remedy.givesUpGuarantee
    var outcome = isChance ? cost.effect : cost.summary(isShort: true)
    if before.loss.writes > 0, cost.losesNoWrite { outcome += ", no writes lost" }
    if before.worstHarm?.kind == .stale, cost.worstHarm == nil { outcome += ", reads stay fresh" }
    let price = ([remedy.price] + drawbacks).filter { !$0.isEmpty }.joined(separator: "; ")
    return
      "\(cost.isLasting ? "This helps only in part. " : "")Then: \(outcome)."
      + (price.isEmpty ? "" : " Price: \(price).")
  }
}

/// Tries remedies for one failure in turn, each on a new cluster, until one improves the failure's
/// worst harm, and that of the failures which share its row. A remedy with which requests fail or stall
/// even without the failure is dropped.
public struct FixSearch: Sendable {
  public indirect enum Result: Equatable, Sendable {
    case found(Fix)
    /// A sentence that says why nothing helps.
    case nothing(String)
  }

  /// What the trials of one remedy showed.
  private struct Verdict {
    /// The least that it has helped against any of the failures. Nil if it is of no use against one.
    var weakest: (relief: Risk.Cost.Relief, fix: Fix)?
    /// A sentence on how it kept all writes, but at the price of a lasting outage.
    var tradeoff: String?
  }

  private let risk: Risk
  private let others: [Risk]
  private let origin: Simulation
  private var cluster: ClusterConfiguration
  private let start: Instant
  private let remedies: [Remedy]
  private let needsControl: Bool
  /// The cost of the failure on a new cluster without a remedy, if that had to be measured.
  private var control: Risk.Cost?
  /// The cluster with neither the failure nor a remedy.
  private var health: Health

  /// - Parameters:
  ///   - risk: A failure that was measured on `origin`.
  ///   - others: The failures that a fix must help against too.
  ///   - health: What `origin` does without that failure.
  ///   - cluster: The configuration that the remedies change.
  ///   - start: When the failure begins in each new cluster.
  ///   - needsControl: Whether `origin` has a history that a new run of `cluster` lacks. A remedy
  ///     could then seem to help only because the cluster is new.
  public init(
    _ remedies: [Remedy], for risk: Risk, and others: [Risk] = [], on origin: Simulation,
    health: Health,
    cluster: ClusterConfiguration,
    at start: Instant, needsControl: Bool
  ) {
    (self.risk, self.origin, self.cluster, self.start) = (risk, origin, cluster, start)
    (self.remedies, self.others) = (remedies, others)
    (self.health, self.needsControl) = (health, needsControl)
  }

  public func result(_ work: Work) throws -> Result {
    let (cost, nothing) = (risk.cost!, Result.nothing(risk.whyNothingHelps(origin)))
    guard !remedies.isEmpty else { return nothing }
    var search = self
    if needsControl { try search.measureControl(work) }
    if let control = search.control, control.relief(from: cost) == .full {
      // A failover catches a few writes in flight by chance, and its pause is still worth a fix.
      let isChance =
        cost.loss.writes > 0 && !cost.differsInLostWrites(from: control) && !cost.isLasting
        && control.worstHarm != nil
      guard isChance else {
        return .nothing(
          "No fix can be measured: a new cluster with these settings doesn't suffer this harm.")
      }
    }
    if let result = try search.tryRemedies(against: cost, work) { return result }
    guard !cost.isLasting else { return nothing }
    // A harm that ends can be short by luck, and then no remedy seems to shorten it.
    search.cluster.seed &+= 1
    try search.measureControl(work)
    return try search.tryRemedies(against: search.control ?? cost, work) ?? nothing
  }

  private mutating func measureControl(_ work: Work) throws {
    guard let baseline = try baseline(of: cluster, servingLike: nil, work),
      let cost = try baseline.measure(retargeted(risk, in: baseline.start), work).cost
    else { return }
    (control, health) = (cost, baseline.health)
  }

  /// Returns nil if no remedy makes any difference.
  private func tryRemedies(against cost: Risk.Cost, _ work: Work) throws -> Result? {
    var (best, tradeoff): (Fix?, String?)
    try work.search(Array(remedies.indices)) { index, work in
      try verdict(on: remedies[index], against: cost, work)
    } until: { index, verdict in
      tradeoff = tradeoff ?? verdict.tradeoff
      if best == nil || verdict.weakest?.relief == .full { best = verdict.weakest?.fix }
      // Giving up a guarantee is worth more than a partial fix only if it ends an outage.
      let isNextWorse = remedies.dropFirst(index + 1).first?.givesUpGuarantee == true
      return verdict.weakest?.relief == .full || best != nil && isNextWorse && !risk.cost!.isLasting
    }
    return best.map(Result.found) ?? tradeoff.map(Result.nothing)
  }

  private func verdict(on remedy: Remedy, against first: Risk.Cost, _ work: Work) throws -> Verdict
  {
    var verdict = Verdict()
    guard let changed = remedy.applied(to: cluster),
      let baseline = try baseline(of: changed, servingLike: health, work)
    else { return verdict }
    for (failure, before, control) in [(risk, first, control)] + others.map({ ($0, $0.cost!, nil) })
    {
      let tried = try baseline.measure(retargeted(failure, in: baseline.start), work)
      guard let cost = tried.cost else { return Verdict(tradeoff: verdict.tradeoff) }
      if before.loss.writes > 0, !before.isLasting, cost.losesNoWrite, cost.isLasting {
        verdict.tradeoff =
          verdict.tradeoff ?? "With '\(remedy.title)', no write is lost, but \(cost.effect)."
      }
      let relief = min(cost.relief(from: before), cost.relief(from: control ?? before))
      guard relief > .none else { return Verdict(tradeoff: verdict.tradeoff) }
      guard verdict.weakest.map({ relief < $0.relief }) ?? true else { continue }
      let drawbacks = baseline.health.drawbacks(comparedWith: health)
      verdict.weakest = (
        relief,
        Fix(remedy: remedy, cluster: changed, risk: tried, before: before, drawbacks: drawbacks)
      )
    }
    return verdict
  }

  /// Returns nil for a cluster that is broken without the failure, which would leave that nothing to harm.
  private func baseline(of cluster: ClusterConfiguration, servingLike health: Health?, _ work: Work)
    throws -> RiskBaseline?
  {
    guard var simulation = try? Simulation(cluster) else { return nil }
    try work.run(&simulation, until: start)
    let baseline = try RiskBaseline(simulation, for: risk.cost!.span, servingLike: health, work)
    return baseline?.outage == nil ? baseline : nil
  }

  private func retargeted(_ risk: Risk, in simulation: Simulation) -> Risk {
    let actions = risk.actions.map { retarget($0, in: simulation) }
    return Risk(
      target: "", action: actions[0], simultaneous: Array(actions.dropFirst()), waits: risk.waits)
  }

  /// Aims an action at a node of the same role, since another node may lead in a new cluster.
  private func retarget(_ action: Action, in simulation: Simulation) -> Action {
    let words = action.text.split(separator: " ").map(String.init)
    let (before, after) = (origin.leaderNames, simulation.leaderNames)
    let formers = before.filter { !after.contains($0) }
    let successors = after.filter { !before.contains($0) }
    let swaps = Array(zip(formers, successors)) + zip(successors, formers)
    let text = words.map { word in swaps.first { $0.0 == word }?.1 ?? word }.joined(separator: " ")
    return (try? ActionGrammar.parse(text, names: ActionNames(of: simulation))) ?? action
  }
}

extension Simulation {
  /// The nodes that lead at least one replica group, in the order of their IDs.
  public var leaderNames: [String] {
    let leaders = leaders
    return storageNodes.filter(leaders.contains).map { host($0).name }
  }
}

extension Risk.Cost {
  public enum Relief: Comparable, Sendable { case none, partial, full }

  /// The number of writes that a failover catches in flight varies by chance.
  fileprivate func differsInLostWrites(from other: Risk.Cost) -> Bool {
    let (own, others) = (max(0, loss.writes), max(0, other.loss.writes))
    return Double(abs(own - others)) > 3 * Double(own + others).squareRoot()
  }

  /// How much of the worst harm of `before` is gone here. An outage is worse than lost writes, those
  /// are worse than a pause, and that is worse than stale reads.
  public func relief(from before: Risk.Cost) -> Relief {
    guard !isLasting else {
      // Paying with lost writes must buy most of the requests back.
      let factor: Double = loss.writes > max(0, before.loss.writes) ? 5 : 1.6
      let isSmaller =
        before.recoveryTime == nil
        ? factor * settlement.lastingShare < before.settlement.lastingShare
        : recoveryTime != nil && factor * endShare < before.endShare
      return isSmaller && !settlement.isCutShort && !hidesNewWrites ? .partial : .none
    }
    // Under packet loss, a late recovery is only a lull.
    if diagnosis.failures.first?.kind == .packetLoss, recoveryTime ?? span > span / 4 {
      return .none
    }
    guard !before.isLasting, let pause = recoveryTime, let earlier = before.recoveryTime else {
      return .full
    }
    let (lost, lostBefore) = (max(0, loss.writes), max(0, before.loss.writes))
    let differs = differsInLostWrites(from: before)
    if lostBefore > 0, lost == 0 { return .full }
    if differs, lost > lostBefore { return .none }
    if differs, 3 * lost < 2 * lostBefore { return .partial }
    if pause * 3 < earlier * 2, earlier - pause > OutcomeRecord.slice * 2 {
      return lostBefore > 0 ? .partial : .full
    }
    let isFresher = before.worstHarm?.kind == .stale && 2 * loss.stale < before.loss.stale
    return isFresher && pause <= earlier + .seconds(1) ? lostBefore > 0 ? .partial : .full : .none
  }
}

extension Risk {
  /// Says why no remedy helped against this failure of `cluster`, from the recorded causes of its harm.
  fileprivate func whyNothingHelps(_ cluster: Simulation) -> String {
    let (cost, diagnosis) = (cost!, cost!.diagnosis)
    let all = cost.recoveryTime == .zero ? diagnosis.failuresAfterOneSecond : diagnosis.failures
    let failures =
      cost.worstHarm.map { $0.end ?? $0.worst }?.harms[0].requests == .write
      ? all.sorted { $0.count(with: .write) > $1.count(with: .write) } : all
    let reason: String? =
      if cost.isLasting || cost.recoveryTime != .zero && cost.loss.writes <= 0 {
        failures.first { $0.kind != .timeout }.map {
          why(requestsFailed: $0, cost, cluster)
        }
      } else if let cause = cost.lossCauses.first {
        String(cause.summary.lowercasedFirst.dropLast())
      } else {
        diagnosis.staleReads.first?.summary
      }
    return "Nothing that was tried helps" + (reason.map { ": \($0)." } ?? ".")
  }

  private func why(requestsFailed finding: Diagnosis.Finding, _ cost: Cost, _ cluster: Simulation)
    -> String
  {
    if finding.kind == .overloaded { return finding.summary }
    if action.isOutage, cost.isLasting, cluster.locationNames.count == 2,
      !cluster.zoneNames.contains(self.target),
      cluster.settings.storage.engine == .raft
    {
      return "a majority survives the loss of either data center only if there is a third"
    }
    let target = action.host.flatMap { cluster.hostID(named: $0) }.map(cluster.host)
    guard cost.recoveryTime == nil || cost.endShare > 0 else {
      return [.unresponsive, .unreachable].contains(finding.kind)
        ? "until a failure is noticed, requests go to servers that can't answer" : finding.summary
    }
    let culprit = target.flatMap { finding.hosts.contains($0.id) ? $0 : nil }
    let settings = cluster.settings
    if settings.storage.engine == .primaryReplica, settings.replication.decider == .nobody,
      finding.kind == .noLeader || finding.hosts.contains(where: cluster.leaders.contains)
    {
      if action.isPartition { return "clients across the partition can't reach the primary" }
      return "only an operator or a failover manager can promote a replica"
    }
    if let culprit, case .fault = action, cost.detectionTime == nil {
      return culprit.kind == .storage && cost.isWatched
        ? "\(culprit.name) still answers heartbeats, so nothing takes it out of service"
        : "nothing detects the fault, so \(culprit.name) stays in service"
    }
    if let culprit, culprit.kind != .storage, finding.kind == .unresponsive {
      return "requests depend on \(culprit.name), and no other server takes them over"
    }
    if finding.kind == .noLeader, let obstacle = cost.obstacle { return obstacle.text }
    if let lostLease = finding.lostLease(settings) { return lostLease }
    let isCutOff =
      action.isPartition && (finding.kind.isRefusal || finding.kind == .unreachable)
    return isCutOff
      ? "clients on one side of the partition can't reach the replicas that they need"
      : finding.summary
  }
}
