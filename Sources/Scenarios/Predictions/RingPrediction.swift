import ClusterSim
import Formatting

/// Predicts how unevenly the ring is divided among the nodes, using the Beta distribution of their
/// shares.
enum RingPrediction {
  static func of(_ simulation: Simulation) -> Prediction? {
    let members = simulation.storageNodes.map { simulation.host($0) }.filter {
      $0.ringRole == .member || $0.ringRole == .leaving
    }
    guard members.count > 1 else { return nil }
    let settings = simulation.settings.ring
    let spread = ShareSpread(members.map(\.ringShare), weights: members.map(\.weight))
    let weight = members.reduce(0) { $0 + $1.weight }
    let predicted =
      settings.scheme == .ring
      ? ShareSpread.expected(weights: members.map(\.weight), virtualNodes: settings.vnodes) : nil
    return Prediction(
      name: "ring_spread", title: "ring ownership imbalance", unit: .ratio,
      measured: spread.deviation, predicted: predicted,
      formula: "sd of share / mean share = sqrt((n-1) / (n V + 1)) for n equal nodes",
      source:
        "a node's share of T random tokens is Beta(V, T - V); Lamping and Veach 2014, table 1",
      inputs: [
        "\(members.count) nodes, \(weight * settings.vnodes) virtual nodes in all; the largest share "
          + "is \(NumberFormat.fixed(spread.largest, 2)) of what it should be"
      ],
      assumptions: [
        .init("the scheme is ring (tokens at random positions)", settings.scheme == .ring),
        .init("no keys are moving", simulation.movement == nil),
      ],
      caveat:
        "A ring is a single random sample: with n nodes its spread varies by about 1 / sqrt(2 "
        + "(n-1)) of itself. A share of the ring is not a share of the requests: some keys are "
        + "more popular.",
      error: predicted.map { 2 * $0 / (2 * Double(members.count - 1)).squareRoot() })
  }
}
