import ScenarioFiles
import Testing

/// A cause's mechanism and its what-if runs hold whatever other faults there are.
@Suite struct MechanismTests {
  @Test func primaryThatHasSteppedDown_isNotSaidToServe() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    screen.expect(
      "+7 Y +9 P Down Enter +5 P Down Down Enter +2 w", says: ["Stale primary"],
      not: ["still serves"])
  }

  @Test func oldLeader_isDeposedBeforeItsSuccessorIsReady() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=2,b=2,c=2", "workload.rate=600")
    screen.expect(
      "+7 Down Down Y +3 P Enter +10", says: ["n1 is promoted in group 5"], not: ["★n5"])
  }

  /// One dead replica of three leaves a quorum. The partition only stands in for the outage.
  @Test func outage_isNamedBehindAPartition() throws {
    var screen = try ScriptedScreen(builtIn: "raft-dc-outage")
    let text = screen.text(after: "+11 Down Down K +12 P Enter +2")
    #expect(text.contains(/No quorum: [^.]*(asia|outage)/), "\(text)")
  }

  @Test func groupsAfterASplitBrain_awaitNoPromotion() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    screen.expect(
      "+8 Down Down L +4 P Enter +9 w", says: ["Primary unavailable"], not: ["promoted yet"])
  }

  /// Most of the stale reads come before the kill.
  @Test func lagOfASlowReplica_isNotAllDueToItsKill() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+2 B +9 S +3 Down Down K +7 w", says: ["slow n3 until 00:14; kill n3"])
  }

  @Test func fullQueues_areThoseOfATier() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+12 K +8 Down Y +8 Down K +3", says: ["stuck requests fill the cache's queues"])
  }

  /// The planned outage at 20s hits requests in flight, with or without the kill.
  @Test func whatIfRun_hasTheFaultThatFollowsItsRequests() throws {
    var screen = try ScriptedScreen(builtIn: "raft-dc-outage")
    let shown = try #require(screen.whatIfs(after: "+10 H +8 Down Down K +3")["without kill n3"])
    let without = try ExportedHistory(
      screen.simulation.configuration, [screen.simulation.actionLog[0]], until: .second(21))
    let counted = without.percent("failed or waited", of: "requests", in: 18..<20)
    #expect(counted > 1 && abs(shown.percents[0] - counted) < 0.6)
  }

  /// Nothing fails under the planned partition while n3 bridges it.
  @Test func deadNodeThatIsRemoved_isOmittedWithItsRemoval() throws {
    var screen = try ScriptedScreen(builtIn: "bridge")
    screen.expect("+3 D +7 Down K +9 D +7", says: ["and removing n3, 0%"], not: ["except n3"])
  }

  @Test func headlineAndCost_beginWithTheSameRequests() throws {
    var screen = try ScriptedScreen(builtIn: "default", "cache.enabled=false", "workload.rate=200")
    let text = screen.text(after: "+4 Y +2")
    let cost = try #require(text.firstMatch(of: /first 1.0s: failed 0% → (\d+%)/), "\(text)").1
    #expect(text.contains("sent 00:04-00:05") && text.contains("\(cost) of requests"), "\(text)")
  }

  @Test func smallPanel_keepsAHarmfulFaultBesideAPartition() throws {
    var screen = try ScriptedScreen(small: Catalog.find("partition", folder: nil))
    screen.expect("+13 Down Y +9", says: ["00:13  Y n2 gray", "@ partition"], not: ["hidden"])
  }

  @Test func packetLossOnASlowNode_isNotExplainedByItsSpeed() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-kafka")
    screen.expect("+11 S +6 L +4", says: ["TCP retransmits"], not: ["n1 is slow and"])
  }
}
