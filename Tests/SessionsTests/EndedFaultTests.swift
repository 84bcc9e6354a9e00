import ScenarioFiles
import Testing

/// A fault that is over keeps the blame for what it did, and gets none for what happens now.
@Suite struct EndedFaultTests {
  private func small(_ name: String) throws -> ScriptedScreen {
    try ScriptedScreen(small: Catalog.find(name, folder: nil))
  }

  @Test func burst_keepsItsFailures_whenAHotKeyOutlastsIt() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect(
      "+4 B +12 Down K +3 w", says: ["burst x5 until 00:14; the hot key."],
      not: ["include that overload", "(kill n2). That filled"])
  }

  @Test func burstsRate_leavesTheTopRowAtOnce() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    let text = screen.text(after: "+2 L +4 B +7 H +4")
    let rate = try #require(text.firstMatch(of: /([\d,]+) req\/s/)).1.filter(\.isNumber)
    #expect(abs(Double(rate)! / screen.simulation.settings.workload.rate - 1) < 0.15)
  }

  @Test func replacedPrimary_leavesTheBlameToThePartition() throws {
    var screen = try small("semi-sync-fallback")
    screen.expect(
      "+10 Y +8 P Enter +13", says: ["Primary unavailable (partition)"])
  }

  @Test func partitionWithADeadSide_isNotBlamedForStaleReads() throws {
    var screen = try small("multi-primary-conflict")
    screen.expect(
      "+9 B +7 Down K +5", says: ["Replica lag: each primary acknowledges"], not: ["cross the"])
  }

  @Test func healedSplitBrain_leavesLostWrites() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+6 H +4 P Enter +4 a +5 U +5", says: ["Lost writes:"], not: ["Stale primary"])
  }

  @Test func killOfARemovedNode_keepsItsRow() throws {
    var screen = try small("slow-store-backs-up")
    screen.expect(
      "+8 D +2 Down K +8 D +5",
      says: ["Too few replicas.", "K kill n3", "the ring has only 1 node"])
  }

  @Test func hotKey_showsTheConflictsThatAPartitionLeftUndecided() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "3", "workload.rate=600")
    screen.expect("+2 P Enter +2", says: ["waited"], not: ["CP:"])
    screen.expect("H +9", says: ["conflicting writes"], not: ["no measurable cost"])
  }

  @Test func lossesOfTwoCaches_haveNoCommonTime() throws {
    var screen = try ScriptedScreen(builtIn: "write-back-loss")
    screen.expect("+9 :outage_west +6", says: ["lost with the cache"], not: ["the cache at"])
  }

  @Test func incident_staysInTheDialogUntilTheNextIsMeasured() throws {
    var screen = try small("write-back-loss")
    screen.expect("+9 Down Down K +2 D +2 w", says: ["since the start", "kill n3 until"])
  }

  @Test func packetLoss_leavesACircuitBreakerOpen() throws {
    var screen = try small("web-shop")
    screen.expect("+11 U +9 L +6 U +4", says: ["Circuit breaker open"])
  }

  @Test func partition_keepsItsSidesWhenANodeLeaves() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect("+6 P Enter +6 D +2", says: ["P partition n1…n5"])
  }

  @Test func slowReplica_keepsTheBlameForItsBacklog() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+15 A +2 L +6", says: ["Replica lag: n3 was slow until 00:20"])
  }

  @Test func kill_keepsItsFailures_whenABurstFollows() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+6 Down K +2 H +3 B +5 w", says: ["Fault: kill n2.", "queues"])
  }

  @Test func waits_areInThePastOnceNewerRequestsSucceed() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "3", "workload.rate=600")
    screen.expect("+9 Down K +7 Down K +2 P Enter +2", says: ["waited, and up to 19% since 00:"])
  }

  /// The only majority needs followers with 460 conflicting entries, at a round trip of 18ms.
  @Test func divergedRaftLogs_areRepairedInAFewRoundTrips() throws {
    var screen = try ScriptedScreen(builtIn: "etcd-stale")
    screen.expect("+9 P Enter +9 Down Down K +17", says: ["No requests are failing"])
  }

  @Test func replicaThatStillAppliesItsLog_hasNotConverged() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+11 B +7 Down Down K +9", says: ["Replica lag"], not: ["converged"])
  }

  @Test func restartedNode_hasToDetectAnOldCrashAnew() throws {
    var screen = try ScriptedScreen(
      product: "multi-primary", nodes: "east=3,west=3", "workload.rate=600")
    let text = screen.whyText(after: "+2 K +3 Down K +8 K +5")
    #expect(text.contains("the restarted n2 sent requests to n1"), "\(text)")
  }

  @Test func requestsThatStillWait_keepTheirFaultInALaterIncident() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "east=4,west=2", "workload.rate=600")
    let text = screen.whyText(after: "+11 Y +3 u +4 Down K +9")
    #expect(text.contains("gray n1 until 00:14") && !text.contains("Sent before"), "\(text)")
  }

  @Test func staleReadsAfterASmallerQuorum_nameTheChange() throws {
    var screen = try ScriptedScreen(builtIn: "gray-failure")
    let text = screen.whyText(after: "+4 H +9 a +7 U +6")
    #expect(text.contains("All came after the change to R=1 W=1."), "\(text)")
    var strict = try ScriptedScreen(builtIn: "gray-failure")
    strict.expect("+4 H +16 U +6 w", says: ["Stale: Cache"], not: ["Replica lag"])
  }

  @Test func nodeThatHasLeft_hasNoPlannedHeal() throws {
    var screen = try ScriptedScreen(builtIn: "slow-store-backs-up")
    screen.expect("+15 D +3", says: ["heal n2"], not: ["heal n1"])
  }

  @Test func recoveryThatAnotherFaultHeldUp_isNotTimed() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+12 Down K +2 u +9 Y +6", says: ["are in sync"], not: ["recovered from kill n2"])
  }

  @Test func fewFailuresRightAfterAHeal_areInThePast() throws {
    var screen = try ScriptedScreen(builtIn: "raft-dc-outage")
    screen.expect("+10 C +2 Down Down K +3 A +7 U +2", says: ["none since"], not: ["are failing"])
  }

  @Test func joinBehindOpenRequests_saysWhatItWaitsFor() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=1,b=1")
    screen.expect("+5 P Enter +11 A +6 U +7", says: ["(stalled)", "once waiting requests end"])
  }

  @Test func longerPeriodOfNoisyRuns_beginsAfterTheLastFaultEnded() throws {
    var screen = try ScriptedScreen(builtIn: "power-failure")
    screen.expect("+6 L +2 Y +6 u +2 w", says: ["sent 00:14-00:16"], not: ["sent 00:10"])
  }

  @Test func repeatedFault_endsWithItsRepeat() throws {
    var screen = try ScriptedScreen(builtIn: "metastable")
    let text = screen.whyText(after: "+7 S +6 S +9 K +7")
    #expect(text.contains("slow n1 until 00:22") && !text.contains("until 00:13"), "\(text)")
  }

  @Test func staleReadsAfterARestart_areInTheRowOfTheKill() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "fra=2,par=3", "workload.rate=600")
    screen.expect("+9 Down Down K +7 K +7", says: ["% stale   lasted"])
    let text = screen.whyText(after: "")
    #expect(text.contains("Rose when n3 came back at 00:16."), "\(text)")
  }

  @Test func pastCauseThatNeededASecondFault_namesIt() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak")
    let text = screen.whyText(after: "+11 K +8 H +4 u +8 Down K +4")
    #expect(text.contains("Fault: the partition. They began with kill n1."), "\(text)")
  }

  @Test func faultBehindLessThanHalfOfACause_isNotItsMainFault() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    let text = screen.whyText(after: "+3 H +3 D +5 H +9")
    #expect(text.contains("Some are due to kill n2.") && !text.contains("Main fault"), "\(text)")
  }

  @Test func killThatPreventsAPlannedGrayFailure_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "gray-failure")
    screen.expect("+7 Down K +9 Down K +7", says: ["avoids planned gray n2"])
    screen.expect("w", says: ["without kill n2 (then gray)"])
  }

  /// The third replica is across the partition, but a read needs only one, and asks the two others.
  @Test func timeoutsAfterPacketLoss_areNotPutDownToASpareReplica() throws {
    var screen = try ScriptedScreen(builtIn: "global-write")
    let text = screen.whyText(after: "+6 P Enter +5 L +2 u +9")
    #expect(text.contains("Packet loss") && !text.contains("Server unreachable"), "\(text)")
  }
}
