import CellUI
import ClusterSim
import Formatting
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard
@testable import Sessions

/// Drives a session as the main loop does: it draws after every key, so caches and click regions
/// carry over from frame to frame.
struct LiveDashboard {
  private(set) var session: DashboardSession

  init(
    _ name: String = "default", _ overrides: [String] = [], width: Int = 80, height: Int = 24
  ) throws {
    try self.init(
      Catalog.find(name, folder: nil).applying(overrides: overrides), width: width, height: height)
  }

  init(_ scenario: Scenario, width: Int = 80, height: Int = 24) throws {
    let terminal = ScriptedTerminal()
    terminal.size = Size(width: width, height: height)
    session = DashboardSession(
      try Simulation(scenario.configuration), scenario, theme: try ThemeStore.find("dark"), seed: 1,
      terminal: terminal)
    session.keepsProgress = false
    session.draw()
  }

  var state: AppState { session.state }
  var simulation: Simulation { session.timeline.simulation }
  var text: String { session.shown.text }

  /// Plays keys and waits, written as for `clustertop picture --keys`.
  mutating func play(_ script: String) {
    for step in try! KeyScript(script).steps {
      switch step {
      case .press(let key): press(key)
      case .wait(let span):
        detach()
        session.advance(span)
        session.draw()
      }
    }
  }

  /// Gives this value a session of its own, so that a test can try several keys from one state.
  private mutating func detach() {
    if !isKnownUniquelyReferenced(&session) { session = DashboardSession(branching: session) }
  }

  mutating func press(_ key: Key) {
    detach()
    session.handleKeys(key)
    session.finishPendingWork { true }
    session.workspace.updateMessageView(slices: 2 * MessageReplay.slicesPerKey)
    session.draw()
  }

  /// Types a command at the prompt.
  mutating func command(_ text: String) {
    for key in [.character(":"), .paste(text), Key.enter] { press(key) }
  }

  /// Finishes all background work.
  mutating func settle() {
    detach()
    while session.doBackgroundWork() {}
    session.draw()
  }

  /// Clicks the last occurrence of `text` on the screen.
  mutating func click(_ text: String, _ action: MouseEvent.Action = .click) throws {
    let lines = (0..<session.shown.height).map(session.shown.line)
    let y = try #require(lines.lastIndex { $0.contains(text) }, "no '\(text)' in\n\(self.text)")
    let start = try #require(lines[y].ranges(of: text).last).lowerBound
    press(.mouse(MouseEvent(action, x: lines[y][..<start].columns, y: y)))
  }
}
