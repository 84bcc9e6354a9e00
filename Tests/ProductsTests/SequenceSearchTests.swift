import ClusterSim
import ScenarioFiles
import TestSupport
import Testing

@testable import Studies

@Suite struct SequenceSearchTests {
  private static func findings(_ options: String, _ overrides: [String] = []) throws
    -> [SequenceFinding]
  {
    try SequenceSearch(try ProductFailure.simulation(options, overrides: overrides)).findings(
      Work())
  }

  private static func harm(_ harm: SequenceFinding.Harm, of text: String, without step: Int? = nil)
    throws -> Int
  {
    var scenario = try Scenario.read(Array(text.utf8), file: "found")
    if let step { scenario.configuration.actions.remove(at: step) }
    var simulation = try Simulation(scenario.configuration)
    simulation.run(until: .zero + scenario.duration)
    return harm.count(in: simulation)
  }

  /// Kafka's documentation promises that a committed message survives while one in-sync replica does.
  @Test(
    arguments: Depth.sample(
      [
        ("kafka --shards 1 --min-insync 2 --unclean-election true", .crashesOrPartitions),
        ("kafka --shards 1 --min-insync 1", .wipe),
        ("kafka --shards 1 --min-insync 2", .powerFailure),
        ("redis", .crashesOrPartitions), ("mysql", .crashesOrPartitions), ("consul", .wipe),
        ("consul --nodes 5", .wipe),
      ] as [(String, SequenceFinding.Need)], quick: 2))
  func lostWrite_needsTheMildestFaultThatTheSettingsAllow(
    _ product: String, _ need: SequenceFinding.Need
  ) throws {
    let findings = try Self.findings("--nodes 3 --kind \(product)")
    #expect(findings[0].example?.need == need)
    #expect((findings[0].milderTriesText == nil) == (need == .crashesOrPartitions))
    for finding in findings {
      guard let example = finding.example else { continue }
      let text = try #require(finding.scenario)
      #expect(try Self.harm(finding.harm, of: text) == example.counts[0])
      #expect(example.counts.count == 5 && example.counts.allSatisfy { $0 > 0 })
      // Five nodes need two more steps, because a minority is two nodes.
      #expect(example.actions.count <= (product.hasSuffix("--nodes 5") ? 8 : 6))
    }
  }

  @Test func exampleForUncleanElection_needsEachOfItsSteps() throws {
    let finding = try Self.findings(
      "--kind kafka --nodes 2 --shards n1+n2 --unclean-election true")[0]
    let text = try #require(finding.scenario)
    // The last step only makes n1 discard the writes that it was left with.
    let steps = ["kill n2", "kill n1", "restart n2", "restart n1"]
    #expect(finding.example?.actions.map(\.action.text) == steps)
    #expect(finding.summary(width: 40) == "with disks intact: kill n2 and 3 more")
    for step in 0..<3 { #expect(try Self.harm(.lostWrites, of: text, without: step) == 0) }
  }

  @Test func harmWithoutAFault_hasNoActions() throws {
    let stale = try Self.findings(
      "--kind redis --nodes 2 --read any", ["replication.ship_delay=1s"])[1]
    #expect(stale.tries == 1 && stale.example?.need == .nothing)
  }

  @Test func removingAFault_removesItsRepair_andKeepsTheOtherDistances() {
    let sequence = FaultSequence().then([.kill(host: "a")])
      .then(after: .seconds(5), [.kill(host: "b")]).then(after: .seconds(2), [.restart(host: "a")])
      .then(after: .seconds(3), [.restart(host: "b")])
    #expect(
      sequence.removing(0)?.actions(from: .second(20)) == [
        TimedAction(at: .second(20), action: .kill(host: "b")),
        TimedAction(at: .second(25), action: .restart(host: "b")),
      ])
  }
}
