import ClusterSim
import Formatting
import ScenarioFiles

/// A drawback that a change causes, or a fact about the changed system that its user should know.
/// Only the drawbacks have a `sacrifice`.
public enum Catch: Equatable, Sendable {
  /// A harm that a setting makes possible, and that a trial without faults may never show.
  public enum Risk: String, Sendable {
    case staleReads = "reads can be stale"
    case lostWrites = "a failover can lose writes"
    case noRetries = "one error fails a request"
    case clocks = "reads rely on the clocks"
    case slowReplica = "a slow replica delays reads"
    case sharding = "it is hard to undo, and queries span shards"
    case smallerReplicas = "a failover lands on a smaller machine"
  }

  /// Why the system is down during a change.
  public enum Downtime: String, Sendable {
    case restart = "to restart"
    case laggingReplica = "while a lagging replica takes over"
    case other = "during the change"
  }

  /// The system misses an objective. The value is what the objective limits, as in `stale reads`.
  case missedObjective(String)
  case lostGuarantee(Guarantee)
  case risk(Risk)
  /// An action on machines also changes this setting.
  case alsoSets(path: String, value: String)
  case lostWrites(Int)
  /// Most requests fail for `seconds` seconds while the change is being made.
  case downtime(seconds: Int, Downtime)
  /// The number of additional requests that fail while the change is being made.
  case failedRequests(Int)
  /// The workload has no requests for static files, so a CDN has nothing to serve.
  case needsStaticFiles
  /// Replica lag keeps growing. If `isAtDemand` is true, it grows at the required request rate.
  /// Otherwise it grows only at a higher rate that the system can still serve.
  case growingLag(isAtDemand: Bool)
  /// Replica lag keeps growing, as it does without the change.
  case remainingLag
  /// The queue's backlog of background jobs is gone after this long.
  case drainTime(SimDuration)
  case staleReads(share: Double)
  /// Writes are acknowledged at once, but reach the database only after this long.
  case writeLag(SimDuration)
  /// The new machine `host` is a single point of failure. `failedShare` is the share of requests
  /// that keep failing if it dies.
  case dependence(host: String, failedShare: Double)
  /// The change makes this latency metric clearly worse. `before` and `after` are in milliseconds.
  case slower(metric: String, before: Double, after: Double)
  /// The system misses its goal at the required request rate. The associated value is the limit
  /// that it hits.
  case limited(CapacityLimit)
  /// The system has enough capacity, but doesn't recover from overload while the traffic continues.
  case staysOverloaded
  /// The change had not finished when the trial ended.
  case unfinished
  /// The system can handle the required request rate. The value is the first limit that it would
  /// reach if the load grew further.
  case nextLimit(CapacityLimit)
  /// The system has no bottleneck at the required request rate. The associated values are the
  /// busiest tier and its utilization.
  case utilization(SystemTier, Double)

