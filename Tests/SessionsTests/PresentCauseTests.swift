import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// The row "Why" blames what harms clients now, and nothing that merely happened nearby.
@Suite struct PresentCauseTests {
  /// The history has four timeouts at the kill, and 19 when the popular key expires.
  @Test func deadReplica_isNotBlamedForAStampede() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+3 K +7 w", says: ["19  Overload", " 4  No response"])
  }

  /// The replicas' queues have almost drained when the last of the requests time out.
  @Test func stampede_isAnOverload_besideASlowNodeToo() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect(
      "+9 S +7 w", says: ["22  Database overloaded"], not: ["Timeouts", "Slow responses"])
  }

  @Test func staleReadsOfASideThatHasDied_areNotWritesThatCannotCross() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "a=1,b=1,c=1")
    screen.expect(
      "+11 P Enter +8 Down Down K +8 w", says: ["settles for the replicas"], not: ["can't cross"])
  }

  @Test func retransmissions_overflowTheQueueOfASlowNode() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "3", "workload.rate=600")
    screen.expect("+12 S +5 H +5 L +7 w", says: ["TCP held requests back"])
  }

  @Test func replacedBurst_isNotBlamed() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+16 B +8", says: ["traffic is 5x normal"], not: ["4x normal"])
  }

  @Test func partitionAroundADeadNode_takesNoReplica() throws {
    var screen = try ScriptedScreen(builtIn: "kill-one")
    screen.expect("+6 P Down Enter +5 K +14", says: ["No quorum: n1 and n3 are down;"])
  }

  @Test func partitionWhoseOnlySideIsDead_takesNoReplica() throws {
    var screen = try ScriptedScreen(builtIn: "power-failure")
    screen.expect(
      "+2 Y +6 Down Down K +5 P Enter +4",
      says: ["No quorum: n1 has a gray failure and n3 is down;"])
  }

  @Test func partition_isNotSaidToBringMoreRequests() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+5 P Enter +5 H +3 P Enter +6", says: ["overloaded"], not: ["so more requests"])
  }

  /// About as many fail without the kill, when the popular key expires during the burst.
  @Test func queuesThatHaveJustFilled_areNotBlamedOnAKill() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+6 B +2 K +2", says: ["Full queues"], not: ["No response: n1 is down"])
  }

  @Test func deadNode_losesNoMessages() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=3,b=2", "workload.rate=600")
    screen.expect("+10 L +2 K +8 P Enter +2", says: ["Server unreachable"], not: ["Packet loss"])
  }

  @Test func nodeThatIsSlowAgain_isNotSaidToHaveRecovered() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+12 B +4 Down Down S +7 S +9", says: ["Replica lag"], not: ["was slow"])
  }

  @Test func remotePartition_takesNoLocalReplica() throws {
    var screen = try ScriptedScreen(builtIn: "global-write")
    screen.expect("+20 Down Y +5 w", says: ["No local replica"], not: ["partitioned and n2"])
  }

  @Test func slowNode_isNamedBesideTheBurstThatOverloadsIt() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=2,b=2,c=2", "workload.rate=600")
    screen.expect(
      "+2 S +3 B +5", says: ["overloaded: traffic is 5x normal and n1 is 10 times slower"])
  }

  /// The scenario adds a node at 15s, after the diagnosed requests.
  @Test func lostQuorum_keepsItsFaultsAfterAChange() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect(
      "+5 Down K +4 P Enter +6", says: ["No quorum: n2 is down"])
    screen.expect("w", says: ["needs to serve. Fault: kill n2."])
  }

  @Test func hotKeyWithoutAQuorum_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect(
      "+2 Down Down K +4 Down K +4 Down Down K +2", says: ["the hot key user:1 has no quorum"])
  }

  @Test func bottleneck_isNamedBesideAKill_butNotForItsFailedWrites() throws {
    var service = try ScriptedScreen(builtIn: "bigger-server")
    service.expect("+2 H +5 Down Down K +2", says: ["Without any fault, 4"])
    var cache = try ScriptedScreen(builtIn: "bounded-cache")
    cache.expect("+12 P Enter +3 Down K +4", says: ["n2", "of writes"], not: ["is the bottleneck"])
  }

  @Test func severalPartitions_areNamedByTheirSides() throws {
    var screen = try ScriptedScreen(builtIn: "one-way-cut")
    screen.expect("+2 P Enter +3 P Enter +3", says: ["partitioned twice: n1 ╱ n2 n3 ╱ n4 n5"])
  }

  @Test func isolatedCoordinator_isNamedBesideADeadNode() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect(
      "+1 :partition_peers_n1 +4 Down Down K +5",
      says: ["n1, which can't reach a quorum (partition, n3 down)"])
  }

  @Test func writesLostWithACache_areNotBlamedOnANode() throws {
    var screen = try ScriptedScreen(builtIn: "write-back-loss")
    screen.expect("+9 Down Down K +4 B +12 w", says: ["had been lost. Fault: kill c-east."])
  }

  @Test func requestsForwardedToADeadFormerReplica_haveACause() throws {
    var screen = try ScriptedScreen(builtIn: "shard-split")
    screen.expect("+8 B +8 S +8", says: ["went to n2"], not: ["Timeouts", "Also: n1"])
  }

  @Test func overloadAfterAHeal_isNotBlamedOnALongDeadNodeAlone() throws {
    var screen = try ScriptedScreen(builtIn: "one-way-cut")
    screen.expect("+4 K +37", says: ["at the heal"], not: ["which overloads"])
  }

  @Test func causeThatIsAsBadWithoutTheLatestFault_isNamedToo() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "a=3")
    screen.expect(
      "+3 L +4 Y +2", says: ["Without gray n1, 100% of requests wait: packet loss"])
  }

  @Test func readsThatWaitAtTheCDN_haveTheCauseBehindIt() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop")
    screen.expect("+15 :kill_service1 +4", says: ["service1"])
    let causes = Diagnosis(screen.simulation).failures.map(\.kind)
    #expect(causes == [.unresponsive])
  }

  @Test func endedFault_isNamedInThePastTense() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+10 Down Down K +3 B +7", says: ["(n1 was down"], not: ["is back"])
  }

  @Test func settingThatMultipliesTheHarmOfAFault_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+2 Y +23", says: ["Without cache.bound = 1.25, "])
  }

  @Test func burstOnAHotKey_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+9 K +10 H +4", says: ["(burst, hot key, n1 down)"], not: ["Hot key:"])
  }

  @Test func hotKeyUnderABurst_explainsWhichServersAreOverloaded() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect("+5 B +7 B +7", says: ["user:1 concentrates the load on n1, n4 and n8"])
  }

  /// The hot key is cleared first, so the kill is at first tried only together with it.
  @Test func faultThatMakesItWorse_isNamedAfterAHarmlessOne() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "a=3,b=2")
    screen.expect("+5 H +9 Down Down K +5 Down Y +8", says: ["Without kill n3"])
  }

  @Test func hotKeyThatHasJustEnded_isInThePast() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 Y +4 H +10", says: ["Before the hot key ended at 00:16"])
  }

  /// America's only running node is gray, and the writes need a local quorum.
  @Test func dataCenterWithOnlyAGrayNode_hasNoLocalReplica() throws {
    var screen = try ScriptedScreen(builtIn: "global-write")
    screen.expect("+9 K +13 Down Y +6", says: ["n1 is dead"], not: ["everywhere 100%"])
    screen.expect("w", says: ["No local replica"], not: ["No replica responds"])
  }

  /// The dead n3 is in another group, which still has its majority.
  @Test func lostQuorum_namesTheFaultsThatMatter() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect("+2 Down Down K +17", says: ["No quorum: n4 and n5 are down;"])
  }

  @Test func overloadFromBeforeTheFaults_isNotBlamedOnThem() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+5 L +4", says: ["Without any fault, 4"])
  }

  @Test func deadShardBesideAPartition_isNotTheOnlyCause() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "east=2,west=1")
    screen.expect(
      "+2 P Enter +6 Down Down K +9", says: ["unavailable: the network is partitioned and n3"])
  }

  @Test func fewLateRequests_displaceNoLargerCause() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "5", "workload.rate=600")
    screen.expect("+7 Down Y +8 Down Down K +9", says: ["No response"], not: ["wait for n4"])
  }

  @Test func keysWithoutAReplica_nameEveryFaultThatTookOne() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    let text = screen.text(after: "+10 P Enter +8 Y +9")
    #expect(text.contains(/Why +No replica responds: [^\n]*n1[^\n]*gray/), "\(text)")
  }

  @Test func quorumLostToAPartitionAndAKill_namesTheKill() throws {
    var screen = try ScriptedScreen(builtIn: "partition")
    screen.expect("+22 K +4", says: ["partitioned and n1 is down; clients can't reach a quorum"])
  }

  @Test func faultThatDidMostOfTheHarmBeforeAKill_isNamedToo() throws {
    var screen = try ScriptedScreen(builtIn: "shard-split")
    screen.expect("+10 L +3 S +6 Down K +8", says: ["n2 is down", "Packet loss: n1 loses 20%"])
  }

  @Test func grayNodeThatRequestsRunInto_isNamedBesideAPartition() throws {
    var screen = try ScriptedScreen(builtIn: "skewed-clocks")
    let text = screen.text(after: "+9 K +2 Down Y +3 P Enter +4")
    #expect(text.contains(/Why [^\n]*n2 gray/), "\(text)")
  }

  /// Each dead node lowers the shares of keys that the sentence gives.
  @Test func sharesOfKeysWithAQuorum_nameAllFaultsBehindThem() throws {
    var screen = try ScriptedScreen(builtIn: "read-repair-only")
    screen.expect("+9 K +3 P Enter +9", says: ["partitioned, and n1 and n3 are down"])
  }

  @Test func localLevel_countsLocalReplicas() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=3,b=3")
    screen.expect("+2 K +5 Down K +2", says: ["1/3 local"])
  }

  @Test func unreachableNodeWithoutWords_doesNotLookDead() throws {
    var screen = try ScriptedScreen(small: Catalog.find("raft-dc-outage", folder: nil))
    let text = screen.text(after: "+6 P Enter +3 Down Down K +2 Down Y +5")
    #expect(text.contains(/n6 [^a-z\n]*✂/) && text.contains(/n3 +✗/), "\(text)")
  }

  @Test func killThatMakesQuorumsWaitForASlowNode_isNamed() throws {
    var screen = try ScriptedScreen(small: Catalog.find("read-write-back", folder: nil))
    screen.expect(
      "+3 S +2 Down Down K +8", says: ["Slow responses", "Without kill n3  reads  100% fresh"])
  }

  @Test func overlappingBursts_haveOneSize() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect(
      "+4 B +8 K +3 B +6", says: ["overloaded: traffic is 5x normal and n1 is down"],
      not: ["4x normal"])
  }

  @Test func deadMajority_outranksThePartition() throws {
    var screen = try ScriptedScreen(product: "cockroachdb", nodes: "a=2,b=1")
    screen.expect(
      "+3 Down K +4 Down Down K +2 P Enter +9", says: ["No quorum: n2 and n3 are down;"])
  }

  @Test func partitionThroughOneDataCenter_saysWhereTheClientsAre() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "a=3")
    screen.expect("+2 P Enter +3 P Enter +8", says: ["clients can't reach the primary n1"])
  }

  @Test func hotKeyWithoutAQuorum_explainsWhyNearlyAllFail() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+5 P Enter +3 Down Down K +9", says: ["the hot key user:1"])
  }

  @Test func staleReadsAfterASplitBrain_areOfLostWrites() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    _ = screen.text(after: "+8 Down K +23")
    #expect(Diagnosis(screen.simulation).staleReads.map(\.kind) == [.lostWrite])
  }

  @Test func outageOfTheLastSecond_isInTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+10 H +3 Y +4", says: ["failed, and at least ", "% since 00:16"])
  }

  @Test func overloadBeforeAnEarlyFault_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+2 L +4", says: ["Without any fault"])
  }

  @Test func requestsThroughALeavingNode_runIntoThePartition() throws {
    var screen = try ScriptedScreen(product: "multi-primary", nodes: "6", "workload.rate=600")
    screen.expect(
      "+4 D +5 P Enter +13 w", says: ["Server unreachable"], not: ["no fault or full queue"])
  }

  @Test func overloadDuringABurst_namesTheBurst() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    let text = screen.text(after: "+9 Down Down K +3 Down S +6 Down K +4")
    #expect(text.contains(/Why [^\n]*(4x normal|burst)/), "\(text)")
  }

  @Test func partition_keepsItsNameAfterARemoval() throws {
    var screen = try ScriptedScreen(builtIn: "partition")
    screen.expect("+20 D +3", says: ["east ╱ west"], not: ["half ╱ half"])
  }

  @Test func retryStorm_isNotBlamedOnALaterFault() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    screen.expect("+20 Down S +6", says: ["burst until 00:15, and retries"])
  }

  @Test func lackOfAnyReplica_namesTheFaultsOnTheFailingSide() throws {
    var near = try ScriptedScreen(product: "multi-primary", nodes: "a=3,b=3")
    near.expect("+2 K +5 P Enter +7", says: ["partitioned and n1 is down; some keys"])
    var far = try ScriptedScreen(product: "couchdb", nodes: "a=2,b=2,c=1")
    far.expect(
      "+2 Y +4 P Enter +12", says: ["No replica responds: the network is partitioned, and some"])
  }

  @Test func labels_countOnlyWhatTheClusterHas() throws {
    var local = try ScriptedScreen(builtIn: "global-write")
    local.expect("+24", says: ["reaches 1/3 ✓ local quorum"])
    var small = try ScriptedScreen(product: "cassandra", nodes: "3")
    small.expect("+2 D +9", says: ["only 2 nodes"])
    var sparse = try ScriptedScreen(builtIn: "default", "workload.keys=5")
    sparse.expect("+2 K +2", says: ["% of ring", "lost a replica"], not: ["% of keys"])
  }

  @Test func conflictsThatABurstAdds_outrankAHarmlessSlowNode() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "6", "workload.rate=600")
    screen.expect("+3 S +3 B +7", says: ["last-write-wins kept one"], not: ["within the timeout"])
  }

  @Test func grayReplica_failsTheWritesThatPassThroughIt() throws {
    var screen = try ScriptedScreen(small: Catalog.find("add-replica", folder: nil))
    screen.expect("+12 S +3 Down Y +9", says: ["clients send requests through n2"])
  }

  /// The cache's one key expires every few seconds, so half a second can have no hit at all.
  @Test func hitRatio_isOfTheRequestsThatTheHeadlineDescribes() throws {
    var screen = try ScriptedScreen(small: Catalog.find("stampede", folder: nil))
    let text = screen.text(after: "+11 Down Y +9 P Enter +5")
    let ratio = try #require(text.firstMatch(of: /replicas │ east (\d+)%/), "\(text)")
    #expect(text.contains("97% fresh") && Int(ratio.1)! > 80, "\(text)")
  }

  @Test func causeBeforeAKill_isTheNodesEarlierFault() throws {
    var screen = try ScriptedScreen(builtIn: "rolling-restart")
    screen.expect("+9 Down Y +11", says: ["Before 00:20", "(n2 gray"], not: ["n2 down)"])
  }

  @Test func quorumOfMovingKeys_isThatOfWrites() throws {
    var screen = try ScriptedScreen(builtIn: "read-write-back")
    screen.expect("+2 P Enter +13 D +4", says: ["write quorum:"], not: ["for 0% of keys"])
  }

  @Test func risingFailures_areExplained() throws {
    var screen = try ScriptedScreen(builtIn: "slow-store-backs-up")
    screen.expect(
      "+4 H +8 a +4", says: ["Failures are rising", "Slow responses:"], not: ["within the timeout"])
  }

  @Test func overloadAtAHeal_isNotAnOldOne() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect(
      "+3 P Enter +8 U +1 w", says: ["all at once at the heal", "Heal not detected"],
      not: ["still overloaded"])
  }

  @Test func faultThatBeginsAsAnotherEnds_continuesItsIncident() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+14 Down Down K +6 H +6 w", says: ["since the start"])
  }

  @Test func partitionThroughADataCenter_saysWhereItsClientsAre() throws {
    var screen = try ScriptedScreen(product: "multi-primary", nodes: "a=2,b=2,c=2")
    screen.expect("+2 P Enter +5 P Enter +6 w", says: ["separates n4 from the clients"])
  }

  @Test func stuckFetch_namesCoalescing() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+11 Y +14 w", says: ["coalesced"])
  }

  @Test func partitionThatLeavesOnlyALossyNode_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "power-failure")
    screen.expect("+12 L +5 P Enter +8 Down Down K +9", says: ["Without the partition and kill n3"])
  }

  @Test func faultThatAddsNothingToFullQueues_hasItsWhatIf() throws {
    var screen = try ScriptedScreen(builtIn: "slow-store-backs-up")
    #expect(screen.whatIfs(after: "+2 A +14 L +7")["without lossy n1"] != nil)
  }

  /// The scenario splits the key at 20s, after the diagnosed requests.
  @Test func overloadBeforeAChange_keepsItsServers() throws {
    var screen = try ScriptedScreen(builtIn: "split-key")
    screen.expect(
      "+11 Down Y +2 B +7 w", says: ["n4, n8 and n9 could handle, most of them for one key"])
  }

  @Test func uniformKeys_areNeverPopular() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    screen.expect("+7 a +5 P Enter +11 w", says: ["No quorum"], not: ["popular"])
  }

  @Test func cacheThatHidesALostQuorum_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+12 P Enter +8 w", says: ["hits the cache needs no replica"])
  }

  @Test func laterKillThatTookAQuorum_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    screen.expect(
      "+17 Down Down K +9 Down K +7 w",
      says: ["could respond. Faults: the partition until 00:20; kill n3."])
  }

  @Test func strandedWrites_areNoLag() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+10 B +7 P Enter +7 A +5", says: ["Lost writes"], not: ["Replica lag"])
  }

  @Test func hotKeyWithoutAWriteQuorum_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+5 K +9 C +8", says: ["the hot key user:1 has no quorum"])
  }

  @Test func clientsWhoseNodesWereRemoved_useAnotherDataCenter() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=2,b=1")
    screen.expect("+2 Down Down K +6 D +5", says: ["Clients in b now use another data center"])
  }

  @Test func sloppyQuorumThatNeedsALossyNode_blamesNoDetectedCrash() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "5")
    screen.expect(
      "+3 P Enter +2 Down K +3 Down L +5",
      says: ["Why    Packet loss: ", "(partition, n3 lossy)", "Without kill n2, "],
      not: ["No response"])
  }

  @Test func evenSplit_leavesNeitherSideAQuorum() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "a=3,b=3")
    screen.expect("+9 H +4 Y +9 P Enter +8", says: ["clients can't reach a quorum"])
  }

  @Test func causeThatTakesOverAfterThePeriod_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "cache-loss")
    screen.expect(
      "+6 Y +8 H +5 C +4", says: ["far more", "Main cause since 00:22.0: Hot key"])
  }

  @Test func sloppyQuorumThatNeedsAGrayNode_blamesNoDetectedPartition() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak")
    screen.expect("+11 Down Y +7", says: ["No response"], not: ["Server unreachable"])
  }
}
