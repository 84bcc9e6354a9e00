import ClusterSim
import Formatting
import ScenarioFiles

/// The conditions that a system must meet to sustain a load: enough requests succeed, they are fast
/// enough, and no queue keeps growing.
public struct LoadGoal: Sendable {
  /// The result for the part of the goal on which the system did worst. If that part is met, the
  /// whole goal is met.
  struct Verdict {
    enum Part {
      case clause(Condition.Clause, measured: Double)
      case inFlight, replicaLag, queueBacklog
    }

    let part: Part
    /// The measured value as a multiple of its limit. The goal is met if this value is at most 1.
    let strain: Double

    var holds: Bool { strain <= 1 }
  }

  private static let defaultAvailability = Condition.Clause(
    metric: .measured(name: "availability", of: .part(nil, .run)), comparison: .greaterOrEqual,
    threshold: .number(0.99))
  private static let defaultLatency = Condition.Clause(
    metric: .measured(name: "p99", of: .part(nil, .run)), comparison: .lessOrEqual,
    threshold: .number(400))

  /// The limits that the system must meet: minimum availability and maximum latency.
  private let clauses: [Condition.Clause]
  private let locations: [String]
  /// The objectives that are not used to measure capacity, such as limits on stale reads or lost
  /// writes.
  let otherObjectives: [Condition]
  /// Whether replica lag must stop growing for the goal to be met. Lagging replicas can still serve
  /// clients, so this is required only if an objective limits the lag or the age of stale reads.
  public let limitsReplicaLag: Bool
  /// The recurring traffic burst that the system must handle while meeting the goal, or nil if the
  /// load is steady.
  let burst: RecurringBurst?

  /// Builds the goal from the objectives that set limits on availability and latency. If there are
  /// none, the goal is that 99% of requests succeed, with a p99 of at most 400ms.
  init(_ objectives: [Condition], locations: [String], burst: RecurringBurst? = nil) {
    (self.locations, self.burst) = (locations, burst)
    limitsReplicaLag = objectives.flatMap(\.alternatives).joined().contains(where: \.limitsLag)
    var (clauses, others) = ([Condition.Clause](), [Condition]())
    for objective in objectives {
      var alternatives = objective.alternatives
      if alternatives.count == 1 {
        clauses += alternatives[0].filter(\.limitsLoad).map { $0.measured(over: .run) }
        alternatives[0].removeAll(where: \.limitsLoad)
        if alternatives[0].isEmpty { continue }
      }
      let remainder = alternatives.map { $0.map(\.text).joined(separator: " and ") }
      let isWhole = alternatives == objective.alternatives
      others.append(
        Condition(
          text: isWhole ? objective.text : remainder.joined(separator: " or "),
          alternatives: alternatives.map { $0.map { $0.measured(over: .step) } },
          holdDuration: .zero))
    }
    if clauses.isEmpty { clauses = [Self.defaultLatency] }
    if !clauses.contains(where: { $0.metric.unit == .share }) {
      clauses.insert(Self.defaultAvailability, at: 0)
    }
    (self.clauses, otherObjectives) = (clauses, others)
  }

  /// The goal as a phrase: `99% of requests succeed and p99 is at most 400ms`.
  public var words: String {
    clauses.map {
      $0.metric.unit == .share
        ? "\($0.format($0.limit)) of requests\($0.place) succeed"
        : "\($0.subject) is at most \($0.format($0.limit))"
    }.joined(separator: " and ")
  }

  /// The goal in the syntax of objectives: `availability >= 99%, p99 <= 400ms`.
  public var text: String {
    clauses.map { "\($0.metric.text) \($0.comparison.rawValue) \($0.format($0.limit))" }
      .joined(separator: ", ")
  }

  /// Checks the goal. Availability and latency are measured over `window`, and backlog growth over
  /// `backlogs`. The two periods differ if the load comes in bursts, because a backlog is allowed
  /// to grow during a burst as long as it drains before the next one.
  func verdict(on window: LoadWindow, backlogs: LoadWindow?) -> Verdict {
    let growth = [
      Verdict(part: .replicaLag, strain: limitsReplicaLag ? backlogs?.replicaLag.strain ?? 0 : 0),
      Verdict(part: .queueBacklog, strain: backlogs?.queueBacklog.strain ?? 0),
      Verdict(part: .inFlight, strain: backlogs?.inFlight.strain ?? 0),
    ]
    return (clauses.compactMap { verdict(of: $0, on: window) } + growth)
      .max { $0.strain < $1.strain }!
  }

  /// Returns the share of the offered load that the system handled. Failed requests don't count,
  /// nor does work that only piled up in a growing backlog.
  func carriedShare(in window: LoadWindow, backlogs: LoadWindow?) -> Double {
    let served = Double(window.clients.ok) / Double(max(1, window.clients.begun))
    let behind =
      [backlogs?.queueBacklog, limitsReplicaLag ? backlogs?.replicaLag : nil]
      .compactMap { $0?.isGrowing == true ? $0?.share : nil }.max() ?? 0
    return min(1, served) * max(0, 1 - behind)
  }

