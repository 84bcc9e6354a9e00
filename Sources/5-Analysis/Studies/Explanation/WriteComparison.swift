import ClusterSim

/// The writes of one partition in two whole runs, which differ only in a product's choice about writes.
public struct WriteComparison: Equatable, Sendable {
  public var real: WriteTotals
  /// Nil until the other run has caught up.
  public var other: WriteTotals?
  public var price: WritePrice?
  private let measuredAt: Instant

  /// Whether either run has writes at risk, or has lost some.
  public var harmsWrites: Bool { [real, other ?? real].contains { $0.atRisk + $0.lost > 0 } }

  public init(
    real: WriteTotals, other: WriteTotals? = nil, price: WritePrice? = nil, at time: Instant
  ) {
    (self.real, self.other, self.price, measuredAt) = (real, other, price, time)
  }

  /// The comparison with the real run's present totals. It lacks the other run's if those are over a second
  /// old, as they are when the replay can't keep up.
  public func updated(real: WriteTotals, at now: Instant) -> WriteComparison {
    let isRecent = (now - .seconds(1)...now).contains(measuredAt)
    return WriteComparison(real: real, other: isRecent ? other : nil, price: price, at: now)
  }
}
