import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// The row "Why" blames what harms clients now, and nothing that merely happened nearby.
@Suite struct PresentCauseTests {
  @Test func staleReadsOfASideThatHasDied_areNotWritesThatCannotCross() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "a=1,b=1,c=1")
    screen.expect(
      "+11 P Enter +8 Down Down K +8 w", says: ["settles for the replicas"], not: ["can't cross"])
  }

  @Test func partition_isNotSaidToBringMoreRequests() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+5 P Enter +5 H +3 P Enter +6", says: ["overloaded"], not: ["so more requests"])
  }

  @Test func deadNode_losesNoMessages() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=3,b=2", "workload.rate=600")
    screen.expect("+10 L +2 K +8 P Enter +2", says: ["Server unreachable"], not: ["Packet loss"])
  }

  @Test func nodeThatIsSlowAgain_isNotSaidToHaveRecovered() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+12 B +4 Down Down S +7 S +9", says: ["Replica lag"], not: ["was slow"])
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

  /// The hot key is cleared first, so the kill is at first tried only together with it.
  @Test func faultThatMakesItWorse_isNamedAfterAHarmlessOne() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "a=3,b=2")
    screen.expect("+5 H +9 Down Down K +5 Down Y +8", says: ["Without kill n3"])
  }

  @Test func hotKeyThatHasJustEnded_isInThePast() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 Y +4 H +10", says: ["Before the hot key ended at 00:16"])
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

  @Test func faultThatDidMostOfTheHarmBeforeAKill_isNamedToo() throws {
    var screen = try ScriptedScreen(builtIn: "shard-split")
    screen.expect("+10 L +3 S +6 Down K +8", says: ["n2 is down", "Packet loss: n1 loses 20%"])
  }

  @Test func grayNodeThatRequestsRunInto_isNamedBesideAPartition() throws {
    var screen = try ScriptedScreen(builtIn: "skewed-clocks")
    let text = screen.text(after: "+9 K +2 Down Y +3 P Enter +4")
    #expect(text.contains(/Why [^\n]*n2 gray/), "\(text)")
  }

  @Test func unreachableNodeWithoutWords_doesNotLookDead() throws {
    var screen = try ScriptedScreen(small: Catalog.find("raft-dc-outage", folder: nil))
    let text = screen.text(after: "+6 P Enter +3 Down Down K +2 Down Y +5")
    #expect(text.contains(/n6 [^a-z\n]*✂/) && text.contains(/n3 +✗/), "\(text)")
  }

  @Test func partitionThroughOneDataCenter_saysWhereTheClientsAre() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "a=3")
    screen.expect("+2 P Enter +3 P Enter +8", says: ["clients can't reach the primary n1"])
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

  @Test func requestsThroughALeavingNode_runIntoThePartition() throws {
    var screen = try ScriptedScreen(product: "multi-primary", nodes: "6", "workload.rate=600")
    screen.expect(
      "+4 D +5 P Enter +13 w", says: ["Server unreachable"], not: ["no fault or full queue"])
  }

  @Test func partition_keepsItsNameAfterARemoval() throws {
    var screen = try ScriptedScreen(builtIn: "partition")
    screen.expect("+20 D +3", says: ["east ╱ west"], not: ["half ╱ half"])
  }

  @Test func labels_countOnlyWhatTheClusterHas() throws {
    var local = try ScriptedScreen(builtIn: "global-write")
    local.expect("+24", says: ["reaches 1/3 ✓ local quorum"])
    var small = try ScriptedScreen(product: "cassandra", nodes: "3")
    small.expect("+2 D +9", says: ["only 2 nodes"])
    var sparse = try ScriptedScreen(builtIn: "default", "workload.keys=5")
    sparse.expect("+2 K +2", says: ["% of ring", "lost a replica"], not: ["% of keys"])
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

  @Test func risingFailures_areExplained() throws {
    var screen = try ScriptedScreen(builtIn: "slow-store-backs-up")
    screen.expect(
      "+4 H +8 a +4", says: ["Failures are rising", "Slow responses:"], not: ["within the timeout"])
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

  @Test func uniformKeys_areNeverPopular() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    screen.expect("+7 a +5 P Enter +11 w", says: ["No quorum"], not: ["popular"])
  }

  @Test func strandedWrites_areNoLag() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+10 B +7 P Enter +7 A +5", says: ["Lost writes"], not: ["Replica lag"])
  }

  @Test func clientsWhoseNodesWereRemoved_useAnotherDataCenter() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=2,b=1")
    screen.expect("+2 Down Down K +6 D +5", says: ["Clients in b now use another data center"])
  }

  @Test func causeThatTakesOverAfterThePeriod_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "cache-loss")
    screen.expect(
      "+6 Y +8 H +5 C +4", says: ["far more", "Main cause since 00:22.0: Hot key"])
  }

  @Test func grayNodeThatIsItsClientsLast_isSaidToBe() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=2,b=2,c=2", "workload.rate=600")
    screen.expect(
      "+8 K +4 Down Y +8 Down Down K +8", says: ["clients in a have only n2 left"],
      not: ["keys that have lost"])
  }
}
