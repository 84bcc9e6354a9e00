import ClusterSim
import Testing

/// Real drivers wait far longer than a second, so an outage first shows as requests that hang.
@Suite struct WaitingRequestTests {
  private static let reassurances = [
    "No requests are failing", "delayed but succeed", "Every key", "Healthy",
    "No requests have finished",
  ]

  @Test func deadBroker_leavesItsShareWaiting_untilAnotherTakesOver() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3")
    let text = screen.text(after: "+2 K +6")
    let stalled = screen.simulation.metrics.total.stalled
    // The dead broker leads the partition with about half of the traffic, for five stalled seconds.
    #expect((300...450).contains(stalled))
    // Every write waits for it too, as a member of the in-sync set.
    #expect(text.contains(/100% of writes and \d+% of reads get no answer within 1s/), "\(text)")
    screen.expect(
      "", says: ["n1 is down.", "╱ no answer", "Leader unavailable", "╱╱╱"],
      not: Self.reassurances)
    #expect(text.contains(/100%( of)? writes.* no answer.* lost/), "\(text)")
    screen.expect("w", says: ["After the wait: \(stalled) still wait.", "Leader unavailable"])
    screen.expect("Esc +24", says: ["no answer 0% → "], not: ["are waiting"])
  }

  /// Four in ten of the reads that begin after the kill hang, so no moment may show a smaller share.
  @Test func shareOfWaitingRequests_isNeverUnderstated() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3")
    screen.expect("+2.9 K +2", says: ["Measuring."], not: Self.reassurances)
    for _ in 0..<12 {
      let text = screen.text(after: "+0.3")
      let share = try #require(
        text.firstMatch(of: /(\d+)%(?: of reads)? get no answer/), "\(text)")
      #expect((30...58).contains(Int(share.1)!), "\(text)")
    }
  }

  @Test func lostWrites_ofAnEarlierIncident_stayInPanel1() throws {
    var screen = try ScriptedScreen(builtIn: "redis", "workload.rate=100")
    _ = screen.text(after: "+3 P Enter +40 U +60")
    let earlier = screen.simulation.lostWrites.count
    let text = screen.text(after: "+0.5 ':kill leader' Enter +3")
    let lost = screen.simulation.lostWrites.count
    #expect(lost > earlier && earlier > 100, "\(text)")
    #expect(text.contains("  \(lost) writes lost "), "\(text)")
  }

  @Test func requestsForwardedToADeadReplica_keepTheirCause_afterItIsDetected() throws {
    var screen = try ScriptedScreen(product: "multi-primary", nodes: "a=3,b=3")
    _ = screen.text(after: "+2 K +6")
    let causes = screen.simulation.metrics.outcomes.totalCauses.filter { !$0.cause.kind.isStale }
    #expect(!causes.isEmpty && causes.allSatisfy { $0.cause.fault == 1 }, "\(causes)")
  }
}