  public var text: String {
    switch self {
    case .missedObjective(let objective): "the objective on \(objective) is missed"
    case .lostGuarantee(.durability): "acknowledged writes can be lost"
    case .lostGuarantee(.freshReads): "fresh reads are no longer guaranteed"
    case .lostGuarantee(.linearizability): "reads are no longer linearizable"
    case .risk(let risk): risk.rawValue
    case .alsoSets("replication.reads", _): "reads also move to the replicas"
    case .alsoSets("replication.replay_on_workers", _):
      "replicas also spend workers on replaying writes"
    case .alsoSets("path.queue.writes", _): "writes are acknowledged before they are stored"
    case .alsoSets(let path, let value): "also sets \(path) to \(value)"
    case .lostWrites(let count):
      counted(count, "acknowledged write is lost", "acknowledged writes are lost")
    case .downtime(let seconds, let reason): "down for \(seconds)s \(reason.rawValue)"
    case .failedRequests(let count): "\(counted(count, "request fails", "requests fail")) meanwhile"
    case .needsStaticFiles: "helps only if you serve static files"
    case .growingLag(isAtDemand: true), .limited(.replicaLag): "replica lag keeps growing"
    case .growingLag(isAtDemand: false): "replica lag grows at high load"
    case .remainingLag: "replica lag still grows"
    case .drainTime(let time): "the backlog is gone after \(Int(time.seconds))s"
    case .staleReads(let share): "\(NumberFormat.percent(share)) of reads are stale"
    case .writeLag(let lag):
      "writes wait \(NumberFormat.duration(seconds: lag.seconds)) in the queue"
    case .dependence(let host, let share): "\(NumberFormat.percent(share)) fail if \(host) dies"
    case .slower(let metric, let before, let after):
      "\(metric) slows from \(NumberFormat.duration(milliseconds: before)) to "
        + NumberFormat.duration(milliseconds: after)
    case .limited(.bottleneck(let bottleneck)): "limited by \(bottleneck.title)"
    case .limited(.queueBacklog): "the backlog keeps growing"
    case .limited(.goal(let miss)): miss
    case .staysOverloaded: "recovers only if traffic drops"
    case .unfinished: "not finished after \(Int(ChangeTrial.maxWait.seconds))s"
    case .nextLimit(.bottleneck(let bottleneck)): "next limit: \(bottleneck.title)"
    case .nextLimit(.replicaLag): "next limit: replica lag"
    case .nextLimit(.queueBacklog): "next limit: the queue's backlog"
    case .nextLimit(.goal(let miss)): "at the limit, \(miss)"
    case .utilization(let tier, let share):
      "busiest: the \(tier.title), \(NumberFormat.percent(share))"
    }
  }

  /// The drawback as a clause that can follow "but".
  var clause: String { if case .downtime = self { "the system is " + text } else { text } }

  /// The drawback in at most 20 columns.
  public var brief: String {
    switch self {
    case .missedObjective: "misses an objective"
    case .lostGuarantee(.durability), .risk(.lostWrites): "can lose writes"
    case .lostGuarantee(.freshReads), .risk(.staleReads): Risk.staleReads.rawValue
    case .lostGuarantee(.linearizability): "not linearizable"
    case .risk(.noRetries): "errors reach clients"
    case .risk(.clocks): "relies on clocks"
    case .risk(.slowReplica): "waits for slow nodes"
    case .risk(.sharding): "hard to undo"
    case .risk(.smallerReplicas): "smaller replicas"
    case .remainingLag: "lag still grows"
    case .drainTime(let time): "drains in \(Int(time.seconds))s"
    case .alsoSets: "changes a setting"
    case .lostWrites: "loses writes"
    case .downtime(let seconds, _): "down for \(seconds)s"
    case .failedRequests(let count): "\(NumberFormat.count(count)) fail meanwhile"
    case .needsStaticFiles: "needs static files"
    case .growingLag, .limited(.replicaLag): "replica lag grows"
    case .staleReads(let share): "\(NumberFormat.percent(share)) stale reads"
    case .writeLag(let lag): "writes wait \(NumberFormat.duration(seconds: lag.seconds))"
    case .dependence: "new point of failure"
    case .slower: "higher latency"
    case .limited: "not enough"
    case .staysOverloaded: "stays overloaded"
    case .unfinished: "takes over \(Int(ChangeTrial.maxWait.seconds))s"
    case .nextLimit, .utilization: ""
    }
  }

  /// How much the change gives up: 0 for nothing, and more for something worse.
  var sacrifice: Double {
    switch self {
    case .lostWrites, .lostGuarantee(.durability), .risk(.lostWrites): 8
    case .missedObjective, .lostGuarantee: 4
    case .risk(.sharding): 3
    case .staleReads(let share): 2 + share
    case .risk(.staleReads), .writeLag, .growingLag(isAtDemand: true): 2
    case .downtime(let seconds, _): 1 + min(4, Double(seconds) / 10)
    case .risk, .dependence: 1
    case .failedRequests: 0.5
    case .alsoSets, .needsStaticFiles, .growingLag, .remainingLag, .drainTime, .slower, .limited,
      .staysOverloaded, .unfinished, .nextLimit, .utilization:
      0
    }
  }

  /// What a catch costs the clients. Someone who rejects one catch rejects the others of its kind.
  private enum Harm { case loss, staleness, disruption }

