import ScenarioFiles
import Testing

/// A sentence on a cause claims no more than its own requests and the what-if runs have shown.
@Suite struct MeasuredCauseTests {
  private func small(_ name: String) throws -> ScriptedScreen {
    try ScriptedScreen(small: Catalog.find(name, folder: nil))
  }

  @Test func smallHarmThatRequestsRanInto_isACost() throws {
    var screen = try small("cold-cache")
    let text = screen.text(after: "+3 Y +7 Down Down K +4")
    let pair = try #require(text.firstMatch(of: /first 3.0s: failed (\d+)% → (\d+)%/), "\(text)")
    let run = screen.simulation
    for (shown, actions) in [(pair.1, Array(run.actionLog.dropLast())), (pair.2, run.actionLog)] {
      let history = try ExportedHistory(run.configuration, actions, until: run.now)
      #expect(abs(Double(shown)! - history.percent("failed", of: "requests", in: 10..<13)) <= 0.5)
    }
  }

  /// The scenario freezes its only node at 00:20.
  @Test func requestsThatHaveStalled_areNotDueToALaterFreeze() throws {
    var screen = try small("metastable")
    screen.expect(
      "+10 H +7 B +3 w", says: ["Fault: burst x5."], not: ["No response", "freeze n1."])
  }

  /// The scenario restarts n2 at 00:25.
  @Test func sharesOfKeysAfterARestart_explainNoEarlierRequests() throws {
    var screen = try small("rolling-restart")
    screen.expect("+7 H +8 P Enter +8 L +1.9", says: ["east 18%"])
    screen.expect("+1.1 w", says: ["No quorum"], not: ["50% of keys"])
  }

  @Test func nodeThatLeft_isNotSaidToBeBack() throws {
    var screen = try small("failover-async")
    screen.expect("+9 D +6 w", says: ["Outdated route"], not: ["Restart not detected"])
  }

  @Test func overloadOfAHealthyCluster_isNotSaidToRiseDuringAFault() throws {
    var screen = try ScriptedScreen(builtIn: "two-choices")
    let text = screen.whyText(after: "+9 H +9")
    #expect(text.contains("wait without any fault"), "\(text)")
    #expect(text.contains("of its 100 servers") && !text.contains("Rose during"), "\(text)")
  }

  @Test func staleReadsThatAPartitionRaised_nameIt() throws {
    var screen = try small("multi-primary-conflict")
    screen.expect("+12 H +4 Down K +2 w", says: ["Rose during: the partition."])
  }

  @Test func packetLossThatUnseatsLeaders_isNamedBesideACrash() throws {
    var screen = try small("shard-split")
    screen.expect("+8 L +9 H +7", says: ["Leader unavailable: n1 loses 20% of its messages"])
  }

