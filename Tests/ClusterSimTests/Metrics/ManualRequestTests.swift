import Testing

@testable import ClusterSim

/// The user's own reads and writes report their result in the log.
@Suite struct ManualRequestTests {
  /// n1 to n3 are in the east, and n4 and n5 in the west, with N=5 R=1 W=1.
  private static func cluster() throws -> Simulation {
    var sim = try Clusters.two(
      east: 3, west: 2,
      [
        ("cache.enabled", "false"), ("workload.rate", "0"), ("storage.n", "5"),
        ("storage.r", "1"), ("storage.w", "1"),
      ])
    sim.run(seconds: 1)
    return sim
  }

  private static func ask(_ action: Action, _ sim: inout Simulation) throws -> String {
    try sim.inject(action)
    let number = try #require(sim.latestUserOperation)
    #expect(sim.resultText(to: number) == nil)
    sim.run(seconds: 3)
    return try #require(sim.resultText(to: number))
  }

  @Test func read_acrossAPartition_isStale_andSaysSo() throws {
    var sim = try Self.cluster()
    let first = try Self.ask(.write(key: "user:1", via: "n1"), &sim)
    #expect(first.hasPrefix("wrote user:1 = 1. n1 acknowledged it in "))
    let answer1 = try Self.ask(.read(key: "user:1", via: "n4"), &sim)
    #expect(answer1.hasPrefix("user:1 = 1, written 3s ago. n4 responded in "))
    try sim.inject(.partition(.dataCenter(location: "west")))
    _ = try Self.ask(.write(key: "user:1", via: "n1"), &sim)
    // The west still has the first value, which is 9s old and was overwritten 3s ago.
    let west = try Self.ask(.read(key: "user:1", via: "n4"), &sim)
    #expect(west.hasPrefix("user:1 = 1, stale: written 9s ago, replaced 3s ago. n4 responded in "))
    let answer2 = try Self.ask(.read(key: "user:1", via: "n2"), &sim)
    #expect(answer2.hasPrefix("user:1 = 2, written 6s ago. n2 responded in "))
    // Send the read as a client in the west would.
    let answer3 = try Self.ask(.read(key: "user:1", via: "west"), &sim)
    #expect(answer3.hasPrefix("user:1 = 1, stale: "))
  }

  @Test func request_thatFails_saysWhy() throws {
    var sim = try Self.cluster()
    let answer4 = try Self.ask(.read(key: "user:9", via: nil), &sim)
    #expect(answer4.hasPrefix("user:9 has no value yet. "))
    try sim.inject(.set(path: "storage.w", value: "4"))
    try sim.inject(.partition(.dataCenter(location: "west")))
    sim.run(seconds: 9)
    let answer5 = try Self.ask(.write(key: "user:9", via: "n4"), &sim)
    #expect(answer5.hasPrefix("user:9 = 1: rejected; too few replicas are reachable ("))
  }
}
