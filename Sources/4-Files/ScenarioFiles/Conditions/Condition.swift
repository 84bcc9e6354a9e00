import ClusterSim

/// A predicate over metrics, used for lesson goals and scenario objectives.
///
/// An example is `availability(west) < 90% and stale_reads > 0 for 3s`. The operator `and` binds
/// tighter than `or`. A final `for DURATION` requires the condition to hold continuously for that
/// long.
public struct Condition: Equatable, Sendable {
  /// The condition's source text.
  public let text: String
  /// The condition as an OR of ANDs. It holds if all clauses in any one of the inner arrays hold.
  public let alternatives: [[Clause]]
  /// How long the condition must hold without a break; zero if one moment is enough.
  public let holdDuration: SimDuration

  public init(text: String, alternatives: [[Clause]], holdDuration: SimDuration) {
    self.text = text
    self.alternatives = alternatives
    self.holdDuration = holdDuration
  }

  /// A comparison of one metric with a threshold.
  public struct Clause: Equatable, Sendable {
    public let metric: Metric
    public let comparison: Comparison
    public let threshold: Threshold

    public init(metric: Metric, comparison: Comparison, threshold: Threshold) {
      self.metric = metric
      self.comparison = comparison
      self.threshold = threshold
    }

    public var text: String {
      if metric.unit == .yesOrNo, comparison == .equal, case .number(let value) = threshold {
        return (value == 0 ? "not " : "") + metric.text
      }
      return "\(metric.text) \(comparison.rawValue) \(threshold.text(metric.unit))"
    }
  }

  public enum Comparison: String, CaseIterable, Sendable {
    case lessOrEqual = "<="
    case greaterOrEqual = ">="
    case notEqual = "!="
    case less = "<"
    case greater = ">"
    case equal = "="
  }

  public enum Threshold: Equatable, Sendable {
    /// A numeric threshold, in the same unit as the metric.
    case number(Double)
    case setting(SettingValue)

    public func text(_ unit: MetricUnit) -> String {
      switch self {
      case .number(let value): unit.text(value)
      case .setting(let value): value.text
      }
    }
  }
}

/// The state of a condition at one moment, with the measured value of each clause.
public struct ConditionStatus: Equatable, Sendable {
  public struct ClauseStatus: Equatable, Sendable {
    public let text: String
    /// The formatted value; `-` if the metric has no value yet.
    public let measured: String
    public let holds: Bool
  }
  public let clauses: [ClauseStatus]
  /// Whether the condition is true right now, ignoring `holdDuration`.
  public let holdsNow: Bool
}

extension Condition {
  /// Evaluates the condition now. A clause whose metric has no value is false. Metrics with the
  /// `step` time window are measured from `start`, which is the simulation's state when the current
  /// lesson step began.
  public func status(
    in simulation: Simulation, since start: Simulation? = nil
  ) -> ConditionStatus {
    let groups = alternatives.map { $0.map { $0.status(in: simulation, since: start) } }
    return ConditionStatus(
      clauses: groups.flatMap { $0 },
      holdsNow: groups.contains { $0.allSatisfy(\.holds) })
  }

  /// If the condition is false because the clients' latency exceeds a limit, returns that clause.
  public func missedLatencyLimit(in simulation: Simulation) -> ConditionStatus.ClauseStatus? {
    let missed = alternatives.joined().lazy.filter(\.limitsLatency)
      .filter { $0.metric.value(in: simulation) != nil }
      .map { $0.status(in: simulation, since: nil) }.first { !$0.holds }
    return missed == nil || status(in: simulation).holdsNow ? nil : missed
  }
}

extension Condition.Clause {
  fileprivate var limitsLatency: Bool {
    guard case .measured(let name, _) = metric else { return false }
    return [.less, .lessOrEqual].contains(comparison)
      && ClientMetrics.latencies.contains { $0.name == name }
  }

  func status(
    in simulation: Simulation, since start: Simulation?
  ) -> ConditionStatus.ClauseStatus {
    switch (metric, threshold) {
    case (.setting(let path), .setting(let expected)):
      guard let value = SettingCatalog.find(path)?.get(simulation.settings) else { break }
      return .init(
        text: text, measured: value.text,
        holds: Self.holds(value, comparison, expected))
    case (.measured, .number(let expected)):
      let value = metric.value(in: simulation, since: start)
      return .init(
        text: text, measured: metric.unit.text(value),
        holds: value.map { comparison.holds($0, expected) } ?? false)
    // These cases can't occur. The parser always compares a setting with a setting value, and a
    // measured metric with a number.
    case (.setting, .number), (.measured, .setting): break
    }
    return .init(text: text, measured: "-", holds: false)
  }

  private static func holds(
    _ value: SettingValue, _ comparison: Condition.Comparison, _ expected: SettingValue
  ) -> Bool {
    if let left = value.number, let right = expected.number { return comparison.holds(left, right) }
    switch comparison {
    case .equal: return value == expected
    case .notEqual: return value != expected
    case .less, .lessOrEqual, .greater, .greaterOrEqual: return false
    }
  }
}

extension Condition.Comparison {
  public func holds(_ left: Double, _ right: Double) -> Bool {
    switch self {
    case .less: left < right
    case .lessOrEqual: left <= right
    case .greater: left > right
    case .greaterOrEqual: left >= right
    case .equal: left == right
    case .notEqual: left != right
    }
  }
}

extension SettingValue {
  /// The value as a number for ordered comparisons; nil for settings that have no order.
  public var number: Double? {
    switch self {
    case .integer(let value): Double(value)
    case .number(let value): value
    case .span(let value): Double(value.nanoseconds)
    case .flag, .word, .distribution: nil
    case .byLocation(let byLocation):
      byLocation.reduce(0) { sum, entry in
        guard let sum, case .integer(let count) = entry.value else { return nil }
        return sum + Double(count)
      }
    }
  }
}
