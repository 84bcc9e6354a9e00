import ClusterSim
import Dashboard

// Switches between the two forks of a run and compares them.
extension Timeline {
  /// Starts fast-forwarding or rewinding the saved fork to this run's current time. Returns false
  /// if there is no saved fork.
  mutating func startSeekingOtherFork() -> Bool {
    guard !savedForks.isEmpty else { return false }
    savedForks[0].timeline.startSeek(to: (simulation.now, .max))
    return true
  }

  /// Moves the saved fork forward or backward in time, toward this run's current time. Returns true
  /// once the fork has reached that time.
  mutating func continueSeekingOtherFork(while mayContinue: () -> Bool) -> Bool {
    savedForks[0].timeline.continueSeek(while: mayContinue)
    return savedForks[0].timeline.destination == nil
  }

  /// Switches to the saved fork of the run, and swaps `undo` for that fork's undo history.
  mutating func switchFork(_ undo: inout [UndoRecord]) {
    guard let other = savedForks.popLast() else { return }
    let this = SavedFork(
      timeline: self, undo: undo, branchPoint: other.branchPoint, isReplay: other.isReplay)
    self = other.timeline
    savedForks = [this]
    undo = other.undo
  }

  /// The partition whose writes panel 6 compares.
  var comparedPartition: FaultTimeline? { counterfactuals.comparedPartition(in: simulation) }

  /// Whether that partition can be replayed: the user made it, and hasn't rewound since.
  var canReplayPartition: Bool {
    guard !isBehind, let partition = comparedPartition else { return false }
    return log.reversed().contains {
      $0.done.at == partition.at && $0.done.action == partition.action
    }
      && !savedForks.contains { !$0.isReplay && $0.branchPoint.at > partition.at }
  }

  /// The minimum time that two forks run before they are compared. After a shorter time they would
  /// hardly differ.
  private static let minComparisonDelay = SimDuration.seconds(20)

  /// Returns the current fork of the run and the saved fork, in that order. Both have started a
  /// seek to the time at which they will be compared. Call `continueSeek` on each fork to finish
  /// its seek.
  func forksToCompare() -> [Timeline] {
    guard let other = savedForks.first else { return [] }
    let moment = max(simulation.now, other.branchPoint.at + Self.minComparisonDelay)
    return [self, other.timeline].map { fork in
      var fork = fork
      fork.savedForks = []
      fork.startSeek(to: (moment, .max))
      return fork
    }
  }

  /// Returns the results of each fork, counted from the point where the forks diverged.
  func compared(_ forks: [Timeline]) -> [ForkSummary] {
    guard let branchPoint = savedForks.first?.branchPoint else { return [] }
    return forks.map { ForkSummary($0.simulation, since: branchPoint) }
  }
}
