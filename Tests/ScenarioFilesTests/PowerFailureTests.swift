import Testing

@testable import ClusterSim
@testable import ScenarioFiles

/// TCP's send buffer is in the kernel's memory. On Linux, all 200,000 buffered bytes of a killed sender
/// arrived 3s later, whereas a host without power has no kernel.
@Suite struct PowerFailureTests {
  /// n1 alone acknowledges a write, whose copies have yet to reach n2 and n3.
  private func run(_ faults: String, network: String = "") throws -> Simulation {
    let text = """
      cluster: {nodes: {west: 1, east: 2}}
      storage: {n: 3, r: 1, w: 1, fsync: false, sync_interval: 30s}
      network: {\(network)}
      cache: {enabled: false}
      workload: {rate: 0, keys: 1}
      actions: [{at: 3100ms, write: cart via n1}, \(faults)]
      """
    var run = try Simulation(Scenario.read(Array(text.utf8), file: "power").configuration)
    run.run(until: .second(20))
    #expect(run.refusedActions.isEmpty && run.metrics.total.ok == 1)
    return run
  }

  private func hasArrived(_ run: Simulation) throws -> Bool {
    let key = try #require(run.world.keys.number(of: "cart"))
    return run.world.hosts[run.hostID(named: "n2")!.index].store.get(key).version > .initial
  }

  @Test(arguments: [
    ("{at: 4s, kill: n1}", true), ("{at: 4s, wipe: n1}", true), ("{at: 4s, outage: west}", false),
    ("{at: 4s, outage: west}, {at: 5s, restart: n1}", false),
  ])
  func blockedMessage_isSentAgain_unlessItsHostLostPower(fault: String, arrives: Bool) throws {
    let run = try run("{at: 3s, partition: peers n1}, \(fault), {at: 11s, heal: 1}")
    #expect(try hasArrived(run) == arrives)
    #expect(run.lostWrites.count == (arrives ? 0 : 1))
  }

  /// The link works again, but the retransmission is due only after the outage.
  @Test func retransmissionThatIsDue_dies() throws {
    let faults = "{at: 3s, partition: peers n1}, {at: 3200ms, heal: 1}, {at: 3250ms, outage: west}"
    #expect(try !hasArrived(run(faults)))
  }

  @Test func messageOnTheWire_arrives() throws {
    #expect(try hasArrived(run("{at: 3200ms, outage: west}", network: "between: 1s")))
  }
}
