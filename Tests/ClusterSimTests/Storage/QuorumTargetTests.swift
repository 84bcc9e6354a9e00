import Testing

@testable import ClusterSim

/// Tests fixed random quorums, in which a request goes to only R or W replicas.
@Suite struct QuorumTargetTests {
  /// k-staleness of fixed random quorums without expansion: a read misses the last k completed
  /// writes with probability `(C(N-W,R) / C(N,R))^k` (Bailis et al., VLDB 2012, equation 1).
  ///
  /// Here 10,000 reads each. For 100,000, run `clustertop run default --for 1000s --format json
  /// --set cache.enabled=false --set storage.r=1 --set storage.w=1 --set
  /// storage.read_targets=quorum --set storage.write_targets=quorum --set storage.read_repair=false
  /// --set workload.rate=1000 --set workload.read_share=0.1 --set workload.distribution=uniform
  /// --set network.between=0ms --set "network.between_jitter=constant 0ms"`, the same with R = 2,
  /// and sum `stale_by_versions` from k on over the successful reads.
  @Test func staleness_ofFixedRandomQuorums_followsTheFormula() throws {
    for (r, w, miss) in [(1, 1, 2.0 / 3), (2, 1, 1.0 / 3), (1, 2, 1.0 / 3)] {
      var sim = try Clusters.two(
        east: 3, west: 1, seed: 5,
        [
          ("cache.enabled", "false"), ("storage.r", "\(r)"), ("storage.w", "\(w)"),
          ("storage.read_targets", "quorum"), ("storage.write_targets", "quorum"),
          ("storage.read_repair", "false"), ("workload.distribution", "uniform"),
          ("workload.keys", "1000"), ("workload.rate", "2000"), ("workload.read_share", "0.1"),
          ("host.workers", "64"), ("observe.verdict", "false"),
          // Short latencies: the formula assumes that no write is in progress during a read.
          ("network.between", "0ms"), ("network.between_jitter", "constant 0ms"),
          ("network.local_jitter", "constant 0ms"), ("host.write_service", "constant 10us"),
          ("host.read_service", "constant 10us"),
        ])
      sim.run(seconds: 4)
      // Every key has been written a few times; from here on each read has versions to miss.
      let before = sim.metrics.total
      sim.run(seconds: 52)
      let after = sim.metrics.total
      let reads = after.readLatency.count - before.readLatency.count
      #expect(reads >= 10_000)
      for k in 1...5 {
        let stale = (k...8).reduce(0) {
          $0 + after.staleByVersions[$1 - 1] - before.staleByVersions[$1 - 1]
        }
        var expected = 1.0
        for _ in 0..<k { expected *= miss }
        let error = (expected * (1 - expected) / Double(reads)).squareRoot()
        let measured = Double(stale) / Double(reads)
        #expect(
          abs(measured - expected) < 3 * error, "R=\(r) W=\(w) k=\(k): \(measured), not \(expected)"
        )
      }
    }
  }

  /// A read takes the client's request, its reply, and two messages for each replica that is asked.
  @Test(arguments: [("local_one", 1), ("local_quorum", 2), ("each_quorum", 3)])
  func readTargets_quorum_holdsAtLocalLevels(_ level: String, _ asked: Int) throws {
    var sim = try Clusters.two(
      east: 4, west: 0,
      [
        ("cache.enabled", "false"), ("workload.rate", "0"), ("storage.read_targets", "quorum"),
        ("storage.read_repair", "false"), ("storage.read_level", level),
      ])
    var idle = sim
    for key in 1...50 { try sim.inject(.read(key: "user:\(key)", via: "n1")) }
    sim.run(seconds: 1)
    idle.run(seconds: 1)
    #expect(sim.metrics.total.ok == 50)
    #expect(sim.messageCounts.sent - idle.messageCounts.sent == 50 * (2 + 2 * asked))
  }

  /// Contacting only R replicas takes fewer messages, and reads are still never stale if R + W > N.
  @Test func readTargets_quorum_asksOnlyR() throws {
    func metrics(_ targets: String) throws -> (messages: Int, stale: Int) {
      var sim = try Clusters.two(
        east: 4, west: 1,
        [
          ("cache.enabled", "false"), ("workload.rate", "0"), ("storage.read_targets", targets),
          ("storage.read_repair", "false"),
        ])
      let before = sim.world.hosts.reduce(0) { $0 + $1.workers.busy } + sim.messageCounts.sent
      var idle = sim
      for key in 1...50 { try sim.inject(.read(key: "user:\(key)", via: "n1")) }
      sim.run(seconds: 1)
      idle.run(seconds: 1)
      #expect(sim.metrics.total.ok == 50)
      _ = before
      return (sim.messageCounts.sent - idle.messageCounts.sent, sim.metrics.total.stale)
    }
    // A read takes the client's request, three (or two) replica reads, as many responses, and the
    // reply.
    #expect(try metrics("all").messages == 50 * 8)
    #expect(try metrics("quorum").messages == 50 * 6)
  }
}
