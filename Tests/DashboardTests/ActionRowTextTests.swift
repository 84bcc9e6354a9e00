import CellUI
import ClusterSim
import Testing

@testable import Dashboard

/// Checks the labels and costs in the rows of actions.
@Suite struct ActionRowTextTests {
  @Test func fencingToggle_hasAKeyAndALabel() {
    let action = Action.set(path: "replication.fencing", value: "false")
    #expect(action.shortcut == "a")
    #expect(action.label(Fixture.running) == "fencing off")
  }
}
