import ClusterSim
import Dashboard
import Studies

/// The run as it goes with the other option of a choice about writes. It changes that setting just before a
/// partition, and repeats the real run's later actions at their times.
///
/// Panel 6 shows its totals, and `a` makes it the real run, so the two can't disagree.
struct PartitionReplay {
  /// How long before the partition the setting changes. By then, the writes that were acknowledged under
  /// the former one have been replicated.
  static let lead = SimDuration.seconds(1)

  let partition: FaultTimeline
  private(set) var timeline: Timeline
  /// Where the runs part. Nil until the replay has come that far.
  private(set) var branchPoint: BranchPoint?
  /// The real run's actions that this one refused.
  private(set) var skipped: [Action] = []
  /// The totals of both runs, when the replay last caught up.
  private(set) var comparison: WriteComparison?
  private let choice: CAPChoice
  private let start: Instant
  /// The position in the real run's log of the next action to repeat.
  private var next: Int
  private var price = Measurement<WritePrice?>()

  init(_ partition: FaultTimeline, of real: Timeline) {
    self.partition = partition
    choice = real.counterfactuals.choice(in: real.simulation)
    start = max(.zero, partition.at - Self.lead)
    timeline = real.branching(at: start)
    next = timeline.actionCount
  }

  func hasCaughtUp(with real: Timeline) -> Bool {
    branchPoint != nil && real.appliedAction(at: next) == nil
      && timeline.simulation.now >= real.simulation.now
  }

  /// Works for about a millisecond. Returns false if it had caught up already.
  mutating func catchUp(with real: Timeline) -> Bool {
    guard !hasCaughtUp(with: real) else { return false }
    let due = real.appliedAction(at: next)?.done
    let goal = branchPoint == nil ? start : due?.at ?? real.simulation.now
    guard timeline.advance(to: goal, while: { false }) else { return true }
    if branchPoint == nil {
      branch(from: real.simulation.settings)
    } else if let due {
      next += 1
      if !choice.isChanged(by: due.action) { perform(due.action, of: real.simulation) }
    }
    if hasCaughtUp(with: real) { compare(with: real.simulation) }
    return true
  }

  mutating func updatePrice() -> StudyProgress {
    defer { comparison?.price = price.answer ?? nil }
    return price.update()
  }

  /// Makes this the real run, and the real one its replay. Call this once it has caught up.
  mutating func trade(with real: inout Timeline) {
    swap(&timeline, &real)
    real.saveFork(timeline, replayedFrom: branchPoint)
    timeline.savedForks = []
    (next, skipped) = (real.actionCount, [])
    compare(with: real.simulation)
  }

  private mutating func branch(from settings: Settings) {
    branchPoint = BranchPoint(timeline.simulation)
    price.ask { [choice, cluster = timeline.simulation] work, show in
      show(try WritePrice(choice, on: cluster, work))
    }
    let option = choice.opposite(of: settings)!
    guard !option.holds(in: timeline.simulation.settings) else { return }
    for action in option.actions { perform(action, of: timeline.simulation) }
  }

  private mutating func perform(_ action: Action, of real: Simulation) {
    guard let own = RepeatedAction(action, of: real).action(in: timeline.simulation) else { return }
    do { try timeline.inject(own) } catch { skipped.append(action) }
  }

  private mutating func compare(with real: Simulation) {
    let totals = [real, timeline.simulation].map { run in
      run.faults.last { $0.at == partition.at && $0.action == partition.action }
        .flatMap(run.writes(sentDuring:))
    }
    comparison = totals[0].map {
      WriteComparison(real: $0, other: totals[1], price: price.answer ?? nil, at: real.now)
    }
  }
}

extension Workspace {
  /// Works for about a millisecond on the replay of the partition that panel 6 compares. Returns false if
  /// there is none, or if it had caught up already.
  func advanceReplay() -> Bool {
    guard let partition = timeline.comparedPartition else {
      replay = nil
      return false
    }
    if replay?.partition.at != partition.at { replay = PartitionReplay(partition, of: timeline) }
    return replay!.catchUp(with: timeline)
  }

  /// Lets the replay keep up with a frame, so that its totals are of the same moment as the headline.
  func updateReplayForFrame() {
    guard replay?.comparison != nil, timeline.destination == nil else { return }
    for _ in 0..<2 where !advanceReplay() { break }
  }
}
