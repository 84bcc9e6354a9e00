import Consistency
import Testing

@testable import ClusterSim

/// The primary-replica engine in the whole cluster: clients, network, faults, losses, verdicts.
struct FailoverTests {
  /// Three servers of one group in the west, n1 the primary; the clients and their coordinators are
  /// in the east, so that a killed primary takes no coordinator with it.
  private func cluster(
    _ seed: UInt64 = 1, _ more: [(String, String)] = []
  ) throws -> Simulation {
    var settings = Settings()
    let common = [
      ("storage.engine", "primary-replica"), ("storage.n", "3"), ("storage.shards", "1"),
      ("cache.enabled", "false"), ("workload.keys", "50"), ("workload.rate", "400"),
      ("workload.read_share", "0.5"), ("membership.suspect_after", "500ms"),
      ("membership.dead_after", "500ms"),
    ]
    for (path, value) in common + more { try settings.set(path, to: value) }
    let nodes = (1...5).map {
      ClusterConfiguration.Node(name: "n\($0)", location: $0 <= 3 ? "west" : "east")
    }
    return try Simulation(
      ClusterConfiguration(
        name: "test", seed: seed,
        locations: [.init(name: "east"), .init(name: "west", weight: 0)], nodes: nodes,
        settings: settings))
  }

  @Test func noFault_hasNoFailover_andNoStaleReads() throws {
    for mode in ["async", "semi-sync", "sync"] {
      var simulation = try cluster(1, [("replication.mode", mode)])
      simulation.run(seconds: 3)
      let metrics = simulation.replicationMetrics!
      #expect(metrics.led == 1 && metrics.promotions == 0 && metrics.split == 0)
      #expect(simulation.metrics.total.availability == 1)
      #expect(simulation.metrics.total.stale == 0)
      #expect(simulation.lostAcknowledgedWrites() == 0)
      #expect(simulation.messagesAddUp)
    }
  }

  /// Detection, promotion and redirect add up to the downtime.
  @Test func killedPrimary_failsOver_andReportsEachPhase() throws {
    var simulation = try cluster()
    simulation.run(seconds: 2)
    try simulation.inject(.kill(host: "n1"))
    simulation.run(seconds: 4)
    let failover = try #require(simulation.failovers.first)
    #expect(simulation.failovers.count == 1)
    #expect(simulation.host(failover.from).name == "n1")
    // The primary is suspected after 0.5s and believed dead after another 0.5s, in gossip rounds of
    // 0.25s.
    #expect((0.9...2).contains(failover.detection!.seconds))
    #expect((0...0.3).contains(failover.promotion!.seconds))
    #expect((0.5...0.7).contains(failover.redirect!.seconds))
    #expect(simulation.metrics.recentTotal.availability.latest == 1)
    try simulation.inject(.restart(host: "n1"))
    simulation.run(seconds: 2)
    let servers = simulation.replicaGroups[0]
    #expect(servers.allSatisfy { !$0.isDivergent && $0.lagEntries < 30 })
    #expect(servers.count(where: \.isServing) == 1)
    #expect(simulation.messagesAddUp)
  }

  /// The acknowledged writes lost at a failover are those in flight, on average rate x lag
  /// (Little). Every entry is shipped exactly `ship_delay` after it was written, and every write is
  /// acknowledged by a coordinator that survives, so the number lost is Poisson with mean rate x
  /// delay. 60 failovers with a mean of 60 give a standard error of 1.7%.
  ///
  ///     clustertop sweep failover-async --seeds 1-60
  @Test func async_loses_rateTimesLag() throws {
    let delay = 0.15
    var lost = 0
    var writes = 0.0
    let runs = 60
    for seed in 1...runs {
      var simulation = try cluster(
        UInt64(seed),
        [
          ("replication.ship_delay", "150ms"), ("replication.failover", "manual"),
          ("workload.read_share", "0"), ("observe.verdict", "false"),
          ("replication.fencing", "false"),
        ])
      simulation.run(seconds: 0.5)
      try simulation.inject(.kill(host: "n1"))
      // Entries in flight arrive, and acknowledgments are recorded.
      simulation.run(seconds: 0.1)
      writes += 400 * delay
      try simulation.inject(.promote(node: "n2", group: nil))
      simulation.run(seconds: 0.3)
      #expect(simulation.replicationMetrics!.promotions == 1)
      lost += simulation.lostAcknowledgedWrites()
    }
    let ratio = Double(lost) / writes
    #expect(abs(ratio - 1) < 0.05, "\(lost) lost, \(writes) expected")
  }

