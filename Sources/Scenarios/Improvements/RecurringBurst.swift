import ClusterSim

/// A change in the traffic that returns at a fixed interval, such as a sale with more writes. A
/// system may build up a backlog during a burst, if it works that backlog off before the next one.
public struct RecurringBurst: Equatable, Sendable {
  /// The changes of settings that begin a burst.
  let beginning: [Action]
  /// The changes of settings that restore the usual traffic.
  let ending: [Action]
  let length: SimDuration
  /// The time from the beginning of one burst to the beginning of the next.
  let period: SimDuration
}

extension GrowthStage {
  /// The stage's repeating load as a burst. It is nil unless the load changes settings at exactly
  /// two times. It is also nil if the load sets the request rate, which a load test has to control.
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
