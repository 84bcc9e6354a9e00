import ClusterSim
import ScenarioFiles

/// A traffic burst that repeats at a fixed interval, such as a sale that brings more writes. A
/// backlog during a burst is acceptable if it drains before the next burst.
public struct RecurringBurst: Equatable, Sendable {
  /// The actions that change the settings at the start of a burst.
  let beginning: [Action]
  /// The setting changes that end a burst and restore normal traffic.
  let ending: [Action]
  public let length: SimDuration
  /// The time from the beginning of one burst to the beginning of the next.
  let period: SimDuration
}

extension GrowthStage {
  /// The burst that this stage repeats, or nil if its load is not a simple burst. A simple burst
  /// changes settings at exactly two times: its start and its end. It must not set the request
  /// rate, because the load test controls that.
  public var burst: RecurringBurst? {
    let times = Set(load.map(\.at)).sorted()
    let keepsRate = load.allSatisfy {
      if case .set(let path, _) = $0.action { path != "workload.rate" } else { false }
    }
    guard let period, times.count == 2, keepsRate else { return nil }
    let actions = times.map { time in load.filter { $0.at == time }.map(\.action) }
    return RecurringBurst(
      beginning: actions[0], ending: actions[1], length: times[1] - times[0], period: period)
  }
}
