import ClusterSim
import Consistency
import Studies
import Testing

/// What the products' sources promise about durability and reads, and what they don't.
@Suite struct ProductGuaranteeTests {
  private static func run(
    _ options: String, _ overrides: [String] = [], _ steps: (String, Double)...
  ) throws -> Simulation {
    var simulation = try ProductFailure.simulation(options, overrides: overrides)
    for (actions, seconds) in steps {
      for action in try ProductFailure.actions(actions) { try simulation.inject(action) }
      simulation.run(until: simulation.now + .seconds(seconds))
    }
    return simulation
  }

  private static func verdict(_ simulation: Simulation) -> Verdict {
    simulation.checker.concluded().verdict(name: simulation.keyName)
  }

  private static let quorum = "--nodes 3 --read quorum --write quorum"
  private static let crashAll = "kill n1,kill n2,kill n3"

  /// The fault comes at 20s, a multiple of the sync interval, as it does in `clustertop risks`.
  @Test(arguments: [
    ("cassandra \(quorum)", false, true), ("scylladb \(quorum)", true, true),
    ("kafka --nodes 3 --min-insync 2", false, true), ("etcd --nodes 3", false, false),
    ("riak \(quorum)", false, true), ("redis --nodes 3", true, true),
  ])
  func unsyncedWrites_areLostByACrashOrAPowerFailure(
    _ product: String, _ byCrash: Bool, _ byPowerFailure: Bool
  ) throws {
    func loses(_ fault: String, _ repair: String) throws -> Bool {
      let after = try Self.run(
        "--kind \(product)", ["workload.read_share=0%"], ("", 15), (fault, 1), (repair, 15))
      #expect(after.metrics.outcomes.recent(.seconds(2)).availability == 1)
      return after.lostAcknowledgedWrites() > 0
    }
    #expect(try loses(Self.crashAll, "restart n1,restart n2,restart n3") == byCrash)
    #expect(try loses("outage here", "heal") == byPowerFailure)
  }

  /// With this interval, no disk syncs in the first 8s, so all writes until then are lost.
  @Test func powerFailure_losesEveryWriteSinceTheLastSync() throws {
    let before = try Self.run(
      "--kind kafka --nodes 3", ["storage.sync_interval=600s", "workload.read_share=0%"], ("", 3))
    let after = try before.fork(applying: [.outage(location: "here")], for: .zero)
    #expect(after.lostAcknowledgedWrites() == before.metrics.outcomes.total.fresh)
  }

  @Test(arguments: ["redis --nodes 1", "mongodb --nodes 3", "kafka --nodes 3"])
  func wipingEveryDisk_losesEveryAcknowledgedWrite_once(_ product: String) throws {
    // Of two writes of a key that are acknowledged out of order, a wipe counts only the newer.
    let before = try Self.run("--kind \(product)", ["workload.read_share=0%", "client.pool=false"])
    let names = before.storageNodes.map { before.host($0).name }
    let wipes = names.map { Action.wipe(host: $0) }
    let wiped = try before.fork(applying: wipes, for: .seconds(1))
    #expect(wiped.lostAcknowledgedWrites() == wiped.metrics.outcomes.total.fresh)
    let again = try wiped.fork(applying: names.map { .restart(host: $0) }, for: .seconds(20))
      .fork(applying: wipes, for: .seconds(1))
    #expect(again.metrics.outcomes.total.fresh > wiped.metrics.outcomes.total.fresh)
    #expect(again.lostAcknowledgedWrites() == again.metrics.outcomes.total.fresh)
  }

  /// n1 still takes itself for the leader, but n3 has everything that n2 acknowledged after it.
  @Test func writesThatADeadFormerPrimaryLacks_areNotLost() throws {
    let after = try Self.run(
      "--kind kafka --nodes 3 --shards n1+n2+n3", [], ("kill n1", 15), ("kill n3,wipe n2", 1))
    #expect(after.lostAcknowledgedWrites() == 0)
  }

