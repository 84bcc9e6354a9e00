import ScenarioFiles
import Testing

/// An overload is blamed on what adds the load or takes the capacity.
@Suite struct OverloadCauseTests {
  /// The replicas' queues have almost drained when the last of the requests time out.
  @Test func stampede_isAnOverload_besideASlowNodeToo() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect(
      "+9 S +7 w", says: ["22  Database overloaded"], not: ["Timeouts", "Slow responses"])
  }

  @Test func retransmissions_overflowTheQueueOfASlowNode() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "3", "workload.rate=600")
    screen.expect("+12 S +5 H +5 L +7 w", says: ["TCP held requests back"])
  }

  @Test func replacedBurst_isNotBlamed() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+16 B +8", says: ["traffic is 5x normal"], not: ["4x normal"])
  }

  /// About as many fail without the kill, when the popular key expires during the burst.
  @Test func queuesThatHaveJustFilled_areNotBlamedOnAKill() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+6 B +2 K +2", says: ["Full queues"], not: ["No response: n1 is down"])
  }

  @Test func slowNode_isNamedBesideTheBurstThatOverloadsIt() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=2,b=2,c=2", "workload.rate=600")
    screen.expect(
      "+2 S +3 B +5", says: ["overloaded: traffic is 5x normal and n1 is 10 times slower"])
  }

  @Test func bottleneck_isNamedBesideAKill_butNotForItsFailedWrites() throws {
    var service = try ScriptedScreen(builtIn: "bigger-server")
    service.expect("+2 H +5 Down Down K +2", says: ["Without any fault, 4"])
    var cache = try ScriptedScreen(builtIn: "bounded-cache")
    cache.expect("+12 P Enter +3 Down K +4", says: ["n2", "of writes"], not: ["is the bottleneck"])
  }

  @Test func overloadAfterAHeal_isNotBlamedOnALongDeadNodeAlone() throws {
    var screen = try ScriptedScreen(builtIn: "one-way-cut")
    screen.expect("+4 K +37", says: ["at the heal"], not: ["which overloads"])
  }

  @Test func burstOnAHotKey_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+9 K +10 H +4", says: ["(burst, hot key, n1 down)"], not: ["Hot key:"])
  }

  @Test func hotKeyUnderABurst_explainsWhichServersAreOverloaded() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect("+5 B +7 B +7", says: ["user:1 concentrates the load on n1, n4 and n8"])
  }

  @Test func overloadFromBeforeTheFaults_isNotBlamedOnThem() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+5 L +4", says: ["Without any fault, 4"])
  }

  @Test func overlappingBursts_haveOneSize() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect(
      "+4 B +8 K +3 B +6", says: ["overloaded: traffic is 5x normal and n1 is down"],
      not: ["4x normal"])
  }

  @Test func overloadBeforeAnEarlyFault_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "bigger-server")
    screen.expect("+2 L +4", says: ["Without any fault"])
  }

  @Test func overloadDuringABurst_namesTheBurst() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    let text = screen.text(after: "+9 Down Down K +3 Down S +6 Down K +4")
    #expect(text.contains(/Why [^\n]*(4x normal|burst)/), "\(text)")
  }

  @Test func retryStorm_isNotBlamedOnALaterFault() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    screen.expect("+20 Down S +6", says: ["burst until 00:15, and retries"])
  }

  @Test func conflictsThatABurstAdds_outrankAHarmlessSlowNode() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "6", "workload.rate=600")
    screen.expect("+3 S +3 B +7", says: ["last-write-wins kept one"], not: ["within the timeout"])
  }

  @Test func overloadAtAHeal_isNotAnOldOne() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect(
      "+3 P Enter +8 U +1 w", says: ["all at once at the heal", "Heal not detected"],
      not: ["still overloaded"])
  }

  @Test func faultThatAddsNothingToFullQueues_hasItsWhatIf() throws {
    var screen = try ScriptedScreen(builtIn: "slow-store-backs-up")
    #expect(screen.whatIfs(after: "+2 A +14 L +7")["without lossy n1"] != nil)
  }

  /// The scenario splits the key at 20s, after the diagnosed requests.
  @Test func overloadBeforeAChange_keepsItsServers() throws {
    var screen = try ScriptedScreen(builtIn: "split-key")
    screen.expect(
      "+11 Down Y +2 B +7 w", says: ["n4, n8 and n9 could handle, most of them for one key"])
  }

  /// The scenario's burst begins at 00:15 too.
  @Test func burstThatWasReplacedAtOnce_isNotBlamed() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+9 D +6 B +7 w", says: ["Made worse by removing n1"], not: ["burst x4 until"])
  }

  @Test func overloadThatNeedsNoFault_namesOneThatDoubledIt() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+2 P Enter +3 L +5", says: ["reads failed"])
    screen.expect("w", says: ["Rose during: lossy n1."])
  }

  /// The scenario's burst begins at 00:10.
  @Test func requestsThatABurstHitInFlight_nameIt() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    let text = screen.whyText(after: "+2 L +4 S +5")
    #expect(text.contains("They were in flight when burst x5 began."), "\(text)")
  }

  @Test func lullUnderAHotKey_isNoRecovery() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+7 H +3 K +5", says: ["are failing"], not: ["none since"])
  }

  @Test func endedFlush_isNotBlamedForTheFirstSecondOfAGrayFailure() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+12 H +9 C +5 Y +2", says: ["gray"], not: ["Without cold caches"])
  }

  @Test func overloadThatBeganBeforeItsFault_hasOnlyAMainFault() throws {
    var screen = try ScriptedScreen(builtIn: "hot-key")
    screen.expect("+6 D +8 H +9 B +6 w", says: ["Main fault: burst x5", "are from before 00:23"])
  }

  @Test func backlogOfAnEndedBurst_hasTheBurstInTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "two-choices")
    screen.expect("+12 B +4 H +6 A +6", says: ["There was a traffic burst."], not: ["No faults"])
  }

  @Test func runThatIsNoBetterWithoutTheBlamedFault_isQuotedOnASmallScreen() throws {
    var screen = try ScriptedScreen(small: Catalog.find("slow-store-backs-up", folder: nil))
    screen.expect("+5 B +5 A +2 Y +8", says: ["(n1 gray)", "Without gray n1, 4"])
  }

  @Test func overloadThatNeedsABurst_namesIt() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "6", "workload.rate=600")
    screen.expect("+10 B +9 S +5", says: ["on top of burst"])
    #expect(screen.whyText(after: "").contains("slow n1, on top of burst x5"))
    var alone = try ScriptedScreen(product: "redis", nodes: "6", "workload.rate=600")
    _ = alone.text(after: "+19 S +5")
    #expect(alone.simulation.metrics.outcomes.total.failed == 0)
  }

  @Test func replacedBurst_isNotQuotedAfterItsEnd() throws {
    var screen = try ScriptedScreen(builtIn: "burst-overload")
    screen.expect("+12 B +4 D +2 u +8", says: ["Without burst x4"], not: ["With the earlier"])
  }

  @Test func retryStormWithTwoTriggers_namesBoth() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    let text = screen.whyText(after: "+11 A +6 P Enter +3 u +8")
    #expect(text.contains("Without it, the partition would have been enough."), "\(text)")
  }

  @Test func burstThatEndsWithTheMeasuredRequests_isNotCalledEarlier() throws {
    var screen = try ScriptedScreen(builtIn: "cache-loss")
    screen.expect("+10 B +7 D +3", says: ["Before 00:20: Database overloaded (burst)."])
  }

  @Test func overloadDuringAPartition_namesItsBurst() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    let text = screen.whyText(after: "+11 P Enter +4 B +4 U +3")
    #expect(text.contains("Rose during: burst x5"), "\(text)")
  }
}
