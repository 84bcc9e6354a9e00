import ClusterSim
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// A typed fault with `for` lasts as long as one in a file.
@Suite struct TypedLengthTests {
  private static func spans(_ simulation: Simulation) -> [String] {
    simulation.faults.map { "\($0.action.text) \($0.at) \(String(describing: $0.endedAt))" }
  }

  private static func start() throws -> LiveDashboard {
    var live = try LiveDashboard("default", ["workload.rate=20"])
    live.play("+1")
    return live
  }

  @Test(
    arguments: [("freeze", "n2"), ("kill", "n7"), ("partition", "halves"), ("lossy", "n1")],
    [":", "?"])
  func fault_endsWhenTheFilesDoes(fault: (verb: String, target: String), key: String) throws {
    var live = try Self.start()
    live.play("\(key) '\(fault.verb) \(fault.target) for 3s' Enter +1 ':slow n4' Enter +4")
    let yaml = """
      cluster: {nodes: {east: 5, west: 3}}
      workload: {rate: 20}
      actions: [{at: 1s, \(fault.verb): \(fault.target), for: 3s}, {at: 2s, slow: n4}]
      """
    var planned = try Simulation(Scenario.read(Array(yaml.utf8), file: "test.yaml").configuration)
    planned.run(until: live.simulation.now)
    #expect(Self.spans(live.simulation) == Self.spans(planned))
  }

  @Test func end_survivesARewindAndAFork() throws {
    var live = try Self.start()
    live.play("':freeze n2 for 3s' Enter +5 [ [ [ [ ':slow n4' Enter ] ] ] ]")
    #expect(live.simulation.faults.map(\.endedAt?.seconds) == [4, nil])
  }

  @Test func faultThatEndedEarly_doesNotEndALaterOne() throws {
    var live = try Self.start()
    live.play("':freeze n2 for 3s' Enter +1 U ':freeze n2' Enter +4")
    #expect(live.simulation.faults.map(\.endedAt?.seconds) == [2, nil])
  }

  @Test(arguments: [
    ("freeze n2 for ever", "invalid time 'ever'"), ("remove n2 for 3s", "can't undo"),
  ])
  func mistake_isNamed(text: String, message: String) throws {
    var live = try Self.start()
    live.command(text)
    #expect(
      live.state.line?.error?.contains(message) == true && live.simulation.pastActions.isEmpty)
  }
}