  /// Only n2 has the last writes, and nobody has said that n3 should take over without them.
  @Test func wipedPrimaryWithoutFailover_waitsForEveryStandby() throws {
    let waiting = try Self.run(
      "--kind postgresql-plain --nodes 3 --write sync", [], ("kill n3", 3), ("wipe n1,kill n2", 1),
      ("restart n3,restart n1", 10))
    #expect(waiting.failovers.isEmpty && waiting.lostAcknowledgedWrites() == 0)
    let after = try waiting.fork(applying: [.restart(host: "n2")], for: .seconds(10))
    #expect(after.failovers.map(\.to) == [after.hostID(named: "n2")])
  }

  /// The fetch times out after half of the election timeout plus 5s, and its retry after 2s plus 5s.
  @Test(arguments: [("10s", 17.0), ("4s", 14)])
  func mongoDB_waitsForASilentPrimary_butNotForACrashedOne(_ timer: String, _ wait: Double) throws {
    let start = try ProductFailure.simulation(
      "--kind mongodb --nodes 3 --failover-timeout \(timer)",
      overrides: ["workload.read_share=0%", "replication.report_timeout=0s"])
    let silent = try #require(ProductFailure.cost(start, of: "freeze n1").recoveryTime)
    let crashed = try #require(ProductFailure.cost(start, of: "kill n1").recoveryTime)
    #expect(abs(silent.seconds - wait) < 0.5 && crashed.seconds < wait - 5)
  }

  /// n2 is the primary from 11s on, but n3 acknowledges nothing until 17s.
  @Test func mongoDB_blamesTheWaitOnTheSilentPrimary() throws {
    let after = try Self.run(
      "--kind mongodb --nodes 3", ["workload.read_share=0%"], ("freeze n1", 16))
    #expect(Diagnosis(after).mainFailures.contains { $0.kind == .syncReplica && $0.share > 0.3 })
  }

  /// n1 has diverged by a few keys. A full snapshot of 20,000 keys takes 50s.
  @Test(arguments: [true, false])
  func deposedLeader_rejoinsSoon_ifItRewinds(_ rewinds: Bool) throws {
    let after = try Self.run(
      "--kind kafka --nodes 3 --shards n1+n2+n3 --write 1",
      ["workload.keys=20000", "replication.rewind=\(rewinds)"], ("partition peers n1", 12),
      ("heal", 3), ("set workload.read_share 100%", 1))
    #expect(after.lostAcknowledgedWrites() > 0 && after.replicasConverged == rewinds)
  }

  @Test func patroni_detectsADeadStandby_beforeWritesResume() throws {
    let start = try ProductFailure.simulation("--kind postgresql --nodes 3 --write sync")
    let cost = try ProductFailure.cost(start, of: "kill n2")
    #expect(try #require(cost.detectionTime) <= #require(cost.recoveryTime))
  }

  /// The leader is back before its session expires, but without the end of its log.
  @Test func kafka_survivesThePowerFailureOfOneBroker() throws {
    let after = try Self.run(
      "--kind kafka --nodes a=1,b=1,c=1 --min-insync 2", [], ("outage a", 1), ("heal", 20))
    #expect(after.lostAcknowledgedWrites() == 0)
    #expect(after.metrics.outcomes.recent(.seconds(2)).availability == 1)
  }

  @Test(arguments: [("cassandra", false), ("scylladb", false), ("riak", true)])
  func nodesClock_mattersOnlyIfNodesSetTimestamps(_ product: String, _ matters: Bool) throws {
    let after = try Self.run("--kind \(product) \(Self.quorum)", [], ("skew n1 5s", 10))
    #expect((after.lostAcknowledgedWrites() > 0) == matters)
  }

  @Test func riak_keepsOnlyOneSideOfAPartition() throws {
    let after = try Self.run(
      "--kind riak --nodes a=3,b=3", [], ("partition data-center a", 80), ("heal", 15))
    #expect(after.overwrittenWrites > 0 && after.keysWithSiblings() == 0)
  }

