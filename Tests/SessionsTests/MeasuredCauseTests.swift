import ScenarioFiles
import Testing

/// A sentence on a cause claims no more than its own requests and the what-if runs have shown.
@Suite struct MeasuredCauseTests {
  private func small(_ name: String) throws -> ScriptedScreen {
    try ScriptedScreen(small: Catalog.find(name, folder: nil))
  }

  @Test func smallHarmThatRequestsRanInto_isACost() throws {
    var screen = try small("cold-cache")
    let text = screen.text(after: "+3 Y +7 Down Down K +4")
    let pair = try #require(text.firstMatch(of: /first 3.0s: failed (\d+)% → (\d+)%/), "\(text)")
    let run = screen.simulation
    for (shown, actions) in [(pair.1, Array(run.actionLog.dropLast())), (pair.2, run.actionLog)] {
      let history = try ExportedHistory(run.configuration, actions, until: run.now)
      #expect(abs(Double(shown)! - history.percent("failed", of: "requests", in: 10..<13)) <= 0.5)
    }
  }

  @Test func lateRequests_countTowardTheMainCause() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "5", "workload.rate=600")
    let table = screen.whatIfs(after: "+4 L +6 Down Down K +6")
    #expect(table["the real run"]?.cause == "Packet loss (n1)", "\(table)")
  }

  @Test func countOfLostWritesThatWillRise_isALowerBound() throws {
    var screen = try ScriptedScreen(product: "scylladb", nodes: "3", "workload.rate=600")
    let counts = try ["+11 P Enter +9 Y +9 Down K +7", "+8"].map { keys in
      let text = screen.text(after: keys)
      return try #require(text.firstMatch(of: /(\d+)(\+?) lost in the crash/), "\(text)")
    }
    #expect(counts[0].2 == "+" && Int(counts[0].1)! < Int(counts[1].1)!)
  }

  @Test func burstWithoutSteadyTraffic_isRefused() throws {
    var screen = try small("jepsen-cassandra")
    screen.expect("+2 B", says: ["no steady traffic"])
    #expect(screen.simulation.actionLog.isEmpty)
  }

  @Test func repeatedFault_goesOnBeingMeasured() throws {
    var screen = try small("cache-loss")
    let text = screen.text(after: "+3 L +3 L +6")
    let pair = try #require(text.firstMatch(of: /first 8.0s: writes failed 0% → (\d+)%/), "\(text)")
    let run = screen.simulation
    let history = try ExportedHistory(run.configuration, run.actionLog, until: run.now)
    #expect(abs(Double(pair.1)! - history.percent("failed", of: "writes", in: 3..<11)) <= 0.5)
  }

  @Test func itemsThatAHealthyClusterLost_areNoCostOfAFault() throws {
    var screen = try small("jepsen-riak-healthy")
    _ = screen.text(after: "+6")
    let early = screen.simulation.items.lost
    screen.expect(
      "Down Down K +2 P Enter +4 Down Y +5",
      says: ["\(early)+ items lost, \(early) before any fault", "of reads are stale"])
  }

  @Test func staleReadsOfANewReplica_areNotSaidToBeThereAnyway() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "6", "workload.rate=600")
    screen.expect("+6 Down K +2 A +14", says: ["but no fault"], not: ["ithout any fault"])
    var untouched = try ScriptedScreen(product: "mysql", nodes: "6", "workload.rate=600")
    _ = untouched.text(after: "+22")
    #expect(untouched.simulation.metrics.outcomes.total.stale == 0)
  }
}
