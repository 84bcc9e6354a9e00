import ScenarioFiles
import Studies
import Testing

/// One thing has one value on a screen, and keeps it while the clock stands still.
@Suite struct OneValueTests {
  @Test(arguments: [
    ("pacelc", "2 Enter a +15", "w"),
    ("one-big-server", "0 Enter K +15 Enter 3 Enter + +15", "Enter"),
    ("grow", "1 Enter +60 > +90", "Enter"),
  ])
  func clientsPanel_afterAConclusion_keepsItsNumbers(lesson: String, keys: String, next: String)
    throws
  {
    func numbers(_ text: String) -> [Substring] {
      text.matches(of: /(?:reads|p99) +(\d[\d.]*(?:%|ms))/).prefix(2).map(\.1)
    }
    var screen = try ScriptedScreen(lesson: lesson)
    let before = numbers(screen.text(after: keys))
    let now = screen.simulation.now
    #expect(numbers(screen.text(after: next)) == before && before.count == 2)
    #expect(screen.simulation.now == now)
  }

  @Test func risingTraffic_hasOneRate() throws {
    var screen = try ScriptedScreen(lesson: "grow")
    screen.expect("2 Enter +1", says: ["Watch the utilization bars."], not: ["Traffic: "])
  }

  @Test func spreadOfADeath_isTimedOnlyByItsRow() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+3 K +6 . +0", says: [" 6 nodes have declared n1 dead too."], not: ["Within"])
  }

  @Test func slowShare_agreesWithTheP99() throws {
    var screen = try ScriptedScreen(lesson: "url-shortener")
    let estimates = String(repeating: "Enter n Enter ", count: 4)
    let text = screen.text(after: estimates + "n Enter Enter n Enter n")
    let p99 = try #require(text.firstMatch(of: /p99 +(\d+)ms/).flatMap { Int($0.1) })
    #expect(text.contains("7 of 8") && text.contains("take over 100ms") == (p99 > 100), "\(text)")
  }

  @Test func peakOfAGrowingQueue_isItsLength() throws {
    var screen = try ScriptedScreen(lesson: "the-letter-can-wait")
    let text = screen.text(after: "2 Enter +1.3 + +30")
    let length = try #require(text.firstMatch(of: /([\d,]+) +queued/)).1
    #expect(text.contains("peak: \(length)"), "\(text)")
  }

  @Test func packetLossBySetting_isNamed_andHasOneWindowForMedians() throws {
    var screen = try ScriptedScreen(lesson: "the-lost-letter")
    screen.expect("3 Enter + +20", says: ["2% packet loss.", "median"], not: ["No faults", "p50"])
  }

  @Test func dialThatSetsTwoTimeouts_listsBoth() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+5 3 z Right Enter +2 Esc", says: ["suspect_after 5s, dead_after 5s"])
  }

  @Test func hotKey_amongQueries_claimsNoShareOfTheTraffic() throws {
    var screen = try ScriptedScreen(builtIn: "scatter-gather")
    screen.expect("+2 H +3", says: ["One key is hot."], not: ["of the traffic"])
  }

  @Test func nodeThatReturnsBehindAPartition_hasNotRecovered() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+10 P Enter +8 P Enter +9", says: ["diverged"], not: ["replicas in sync"])
  }

  @Test func lossInAFailover_keepsItsTime_whenTheOldPrimaryReturns() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect("+12 4 z +1", says: ["another crash loses"], not: ["the failover loses"])
    for keys in ["Esc +3", "+6"] { screen.expect(keys, says: ["in the failover at 00:13"]) }
  }

  @Test func why_blamesTheFaultsOfItsOwnRequests() throws {
    var cache = try ScriptedScreen(builtIn: "write-back-loss")
    cache.expect("+4 B +4 P Enter +8 w", says: ["had been lost. Fault: kill c-east."])
    var web = try ScriptedScreen(builtIn: "web-tier")
    web.expect("+2 B +3 A +5 Down Down K +8 w", says: ["Faults: kill n3; kill web2."])
  }

  /// The heal comes just as the old primary's failure detector is about to be asked.
  @Test(arguments: [5, 15]) func deposedPrimary_staysDeposed_afterAHeal(seconds: Int) throws {
    var screen = try ScriptedScreen(lesson: "two-captains")
    _ = screen.text(after: "Enter P Enter +\(seconds) U +5")
    #expect(screen.simulation.leaderNames == ["n2"])
  }

  @Test func formerLeader_hasNotBeenWithoutALeaderWhileItLed() throws {
    var screen = try ScriptedScreen(lesson: "three-of-five")
    let text = screen.text(after: "Enter K +1 Down K +20 Enter +1 Enter Down K +20")
    #expect(text.contains("no leader for 343ms"), "\(text)")
  }

  @Test func replacedLeader_isNotSaidToBeMissing() throws {
    var screen = try ScriptedScreen(small: Catalog.find("shard-split", folder: nil))
    screen.expect(
      "+5 D +9 K +3", says: ["went to the old leader n2"], not: ["unavailable: n2 is down"]
    )
    screen.expect("w", says: ["since the start"])
  }

  @Test func writeThatTwoNodesHave_isNotOnlyOnOne() throws {
    var screen = try ScriptedScreen(lesson: "mongodb-2013")
    screen.expect("2 Enter P Enter +10 U +15", says: ["stranded on n1"], not: ["only on"])
  }

  @Test func webTierThatKeepsUp_isNotCalledFull() throws {
    var screen = try ScriptedScreen(lesson: "grow")
    screen.expect(
      "2 Enter +25 A +25 Enter 2 Enter +25 A A A +30", says: ["web4"],
      not: ["no free worker", "full:"])
  }

  @Test func interview_keepsItsQuestionsOnTheScreen() throws {
    var screen = try ScriptedScreen(lesson: "url-shortener")
    screen.expect(".", says: ["1 of 8"], not: ["─ Messages"])
  }

  @Test func suspicionOfADeadNode_isNotCreditedToAPartition() throws {
    var screen = try ScriptedScreen(product: "scylladb", nodes: "a=3,b=2")
    let rows = screen.text(after: "+22 Down K +12 P Enter +13").split(separator: "\n")
    let row = try #require(rows.first { $0.contains("P partition a") && $0.contains("first") })
    #expect(!row.contains("suspected"))
  }

  @Test func why_givesEarlierFailuresNoLaterReason() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect(
      "+3 P Enter +4 K +2 Down K +3 w", says: ["Now: a failover needs 2"],
      not: ["A failover needs"])
  }

  @Test func lostWrite_keepsItsNumber_belowAConclusion() throws {
    var screen = try ScriptedScreen(lesson: "mongodb-2013")
    let text = screen.text(after: "2 Enter P Enter +10 U +15")
    let number = try #require(text.firstMatch(of: /write (\d+) is lost/).flatMap { UInt64($0.1) })
    #expect(screen.simulation.lostWrites.latest.contains { $0.value == number }, "\(text)")
  }

  @Test func enter_rightAfterAWrite_deliversItsMessage() throws {
    var screen = try ScriptedScreen(small: Catalog.find("sandbox", folder: nil))
    screen.expect("+1 w Enter +1", says: ["ok"], not: ["No message was held"])
    #expect(screen.simulation.heldMessageCount == 1)
  }

  @Test func clientsThatReachThePrimary_areNotSaidToLackIt() throws {
    var screen = try ScriptedScreen(product: "postgresql-plain", nodes: "a=1,b=1,c=1")
    screen.expect(
      "+2 :partition_peers_n3 +4", says: ["c reaches 3/3, 100% served", "has a reachable primary"],
      not: ["can't be both"])
  }

  @Test func slowPrimaryOfMany_isBlamedForItsOwnRequests() throws {
    var screen = try ScriptedScreen(product: "multi-primary", nodes: "a=2,b=1", "workload.rate=600")
    screen.expect(
      "+1 :slow_n3_x100 +4 P Enter +8 w", says: ["Database overloaded"],
      not: ["No fault or full queue", "requests still go to"])
  }

  @Test func causeOfADeadAndAnUnreachablePrimary_hasOneTitle() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "a=3,b=2")
    for keys in ["+2 P Enter +8 :kill_n1 +4", "w"] {
      screen.expect(keys, says: ["Master unavailable"], not: ["Primar"])
    }
  }

  @Test func restartedPrimary_withoutFailover_holdsNoElection() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "a=3")
    screen.expect(
      "+2 K +2 K +4", says: ["n1 resumes its role"], not: ["starts an election", "is promoted"])
  }

  @Test func frozenNodes_withoutADetector_areNotAlive() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "a=3")
    screen.expect(
      "+1 :freeze_n3 :freeze_n2 +3", says: ["n2 and n3 are frozen", "✗ frozen"], not: ["● alive"])
  }

  @Test func delayOfOneNode_isNotThatOfItsDataCenter() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+1 :delay_n3_500ms +3", says: ["≈ delay", "9.0ms"], not: ["509ms"])
  }

  @Test func nodeThatLeftTheRing_isNoLongerDrawn_onceAFaultFollows() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=3")
    screen.expect("+2 D +3 :kill_n2 +3", says: ["n2 is dead"], not: ["n1→", "● leaving"])
  }

  @Test func recovery_isNotWordedLikeAComparisonOfRuns() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+1 P Enter +6 U +3", says: ["divergent keys, now"], not: ["keys →"])
  }

  @Test func why_rowsAddUpToItsSummary() throws {
    var screen = try ScriptedScreen(builtIn: "slow-store-backs-up")
    let text = screen.text(after: "+8 :kill_n3 +9 :kill_n2 +4 w")
    func number(_ digits: Substring) -> Int { Int(digits.filter(\.isNumber))! }
    let rows = text.matches(of: /│ *▶? +([\d,]+)  [A-Z]/).map { number($0.1) }
    let failed = try #require(text.firstMatch(of: /([\d,]+) requests failed/)).1
    #expect(rows.reduce(0, +) == number(failed) && text.contains("Other causes"), "\(text)")
  }

  @Test func ringOfAPartition_callsNoKeyStaleForCertain() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=3,b=3")
    screen.expect("+1 P Enter +4", says: ["can be stale"])
  }

  @Test func consul_hasOneElectionTimeout() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "a=3")
    screen.expect("+8", says: ["┊ election timeout, 6s to"], not: ["timeout 5s"])
  }

  @Test func fixThatIsStillSought_isNotSaidToBeMissing() throws {
    var live = try LiveDashboard("default", [], width: 120, height: 40)
    live.play("+2 x 1")
    #expect(live.text.contains("had not been tried yet"), "\(live.text)")
  }

  @Test func headlineOfThreeHarms_leavesNoneOut() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=3,b=3")
    screen.expect(
      "+2 P Enter +3 :gray_n4 +7", says: ["requests fail or wait", "of reads are stale"])
  }

  @Test func runningNode_thatTooFewSentinelsSee_isNotSuspected() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "a=3")
    screen.expect("+1 :freeze_n3 :kill_n1 +6", says: ["● no majority"])
  }

  @Test func lateRead_isNotFresh_asItsDefinitionSays() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=1")
    screen.expect("+1 :delay_n1_600ms +6", says: ["reads     0% fresh", "late"])
    screen.expect("d f r e s h", says: ["within 1s"])
  }

  @Test func fencedPrimary_isNoPrimaryOnAnyPanel() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "a=3")
    screen.expect(
      "+1 :partition_peers_n2 :partition_peers_n1 +16",
      says: ["✗ no primary", "▲ fenced", "fenced for"])
  }

  @Test func repeatedPartition_countsOnce() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect(
      "+1 :partition_halves +1 :partition_halves +2", says: ["partitioned for"],
      not: ["partitioned twice"])
  }

  @Test func silentReplica_countsDownNoFailover() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "a=3")
    screen.expect("+1 :freeze_n3 +18", says: ["? silent"], not: ["s of 25s"])
  }

  @Test func staleReads_besideTheLabelCP_sayThatTheyAreTheCaches() throws {
    var screen = try ScriptedScreen(small: Catalog.find("default", folder: nil))
    screen.expect("+3 P Enter +8", says: ["CP", "% (cache)"])
  }

  @Test func oneReplica_isNotSaidToDisagreeWithOthers() throws {
    var screen = try ScriptedScreen(builtIn: "chord-figure2")
    screen.expect("+1 Enter +1", says: ["Linearizability"], not: ["only some replicas"])
  }

  @Test func sandbox_takesKeysThatAreTypedAhead() throws {
    var screen = try ScriptedScreen(small: Catalog.find("sandbox", folder: nil))
    screen.expect("+1 w r Enter Right r Enter +1", says: ["linearizable: no"])
  }

  @Test func partitionThatCostsNothing_isExpectedToCostNothing() throws {
    var screen = try ScriptedScreen(lesson: "prove-cap")
    screen.expect("+1 P", says: ["100% in east, 100% in west"])
  }

  @Test func keysShareOfRequests_isNotThatOfADeadWebServer() throws {
    var screen = try ScriptedScreen(builtIn: "web-tier")
    screen.expect("+18", says: [" 3/3"], not: ["% served", "% in time"])
  }

  @Test func sloppyQuorums_areNotSaidToBeTooSmall() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=3,b=3")
    screen.expect("+2 P Enter +12", says: ["might not overlap"], not: ["without a quorum"])
  }

  @Test func grayNodeThatIsKilled_failsRequestsByBeingDead() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "a=3")
    screen.expect("+1 Y +3 K +6 w", says: ["Fault: kill n1."])
  }

  @Test func changeThatLosesWrites_isNotSaidToCostNothing() throws {
    var screen = try ScriptedScreen(builtIn: "kill-one")
    screen.expect("+10 a +4", says: ["lost in conflicts"], not: ["no measurable cost"])
  }

  @Test func sharesFromBeforeAFault_sayThatTheyAre() throws {
    var screen = try ScriptedScreen(builtIn: "write-back-loss")
    screen.expect("+14", says: ["Measuring", "before 00:1"], not: ["% available"])
  }

  @Test func deadPrimary_withoutASuccessor_doesNotLag() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "a=3")
    let text = screen.text(after: "+2 K +5")
    #expect(text.contains("✗ no primary") && !text.contains(/lag \d/), "\(text)")
  }

  /// Of five equal ranges, two have both of two neighbors among their three replicas.
  @Test func ring_countsKeysWithoutAQuorum_byItsOwnRanges() throws {
    var screen = try ScriptedScreen(lesson: "who-has-the-key")
    screen.expect("Enter 1 +5 Enter K Down K +1", says: ["40% no quorum"])
  }

  @Test func timeoutsOnALossyNetwork_nameTheLoss() throws {
    var screen = try ScriptedScreen(lesson: "the-lost-letter")
    screen.expect(
      "Enter + +12 Enter Enter + +12 w", says: ["a network that loses 2%"], not: ["no fault"])
  }

  /// All of the present failures have one cause.
  @Test func shareOfACause_besideALesson_isThatOfTheHeadline() throws {
    var screen = try ScriptedScreen(lesson: "who-scales-when")
    let text = screen.text(after: "Enter + +30 Enter Enter + +12 w")
    let headline = try #require(text.firstMatch(of: /(\d+%) of requests are failing/), "\(text)")
    let cause = try #require(text.firstMatch(of: /Service overloaded +(\d+%)/), "\(text)")
    #expect(cause.1 == headline.1)
  }

  @Test func bothSidesOfAPartition_showTheirStaleShare() throws {
    var screen = try ScriptedScreen(small: Catalog.find("default", folder: nil))
    let text = screen.text(after: "+3 P Enter +8 a +2")
    #expect(text.contains(/east .*% stale +west .*% stale/), "\(text)")
  }

  @Test func joiningNode_isNoStandIn() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak")
    screen.expect("+16 A +5 K +6", says: ["a 0% reads ok"], not: ["a 100%"])
  }

  @Test func leaderBehindAPartition_leavesNoFalseGap() throws {
    var screen = try ScriptedScreen(product: "cockroachdb", nodes: "3")
    screen.expect("+4 P Enter +4 A +11", says: ["Leaders"], not: ["longest gap"])
  }

  @Test func ring_countsAGrayNodeAgainstTheQuorum() throws {
    var screen = try ScriptedScreen(builtIn: "raft-dc-outage")
    screen.expect("+17 Y +2 Down K +4", says: ["100% no quorum", "n1 is gray"])
  }

  @Test func handfulOfKeys_isCountedOnTheRing() throws {
    var screen = try ScriptedScreen(builtIn: "read-write-back")
    screen.expect("+2 D +6 P Enter +6 Down Down K +9", says: ["east 0/3 keys"])
  }

  @Test func lostTransfers_areNoLostWrites() throws {
    var screen = try ScriptedScreen(builtIn: "power-failure")
    screen.expect(
      "+15", says: ["acknowledged transfers are lost"], not: ["writes lost", " 0 lost"])
  }
}
