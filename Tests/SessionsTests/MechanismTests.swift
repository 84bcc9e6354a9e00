import ScenarioFiles
import Testing

/// A cause's mechanism and its what-if runs hold whatever other faults there are.
@Suite struct MechanismTests {
  /// The planned outage at 20s hits requests in flight, with or without the kill.
  @Test func whatIfRun_hasTheFaultThatFollowsItsRequests() throws {
    var screen = try ScriptedScreen(builtIn: "raft-dc-outage")
    let shown = try #require(screen.whatIfs(after: "+10 H +8 Down Down K +3")["without kill n3"])
    let without = try ExportedHistory(
      screen.simulation.configuration, [screen.simulation.actionLog[0]], until: .second(21))
    let counted = without.percent("failed or waited", of: "requests", in: 18..<20)
    #expect(counted > 1 && abs(shown.percents[0] - counted) < 0.6)
  }

  @Test func headlineAndCost_beginWithTheSameRequests() throws {
    var screen = try ScriptedScreen(builtIn: "default", "cache.enabled=false", "workload.rate=200")
    let text = screen.text(after: "+4 Y +2")
    let cost = try #require(text.firstMatch(of: /first 1.0s: failed 0% → (\d+%)/), "\(text)").1
    #expect(text.contains("sent 00:04-00:05") && text.contains("\(cost) of requests"), "\(text)")
  }
}
