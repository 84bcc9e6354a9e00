import ClusterSim
import Consistency

/// The part of the run that a client metric covers.
public enum MetricWindow: String, CaseIterable, Sendable {
  /// The whole run since its start. This is the default.
  case run
  /// The current phase, which began when a fault last started or ended. An operation belongs to the
  /// phase in which it was invoked.
  case phase
  /// The window of the last three seconds. A metric's value is the mean of its samples in this
  /// window. Samples are taken twice a second.
  case recent
  /// The window from the start of the current lesson step until now. Outside a lesson, the window
  /// covers the whole run. Unlike other window names, `step` is allowed as a location name, because
  /// older scenario files may have a location with that name.
  case step

  /// Whether `name` is the name of a time window. Locations may not use such names.
  static func reserves(_ name: String) -> Bool {
    MetricWindow(rawValue: name).map { $0 != .step } ?? false
  }
}

/// The definition of a metric that conditions can refer to.
public struct ConditionMetric: Sendable {
  public let name: String
  public let unit: MetricUnit
  public let meaning: String
  public let source: Source
  /// Whether the metric only ever rises, so that an earlier value can be subtracted from it.
  var isCounter = false

  public enum Source: Sendable {
    /// The metric is measured at the clients of one location or of all locations.
    case clients(@Sendable (ClientMetrics) -> Double?, recent: Recent?)
    /// The metric is measured for one location.
    case location(@Sendable (Simulation, Int) -> Double?)
    /// The metric is measured for one key of the database.
    case key(@Sendable (Simulation, String) -> Double?)
    /// The metric is measured for a pair of hosts.
    case pair(@Sendable (Simulation, NodeID, NodeID) -> Double?)
    /// The metric is measured for one server or for all servers of one kind.
    case servers(@Sendable (Simulation, NodeID?) -> Double?)
    case cluster(@Sendable (Simulation) -> Double?)
    /// A cluster-wide metric that is measured over a period. The closure's optional second argument
    /// is the simulation at the start of the period. If it is nil, the period is the whole run.
    case since(@Sendable (Simulation, Simulation?) -> Double?)
  }
  /// How to compute a metric over the last three seconds. `series` averages the metric's samples,
  /// and `outcomes` derives it from the requests that finished.
  public enum Recent: Sendable {
    case series(KeyPath<RecentSeries, TimeSeries> & Sendable)
    case outcomes(@Sendable (Outcomes) -> Double?)
  }

  /// The kind of argument that restricts the metric: "location", "host" or "key". Nil if the metric always
  /// covers the whole cluster.
  var part: String? {
    switch source {
    case .clients, .location: "location"
    case .servers, .pair: "host"
    case .key: "key"
    case .cluster, .since: nil
    }
  }

  /// The time windows over which a condition may measure this metric, such as `run` or `phase`.
  var windows: [MetricWindow] {
    switch source {
    case .clients(_, let recent): [.run, .phase, .step] + (recent == nil ? [] : [.recent])
    case .servers, .cluster: unit == .count ? [.step] : []
    case .since: [.step]
    case .location, .key, .pair: []
    }
  }

  /// Whether the metric can be measured over an interval, rather than only read at a point in time.
  public var supportsInterval: Bool {
    switch source {
    case .clients, .since: true
    case .servers, .cluster: isCounter && windows.contains(.step)
    case .location, .key, .pair: false
    }
  }

  /// The metric's syntax, for help and error messages.
  public var form: String {
    let part = part?.uppercased() ?? ""
    let windows = windows.map(\.rawValue).joined(separator: "|")
    switch source {
    case .pair: return "\(name)(HOST, HOST)"
    case .location, .key: return "\(name)(\(part))"
    case .clients, .servers, .cluster, .since:
      if part.isEmpty || windows.isEmpty {
        return name + (part + windows == "" ? "" : "[(\(part)\(windows))]")
      }
      return "\(name)[(\(part)[, \(windows)])]"
    }
  }
}

