import Consistency
import Testing

@testable import ClusterSim

/// Nodes that join and leave groups with a primary while clients write.
struct ReplicaMembershipTests {
  private func cluster(
    _ seed: UInt64 = 1, _ more: [(String, String)] = []
  ) throws -> Simulation {
    try Clusters.two(
      east: 3, west: 2, seed: seed,
      [
        ("storage.engine", "primary-replica"), ("storage.n", "3"), ("storage.shards", "4"),
        ("cache.enabled", "false"), ("workload.keys", "400"), ("workload.rate", "200"),
        ("workload.read_share", "0.5"), ("membership.suspect_after", "500ms"),
        ("membership.dead_after", "500ms"),
      ] + more)
  }

  // MARK: One group, step by step

  /// A new server gets a snapshot and follows the log. Sync writes wait for it only once it is a
  /// voter.
  @Test func newServer_isALearnerFirst_thenAVoter() {
    var group = ReplicaGroup(2) { $0.mode = .sync }
    group.write(1, at: 0)
    group.run(milliseconds: 10)
    group.join()
    group.act(0) { $0.addLearner(2, now: $1, &$2) }
    group.kill(2)
    group.write(2, at: 0)
    group.run(milliseconds: 10)
    // Whether the learner is running makes no difference.
    #expect(group.drainEvents() == ["0 acknowledges 1 at 1", "0 acknowledges 2 at 2"])
    group.restart(2)
    group.run(milliseconds: 1500)
    #expect(group.drainEvents().contains("2 installs a snapshot up to 2"))
    #expect(group.nodes[0].hasReceived(2, now: group.now))
    #expect(group.nodes[0].voters == [0, 1] && group.nodes[0].majority == 2)
    var began = false
    group.act(0) { began = $0.change(voters: [0, 1, 2], now: $1, &$2) }
    #expect(began && group.nodes[0].voters == [0, 1, 2])
    // One change at a time: no other begins before a majority has the entry.
    group.act(0) { began = $0.change(voters: [0, 2], now: $1, &$2) }
    #expect(!began)
    group.run(milliseconds: 10)
    #expect(group.nodes.allSatisfy { $0.voters == [0, 1, 2] })
    group.kill(2)
    group.write(3, at: 0)
    group.run(milliseconds: 300)
    #expect(!group.drainEvents().contains("0 acknowledges 3 at 4"))
    group.restart(2)
    group.run(milliseconds: 300)
    #expect(group.drainEvents().contains("0 acknowledges 3 at 4"))
  }

  /// Semi-sync waits for a voter, so a learner's acknowledgment does not count.
  @Test func semiSync_learnerAck_doesNotCount() {
    var group = ReplicaGroup(2) {
      $0.mode = .semiSync
      $0.semiSyncTimeout = 5_000_000_000
    }
    group.join()
    group.act(0) { $0.addLearner(2, now: $1, &$2) }
    group.run(milliseconds: 500)
    _ = group.drainEvents()
    group.isolated = [1]
    group.write(1, at: 0)
    group.run(milliseconds: 500)
    #expect(group.log(2) == [1] && group.drainEvents() == [])
    group.isolated = []
    group.run(milliseconds: 500)
    #expect(group.drainEvents() == ["0 acknowledges 1 at 1"])
  }

  /// A removed server no longer counts, or a majority could be too small. After a restart, a server
  /// knows the members from its log.
  @Test func removedServer_staysRemoved_afterARestart() {
    var group = ReplicaGroup(3)
    group.act(0) { _ = $0.change(voters: [0, 1], now: $1, &$2) }
    group.run(milliseconds: 200)
    #expect(group.nodes.map(\.voters) == [[0, 1], [0, 1], [0, 1]])
    group.restart(1)
    #expect(group.nodes[1].voters == [0, 1] && group.nodes[1].majority == 2)
    group.kill(0)
    group.run(milliseconds: 3000)
    // One of two voters is left: with fencing none is promoted.
    #expect(!group.drainEvents().contains { $0.contains("is promoted") })
  }

  // MARK: Two memberships at once

  /// Three servers, and one that has caught up and is about to count as the fourth.
  private func growing(_ mode: Settings.ReplicationMode) -> ReplicaGroup {
    var group = ReplicaGroup(3) { $0.mode = mode }
    group.join()
    group.act(0) { $0.addLearner(3, now: $1, &$2) }
    group.run(milliseconds: 500)
    _ = group.drainEvents()
    return group
  }

