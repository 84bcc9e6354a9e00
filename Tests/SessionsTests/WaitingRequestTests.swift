import ClusterSim
import Testing

/// Real drivers wait far longer than a second, so an outage first shows as requests that hang.
@Suite struct WaitingRequestTests {
  private static let reassurances = [
    "No requests are failing", "no measurable cost", "delayed but succeed", "Every key", "Healthy",
    "No requests have finished",
  ]

  @Test func deadBroker_leavesItsShareWaiting_untilAnotherTakesOver() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3")
    let text = screen.text(after: "+2 K +6")
    let stalled = screen.simulation.metrics.total.stalled
    // The dead broker leads the partition with about half of the traffic, for five stalled seconds.
    #expect((300...450).contains(stalled))
    // Every write waits for it too, as a member of the in-sync set.
    #expect(text.contains(/100% of writes and \d+% of reads have waited over 1s/), "\(text)")
    screen.expect(
      "", says: ["n1 is down.", "\(stalled) waiting", "Leader unavailable", ">1s", "╱╱╱"],
      not: Self.reassurances)
    screen.expect("w", says: ["\(stalled) requests are waiting", "Leader unavailable"])
    screen.expect("Esc +24", says: ["waited 0% → "], not: ["are waiting", "no measurable cost"])
  }

  @Test(arguments: [
    ("mongodb", "K", "Primary unavailable"), ("mongodb", "L", "Packet loss"),
    ("mongodb", "P Enter", "CP"), ("cockroachdb", "P Enter", "CP"),
    ("postgresql", "Y", "sends heartbeats but no responses"),
  ])
  func hangingRequests_areReportedWithTheirCause(product: String, keys: String, why: String) throws
  {
    var screen = try ScriptedScreen(product: product, nodes: "a=2,b=1")
    screen.expect("+3 \(keys) +8", says: ["waiting", why], not: Self.reassurances)
  }

  /// Four in ten of the reads that begin after the kill hang, so no moment may show a smaller share.
  @Test func shareOfWaitingRequests_isNeverUnderstated() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3")
    screen.expect("+2.9 K +2", says: ["Measuring."], not: Self.reassurances)
    for _ in 0..<12 {
      let text = screen.text(after: "+0.3")
      let share = try #require(
        text.firstMatch(of: /(\d+)% of (?:reads|requests) have waited/), "\(text)")
      #expect((30...58).contains(Int(share.1)!), "\(text)")
    }
  }

  @Test func requestsForwardedToADeadReplica_keepTheirCause_afterItIsDetected() throws {
    var screen = try ScriptedScreen(product: "multi-primary", nodes: "a=3,b=3")
    _ = screen.text(after: "+2 K +6")
    let causes = screen.simulation.metrics.outcomes.totalCauses.filter { !$0.cause.kind.isStale }
    #expect(!causes.isEmpty && causes.allSatisfy { $0.cause.fault == 1 }, "\(causes)")
  }

  @Test func steadyLatencyOfSeconds_isLate() throws {
    var screen = try ScriptedScreen(
      yaml: """
        cluster: {nodes: {a: 2, b: 1}}
        workload: {rate: 100}
        network: {between: 1200ms}
        storage: {r: 3, w: 3, timeout: 10s}
        membership: {suspect_after: 10s, dead_after: 20s}
        host: {coordinators: 5000}
        client: {timeout: 10s}
        cache: {enabled: false}
        """)
    screen.expect(
      "+9", says: ["100% of requests have waited over 1s, and succeed late", "  0% fresh"],
      not: ["Healthy"])
  }

  /// The requests of the side without a majority wait for 7s, and then fail.
  @Test func requestsThatWaitForATimeout_areSaidToFail() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=2,b=1")
    screen.expect("+3 P Enter +4", says: ["waited over 1s"], not: ["time out"])
    screen.expect("+12", says: ["fail or wait."])
  }

  /// A third of the clients wait for a slow link, and another third have lost their only node.
  @Test func lateRequests_haveACause_andCountAsServed() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=1,b=1,c=1")
    screen.expect(
      "+4 :delay_n1_600ms +4 :kill_n2 +8", says: ["Slow responses", "No healthy server"],
      not: [" 0% served"])
    screen.expect("w", says: ["succeeded late", "Fault: delay n1.", " late (over 1s)."])
  }

  /// The requests that the old leader holds will time out, although the new one answers others late.
  @Test func backlogThatWillTimeOut_isWaiting() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=3")
    _ = screen.text(after: "+1 Y +5 :transfer_n2")
    for _ in 0..<2 { screen.expect("+1", says: [" waiting"], not: Self.reassurances) }
  }

  @Test func requestsFromBeforeAFailover_areNotForgotten() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "a=3")
    screen.expect(
      "+2 Y +5 U +4",
      says: ["100% ok", "requests are waiting.", "15s timeout"],
      not: Self.reassurances)
  }
}
