import Consistency
import Testing

@testable import ClusterSim

@Suite struct StallTests {
  /// Freezes one of three nodes at 1s. Every request needs all three, and can wait for 4s.
  private static func frozen() throws -> Simulation {
    var cluster = try Clusters.two(
      east: 2, west: 1,
      [
        ("cache.enabled", "false"), ("storage.r", "3"), ("storage.w", "3"),
        ("workload.rate", "100"),
        ("client.timeout", "4s"), ("storage.timeout", "4s"), ("host.coordinators", "5000"),
        ("membership.suspect_after", "20s"), ("membership.dead_after", "30s"),
      ])
    cluster.recordHistory(limit: 10_000, includeTraces: false)
    cluster.run(seconds: 1)
    try cluster.inject(.freeze(host: "n3"))
    return cluster
  }

  @Test func count_matchesTheHistory_atAnyMoment() throws {
    var cluster = try Self.frozen()
    var open: [Int64: Int64] = [:]
    var most = 0
    for _ in 0..<25 {
      cluster.run(seconds: 0.237)
      for record in cluster.drainHistory() {
        open[record.process] = record.kind == .invoke ? record.time : nil
      }
      let expected = open.values.count { cluster.now.nanoseconds - $0 >= 1_000_000_000 }
      #expect(cluster.metrics.total.stalled == expected)
      #expect(cluster.metrics.outcomes.total.stalled == expected)
      most = max(most, expected)
    }
    #expect(most > 250)
  }

  @Test(arguments: [true, false]) func request_countsOnce_byItsPresentState(thaws: Bool) throws {
    var cluster = try Self.frozen()
    cluster.run(seconds: 3)
    // These are the requests that began in the second after the freeze.
    let slices = 8..<16
    let before = cluster.metrics.outcomes.outcomes(in: slices)
    #expect(before.stalled > 70 && before.total == cluster.metrics.outcomes.begun(in: slices))
    let causes = cluster.metrics.outcomes.causes(in: slices)
    #expect(causes.reduce(0) { $0 + $1.count } == before.stalled)
    #expect(causes.allSatisfy { $0.cause.traits.contains(.stalled) && $0.cause.fault == 1 })
    if thaws { try cluster.inject(.thaw(host: "n3")) }
    cluster.run(seconds: 3)
    let record = cluster.metrics.outcomes
    let after = record.outcomes(in: slices)
    #expect(after.total == before.total && after.stalled == 0)
    #expect((thaws ? after.late : after.failed) == before.stalled)
    #expect(record.causes(in: slices).allSatisfy { !$0.cause.traits.contains(.stalled) })
    #expect(record.finished(in: slices).finished == 0)
    #expect(after[.write].late == (thaws ? before.stalledWrites : 0))
  }

  @Test func slices_holdTheRequestsThatBeganInThem_asInTheHistory() throws {
    var cluster = try Self.frozen()
    cluster.run(seconds: 2.5)
    try cluster.inject(.thaw(host: "n3"))
    cluster.run(seconds: 2)
    var began: [Int64: Int64] = [:]
    var successes = Array(repeating: 0, count: cluster.metrics.outcomes.current + 1)
    for record in cluster.drainHistory() {
      if record.kind == .invoke { began[record.process] = record.time }
      if record.kind == .ok { successes[Int(began[record.process]! / 125_000_000)] += 1 }
    }
    #expect(successes[8..<28].allSatisfy { $0 > 0 })
    #expect(
      successes.indices.map { cluster.metrics.outcomes.outcomes(in: $0..<$0 + 1).succeeded }
        == successes)
  }

  @Test func settled_lagsOnlyWhileRequestsHang() throws {
    var cluster = try Self.frozen()
    #expect(cluster.metrics.outcomes.settled == 8)
    cluster.run(seconds: 2.5)
    #expect(cluster.metrics.outcomes.settled == 16)
    try cluster.inject(.thaw(host: "n3"))
    cluster.run(seconds: 1.5)
    #expect(cluster.metrics.outcomes.settled == 40)
  }

  @Test func record_doesNotDependOnHowTheRunIsDivided() throws {
    var whole = try Self.frozen()
    var pieces = whole
    whole.run(until: .second(6))
    while pieces.now < whole.now {
      pieces.run(until: min(whole.now, pieces.now + .milliseconds(70)))
    }
    #expect(pieces.stateHash == whole.stateHash)
    #expect(pieces.loss == whole.loss)
    #expect(pieces.metrics.outcomes.totalCauses == whole.metrics.outcomes.totalCauses)
  }
}