  /// As long as the old members can still elect a primary without the new server, its
  /// acknowledgment of a write is not enough. (Seed 22135 of the primary-replica-shards trial lost
  /// a write that way.)
  @Test func newVoterAck_isNotEnough_untilTheOldVotersKnowTheChange() {
    for mode in [Settings.ReplicationMode.semiSync, .sync] {
      var group = growing(mode)
      group.isolated = [0, 3]
      group.act(0) { _ = $0.change(voters: [0, 1, 2, 3], now: $1, &$2) }
      group.write(1, at: 0)
      group.run(milliseconds: 300)
      #expect(group.log(3) == [1] && group.drainEvents() == [], "\(mode)")
      group.believedDead = [0, 3]
      group.run(milliseconds: 1500)
      let events = group.drainEvents()
      #expect(events.contains { $0.hasSuffix("is promoted, timeline 2") }, "\(mode)")
      #expect(!events.contains { $0.contains("acknowledges 1") }, "\(mode)")
      group.believedDead = []
      group.isolated = []
      group.run(milliseconds: 500)
      for log in group.nodes[..<3].map(\.disk.log) {
        let entries = log.slice(from: log.base + 1, to: log.last, limit: .max)
        #expect(!entries.contains { $0.kind == .put && $0.value == 1 }, "\(mode)")
      }
    }
  }

  /// Promotion uses the membership of the newest log found: two are a majority of three, not of
  /// four.
  @Test func election_usesTheLatestMembershipFound() {
    var group = growing(.semiSync)
    group.isolated = [2]
    group.act(0) { _ = $0.change(voters: [0, 1, 2, 3], now: $1, &$2) }
    group.run(milliseconds: 10)
    #expect(group.nodes.map(\.voters) == [[0, 1, 2, 3], [0, 1, 2, 3], [0, 1, 2], [0, 1, 2, 3]])
    group.isolated = [1, 2]
    group.write(1, at: 0)
    group.run(milliseconds: 10)
    #expect(group.drainEvents() == ["0 acknowledges 1 at 2"])
    group.kill(0)
    group.run(milliseconds: 4000)
    let events = group.drainEvents()
    #expect(events.contains("2 cancels the election: too few"))
    #expect(!events.contains { $0.contains("is promoted") })
    group.isolated = []
    group.run(milliseconds: 3000)
    #expect(group.drainEvents().contains { $0.contains("3 is promoted") })
    #expect(group.log(3) == [1] && group.log(1) == [1] && group.log(2) == [1])
  }

  // MARK: In the cluster

  /// The snapshot takes keys / `ring.move_rate` seconds, and every key of the groups is sent once.
  @Test func join_getsASnapshotAtTheMoveRate_thenFollowsTheLog() throws {
    for mode in ["async", "semi-sync", "sync"] {
      var simulation = try cluster(1, [("replication.mode", mode), ("ring.move_rate", "100")])
      simulation.run(seconds: 1)
      try simulation.inject(.join(node: "n6", location: "west", weight: 1))
      var minVoters = Int.max
      for _ in 0..<200 where simulation.movement != nil {
        simulation.run(seconds: 0.05)
        minVoters = min(
          minVoters, simulation.replicaGroups.map { $0.count(where: \.counts) }.min()!)
      }
      let newcomer = try #require(simulation.hostID(named: "n6"))
      #expect(simulation.movement == nil && minVoters == 3, "\(mode)")
      // 12 servers over 6 nodes; the four groups have three each.
      #expect(simulation.replicaGroups.allSatisfy { $0.count == 3 })
      let own = simulation.replicaGroups.groupIDs.filter { group in
        simulation.replicaGroups[group].contains { $0.host == newcomer }
      }
      #expect(own.count == 2)
      var keys = 0
      for group in own {
        let held = (0..<UInt32(400)).count { simulation.world.shardGroup(of: $0) == group }
        keys += held
        let arrival = try #require(simulation.arrivals.first { $0.group == group })
        #expect(arrival.keys == held && arrival.bytes == held * 1024, "\(mode)")
        let copied = try #require(arrival.copiedAt) - arrival.began
        let rated = Double(held) / 100
        #expect((rated...rated + 0.6).contains(copied.seconds), "\(mode): \(copied), \(rated) s")
        #expect(arrival.countsAt != nil)
        #expect(mode != "async" || arrival.maxLagEntries > 0)
      }
      #expect(simulation.keysMoved == keys && simulation.host(newcomer).keys == keys)
      try simulation.inject(.set(path: "workload.rate", value: "0"))
      simulation.run(seconds: 1)
      #expect(simulation.replicasConverged && simulation.lostAcknowledgedWrites() == 0)
      #expect(simulation.messagesAddUp)
    }
  }

