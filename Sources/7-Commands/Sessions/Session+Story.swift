import ClusterSim
import Dashboard

// Plays the open figure.
extension Session {
  /// Runs the figure's other run to its end, in place of the one on the screen.
  func switchVariant() {
    guard let staged = state.story, let run = staged.otherRun else { return }
    var cluster = run.cluster
    cluster.seed = timeline.simulation.configuration.seed
    var other: Timeline
    do { other = Timeline(try Simulation(cluster)) } catch {
      state.message = Message(.error, "\(workspace.name): \(error.message)")
      return
    }
    other.seek(by: run.end - .zero)
    let opened = Workspace(workspace.name, other)
    (opened.number, opened.state.about) = (workspace.number, state.about)
    opened.clusterName = workspace.clusterName
    opened.state.isExample = state.isExample
    opened.state.open(on: staged.screen, of: other.simulation)
    opened.state.story = staged.staged(
      on: other.simulation, subject: opened.state.messageView?.query.subject)
    opened.state.isPaused = staged.stopsAtEnd || state.isPaused
    // What the user did to the run is not thrown away.
    if workspace.hasUserActed {
      guard keepWorkspace() else { return }
      number(opened)
    }
    show(opened)
  }

  /// The time at which the run must pause on its way to `end`, if a figure's picture would move on.
  func storyStop(before end: Instant) -> Instant? {
    guard let staged = state.story, staged.stopsAtEnd, state.messageView != nil,
      timeline.simulation.now < staged.run.end, staged.run.end <= end
    else { return nil }
    return staged.run.end
  }
}
