import CellUI
import ClusterSim
import CommandSupport
import ScenarioFiles

/// What the dashboard opens on. The program, `--plain` and `picture` all start from this, so that a
/// test of one covers the others.
package struct DashboardStart {
  /// What the command line names.
  package enum Request {
    /// A scenario with the operand that found it. It may turn out to be a lesson.
    case scenario(Scenario, operand: String)
    case lesson(String)
    case menu
  }

  package let scenario: Scenario
  package let simulation: Simulation
  /// The seed that the user gave, which also applies to whatever is opened later.
  package let seed: UInt64?
  /// The lesson to start, from which Esc leads to `scenario`.
  package private(set) var lesson: String?
  package private(set) var showsMenu = false
  /// Whether the user asked for a paused start. A scenario may ask for one too.
  package var isPaused = false
  package var speed = 1.0
  package var showsMotion = true

  /// - Parameters:
  ///   - seed: The seed of the command line or of the configuration. A recording keeps its own.
  ///   - openingCluster: Loads the cluster that lies behind a lesson or the menu.
  package init(
    _ request: Request, seed: UInt64?, openingCluster: () throws(Failure) -> Scenario
  ) throws(Failure) {
    switch request {
    case .scenario(let named, let operand):
      lesson = LessonStore.isLesson(named, operand: operand) ? operand : nil
      scenario = lesson != nil && named.lesson != nil ? try openingCluster() : named
    case .lesson(let id):
      lesson = id
      scenario = try openingCluster()
    case .menu:
      showsMenu = true
      scenario = try openingCluster()
    }
    self.seed = scenario.recording == nil ? seed : nil
    var configuration = scenario.configuration
    if let seed = self.seed { configuration.seed = seed }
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
    // Esc leads from a figure to the opening cluster, as it does from a lesson.
    if start.scenario.story != nil, start.scenario.recording == nil,
      let cluster = try? Catalog.builtIn("default"),
      let simulation = try? Simulation(cluster.configuration)
    {
      self.init(simulation, cluster, theme: theme, seed: start.seed, terminal: terminal)
      open(start.scenario)
    } else {
      self.init(
        start.simulation, start.scenario, theme: theme, seed: start.seed, terminal: terminal)
    }
    self.keepsProgress = keepsProgress
    state.speed = start.speed
    state.profile.showsMotion = start.showsMotion
    if start.isPaused { state.isPaused = true }
    if start.showsMenu { openLessonMenu() }
    guard let lesson = start.lesson else { return }
    startLesson(lesson)
    if start.isPaused { state.isPaused = true }
  }
}
