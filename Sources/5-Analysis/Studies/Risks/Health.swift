import ClusterSim
import Formatting

/// What clients get from a cluster into which no failure is injected.
public struct Health: Equatable, Sendable {
  public let outcomes: Outcomes
  public let lostWrites: Int
  /// The median and the p99 of reads and of writes, in milliseconds.
  private let latencies: [[Double?]]
  /// The mean latencies of reads and of writes, in milliseconds. Unlike a median, a mean doesn't jump
  /// between the near and the far clients where each are about half.
  public let means: [Double?]

  /// Takes the whole run, unless that includes the harm of earlier faults.
  init(_ baseline: Fork) {
    let simulation = baseline.simulation
    let run = simulation.pastActions.isEmpty ? nil : baseline.outcome
    outcomes = run?.clients ?? simulation.metrics.outcomes.total
    lostWrites = run?.lostWrites ?? simulation.lostWrites.harmful
    let total = simulation.metrics.total
    means = [total.readLatency, total.writeLatency].map { $0.mean.map { $0 / 1e6 } }
    latencies = [total.readLatency, total.writeLatency].map {
      [$0.milliseconds(0.5), $0.milliseconds(0.99)]
    }
  }

  /// The median latencies of reads and of writes, in milliseconds.
  public var medians: (read: Double?, write: Double?) { (latencies[0][0], latencies[1][0]) }

  /// Whether requests fail or stall here that don't in `other`.
  func servesWorse(than other: Health) -> Bool {
    exceeds(other, in: \.outcomes.failed) || exceeds(other, in: \.stalls)
  }

  /// The other ways in which clients are worse off here, such as `mean write 1ms → 15ms`.
  func drawbacks(comparedWith other: Health) -> [String] {
    func rise(_ name: String, _ before: Double?, _ after: Double?, over factor: Double) -> String? {
      guard let before, let after, after > factor * before else { return nil }
      return "\(name) \(NumberFormat.duration(milliseconds: before)) → "
        + NumberFormat.duration(milliseconds: after)
    }
    let slower = ["read", "write"].enumerated().compactMap { index, kind in
      // A p99 varies more from run to run than a mean does.
      rise("mean \(kind)", other.means[index], means[index], over: 1.1)
        ?? rise("p99 \(kind)", other.latencies[index][1], latencies[index][1], over: 1.5)
    }
    let shares = [other, self].map { NumberFormat.percent($0.outcomes[.read].share(\.stale)) }
    let isStaler = exceeds(other, in: \.outcomes.stale) && shares[0] != shares[1]
    return slower + (isStaler ? ["stale reads \(shares[0]) → \(shares[1])"] : [])
      + (exceeds(other, in: \.lostWrites)
        ? ["\(counted(lostWrites, "write")) lost without a failure"] : [])
  }

  private var stalls: Int { outcomes.stalled + outcomes.late }

  /// Whether a count is above that of `other` by more than chance explains, or is new.
  private func exceeds(_ other: Health, in count: KeyPath<Health, Int>) -> Bool {
    let own = Double(max(0, self[keyPath: count]))
    let share = Double(max(0, other[keyPath: count])) / Double(max(1, other.outcomes.total))
    let expected = share * Double(outcomes.total)
    return own - expected > (share == 0 ? 0 : 3 * (own + expected).squareRoot())
  }
}
