/// Selects how the one-way delays between coordinators and replicas are generated. They come either
/// from the simulated links, or from distributions that Bailis et al. fitted to production
/// measurements ("Probabilistically Bounded Staleness", VLDB 2012, table 3).
///
/// A fitted delay includes both the network and the work at the replica. It is drawn independently
/// for each message, as the paper's WARS model assumes. The numbers deliberately duplicate those in
/// `PublishedFit`, so that the prediction and the simulation share no code.
public enum ReplicaDelays: String, CaseIterable, Sendable {
  case links
  case linkedInSSD = "lnkd-ssd"
  case linkedInDisk = "lnkd-disk"
  case yammer = "ymmr"

  /// Samples the delay of one message, in nanoseconds. Returns nil if the network link's own
  /// latency should be used instead.
  @inline(__always)
  func sample(_ kind: MessageKind, _ stream: inout RandomStream) -> Int64? {
    if self == .links { return nil }
    switch kind {
    case .replicaWrite: return write(&stream)
    case .replicaWriteAck, .replicaRead, .replicaReadReply: return other(&stream)
    default: return nil
    }
  }

  private func write(_ stream: inout RandomStream) -> Int64? {
    switch self {
    case .links: nil
    case .linkedInSSD: Self.ssd(&stream)
    case .linkedInDisk:
      Self.mixture(
        0.38, .pareto(.microseconds(1050), alpha: 1.51), .exponential(Self.mean(perMs: 0.183)),
        &stream)
    case .yammer:
      // The Pareto alpha is 3.5 on purpose. The paper by Bailis et al. prints 3.35, but its results
      // were computed with 3.5.
      Self.mixture(
        0.939, .pareto(.milliseconds(3), alpha: 3.5), .exponential(Self.mean(perMs: 0.0028)),
        &stream)
    }
  }

  private func other(_ stream: inout RandomStream) -> Int64? {
    switch self {
    case .links: nil
    case .linkedInSSD, .linkedInDisk: Self.ssd(&stream)
    case .yammer:
      Self.mixture(
        0.982, .pareto(.microseconds(1500), alpha: 3.8), .exponential(Self.mean(perMs: 0.0217)),
        &stream)
    }
  }

  private static func ssd(_ stream: inout RandomStream) -> Int64 {
    mixture(
      0.9122, .pareto(.microseconds(235), alpha: 10), .exponential(mean(perMs: 1.66)), &stream)
  }

  private static func mean(perMs rate: Double) -> SimDuration {
    SimDuration(nanoseconds: Int64(1e6 / rate))
  }

  private static func mixture(
    _ share: Double, _ first: Distribution.Shape, _ second: Distribution.Shape,
    _ stream: inout RandomStream
  ) -> Int64 {
    stream.unit() < share ? first.sample(&stream) : second.sample(&stream)
  }
}
