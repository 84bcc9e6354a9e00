import ClusterSim
import Dashboard
import ScenarioFiles

// Plays the open figure.
extension Session {
  /// Runs the figure's other run to its end, in place of the one on the screen.
  func switchVariant() {
    guard let scenario = workspace.staged, let figure = state.home.story, let run = figure.otherRun,
      let opened = newWorkspace(run.cluster, of: scenario)
    else { return }
    opened.timeline.seek(by: run.end - .zero)
    opened.stage(scenario)
    opened.state.isPaused = figure.stopsAtEnd || state.isPaused
    replaceRun(with: opened)
  }

  /// Starts the open figure again, or another scenario that has a screen of its own.
  func restart(_ scenario: Scenario) {
    guard let opened = newWorkspace(scenario.configuration, of: scenario) else { return }
    opened.open(as: scenario)
    replaceRun(with: opened)
  }

  private func newWorkspace(_ cluster: ClusterConfiguration, of scenario: Scenario) -> Workspace? {
    var cluster = cluster
    cluster.seed = timeline.simulation.configuration.seed
    do {
      return Workspace(workspace.name, Timeline(try Simulation(cluster), of: scenario))
    } catch {
      say(.error, "\(workspace.name): \(error.message)")
      return nil
    }
  }

  /// Shows another run of the same scenario. Esc still leads where it did.
  private func replaceRun(with opened: Workspace) {
    let old = workspace
    opened.number = old.number
    opened.clusterName = old.clusterName
    opened.state.speed = state.speed
    guard old.hasUserActed else { return show(opened) }
    // What the user did to the run is not thrown away.
    guard keepWorkspace() else { return }
    if old.state.home.leadsBack, leftWorkspaces.take(where: { $0 === old }) != nil { leave(old) }
    number(opened)
    show(opened)
    let way = leftWorkspaces.previous === old ? "b to go back" : "O for the one that you changed"
    say(.done, "This is a new run. Press \(way).")
  }

  /// The time at which the run must pause on its way to `end`, if a figure's picture would move on.
  func storyStop(before end: Instant) -> Instant? {
    guard let staged = state.home.story, staged.stopsAtEnd, state.messageView != nil,
      timeline.simulation.now < staged.run.end, staged.run.end <= end
    else { return nil }
    return staged.run.end
  }
}
