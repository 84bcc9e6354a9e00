import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// `w` gives each cause its own requests, period and faults.
@Suite struct WhyDialogTests {
  @Test func readsThatWaitAtTheCDN_blameADeadWebServer() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop")
    screen.expect("+8 Down K +6 w", says: ["No response", "web2"], not: ["Timeouts"])
  }

  @Test func burstThatReplacesAnother_beginsNoNewIncident() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+10 B +8 w", says: ["since the start"], not: ["since 00:14", "since 00:15"])
  }

  @Test func earlierOverload_isNotBlamedOnTheKeyThatIsHotNow() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect("+3 B +15 w", says: ["Overload, now a hot key", "burst x5"])
  }

  @Test func overloadBeforeAPartition_keepsItsOwnFault() throws {
    var screen = try ScriptedScreen(product: "postgresql-plain", nodes: "a=3,b=3")
    screen.expect("+11 S +6 B +2 P Enter +8 w", says: ["burst x5"])
    // The partition strands the requests that were queued at n1, and only those of b.
    let text = screen.text(after: "+0")
    let row = try #require(
      text.firstMatch(of: /([\d,]+) +Server unreachable +0 +([\d,]+)/), "\(text)")
    #expect(row.1 == row.2 && text.contains("\(row.1) requests are waiting"), "\(text)")
  }

  @Test func staleReadsWithoutReplicaReads_comeFromAStalePrimary() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    screen.expect("+18 w", says: ["Stale primary"], not: ["Replica lag"])
  }

  @Test func repeatedFault_keepsItsFirstFailures() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 L +4 L +3 w", says: ["since the start"])
  }

  /// With LOCAL_ONE, reads are stale without any fault.
  @Test func staleReads_areNotAllBlamedOnAKill() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "east=2,west=1")
    screen.expect(
      "+7 Down K +7 w", says: ["Stale: Replica lag"],
      not: ["ault: kill n2. Now: with", "latest write. Fault", "latest write. Main"])
  }

  @Test func overloadDuringABurst_namesTheBurst() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+8 L +3 Down K +8 w", says: ["; burst x4."])
  }

  /// The hot key has ended, and retries keep the burst's overload going.
  @Test func retryStorm_hasOneTitle() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    screen.expect(
      "+4 S +3 H +7 K +4 w", says: ["Database overloaded"],
      not: ["Hot key", "Requests for one key"])
  }

  /// Clients in b can't reach the lossy n1 at all.
  @Test func waitsBehindAPartition_areNotBlamedOnPacketLossBeyondIt() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=3,b=2", "workload.rate=200")
    let text = screen.text(after: "+2 L +6 P Enter +4 w")
    #expect(text.contains(/\d\s+Packet loss +[\d,]+ +0\s/), "\(text)")
  }

  /// user:2 has half of user:1's traffic, and fills a third of a small sample now and then.
  @Test func hotKey_isTheMostPopularOne() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect(
      "+6 P Enter +6 B +9 w", says: ["Fault: burst x5.", "user:1 concentrates"], not: ["user:2"])
  }

  @Test func nodeThatIsBackButStillMarkedDown_isNoFalseSuspicion() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect(
      "+6 Down Down K +6 B +8 D +6 w", says: ["Restart not detected"], not: ["False suspicion"])
  }

  /// The coordinators in a have long known that b is gone, and send nothing there.
  @Test func waitsAtALossyReplica_areNotBlamedOnItsUnreachablePeers() throws {
    var screen = try ScriptedScreen(product: "multi-primary", nodes: "a=3,b=3", "workload.rate=600")
    screen.expect("+2 P Enter +10 L +8 w", says: ["Packet loss"], not: ["Server unreachable"])
  }

  /// With N=1, the dead node's keys have their own row.
  @Test func faultWithItsOwnRow_isNotSaidToWorsenAnother() throws {
    var screen = try ScriptedScreen(builtIn: "scatter-gather")
    screen.expect(
      "+5 Down L +12 Down K +16", says: ["Why"], not: ["Without kill n3, ", "Without kill n3: "])
    screen.expect("w", says: ["No replica responds", "Packet loss"])
  }

  /// The node is lossy and then gray, which the exercise must not give away.
  @Test func hiddenCauses_shareOneRow() throws {
    var screen = try ScriptedScreen(lesson: "night-box-office")
    let text = screen.text(after: "+4 L +5 Y +5 w")
    let shown = try #require(text.firstMatch(of: /([\d,]+) +Timeouts/), "\(text)").1
    let causes = Diagnosis(wholeRun: screen.simulation).failures.filter {
      [.packetLoss, .unresponsive, .slow].contains($0.kind)
    }
    #expect(causes.count > 1)
    #expect(Int(shown.filter(\.isNumber)) == causes.map(\.count).reduce(0, +), "\(text)")
  }

  @Test func overloadUnderPacketLoss_isNoLackOfCapacity() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "5", "workload.rate=600")
    screen.expect("+9 L +13 w", says: ["released them in bursts"], not: ["More requests arrived"])
  }

  @Test func failuresBeforeAHarmlessFault_keepTheirCause_untilTheyAreTooOld() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 K +4 K +8 S +6 w", says: ["since the start", "kill n1 until 00:06"])
    screen.expect("Esc +55 w", says: ["No requests failed", "Sent before 00:11"])
  }

  @Test func writesThatAreNotYetLost_areMissing() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3,b=3")
    screen.expect("+9 P Enter +5 B +8 Down K +3", says: [" 0 lost"])
    screen.expect("w", says: ["Missing writes"])
  }

  @Test func burstThatEndsAnother_getsItsOwnFailures() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+11 B +4", says: ["Before 00:15"], not: ["(traffic is 4x normal)"])
    screen.expect("L +4 Down Y +8 w", says: ["burst x5 until 00:15; burst x4."])
  }

  @Test func failoverWithoutAMajority_namesBothKills() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect(
      "+8 Down K +3 S +8 K +4 w", says: ["working primary. Faults: kill n2 until 00:19; kill n1"])
  }

  @Test func overloadThatAFaultHides_isMentioned() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    let table = screen.whatIfs(after: "+4 L +5")
    #expect(table["without lossy n1"]?.cause.hasPrefix("Service overloaded") == true, "\(table)")
    screen.expect("", says: ["stuck requests fill the queues"])
  }

  @Test func conflictsThatHintsDelay_areAnnounced() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=2,b=1", "workload.rate=600")
    screen.expect("+9 K +5 P Enter +2 B +8 w", says: ["The count hasn't settled"])
  }

  @Test func hotKey_isServedOnlyByLiveReplicas() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect("+12 K +9 L +7 w", says: ["overload n4 and n8"], not: ["n1, n4 and n8"])
  }

  @Test func smallChangeUnderPacketLoss_isNoAggravation() throws {
    var screen = try ScriptedScreen(builtIn: "scatter-gather")
    screen.expect("+11 L +5 A +7", says: ["Packet loss"], not: ["Without adding"])
  }

  @Test func overloadThatPrecedesABurst_isOnlyMostlyDueToIt() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+10 C +5 Down K +6 B +2 w", says: ["Main fault: burst x5"])
  }

  @Test func timeoutsBehindACacheAfterPacketLoss_areDueToIt() throws {
    var screen = try ScriptedScreen(builtIn: "web-tier")
    screen.expect("+6 C +5 L +3 U +5 w", says: ["Packet loss"], not: ["no fault"])
  }

  @Test func exampleWithoutRetries_promisesNone() throws {
    var screen = try ScriptedScreen(builtIn: "tail-at-scale")
    screen.expect("+6 Down Down K +4 w Enter +0", says: ["has waited"], not: ["will retry"])
  }

  @Test func tailOfTheServiceTime_explainsLateReads() throws {
    var screen = try ScriptedScreen(builtIn: "tail-at-scale")
    screen.expect("+4 w", says: ["about 1.0s for 1% of its reads"])
  }

  @Test func failuresThatHaveEnded_areInThePast() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    screen.expect(
      "+11 Down Down K +11", says: ["none since", "became primary again only at 00:21"])
    screen.expect("w", says: ["sent 00:20-00:22", "Then:"], not: ["Now:"])
  }

  @Test func lullInPacketLoss_isNoRecovery() throws {
    var screen = try ScriptedScreen(builtIn: "read-write-back")
    screen.expect("+12 Down K +7 K +9 L +4", says: ["are failing"], not: ["none since"])
  }

  @Test func causeWithoutRoom_stillNamesItsFaults() throws {
    var screen = try ScriptedScreen(small: Catalog.find("write-back-loss", folder: nil))
    screen.expect("+5 Down K +4 Down Y +4 B +8 w", says: ["Faults: kill n2; gray n3."])
  }

  @Test func lateRequestsThatOnlyQueued_lackNoReplica() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    screen.expect("+6 Y +9 P Enter +6 B +8 w", says: ["Late: Full queues"], not: ["Late: No repl"])
  }

  @Test func readsThatWaitAtTheCDN_blameALossyWebServer() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop")
    screen.expect("+9 L +8 w", says: ["Packet loss"], not: ["Timeouts"])
  }

  /// A stale read violates linearizability, whatever becomes of the requests that still wait.
  @Test func waitingRequests_holdBackNoVerdict() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak")
    let text = screen.text(after: "+7 K +2 Down Down S +7 w Tab")
    #expect(text.contains(/Fresh reads.* no, \d+ stale/), "\(text)")
    #expect(text.contains(/Linearizability.* no, since/), "\(text)")
    #expect(text.contains(/Durability.* unknown/), "\(text)")
  }

  /// The scenario kills two nodes at 15s, which hold requests that wait for the other side.
  @Test func requestsThatWereStuckAlready_areNotBlamedOnAKill() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    _ = screen.text(after: "+4 B +3 P Enter +9")
    let main = try #require(Diagnosis(screen.simulation).failures.first)
    #expect(main.kind == .noQuorum && main.share > 0.95)
  }

  @Test func smallScreen_keepsTheTotalsAndTheLostWrites() throws {
    var screen = try ScriptedScreen(small: Catalog.find("wars", folder: nil))
    screen.expect("+6 B +5 L +3 Down K +4 w", says: [" failed. ", "lost in conflicts"])
  }

  @Test func lateRequests_addUpToTheHistory_withTheStaleOnes() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak")
    let text = screen.text(after: "+4 L +3 Down S +6 H +2 w")
    let counts = text.matches(of: /(\d+) (?:late \(over|also late)/).map { Int($0.1)! }
    // The exported history has 105 operations that succeeded after more than 1s.
    #expect(counts.count == 2 && counts.reduce(0, +) == 105, "\(text)")
  }

  @Test func lateRequests_shareTheRowOfTheirCause() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "3")
    screen.expect(
      "+6 Down Down L +8 P Enter +9 w", says: ["succeeded late"], not: ["Late: Leader unavailable"])
  }
}
