import ClusterSim
import Formatting

/// The metric or setting that a condition refers to. A metric comes with a `Subject`, which says
/// what it is measured for, such as a location or a host.
public enum Metric: Equatable, Sendable {
  case measured(name: String, of: Subject)
  case setting(path: String)

  public enum Subject: Equatable, Sendable {
    /// The metric is measured for the named location or server. If the name is nil, the metric
    /// covers the whole system.
    case part(String?, MetricWindow)
    case pair(String, String)
  }

  public var unit: MetricUnit {
    switch self {
    case .measured(let name, _): MetricCatalog.find(name)?.unit ?? .count
    case .setting: .count
    }
  }

  /// Returns the metric's current value. Shares range from 0 to 1, and a yes-or-no metric is 1 for
  /// yes. Durations are in milliseconds, except that the `time` metric is in seconds. `start` is
  /// the simulation's state at the beginning of the current lesson step, for metrics that cover
  /// only that step.
  ///
  /// Returns nil if there is no value, for example because no operation has ended or the location
  /// does not exist. Also returns nil for a setting, because settings are compared in their own
  /// type rather than as numbers.
  public func value(in simulation: Simulation, since start: Simulation? = nil) -> Double? {
    guard case .measured(let name, let subject) = self,
      let definition = MetricCatalog.find(name)
    else { return nil }
    // A window that would begin after its end is empty, as it is while the run is rewound.
    let start = start?.isAhead(of: simulation) == true ? simulation : start
    switch (definition.source, subject) {
    case (.clients(let measure, let recent), .part(let location, let window)):
      return Self.clients(measure, recent, location, window, simulation, start)
    case (.location(let measure), .part(let name?, _)):
      return simulation.locationNames.firstIndex(of: name).flatMap { measure(simulation, $0) }
    case (.key(let measure), .part(let key?, _)): return measure(simulation, key)
    case (.pair(let measure), .pair(let first, let second)):
      guard let first = simulation.hostID(named: first),
        let second = simulation.hostID(named: second)
      else { return nil }
      return measure(simulation, first, second)
    case (.servers(let measure), .part(let name, let window)):
      let host = name.flatMap(simulation.hostID)
      guard (host == nil) == (name == nil) else { return nil }
      return Self.change(simulation, since: window == .step ? start : nil) { measure($0, host) }
    case (.cluster(let measure), .part(_, let window)):
      return Self.change(simulation, since: window == .step ? start : nil, measure)
    case (.since(let measure), .part(_, let window)):
      return measure(simulation, window == .step ? start : nil)
    // These cases can't occur. The parser has already checked that each metric has the right kind
    // of argument, such as a location or a pair of hosts.
    case (.clients, _), (.location, _), (.key, _), (.pair, _), (.servers, _), (.cluster, _),
      (.since, _):
      return nil
    }
  }

  /// The metric as it is written in a condition, such as `availability(west, phase)`.
  public var text: String {
    switch self {
    case .setting(let path): return "settings.\(path)"
    case .measured(let name, .pair(let first, let second)): return "\(name)(\(first), \(second))"
    case .measured(let name, .part(let part, let window)):
      let inside = [part, window == .run ? nil : window.rawValue].compactMap { $0 }
      return inside.isEmpty ? name : "\(name)(\(inside.joined(separator: ", ")))"
    }
  }

  private static func change(
    _ simulation: Simulation, since start: Simulation?, _ measure: (Simulation) -> Double?
  ) -> Double? {
    guard let start else { return measure(simulation) }
    guard let now = measure(simulation), let then = measure(start) else { return nil }
    return now - then
  }

  private static func clients(
    _ measure: (ClientMetrics) -> Double?, _ recent: ConditionMetric.Recent?,
    _ location: String?, _ window: MetricWindow, _ simulation: Simulation, _ start: Simulation?
  ) -> Double? {
    let metrics = simulation.metrics
    let index = location.flatMap(simulation.locationNames.firstIndex)
    guard (index == nil) == (location == nil) else { return nil }
    let locationRange = index.map { $0...$0 } ?? 0...simulation.locationNames.count - 1
    switch window {
    case .run: return measure(.sum(locationRange.map(metrics.clientMetrics)))
    case .step:
      return measure(
        .sum(
          locationRange.map { location in
            let current = metrics.clientMetrics(of: location)
            return start.map { current.since($0.metrics.clientMetrics(of: location)) } ?? current
          }))
    case .phase:
      return metrics.phases.last.flatMap { measure(.sum(Array($0.locations[locationRange]))) }
    case .recent:
      switch recent {
      case nil: return nil
      case .series(let key)?:
        let series = index.map { metrics.recent[$0] } ?? metrics.recentTotal
        let samples = series[keyPath: key].last(recentSamples).filter { !$0.isNaN }
        return samples.isEmpty ? nil : samples.reduce(0, +) / Double(samples.count)
      case .outcomes(let measure)?:
        let record = metrics.outcomes
        let slices = SimDuration.seconds(3).nanoseconds / OutcomeRecord.slice.nanoseconds
        return measure(
          record.finished(in: record.current - Int(slices)..<record.current, of: index))
      }
    }
  }

  /// The number of half-second samples in the three-second `recent` window.
  public static let recentSamples = 6
}

extension Simulation {
  /// Whether this state of a run comes after `other`. Many events and actions can share an instant.
  public func isAhead(of other: Simulation) -> Bool {
    (now, eventsProcessed, actionLog.count) > (
      other.now, other.eventsProcessed, other.actionLog.count
    )
  }
}

extension MetricUnit {
  /// The formatted value; `-` if there is none.
  public func text(_ value: Double?) -> String {
    guard let value, value.isFinite else { return "-" }
    switch self {
    case .count: return NumberFormat.fixed(value.rounded(.towardZero), 0)
    case .share: return NumberFormat.fixed(value * 100, 1) + "%"
    case .milliseconds: return NumberFormat.fixed(value, value < 10 ? 2 : 1) + "ms"
    case .seconds: return NumberFormat.fixed(value, 1) + "s"
    case .yesOrNo: return value == 0 ? "no" : "yes"
    }
  }
}