  /// With two nodes and N=3, a new node adds a replica and no server leaves.
  @Test func join_whereGroupsAreTooSmall_addsReplicas() throws {
    var simulation = try Clusters.two(
      east: 2, west: 0,
      [
        ("storage.engine", "primary-replica"), ("storage.n", "3"), ("storage.shards", "2"),
        ("workload.keys", "100"), ("workload.rate", "100"), ("cache.enabled", "false"),
      ])
    simulation.run(seconds: 1)
    #expect(simulation.replicaGroups.allSatisfy { $0.count == 2 })
    #expect(throws: ActionError.self) { try simulation.inject(.decommission(node: "n2")) }
    try simulation.inject(.join(node: "n3", location: "east", weight: 1))
    simulation.run(seconds: 3)
    #expect(simulation.movement == nil)
    #expect(simulation.replicaGroups.allSatisfy { $0.count == 3 && $0.allSatisfy(\.counts) })
    #expect(simulation.lostAcknowledgedWrites() == 0)
    #expect(simulation.replicationMetrics!.promotions == 0)
  }

  /// With a planned handover, even async replication loses nothing. A kill would lose some writes.
  @Test func decommission_ofPrimaries_losesNothing() throws {
    for seed in UInt64(1)...6 {
      var simulation = try cluster(
        seed, [("replication.ship_delay", "200ms")])
      simulation.run(seconds: 2)
      let leaver = try #require(simulation.hostID(named: "n1"))
      #expect(
        simulation.replicaGroups.contains { $0.contains { $0.host == leaver && $0.isServing } })
      try simulation.inject(.decommission(node: "n1"))
      for _ in 0..<60 where simulation.host(leaver).state != .left { simulation.run(seconds: 0.5) }
      #expect(simulation.host(leaver).state == .left, "seed \(seed)")
      #expect(simulation.replicaGroups.allSatisfy { $0.count == 3 }, "seed \(seed)")
      #expect(simulation.replicationMetrics!.promotions >= 1, "seed \(seed)")
      try simulation.inject(.set(path: "workload.rate", value: "0"))
      simulation.run(seconds: 2)
      #expect(simulation.lostAcknowledgedWrites() == 0, "seed \(seed)")
      #expect(simulation.replicasConverged && simulation.replicationMetrics!.led == 4)
      #expect(simulation.metrics.total.stale == 0, "seed \(seed)")
      #expect(simulation.messagesAddUp)
    }
  }

  /// Nodes join and leave while others are killed or partitioned. Sync loses nothing and stays
  /// linearizable, and semi-sync loses nothing unless it falls back. In every mode, all moves
  /// finish and the replicas converge.
  @Test func membership_underFaults_losesNothing_andEnds() throws {
    var changes = 0
    for seed in UInt64(1)...30 {
      let mode = ["sync", "semi-sync", "async"][Int(seed % 3)]
      var simulation = try cluster(
        seed,
        [
          ("replication.mode", mode), ("workload.keys", "40"), ("workload.rate", "60"),
          ("ring.move_rate", "200"), ("replication.log_limit", "10"),
        ])
      simulation.recordHistory(limit: 50_000)
      let story = try simulation.churnMembership(seed: seed, [{ .promote(node: $0, group: nil) }])
      changes += simulation.arrivals.count { $0.countsAt != nil }
      let verdict = try Verdict.check(records: simulation.drainHistory(), limit: 2_000_000)
      let holds: [(Bool, String)] = [
        (simulation.movement == nil, "a move does not end"),
        (simulation.replicationMetrics!.led == 4, "a group has no primary"),
        (
          simulation.replicaGroups.allSatisfy { $0.count == 3 },
          "a group does not have three servers"
        ),
        (simulation.replicasConverged, "replicas differ"),
        (
          mode == "async" || simulation.replicationMetrics!.fallbacks > 0
            || simulation.lostAcknowledgedWrites() == 0, "acknowledged writes are lost"
        ),
        (simulation.messagesAddUp, "messages do not add up"),
        (mode != "sync" || verdict.linearizable == .yes, "not linearizable"),
      ]
      let broken = holds.filter { !$0.0 }.map(\.1)
      #expect(broken == [], "seed \(seed), \(mode): \(story)")
    }
    #expect(changes > 120)
  }
}
