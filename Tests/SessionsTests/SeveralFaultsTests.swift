import ClusterSim
import ScenarioFiles
import Testing

/// What the screens say while one fault comes on top of another.
@Suite struct SeveralFaultsTests {
  /// During the failover every request fails, so no further failure would seem to cost anything.
  @Test func pageOfFailures_waitsForAFailoverThatIsUnderWay() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "a=3", "workload.rate=20")
    let text = screen.text(after: "+2 K +3 x +0")
    #expect(text.contains(/data center goes down +100% fail from then on/), "\(text)")
    #expect(text.contains("once settled") && !text.contains("without a further fault"), "\(text)")
  }

  /// The old master goes on serving a's clients after the failover has ended the outage.
  @Test func pageOfFailures_hasTheStaleReadsThatOutlastAnOutage() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "a=1,b=1,c=1", "workload.rate=600")
    let text = screen.text(after: "+5 x +1")
    #expect(
      text.contains(/a is partitioned +\d+% fail for \d+s; \d+% of reads are stale/), "\(text)")
  }

  /// The dead node's clients move to the gray one.
  @Test func faultThatDoublesTheHarm_isNamedToo() throws {
    var screen = try ScriptedScreen(product: "scylladb", nodes: "a=2,b=1", "workload.rate=200")
    screen.expect("+2 Y +8 Down K +4", says: ["Without kill n2, ", "◐ looks alive"])
    let text = screen.whyText(after: "")
    #expect(text.contains("Fault: gray n1.") && text.contains(/without kill n2 \d+%/), "\(text)")
  }

  /// Without either kill, the partition would still leave no side a quorum.
  @Test func faultThatAddsNothing_isNotNamed_andARepeatedOneCountsOnce() throws {
    var screen = try ScriptedScreen(builtIn: "partition")
    screen.expect(
      "+10 Down K +8 P Enter +2 Down K +5", says: ["failed 100% → 100%", "repeats the fault"],
      not: ["Also:", "4 faults"])
  }

  @Test func grayFollowers_blockWrites() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=5")
    screen.expect(
      "+3 Down Y +8 Down K +1 Down Y +3",
      says: [
        "(n2 and n4 gray; n3 down)", "a write needs 3 of 5 replicas", "n2 ≈ gray",
      ])
  }

  @Test func narrowShareOfABar_hasItsWord() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let text = screen.text(after: "+5 K +3 Down K +6")
    #expect(text.contains(/Now +requests +\d+% ok[^\n]* \d% fail/), "\(text)")
  }

  /// n1 and n2 reach each other throughout, so they can elect a leader.
  @Test func partialPartition_isNoLackOfAQuorum() throws {
    var screen = try ScriptedScreen(product: "cockroachdb", nodes: "3")
    screen.expect("+5 P Down Enter +8 Down Down K +9", says: ["1/3 ✓ via peers"])
    screen.expect("w", says: ["Leader unavailable"], not: ["No quorum"])
  }

  @Test func failedQueries_areCounted_besideTheirReads() throws {
    var screen = try ScriptedScreen(builtIn: "scatter-gather")
    let text = screen.text(after: "+2 K +6")
    // Repeats the run in small steps, and finds the last 16 queries from the totals.
    var run = try ScriptedScreen(builtIn: "scatter-gather").simulation
    run.run(until: .second(2))
    try run.inject(.kill(host: "n1"))
    var totals = [run.queryMetrics]
    while run.now < screen.simulation.now {
      run.run(until: run.now + .milliseconds(1))
      totals.append(run.queryMetrics)
    }
    let end = run.queryMetrics
    let start = try #require(totals.last { $0.ok + $0.failed == end.ok + end.failed - 16 })
    let count = "\(end.failed - start.failed) of the last 16 queries failed"
    #expect(text.contains(count), "\(text)")
    screen.expect("w", says: [count])
  }

  @Test func nodeThatWasAlreadyDeclaredDead_isNotCalledUndetected() throws {
    var screen = try ScriptedScreen(builtIn: "multi-primary-conflict")
    screen.expect("+19 K +3", says: ["kill n1"], not: ["not detected yet"])
  }

  /// Every request waits for the election, and then succeeds.
  @Test func outage_staysInTheChart_afterItsRequestsAreServed() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3")
    let chart = screen.text(after: "+2 K +14").split(separator: "\n").prefix(9)
    #expect(chart[1].contains("late") && chart.dropFirst(2).joined().count { $0 == "╱" } > 20)
  }

  @Test func cacheThatRefusesARead_isNotSaidToHit() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+2 Y +3 B +2 Down K +5 w Enter +0", says: ["queue full"], not: ["a hit"])
  }

  @Test func whatIf_withoutFencing_showsItsLostWrites() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    let text = screen.text(after: "+2 S +7 P Enter +8")
    #expect(text.contains(/fencing off[^\n]*loses \d+ acknowledged writes/), "\(text)")
  }

  /// The scenario promotes n2 at 22s. The old primary discards its writes when it returns, at 30s.
  @Test func lossInAFailover_keepsItsTime() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+24", says: ["lost in the failover at 00:22"])
    screen.expect("+10", says: ["restart n1", "lost in the failover at 00:22"])
  }

  @Test func headline_namesAFaultThatHasJustEnded_besideAnActiveOne() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    screen.expect("+9 Down Down K +12", says: ["n3 is down and the network was partitioned."])
  }

  @Test func deadNode_cannotLoseMessages() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+1 K L", says: ["n1 is down, so it has no messages to lose."])
    #expect(screen.simulation.actionLog.count == 1)
  }

  /// Shard 3 has moved into the group that n1 leads.
  @Test func leader_countsItsShards() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    let text = screen.text(after: "+16")
    #expect(text.contains(/n1 [^\n]*★ 2 shards/), "\(text)")
  }

  @Test func dial_doesNotChargeAnEarlierLoss_toItsValues() throws {
    var screen = try ScriptedScreen(
      yaml: """
        cluster: {nodes: 3}
        storage: {engine: primary-replica, shards: 1}
        replication: {mode: async}
        cache: {enabled: false}
        workload: {rate: 200, read_share: 90%, keys: 1000}
        actions: [{at: 1s, partition: peers n1}, {at: 4s, kill: n1}]
        """)
    screen.expect("+12 4 z +0", says: ["fresh for new writes"], not: ["still stale"])
  }

  @Test func lateAndWaitingWrites_areOneShare() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "5", "workload.rate=600")
    screen.expect(
      "+12 P Enter +12 Down Down L +7 Down S +8",
      says: ["100% of writes", "100% waited", "0% of writes in time"], not: ["% writes ok"])
  }

  @Test func grayVoter_isNamedAsWhatBlocksAFailover() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect(
      "+8 Down Down Y +10", says: ["the promoted n2 is not ready, with no response from n3"])
  }

  @Test func grayVoter_explainsFreshReadsWithoutAQuorum() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "5")
    screen.expect(
      "+4 Down Y +3 P Enter +2",
      says: ["a gray node stores nothing (partition, n2 gray)"],
      not: ["any key"])
  }

  @Test func lostTransfers_keepTheirCause_afterAnotherFault() throws {
    var screen = try ScriptedScreen(builtIn: "power-failure")
    screen.expect("+14", says: ["transfers are lost"], not: ["no measurable cost"])
    screen.expect("K +3 w", says: ["before fsync, and then it crashed"])
  }

  /// The master in b acknowledges writes until its timeout, and a failover then discards them.
  @Test func primaryThatWillLoseItsWrites_isNotCP() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "a=3,b=3")
    screen.expect("+2 P Enter +12", says: ["Master unavailable"], not: ["CP:"])
  }

  @Test func lossyNode_saysWhichGroupsHaveNoLeader() throws {
    var screen = try ScriptedScreen(builtIn: "raft-dc-outage")
    let text = screen.text(after: "+12 Down Down L +4 Down Down S +17")
    let vacant = screen.simulation.raftGroups.count { $0.leader == nil }
    #expect(text.contains("\(vacant) of 6 groups have no leader"), "\(text)")
  }

  @Test func sloppyQuorum_isNotPromised_besideAGrayNode() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=1,b=1,c=1")
    screen.expect("+2 P Enter +5", says: ["all 100%"])
    screen.expect("Y +3", says: ["a 100% wait"], not: ["all 100%"])
  }

  @Test func loadThatEnds_leavesTheOtherFaultsInTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect(
      "+2 K +2 H +10",
      says: ["n1 is down and one key was hot. Measuring. Just before 00:", "the hot key ended"])
  }

  @Test func partitionOfADeadPrimary_isNotBlamed() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "6")
    screen.expect(
      "+2 K +4 P Down Down Enter +9", says: ["n1 is down, and failover is manual"], not: ["CP:"])
  }

  @Test func narrowHeadingsOfDataCenters_keepTheirWords() throws {
    var screen = try ScriptedScreen(small: Catalog.find("global-write", folder: nil))
    let text = screen.text(after: "+5 P Enter +7 S +7 P Enter +8")
    #expect(text.contains(/am\S* \d+% stale +eu\S* \d+% \w+ +asia \d+% stale/), "\(text)")
    screen.expect(
      "w", says: ["Now: some keys have no reachable", "local replica in"])
  }

  @Test func promotedLeader_saysWhomItWaitsFor() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3,b=2")
    screen.expect(
      "+8 K +7 Down Y +2 w",
      says: ["the promoted n4 waits up to 38s for n2 to leave the in-sync set"])
  }

  @Test func barThatIsTooNarrow_givesWayToItsWords() throws {
    var screen = try ScriptedScreen(small: Catalog.find("write-back-loss", folder: nil))
    let text = screen.text(after: "+4 P Enter +6")
    #expect(text.contains(/Now +R=2 W=2 +reads \d+% stale \d+% fail/), "\(text)")
  }

  @Test func isolatedCoordinator_explainsFailuresBesideAQuorumForEveryKey() throws {
    var screen = try ScriptedScreen(builtIn: "write-back-loss")
    screen.expect("+4 P Down Enter +6 L +9", says: ["east 100%", "still send requests to n1"])
  }

  @Test func groupWithoutShards_hasNoRowAmongTheLeaders() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    let text = screen.text(after: "+16")
    #expect(text.contains(/group 2 +[·━]/) && !text.contains(/group 3 +[·━]/), "\(text)")
  }

  @Test func slowNode_takesNoReplicaAway() throws {
    var screen = try ScriptedScreen(small: Catalog.find("scatter-gather", folder: nil))
    screen.expect(
      "+2 S +2 P Enter +9",
      says: ["No replica responds", "11 alive, 9 unreachable"])
    screen.expect(
      "w", says: ["Fault: the partition. Now: some keys have no reachable"], not: ["down or"])
  }

  @Test func everyPartitionedNode_hasItsMark_andAPlannedKillKeepsTheEarlierCause() throws {
    var screen = try ScriptedScreen(small: Catalog.find("federation", folder: nil))
    let text = screen.text(after: "+6 Down K +7 P Enter +3")
    #expect(text.matches(of: /n[6-9] (?:(?!n\d).)*✂/).count == 4, "\(text)")
    #expect(text.contains("Before 00:15: No quorum"), "\(text)")
  }

  @Test func grayMaster_isReachedButDoesNotRespond() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "3")
    screen.expect("+2 P Enter +3 Y +5", says: ["0/1 ✗ no response"])
  }

  /// A new run of this cluster happens to lose no write, but has the same pause.
  @Test func fewLostWrites_doNotHideTheFixOfAPause() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "a=3,b=3", "workload.rate=600")
    screen.expect("+5 x +1", says: ["Lower cluster-node-timeout"], not: ["No fix can be measured"])
  }

  @Test func burstThatOnlyMakesWaitsLonger_isNotAlsoBlamed() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "a=2,b=1", "workload.rate=600")
    screen.expect("+7 L +2 B +2", says: ["Packet loss"], not: ["Also: traffic"])
  }

  /// Both databases go on without a replica that they know to be missing.
  @Test func waitsAtAPartition_areNotBlamedOnAnEarlierFault() throws {
    var couch = try ScriptedScreen(product: "couchdb", nodes: "5")
    var text = couch.text(after: "+2 Down Down K +9 P Enter +5 w")
    #expect(text.contains("Server unreachable") && !text.contains(/\d\d +No response/), "\(text)")
    var riak = try ScriptedScreen(product: "riak", nodes: "a=2,b=1")
    text = riak.text(after: "+2 :slow_n3 +3 :partition_halves +8 w")
    #expect(text.contains("Server unreachable") && !text.contains("Slow responses"), "\(text)")
  }

  @Test func overloadThatNeedsNoFault_keepsTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+10 K +12", says: ["is the bottleneck. "], not: ["n1 is down. "])
  }

  @Test func frozenPrimary_isNoPrimaryOnAnyPanel() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "3")
    screen.expect("+2 :freeze_n1 +6", says: ["✗ no primary", "no primary for 6.0s"])
  }

  @Test func grayNodeAcrossAPartition_takesNoQuorumFromThisSide() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "a=3,b=2")
    screen.expect(
      "+10 P Enter +2 Y +5", says: ["No quorum: clients in b can't reach a quorum"])
  }

  @Test func hotKeyThatWasSplit_isNotBlocked() throws {
    var screen = try ScriptedScreen(small: Catalog.find("split-key", folder: nil))
    screen.expect(
      "+6 P Enter +3 Down K +5 Down Down K +7", says: ["No quorum"], not: ["the hot key user"])
  }

  @Test func partitionThroughADataCenter_namesTheSideOfItsClients() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-redis")
    screen.expect("+5 Y +8 P Enter +2", says: ["clients in b can't reach the master n3"])
    screen.expect("w", says: ["separates n3 from the clients in b"])
  }

  @Test func onlyNode_isNeverTakenOutOfRotation() throws {
    var screen = try ScriptedScreen(builtIn: "metastable")
    screen.expect("+25", says: ["no other node"], not: ["rotation", "not detected yet"])
  }

  @Test func settingThatWorsensAFault_namesIt() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+9 Down Y +8", says: ["on top of gray n2"])
  }

  @Test func plannedFreezes_shareARow() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-kafka")
    screen.expect("+14", says: ["freeze 4 servers"], not: ["freeze n5 (planned)"])
  }

  @Test func sharesOfKeysOnTwoSides_addUp() throws {
    var screen = try ScriptedScreen(product: "cockroachdb", nodes: "a=3,b=3")
    let text = screen.text(after: "+2 P Enter +2")
    let shares = try #require(text.firstMatch(of: /for (\d+)% of keys, b for (\d+)%/), "\(text)")
    #expect(Int(shares.1)! + Int(shares.2)! == 100)
  }

  @Test func slowLeaderWithoutAQueue_isNotBlamedForALossyFollower() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=2,b=2,c=2")
    screen.expect("+12 Down L +4 Down Down S +6", says: ["Packet loss"], not: ["Slow responses"])
  }

  @Test func hitRatio_isNoShareOfAllReadsIfManyFailEarlier() throws {
    var screen = try ScriptedScreen(builtIn: "slow-store-backs-up")
    screen.expect("+3 P Enter +3 Y +6", says: ["of reads that arrive"], not: ["the cache serves"])
  }

  @Test func removalThatAvoidsAPlannedKill_saysSo() throws {
    var screen = try ScriptedScreen(builtIn: "rolling-restart")
    screen.expect("+2 D +12", says: ["avoids planned kill n1"])
  }

  @Test func lossyNodeBehindAPartition_explainsNothing() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "3")
    screen.expect(
      "+11 P Enter +3 Down Down L +5", says: ["Every key still has"],
      not: ["TCP", "heartbeats continue"])
  }

  @Test func queriesThatStillWait_areCounted() throws {
    var screen = try ScriptedScreen(builtIn: "tail-at-scale")
    let text = screen.whyText(after: "+4 Y +7")
    let queries = screen.simulation.queryMetrics
    let open = queries.begun - queries.ok - queries.failed
    #expect(text.contains("and \(open) more are unfinished"), "\(text)")
  }

  @Test func plannedRestarts_giveWayToFaults() throws {
    var screen = try ScriptedScreen(builtIn: "semi-sync-fallback")
    screen.expect("+7 Y +9 H +5 Down Down K +9", says: ["@ kill n1"], not: ["@ restart n3"])
  }

  @Test func burstThatLosesAppendedItems_hasThemInItsCost() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak-healthy")
    let text = screen.text(after: "+3 B +8")
    var calm = try ScriptedScreen(builtIn: "jepsen-riak-healthy").simulation
    calm.run(until: .second(3))
    let before = calm.items.lost
    calm.run(until: .second(11))
    let pair = "items lost \(calm.items.lost - before) → \(screen.simulation.items.lost - before)"
    #expect(text.contains(pair), "\(text)")
  }

  @Test func itemsThatAPartitionHasYetToLose_makeTheCountALowerBound() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak")
    screen.expect("+9 K +3 C +6 D +7", says: ["+ items lost"])
  }

  @Test func healOfOneOfTwoFaults_saysWhichRemains() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "3")
    screen.expect("+2 Y +2 L +2 u +2", says: ["heal n1 (still gray)"])
  }

  @Test func slowNodeThatWasRemoved_isNotBlamedForTheLackOfServers() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "2")
    screen.expect(
      "+6 D +8 P Enter +7 S +3",
      says: ["draining", "No healthy server: clients are partitioned from every working node."])
    screen.expect("w", says: ["Harmful only after removing n1."])
  }

  @Test func dataCenterWithoutClients_hasNoneThatFailOver() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+2 :kill_n6 +4 w", says: ["Why did"], not: ["another data center"])
  }

  @Test func ejectedWebServer_isWhyItsSlownessIsHarmless() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop")
    screen.expect("+12 L +5 S +2", says: ["web1 failed its health checks"], not: ["check ✓"])
  }
}