  private func semiSyncWithDeadReplicas() throws -> Simulation {
    var simulation = try cluster(
      1,
      [
        ("replication.mode", "semi-sync"), ("replication.semi_sync_timeout", "300ms"),
        ("replication.fencing", "false"), ("replication.failover", "manual"),
      ])
    simulation.run(seconds: 1)
    try simulation.inject(.kill(host: "n2"))
    try simulation.inject(.kill(host: "n3"))
    return simulation
  }

  /// The new replica can't acknowledge writes before the change of members is complete.
  @Test func semiSync_staysAsync_whileOnlyAJoiningReplicaRuns() throws {
    var simulation = try semiSyncWithDeadReplicas()
    simulation.run(seconds: 2)
    try simulation.inject(.decommission(node: "n1"))
    simulation.run(seconds: 10)
    #expect(simulation.replicationMetrics!.fallbacks == 1)
  }

  /// Sync and semi-sync (after-sync) lose nothing, unless semi-sync has given up waiting.
  @Test func semiSyncAndSync_loseNothing_untilSemiSyncFallsBack() throws {
    for mode in ["semi-sync", "sync"] {
      for seed in 1...4 {
        var simulation = try cluster(UInt64(seed), [("replication.mode", mode)])
        simulation.run(seconds: 1)
        try simulation.inject(.kill(host: "n1"))
        simulation.run(seconds: 3)
        #expect(simulation.replicationMetrics!.promotions == 1, "\(mode), seed \(seed)")
        #expect(simulation.lostAcknowledgedWrites() == 0, "\(mode), seed \(seed)")
      }
    }
    var simulation = try semiSyncWithDeadReplicas()
    simulation.run(seconds: 1)
    #expect(simulation.replicationMetrics!.fallenBack == 1)
    try simulation.inject(.kill(host: "n1"))
    try simulation.inject(.restart(host: "n2"))
    simulation.run(seconds: 0.5)
    try simulation.inject(.promote(node: "n2", group: nil))
    simulation.run(seconds: 1)
    #expect(simulation.lostAcknowledgedWrites() > 50)
  }

  /// Without fencing, a partition creates two primaries. The writes that the old primary
  /// acknowledged are lost when the partition heals, and each is reported. The history is not
  /// linearizable: it shows those writes as acknowledged and never read again.
  @Test func splitBrain_divergentWritesAreReportedLost() throws {
    var simulation = try cluster(
      3, [("replication.fencing", "false"), ("workload.read_share", "0.7")])
    simulation.recordHistory(limit: 100_000)
    simulation.run(seconds: 1)
    // The clients are on the old primary's side.
    try simulation.inject(.partition(.isolate(node: "n2")))
    simulation.run(seconds: 3)
    #expect(simulation.replicationMetrics!.split == 1)
    let unserved = simulation.unservedWrites
    #expect(unserved > 100)
    #expect(simulation.lostWrites.permanent == 0 && simulation.lostWrites.count == unserved)
    try simulation.inject(.heal(fault: nil))
    simulation.run(seconds: 4)
    #expect(simulation.replicationMetrics!.split == 0)
    #expect(simulation.lostWrites.count >= unserved)
    #expect(simulation.lostWrites.count(.splitBrain) > 100)
    #expect(simulation.unservedWrites == 0)
    let history = simulation.drainHistory()
    let verdict = try Verdict.check(records: history, limit: 2_000_000)
    #expect(verdict.linearizable == .no)
    #expect(simulation.checker.verdict { simulation.keyName($0) }.linearizable == .no)
    let healed = simulation.faults.last!.endedAt!.nanoseconds + 2_000_000_000
    let reported = Set(simulation.lostWrites.latest.map { Int64($0.value) })
    #expect(reported.count == LostWrites.kept)
    var acknowledged = Set<Int64>()
    var seenLater = Set<Int64>()
    for record in history where record.kind == .ok {
      guard case .integer(let value)? = record.value else { continue }
      if record.function == .write { acknowledged.insert(value) }
      if record.function == .read, record.time ?? 0 > healed { seenLater.insert(value) }
    }
    #expect(reported.isSubset(of: acknowledged))
    #expect(reported.isDisjoint(with: seenLater))
  }

