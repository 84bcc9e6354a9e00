import Testing

/// Each case is a screen with the words that it must and must not contain. The real cause was
/// established by running again without one of the actions.
@Suite struct ExplanationTests {
  private static func expect(
    _ scenario: String, _ keys: String, says wanted: String..., not unwanted: String...,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    var screen = try ScriptedScreen(builtIn: scenario)
    screen.expect(keys, says: wanted, not: unwanted, sourceLocation: sourceLocation)
  }

  // MARK: Causes

  @Test func unflushedWrites_areNotBlamedOnADeadCache() throws {
    try Self.expect(
      "write-back-loss", "+19", says: "until it flushes", "lost with the cache at",
      not: "invalidations")
  }

  @Test func lossyLinkThatBeginsDuringAnOverload_isNamedIfWorkersWaitForIt() throws {
    try Self.expect("bigger-server", "+2 L +3", says: "Packet loss", not: "Web tier overloaded")
  }

  @Test func overloadedDatabase_listsNoWebServers() throws {
    try Self.expect(
      "slow-store-backs-up", "+4 B +5", says: "Database overloaded", not: "and web", "Web tier over"
    )
  }

  @Test func timeoutsAfterPacketLossHasEnded_areBlamedOnRetransmissions() throws {
    try Self.expect("multi-primary-conflict", "+12 L +10", says: "Packet loss", not: "Timeouts")
  }

  @Test func slowButIdleNode_isNotBlamedForPacketLoss() throws {
    try Self.expect("add-replica", "+1 L S +3", says: "Packet loss", not: "n1 is 10 times")
  }

  @Test func returningPrimary_isNotBlamedForBeingSlow() throws {
    try Self.expect("failover-async", "+7 S +14", says: "restart n1", not: "Slow responses")
  }

  @Test func writesStrandedOnADeadPrimary_areLost_notLagging() throws {
    try Self.expect(
      "semi-sync-fallback", "+4 L +22", says: "Lost writes: ", not: "Replica lag")
  }

  @Test func why_namesTheCauseOfFailures_evenIfStaleReadsOutnumberThem() throws {
    try Self.expect(
      "sloppy-hints", "+1 P Enter +4 L +5", says: "Partitioned, and n1 loses 20% of its messages",
      "Packet loss")
  }

  @Test func grayNodeAndDeadNodes_areBothNamed() throws {
    try Self.expect(
      "dc-outage", "+13 Down Y +4", says: "No response: n2 has a gray failure and west is down")
  }

  @Test func lostWrites_nameTheFaultThatLostThem_besideAHarmlessOne() throws {
    try Self.expect("failover-async", "+12 H +9", says: "lost in the failover at")
  }

  @Test func semiSyncFallback_isExplained() throws {
    try Self.expect("semi-sync-fallback", "+14", says: "semi-sync has fallen back to async")
  }

  @Test func overloadWithoutRetries_isNotBlamedOnABurstThatEndedLongAgo() throws {
    try Self.expect(
      "hot-key", "+1 B +11 H +3", says: "50% of the traffic is diverted", "Hot key",
      not: "the burst is over")
  }

  @Test func hotKeyOnAnOverloadedCache_isNamed() throws {
    try Self.expect(
      "bounded-cache", "+3 H +3", says: "50% of the traffic is diverted", "Hot key",
      "overload c-east-1.")
  }

  @Test func staleReadsAfterAFencedFailover_areLostWrites_notASplitBrain() throws {
    try Self.expect(
      "failover-async", "+4 D +2 :promote_n4 +1 B +9 P Enter +9", says: "Lost writes",
      not: "two primaries")
  }

  @Test func missingQuorum_isExplainedForTheClientsThatMissIt() throws {
    try Self.expect(
      "dc-outage", "+5 P Enter +9 Down K +4", says: "east can't reach", not: "west can't reach a q")
  }