  /// A score for how close the results that clients see are to violating the goal, ignoring any
  /// backlog. The goal is met if the score is at most 1.
  func clientStrain(in window: LoadWindow) -> Double { verdict(on: window, backlogs: nil).strain }

  func satisfiesClients(in window: LoadWindow) -> Bool { clientStrain(in: window) <= 1 }

  /// Checks one clause of the goal, such as a p99 limit, against the measurements in `window`.
  /// Returns nil if no request that the clause applies to has finished.
  private func verdict(of clause: Condition.Clause, on window: LoadWindow) -> Verdict? {
    guard case .measured(let name, .part(let location, _)) = clause.metric,
      case .clients(let measure, _)? = MetricCatalog.find(name)?.source,
      let value = measure(
        location.flatMap(locations.firstIndex).map { window.byLocation[$0] } ?? window.clients)
    else { return nil }
    let ratio =
      clause.metric.unit == .share
      ? (1 - value) / max(1e-4, 1 - clause.limit) : value / max(1e-3, clause.limit)
    let holds = clause.comparison.holds(value, clause.limit)
    return Verdict(
      part: .clause(clause, measured: value), strain: holds ? min(1, ratio) : max(1.001, ratio))
  }
}

extension [Condition] {
  /// The objectives that say what a system should always do. A scenario's other objectives assert
  /// what its scripted faults do: that they cause harm, or that they cost no more than expected.
  func goals(for simulation: Simulation) -> [Condition] {
    let hasScript = !simulation.configuration.actions.isEmpty
    return filter {
      $0.alternatives.joined().allSatisfy { clause in
        guard clause.limitsLoad else { return clause.limitedHarm != nil }
        // A low availability in a scenario with actions only asserts what its own faults do.
        return !(hasScript && clause.metric.unit == .share && clause.limit < 0.99)
      }
    }
  }
}

extension Condition {
  /// What the objective is about, in words.
  var subject: String { alternatives.first?.first?.subject ?? text }
}

extension Condition.Clause {
  private static let harms = [
    "stale_reads": "stale reads", "old_share": "stale reads", "staleness": "stale reads",
    "lost_writes": "lost writes", "replica_lag": "replica lag", "queue.waiting": "queued writes",
  ]

  /// The harm to which the clause sets an upper limit, or nil if it does something else.
  fileprivate var limitedHarm: String? {
    guard case .measured(let name, _) = metric, let name = MetricCatalog.find(name)?.name else {
      return nil
    }
    if name == "linearizable" {
      return comparison == .equal && limit == 1 ? "linearizability" : nil
    }
    guard [.less, .lessOrEqual].contains(comparison) || comparison == .equal && limit == 0 else {
      return nil
    }
    return Self.harms[name] ?? Self.harms[String(name.prefix { $0 != "." })]
  }

  /// What the clause is about, in words, as in `p99 in west`.
  var subject: String {
    guard case .measured(let name, _) = metric else { return metric.text }
    return (limitedHarm ?? name.replacing("_", with: " ").replacing(".", with: " ")) + place
  }

  fileprivate var place: String {
    if case .measured(_, .part(let location?, _)) = metric { " in \(location)" } else { "" }
  }

  /// Whether the clause is a lower limit on availability or an upper limit on latency.
  fileprivate var limitsLoad: Bool {
    guard case .measured(let name, _) = metric, let definition = MetricCatalog.find(name),
      case .clients = definition.source
    else { return false }
    switch comparison {
    case .greater, .greaterOrEqual, .equal: return definition.name == "availability"
    case .less, .lessOrEqual:
      return definition.unit == .milliseconds && !definition.name.hasPrefix("staleness")
    case .notEqual: return false
    }
  }

  /// Whether the clause is about replica lag or the age of stale reads.
  fileprivate var limitsLag: Bool {
    guard case .measured(let name, _) = metric else { return false }
    return name == "replica_lag" || name.hasPrefix("staleness")
  }

  fileprivate var limit: Double { if case .number(let value) = threshold { value } else { 0 } }

  /// Formats an availability or a latency.
  func format(_ value: Double) -> String {
    metric.unit == .share
      ? NumberFormat.trimmed(value * 100, 3) + "%" : NumberFormat.duration(milliseconds: value)
  }

  /// Returns a copy of this clause that is measured over `window`. Returns the clause unchanged if
  /// its metric doesn't support time windows.
  fileprivate func measured(over window: MetricWindow) -> Self {
    guard case .measured(let name, .part(let part, _)) = metric,
      MetricCatalog.find(name)?.supportsInterval == true
    else { return self }
    return Self(
      metric: .measured(name: name, of: .part(part, window)), comparison: comparison,
      threshold: threshold)
  }
}
