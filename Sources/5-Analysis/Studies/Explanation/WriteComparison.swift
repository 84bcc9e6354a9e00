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

/// The mean latency of a write under each option. A median would jump between the data centers' clients.
public struct WritePrice: Equatable, Sendable {
  public let strict: SimDuration
  public let available: SimDuration

  /// Measures it on forks of a cluster, one for each option.
  public struct Study {
    private var forks: [Fork]
    private let settled: Instant
    private var means: [SimDuration?] = []

    private static let settling = SimDuration.seconds(1)
    private static let measuring = SimDuration.seconds(5)

    public init(_ choice: CAPChoice, on simulation: Simulation) {
      forks = choice.options.compactMap { try? Fork(simulation, applying: $0.actions) }
      settled = simulation.now + Self.settling
    }

    /// Nil while it is measured, and if one of the options acknowledges no write.
    public var price: WritePrice? {
      guard means.count == 2, let strict = means[0], let available = means[1] else { return nil }
      return WritePrice(strict: strict, available: available)
    }

    /// Works for about a millisecond. Returns false if there is nothing to do.
    public mutating func advance() -> Bool {
      guard !forks.isEmpty else { return false }
      if forks[0].simulation.metrics.probe == nil {
        if forks[0].run(until: settled) { forks[0].beginPhase() }
      } else if forks[0].run(until: settled + Self.measuring) {
        let clients = ClientMetrics.sum(
          forks.removeFirst().simulation.metrics.phases.last!.locations)
        means.append(clients.writeLatency.mean.map { .nanoseconds(Int64($0)) })
      }
      return true
    }
  }
}
