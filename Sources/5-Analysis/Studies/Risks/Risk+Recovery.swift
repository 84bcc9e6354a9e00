import ClusterSim

// Reduces the two facts of a verdict to the two values of a row of `x`.
extension Risk.Cost {
  /// The clause that stands for the failure. Stale reads do if they are a larger share than an
  /// outage that is over, as in `5% wait for 1.0s; 60% of reads are stale`.
  public var leadingHarm: WorstHarm? {
    harms.first?.until == nil ? harms.first : harms.max { $0.peak.share < $1.peak.share }
  }
}

extension Risk {
  /// Whether clients get their usual service back within the trial.
  public enum Recovery: Equatable, Sendable {
    /// The time counts from the failure, or from its end if it ends by itself.
    case after(SimDuration)
    /// The worst is over, but some harm is left at the end.
    case partly
    case no
  }

  /// Nil if there is no harm to recover from, or if the failure has not been measured.
  public var recovery: Recovery? {
    guard let cost else { return nil }
    guard let leading = cost.leadingHarm else {
      guard cost.symptom != nil, cost.symptom != .fewFail else { return nil }
      return cost.isLasting ? .no : cost.recoveryTime.map(recovery(at:))
    }
    guard leading.until != nil else { return .no }
    guard cost.harms.allSatisfy({ $0.end == nil }) else { return .partly }
    // Stale reads and slow responses disrupt no request, so their own ends count.
    let others = cost.harms.filter { !$0.kind.isOutage || cost.recoveryTime == .zero }
    return (others.map(\.until) + [cost.recoveryTime]).compactMap { $0 }.max().map(recovery(at:))
  }

  /// The time of `recovery` if it has one, and otherwise the time until requests are served again.
  public var recoveryTime: SimDuration? {
    if case .after(let time)? = recovery { time } else { cost?.recoveryTime }
  }

  public var endsByItself: Bool { length != nil }

  private var length: SimDuration? {
    switch action {
    case .burst(_, let length), .hotKey(_, let length): length
    default: nil
    }
  }

  private func recovery(at time: SimDuration) -> Recovery {
    .after(max(.zero, time - (length ?? .zero)))
  }
}
