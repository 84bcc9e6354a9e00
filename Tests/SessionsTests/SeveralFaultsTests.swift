import ClusterSim
import ScenarioFiles
import Testing

/// What the screens say while one fault comes on top of another.
@Suite struct SeveralFaultsTests {
  @Test func failedQueries_areTheScreensRequests() throws {
    var screen = try ScriptedScreen(
      builtIn: "scatter-gather", "workload.query_share=100%", "workload.fan_out=10")
    _ = screen.text(after: "+2 K +4")
    let start = screen.simulation.queryMetrics
    let text = screen.text(after: "+2")
    let (failed, ok) = (
      screen.simulation.queryMetrics.failed - start.failed,
      screen.simulation.queryMetrics.ok - start.ok
    )
    let shown = try #require(text.firstMatch(of: /(\d+)% of queries/), "\(text)").1
    #expect(abs(Double(shown)! - 100 * Double(failed) / Double(failed + ok)) < 5, "\(text)")
  }

  /// Every request waits for the election, and then succeeds.
  @Test func outage_staysInTheChart_afterItsRequestsAreServed() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3")
    let chart = screen.text(after: "+2 K +14").split(separator: "\n").prefix(9)
    #expect(
      chart.joined().contains("╱ no answer") && chart.dropFirst(2).joined().count { $0 == "╱" } > 20
    )
  }

  @Test func deadNode_cannotLoseMessages() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+1 K L", says: ["n1 is down, so it has no messages to lose."])
    #expect(screen.simulation.actionLog.count == 1)
  }

  @Test func everyPartitionedNode_hasItsMark() throws {
    var screen = try ScriptedScreen(small: Catalog.find("federation", folder: nil))
    let text = screen.text(after: "+6 Down K +7 P Down Enter +3")
    #expect(text.matches(of: /n[6-9]✂/).count == 4, "\(text)")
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
}
