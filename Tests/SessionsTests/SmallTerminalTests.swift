import CellUI
import ClusterSim
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// What a newcomer needs is on the screen at 80x24, and a wrong key says what to do.
@Suite struct SmallTerminalTests {
  @Test func speed_otherThanOne_isShownBesideAPartition() throws {
    var live = try LiveDashboard()
    live.play("P Enter +1 + + +")
    #expect(live.session.shown.line(0).contains("8x"))
    #expect(live.session.shown.line(0).contains("partitioned for"))
  }

  @Test func message_leavesTheBarsVisible() throws {
    var live = try LiveDashboard("default", ["workload.rate=100"])
    live.play("+1 P Enter +3")
    live.settle()
    live.play("m")
    #expect(["mouse off", " now", "R=1 W=1"].allSatisfy(live.text.contains), "\(live.text)")
  }

  @Test func longMessage_isWrapped() throws {
    let live = try LiveDashboard()
    live.session.state.message = Message(.done, String(repeating: "word ", count: 30) + "the-end")
    live.session.draw()
    #expect(live.text.contains("the-end"))
  }

  @Test func hotNodes_showTheirLoad() throws {
    var live = try LiveDashboard("hot-key")
    live.play("H +2")
    #expect(live.simulation.storageViews.contains { $0.servedPerSecond >= 1000 })
    #expect(
      live.text.ranges(of: /n\d +(itself|[┴─]+ alive) +\d/).count == 8, "\(live.text)"
    )
  }

  @Test(arguments: [
    "?", "? PgDn", "? PgDn PgDn", "? End", "O", "O End", "O Enter", "P", ",", "w Tab",
  ])
  func menus_cutNoText(_ keys: String) throws {
    var live = try LiveDashboard()
    live.play(keys)
    #expect(live.session.regions.truncatedTexts == [])
  }

  @Test func truncatedTexts_areThoseThatAreCutAndVisible() {
    var canvas = Canvas(width: 10, height: 4)
    canvas.text(0, 0, "fits again", .text)
    canvas.text(0, 1, "has an ellipsis", .text, width: 8)
    canvas.text(0, 2, "runs off the edge", .text)
    canvas.text(0, 3, "lies under a message", .text)
    canvas.cover(y: 3)
    #expect(canvas.regions.truncatedTexts == ["has an ellipsis", "runs off the edge"])
  }

  @Test(arguments: [("rewind", "Go back one second"), ("grow", "system diagram"), ("exit", "Quit")])
  func help_findsAKeyByAnotherWord(_ word: String, _ expected: String) throws {
    var live = try LiveDashboard()
    live.play("?")
    live.press(.paste(word))
    #expect(live.text.contains(expected))
  }

  @Test(arguments: ["M", "Q"]) func key_withNothingToShow_saysSo(_ key: String) throws {
    var live = try LiveDashboard()
    live.play(key)
    #expect(live.state.top == nil && live.state.focus == .clients && live.state.message != nil)
  }

  @Test func missedShift_inALesson_isCorrected() throws {
    var live = try LiveDashboard()
    live.command("lesson github-2018")
    live.play("Enter p")
    #expect(live.state.top == nil && live.text.contains("Shift+P"))
  }

  @Test func form_down_choosesTheNextKindOfDatabase() throws {
    var live = try LiveDashboard()
    live.play("O Enter Down")
    #expect(live.state.own.cluster.product.kind.title == "Primary and replicas")
    live.play("Up Tab Left Left Left Left")
    #expect(live.state.own.cluster.locations.map(\.nodes) == [1, 3])
    live.play("0")
    #expect(live.state.own.cluster.locations.map(\.name) == ["london"])
  }

  @Test func primaryAndReplicas_opensWithOnePrimary() throws {
    var live = try LiveDashboard()
    live.play("O p r i m a r y Space a n d Space r Enter")
    #expect(live.simulation.settings.storage.engine == .primaryReplica)
    #expect(live.simulation.replicaGroups.count == 1)
    live.play("+3")
    #expect(live.simulation.metrics.outcomes.total.failed == 0)
  }

  @Test func theme_afterTheLastOne_followsTheTerminalAgain() throws {
    var live = try LiveDashboard()
    live.session.followsBackground = true
    live.press(.background(isLight: true))
    #expect(live.session.theme.name == "light")
    var seen: Set<String> = []
    repeat {
      live.play("T")
      seen.insert(live.session.theme.name)
    } while !live.session.followsBackground && seen.count < 100
    #expect(live.session.theme.name == "light" && seen.isSuperset(of: ThemeStore.bundledNames))
  }

  @Test func recording_keepsTheObjectives() throws {
    var live = try LiveDashboard("web-tier")
    live.play("+0.5 3 K")
    let text = try SessionRecording(live.session.timeline).text
    let objectives = try Scenario.read(Array(text.utf8), file: "r.yaml").objectives
    #expect(!objectives.isEmpty && objectives == live.session.timeline.objectives)
  }

  @Test func recording_keepsTheAssumptions() throws {
    var live = try LiveDashboard()
    let notes = try live.state.own.cluster.scenario().currentAssumptions
    live.session.openMyCluster()
    live.play("Z +0.1")
    let text = try SessionRecording(live.session.timeline).text
    #expect(!notes.isEmpty)
    #expect(try Scenario.read(Array(text.utf8), file: "r.yaml").currentAssumptions == notes)
  }
}
