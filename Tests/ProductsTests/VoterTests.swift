import ClusterSim
import Studies
import Testing

/// Failover voters know only what their heartbeats tell them.
@Suite struct VoterTests {
  /// The products that have voters, each with its documented timeout in seconds.
  private static let products: [(options: String, timeout: ClosedRange<Double>)] = [
    ("--kind redis --nodes 3", 30...31), ("--kind postgresql --nodes 2", 20...30),
    ("--kind mongodb --nodes 3", 10...11.5), ("--kind kafka --nodes 3 --shards 1", 7...9),
    ("--kind redis-cluster --nodes 6", 15...22.5),
  ]

  @Test(
    arguments: products,
    ["kill n1", "freeze n1", "lossy n1 100%", "delay n1 60s", "partition peers n1"])
  func silentPrimary_isReplacedAfterTheTimeout(
    _ product: (options: String, timeout: ClosedRange<Double>), _ fault: String
  ) throws {
    let start = try ProductFailure.simulation(product.options)
    let after = try start.fork(
      applying: ProductFailure.actions(fault), for: .seconds(product.timeout.upperBound + 2))
    #expect(
      product.timeout.contains(try #require(after.outcome(since: start).detectionTime).seconds))
    #expect(after.leaderships.count == start.leaderships.count + 1)
  }

  @Test(arguments: products.map(\.options), ["lossy n1 20%", "delay n1 1s", "gray n1"])
  func primaryThatStillAnswers_staysThePrimary(_ options: String, _ fault: String) throws {
    let start = try ProductFailure.simulation(options)
    let after = try start.fork(applying: ProductFailure.actions(fault), for: .seconds(40))
    #expect(after.outcome(since: start).detectionTime == nil)
    #expect(after.leaderships == start.leaderships)
  }

  @Test func timeoutShorterThanTheHeartbeatInterval_causesNoFailover() throws {
    let simulation = try ProductFailure.simulation(
      "--kind redis --nodes 3", overrides: ["replication.lease=100ms"])
    #expect(simulation.leaderships.count == 1)
  }

  @Test(arguments: [
    ("--kind kafka --nodes 3", "kill v1,kill v2,kill n1"), ("--kind mysql --nodes 2", "kill n1"),
    ("--kind mongodb --nodes 3", "kill n1,kill n2"),
  ])
  func withoutAMajorityOfVoters_nothingIsDetected(_ options: String, _ faults: String) throws {
    let cost = try ProductFailure.cost(ProductFailure.simulation(options), of: faults)
    #expect(cost.isWatched && cost.detectionTime == nil)
  }

  @Test func raftAndGossip_detectByTheirOwnTimers() throws {
    let etcd = try ProductFailure.simulation("--kind etcd --nodes 3")
    let election = try #require(ProductFailure.cost(etcd, of: "kill n1").detectionTime)
    #expect((0.9...2).contains(election.seconds))
    #expect(try !ProductFailure.cost(etcd, of: "kill n2").isWatched)
    for product in ["cassandra", "scylladb"] {
      let ring = try ProductFailure.simulation("--kind \(product) --nodes 3")
      let time = try #require(ProductFailure.cost(ring, of: "kill n1").detectionTime)
      #expect((18...25).contains(time.seconds), "\(product)")
    }
  }

  @Test func clients_neverReturnToADeposedLeader() throws {
    let after = try ProductFailure.simulation("--kind kafka --nodes 3 --shards n1+n2+n3")
      .fork(applying: [.partition(.peers(node: "n1"))], for: .seconds(15))
      .fork(applying: [.kill(host: "n2")], for: .seconds(12))
    #expect(after.leaders.last == after.hostID(named: "n3"))
    #expect(after.metrics.outcomes.total.stale == 0)
  }

  @Test func longerTimeouts_doNotBringBackAReplacedPrimary() throws {
    let longer = "set replication.lease 300s,set replication.step_down 200s"
    let after = try ProductFailure.simulation(
      "--kind postgresql --nodes a=1,b=2 --write sync", overrides: ["replication.voters=0"]
    )
    .fork(applying: ProductFailure.actions("partition data-center a"), for: .seconds(35))
    .fork(applying: ProductFailure.actions(longer), for: .seconds(30))
    #expect(after.leaderships.count == 2)
    #expect(after.metrics.total.stale == 0)
  }

  @Test func primaryThatStepsDownLate_isNotMistakenForLostWrites() throws {
    let after = try ProductFailure.simulation(
      "--kind postgresql --nodes a=1,b=2 --write sync",
      overrides: ["replication.voters=0", "replication.lease=2s", "client.discovery=monitor"]
    ).fork(applying: ProductFailure.actions("partition data-center a"), for: .seconds(12))
    #expect(after.metrics.total.stale > 0 && after.lostWrites.count == 0)
    #expect(after.metrics.outcomes.totalCauses.allSatisfy { $0.cause.kind != .lostWrite })
  }

  /// At 8 writes a second, the old leader acknowledges about 64 in the 8s before it is replaced.
  @Test func leaderCutOffFromItsPeers_losesWhatItAcknowledgesAlone() throws {
    func lost(acks: String, _ fault: String) throws -> Int {
      let start = try ProductFailure.simulation("--kind kafka --nodes 3 --shards 1 --write \(acks)")
      return try ProductFailure.cost(start, of: fault).loss.writes
    }
    #expect((40...100).contains(try lost(acks: "1", "partition peers n1")))
    #expect(try lost(acks: "1", "partition isolate n1") < 5)
    #expect(try lost(acks: "all", "partition peers n1") == 0)
  }
}