  /// Sync, reads from the primary, fencing: linearizable whatever happens to the nodes and links.
  @Test func syncWithFencing_randomFaults_isLinearizable() throws {
    for seed in 1...4 as ClosedRange<UInt64> {
      var simulation = try cluster(
        seed,
        [
          ("replication.mode", "sync"), ("workload.rate", "150"), ("workload.keys", "20"),
          ("replication.redirect", "100ms"),
        ])
      simulation.recordHistory(limit: 100_000)
      var stream = RandomStream(seed: seed, purpose: 77)
      for _ in 0..<6 {
        simulation.run(seconds: 0.7 + stream.unit())
        let node = "n\(1 + stream.below(3))"
        switch stream.below(5) {
        case 0: try? simulation.inject(.kill(host: node))
        case 1: try? simulation.inject(.partition(.isolate(node: node)))
        case 2: try? simulation.inject(.heal(fault: nil))
        case 3: try? simulation.inject(.freeze(host: node))
        default: try? simulation.inject(.recover(host: node))
        }
      }
      let verdict = try Verdict.check(records: simulation.drainHistory(), limit: 2_000_000)
      #expect(simulation.metrics.total.ok > 100, "seed \(seed)")
      #expect(verdict.linearizable == .yes, "seed \(seed)")
      #expect(simulation.lostAcknowledgedWrites() == 0, "seed \(seed)")
    }
  }

  /// Reads from a lagging replica are stale, by no more than its lag.
  @Test func readsFromAnyReplica_areStaleByTheLag() throws {
    var simulation = try cluster(
      1, [("replication.reads", "any"), ("replication.ship_delay", "100ms")])
    simulation.run(seconds: 3)
    #expect(simulation.metrics.total.stale > 0)
    let stale = simulation.metrics.total.staleness.quantile(0.5)!
    #expect(stale < 120_000_000)
    let lag = simulation.replicaGroups[0][1].lag!.seconds
    #expect((0.05...0.13).contains(lag))
  }

  /// A slow replica falls behind under writes, and catches up when it has recovered.
  @Test func slowReplica_fallsBehind_andCatchesUp() throws {
    var simulation = try cluster(1, [("host.write_service", "constant 1ms")])
    simulation.run(seconds: 1)
    try simulation.inject(.slow(host: "n3", factor: 20))
    simulation.run(seconds: 2)
    let behind = simulation.replicaGroups[0][2]
    // At 200 writes/s with 50 replayed, the replica falls behind by 150 entries every second.
    #expect((200...400).contains(behind.lagEntries))
    #expect(behind.lag!.seconds > 1)
    #expect(simulation.replicaGroups[0][1].lagEntries < 20)
    try simulation.inject(.recover(host: "n3"))
    simulation.run(seconds: 2)
    #expect(simulation.replicaGroups[0][2].lagEntries < 20)
  }

  @Test func unsyncedPrimary_losesItsTail_andDoesNotWriteOverIt() throws {
    var simulation = try cluster(
      1,
      [
        ("storage.fsync", "false"), ("replication.failover", "manual"),
        ("replication.fencing", "false"), ("storage.n", "1"),
      ])
    simulation.run(seconds: 1.7)
    try simulation.inject(.kill(host: "n1"))
    #expect(simulation.lostWrites.count(.unsynced) > 10)
    try simulation.inject(.restart(host: "n1"))
    simulation.run(seconds: 2)
    #expect(simulation.metrics.recentTotal.availability.latest == 1)
    #expect(simulation.replicaGroups[0][0].timeline == 2)
  }

