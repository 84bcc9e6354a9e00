import CellUI
import ClusterSim
import Products
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard

/// Panel 6 says what each action cost, and what it is compared with.
@Suite struct CostPanelTests {
  @Test func queuesThatCollapse_areNotCalledCP() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    screen.expect("+7 C +6 P Enter +9", says: ["100% failed"], not: ["CP"])
  }

  @Test func emptiedCaches_haveNoHitRatioBeforeOneIsMeasured() throws {
    var screen = try ScriptedScreen(builtIn: "cold-cache")
    screen.expect("+25", says: ["empty the caches"], not: ["hit ratio fell"])
    screen.expect("+2", says: ["hit ratio fell"])
  }

  @Test func removalThatIsStuck_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+15 Down Y +9 Down Down K +7", says: ["remove n1 (planned, stalled)"])
  }

  /// With R=1 W=1, the dead node can be removed, which ends its fault in that run only.
  @Test func oppositeTradeoff_isMeasuredAfterARemoval() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+10 Down K +4 P Enter +5 D +7", says: ["With key a"], not: ["measuring"])
  }

  @Test func warningOfChance_outranksThePlan() throws {
    var screen = try ScriptedScreen(builtIn: "slow-node")
    screen.expect("+10 L +6 H +8", says: ["(noisy)"])
  }

  @Test func harmfulFault_keepsItsRowAmongHarmlessOnes() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 Y +4 C +2 H +2 Down S +2 Down S +2", says: ["Y n1 gray failure"])
  }

  @Test func harmlessFault_givesItsBarsRowToTheHarmfulOne() throws {
    var screen = try ScriptedScreen(small: Catalog.find("default", folder: nil))
    screen.expect(
      "+2 P Enter +2 S +2 Down S +5", says: ["S n2", "P partition"], not: ["Without slow"])
  }

  @Test func lostWrites_areThoseOfARunWithTheActionAndOneWithout() throws {
    let lost = try ["+2 +5", "+2 a +5"].map { keys in
      var screen = try ScriptedScreen(builtIn: "default")
      return (text: screen.text(after: keys), count: screen.simulation.loss.writes)
    }
    #expect(lost[1].count > lost[0].count)
    #expect(
      lost[1].text.contains("writes lost \(lost[0].count) → \(lost[1].count)"), "\(lost[1].text)")
  }

  @Test func plannedRestarts_shareARow_andASecondPartitionSaysThatItIsOne() throws {
    var outage = try ScriptedScreen(builtIn: "dc-outage")
    outage.expect("+36", says: ["restart 5 servers (planned)"])
    var conflict = try ScriptedScreen(builtIn: "multi-primary-conflict")
    conflict.expect("+10 P Enter +4", says: ["P another partition"])
  }

  @Test func lostWrites_stayWhenTheBaselineFallsBehind() throws {
    let pairs = try ["+3 B +12", "+3 B +16"].map { keys in
      var screen = try ScriptedScreen(builtIn: "global-write")
      return screen.text(after: keys).firstMatch(of: /writes lost \d+ → \d+/).map { String($0.0) }
    }
    #expect(pairs[0] != nil && pairs[0] == pairs[1], "\(pairs)")
  }

  @Test func lostWrites_haveTheirOwnPeriod() throws {
    var screen = try ScriptedScreen(builtIn: "skewed-clocks")
    screen.expect("+2 C +2 B +7", says: ["→ 779 in 1.0s"], not: ["first 0ms"])
  }

  @Test func barsThatShowNoDifference_giveWayToEachCause() throws {
    var screen = try ScriptedScreen(small: Catalog.find("lagging-replica", folder: nil))
    screen.expect(
      "+4 Y +10 L +4 P Enter +8",
      says: ["Y gray n1", "No response: n1", "Primary unavailable (n1 gray)"], not: ["Key a"])
  }

  @Test func kill_outranksTheFaultThatItReplaced() throws {
    var screen = try ScriptedScreen(builtIn: "scatter-gather")
    screen.expect("+7 L +2 K +5 B +2", says: ["kill n1 (was lossy)"])
  }

  @Test func totalOutage_isNotChance() throws {
    var screen = try ScriptedScreen(builtIn: "one-way-cut")
    screen.expect("+8 B +5 L +5 H +9", says: ["→ 100%"], not: ["chance"])
  }

  @Test func requestsThatWaitForTheirTimeout_areOneCostWithTheFailed() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "a=3")
    screen.expect("+9 Y +10 Down L +6", says: ["first 10s: failed or waited 0% → 100%"])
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

  /// Without the kill, the later burst turns some of the same requests' waits into failures.
  @Test func waitsThatALaterActionEnds_areOneShare() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "3", "workload.rate=600")
    screen.expect("+10 L +9 K +8 B +7", says: ["failed or waited 33% → 0%"])
  }

  @Test func oppositeTradeoff_saysSinceWhen_ifItHasLostWrites() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+4 Down Down K +9 P Enter +9", says: ["With key a at 00:13"])
  }

  @Test func killThatPreventsAPlannedFreeze_saysWhatTheOtherRunHas() throws {
    var screen = try ScriptedScreen(small: Catalog.find("metastable", folder: nil))
    screen.expect("+9 K +19", says: ["With the freeze at 00:20"], not: ["Without kill n1"])
  }

  @Test func hotKeyThatReplacesAPlannedOne_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect("+10 H +5", says: ["replaces the one from 00:10", "(planned, replaced)"])
  }

  @Test func singleNode_isOfferedNoPartition() throws {
    var screen = try ScriptedScreen(builtIn: "cache-metastable")
    screen.expect("+3", says: ["kill n1"], not: ["partition the network"])
  }

  @Test func refusal_goesWithThePlannedActionThatMakesItFalse() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+7 K +9 Y +4", says: ["restart n1"], not: ["already dead"])
  }

  @Test func hiddenRows_areCountedBesideTheLosses() throws {
    var screen = try ScriptedScreen(small: Catalog.find("split-brain", folder: nil))
    screen.expect("+8 Down S +4 K +4 Down K +4", says: [" lost ", "hidden"])
  }

  @Test func harmlessAction_givesWayToAHarmfulOne() throws {
    var screen = try ScriptedScreen(small: Catalog.find("etcd-stale", folder: nil))
    screen.expect("+2 Down Down Down S +2 Up Up Up Y +6 H +8", says: ["hidden: slow n4"])
  }

  @Test func shortestWordingOfLosses_hasTheirTotal() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    _ = screen.text(after: "+15")
    let lost = screen.simulation.lostWrites
    let wording = Losses.wordings(screen.simulation).last?.text ?? ""
    #expect(lost.count(.failover) < lost.count)
    #expect(wording.hasPrefix("\(lost.count) lost (\(lost.count(.failover)) in "), "\(wording)")
  }

  @Test func barWithoutAnEarlierFault_givesItsTime() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 K +3 a +3", says: ["Without kill n1 at 00:02"])
  }

  @Test func actionsOfOneMoment_eachHaveACost() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let text = screen.text(after: "+2 Y Down S +4")
    #expect(text.contains(/gray failure +first 3.0s: failed 0% → \d+%/), "\(text)")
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

  @Test func partOfTheLostWrites_isGivenWithTheirTotal() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    let text = screen.text(after: "+4 Down Down K +11 Down K +6 H +6 w")
    let lost = screen.simulation.lostWrites.count
    #expect(
      text.contains("of \(lost) lost writes are stranded"), "\(text)")
  }

  @Test func runsSideBySide_areThoseOfTheBars() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+5 K +5", says: ["Without kill n1"])
    screen.expect("V +0", says: ["no changes"], not: ["R=1 W=1"])
  }

  /// The scenario restarts n3 at 30s.
  @Test func refusal_goesBeforeItBecomesFalse() throws {
    var screen = try ScriptedScreen(builtIn: "anti-entropy-only")
    screen.expect("+28 Down Down Y +1", says: ["n3 is already dead"])
    screen.expect("+2", says: ["restart n3"], not: ["already dead"])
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
    screen.expect("+8 P Enter +2", says: ["DB is CP"])
  }

  /// The scenario's packet loss begins with the kill, which makes as many requests fail in both runs.
  @Test func slowness_isACostBesideAnotherFaultsFailures() throws {
    var screen = try ScriptedScreen(builtIn: "lossy-links")
    screen.expect("+10 K +7", says: ["over 100ms 0% → "], not: ["no measurable cost"])
  }

  @Test func overloadThatPacketLossCauses_isNoisyToo() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+4 Down L +2 Down S +6", says: ["(noisy)"])
  }

  @Test func planForANodeThatHasLeft_isNotAnnounced() throws {
    var screen = try ScriptedScreen(builtIn: "read-repair-only")
    screen.expect("+4 Down Down K +12", says: ["restart n3"])
    screen.expect("D +4", says: ["remove n3"], not: ["restart n3"])
  }

  @Test func barThatIsTooNarrowForTwoHarms_keepsTheLarger() throws {
    var screen = try ScriptedScreen(builtIn: "write-back-loss")
    _ = screen.text(after: "+4 P Enter +6")
    let outcomes = Diagnosis(screen.simulation).outcomes
    #expect(outcomes[.read].stale > outcomes[.read].failed && outcomes[.read].failed > 0)
    var canvas = Canvas(width: 12, height: 1)
    OutcomeBar.draw(outcomes, of: .read, &canvas, 0, 0, width: 12)
    #expect(canvas.grid.line(0).contains(/^\d+% stale *$/), "\(canvas.grid.line(0))")
  }

  @Test func plannedActionThatLostWrites_keepsItsRow() throws {
    var screen = try ScriptedScreen(small: Catalog.find("power-failure", folder: nil))
    screen.expect(
      "+4 D +6 S +4 H +7", says: ["@ kill bank (planned)  lost 0 →", "lost (00:10)"])
  }

  @Test func rowsWithoutRoom_areCounted_andAKillOfADeadNodeIsNotAnnounced() throws {
    var crowded = try ScriptedScreen(small: Catalog.find("default", folder: nil))
    crowded.expect("+1 K +1 Down K +1 Down Y +1 Down S +1 Down K +3", says: ["hidden: kill n1"])
    var planned = try ScriptedScreen(builtIn: "failover-async")
    planned.expect("+6 K +1", says: ["at 00:20: restart n1"], not: ["at 00:10: kill"])
  }

  @Test func removedNodes_keepTheirRowsBesideALaterOutage() throws {
    var screen = try ScriptedScreen(small: Catalog.find("dc-outage", folder: nil))
    screen.expect("+9 D +4 D +7", says: ["@ outage in west", "D remove n1", "D remove n2"])
  }

  @Test func killAheadOfThePlan_isComparedWithThePlannedOne() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+6 K +6", says: ["With the kill at 00:10"], not: ["Without kill"])
  }

  /// The run without the removal loses as many writes, once its gray node is healed.
  @Test func conflictsThatARemovalDecides_areNotItsCost() throws {
    var screen = try ScriptedScreen(product: "scylladb", nodes: "a=3,b=3", "workload.rate=600")
    screen.expect("+2 Down Y +7", says: ["+ lost"])
    let before = screen.simulation.loss.writes
    screen.expect("D +6", says: ["D remove n2"], not: ["writes lost"])
    #expect(screen.simulation.loss.writes >= before + 10)
  }

  @Test func actionWithoutTraffic_hasNoCost() throws {
    var screen = try ScriptedScreen(builtIn: "default", "workload.rate=0")
    screen.expect("+2 K +5", says: ["K kill n1"], not: ["no measurable cost"])
  }

  /// The hot key causes most of the conflicts, which the burst's row must not count.
  @Test func lostWrites_areCountedUntilTheNextFault() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    let before = screen.text(after: "+5 B +3")
    let losses = try #require(
      before.firstMatch(of: /writes lost [\d,]+ → [\d,]+ in 3.0s/), "\(before)")
    screen.expect("H +5", says: [String(losses.0)])
  }

  @Test func partitionAfterARemoval_leavesOutTheRemovedNode() throws {
    var screen = try ScriptedScreen(builtIn: "gray-failure")
    screen.expect("+8 D +8 P Enter +9 P Enter +5", says: ["n6…n8"], not: ["╱ 4 nodes"])
  }

  @Test func restartOfAGrayNode_saysThatItStillIs() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+1 Y +1 K +1 K +1", says: ["restart n1 (still gray)"])
  }

  @Test func faultThatCostsOnlyWrites_getsBarsOfWrites() throws {
    var screen = try ScriptedScreen(builtIn: "global-write")
    let text = screen.text(after: "+8 Y +3 Down Down K +8")
    #expect(text.contains(/Without kill n3 .*writes +\d+% ok/), "\(text)")
  }

  @Test func partitionOfTwoNodes_hasNoMajorityAfterAJoin() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+4 P Enter +3", says: ["n1 n3 ╱ n2"], not: ["minority"])
  }

  /// The scenario kills n1 at 00:15, which is refused in the run and must happen in the baseline.
  @Test func plannedKillOfADeadNode_stillHappensWithoutTheUsersKill() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    var without = try ScriptedScreen(builtIn: "semi-sync-fallback")
    let other = without.text(after: "+9 L +15")
    let fresh = try #require(other.firstMatch(of: /reads +(\d+% fresh)/), "\(other)").1
    let text = screen.text(after: "+9 L +4 K +11")
    #expect(text.firstMatch(of: /With the kill at 00:15 .*? (\d+% fresh)/)?.1 == fresh, "\(text)")
  }

  @Test func lossesAfterANewSetting_areNotTheEarlierFaults() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    let rows = screen.text(after: "+2 B +5 a +2").split(separator: "\n").filter {
      $0.contains("writes lost")
    }
    #expect(rows.count == 1 && rows[0].contains("R=1 W=1"), "\(rows)")
  }

  @Test func joinThatNeedsDeadReplicas_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "kill-one")
    screen.expect("+7 K +14 A +9", says: ["add n9 (stalled)"])
    screen.expect("U +5", says: ["add n9"], not: ["stalled"])
  }

  @Test func replicaThatMovesTheReads_saysSoInItsLabel() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "3")
    screen.expect("+2 A +4", says: ["read from any"])
  }

  @Test func killThatWasPlannedForLater_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "anti-entropy-only")
    screen.expect(
      "+6 Down Down K +12", says: ["first 9.0s: failed 0% →", "planned for 00:15 anyway"])
  }

  @Test func lossesOfAPartition_includeThoseOfASlowConvergence() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=2,b=1")
    let text = screen.text(after: "+11 P Enter +27 U +60")
    let atHeal = try #require(text.firstMatch(of: /(\d+)(?: of \d+)? lost at the heal/), "\(text)")
      .1
    let inRow = try #require(text.firstMatch(of: /writes lost \d+ → (\d+)/), "\(text)").1
    #expect(Int(inRow)! >= Int(atHeal)!)
  }

  /// The nodes declare a peer dead after 3s, and n3 joins 3s after the kill.
  @Test func nodeThatJoinsLater_doesNotDelayTheDetection() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+2 Down Down K +7", says: ["detected in 3."])
  }

  @Test func removalThatNeedsDeadMembers_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    screen.expect("+12 D +8 Down K +3 Down K +8", says: ["remove n1 (stalled)"])
  }

  @Test func causeOfTheHarm_keepsItsRowBeforeAPlannedAction() throws {
    var screen = try ScriptedScreen(small: Catalog.find("join-under-load", folder: nil))
    screen.expect("+3 H +9 P Enter +9", says: ["00:12  P partition"])
  }

  @Test func medianBetweenTwoModes_isNoCost() throws {
    var screen = try ScriptedScreen(builtIn: "slow-node")
    screen.expect("+10 D +7 P Enter +3", says: ["n2 30 times slower"], not: ["median"])
  }

  @Test func undoneFlush_isNoHeal() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+3 P Enter +3 C +1 u +1", says: ["refill the caches"])
  }

  @Test func stuckFetches_makeAComparisonNoisy() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+11 Y +6 B +8", says: ["(noisy)"])
  }

  @Test func baselineThatTheNextFaultHit_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "raft-dc-outage")
    screen.expect("+10 Y +9 Down K +3", says: ["partly due to the next fault"])
  }

  @Test func plannedPartitionThatAKeyRepeats_hasItsWholeCost() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    screen.expect("+4 D +6 P Enter +5", says: ["failed 0% →"])
  }

  @Test func requestsThatOnlyTheNextFaultHit_areNoCost() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "a=2,b=2,c=2")
    screen.expect("+4 Down Down K +7 P Enter +9", says: ["first 7.0s: no measurable cost"])
  }

  @Test func nothingToHeal_endsWithAPlannedFault() throws {
    var screen = try ScriptedScreen(builtIn: "bridge")
    screen.expect("+18 U +3", says: ["Partitioned."], not: ["nothing to heal"])
  }

  @Test func shardMoveWithoutAPrimary_isStalled() throws {
    var screen = try ScriptedScreen(small: Catalog.find("shard-move", folder: nil))
    screen.expect(
      "+10 K +7 Down Y +2 Down Down K +7", says: ["s3 moves", "stalled"], not: ["copying"])
  }

  /// Without the early kill, the planned one loses writes too, but only after the row's period.
  @Test func killThatWasPlannedAnyway_comparesNoLosses() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+6 K +7 P Enter +12", says: ["anyway", " lost in "], not: ["writes lost 0 →"])
  }

  /// The first election after the partition follows the planned restart at 30s.
  @Test func electionAfterARestart_isNoDetectionOfAPartition() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    let text = screen.text(after: "+25 P Enter +9")
    #expect(text.contains("P partition") && !text.contains(/detected in [5-9]\./), "\(text)")
  }

  @Test func noticeOfAnUndo_ends() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect("+7 L +7 u +7", says: ["kill n4 and n5"], not: ["Undone"])
  }

  @Test func requestsThatACrashHasStuck_blameNoLaterPartition() throws {
    var screen = try ScriptedScreen(product: "multi-primary", nodes: "5")
    screen.expect("+9 Down Down K +6 P Enter +14", says: ["kill n3"], not: ["the next fault"])
  }
}
