import CellUI
import ClusterSim
import ScenarioFiles
import Testing

/// The user as the network, with single keys, at 80x24.
@Suite struct NetworkScreenTests {
  private func screen(_ settings: String) throws -> ScriptedScreen {
    let text = "nodes: 3\nworkload: {rate: 0}\n" + settings
    return try ScriptedScreen(small: Scenario.read(Array(text.utf8), file: "three.yaml"))
  }

  private func actions(_ screen: ScriptedScreen) -> [String] {
    screen.simulation.actionLog.map(\.action.text)
  }

  @Test func figure9_6_isFoundWithKeys_andItsCurePassesEveryOrder() throws {
    var screen = try screen("cache: {enabled: false}\nstorage: {read_repair: false}")
    screen.expect(
      "+1 . N w +1", says: ["you deliver", "#1", "#2", "Enter deliver", "linearizable: yes"])
    screen.expect(
      "r +1 Enter +1 Right r +1 Enter +1", says: ["N=3 R=2 W=2", "linearizable: no", "!"])
    #expect(
      actions(screen) == [
        "write user:1 as writer via n1 holding replicas",
        "read user:1 as alice via n1 holding replicas", "release 4",
        "read user:1 as bob via n2 holding replicas", "release 6",
      ])
    screen.expect("u +0.1", says: ["linearizable: yes", "#6"])
    screen.expect(
      "o +0.1",
      says: ["through n1, n1 and n2", "are not linearizable", "blocking read repair   all"])
    screen.expect("Enter", says: ["shortest failing order", "linearizable: no"])
    screen.expect("Esc Esc", says: ["you deliver", "#6"], not: ["Every order"])
  }

  @Test func staleSet_isFoundWithKeys() throws {
    var screen = try screen("")
    screen.expect("+1 . N r +1 w +1 G Enter +0.5 G Enter +0.5 r +0.5", says: ["stale"])
    #expect(actions(screen).suffix(3).prefix(2) == ["release 2", "release 1"])
    #expect(screen.simulation.checker.linearizable == .no)
  }

  @Test func overlappingRequests_comeFromDifferentClients_evenWhilePaused() throws {
    var screen = try screen("cache: {enabled: false}")
    screen.expect("+1 . N Space w w r r r", says: ["#10"])
    #expect(
      screen.simulation.requestsByHand.map(\.script?.client)
        == ["writer", "writer2", "alice", "bob", "carol"])
    #expect(screen.simulation.now.seconds < 3)
  }

  @Test func droppedWrite_timesOut_andItsHintsAreHeld() throws {
    var screen = try screen("cache: {enabled: false}")
    screen.expect("+1 . N w +1 Del +1 G Del +1", says: ["✗", "#3", "#4", "hint: 1"], not: ["#1"])
  }

  @Test func keys_areOfferedOnlyWhereTheEngineAllowsThem() throws {
    var raft = try screen("cache: {enabled: false}\nstorage: {engine: raft}")
    raft.expect("+2 . N", says: ["can't be held"], not: ["be the network", "you deliver"])
    var primary = try screen("cache: {enabled: false}\nstorage: {engine: primary-replica}")
    primary.expect("+2 . N w +1 G", says: ["Enter deliver"], not: ["Del drop", "o orders"])
  }
}