  /// The same writes are lost with and without `fsync`, so the disk is not to blame.
  @Test func unsyncedWrites_thatTheSuccessorNeverHad_areLostToTheFailover() throws {
    let counts = try ["true", "false"].map { fsync in
      var simulation = try cluster(
        1, [("storage.fsync", fsync), ("replication.ship_delay", "100ms")])
      simulation.run(seconds: 1.7)
      try simulation.inject(.kill(host: "n1"))
      simulation.run(seconds: 5)
      #expect(simulation.lostWrites.causes == [.failover], "fsync \(fsync)")
      #expect(simulation.lostWrites.brokenInvariants.isEmpty)
      return simulation.lostWrites.count
    }
    #expect(counts[0] > 10 && counts[0] == counts[1])
  }

  /// Nobody is promoted, and the replicas give up the writes that only they still have.
  @Test func unsyncedPrimary_thatReturns_losesNothingToAFailover() throws {
    var simulation = try cluster(
      1,
      [
        ("storage.fsync", "false"), ("replication.decider", "sentinels"),
        ("replication.lease", "30s"), ("replication.fencing", "false"),
      ])
    simulation.run(seconds: 1.7)
    try simulation.inject(.kill(host: "n1"))
    simulation.run(seconds: 1)
    let servers = simulation.replicaGroups[0]
    #expect(servers[1].last > servers[0].last && !servers.contains(where: \.isDivergent))
    try simulation.inject(.restart(host: "n1"))
    simulation.run(seconds: 4)
    #expect(simulation.replicaGroups[0][0].role == .primary)
    let lost = simulation.lostWrites
    #expect(lost.count > 10 && lost.count(.unsynced) == lost.count)
  }

  @Test func wipedPrimary_rejoinsAsAReplica_fromASnapshot() throws {
    var simulation = try cluster()
    simulation.run(seconds: 1)
    try simulation.inject(.wipe(host: "n1"))
    try simulation.inject(.restart(host: "n1"))
    simulation.run(seconds: 4)
    let servers = simulation.replicaGroups[0]
    #expect(servers.allSatisfy { !$0.isBlank })
    #expect(servers[0].role == .replica)
    #expect(simulation.lostAcknowledgedWrites() < 30)
    #expect(simulation.metrics.recentTotal.availability.latest == 1)
  }

  @Test func frozenPrimary_thawed_stepsDown() throws {
    var simulation = try cluster()
    simulation.run(seconds: 1)
    try simulation.inject(.freeze(host: "n1"))
    simulation.run(seconds: 3)
    #expect(simulation.replicationMetrics!.promotions == 1)
    try simulation.inject(.thaw(host: "n1"))
    simulation.run(seconds: 1)
    #expect(simulation.replicationMetrics!.split == 0)
    #expect(simulation.replicaGroups[0].count { $0.role == .primary } == 1)
  }

  @Test func manualPromotion_losesNothing_andRejectsInvalidTargets() throws {
    var simulation = try cluster()
    simulation.run(seconds: 1)
    try simulation.inject(.promote(node: "n3", group: nil))
    simulation.run(seconds: 2)
    #expect(simulation.host(simulation.failovers[0].to).name == "n3")
    #expect(simulation.lostAcknowledgedWrites() == 0)
    #expect(throws: ActionError.self) { try simulation.inject(.promote(node: "n3", group: nil)) }
    #expect(throws: ActionError.self) { try simulation.inject(.promote(node: "n5", group: nil)) }
    #expect(throws: ActionError.self) {
      try simulation.inject(.promote(node: "n1", group: GroupID(number: 2)))
    }
  }

  @Test func sameSeed_sameHash() throws {
    var first = try cluster(3)
    var second = try cluster(3)
    first.run(seconds: 1)
    second.run(seconds: 1)
    try first.inject(.kill(host: "n1"))
    try second.inject(.kill(host: "n1"))
    first.run(seconds: 2)
    second.run(seconds: 2)
    #expect(first.stateHash == second.stateHash)
  }
}
