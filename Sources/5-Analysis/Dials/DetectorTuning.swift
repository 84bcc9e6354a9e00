import ClusterSim
import Platform

/// Estimates how long a failure detector takes until every node has declared a crashed one dead, and
/// finds the timeouts with which another detector takes as long. The dial measures the real time.
struct DetectorTuning {
  let nodes: Int

  /// Phi reaches its threshold after this many mean gaps for each unit of it.
  private static let gapsPerPhi = log(10.0)

  /// The seconds that the last heartbeat takes to reach everyone.
  private func spread(_ membership: Settings.Membership) -> Double {
    membership.gossipInterval.seconds * log(Double(nodes)) / log(Double(membership.fanout + 1))
  }

  /// A peer's heartbeats arrive a little less often than once a round.
  private func meanGap(_ membership: Settings.Membership) -> Double {
    1.1 * membership.gossipInterval.seconds
  }

  /// The protocol periods until a probe has failed and its suspicion has run out everywhere.
  private func periods(_ membership: Settings.Membership) -> Double {
    Double(membership.suspicionMult) * max(1, log10(Double(nodes)))
      + (membership.lifeguard ? 2.5 : 2)
  }

  func seconds(_ membership: Settings.Membership) -> Double {
    let phi = Self.gapsPerPhi * membership.phiThreshold
    switch (membership.detector, membership.phiModel) {
    case (.heartbeat, _):
      return (membership.suspectAfter + membership.deadAfter).seconds + spread(membership)
    case (.phi, .exponential): return phi * meanGap(membership) + spread(membership)
    case (.phi, .normal):
      return membership.phiPause.seconds + meanGap(membership) + spread(membership)
        + (2 * phi).squareRoot() * membership.phiMinDeviation.seconds
    case (.swim, _): return periods(membership) * membership.swimPeriod.seconds
    }
  }

  /// The timeouts with which `membership`'s detector takes about `target` seconds. It keeps those that
  /// are near enough, so that choosing a detector doesn't move the others.
  func timeouts(for membership: Settings.Membership, toTake target: Double)
    -> [(path: String, value: String)]
  {
    guard abs(seconds(membership) / target - 1) > 0.12 else { return [] }
    func time(_ seconds: Double) -> String {
      SimDuration.milliseconds(max(10, Int64((seconds * 100).rounded()) * 10)).description
    }
    let silence = max(2 * meanGap(membership), target - spread(membership))
    switch membership.detector {
    case .heartbeat:
      return [
        ("membership.suspect_after", time(silence / 2)),
        ("membership.dead_after", time(silence / 2)),
      ]
    case .phi:
      let tenths = min(1000, (10 * silence / Self.gapsPerPhi / meanGap(membership)).rounded())
      return [
        ("membership.phi_model", Settings.PhiModel.exponential.rawValue),
        ("membership.phi_suspect", "\(tenths / 20)"),
        ("membership.phi_threshold", "\(tenths / 10)"),
      ]
    case .swim:
      let period = target / periods(membership)
      return [
        ("membership.swim_period", time(period)), ("membership.ping_timeout", time(period / 2)),
      ]
    }
  }
}
