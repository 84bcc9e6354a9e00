import ClusterSim

/// The mean latency of a write under each option. A median would jump between the data centers' clients.
public struct WritePrice: Equatable, Sendable {
  public let strict: SimDuration
  public let available: SimDuration
}

extension WritePrice {
  private static let settling = SimDuration.seconds(1)
  private static let measuring = SimDuration.seconds(5)

  /// Measures it in a fork for each option. Returns nil if one of them acknowledges no write.
  public init?(_ choice: CAPChoice, on cluster: Simulation, _ work: Work) throws {
    work.makeRoom(forForks: 2, of: cluster)
    let means = try work.map(choice.options) { option, work -> Double? in
      guard var fork = try? Fork(cluster, applying: option.actions) else { return nil }
      try work.run(&fork, until: cluster.now + Self.settling)
      fork.beginPhase()
      try work.run(&fork, until: cluster.now + Self.settling + Self.measuring)
      return ClientMetrics.sum(fork.simulation.metrics.phases.last!.locations).writeLatency.mean
    }
    guard means.count == 2, let strict = means[0], let available = means[1] else { return nil }
    self.init(strict: .nanoseconds(Int64(strict)), available: .nanoseconds(Int64(available)))
  }
}
