import CellUI
import ClusterSim
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// At 80x24 the screen shows the keys that lead on and back, and a slip of the finger does no harm.
@Suite struct KeyHintTests {
  @Test(arguments: "KSYLADZaUu)".unicodeScalars.map { $0 })
  func altWithAKey_neverChangesTheCluster(_ scalar: Unicode.Scalar) throws {
    var live = try LiveDashboard("default", ["workload.rate=20"])
    live.play("+0.1 3 Down K")
    live.press(.alt(scalar))
    #expect(live.simulation.pastActions.count == 1 && live.state.focus == .nodes)
    #expect(live.text.contains("Alt+\(scalar) does nothing"))
  }

  @Test func escapeAndAKey_inOneBurst_areBothHandled() throws {
    var live = try LiveDashboard()
    live.play("?")
    live.press(.alt("P"))
    live.play("Enter")
    #expect(live.state.top == nil && live.simulation.activeFaultTimelines.count == 1)
  }

  @Test(arguments: ["2-5 look inside", "9 diagram", "O databases"])
  func firstScreen_hasAClickableHint(_ hint: String) throws {
    var live = try LiveDashboard()
    let before = live.state
    try live.click(hint)
    #expect(live.state != before)
  }

  @Test(arguments: [
    (". ?", "In the message view", "Write the key"),
    ("4 ?", "In this panel", "Preview another value"),
    ("9 ?", "In this panel", "Add a machine"), ("P ?", "In this dialog", "Esc"),
  ])
  func help_startsWithTheKeysOfTheScreen(keys: String, heading: String, row: String) throws {
    var live = try LiveDashboard("default", ["workload.rate=20"])
    live.play("+0.5 " + keys)
    let first = try #require(live.text.firstRange(of: heading), "\(live.text)").upperBound
    let end = live.text.firstRange(of: "Start here")?.lowerBound ?? live.text.endIndex
    #expect(first < end && live.text[first..<max(first, end)].contains(row), "\(live.text)")
  }

  @Test func help_inTheMessageView_runsTheKeyAsItWorksThere() throws {
    var live = try LiveDashboard("default", ["workload.rate=20"])
    live.play("+0.5 . ? r Enter")
    #expect(live.state.top == nil && live.simulation.actionLog.last?.action.verb == .read)
  }

  @Test func firstMinuteOfTheReadme_cutsNoRowOff() throws {
    var live = try LiveDashboard()
    for keys in ["+5", "P", "Enter +8", "a +8", "U +4", "K +5", ".", "Esc w"] {
      live.play(keys)
      live.settle()
      #expect(live.session.regions.truncatedTexts == [], "after \(keys)")
    }
  }

  @Test(arguments: [
    "K +4 w", "3 d", "P", "x", "O", "O Enter", "O Enter Enter", "?", ",", "t",
  ])
  func everyDialog_showsEsc(_ keys: String) throws {
    var live = try LiveDashboard("default", ["workload.rate=100"])
    live.play("+0.5 " + keys)
    #expect(live.state.top != nil && live.text.contains("Esc "), "\(live.text)")
  }

  @Test func comparison_wrapsALongChange() throws {
    var live = try LiveDashboard("hot-key", ["workload.rate=50"])
    live.play("+1 P Enter +1 V")
    #expect(live.state.top?.kind == .forks && live.session.regions.truncatedTexts.isEmpty)
  }
}
