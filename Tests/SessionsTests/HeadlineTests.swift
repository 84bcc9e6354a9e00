import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// Panel 1 says which faults are active and what clients get.
@Suite struct HeadlineTests {
  @Test func whileMeasuring_earlierFailuresAreDated_butNotThoseOfRequestsInFlight() throws {
    var healed = try ScriptedScreen(builtIn: "default")
    healed.expect("+2 P Enter +6 K", says: ["Measuring. Just before 00:"])
    var outage = try ScriptedScreen(builtIn: "raft-dc-outage")
    outage.expect("+21", says: ["Measuring."], not: ["Before"])
  }

  @Test func faultThatIsNotToBlame_isStillInTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+2 Down K +7 a +3", says: ["n2 down, but the cache is the bottleneck"])
  }

  @Test func lull_isDatedOnASmallScreenToo() throws {
    var screen = try ScriptedScreen(small: Catalog.find("bounded-cache", folder: nil))
    screen.expect("+2 L +8 Down Y +8 P Enter +2", says: ["now far more"])
    screen.expect("w", says: ["What-if runs (noisy)"])
  }

  @Test func lullInAGrayFailure_isNoRecovery() throws {
    var screen = try ScriptedScreen(builtIn: "lossy-links")
    screen.expect("+2 Y +8 L +4 S +3", says: ["are failing"], not: ["none since"])
  }

  @Test func fewWrites_areCounted() throws {
    var screen = try ScriptedScreen(builtIn: "scatter-gather")
    let text = screen.text(after: "+7 B +4 Down L +7")
    let writes = Diagnosis(screen.simulation).outcomes[.write]
    #expect(text.contains("\(writes.succeeded)/\(writes.total) ok"))
  }

  @Test func sharesOfHarm_sayWhenTheirRequestsBegan() throws {
    var screen = try ScriptedScreen(builtIn: "gray-failure")
    screen.expect("+2", says: ["Healthy"], not: ["sent 00:"])
    screen.expect("Y +6", says: ["sent 00:05-00:07"])
  }

  @Test func repeatedFault_leavesTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "partition")
    screen.expect("+14 P Enter +6", says: ["repeats the fault", "are failing"], not: ["Measuring"])
  }

  @Test func loadThatHasJustEnded_isNamedBesideTheActiveFaults() throws {
    var screen = try ScriptedScreen(small: Catalog.find("cache-loss", folder: nil))
    screen.expect(
      "+4 B +8 K +3", says: ["n1 is down and there was a traffic burst.", "Before burst x5 ended"])
  }

  /// Half of the gray node's requests have timed out, and the others are about to.
  @Test func requestsThatFailAfterWaiting_areOneShare() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "3")
    let text = screen.text(after: "+8 Y +10")
    #expect(text.contains(/3\d% of requests fail or wait\./), "\(text)")
  }

  @Test func crashThatNoRequestMeets_staysOutOfTheHeadline() throws {
    var screen = try ScriptedScreen(builtIn: "rolling-restart")
    screen.expect("+11 B +6 L +6", says: ["n2 is down."], not: ["n1 was down"])
  }

  @Test func writesWithoutAQuorum_areNotSaidToSucceed() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "6")
    screen.expect("+4 K +8 B +3 P Enter +2", says: ["100% of writes"], not: ["succeed late"])
  }

  @Test func usualStaleReads_areNoIncident() throws {
    var screen = try ScriptedScreen(builtIn: "night-box-office")
    screen.expect("+3", says: ["of reads are stale"], not: ["Something is wrong"])
  }

  @Test func narrowPanelBesideALesson_hasAHeadline() throws {
    var screen = try ScriptedScreen(lesson: "night-shop", isSmall: true)
    let text = screen.text(after: "+4 B +3 C +8 Down Down K +2")
    #expect(text.contains(/1 Clients ─+ \d+% fail/), "\(text)")
  }

  @Test func burstThatEndedEarlier_isNotBlamedForElections() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    screen.expect("+12 B +11 Y +6", says: ["n1 has a gray failure. "], not: ["traffic burst"])
  }

  /// The failover ends in the middle of the period that panel 1 describes.
  @Test func failuresThatHaveStopped_areInThePast() throws {
    var screen = try ScriptedScreen(builtIn: "failover-async")
    let text = screen.text(after: "+3 L +12")
    let end = try #require(text.firstMatch(of: /failed, but none since 00:([\d.]+\d)/), "\(text)")
    let run = screen.simulation
    let history = try ExportedHistory(run.configuration, run.actionLog, until: run.now)
    let last = history.requests("requests", in: 0..<15).last(where: \.hasFailed)?.began ?? 0
    #expect((0..<0.25).contains(Double(end.1)! - last), "\(last)")
  }

  @Test func slownessFromBeforeTheFaults_isNotPairedWithThem() throws {
    var screen = try ScriptedScreen(builtIn: "raft-dc-outage")
    screen.expect("+9 Down K +6", says: ["n2 down, but distance is the bottleneck"])
  }

  @Test func oneLaterFailure_doesNotReviveThoseThatEnded() throws {
    var screen = try ScriptedScreen(builtIn: "cache-loss")
    screen.expect("+8 K +6 Y +9", says: ["failed, but far fewer since"])
  }
}