  @Test(arguments: [("one", false), ("all", true)])
  func cassandra_repairsOnlyWhatAReadCompares(_ level: String, _ repairs: Bool) throws {
    let after = try Self.run(
      "--kind cassandra --nodes 3 --read \(level)", ["storage.hints=false", "workload.keys=5"],
      ("kill n3", 5), ("set workload.read_share 100%", 1), ("restart n3", 15))
    #expect(after.replicasConverged == repairs)
  }

  @Test(arguments: [true, false])
  func cassandraQuorumReads_areMonotonic_byBlockingReadRepair(_ isBlocking: Bool) throws {
    let after = try Self.run(
      "--kind cassandra \(Self.quorum)",
      [
        "workload.rate=1500", "workload.keys=1", "host.workers=200",
        "host.write_service=exponential 2ms", "storage.blocking_read_repair=\(isBlocking)",
      ])
    #expect(Self.verdict(after).monotonicReads == (isBlocking ? .yes : .no))
  }

  @Test(arguments: [false, true])
  func cassandrasDriver_retriesAnUncertainWriteOnlyIfIdempotent(_ isIdempotent: Bool) throws {
    let after = try Self.run(
      "--kind cassandra \(Self.quorum)",
      ["workload.read_share=0%", "storage.timeout=200ms", "client.idempotent=\(isIdempotent)"],
      ("gray n2,gray n3", 2))
    #expect((after.metrics.outcomes.total.retries > 0) == isIdempotent)
  }

  @Test func couchDB_servesWithOneOfThreeNodes() throws {
    let after = try Self.run("--kind couchdb --nodes 3", [], ("kill n1,kill n2", 10))
    #expect(after.metrics.outcomes.recent(.seconds(4)).availability == 1)
  }

  @Test func kafkaConsumers_neverSeeAWriteThatAFailoverLoses() throws {
    func monotonicReads(_ highWatermark: Bool) throws -> Bool {
      let after = try Self.run(
        "--kind kafka --nodes 3 --shards 1 --write 1",
        [
          "workload.keys=20", "replication.high_watermark=\(highWatermark)",
          "client.discovery=monitor",
        ],
        ("partition peers n1", 12)
      )
      return Self.verdict(after).monotonicReads == .yes
    }
    #expect(try monotonicReads(true) && !monotonicReads(false))
  }

  @Test func kafkaBelowMinInSync_acknowledgesWritesThatNobodyCanRead() throws {
    let recent = try Self.run(
      "--kind kafka --nodes 3 --write 1 --min-insync 2", ["workload.keys=3"],
      ("kill n2,kill n3", 20)
    ).metrics.outcomes.recent(.seconds(3))
    #expect(recent.availability == 1 && recent.stale == recent.reads)
  }

  @Test func kafka_electsTheFirstInSyncReplica_notTheMostAdvanced() throws {
    let after = try Self.run(
      "--kind kafka --nodes 3 --shards n1+n2+n3 --write 1", [], ("delay n2 1s", 5),
      ("heal,partition peers n1", 12))
    #expect(after.leaders.last == after.hostID(named: "n2"))
    #expect(after.metrics.outcomes.recent(.seconds(1)).availability == 1)
  }

  /// The follower reaches the controllers but not its leader, so only its lag removes it.
  @Test func kafka_dropsALaggingFollowerAfter30To45Seconds() throws {
    let start = try ProductFailure.simulation("--kind kafka --nodes 2 --shards n1+n2")
    let pause = try #require(ProductFailure.cost(start, of: "gray n2").recoveryTime)
    #expect((35...40).contains(pause.seconds))
  }

  @Test(arguments: ["etcd", "consul", "cockroachdb --shards 1"])
  func returningFollower_leavesTheLeaderInPlace(_ product: String) throws {
    let after = try Self.run(
      "--kind \(product) --nodes 3", [], ("partition isolate n3", 25), ("heal", 15))
    #expect(after.leaderships.count == 1)
  }
}
