import ClusterSim
import Dashboard

/// Brings the saved fork to the current time, and then switches to it.
struct ForkSwitchJob: Job {
  func advance(_ session: Session) -> JobProgress {
    guard session.timeline.continueSeekingOtherFork(while: { false }) else { return .worked }
    session.switchFork()
    return .finished
  }

  func status(_ session: Session) -> String? {
    session.timeline.savedForks.first.map { "Advancing the other run: " + $0.timeline.seekText }
  }
}

/// Lets the replay of a partition catch up, and then switches to it.
struct ReplayJob: Job {
  func advance(_ session: Session) -> JobProgress {
    guard !session.workspace.advanceReplay() else { return .worked }
    session.switchToReplay()
    return .finished
  }

  func status(_ session: Session) -> String? {
    session.workspace.replay.map {
      let times = [$0.timeline, session.timeline].map { StepText.clock($0.simulation.now) }
      return "Replaying the partition: \(times[0]) of \(times[1])"
    }
  }
}

/// Runs both forks up to the time at which they are compared, and then shows them.
struct ForkComparisonJob: Job {
  var forks: [Timeline]

  private var lagging: Int? { forks.firstIndex { $0.destination != nil } }

  mutating func advance(_ session: Session) -> JobProgress {
    if let lagging {
      forks[lagging].continueSeek { false }
      return .worked
    }
    session.state.overlays = [.forks(session.timeline.compared(forks))]
    return .finished
  }

  func status(_ session: Session) -> String? {
    lagging.map { "Advancing both runs to compare them: " + forks[$0].seekText }
  }
}

/// Waits for the baselines to catch up, and then compares the run with a fork that makes the
/// opposite CAP trade-off.
struct CAPComparisonJob: Job {
  func advance(_ session: Session) -> JobProgress {
    guard !session.workspace.advanceReplay() else { return .worked }
    guard session.timeline.counterfactuals.isBehind else {
      session.compareCAPSettings()
      return .finished
    }
    _ = session.timeline.advanceCounterfactuals()
    return .worked
  }
}

/// Plays the solution of the current lesson step.
struct SolutionJob: Job {
  /// If set, the job keeps playing solutions until this many steps are done.
  var steps: Int?

  mutating func advance(_ session: Session) -> JobProgress {
    let searches = session.timeline.simulation.orderSearches
    guard !searches.isSearching else {
      searches.advance(effort: OrderJob.effort)
      return .worked
    }
    var frames = 0
    let isDone = session.playSolutions(until: &steps) {
      frames += 1
      return frames == 1
    }
    return isDone ? .finished : .worked
  }

  func status(_ session: Session) -> String? { "Playing the solution" }
}

extension Timeline {
  /// How far the seek has come, such as `00:12.0 of 00:30.0`.
  fileprivate var seekText: String {
    "\(StepText.clock(simulation.now)) of \(StepText.clock(destination ?? simulation.now))"
  }
}
