import Testing

@testable import ClusterSim

/// Tests the record of client outcomes that the dashboard shows.
@Suite struct OutcomeTests {
  private static func cluster(_ change: (inout Settings) -> Void = { _ in }) throws -> Simulation {
    var settings = Settings()
    change(&settings)
    return try Simulation(
      ClusterConfiguration(
        name: "test", seed: 1,
        locations: [.init(name: "east", weight: 5), .init(name: "west", weight: 3)],
        nodes: (1...8).map { .init(name: "n\($0)", location: $0 <= 5 ? "east" : "west") },
        settings: settings))
  }

  /// Cache races don't count as stale reads, so a healthy cluster has none.
  @Test func healthyCluster_hasNoStaleReads_andSlicesAddUpToTheTotals() throws {
    var cluster = try Self.cluster()
    cluster.run(until: .zero + .seconds(30))
    let record = cluster.metrics.outcomes
    #expect(cluster.metrics.total.stale > 0, "without races the test says nothing")
    #expect(record.total.stale == cluster.metrics.total.stale)
    #expect(record.total.staleBeyondGrace == 0 && record.total.failed == 0)
    #expect(record.total.total == cluster.metrics.operations)
    #expect(record.outcomes(in: 0..<(record.current + 1)) == record.total)
    for location in 0...1 {
      #expect(
        record.outcomes(in: 0..<(record.current + 1), of: location) == record.totals[location])
    }
  }

  /// The first band ends at half a millisecond, and each further one at twice the previous.
  @Test func latencies_areCountedInBandsThatDouble() {
    var record = OutcomeRecord(locations: 1)
    let times: [(Double, Int)] = [
      (0.1, 0), (0.49, 0), (0.51, 1), (0.99, 1), (1.01, 2), (3.9, 3), (100, 8), (101, 8), (253, 9),
      (259, 10), (5000, 10),
    ]
    for (milliseconds, band) in times {
      let before = record.latencyBands(in: 0..<64)
      let latency = Int64(milliseconds * 1e6)
      record.succeeded(0, isRead: true, latency: latency, at: 6_000_000_000)
      let after = record.latencyBands(in: 0..<64)
      #expect(after[band] == before[band] + 1, "\(milliseconds) ms")
    }
    #expect(record.total.slow == 4 && record.latencyBands(in: 0..<64).reduce(0, +) == times.count)
  }

  /// After more than 64s the oldest slices are gone, and the others are unchanged.
  @Test func slices_longAgo_areForgottenAndNotMixed() throws {
    var cluster = try Self.cluster { $0.workload.rate = 100 }
    cluster.run(until: .zero + .seconds(50))
    let before = cluster.metrics.outcomes.outcomes(in: 200..<400)
    cluster.run(until: .zero + .seconds(80))
    let record = cluster.metrics.outcomes
    #expect(record.outcomes(in: 200..<400) == before)
    #expect(record.outcomes(in: 0..<100).total == 0)
    #expect(record.recent(.seconds(10)).total > 900)
  }

  /// A partition causes failures with quorums, and stale reads with R=1 W=1. Each action records
  /// its own outcomes.
  @Test func actions_eachRecordTheirOwnOutcomes() throws {
    var cluster = try Self.cluster()
    cluster.run(until: .zero + .seconds(10))
    try cluster.inject(.partition(.dataCenter(location: "east")))
    cluster.run(until: .zero + .seconds(25))
    for path in ["storage.r", "storage.w"] { try cluster.inject(.set(path: path, value: "1")) }
    cluster.run(until: .zero + .seconds(40))
    #expect(cluster.pastActions.count == 3)
    let (partitioned, one) = (cluster.outcomes(of: 0), cluster.outcomes(of: 2))
    #expect(
      partitioned.failed > 3000 && partitioned.failed > partitioned.stale * 10, "\(partitioned)")
    #expect(one.stale > 1000 && one.stale > one.failed, "\(one)")
    let access = [0, 1].map { location in cluster.keyAccess(location: location) }
    #expect(access.allSatisfy { $0.count { $0 == .stale } > 500 })
    try cluster.inject(.heal(fault: nil))
    #expect(cluster.keyAccess(location: 1).allSatisfy { $0 == .fresh })
  }

  /// No heartbeats cross a partition while it lasts; before it, and within each side, all arrive.
  @Test func heartbeats_duringAPartition_stopBetweenTheSides() throws {
    var cluster = try Self.cluster()
    cluster.run(until: .zero + .seconds(12))
    let (n1, n2, n8) = (cluster.storageNodes[0], cluster.storageNodes[1], cluster.storageNodes[7])
    #expect((0..<11).allSatisfy { cluster.heartbeats.received(n1, n8, ago: $0) == true })
    try cluster.inject(.partition(.dataCenter(location: "east")))
    cluster.run(until: .zero + .seconds(20))
    #expect((0..<6).allSatisfy { cluster.heartbeats.received(n1, n8, ago: $0) == false })
    #expect((0..<20).allSatisfy { cluster.heartbeats.received(n1, n2, ago: $0) == true })
    #expect(cluster.heartbeats.received(n1, n8, ago: 9) == true)
  }
}
