import ClusterSim
import Formatting

/// Predicts how unevenly the ring is divided among the nodes, using the Beta distribution of their
/// shares.
enum RingPrediction {
  static func of(_ simulation: Simulation) -> Prediction? {
    let members = simulation.storageNodes.map { simulation.host($0) }.filter {
      $0.ringRole == .member || $0.ringRole == .leaving
    }
    guard members.count > 1, !simulation.hasGivenRing else { return nil }
    let settings = simulation.settings.ring
    let spread = ShareSpread(members.map(\.ringShare), weights: members.map(\.weight))
    let weight = members.reduce(0) { $0 + $1.weight }
    let predicted =
      settings.scheme == .ring
      ? ShareSpread.expected(weights: members.map(\.weight), virtualNodes: settings.vnodes) : nil
    return Prediction(
      name: "ring_spread", title: "ring ownership imbalance", unit: .ratio,
      measured: spread.deviation, predicted: predicted,
      formula: "sqrt((n-1) / (n V + 1)), the coefficient of variation of ring ownership, for n "
        + "equally weighted nodes with V virtual nodes each",
      source:
        "a node with V of T random tokens owns a Beta(V, T - V) share of the ring "
        + "(see Lamping and Veach, 2014, table 1)",
      inputs: [
        "\(members.count) nodes, \(weight * settings.vnodes) virtual nodes in total; the largest "
          + "owner has \(NumberFormat.fixed(spread.largest, 2)) times its fair share"
      ],
      assumptions: [
        .init("placement uses a hash ring with random tokens", settings.scheme == .ring),
        .init("no keys are being rebalanced", simulation.movement == nil),
      ],
      caveat:
        "The tokens are one random sample: with n nodes, the imbalance has a relative standard "
        + "error of about 1 / sqrt(2 (n-1)). Ring ownership also differs from request load, "
        + "because some keys are more popular.",
      error: predicted.map { 2 * $0 / (2 * Double(members.count - 1)).squareRoot() })
  }
}
