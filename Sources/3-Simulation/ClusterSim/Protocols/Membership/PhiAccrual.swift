/// The phi accrual failure detector (Hayashibara et al., SRDS 2004), applied to gossiped
/// heartbeats. Suspicion of a peer grows with the time since its last heartbeat, relative to the
/// past gaps between its heartbeats: `phi = -log10 P(gap > silence)`. A peer is suspect above
/// `phi_suspect` and dead above `phi_threshold`.
///
/// The `exponential` model is Cassandra's (`FailureDetector.java`): `phi = silence / (mean * ln
/// 10)`. `longestPhiGap` is both the initial estimate of the gap and the longest gap that
/// is recorded. If a node was itself paused for longer than `phi_local_pause`, it waits another
/// `phi_local_pause` before it resumes detection.
///
/// The `normal` model is Akka's. It assumes that gaps are normally distributed around their mean
/// plus an acceptable pause, and it enforces a minimum standard deviation.
package struct PhiAccrual {
  private var arrivals = ArrivalColumns()
  private var lastScan: Int64?
  private var pausedAt: Int64?

  /// Records a heartbeat that arrived at `now`. `width` is the number of hosts to track.
  mutating func arrived(_ rise: Rise, now: Int64, width: Int, settings: Settings.Membership) {
    arrivals.widen(to: width)
    let first = settings.longestPhiGap.nanoseconds
    let node = rise.node.index
    // A peer's first heartbeat has no predecessor to measure an interval from, so use the default
    // interval.
    let gap = arrivals.hasGaps(node) ? now - rise.before : first
    if gap <= first { arrivals.add(gap, of: node, window: settings.phiWindow) }
  }

  /// Returns the mean and standard deviation of a peer's heartbeat intervals in nanoseconds, or nil
  /// if none has been recorded.
  func gaps(of node: NodeID) -> (mean: Double, deviation: Double)? {
    arrivals.gaps(node.index)
  }

  /// The number of bytes that this detector adds to each copy of the simulation.
  var bytes: Int { arrivals.bytes }

  /// The suspicion level of `node` after `silence` nanoseconds without a heartbeat.
  package func phi(of node: NodeID, silence: Int64, settings: Settings.Membership) -> Double {
    let gaps = gaps(of: node) ?? (Double(settings.longestPhiGap.nanoseconds), 0)
    switch settings.phiModel {
    case .exponential: return Double(silence) / (gaps.mean * Self.ln10)
    case .normal:
      let deviation = max(gaps.deviation, Double(settings.phiMinDeviation.nanoseconds))
      let pause = Double(settings.phiPause.nanoseconds)
      return Self.minusLog10UpperTail((Double(silence) - gaps.mean - pause) / max(1, deviation))
    }
  }

  /// The silence after which the suspicion of `node` reaches a level: the inverse of `phi(of:)`.
  /// `deviations` is that level on the standard normal distribution.
  func silence(
    of node: NodeID, at level: (phi: Double, deviations: Double), settings: Settings.Membership
  ) -> SimDuration {
    let gaps = gaps(of: node) ?? (Double(settings.longestPhiGap.nanoseconds), 0)
    let deviation = max(gaps.deviation, Double(settings.phiMinDeviation.nanoseconds))
    let silence =
      switch settings.phiModel {
      case .exponential: level.phi * gaps.mean * Self.ln10
      case .normal: gaps.mean + Double(settings.phiPause.nanoseconds) + level.deviations * deviation
      }
    return SimDuration(nanoseconds: Int64(max(0, silence)))
  }

  /// Computes phi for every peer, and marks peers above the thresholds as suspect or dead.
  mutating func scan(
    _ table: inout MembershipTable, now: Int64, settings: Settings.Membership,
    changes: inout [BeliefChange], suspects: inout [NodeID]
  ) {
    let longPause = settings.phiLocalPause.nanoseconds
    // A round that comes on time is no pause, however long the interval is.
    let longestGap = max(longPause, settings.gossipInterval.nanoseconds)
    if let lastScan, now - lastScan > longestGap { pausedAt = now }
    lastScan = now
    if let pausedAt, now - pausedAt < longPause { return }
    for index in 0..<table.peerCount {
      let peer = table.peer(at: index)
      let belief = table.belief(peer)
      guard belief == .alive || belief == .suspect else { continue }
      let phi = phi(of: peer, silence: now - table.rose(peer), settings: settings)
      if phi > settings.phiThreshold {
        if belief == .alive, let change = table.change(peer, to: .suspect, now: now) {
          changes.append(change)
        }
        if let change = table.change(peer, to: .dead, now: now) { changes.append(change) }
      } else if phi > settings.phiSuspect, belief == .alive {
        if let change = table.change(peer, to: .suspect, now: now) { changes.append(change) }
        suspects.append(peer)
      }
    }
  }

  private static let ln10 = 2.302585092994046

  /// Computes `-log10 Q(z)`, where Q is the upper tail of the standard normal distribution. Uses a
  /// power series for z below 2, and Laplace's continued fraction otherwise.
  static func minusLog10UpperTail(_ z: Double) -> Double {
    let density = -z * z / 2 - 0.9189385332046727
    if z < -8 { return 0 }
    if z < 2 {
      var term = z
      var sum = z
      var odd = 3.0
      while abs(term) > 1e-17 * abs(sum) {
        term *= z * z / odd
        sum += term
        odd += 2
      }
      let below = 0.5 + PortableMath.exp(density) * sum
      return max(0, -PortableMath.log(max(1e-300, 1 - below)) / ln10)
    }
    var fraction = z
    for k in stride(from: 60.0, through: 1, by: -1) { fraction = z + k / fraction }
    return (PortableMath.log(fraction) - density) / ln10
  }
}

extension Settings.Membership {
  /// `phi_first`, but at least two rounds of gossip, from which Cassandra derives it.
  public var longestPhiGap: SimDuration { max(phiFirst, gossipInterval * 2) }
}
