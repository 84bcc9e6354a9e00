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
    // After a peak, a smaller share can go on failing for a while.
    let tail = cost.harms[0].isPeak ? cost.recoveryTime : nil
    // A harm is dated by when its requests were sent, and one that waited was answered later.
    let ends = cost.harms.map { harm in
      harm.until.map { harm.kind == .waited ? $0 + Outcomes.stallAfter : $0 }
    }
    return (ends + [tail]).compactMap { $0 }.max().map(recovery(at:))
  }

  private func recovery(at time: SimDuration) -> Recovery {
    switch action {
    case .burst(_, let length), .hotKey(_, let length): .after(max(.zero, time - length))
    default: .after(time)
    }
  }
}
