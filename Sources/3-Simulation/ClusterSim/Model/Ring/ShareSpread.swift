/// Measures how unevenly the keys are spread over the nodes, after adjusting for the nodes'
/// weights.
public struct ShareSpread: Equatable, Sendable {
  /// The standard deviation of the nodes' ratios of actual share to target share. 0 means perfectly
  /// even.
  public let deviation: Double
  /// The largest value of (actual share / target share) among the nodes.
  public let largest: Double

  /// - Parameters:
  ///   - amounts: each node's actual share, in any unit. They must not all be zero.
  ///   - weights: each node's target share, in any unit.
  public init(_ amounts: [Double], weights: [Int]) {
    let total = amounts.reduce(0, +)
    let weight = Double(weights.reduce(0, +))
    let ratios = zip(amounts, weights).map { $0 / total * weight / Double($1) }
    let squares = ratios.reduce(0) { $0 + ($1 - 1) * ($1 - 1) }
    deviation = (squares / Double(ratios.count)).squareRoot()
    largest = ratios.max() ?? 1
  }
}

extension ShareSpread {
  /// Returns the expected `deviation` of the nodes' shares if tokens are placed at random. Each
  /// node has `virtualNodes` tokens per unit of weight.
  ///
  /// If a node has v of the T tokens, its share follows Beta(v, T - v). For n equal nodes with V
  /// tokens each, the result is `sqrt((n - 1) / (n V + 1))`.
  public static func expected(weights: [Int], virtualNodes: Int) -> Double {
    let weight = Double(weights.reduce(0, +))
    let tokens = weight * Double(virtualNodes)
    let sum = weights.reduce(0.0) { sum, own in
      let part = Double(own) / weight
      return sum + (1 - part) / part / (tokens + 1)
    }
    return (sum / Double(weights.count)).squareRoot()
  }
}

extension Placement {
  /// Returns the `ShareSpread.deviation` that this placement is expected to have by chance alone.
  ///
  /// The share of a node with v of T random tokens follows Beta(v, T - v). Its variance is
  /// `p (1 - p) / (T + 1)`, where p = v / T. For n equal nodes with V tokens each, the relative
  /// deviation is `sqrt((n - 1) / (n V + 1))`. Hashing a finite number of keys adds a binomial
  /// variance.
  ///
  /// - Parameters:
  ///   - virtualNodes: tokens per unit of weight on the ring.
  ///   - keys: how many keys are counted; nil if the shares themselves are compared.
  public func expectedDeviation(virtualNodes: Int, keys: Int?) -> Double? {
    let weight = Double(nodes.reduce(0) { $0 + $1.weight })
    let tokens: Double?
    switch scheme {
    case .ring: tokens = weight * Double(virtualNodes)
    case .ketama: tokens = Double((table as? KetamaPlacement)?.pointCount ?? 0)
    case .modulo, .jump, .rendezvous, .maglev: tokens = nil
    case .range where hash != nil: tokens = nil
    // Range placement splits the actual keys among the nodes instead of hashing them, so there is
    // no random deviation.
    case .range: return 0
    }
    var sum = 0.0
    for node in nodes {
      let part = Double(node.weight) / weight
      let odds = (1 - part) / part
      if let tokens { sum += odds / (tokens + 1) }
      if let keys { sum += odds / Double(keys) * (tokens.map { $0 / ($0 + 1) } ?? 1) }
    }
    return (sum / Double(nodes.count)).squareRoot()
  }
}
