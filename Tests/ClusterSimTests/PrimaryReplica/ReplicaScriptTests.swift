import Testing

@testable import ClusterSim

/// Scripted runs of a primary and its replicas, with their expected events. Latency is 1ms, the
/// heartbeat 100ms, the lease 1s and the election timeout 200ms. Server 0 starts as the primary.
struct ReplicaScriptTests {
  @Test func async_acknowledgesAtOnce_shipsAfterItsDelay() {
    var group = ReplicaGroup(3) { $0.shipDelay = 20_000_000 }
    group.run(milliseconds: 50)
    group.write(7, at: 0)
    #expect(group.drainEvents() == ["0 acknowledges 7 at 1"])
    group.run(milliseconds: 20)
    #expect(group.log(1) == [])
    group.run(milliseconds: 1)
    #expect(group.log(1) == [7])
    group.write(8, at: 1)
    #expect(group.drainEvents() == ["1 refuses 8"])
  }

  /// With after-sync, the write is invisible and unacknowledged until a replica has it.
  @Test func semiSync_waitsForOne_thenForNobody_untilAReplicaCatchesUp() {
    var group = ReplicaGroup(3) {
      $0.mode = .semiSync
      $0.semiSyncTimeout = 500_000_000
      $0.automatic = false
      $0.fencing = false
    }
    group.write(1, at: 0)
    #expect(group.drainEvents() == [])
    group.run(milliseconds: 2)
    #expect(group.drainEvents() == ["0 acknowledges 1 at 1"])
    group.kill(1)
    group.kill(2)
    group.write(2, at: 0)
    group.run(milliseconds: 499)
    #expect(group.drainEvents() == [])
    group.run(milliseconds: 1)
    #expect(group.drainEvents() == ["0 falls back to async", "0 acknowledges 2 at 2"])
    group.write(3, at: 0)
    #expect(group.drainEvents() == ["0 acknowledges 3 at 3"])
    group.restart(2)
    group.run(milliseconds: 150)
    #expect(group.drainEvents() == ["0 resumes semi-sync"])
    #expect(group.log(2) == [1, 2, 3])
  }

  @Test func sync_waitsForAll_whateverTheTime() {
    var group = ReplicaGroup(3) { $0.mode = .sync }
    group.write(1, at: 0)
    group.run(milliseconds: 2)
    #expect(group.drainEvents() == ["0 acknowledges 1 at 1"])
    group.kill(2)
    group.write(2, at: 0)
    group.run(milliseconds: 30_000)
    #expect(group.drainEvents() == [])
    group.restart(2)
    group.run(milliseconds: 150)
    #expect(group.drainEvents() == ["0 acknowledges 2 at 2"])
  }