  @Test func unreachablePeer_isNotNamedIfItCouldNotHaveHelped() throws {
    try Self.expect(
      "multi-primary-conflict", "+9 L +5", says: "Packet loss", not: "network is partitioned")
  }

  @Test func staleReadsThatNoFaultCaused_haveTheirOwnCause() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop", "path.cdn.static=0%")
    screen.expect("+3 L +5", says: ["web1 loses 20%", "of reads are stale", "CDN: edge"])
  }

  @Test func coalescedReadsStuckOnAGrayNode_areBlamedOnIt_notOnTheCache() throws {
    try Self.expect("stampede", "+4 S +8 Y +8", says: "No response", not: "Cache overloaded")
  }

  @Test func burstThatAnotherReplaces_isNotOver() throws {
    try Self.expect("burst-overload", "+13 B +2", says: "Traffic is", not: "burst is over")
  }

  @Test func hotKeyThatEndedBeforeAnOverload_isNotNamed() throws {
    try Self.expect("burst-overload", "+10 H +4 U +2", says: "Traffic is 4x", not: "was hot")
  }

  @Test func repeatedFault_namesItsHostOnce() throws {
    try Self.expect(
      "slow-store-backs-up", "+9 S +12", says: "n1, n2 and n3 are slow", not: "n1, n1")
  }

  @Test func transfersThatTheBankLost_areExplained() throws {
    try Self.expect("power-failure", "+15", says: "acknowledged transfers before fsync")
  }

  @Test func firstStaleReadsOfAPartition_areNotCalledRaces() throws {
    try Self.expect(
      "default", "+1.2 P Enter +1.2", says: "invalidations can't cross", not: "reads race")
  }

  // MARK: Rows and bars

  @Test func requestsFromBeforeAFault_areNotReportedAsItsEffect() throws {
    try Self.expect(
      "default", "+2 P Enter +0.9", says: "Partitioned. Measuring.", not: "No requests are failing")
  }

  @Test func settingThatAnActionChangesOnTheSide_isListed() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "a=2")
    screen.expect("+1 A +2", says: ["sets replication.reads=any"])
  }

  @Test func staleCache_keepsCPFromBeingExplainedAsFresh() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let text = screen.text(after: "+3 P Enter +2")
    #expect(text.contains("CP, but the cache serves stale reads"), "\(text)")
  }

  @Test func keysWithNoReachableReplica_doNotMakeTheDatabaseCP() throws {
    try Self.expect("wars", "+2 P Enter +5 Down Down K +8", says: "No replica", not: "CP ")
  }

  @Test func faultPlannedForSeveralHosts_hasOneCost() throws {
    try Self.expect(
      "slow-store-backs-up", "+19", says: "n1, n2 and n3 10 times slower", not: "no measurable")
  }

  @Test func largeButUnprovenCost_showsBothShares() throws {
    try Self.expect("default", "+1 Y +4 P Enter +2", says: "% → ", not: "measuring")
  }

  @Test func failedReads_areNotCountedAsFewerStaleReads() throws {
    try Self.expect("lagging-replica", "+9 Y +5", says: "failed 0% → ", not: "fewer")
  }

  @Test func repeatedFault_isNotCalledHarmless() throws {
    try Self.expect(
      "add-replica", "+6 L +3 L +4", says: "repeats the fault from 00:06", not: "Without lossy")
  }

  @Test func changeDuringAFault_keepsTheComparisonWithoutTheFault() throws {
    try Self.expect("shard-split", "+7 P Enter +7", says: "Without partition", not: "Without move")
  }

  @Test func deadNode_sendsNoHeartbeats() throws {
    try Self.expect("default", "+1 Y +1 K +1", says: "n1 gray failure", not: "heartbeats continue")
  }

  @Test func writesThatACacheLost_doNotMakeTheDatabaseNeither() throws {
    try Self.expect("write-back-loss", "+12 P Enter +4", says: "Now  ", not: "Neither")
  }
}
