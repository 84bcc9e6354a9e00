import ClusterSim
import Testing

@testable import ScenarioFiles

@Suite struct RepeatedActionTests {
  /// The run that omits the first fault gives the second one its number.
  @Test func heal_endsTheSameFault_underItsOtherNumber() throws {
    var original = try Simulation(Catalog.find("default", folder: nil).configuration)
    var other = original
    try original.inject(.kill(host: "n1"))
    try original.inject(.kill(host: "n2"))
    try other.inject(.kill(host: "n2"))
    let heals = [1, 2].map { RepeatedAction(.heal(fault: $0), of: original).action(in: other) }
    #expect(heals == [nil, .heal(fault: 1)])
  }
}
