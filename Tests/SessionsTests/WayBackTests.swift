import ClusterSim
import Testing

@testable import Dashboard
@testable import Sessions

/// A drastic key says how to take it back, and that way works.
@Suite struct WayBackTests {
  @Test(arguments: [
    ("default", "Z"), ("default", "Z K Z K Z K Z K Z"), ("default", "O r a f t Enter"),
    ("default", "':set storage.engine raft' Enter Enter"), ("sandbox", "Z"),
  ])
  func newRun_namesTheKeyThatLeadsBack(name: String, keys: String) throws {
    var live = try LiveDashboard(name, ["workload.rate=0"])
    live.session.open(name)
    live.play("K +1 " + keys)
    #expect(live.simulation.actionLog.isEmpty)
    #expect(live.text.contains(/Press\s+b\s+to\s+go\s+back/), "\(live.text)")
    live.play("b")
    #expect(live.simulation.actionLog.map(\.action) == [.kill(host: "n1")])
  }

  @Test(arguments: ["O r a f t Enter", "':set storage.engine raft' Enter Enter"])
  func newEngine_namesTheFaultsThatItHas(_ keys: String) throws {
    var live = try LiveDashboard("default", ["workload.rate=20"])
    live.play("K C P Enter +1 \(keys) +0.1")
    #expect(live.text.contains("Carried over: partition, n1 down."), "\(live.text)")
    #expect(live.simulation.activeFaultTimelines.map(\.action.verb) == [.kill, .partition])
  }

  @Test(arguments: ["2 Right Right Enter", "':vnodes 64' Enter Enter"])
  func undo_takesBackLaterActions_andThenTheRestart(_ keys: String) throws {
    var live = try LiveDashboard("default", ["workload.rate=20"])
    live.play("+1 \(keys) K u")
    #expect(live.simulation.settings.ring.vnodes == 64 && live.text.contains("8 of 8"))
    live.play("u")
    #expect(live.simulation.settings.ring.vnodes == 3 && live.simulation.now.seconds == 1)
    live.play("u")
    #expect(live.state.message?.text == "nothing to undo")
  }

  @Test(arguments: [false, true]) func theme_comesBackByTheCommandOnScreen(isAutomatic: Bool) throws
  {
    var live = try LiveDashboard("default", ["workload.rate=0"])
    live.session.followsBackground = isAutomatic
    let before = live.session.theme.name
    live.play("T")
    #expect(live.session.theme.name != before)
    live.command(String(try #require(live.text.firstMatch(of: /type :(.*) to go back/)).1))
    #expect(live.session.theme.name == before && live.session.followsBackground == isAutomatic)
    live.command("theme nordd")
    #expect(live.session.theme.name == before && live.state.message?.kind == .error)
  }
}
