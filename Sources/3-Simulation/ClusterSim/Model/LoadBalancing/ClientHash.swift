/// Pins each client to one server by rendezvous hashing (Thaler and Ravishankar 1998). Each client
/// gets the healthy server with the highest hash score for that client. When a server is marked
/// unhealthy, only that server's clients move.
enum ClientHash: BalancerRule {
  static let meaning = "a client always uses the same server, unless that server is down"

  static func choose(
    _ pool: inout BalancerPool, client: UInt32, _ stream: inout RandomStream
  ) -> Int {
    var best = pool.healthy[0]
    var highest: UInt64 = 0
    for index in pool.healthy {
      var mixer = SplitMix64(seed: UInt64(client) << 32 | UInt64(index))
      let score = mixer.next()
      if score > highest {
        highest = score
        best = index
      }
    }
    return best
  }
}