extension ConditionMetric {
  fileprivate init<Owner>(
    _ record: MetricDefinition<Owner>, of owner: String = "", _ source: Source
  ) {
    self.init(
      name: owner + record.name, unit: record.unit, meaning: record.meaning, source: source,
      isCounter: record.isCounter)
  }
}

/// The metrics that conditions can refer to. Conditions can also refer to settings, as in
/// `settings.storage.r`.
public enum MetricCatalog {
  public static let all: [ConditionMetric] =
    clients + others + verdicts + cluster + queries + families + greedy + servers + tiers

  public static func find(_ name: String) -> ConditionMetric? { byName[name] }

  private static let byName = Dictionary(
    all.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })

  private static let servers = ServerKind.all.flatMap { kind in
    kind.definitions.map { definition in
      ConditionMetric(
        definition, of: kind.name + ".",
        .servers { simulation, host in
          let hosts = kind.hosts(simulation).filter { host == nil || $0 == host }
          return hosts.isEmpty ? nil : definition.value(Servers(simulation, hosts))
        })
    }
  }

  private static let clients = ClientMetrics.definitions.map {
    ConditionMetric($0, .clients($0.value, recent: recent[$0.name]))
  }

  private static let recent: [String: ConditionMetric.Recent] = [
    "availability": .series(\.availability), "p50": .series(\.p50), "p99": .series(\.p99),
    "read_availability": .series(\.readAvailability),
    "write_availability": .series(\.writeAvailability),
    "stale_share": .series(\.stale), "hit_ratio": .series(\.hitRatio),
    "old_share": .outcomes { $0.reads == 0 ? nil : Double($0.staleBeyondGrace) / Double($0.reads) },
  ]

  private static let cluster = Simulation.metricDefinitions.map {
    ConditionMetric($0, .cluster($0.value))
  }

  private static let queries = QueryMetrics.definitions.map { definition in
    ConditionMetric(
      definition,
      .since { simulation, earlier in
        let current = simulation.queryMetrics
        return definition.value(earlier.map { current.since($0.queryMetrics) } ?? current)
      })
  }

  private static let families = KeyFamily.allCases.map { family in
    ConditionMetric(
      name: "availability.\(family)", unit: .share,
      meaning: "share of operations on \(family) keys that succeeded",
      source: .since {
        let current = $0.familyMetrics(of: family)
        guard let earlier = $1?.familyMetrics(of: family) else { return current?.availability }
        return current?.since(earlier).availability
      })
  }

  private static let greedy = [
    ConditionMetric(
      name: "availability.greedy", unit: .share,
      meaning: "success rate of the greedy clients, which send extra load (workload.greedy_rate)",
      source: .since { now, earlier in
        (earlier.map { now.greedyMetrics.since($0.greedyMetrics) } ?? now.greedyMetrics)
          .availability
      }),
    ConditionMetric(
      name: "availability.others", unit: .share,
      meaning: "success rate of regular clients, excluding the load from workload.greedy_rate",
      source: .since { now, earlier in
        func counts(_ simulation: Simulation) -> SIMD2<Int> {
          let (all, greedy) = (simulation.metrics.total, simulation.greedyMetrics)
          return SIMD2(all.ok - greedy.ok, all.operations - greedy.operations)
        }
        let others = counts(now) &- (earlier.map(counts) ?? .zero)
        return others.y > 0 ? Double(others.x) / Double(others.y) : nil
      }),
  ]

  /// The consistency checker's verdicts on the history so far. They have no value while the checker
  /// is off or undecided.
  private static let verdicts =
    [
      verdict("linearizable", "every key's history is linearizable so far") { $0.linearizable },
      violations("linearizable", "keys whose history is not linearizable") { $0.keysViolated },
      verdict("causal", "causal consistency holds so far") { $0.causal },
    ]
    + SessionGuarantee.allCases.flatMap { guarantee in
      [
        verdict(guarantee.rawValue, "the session guarantee \"\(guarantee.title)\" holds so far") {
          $0.answer(guarantee)
        },
        violations(guarantee.rawValue, "operations that violated \"\(guarantee.title)\"") {
          $0.breaches(guarantee)
        },
      ]
    }

  private static func verdict(
    _ name: String, _ meaning: String, _ answer: @escaping @Sendable (LiveChecker) -> Answer
  ) -> ConditionMetric {
    ConditionMetric(
      name: name, unit: .yesOrNo, meaning: meaning,
      source: .cluster { simulation in
        let answer = simulation.settings.observe.verdict ? answer(simulation.checker) : .unknown
        return answer == .unknown ? nil : answer == .yes ? 1 : 0
      })
  }

  private static func violations(
    _ name: String, _ meaning: String, _ count: @escaping @Sendable (LiveChecker) -> Int
  ) -> ConditionMetric {
    ConditionMetric(
      name: name + ".violations", unit: .count, meaning: meaning,
      source: .cluster { $0.settings.observe.verdict ? Double(count($0.checker)) : nil },
      isCounter: true)
  }

  /// The metrics of the tiers, such as `queue.waiting` and `queue.redelivered`.
  private static let tiers = TierCatalog.all.flatMap { tier in
    Flow.definitions.map { definition in
      var flow = ConditionMetric(
        definition, of: tier.name + ".", .cluster { tier.flow($0).flatMap(definition.value) })
      flow.isCounter = definition.name != "waiting"
      return flow
    } + tier.definitions.map { ConditionMetric($0, of: tier.name + ".", .cluster($0.value)) }
  }

  private static let others = [
    ConditionMetric(
      name: "readable_keys", unit: .share,
      meaning: "share of the location's reads that can reach a read quorum",
      source: .location { $0.availableShare(location: $1).reads }),
    ConditionMetric(
      name: "writable_keys", unit: .share,
      meaning: "share of the location's writes that can reach a write quorum",
      source: .location { $0.availableShare(location: $1).writes }),
    ConditionMetric(
      name: "reachable", unit: .yesOrNo,
      meaning: "no fault blocks messages between the two hosts, in either direction",
      source: .pair { $0.reachable($1, $2) ? 1 : 0 }),
    ConditionMetric(
      name: "reaches", unit: .yesOrNo, meaning: "messages from the first host reach the second",
      source: .pair { $0.isBlocked(from: $1, to: $2) ? 0 : 1 }),
    ConditionMetric(
      name: "heartbeat", unit: .count,
      meaning: "the second node's heartbeat counter, as the first node knows it",
      source: .pair { $0.belief(of: $1, about: $2).map { Double($0.counter) } }),
    ConditionMetric(
      name: "faults.detected", unit: .count,
      meaning: "faults that have made a node suspect another",
      source: .cluster { Double($0.faults.count { $0.firstSuspicion != nil }) }),
    ConditionMetric(
      name: "cached", unit: .yesOrNo, meaning: "a cache server has an entry for the key",
      source: .key { simulation, key in
        let contents = simulation.cacheServers.indices.compactMap {
          simulation.cacheContents($0, limit: .max)
        }
        return contents.contains { $0.keys.contains(key) } ? 1 : 0
      }),
    ConditionMetric(
      name: "messages.held", unit: .count, meaning: "messages that wait for a release",
      source: .cluster { Double($0.heldMessageCount) }),
    ConditionMetric(
      name: "orders.tried", unit: .count,
      meaning: "message orders that the search of `risks --orders` has tried",
      source: .cluster { $0.finishedOrderSearch.map { Double($0.tried) } }),
    ConditionMetric(
      name: "orders.violations", unit: .count,
      meaning: "tried orders that are not linearizable; unknown if an incomplete search finds none",
      source: .cluster {
        $0.finishedOrderSearch.flatMap {
          $0.isComplete || $0.violations > 0 ? Double($0.violations) : nil
        }
      }),
    ConditionMetric(
      name: "price", unit: .count, meaning: "price of all machines, in dollars per month",
      source: .cluster { Double($0.monthlyPrice) }),
    ConditionMetric(
      name: "time", unit: .seconds, meaning: "simulated time since the start",
      source: .since { ($0.now - ($1?.now ?? .zero)).seconds }),
  ]
}
