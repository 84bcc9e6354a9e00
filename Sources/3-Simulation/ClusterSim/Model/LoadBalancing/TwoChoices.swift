/// Draws two servers at random and picks the less loaded one (Mitzenmacher, "The Power of Two
/// Choices in Randomized Load Balancing", IEEE TPDS 12(10), 2001). Both draws may pick the same
/// server, as in the paper's model.
enum TwoChoices: BalancerRule {
  static let meaning = "picks two servers at random and uses the one with fewer requests in flight"

  static func choose(
    _ pool: inout BalancerPool, client: UInt32, _ stream: inout RandomStream
  ) -> Int {
    let first = pool.healthy[stream.below(pool.healthy.count)]
    let second = pool.healthy[stream.below(pool.healthy.count)]
    return pool.inFlight[second] < pool.inFlight[first] ? second : first
  }
}