  @Test func lateRequests_countTowardTheMainCause() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "5", "workload.rate=600")
    let table = screen.whatIfs(after: "+4 L +6 Down Down K +6")
    #expect(table["the real run"]?.cause == "Packet loss (n1)", "\(table)")
  }

  @Test func endedFaultsThatHardlyMatter_leaveTheActiveOnesRoom() throws {
    var screen = try small("slow-store-backs-up")
    screen.expect(
      "+11 H +6 D +9", says: ["n2 and n3 are slow. ", "overloaded: n2 and n3 are slow"],
      not: ["earlier hot key"])
  }

  @Test func slowTailOfAHealthyCluster_isSaidToBeThereAnyway() throws {
    var screen = try small("read-write-back")
    screen.expect("+12 H +4", says: ["Without any fault, 1% take over 100ms."])
  }

  @Test func handoverFromAGrayKafkaLeader_takesAsLongAsWhySays() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "5")
    screen.expect("+15 Y +2 D +7", says: ["waits up to 38s for n1 to leave the in-sync set"])
    screen.expect("+29", says: ["group 1: no leader"])
    screen.expect("+4", says: [], not: ["group 1: no leader"])
  }

  @Test func countOfLostWritesThatWillRise_isALowerBound() throws {
    var screen = try ScriptedScreen(product: "scylladb", nodes: "3", "workload.rate=600")
    let counts = try ["+11 P Enter +9 Y +9 Down K +7", "+8"].map { keys in
      let text = screen.text(after: keys)
      return try #require(text.firstMatch(of: /(\d+)(\+?) lost in the crash/), "\(text)")
    }
    #expect(counts[0].2 == "+" && Int(counts[0].1)! < Int(counts[1].1)!)
  }

  @Test func grayNodeThatLowersTheShareOfQuorums_isNamed() throws {
    var screen = try small("gray-failure")
    screen.expect("+6 P Enter +5 B +6", says: ["too few replicas (partition, n2 gray)"])
  }

  @Test func writesBesideFrozenReplicas_areExplainedByTheInSyncSet() throws {
    var screen = try small("jepsen-kafka")
    screen.expect("+26", says: ["4 servers", "have left the in-sync set"])
  }

  @Test func lullNearTheEndOfAFailure_isNoRecovery() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "east=3,west=2", "workload.rate=600")
    let text = screen.text(after: "+5 x +30")
    #expect(text.contains(/drops 20% of packets +\d+% wait from then on/), "\(text)")
  }

  @Test func whatIfRunsOverALongerPeriod_beginAfterTheLatestFault() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "3", "workload.rate=600")
    screen.expect("+7 Y +5 P Enter +2 L +2 w", says: ["What-if runs"], not: ["sent 00:12"])
  }

  @Test func burstWithoutSteadyTraffic_isRefused() throws {
    var screen = try small("jepsen-cassandra")
    screen.expect("+2 B", says: ["no steady traffic"])
    #expect(screen.simulation.actionLog.isEmpty)
  }

  @Test func repeatedFault_goesOnBeingMeasured() throws {
    var screen = try small("cache-loss")
    let text = screen.text(after: "+3 L +3 L +6")
    let pair = try #require(text.firstMatch(of: /first 8.0s: writes failed 0% → (\d+)%/), "\(text)")
    let run = screen.simulation
    let history = try ExportedHistory(run.configuration, run.actionLog, until: run.now)
    #expect(abs(Double(pair.1)! - history.percent("failed", of: "writes", in: 3..<11)) <= 0.5)
  }

  /// The scenario promotes n2 at 00:22.
  @Test func promotion_isCalledDoneOnlyIfItWas() throws {
    var screen = try small("semi-sync-fallback")
    screen.expect("+3 P Enter +4 L +9 K +8", says: ["not done", "n1 ★"], not: ["n2 becomes"])
    screen = try small("semi-sync-fallback")
    screen.expect(
      "+4 K +8 K +6 K +6", says: ["n2 becomes", "n1 handed over to n2"], not: ["only at"])
  }

  @Test func primaryThatStillServes_needsNoQuorumForAsynchronousWrites() throws {
    var screen = try small("jepsen-mongodb")
    screen.expect("+6 L +6 w", says: ["Packet loss"], not: ["No quorum"])
  }

  @Test func leaderThatWasKilled_isNotLostToPacketLoss() throws {
    var screen = try ScriptedScreen(product: "cockroachdb", nodes: "5", "workload.rate=600")
    screen.expect(
      "+7 L +5 Down Down K +4", says: ["groups has no leader"], not: ["Packet loss: 1 of 5"])
  }

  @Test func primaryThatPacketLossHasFenced_isNamedBesideAPartition() throws {
    var screen = try small("lagging-replica")
    screen.expect("+11 P Enter +9 L +6 w", says: ["n1 was fenced"])
  }

  @Test func outageBeforeAChange_staysInTheHeadline() throws {
    var screen = try small("cache-loss")
    screen.expect("+7 B +6 Down Y +5 C +3", says: ["Measuring. Just before 00:"])
  }

  /// The scenario's hot key begins at 00:10.
  @Test func hotKeyThatReplacesALargerOne_hasBothShares() throws {
    var screen = try small("hot-key")
    screen.expect("+11 H +5", says: ["hot key 50% (was 66%)"])
  }

  @Test func itemsThatAHealthyClusterLost_areNoCostOfAFault() throws {
    var screen = try small("jepsen-riak-healthy")
    _ = screen.text(after: "+6")
    let early = screen.simulation.items.lost
    screen.expect(
      "Down Down K +2 P Enter +4 Down Y +5",
      says: ["\(early)+ items lost, \(early) before any fault", "of reads are stale"])
  }

  @Test func staleReadsOfANewReplica_areNotSaidToBeThereAnyway() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "6", "workload.rate=600")
    screen.expect("+6 Down K +2 A +14", says: ["but no fault"], not: ["ithout any fault"])
    var untouched = try ScriptedScreen(product: "mysql", nodes: "6", "workload.rate=600")
    _ = untouched.text(after: "+22")
    #expect(untouched.simulation.metrics.outcomes.total.stale == 0)
  }

  @Test func staleReadsOfAHotKeyAndABurst_nameBoth() throws {
    var screen = try ScriptedScreen(
      product: "cassandra", nodes: "east=3,west=3", "workload.rate=600")
    let text = screen.whyText(after: "+8 H +4 B +9")
    #expect(text.contains("the hot key until 00:18; burst x5"), "\(text)")
  }
}