  private var harm: Harm? {
    switch self {
    case .lostWrites, .lostGuarantee(.durability), .risk(.lostWrites): .loss
    case .lostGuarantee, .staleReads, .risk(.staleReads), .writeLag: .staleness
    case .downtime, .failedRequests: .disruption
    default: nil
    }
  }

  /// Whether a change with this catch is no alternative to one with the catch `other`.
  func rulesOutAlternative(to other: Catch) -> Bool {
    self == other || harm == .loss || harm != nil && harm == other.harm
  }

  /// Lists a trial's drawbacks, most serious first.
  static func all(
    of change: Change?, _ outcome: ChangeTrial.Outcome, against baseline: ChangeTrial.Outcome,
    helps: Bool
  ) -> [Catch] {
    let (after, before) = (outcome.atDemand.window, baseline.atDemand.window)
    var catches = outcome.missedObjectives
      .filter { change == nil || !baseline.missedObjectives.contains($0) }
      .map { Catch.missedObjective($0.subject) }
    // Blame the change for lost writes only if the baseline lost none. If both runs lost writes,
    // the counts can't be compared, because this trial may have run longer.
    if baseline.lostWrites <= 0, outcome.lostWrites > 0 {
      catches.append(.lostWrites(outcome.lostWrites))
    }
    if let change, let disruption = disruption(by: change, outcome, against: baseline) {
      catches.append(disruption)
    }
    let isLagging = outcome.atDemand.isLagGrowing && outcome.capacity.limit != .replicaLag
    let wasLagging = change != nil && baseline.atDemand.isLagGrowing
    if isLagging, !wasLagging { catches.append(.growingLag(isAtDemand: true)) }
    var risks = change?.risks ?? []
    if outcome.settings.replication.reads != baseline.settings.replication.reads
      || outcome.settings.cache.enabled && !baseline.settings.cache.enabled
    {
      risks.append(.staleReads)
    }
    // Other changes add no way to be stale. They only let more reads through.
    let copies: [MachineKind] = [.cache, .replica, .consumer, .dataCenter]
    let mayAddStaleness =
      risks.contains(.staleReads) || (change?.additions ?? []).contains(where: copies.contains)
    if mayAddStaleness,
      isStaler(after.clients, than: before.clients, isNewSource: risks.contains(.staleReads))
    {
      catches.append(.staleReads(share: after.clients.staleShare!))
    }
    if let lost = lostGuarantee(from: baseline.promises, to: outcome.promises) {
      catches.append(.lostGuarantee(lost))
    }
    for risk in risks.map(Catch.risk)
    where !catches.contains(where: { $0 == risk || $0.harm != nil && $0.harm == risk.harm }) {
      catches.append(risk)
    }
    if let lag = outcome.writeLag, lag > (baseline.writeLag ?? .zero) * 2 + Outcomes.grace {
      catches.append(.writeLag(lag))
    }
    if let (host, share) = outcome.dependence, share >= 2 * Diagnosis.failingThreshold {
      catches.append(.dependence(host: host, failedShare: share))
    }
    if let slowdown = slowdown(after.clients, before.clients) { catches.append(slowdown) }
    if isLagging, wasLagging { catches.append(.remainingLag) }
    if !isLagging, !wasLagging, outcome.capacity.isLagGrowing {
      catches.append(.growingLag(isAtDemand: false))
    }
    if !baseline.keepsUpWithJobs, outcome.keepsUpWithJobs, let time = outcome.jobs?.drainTime {
      catches.append(.drainTime(time))
    }
    if change?.kind == .machines {
      catches += sideEffects(from: baseline.settings, to: outcome.settings)
    }
    if outcome.staysOverloaded {
      catches.insert(outcome.isUnfinished ? .unfinished : .staysOverloaded, at: 0)
    } else if !outcome.atDemand.holds, let limit = outcome.capacity.limit {
      // If the change doesn't help, the remaining capacity limit matters more than the side
      // effects, so put it at the top of the list.
      catches.insert(.limited(limit), at: helps ? catches.count : 0)
    } else if !outcome.keepsUpWithJobs {
      catches.append(.limited(.queueBacklog))
    } else if baseline.isLimitedByJobs {
      return catches
    } else if let limit = outcome.capacity.limit {
      catches.append(.nextLimit(limit))
    } else if let busiest = after.busiest {
      catches.append(.utilization(busiest.tier, busiest.utilization))
    }
    return catches
  }

