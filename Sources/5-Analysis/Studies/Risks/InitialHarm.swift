import ClusterSim
import Formatting

/// The worst that clients get from the start of a failure until the cluster recovers, or until the
/// observation period ends.
public struct InitialHarm: Equatable, Sendable {
  public enum Kind: Sendable { case failed, waiting, stale, slow }

  /// What a column says where there is no such harm.
  public static let noneText = "no errors"

  public let kind: Kind
  /// The share of `requests` that suffer so, beyond those that do without the failure.
  public let share: Double
  /// Nil if reads and writes fare about equally.
  public var requests: RequestKind?

  /// The harm in a few words, such as `49% fail` or `89% of writes fail`.
  public var text: String {
    let percent = NumberFormat.percent(share)
    let subject = percent + (requests.map { " of \($0.plural)" } ?? "")
    switch kind {
    case .failed: return "\(subject) fail"
    case .waiting: return "\(subject) wait"
    case .stale: return "\(percent) stale"
    case .slow: return "\(percent) slow"
    }
  }
}

extension Risk.Cost {
  /// Nil if clients don't notice the failure.
  public var initialHarm: InitialHarm? {
    let isDisrupted = recoveryTime != .zero
    let length = isDisrupted ? min(span, recoveryTime ?? span) : span
    let slices = Diagnosis.slice(at: start)..<Diagnosis.slice(at: start + length)
    let (with, without) = (record.outcomes(in: slices), baselineRecord?.outcomes(in: slices))
    func extra(_ share: (Outcomes) -> Double) -> Double { share(with) - (without.map(share) ?? 0) }
    let unserved = extra { $0.share(\.unserved) }
    let delayed = extra { $0.share(\.slow) + $0.share(\.stalled) }
    let stale = extra { 1 - ($0.freshShare ?? 1) }
    // A request that is still waiting when the period ends fails only if the cluster stays down.
    let failed = settlement.staysDown ? unserved : extra { $0.share(\.failed) }
    let least = isDisrupted ? RiskStudy.notableFailedShare : Diagnosis.failingThreshold
    if stale >= Diagnosis.staleThreshold, stale > max(unserved, isDisrupted ? delayed : 0) {
      return InitialHarm(kind: .stale, share: stale, requests: .read)
    }
    let isFailing = failed >= least && 4 * unserved >= delayed
    guard isFailing || delayed >= least else { return nil }
    let kind: InitialHarm.Kind = isFailing ? .failed : isDisrupted ? .waiting : .slow
    guard let worse = with.worseKind, kind != .slow else {
      return InitialHarm(kind: kind, share: isFailing ? unserved : delayed)
    }
    let share = extra {
      isFailing ? $0[worse].share(\.unserved) : $0[worse].share(\.slow) + $0[worse].share(\.stalled)
    }
    // The worse kind of request may be so without the failure too.
    return share > (isFailing ? unserved : delayed)
      ? InitialHarm(kind: kind, share: share, requests: worse)
      : InitialHarm(kind: kind, share: isFailing ? unserved : delayed)
  }
}
