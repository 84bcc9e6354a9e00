import ClusterSim
import Dashboard
import ScenarioFiles
import Studies

/// Keeps the measurements behind the panels up to date: what each action cost, the what-if
/// runs, the open zoom and the spread of gossip. They live in the workspace, so they survive a
/// visit to another cluster.
struct RunAnalysisJob: BackgroundJob {
  static func owner(in state: AppState) -> PageID? { .dashboard }

  init(_ session: Session) {}

  func advance(_ session: Session) -> JobProgress {
    let hasWhatIfs = session.activeLesson?.runner.stage ?? .done == .done
    let (workspace, cache) = (session.workspace, session.workspace.drawCache)
    // A zoom comes first, because it hides the panels that show the rest.
    let questions = cache.zoomQuestions(
      session.timeline.simulation, session.state, lesson: session.activeLesson?.runner,
      product: session.timeline.product, screen: (session as? DashboardSession)?.terminal.size)
    var progress = workspace.zooms.update(questions, in: session.timeline.simulation)
    if progress == .idle,
      workspace.timeline.advanceCounterfactuals()
        || hasWhatIfs && workspace.advanceWhatIfs() || workspace.advanceGossipFork()
    {
      progress = .found
    }
    if progress == .found { cache.forksAdvanced() }
    return JobProgress(progress)
  }
}

extension Workspace {
  fileprivate func advanceWhatIfs() -> Bool {
    let isWatched = state.top?.kind == .why
    return timeline.advanceWhatIfs(isWatched: isWatched)
  }

  /// Returns false if there is nothing to do.
  fileprivate func advanceGossipFork() -> Bool {
    let next = drawCache.gossipSpread.nextSample(in: timeline.simulation) { time in
      // An earlier checkpoint is already in memory.
      gossipFork = timeline.simulation.hasRoom(forForks: 1) ? timeline.fork(before: time) : nil
      return gossipFork?.start.now
    }
    guard let next else {
      gossipFork = nil
      return false
    }
    if gossipFork!.run(until: next) {
      drawCache.gossipSpread.add(prediction: gossipFork!.simulation)
    }
    return true
  }
}

/// Keeps the other row of a partition's write totals up to date.
struct WriteComparisonJob: BackgroundJob {
  static func owner(in state: AppState) -> PageID? { .dashboard }

  init(_ session: Session) {}

  func advance(_ session: Session) -> JobProgress {
    let workspace = session.workspace
    guard !workspace.hasUnfinishedLesson,
      workspace.replay != nil
        || workspace.timeline.comparedPartition != nil && workspace.timeline.simulation.canFork
    else { return .idle }
    let progress = workspace.advanceReplay() ? .found : workspace.replay?.updatePrice() ?? .idle
    if progress == .found { workspace.drawCache.forksAdvanced() }
    return JobProgress(progress)
  }
}

/// Parses the built-in files while the dashboard is idle, so that the first `t`, `O` or `?` is quick.
struct PreloadJob: BackgroundJob {
  static func owner(in state: AppState) -> PageID? { .dashboard }

  init?(_ session: Session) {
    guard session.preloadsLessons else { return nil }
  }

  func advance(_ session: Session) -> JobProgress {
    if Catalog.preloadNextFile() { return .worked }
    guard !LessonStore.hasBuiltInEntries else { return .finished }
    _ = session.menu.entries(session.progress)
    return .worked
  }
}
