import CellUI
import ClusterSim
import CommandSupport
import Dashboard
import ScenarioFiles

/// What the dashboard opens on. The program and `picture` both start from this, so that a test of one
/// covers the other.
package struct DashboardStart {
  package let scenario: Scenario
  package let simulation: Simulation
  /// The seed that the user gave, which also applies to whatever is opened later.
  package let seed: UInt64?
  /// The lesson to start, from which Esc leads to `scenario`.
  package var lesson: String?
  package var showsMenu = false
  /// Whether the user asked for a paused start. A scenario may ask for one too.
  package var isPaused = false
  package var speed = 1.0

  package init(_ scenario: Scenario, seed: UInt64?) throws(Failure) {
    self.scenario = scenario
    self.seed = seed
    var configuration = scenario.configuration
    if let seed { configuration.seed = seed }
    do { simulation = try Simulation(configuration) } catch {
      throw Failure("\(scenario.name): \(error.message)")
    }
  }
}

extension DashboardSession {
  /// - Parameter keepsProgress: Whether to load and save the learner's progress.
  package convenience init(
    _ start: DashboardStart, theme: ThemeStore.Entry, terminal: any Terminal,
    keepsProgress: Bool = true
  ) {
    self.init(start.simulation, start.scenario, theme: theme, seed: start.seed, terminal: terminal)
    self.keepsProgress = keepsProgress
    state.speed = start.speed
    if start.isPaused { state.isPaused = true }
    if start.showsMenu { openLessonMenu() }
    guard let lesson = start.lesson else { return }
    startLesson(lesson)
    if start.isPaused { state.isPaused = true }
  }
}
