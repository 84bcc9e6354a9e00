import ScenarioFiles
import Testing

/// A harm is attributed to the faults that it needs, and to no others.
@Suite struct AttributionTests {
  private func small(_ name: String) throws -> ScriptedScreen {
    try ScriptedScreen(small: Catalog.find(name, folder: nil))
  }

  @Test func staleReadsOfAHealthyCache_haveNoFault() throws {
    var screen = try small("write-back-loss")
    screen.expect("+4 P Enter +5 Down Down K +5 C +3", says: ["Without any fault, "])
    screen.expect("w", says: ["stale without any fault", "hidden"], not: ["Main fault"])
  }

  /// The clients' side has three voters of five, so either kill takes its majority.
  @Test func twoKillsThatStandInForEachOther_areBothNamed() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "5")
    screen.expect(
      "+10 Down K +6 Down K +2 P Enter +8 w",
      says: ["Faults: kill n2; kill n3; the partition.", "without kill n2 and kill n3"])
  }

  @Test func killBeyondAPartition_isNoFaultOfAnOverload() throws {
    var screen = try small("default")
    screen.expect("+9 Down Down K +8 P Enter +4 B +5 w", says: ["Fault: burst x5."])
  }

  @Test func killThatMakesQuorumsNeedAGrayNode_worsensIt() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "east=6")
    screen.expect("+4 Down Y +5 Down K +7 w", says: ["gray n2. Made worse by kill n3"])
  }

  @Test func overloadOfAHealthyCluster_isQuotedBesideAnotherCause() throws {
    var screen = try small("bigger-server")
    screen.expect("+7 L +5 S +6 C +6", says: ["can't keep up. Without any fault"])
  }

  @Test func shardsThatStillServe_areNotSaidToHaveStopped() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "3")
    screen.expect(
      "+12 P Enter +8 P Enter +6 Down Y +4", says: ["can't reach the masters"],
      not: ["all shards stopped", "stops serving"])
    screen.expect("+5", says: ["all shards stopped", "stops serving"])
  }

  /// Each side promotes a replica for the group whose primary is dead.
  @Test func writesOfTheSecondOfTwoNewPrimaries_areLostInTheSplitBrain() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    screen.expect(
      "+3 Down Down K +3 H +2 Down K +5", says: ["lost in the split brain"],
      not: ["in the failover"])
  }

  @Test func killThatShrinksOneSide_isAFaultOfItsQuorums() throws {
    var screen = try small("retry-storm")
    screen.expect("+2 P Enter +7 K +3", says: ["too few replicas (partition, n1 down)"])
  }

  @Test func killBeyondAPartition_takesNoServerFromTheseClients() throws {
    var screen = try ScriptedScreen(builtIn: "dc-outage")
    screen.expect("+4 H +4 Down Down K +2 P Enter +7", says: ["No quorum"])
    screen.expect("w", says: ["Faults: the partition; the outage. Now: clients in west"])
  }

  @Test func clientsWithoutAnyReplica_awaitNoFailover() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+9 P Enter +8", says: ["seen by n4"])
    screen.expect("w", says: ["clients in west can't reach any replica"])
  }

  @Test func writesThatAnFsyncWouldSave_areLostInTheCrash() throws {
    let keys = "+2 P Enter +9 Down K +9"
    var unsynced = try ScriptedScreen(product: "scylladb", nodes: "5", "workload.rate=600")
    unsynced.expect(keys, says: ["lost in the crash at 00:11"], not: ["dropped messages"])
    var synced = try ScriptedScreen(
      product: "scylladb", nodes: "5", "workload.rate=600", "storage.fsync=true")
    synced.expect(keys, says: [" 0 lost"])
  }

  @Test func endOfAHarmfulBurst_datesItsFigures() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect(
      "+2 B +3 Down Y +7", says: ["Measuring. Just before 00:", "burst x5 ended at 00:12"])
  }

  @Test func reliefByAHotKey_followsTheShareThatFell() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "east=3,west=3", "workload.rate=600")
    let text = screen.text(after: "+11 P Enter +6 S +8 H +7")
    let pair = try #require(
      text.firstMatch(of: /(\d+)% → (\d+)% +that key fares better/), "\(text)")
    #expect(Int(pair.2)! < Int(pair.1)!)
  }

  @Test func leaderThatHasSteppedDown_claimsNothing() throws {
    var screen = try ScriptedScreen(
      product: "cockroachdb", nodes: "east=2,west=1", "workload.rate=600")
    screen.expect("+5 Y +7 S +2 P Enter +7", says: ["n3 steps down"], not: ["☆"])
  }

  @Test func burstThatAnotherReplaces_endsWithThatOne() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    screen.expect("+8 B +10", says: ["burst until 00:15"], not: ["until 00:10"])
  }

  @Test func endedFault_saysSoWithoutRoomForItsHeal() throws {
    var screen = try small("raft-one-way")
    screen.expect("+11 Down Y +8 P Enter +6", says: ["another partition east ╱ west, ended"])
  }

  @Test func partitionThatPreventsAFailover_isAFault() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "6")
    screen.expect("+2 P Enter +3 Down K +13 w", says: ["Faults: the partition; kill n2."])
  }

  /// The only failures are of requests that were in flight when the outage began.
  @Test func action_isNotChargedWithTheNextFault() throws {
    var screen = try ScriptedScreen(builtIn: "raft-dc-outage")
    let text = screen.text(after: "+9 B +3 Down K +7 H +5")
    #expect(text.contains(/H hot key +first 1.0s: (?!failed)/), "\(text)")
  }

  @Test func locationWithFailuresAndWaits_namesBoth() throws {
    var screen = try ScriptedScreen(
      product: "multi-primary", nodes: "east=3,west=3", "workload.rate=600")
    screen.expect("+7 Down Down Y +2 P Enter +5 H +7", says: ["% fail/wait"])
  }

  @Test func slowRequests_nameBothFaults_butNoOldFlush() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+9 C +5 Down Down S +9 Down K +8", says: ["Without slow n3", "Without kill n4"])
    screen.expect("w", says: ["the real run"], not: ["without cold caches"])
  }

  @Test func fencingThatHasEnded_staysAGap() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+10 Down Down L +6 S +4", says: ["fenced for 5.0s"])
    screen.expect("+4", says: ["longest gap: 5."])
    screen.expect("w", says: ["n2 was fenced", "from 00:15 to 00:20"])
  }

  @Test func rareStaleReadsOfABurst_areExplained() throws {
    var screen = try small("join-under-load")
    screen.expect("+11 H +4 C +6 B +4", says: ["Why  Cache: "])
    screen.expect("w", says: ["00:21; burst x5"])
  }

  @Test func grayFailureOfANodeThatStaysDead_endsWithItsKill() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+8 Y +9 D +3 w", says: ["gray n1 until 00:10"])
  }

  @Test func overloadThatPredatesAFault_isOnlyPartlyDueToIt() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+9 L +9 Y +9 w", says: ["Some are due to"], not: ["Main fault: gray"])
  }

  @Test func plannedActionThatIsRefused_saysWhy() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+11 Down K +8 D +7", says: ["not done: decommission n1"])
  }

  @Test func diagram_marksLossyAndUnreachableMachines() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop")
    screen.expect("+1 L +1 P Enter +1", says: ["web1 ≈", "n4 ✂"], not: ["n1 ✂"])
  }
}
