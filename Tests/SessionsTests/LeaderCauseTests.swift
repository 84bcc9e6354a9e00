import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// The screen says why a replica group has no leader or primary that can serve.
@Suite struct LeaderCauseTests {
  @Test func minoritySide_isNotBlamedOnAGrayVoterOfTheMajority() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=2,b=2,c=2")
    screen.expect(
      "+11 Y +2 P Enter +6 w", says: ["c can't reach a quorum"], not: ["a gray replica"])
  }

  @Test func evenSplit_needsNoDeadVoter_butAMajorityNeedsThemAll() throws {
    var even = try ScriptedScreen(product: "consul", nodes: "a=3,b=3")
    even.expect(
      "+2 K +2 P Enter +8 w", says: ["No quorum: clients can't reach a quorum"],
      not: ["n1 is down;", "n1 down)"])
    var shards = try ScriptedScreen(builtIn: "shard-split")
    shards.expect(
      "+15 Down Down K +8 Down Y +2", says: ["(n2 and n3 down; n4 gray)"])
  }

  @Test func primaryWhoseShardHasMoved_isNotWaitedFor() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect("+11 Down Down K +2", says: ["requests", "to n3"], not: ["failover timeout"])
  }

  @Test func grayPrimary_isNamedBesideAPartition() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect(
      "+6 P Enter +11 Down Y +8",
      says: [
        "the primary n2 never responds to forwarded requests (partition, n1 was down, n2 gray)"
      ])
  }

  @Test func leadersThatAPartitionKeepsDeposing_areNotSaidToBeUnreachable() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    screen.expect("+14 w", says: ["elections keep"], not: ["from the new leader"])
  }

  @Test func changeOfPrimaryAtAHeal_isNotBlamedOnAnEarlierKill() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    screen.expect(
      "+7 Down Down K +14", says: ["the network was partitioned"], not: ["(n3 is down)"])
  }

  @Test func restartedNodeWithAnOldShardMap_isNotCalledAChangeOfPrimary() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect("+31", says: ["n2 was down until 00:30"], not: ["a change of primary"])
  }

  @Test func newPrimaryAcrossAPartition_isNoFinishedFailover() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect(
      "+10 P Enter +10 P Enter +3 w", says: ["west can't reach the primary n2"],
      not: ["went to the old"])
  }

  /// n1 is partitioned from its peers, but serves until the node timeout fences it.
  @Test func masterThatStillServes_lacksNoQuorum() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "dc=6", "workload.rate=600")
    screen.expect(
      "+8 P Down Enter +8 L +5", says: ["Why    Packet loss"], not: ["No quorum"])
  }

  @Test func primaryThatDiesBehindAPartition_isNamed() throws {
    var screen = try ScriptedScreen(product: "postgresql-plain", nodes: "east=2,west=1")
    let text = screen.text(after: "+3 P Enter +5 P Enter +4 K +7")
    #expect(text.contains(/Why [^\n]*n1 is down/), "\(text)")
  }

  @Test func endlessElections_areNoFinishedFailover() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    screen.expect(
      "+2 P Enter +8 Down Y +16", says: ["elections keep"], not: ["went to the old"])
  }

  @Test func leadersThatWereNotReplaced_areNotCalledReplaced() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=1,b=1,c=1", "workload.rate=600")
    screen.expect(
      "+3 P Enter +4 H +7", says: ["clients in c can't reach the leader"], not: ["went to the old"])
  }

  @Test func grayVoter_explainsALeaderWithoutAQuorum() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "3")
    screen.expect(
      "+2 P Enter +8 Down Y +11",
      says: ["a gray node stores nothing (partition, n2 gray)"])
  }

  /// n1 is fenced at 18s, after the diagnosed requests have begun.
  @Test func fencing_explainsNoEarlierRequests() throws {
    var screen = try ScriptedScreen(small: Catalog.find("jepsen-mongodb", folder: nil))
    screen.expect(
      "+5 Down K +13", says: ["Since then, n1 has been fenced."], not: ["n1 was fenced"])
    screen.expect("w", says: ["clients in b can't reach the primary"], not: ["n1 was fenced"])
  }

  @Test func packetLoss_thatLeavesGroupsWithoutAPrimary_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    let text = screen.text(after: "+10 L +3 C +8")
    #expect(text.contains(/Why +Packet loss: [^\n]*n1 was fenced/), "\(text)")
  }

  @Test func primaryThatPacketLossFences_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+10 Down L +2 Down L +4", says: ["n1 was fenced at 00:13"])
  }

  @Test func failoverWithoutAMajority_namesEveryMissingVoter() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect("+6 B +8 K +6 S +7", says: ["n1 and n2 are down; no replica can get"])
  }

  @Test func shortWhy_keepsTheFaultBehindRepeatedElections() throws {
    var screen = try ScriptedScreen(small: Catalog.find("raft-one-way", folder: nil))
    screen.expect("+7 B +8 Down Y +7", says: ["replacing the leader (n2 gray)"])
  }

  @Test func grayLeaderThatStays_outranksAnotherGroupsElections() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    screen.expect(
      "+2 P Enter +7 H +8 Down Y +9", says: ["the leader n2 never responds"],
      not: ["keep replacing"]
    )
  }

  @Test func partition_isNotBlamedForTheClientsOfAGrayPrimary() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect(
      "+10 P Enter +2 Down Y +11", says: ["the primary n2 never responds"], not: ["all clients"])
  }

  @Test func primaryOnTheSideOfTheLeaseStore_saysWhyItStays() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "a=3,b=3")
    screen.expect("+2 P Enter +16", says: ["n1 still renews its lease"], not: ["fenced after"])
  }

  @Test func grayVoterBesideAPartition_sharesTheBlame() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    let text = screen.text(after: "+7 Down Y +7 Down Y +6 P Enter +3")
    #expect(text.contains(/No quorum: .*partition/), "\(text)")
  }

  @Test func promotionWithoutReplicas_namesThem() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect(
      "+11 a +9 Down Down K +9", says: ["n2 and n3 are down; the promoted n4 is not ready"])
  }

  @Test func deadSuccessor_isNotHiddenByTheDeposedMaster() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-redis")
    screen.expect(
      "+11 Down Down K +5", says: ["n3 is down; no replica can get"], not: ["reach the master n1"])
  }

  @Test func groupWithoutReplicas_doesNotBlameManualFailover() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+17", says: ["no replica is left to take over"], not: ["and failover is manual"])
  }

  @Test func primaryThatHasFallenBack_waitsForNoReplica() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+7 L +7 w", says: ["Packet loss"], not: ["Replica unavailable"])
  }

  @Test func electionsUnderPacketLoss_areNotAHealedPartitions() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    screen.expect("+12 S +13 L +2", says: ["n1 loses 20%"], not: ["was partitioned", "has healed"])
  }

  @Test func deadCoordinator_isNotExplainedByAnotherGroupsElection() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect(
      "+4 Down Down K +6 K +5 Down Down K +4 u +2 w", says: ["No response"],
      not: ["has been elected"])
  }

  @Test func oneUnstableGroup_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "shard-split")
    screen.expect("+8 C +7 Y +4", says: ["n1 never responds; elections repeat in group"])
  }

  @Test func unreachableMasterAmongSeveral_isNamed() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "3")
    screen.expect("+5 P Enter +9", says: ["can't reach the master n3"])
  }

  @Test func leaderlessGroups_haveNoLeaderAcrossThePartition() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    screen.expect(
      "+5 L +2 P Enter +2 w", says: ["Leader unavailable"], not: ["can't reach the leader"])
  }

  @Test func fencingByPacketLoss_isNamedWhileMeasuring() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+10 L +9 H +2 w", says: ["n1 was fenced at 00:14"])
  }

  @Test func leaderThatSteppedDownInOneGroup_leavesItVacant() throws {
    var screen = try ScriptedScreen(
      product: "cockroachdb", nodes: "east=3,west=2", "workload.rate=600")
    screen.expect("+12 P Enter +3 L +7 w", says: ["1 of 5 groups has no leader"])
  }

  @Test func restartBesideAPartition_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+10 P Enter +4 B +7", says: ["across the partition; also n1 was down"])
  }

  @Test func leadersOnBothSides_waitForEachOthersNodes() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "east=3,west=3", "workload.rate=600")
    screen.expect("+3 P Enter +4 Down L +5 w", says: ["across the partition"], not: ["n1 and n5"])
  }

  @Test func followerOfALeaderWithoutAMajority_hasALeader() throws {
    var screen = try ScriptedScreen(small: Catalog.find("etcd-stale", folder: nil))
    let text = screen.text(after: "+8 Down L +3 P Enter +3 Down K +4")
    #expect(text.contains(/n4 [^a-z\n]*· follower/), "\(text)")
  }

  @Test func grayPrimary_isBlamedForRequestsBeforeItsFencing() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect("+3 L +2 Y +4 B +4", says: ["the primary n1 never responds"], not: ["was fenced"])
  }

  @Test func manualFailover_isNamedJustAfterAPromotion() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+11 P Enter +6 Down Down K +5 w", says: ["failover is manual"])
  }

  @Test func followersThatALossyLeaderDoesNotHear_areNotCalledSilent() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "east=3,west=3", "workload.rate=600")
    screen.expect("+6 L +3 B +9", says: ["? acks late"], not: ["? silent"])
  }

  @Test func slowVoter_isNotBlamedForAnElectionThatHasYetToBegin() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "a=2,b=1")
    screen.expect("+10 K +3 Down S +3", says: ["Leader unavailable"], not: ["(n2 slow)"])
  }

  @Test func lossyVoterOfABareMajority_isSaidToBeNeeded() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "5", "workload.rate=600")
    screen.expect("+12 P Enter +9 L +8", says: ["3 of 5", "a majority needs the lossy n1"])
  }

  @Test func failoverBesideNodesWithoutAVote_namesTheVoters() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+8 K +3 Down Y +7", says: ["a failover needs the votes of n1 and n2"])
  }

  /// The scenario removes n1 at 00:25.
  @Test func promotionDuringARemoval_namesTheRemoval() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect(
      "+12 S +7 Y +8 Down Down K +5 w", says: ["n1 is being removed", "with removing n1 but no"])
  }

  @Test func leaderThatPacketLossUnseatedBeforeAPartition_isMissed() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=2,b=2,c=2", "workload.rate=600")
    screen.expect("+7 L +7 P Enter +2 w", says: ["no new leader has been elected"])
  }

  @Test func fullQueuesBehindAFencedPrimary_nameTheFencing() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+8 L +4 B +4", says: ["n1 was fenced at 00:09; stuck requests fill"])
  }

  @Test func deposedPrimaryThatTakesWrites_isNotCalledMissing() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect(
      "+11 A +7 P Enter a +7", says: ["only a deposed primary", "100% ok"],
      not: ["no writable primary", "✗ no primary"])
  }

  /// The leader's snapshot has replaced the entries at which the logs part.
  @Test func deposedRaftLeader_lacksEveryWriteSinceThePartition() throws {
    var screen = try ScriptedScreen(builtIn: "etcd-stale")
    _ = screen.text(after: "+10 C +9 A +8")
    let since = Diagnosis.slice(at: .second(11))..<Diagnosis.slice(at: .second(26))
    let writes = screen.simulation.metrics.outcomes.outcomes(in: since)[.write]
    let lag = try #require(screen.simulation.raftGroups[0].servers[0].lag)
    #expect(lag >= writes.total - writes.unserved && lag < writes.total)
  }

  @Test func promotionThatAFaultPrevented_isNamedInTheRunWithoutFaults() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+9 C +5 S +6 Down K +3 w", says: ["with the promotion of n2 but no fault"])
  }

  @Test func heartbeatsDuringAPartition_sayWhoHearsThem() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-mongodb")
    screen.expect("+13", says: ["seen by a majority"])
  }

  /// Each election waits for a timeout of 150ms or more, less the time since the last heartbeat.
  @Test func longestGap_includesTheElectionsAfterAnotherFaultHasEnded() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-nats")
    let text = screen.text(after: "+3 Y +2 B +4 P Enter +4 u +8")
    #expect(text.contains(/longest gap: [12]\d\dms/), "\(text)")
  }

  @Test func leaderThatWasElectedTwice_isNotCalledNew() throws {
    var screen = try ScriptedScreen(builtIn: "etcd-stale")
    screen.expect("+5 S +4 K +8 Down Down K +6 u +9", says: ["n4 became leader again"])
  }

  @Test func fencingAfterTheDiagnosedRequests_isMentioned() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-mongodb")
    screen.expect(
      "+10 Down Down K +8", says: ["no writable primary", "Since then, n1 has been fenced."])
  }

  @Test func unreachableLeaderOfAnotherGroup_isNotBlamed() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect("+4 P Enter +4 P Enter +3", says: ["the old leader n1"], not: ["the leader n7"])
  }

  @Test func failoverThatNeededARestart_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+8 K +3 Down K +4 B +6", says: ["no majority could vote until n1 restarted"])
  }

  @Test func groupWithoutALeader_isNotCalledHealthy() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect("+2 L +6 D +2", says: ["no leader", "No faults."], not: ["Healthy"])
  }

  @Test func voterThatDiedAfterThePrimary_isNamedAfterTheHeal() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    let text = screen.whyText(after: "+6 H +6 Down K +8 u +7")
    #expect(text.contains("primary. Faults: kill n1 until 00:20; kill n2"), "\(text)")
  }
}
