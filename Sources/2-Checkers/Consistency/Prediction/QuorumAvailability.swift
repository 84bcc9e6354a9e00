/// The probability that enough of a key's replicas are running to form a quorum.
public enum QuorumAvailability {
  /// The probability that at least `needed` of `n` replicas are up, if each is up independently
  /// with probability `up`.
  public static func binomial(_ needed: Int, of n: Int, up: Double) -> Double {
    QuorumLatency.atLeast(needed, of: n, up)
  }

  /// The probability that at least `needed` of `n` replicas are up, if the replicas are chosen at
  /// random from `nodes` nodes and exactly `up` nodes are running.
  public static func hypergeometric(_ needed: Int, of n: Int, up: Int, among nodes: Int) -> Double {
    let down = nodes - up
    return (0...n).reduce(0) { sum, found in
      guard found >= needed, found <= up, n - found <= down else { return sum }
      return sum + choose(up, found) * choose(down, n - found) / choose(nodes, n)
    }
  }

  private static func choose(_ n: Int, _ k: Int) -> Double {
    (0..<k).reduce(1) { $0 * Double(n - $1) / Double($1 + 1) }
  }
}
