/// Picks each server in turn, regardless of how busy it is.
enum RoundRobin: BalancerRule {
  static let meaning = "each server in turn, regardless of load"

  static func choose(
    _ pool: inout BalancerPool, client: UInt32, _ stream: inout RandomStream
  ) -> Int {
    pool.nextRoundRobin()
  }
}
