import ClusterSim
import Products
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard

/// The screens blame what harms clients now, and nothing that merely happened nearby.
@Suite struct PresentCauseTests {
  @Test func restartedNodeWithAnOldShardMap_isNotCalledAChangeOfPrimary() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect("+31", says: ["n2 is back, but"], not: ["a change of primary"])
  }

  @Test func requestsForwardedToADeadFormerReplica_haveACause() throws {
    var screen = try ScriptedScreen(builtIn: "shard-split")
    screen.expect("+8 B +8 S +8", says: ["went to n2"], not: ["Timeouts", "Also: n1"])
  }

  @Test func overloadAfterAHeal_isNotBlamedOnALongDeadNodeAlone() throws {
    var screen = try ScriptedScreen(builtIn: "one-way-cut")
    screen.expect("+4 K +37", says: ["can't catch up yet"], not: ["which overloads"])
  }

  @Test func newPrimaryAcrossAPartition_isNoFinishedFailover() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect(
      "+10 P Enter +10 P Enter +3 w", says: ["the partition keeps"], not: ["had yet to learn"])
  }

  /// Two of three masters are dead, and the masters are the voters.
  @Test func failoverThatCannotCome_hasNoCountdown() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "6")
    screen.expect(
      "+6 K +4 Down Down K +4", says: ["no replica can get a majority", "so no failover"],
      not: ["s of 19s"])
  }

  @Test func causeThatIsAsBadWithoutTheLatestFault_isNamedToo() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "a=3")
    screen.expect("+3 L +4 Y +2", says: ["Without that, as many fail: packet loss."])
  }

  /// n1 is partitioned from its peers, but serves until the node timeout fences it.
  @Test func masterThatStillServes_lacksNoQuorum() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "dc=6", "workload.rate=600")
    screen.expect(
      "+8 P Down Enter +8 L +5", says: ["Why    Packet loss"], not: ["No quorum"])
  }

  @Test func readsThatWaitAtTheCDN_haveTheCauseBehindIt() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop")
    screen.expect("+15 :kill_service1 +4", says: ["service1"])
    let causes = Diagnosis(screen.simulation).failures.map(\.kind)
    #expect(causes == [.unresponsive])
  }

  @Test func readsThatWaitAtTheCDN_blameADeadWebServer() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop")
    screen.expect("+8 Down K +6 w", says: ["No response", "web2"], not: ["Timeouts"])
  }

  @Test func endedFault_isNamedInThePastTense() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+10 Down Down K +3 B +7", says: ["n1 was down)"], not: ["is back"])
  }

  @Test func faultThatIsNotToBlame_isStillInTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+2 Down K +7 a +3", says: ["n2 down, but the cache is the bottleneck"])
  }

  @Test func queuesThatCollapse_areNotCalledCP() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    screen.expect("+7 C +6 P Enter +9", says: ["100% failed"], not: ["CP"])
  }

  @Test func emptiedCaches_haveNoHitRatioBeforeOneIsMeasured() throws {
    var screen = try ScriptedScreen(builtIn: "cold-cache")
    screen.expect("+25", says: ["empty the caches"], not: ["hit ratio fell"])
    screen.expect("+2", says: ["hit ratio fell"])
  }

  @Test func settingThatMultipliesTheHarmOfAFault_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+2 Y +23", says: ["Worse with cache.bound = 1.25."])
  }

  @Test func faultThatNoRequestRecords_isNamedByItsCost() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+5 Y +8 L +7 w", says: ["worse with lossy n1"])
  }

  @Test func burstThatReplacesAnother_beginsNoNewIncident() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+10 B +8 w", says: ["since 00:10"], not: ["since 00:14", "since 00:15"])
  }

  /// East has three of five replicas, but n1's acknowledgment doesn't count while it leaves.
  @Test func writesDuringARemoval_needTheReplicasThatStay() throws {
    var screen = try ScriptedScreen(builtIn: "bridge")
    screen.expect("+3 P Enter +3 D +4", says: ["keys are moving", "3/5 ✗ no writes"])
    #expect(screen.simulation.availableKeys(location: 0) == (reads: 1, writes: 0))
    #expect(Diagnosis(screen.simulation).byLocation[0][.write].succeeded == 0)
  }

  @Test func leaderAcrossAPartition_isMarked() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect("+12 P Enter +6", says: ["★ 1 shard ✂"])
  }

  @Test func removalThatIsStuck_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+15 Down Y +9 Down Down K +7", says: ["not done yet"])
  }

  @Test func fewWrites_areCounted() throws {
    var screen = try ScriptedScreen(builtIn: "scatter-gather")
    let text = screen.text(after: "+7 B +4 Down L +7")
    let writes = Diagnosis(screen.simulation).outcomes[.write]
    #expect(text.contains("\(writes.succeeded)/\(writes.total) ok"))
  }

  @Test func burstOnAHotKey_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+9 K +10 H +4", says: ["overloaded: traffic is 4x normal"], not: ["Hot key:"])
  }

  @Test func sharesOfHarm_sayWhenTheirRequestsBegan() throws {
    var screen = try ScriptedScreen(builtIn: "gray-failure")
    screen.expect("+2", says: ["Healthy"], not: ["sent 00:"])
    screen.expect("Y +6", says: ["sent 00:05-00:07"])
  }

  /// With R=1 W=1, the dead node can be removed, which ends its fault in that run only.
  @Test func oppositeTradeoff_isMeasuredAfterARemoval() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+10 Down K +4 P Enter +5 D +7", says: ["With a"], not: ["measuring"])
  }

  @Test func spikeThatTheBaselineHasToo_isNoHarmOfAFailure() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+5 x +1", says: ["clock skew"], not: ["from 4.5s to 4.6s", "1% fail from"])
  }

  @Test func repeatedFault_leavesTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "partition")
    screen.expect("+14 P Enter +6", says: ["repeats the fault", "are failing"], not: ["Measuring"])
  }

  @Test func warningOfChance_outranksThePlan() throws {
    var screen = try ScriptedScreen(builtIn: "slow-node")
    screen.expect("+10 L +6 H +8", says: ["differences may be chance"])
  }

  @Test func harmfulFault_keepsItsRowAmongHarmlessOnes() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 Y +4 C +2 H +2 Down S +2 Down S +2", says: ["Y n1 gray failure"])
  }

  @Test func longestGap_coversEveryElectionDuringAFault() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect("+6 L +5", says: ["longest gap: 267ms"])
  }

  @Test func earlierOverload_isNotBlamedOnTheKeyThatIsHotNow() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect("+3 B +15 w", says: ["Database overloaded", "burst x5"])
  }

  @Test func overloadBeforeAPartition_keepsItsOwnFault() throws {
    var screen = try ScriptedScreen(product: "postgresql-plain", nodes: "a=3,b=3")
    screen.expect("+11 S +6 B +2 P Enter +8 w", says: ["burst x5"], not: ["worse with burst"])
  }

  @Test func primaryWithoutItsLease_isStillThere() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+5 L +7 Y +6", says: ["✗ primary can't serve"], not: ["✗ no primary"])
  }

  @Test func loadThatHasJustEnded_isNamedBesideTheActiveFaults() throws {
    var screen = try ScriptedScreen(small: Catalog.find("cache-loss", folder: nil))
    screen.expect("+4 B +8 K +3", says: ["Earlier burst; n1 down."])
  }

  /// A slow node makes some of a retry storm's requests fail that would otherwise still wait.
  @Test func waitsThatTurnIntoFailures_areOneCost() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    screen.expect("+10 Y +12 Down S +6", says: ["failed or waited 100% → 100%"])
  }

  @Test func noteOnTheModel_leavesTheCostOnASmallScreen() throws {
    var cluster = UserCluster()
    try cluster.apply(product: "riak")
    var screen = try ScriptedScreen(small: cluster.scenario())
    screen.expect("+2 Y +4", says: ["Generic model", "first 3.0s", "Why", "Without gray n1"])
  }

  @Test func shortestWordingOfLosses_hasTheirTotal() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    _ = screen.text(after: "+15")
    let lost = screen.simulation.lostWrites
    let wording = Losses.wordings(screen.simulation).last?.text ?? ""
    #expect(lost.count(.failover) < lost.count)
    #expect(wording.hasPrefix("\(lost.count(.failover)) of \(lost.count) lost in "), "\(wording)")
  }

  @Test func hotKeyUnderABurst_explainsWhichServersAreOverloaded() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect("+5 B +7 B +7", says: ["one key concentrates it on n1, n4 and n8"])
  }

  @Test func staleReadsWithoutReplicaReads_comeFromAStalePrimary() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    screen.expect("+18 w", says: ["Stale primary"], not: ["Replica lag"])
  }

  @Test func barWithoutAnEarlierFault_givesItsTime() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 K +3 a +3", says: ["Without kill n1 at 00:02"])
  }

  @Test func repeatedFault_keepsItsFirstFailures() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 L +4 L +3 w", says: ["since 00:02.0"])
  }

  @Test func actionsOfOneMoment_eachHaveACost() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let text = screen.text(after: "+2 Y Down S +4")
    #expect(text.contains(/gray failure +first 3.0s: failed 0% → \d+%/), "\(text)")
  }

  /// The hot key is cleared first, so the kill is at first tried only together with it.
  @Test func faultThatMakesItWorse_isNamedAfterAHarmlessOne() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "a=3,b=2")
    screen.expect("+5 H +9 Down Down K +5 Down Y +8", says: ["Also: n3 is down."])
  }

  @Test func primaryThatDiesBehindAPartition_isNamed() throws {
    var screen = try ScriptedScreen(product: "postgresql-plain", nodes: "east=2,west=1")
    let text = screen.text(after: "+3 P Enter +5 P Enter +4 K +7")
    #expect(text.contains(/Why [^\n]*n1 is down/), "\(text)")
  }

  @Test func hotKeyThatHasJustEnded_isInThePast() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 Y +4 H +10", says: ["user:1 was hot until 00:16"])
  }

  @Test func killOfAGrayNode_saysWhatItIsComparedWith() throws {
    var screen = try ScriptedScreen(builtIn: "join-under-load")
    screen.expect("+2 Y +8 K +6", says: ["kill n1 (was gray)", "If n1 stayed gray"])
  }

  /// The partition had silenced the west's nodes already.
  @Test func faultBehindAPartition_hasNoDetectionTime() throws {
    var screen = try ScriptedScreen(builtIn: "dc-outage")
    let text = screen.text(after: "+12 P Enter +10")
    #expect(text.contains("outage in west") && !text.contains(/detected in \d+ms/), "\(text)")
  }

  /// With LOCAL_ONE, reads are stale without any fault.
  @Test func staleReads_areNotAllBlamedOnAKill() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "east=2,west=1")
    screen.expect("+7 Down K +7 w", says: ["Stale: Replica lag"], not: ["latest write (kill n2"])
  }

  @Test func partOfTheLostWrites_isGivenWithTheirTotal() throws {
    var screen = try ScriptedScreen(small: Catalog.find("split-brain", folder: nil))
    let text = screen.text(after: "+4 Down Down K +11 Down K +6 H +6")
    let lost = screen.simulation.lostWrites.count
    #expect(
      text.contains("of \(lost) lost writes are stranded"), "\(text)")
  }

  @Test func sidesOfAPartition_areNamedByTheirNodes() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    screen.expect("+1 P Enter +1", says: ["n1…n3 ╱ n4 n5"])
    screen.expect("U +1 :partition_bridge_n2 +1", says: ["n1 n3 ╱ n4 n5"])
  }

  /// Half of the gray node's requests have timed out, and the others are about to.
  @Test func requestsThatFailAfterWaiting_areOneShare() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "3")
    let text = screen.text(after: "+8 Y +10")
    #expect(text.contains(/3\d% of requests fail or wait\./), "\(text)")
  }

  @Test func overloadDuringABurst_namesTheBurst() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+8 L +3 Down K +8 w", says: ["(burst x4"])
  }

  /// The hot key has ended, and retries keep the burst's overload going.
  @Test func retryStorm_hasOneTitle() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    screen.expect("+4 S +3 H +7 K +4 w", says: ["Database overloaded"], not: ["Hot key"])
  }

  /// Clients in b can't reach the lossy n1 at all.
  @Test func waitsBehindAPartition_areNotBlamedOnPacketLossBeyondIt() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=3,b=2", "workload.rate=200")
    let text = screen.text(after: "+2 L +6 P Enter +4 w")
    #expect(text.contains(/\d\s+Packet loss +[\d,]+ +0\s/), "\(text)")
  }

  @Test func replicaThatIsFurthestBehind_showsItsLag() throws {
    var cluster = UserCluster()
    try cluster.apply(product: "mysql")
    try cluster.apply(nodes: "a=2,b=2,c=1")
    var screen = try ScriptedScreen(small: cluster.scenario())
    let text = screen.text(after: "+1 P Enter +3 K +2")
    #expect(text.contains(/n5 ●[^\n]* \d{3} behind/), "\(text)")
  }

  @Test func runsSideBySide_areThoseOfTheBars() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+5 K +5", says: ["Without kill n1"])
    screen.expect("V +0", says: ["no changes"], not: ["R=1 W=1"])
  }

  /// America's only running node is gray, and the writes need a local quorum.
  @Test func dataCenterWithOnlyAGrayNode_hasNoLocalReplica() throws {
    var screen = try ScriptedScreen(builtIn: "global-write")
    screen.expect("+9 K +13 Down Y +6", says: ["n1 is dead"], not: ["everywhere 100%"])
    screen.expect("w", says: ["No local replica"], not: ["No replica responds"])
  }

  @Test func endlessElections_areNoFinishedFailover() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    screen.expect(
      "+2 P Enter +8 Down Y +16", says: ["elections keep"], not: ["had yet to learn"])
  }

  /// The scenario restarts n3 at 30s.
  @Test func refusal_goesBeforeItBecomesFalse() throws {
    var screen = try ScriptedScreen(builtIn: "anti-entropy-only")
    screen.expect("+28 Down Down Y +1", says: ["n3 is already dead"])
    screen.expect("+2", says: ["restart n3"], not: ["already dead"])
  }

  @Test func pageOfFailures_showsTheMasterWithTheMostRequests() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "6", "workload.rate=100")
    let page = screen.text(after: "+5 x +0")
    let shares = page.matches(of: /master dies(?:,| or is wiped) +(\d+)%/).map { Int($0.1)! }
    #expect(shares.count == 2 && shares[0] == shares[1] && shares[0] > 35, "\(page)")
  }

  @Test func leadersThatWereNotReplaced_areNotCalledReplaced() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=1,b=1,c=1", "workload.rate=600")
    screen.expect(
      "+3 P Enter +4 H +7", says: ["clients in c can't reach it"], not: ["just replaced"])
  }

  /// The scenario plans a hot key from 10s to 30s.
  @Test func hotKeyThatReplacesAnother_isComparedWithThat() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect(
      "+12 H +3", says: ["replaces the one from 00:10", "With the earlier hot key"],
      not: ["Without hot key"])
  }

  @Test func hotKeyThatLowersTheFailures_saysWhy() throws {
    var screen = try ScriptedScreen(builtIn: "dc-outage")
    screen.expect("+20 H +4", says: ["that key fares better"])
  }

  @Test func staleReadsOfACache_confineCPToTheDatabase() throws {
    var screen = try ScriptedScreen(small: Catalog.find("write-back-loss", folder: nil))
    screen.expect("+4 K +4 P Enter +2", says: ["DB is CP"])
  }

  /// The dead n3 is in another group, which still has its majority.
  @Test func lostQuorum_namesTheFaultsThatMatter() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect("+2 Down Down K +17", says: ["replicas, but n4 and n5 are down"])
  }

  @Test func overloadFromBeforeTheFaults_isNotBlamedOnThem() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+5 L +4", says: ["Before any fault, 4"])
  }

  /// Under the burst, the traces of the diagnosed requests are gone.
  @Test func keyWithoutAMeasurement_getsNoCheckMark() throws {
    var screen = try ScriptedScreen(
      product: "redis-cluster", nodes: "east=2,west=1", "workload.rate=600")
    screen.expect("+2 L +4 B +7", says: ["east reaches 1/1"], not: ["✓", "% served", "% in time"])
  }

  @Test func oneWayPartition_namesTheBlockedDirection() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+1 :partition_one-way +1", says: ["n1…n4 → n5…n8 blocked"])
    let (first, last) = (screen.simulation.storageNodes[0], screen.simulation.storageNodes[7])
    let links = try #require(screen.simulation.blockedLinks(of: .oneWay).first)
    #expect(links.from.contains(first) && links.to.contains(last))
  }

  /// user:2 has half of user:1's traffic, and fills a third of a small sample now and then.
  @Test func hotKey_isTheMostPopularOne() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+6 P Enter +6 B +9 w", says: ["user:1, which only"], not: ["user:2"])
  }

  @Test func crashThatNoRequestMeets_staysOutOfTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "rolling-restart")
    screen.expect("+11 B +6 L +6", says: ["n2 is down."], not: ["n1 was down"])
  }

  @Test func grayVoter_explainsALeaderWithoutAQuorum() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "3")
    screen.expect("+2 P Enter +8 Down Y +11", says: ["gray nodes vote but store nothing"])
  }

  @Test func groupWithoutAShard_lacksNoPrimary() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect("+14 P Down Enter +9", says: ["group 2: no primary"], not: ["group 3: no"])
  }

  /// The lossy cache happens to be out of rotation for the last seconds that are simulated.
  @Test func pauseOfALastingHarm_isNoEnd() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let page = screen.text(after: "+5 x +30")
    #expect(page.contains(/cache drops 20% of packets +\d+% of reads fail from then on/), "\(page)")
  }

  @Test func writesWithoutAQuorum_areNotSaidToSucceed() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "6")
    screen.expect("+4 K +8 B +3 P Enter +2", says: ["100% of writes"], not: ["succeed late"])
  }

  /// n1 is fenced at 18s, after the diagnosed requests have begun.
  @Test func fencing_explainsNoEarlierRequests() throws {
    var screen = try ScriptedScreen(small: Catalog.find("jepsen-mongodb", folder: nil))
    screen.expect("+5 Down K +13", says: ["clients in b can't reach it"], not: ["n1 is fenced"])
  }

  @Test func deadShardBesideAPartition_isNotTheOnlyCause() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "east=2,west=1")
    screen.expect(
      "+2 P Enter +6 Down Down K +9", says: ["unavailable: the network is partitioned and n3"])
  }

  /// Only a has a gray node, but b's reads are nearly as stale.
  @Test func staleReads_areShownForEachDataCenterThatHasThem() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=3,b=2", "workload.rate=600")
    let text = screen.text(after: "+16 Y +8 B +4")
    #expect(text.contains(/─ a [^╮]*% stale[^\n]* b [^╮]*% stale/), "\(text)")
  }

  @Test func fewLateRequests_displaceNoLargerCause() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "5", "workload.rate=600")
    screen.expect("+7 Down Y +8 Down Down K +9", says: ["No response"], not: ["wait for n4"])
  }

  @Test func usualStaleReads_areNoIncident() throws {
    var screen = try ScriptedScreen(builtIn: "night-box-office")
    screen.expect("+3", says: ["of reads are stale"], not: ["Something is wrong"])
  }
}
