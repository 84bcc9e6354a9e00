import ScenarioFiles
import Testing

/// An explanation names each fault that the harm needs, and the host that has it.
@Suite struct NeededFaultTests {
  /// One dead node of three leaves a majority.
  @Test func isolatedVoter_isNamedBesideADeadOne() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "3")
    screen.expect(
      "+4 :partition_isolate_n1 +2 :kill_n2 +10", says: ["network is partitioned and n2 is down"])
  }

  @Test func frozenReplica_isNamedBesideAnIsolatedCoordinator() throws {
    var screen = try ScriptedScreen(builtIn: "slow-node")
    screen.expect(
      "+4 :freeze_n2 +13 :partition_peers_n4 +8", says: ["n2 frozen)"], not: ["quorum in east"])
  }

  @Test func voters_areNamed_ifAJoiningNodeHasNoVote() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+2 P Enter +17", says: ["needs the votes of n1 and n2", "only forwards"])
  }

  /// The primary keeps its role until its lease ends, and serves reads meanwhile.
  @Test func writesOfAServingPrimary_lackAcknowledgments() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "east=2,west=1,north=3")
    screen.expect("+3 :partition_one-way +7", says: ["a write needs 4 of 6"], not: ["of votes"])
  }

  @Test func isolatedNode_isNotBlamedForAnotherDataCenter() throws {
    var screen = try ScriptedScreen(builtIn: "dc-outage")
    screen.expect(
      "+7 :partition_isolate_n3 +8 P Enter +9", says: ["clients in west"], not: ["n3 from its"])
  }

  @Test func slowLink_isThatOfTheDelayedNode() throws {
    var screen = try ScriptedScreen(builtIn: "etcd-stale")
    #expect(
      screen.whatIfs(after: "+2 :delay_n2 +15")["without the partition"]?.cause
        == "Slow responses (n2)")
  }

  /// A wipe stops a running node, so a run that kept it would still have a fault.
  @Test func wipeOfADeadNode_isOmittedWithItsKill_andDatesTheLoss() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "3")
    screen.expect("+5 K +5 :wipe_n1 +8 H +8", says: ["with the wiped disk at 00:10"])
    #expect(screen.whatIfs(after: "")["without any fault"]?.percents == [0])
  }

  @Test func deadBank_isNotHiddenByTheDatabasesRequests() throws {
    var screen = try ScriptedScreen(builtIn: "power-failure")
    screen.expect("+11", says: ["Outside the bank, no requests are failing."])
  }

  /// Each group has one leader from the start until the planned partition, and many afterward.
  @Test func leadersChart_keepsALongLeadership_throughManyElections() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    let rows = screen.text(after: "+25").split(separator: "\n").filter {
      $0.contains("│ group ") && $0.contains("··")
    }
    #expect(!rows.isEmpty && rows.allSatisfy { $0.contains("·━━") }, "\(rows)")
  }

  @Test func oldPrimarysSide_isNamedBesideANewPrimary() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-mongodb")
    screen.expect("+9 :wipe_n2 +19", says: ["clients in a reach neither the primary n3"])
  }

  @Test func splitKey_isFollowedOnlyInItsFirstPart() throws {
    var screen = try ScriptedScreen(builtIn: "split-key", "workload.rate=200")
    screen.expect("+21", says: ["◆ user:1 (part 1/8)"])
  }

  /// Every write then waits for the delayed node, and takes over 400ms.
  @Test func delayInEveryMajority_hasACost_besideWaitingRequests() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "a=2,b=2,c=2")
    screen.expect("+8 P Enter +8 :delay_n2 +5", says: ["over 100ms 0% → "])
  }

  /// A coordinator that settles for its own replica waits for none across the partition.
  @Test func lossyCoordinator_isBlamedInsteadOfAKnownPartition() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "a=2,b=1", "workload.rate=600")
    screen.expect(
      "+5 P Enter +17 :lossy_n3 +3", says: ["Packet loss: n3"], not: ["Server unreachable"])
  }

  @Test func partitionAroundADeadNode_isNeverDetected() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=3,b=3")
    let text = screen.text(after: "+3 :kill_n2 +5 :partition_peers_n2 +3 P Enter +7")
    #expect(text.contains("its peers") && !text.contains(/its peers.*detected in/), "\(text)")
  }

  @Test func isolatedCoordinator_isNamedUnderASloppyQuorumToo() throws {
    var screen = try ScriptedScreen(builtIn: "dynamo-versions")
    screen.expect(
      "+8 :partition_peers_n1 +10", says: ["to n1, which can't reach a quorum"], not: ["CP: "])
  }

  /// With R+W > N, a read always meets a replica that has the newest version.
  @Test func staleReadsInARetryStorm_areNotReplicaLag() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    screen.expect("+8 L +5 Down Down Y +6 w", says: ["Late retry"], not: ["Replica lag"])
  }
}