  /// The most advanced replica is promoted, whichever starts the election. The old primary loses
  /// its tail when it returns.
  @Test func primaryDies_mostAdvancedLeads_divergentTailIsReplacedByASnapshot() {
    var group = ReplicaGroup(3) { $0.shipDelay = 20_000_000 }
    group.run(milliseconds: 50)
    group.isolated = [1]
    group.write(1, at: 0)
    group.run(milliseconds: 30)
    group.isolated = []
    group.write(2, at: 0)
    group.kill(0)
    _ = group.drainEvents()
    group.run(milliseconds: 1100)
    // Both replicas start an election, and the replies tell both that server 2 is ahead.
    #expect(
      group.drainEvents() == [
        "1 starts an election", "2 starts an election", "2 is promoted, timeline 2",
        "2 takes requests",
      ])
    group.write(3, at: 2)
    group.run(milliseconds: 150)
    #expect(group.log(1) == [1, 3])
    #expect(group.log(0) == [1, 2])
    _ = group.drainEvents()
    group.restart(0)
    group.run(milliseconds: 150)
    #expect(group.drainEvents() == ["0 installs a snapshot up to 3"])
    group.write(4, at: 2)
    group.run(milliseconds: 30)
    #expect(group.log(0) == [4])
  }

  /// With fencing a majority has to promise, and the old primary's lease expires first.
  @Test func partition_withFencing_hasOnePrimaryAtATime() {
    var group = ReplicaGroup(3)
    group.run(milliseconds: 150)
    group.isolated = [0]
    group.believedDead = [0]
    group.run(milliseconds: 800)
    group.write(1, at: 0)
    group.run(milliseconds: 100)
    group.write(2, at: 0)
    #expect(group.drainEvents() == ["0 acknowledges 1 at 1", "0 refuses 2"])
    group.run(milliseconds: 300)
    // Server 0 still believes that it is the primary, but serves no requests.
    #expect(
      group.drainEvents() == [
        "1 starts an election", "2 starts an election", "1 is promoted, timeline 2",
        "1 takes requests",
      ])
    group.write(3, at: 0)
    group.write(4, at: 1)
    #expect(group.drainEvents() == ["0 refuses 3", "1 acknowledges 4 at 2"])
    group.isolated = []
    group.believedDead = []
    group.run(milliseconds: 150)
    #expect(group.nodes[0].role == .replica)
    #expect(group.log(0) == [])
    #expect(group.nodes[0].applied == 2)
  }

  /// Without fencing both sides take writes; the newer timeline wins.
  @Test func partition_withoutFencing_causesSplitBrain_newerTimelineWins() {
    var group = ReplicaGroup(3) { $0.fencing = false }
    group.run(milliseconds: 100)
    group.isolated = [0]
    group.run(milliseconds: 1000)
    group.believedDead = [0]
    group.run(milliseconds: 500)
    #expect(
      group.drainEvents() == [
        "1 starts an election", "2 starts an election", "1 is promoted, timeline 2",
        "1 takes requests",
      ])
    group.write(1, at: 0)
    group.write(2, at: 1)
    #expect(group.drainEvents() == ["0 acknowledges 1 at 1", "1 acknowledges 2 at 2"])
    group.isolated = []
    group.believedDead = []
    group.run(milliseconds: 150)
    #expect(group.drainEvents() == ["0 steps down", "0 installs a snapshot up to 2"])
    #expect(group.log(1) == [2])
  }

  /// If one replica suspects the primary wrongly, the others object, as they still hear it.
  @Test func falseSuspicion_cancelsTheElection() {
    var group = ReplicaGroup(3) { $0.fencing = false }
    group.run(milliseconds: 150)
    _ = group.drainEvents()
    // A replica that hears the primary itself doesn't believe the failure detector.
    group.act(1) { $0.fire(now: $1, dead: [0], &$2) }
    #expect(group.drainEvents() == [] && group.nodes[1].election == nil)
    group.act(1) {
      $0.lastContact = $1 - 1_000_000_000
      $0.fire(now: $1, dead: [0], &$2)
    }
    group.run(milliseconds: 5)
    #expect(group.drainEvents().last == "1 cancels the election: the primary is heard")
    #expect(group.nodes[0].role == .primary)
  }

  @Test func manualFailover_waitsForTheOperator() {
    var group = ReplicaGroup(3) { $0.automatic = false }
    group.run(milliseconds: 100)
    group.write(1, at: 0)
    group.run(milliseconds: 10)
    group.kill(0)
    group.run(milliseconds: 5000)
    #expect(group.drainEvents() == ["0 acknowledges 1 at 1"])
    group.act(2) { node, now, effects in node.startElection(now, isManual: true, &effects) }
    group.run(milliseconds: 10)
    #expect(
      group.drainEvents() == [
        "2 starts an election", "2 is promoted, timeline 2", "2 takes requests",
      ])
  }

  @Test func coldStandby_takesItsTimeToStart() {
    var group = ReplicaGroup(3) { $0.startUp = 2_000_000_000 }
    group.run(milliseconds: 100)
    group.kill(0)
    group.run(milliseconds: 1200)
    #expect(
      group.drainEvents() == [
        "1 starts an election", "2 starts an election", "1 is promoted, timeline 2",
      ])
    group.run(milliseconds: 1700)
    #expect(group.drainEvents() == [])
    group.run(milliseconds: 300)
    #expect(group.drainEvents() == ["1 takes requests"])
  }

  /// The successor has every entry before it leads, so nothing is lost even if writes continue.
  @Test func handOver_andFailBack_loseNothing() {
    var group = ReplicaGroup(3) {
      $0.shipDelay = 20_000_000
      $0.failBack = true
    }
    group.run(milliseconds: 100)
    group.write(1, at: 0)
    group.act(0) { node, now, effects in node.handOver(to: 1, now, &effects) }
    group.write(2, at: 0)
    #expect(group.drainEvents() == ["0 acknowledges 1 at 1", "0 refuses 2"])
    group.run(milliseconds: 10)
    #expect(
      group.drainEvents() == ["0 steps down", "1 is promoted, timeline 2", "1 takes requests"])
    #expect(group.log(1) == [1])
    // The group fails back at the first heartbeat after server 0 has every entry.
    group.run(milliseconds: 300)
    #expect(
      group.drainEvents() == ["1 steps down", "0 is promoted, timeline 3", "0 takes requests"])
    #expect(group.log(0) == [1])
  }

  /// A replica with entries left to replay is promoted immediately, but serves only once it has
  /// replayed them.
  @Test func slowReplica_isPromoted_servesWhenItHasReplayed() {
    var group = ReplicaGroup(2) { $0.fencing = false }
    group.stalled = [1]
    for value in 1...3 { group.write(UInt64(value), at: 0) }
    group.run(milliseconds: 10)
    #expect(group.nodes[1].last == 3)
    #expect(group.nodes[1].applied == 0)
    group.kill(0)
    group.run(milliseconds: 1500)
    _ = group.drainEvents()
    group.write(4, at: 1)
    #expect(group.drainEvents() == ["1 refuses 4"])
    group.stalled = []
    group.run(milliseconds: 150)
    #expect(group.drainEvents() == ["1 takes requests"])
  }

  /// A server with no data is promoted only if no other server can have any.
  @Test func blankServer_neverLeadsWhileAnotherMayHaveData() {
    var group = ReplicaGroup(2) { $0.fencing = false }
    group.write(1, at: 0)
    group.run(milliseconds: 10)
    group.nodes[1].disk.isBlank = true
    group.nodes[1].disk.log = ReplicationLog(timeline: .zero, voters: [0, 1])
    group.kill(0)
    group.run(milliseconds: 3000)
    #expect(group.nodes[1].role == .replica)
    group.restart(0)
    group.run(milliseconds: 2000)
    #expect(group.nodes[0].role == .primary)
    #expect(!group.nodes[1].disk.isBlank)
  }

  @Test func replica_downTooLong_getsASnapshot() {
    var group = ReplicaGroup(3) { $0.logLimit = 10 }
    group.run(milliseconds: 10)
    group.kill(2)
    for value in 1...40 { group.write(UInt64(value), at: 0) }
    group.run(milliseconds: 50)
    _ = group.drainEvents()
    group.restart(2)
    group.run(milliseconds: 150)
    #expect(group.drainEvents() == ["2 installs a snapshot up to 40"])
    #expect(group.nodes[2].applied == 40)
  }
}
