/// Picks the server with the fewest requests in flight. Ties are broken round-robin, so that an
/// idle tier does not send everything to its first server.
enum LeastConnections: BalancerRule {
  static let meaning = "the server with the fewest requests in flight; round-robin on a tie"

  static func choose(
    _ pool: inout BalancerPool, client: UInt32, _ stream: inout RandomStream
  ) -> Int {
    let minInFlight = pool.healthy.reduce(Int.max) { min($0, pool.inFlight[$1]) }
    let tied = pool.healthy.filter { pool.inFlight[$0] == minInFlight }
    let last = pool.last
    pool.last = tied.first { $0 > last } ?? tied[0]
    return pool.last
  }
}
