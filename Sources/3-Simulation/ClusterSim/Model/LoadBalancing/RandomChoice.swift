/// Picks a server uniformly at random. If arrivals are Poisson, each server's arrivals are Poisson
/// too, so each server is an independent queue.
enum RandomChoice: BalancerRule {
  static let meaning = "any server, chosen at random"

  static func choose(
    _ pool: inout BalancerPool, client: UInt32, _ stream: inout RandomStream
  ) -> Int {
    pool.healthy[stream.below(pool.healthy.count)]
  }
}