  /// The first guarantee that no longer holds for clients, or else for the database behind a cache.
  private static func lostGuarantee(from before: Promises, to after: Promises) -> Guarantee? {
    // A first replica adds the risk of a failover, but only where there was an outage before.
    guard before.n > 1 || after.n == 1 || after.r != nil else { return nil }
    return [(before.clients, after.clients), (before.database, after.database)].flatMap {
      before, after in
      let isDestructive = after.mayDestroyWrites && !before.mayDestroyWrites
      return (isDestructive ? [Guarantee.durability] : [])
        + [.freshReads, .linearizability, .durability].filter {
          before[$0].holdsInModel && !after[$0].holdsInModel
        }
    }.first
  }

  /// The settings that differ, except for the traffic and those that only describe the machines.
  private static func sideEffects(from before: Settings, to after: Settings) -> [Catch] {
    let inventory: Set<Substring> = [
      "n", "shards", "workers", "servers", "enabled", "edges", "consumers", "count", "data_centers",
      "sessions",
    ]
    return SettingCatalog.all.filter {
      $0.get(before) != $0.get(after) && !inventory.contains($0.path.split(separator: ".").last!)
        && $0.ignored(in: after) == nil && !$0.path.hasPrefix("observe.")
        && !$0.path.hasPrefix("workload.")
    }.map { .alsoSets(path: $0.path, value: $0.text(in: after)) }
  }

  /// Reports how many more requests failed while the change was being made than fail without it.
  private static func disruption(
    by change: Change, _ outcome: ChangeTrial.Outcome, against baseline: ChangeTrial.Outcome
  ) -> Catch? {
    let normalShare = baseline.atDemand.window.failedShare
    var (downSeconds, extraFailures) = (0, 0.0)
    // Use a wider tolerance if the system was already failing, because its failure rate then varies
    // a lot from second to second.
    let tolerance = normalShare >= Diagnosis.failingThreshold ? 0.2 : 0.01
    for (finished, failed) in outcome.transition {
      let excess = Double(failed) / Double(max(1, finished)) - normalShare
      if excess > tolerance { extraFailures += excess * Double(finished) }
      if excess > max(tolerance, 0.7 * (1 - normalShare)) { downSeconds += 1 }
    }
    if downSeconds > 0 {
      let reason: Downtime =
        switch (change.resizes, outcome.hasFailedOver) {
        case (true, false): .restart
        case (true, true) where baseline.atDemand.isLagGrowing: .laggingReplica
        default: .other
        }
      return .downtime(seconds: downSeconds, reason)
    }
    return extraFailures >= 20 ? .failedRequests(Int(extraFailures)) : nil
  }

  /// Whether the increase in stale reads is too large to be due to chance. Stale reads come in runs,
  /// because one stale value is read many times, so a source that the system already had can differ
  /// by a percent of all reads between two seeds.
  private static func isStaler(
    _ after: ClientMetrics, than before: ClientMetrics, isNewSource: Bool
  )
    -> Bool
  {
    let reads = Double(after.readLatency.count)
    let expected = (before.staleShare ?? 0) * reads
    let noise = isNewSource && before.stale == 0 ? 3 : 3 + 0.01 * reads
    return Double(after.stale) >= 1.5 * expected + 3 * expected.squareRoot() + noise
  }

  private static func slowdown(_ after: ClientMetrics, _ before: ClientMetrics) -> Catch? {
    for (metric, latency) in [
      ("the median read", \ClientMetrics.readLatency), ("the median write", \.writeLatency),
    ] {
      guard let old = before[keyPath: latency].milliseconds(0.5),
        let new = after[keyPath: latency].milliseconds(0.5), new > 1.4 * old, new > old + 1
      else { continue }
      return .slower(metric: metric, before: old, after: new)
    }
    return nil
  }
}
