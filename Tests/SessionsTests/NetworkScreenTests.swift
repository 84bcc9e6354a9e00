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
      says: [
        "Every order of these 3 requests, without faults", "are not linearizable",
        "blocking read repair   all",
      ])
    screen.expect("Enter", says: ["shortest failing order", "linearizable: no"])
    screen.expect("Esc Esc", says: ["you deliver", "#6"], not: ["Every order"])
  }

  @Test func sandbox_showsThatDisjointQuorumsAreStale_withSingleKeys() throws {
    var screen = try ScriptedScreen(small: Catalog.find("default", folder: nil))
    screen.expect(
      "O 'three empty' Enter +1",
      says: [
        "Three empty nodes", "key x", "you deliver", "N=3 ▸R=2 W=2", "- + change R",
        "Tab N, R or W", "B blocking read repair: off", "w write", "r read",
      ])
    screen.expect(
      "- w +1 Enter +1 Right r +1", says: ["▸R=1 W=2", "stale", "linearizable: no", "o orders"])
    #expect(screen.simulation.metrics.total.stale == 1)
  }

  @Test func sandbox_changesEachSetting_andStartsOver() throws {
    var screen = try ScriptedScreen(small: Catalog.find("sandbox", folder: nil))
    screen.expect("+ Tab - B +1", says: ["N=3 R=3 ▸W=1", "blocking read repair: on"])
    screen.expect("+ + + +1", says: ["▸W=3"])
    screen.expect("Tab - w +1", says: ["▸N=2"])
    #expect(screen.simulation.settings.storage.blockingReadRepair)
    screen.expect("Z +1", says: ["N=3 ▸R=2 W=2", "you deliver", "blocking read repair: off"])
    #expect(screen.simulation.requestsByHand.isEmpty)
  }

  @Test func requestUnderTraffic_barelyMovesThePausedClock() throws {
    var screen = try ScriptedScreen(small: Catalog.find("default", folder: nil))
    screen.expect("+3 . N w r", says: ["you deliver"], not: ["Nothing more"])
    #expect(screen.simulation.requestsByHand.count == 2 && screen.simulation.now.seconds < 4)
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
}
