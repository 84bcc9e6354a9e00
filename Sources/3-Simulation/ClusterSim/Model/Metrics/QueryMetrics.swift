/// The metrics of multi-key queries. A query succeeds only if all of its parts (subqueries) do.
public struct QueryMetrics: Sendable, Equatable {
  public internal(set) var begun = 0
  public internal(set) var ok = 0
  public internal(set) var failed = 0
  /// The total number of subqueries in all finished queries. `partsOk` counts those that succeeded.
  public internal(set) var parts = 0
  public internal(set) var partsOk = 0
  /// `hops` is the number of network messages, and `groups` is the number of replica groups
  /// contacted. Both are summed over all successful queries.
  public internal(set) var hops = 0
  public internal(set) var groups = 0
  public internal(set) var latency = LatencyHistogram()
  /// The latency of successful subqueries.
  public internal(set) var partLatency = LatencyHistogram()

  public var availability: Double? { ok + failed == 0 ? nil : Double(ok) / Double(ok + failed) }
  public var partAvailability: Double? { parts == 0 ? nil : Double(partsOk) / Double(parts) }
  /// The mean number of subqueries per finished query.
  public var width: Double? { ok + failed == 0 ? nil : Double(parts) / Double(ok + failed) }

  /// The `q` quantile of query latency in nanoseconds, assuming that subquery latencies are
  /// independent. If each subquery takes longer than t with probability p, then the slowest of K
  /// subqueries does so with probability 1 - (1 - p)^K (Dean and Barroso, "The Tail at Scale", CACM
  /// 2013).
  public func independentLatency(_ q: Double) -> Int64? {
    guard let width else { return nil }
    return partLatency.quantile(PortableMath.power(q, 1 / width))
  }

  /// The availability that queries would have if their subqueries failed independently. It is a^K
  /// for K subqueries with availability a.
  public var independentAvailability: Double? {
    guard let width, let part = partAvailability else { return nil }
    return part == 0 ? 0 : PortableMath.power(part, width)
  }
}

/// The availability of the keys in one family, such as users or orders.
public struct FamilyMetrics: Sendable, Equatable {
  public internal(set) var operations = 0
  public internal(set) var ok = 0
  /// The number of operations in the run's latest phase. A new phase starts when a setting changes,
  /// or when a period with active faults begins or ends.
  public internal(set) var phaseOperations = 0
  public internal(set) var phaseOk = 0
  var phase: UInt32 = 0

  public var availability: Double? { operations == 0 ? nil : Double(ok) / Double(operations) }
  public var phaseAvailability: Double? {
    phaseOperations == 0 ? nil : Double(phaseOk) / Double(phaseOperations)
  }

  mutating func count(ok isOk: Bool, phase operationPhase: UInt32) {
    operations += 1
    ok += isOk ? 1 : 0
    if operationPhase > phase {
      phase = operationPhase
      phaseOperations = 0
      phaseOk = 0
    }
    if operationPhase == phase {
      phaseOperations += 1
      phaseOk += isOk ? 1 : 0
    }
  }
}
