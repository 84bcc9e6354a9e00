import ClusterSim
import ScenarioFiles
import Testing

/// What the screens say while one fault comes on top of another.
@Suite struct SeveralFaultsTests {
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
    #expect(text.matches(of: /n[6-9] (?:(?!n\d).)*✂/).count == 4, "\(text)")
  }

  @Test func queriesThatStillWait_areCounted() throws {
    var screen = try ScriptedScreen(builtIn: "tail-at-scale")
    let text = screen.whyText(after: "+4 Y +7")
    let queries = screen.simulation.queryMetrics
    let open = queries.begun - queries.ok - queries.failed
    #expect(text.contains("and \(open) more are unfinished"), "\(text)")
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
