import ClusterSim
import CommandSupport
import Dashboard
import Products
import ScenarioFiles
import Studies

/// A simulation run that the user can change and rewind. Each action is logged with the number of
/// simulation events that preceded it. Any moment can therefore be reproduced exactly from a
/// checkpoint and the log.
struct Timeline {
  private(set) var simulation: Simulation
  /// Forks of the run that omit the user's actions. Comparing the run with them shows what each
  /// action cost.
  private(set) var counterfactuals: Counterfactuals
  /// Replays the recent past without some of the actions.
  private(set) var whatIfStudy = WhatIfStudy()

  /// The scenario's objectives, such as a latency target. The list of suggested improvements (the
  /// `I` key) uses them to decide how much load the system can handle.
  var objectives: [Condition] = []
  /// How long the scenario runs without the dashboard. A saved fix repeats it.
  var duration = Scenario.defaultDuration
  /// What the scenario assumed about a user's cluster. A recording repeats it.
  var assumptions: [Assumption] = []
  /// The ID of the database product that the cluster stands for, if its scenario names one.
  let product: String?
  /// Whether the scenario opens with the user as the network.
  var isSandbox = false

  private(set) var log: [Recording.Entry] = []
  /// The number of entries in the action log that have been applied so far.
  private(set) var position = 0
  /// The faults that are to end by themselves, the earliest first. Each end is logged like any action when it comes.
  private var endings: [(fault: Int, position: Int, planned: TimedAction)] = []
  /// The furthest point that the run has reached. Rewinding does not change it.
  private var edge: (now: Instant, events: Int)
  /// The checkpoints in time order. The first is the start of the run and is never dropped.
  private var checkpoints: [Checkpoint]

  /// The original run, saved as a fork when the user rewinds and then takes an action. At most one
  /// fork is saved.
  struct SavedFork {
    var timeline: Timeline
    var undo: [UndoRecord] = []
    let branchPoint: BranchPoint
    /// Whether the two runs come from `a`, and not from the user's own rewind.
    let isReplay: Bool
  }
  var savedForks: [SavedFork] = []

  /// The minimum simulated time between two checkpoints.
  static let interval = SimDuration.seconds(1)
  /// The minimum number of events between two checkpoints. Replaying this many events takes about
  /// 20ms.
  static let minEvents = 50_000
  /// The maximum number of checkpoints to keep.
  static let maxCheckpoints = 24
  /// The approximate limit, in bytes, on the memory of all checkpoints together.
  static let maxBytes = 4 << 20

  /// A recording that is being replayed. The replay lasts until the recording ends or the user
  /// takes an action that isn't in the recording.
  private struct Replay {
    let recording: Recording
    var rejected: String?
  }
  private var replay: Replay?
  /// The outcome of replaying the recording, or nil until the replay reaches its end.
  private var replayOutcome: ReplayOutcome?
  /// The destination of the seek (a jump in simulated time) that is in progress, or nil if there is
  /// none.
  private var seekTarget: (now: Instant, events: Int)?

  /// - Parameters:
  ///   - recording: A recording whose actions are replayed as time advances.
  ///   - end: The time at which the recording ends.
  init(
    _ simulation: Simulation, product: String? = nil, replaying recording: Recording? = nil,
    until end: Instant = .zero
  ) {
    self.simulation = simulation
    self.product = product
    // A cluster that was opened again with another engine is no longer its product.
    let choices = product.flatMap(Product.find).flatMap {
      $0.engine == simulation.settings.storage.engine
        ? $0.choices(hasLocalReplicas: simulation.hasLocalReplicas) : nil
    }
    counterfactuals = Counterfactuals(product: choices)
    edge = (simulation.now, simulation.eventsProcessed)
    if let recording {
      log = recording.entries
      edge = (end, recording.events ?? recording.entries.last?.after ?? 0)
      replay = Replay(recording: recording)
    }
    checkpoints = [Checkpoint(simulation, position: 0, counterfactuals)]
  }

  /// Creates the timeline of a scenario, with its objectives and its recording, if it has one.
  init(_ simulation: Simulation, of scenario: Scenario) {
    self.init(
      simulation, product: scenario.product, replaying: scenario.recording,
      until: .zero + scenario.duration)
    (objectives, assumptions) = (scenario.objectives, scenario.currentAssumptions)
    isSandbox = scenario.opening?.isSandbox == true
    duration = scenario.duration
  }

  /// A point in one fork of one run.
  struct Moment: Equatable {
    fileprivate let branch: Branch
    fileprivate let events: Int
    fileprivate let actions: Int

    /// Whether the run got here from `earlier` by moving only forward.
    func follows(_ earlier: Moment) -> Bool {
      branch === earlier.branch && events >= earlier.events && actions >= earlier.actions
    }
  }

  /// The identity of a fork.
  fileprivate final class Branch: Equatable {
    static func == (one: Branch, other: Branch) -> Bool { one === other }
  }
  private var branch = Branch()

  var moment: Moment {
    Moment(branch: branch, events: simulation.eventsProcessed, actions: position)
  }

  /// If the run has been rewound, the furthest time that it had reached. Otherwise nil.
  var liveEdge: Instant? { isBehind ? edge.now : nil }

  /// Whether the timeline is rewound to an earlier moment.
  var isBehind: Bool {
    position < log.count || simulation.eventsProcessed < edge.events || simulation.now < edge.now
  }

  /// Injects an action at the current time. If the user has rewound, this forks the run. Returns
  /// whether it forked.
  ///
  /// Throws `ActionError` and changes nothing if the action is rejected.
  @discardableResult
  mutating func inject(_ action: Action) throws(ActionError) -> Bool {
    let action = try simulation.resolvingLeader(in: action)
    let entry = Recording.Entry(
      after: simulation.eventsProcessed, done: TimedAction(at: simulation.now, action: action))
    let original = isBehind ? self : nil
    try counterfactuals.inject(action, &simulation)
    truncate()
    log.append(entry)
    position = log.count
    if let original { saveFork(original) }
    return original != nil
  }

  /// Plans the end of the fault that the latest action began, unless that was rejected.
  mutating func planEnd(of verb: Verb, after length: SimDuration) {
    guard let fault = simulation.faults.last, fault.at == simulation.now, fault.action.verb == verb,
      var ending = fault.action.ending
    else { return }
    if case .heal = ending { ending = .heal(fault: fault.number) }
    endings.append((fault.number, position, TimedAction(at: fault.at + length, action: ending)))
    endings.sort { $0.planned.at < $1.planned.at }
  }

  /// The earliest planned end of a fault that is active.
  private var nextEnding: TimedAction? {
    endings.first { ending in simulation.activeFaultTimelines.contains { $0.number == ending.fault }
    }?.planned
  }

  /// Discards the logged actions and the checkpoints that lie after the current moment.
  private mutating func truncate() {
    seekTarget = nil
    replay = nil
    log.removeSubrange(position...)
    endings.removeAll { [position] in $0.position > position }
    let events = simulation.eventsProcessed
    checkpoints.removeAll { $0.simulation.eventsProcessed > events || $0.position > position }
    edge = (simulation.now, events)
  }

  /// Runs until `target`, or until `events` events have been processed in total. Calls
  /// `mayContinue` after each chunk of events, and returns false if that callback stopped the run.
  @discardableResult
  mutating func advance(
    to target: Instant, events: Int = .max, while mayContinue: () -> Bool = { true }
  ) -> Bool {
    defer { updateCheckpoints() }
    while position < log.count, log[position].done.at <= target {
      guard run(to: log[position], while: mayContinue) else { return false }
    }
    if replay != nil, position == log.count, target >= edge.now {
      return finishReplay(while: mayContinue)
    }
    while true {
      let remaining = max(0, events - simulation.eventsProcessed)
      let ending = position == log.count ? nextEnding.flatMap { $0.at <= target ? $0 : nil } : nil
      let stop = ending.map { max($0.at, simulation.now) } ?? target
      let hasArrived = run(until: stop, maxEvents: min(remaining, Pacer.chunk))
      if hasArrived, let ending {
        // A seek goes on across the end.
        let seek = seekTarget
        edge = (simulation.now, simulation.eventsProcessed)
        if (try? inject(ending.action)) == nil { endings.removeAll { $0.planned == ending } }
        seekTarget = seek
      } else if hasArrived || remaining <= Pacer.chunk {
        return true
      } else if !mayContinue() {
        return false
      }
    }
  }

  /// Takes a single step: runs to the next event that is worth showing to the user, and returns
  /// that event. If a logged action is due first, applies the action and returns nil.
  mutating func step() -> StepView? {
    var trial = simulation
    var trialCounterfactuals = counterfactuals
    let event = trialCounterfactuals.step(&trial)
    if position < log.count, log[position].moment.hasPassed(trial) {
      _ = run(to: log[position]) { true }
    } else if replay != nil, position == log.count,
      Recording.Moment.end(edge.now, after: edge.events).hasPassed(trial)
    {
      _ = finishReplay { true }
    } else {
      (simulation, counterfactuals) = (trial, trialCounterfactuals)
      updateCheckpoints()
      return event
    }
    updateCheckpoints()
    return nil
  }

  /// Jumps forward or backward in simulated time by `span`. A backward jump stops at the start of
  /// the run.
  mutating func seek(by span: SimDuration) {
    startSeek(by: span)
    continueSeek()
  }

  /// The simulated time that the timeline is jumping to, or nil if no jump is in progress.
  var destination: Instant? { seekTarget?.now }

  /// Begins a seek, which is a jump in simulated time by `span`. Call `continueSeek` to make
  /// progress. If a seek is already in progress, `span` is added to its target.
  mutating func startSeek(by span: SimDuration) {
    startSeek(to: (max(.zero, (seekTarget?.now ?? simulation.now) + span), .max))
  }

  mutating func cancelSeek() { seekTarget = nil }

  mutating func startSeekToLive() { startSeek(to: edge) }

  mutating func startSeek(to end: (now: Instant, events: Int)) {
    seekTarget = end
    let near = checkpoints.last { $0.simulation.now <= end.now } ?? checkpoints[0]
    if end.now < simulation.now || near.simulation.eventsProcessed > simulation.eventsProcessed {
      restore { $0.simulation.now <= end.now }
    }
  }

  /// Continues a jump in simulated time until the target is reached or `mayContinue` returns false.
  mutating func continueSeek(while mayContinue: () -> Bool = { true }) {
    guard let seekTarget else { return }
    if advance(to: seekTarget.now, events: seekTarget.events, while: mayContinue) {
      self.seekTarget = nil
    }
  }

  var actionCount: Int { log.count }

  /// The furthest time that the run has reached.
  var end: Instant { max(edge.now, simulation.now) }

  /// The run at its furthest point. If that is beyond one of the limits, returns the run at `limit`, or
  /// just before the first action that is one too many.
  func lastState(maxActions: Int, notAfter limit: Instant) -> Simulation {
    if !isBehind, log.count <= maxActions, end <= limit { return simulation }
    var last = self
    if log.count > maxActions, log[maxActions].done.at <= limit {
      last.restore { $0.position <= maxActions }
      while last.position < maxActions { _ = last.run(to: log[last.position]) { true } }
      log[maxActions].moment.reach(in: &last.simulation)
    } else {
      last.startSeek(to: end <= limit ? edge : (limit, .max))
      last.continueSeek()
    }
    return last.simulation
  }

  /// Returns the outcome of the replay, or nil if the replay has not ended. The outcome is returned
  /// only once.
  mutating func consumeReplayOutcome() -> ReplayOutcome? {
    replayOutcome.take()
  }

  /// Runs to the last recorded event and compares the state hash with the recorded one. Returns
  /// false if `mayContinue` stopped the run early.
  private mutating func finishReplay(while mayContinue: () -> Bool) -> Bool {
    guard run(to: .end(edge.now, after: edge.events), while: mayContinue) else { return false }
    edge = (simulation.now, simulation.eventsProcessed)
    if let replay {
      replayOutcome = ReplayOutcome(
        recorded: replay.recording.stateHash, reached: simulation.stateHash,
        rejected: replay.rejected,
        isFromAnotherVersion: replay.recording.build.map { $0 != Build.id } ?? false)
    }
    replay = nil
    updateCheckpoints()
    return true
  }

  /// Runs the simulation up to a logged action, and applies that action again. Returns false if
  /// `mayContinue` stopped the run early.
  private mutating func run(to entry: Recording.Entry, while mayContinue: () -> Bool) -> Bool {
    guard run(to: entry.moment, while: mayContinue) else { return false }
    do { try counterfactuals.inject(entry.done.action, &simulation) } catch {
      // An action can be rejected here only when a recording is being replayed, because the
      // recording may come from another build or may have been edited.
      guard replay != nil else {
        preconditionFailure("a logged action was rejected on replay: \(error.message)")
      }
      replay?.rejected = "\(entry.done.action.text): \(error.message)"
      log.remove(at: position)
      return true
    }
    position += 1
    return true
  }

  private mutating func run(until end: Instant, maxEvents: Int) -> Bool {
    counterfactuals.run(&simulation, until: end, maxEvents: maxEvents)
  }

  /// Runs the simulation up to a moment of the recording. Returns false if `mayContinue` stopped
  /// the run early.
  private mutating func run(to moment: Recording.Moment, while mayContinue: () -> Bool) -> Bool {
    while !run(until: moment.settled, maxEvents: Pacer.chunk) {
      guard mayContinue() else { return false }
    }
    _ = run(until: moment.time, maxEvents: moment.eventsRemaining(in: simulation))
    return true
  }

  /// Does a little more work on the baselines, which are forks of the run without the user's
  /// actions. Returns false if there is no work to do.
  mutating func advanceCounterfactuals() -> Bool { counterfactuals.advance(simulation) }

  /// Does a little more work on the what-if runs. Returns false if they are up to date.
  mutating func advanceWhatIfs(isWatched: Bool) -> Bool {
    // Move the study out of `self`, which the closure reads.
    var study = WhatIfStudy()
    swap(&study, &whatIfStudy)
    defer { whatIfStudy = study }
    return study.advance(simulation, counterfactuals, isWatched: isWatched) { fork(before: $0) }
  }

  /// Returns a fork that starts at the last checkpoint before `moment` and replays the run up to
  /// the current time.
  func fork(before moment: Instant) -> Fork {
    let near = checkpoint(before: moment)
    var fork = Fork(near.simulation, keepsPlan: true)
    for entry in log[near.position..<position] { fork.schedule(entry.done) }
    return fork
  }

  /// The last checkpoint before `moment` that the run has passed, or else the first one.
  func checkpoint(before moment: Instant) -> Checkpoint {
    checkpoints.last { $0.simulation.now < min(moment, simulation.now) } ?? checkpoints[0]
  }

  /// The action at this position of the log, if the run has applied it.
  func appliedAction(at index: Int) -> Recording.Entry? { index < position ? log[index] : nil }

  private mutating func restore(where fits: (Checkpoint) -> Bool) {
    let checkpoint = checkpoints.last(where: fits) ?? checkpoints[0]
    simulation = checkpoint.simulation
    position = checkpoint.position
    counterfactuals.rewind(to: checkpoint.counterfactuals)
    whatIfStudy = WhatIfStudy()
  }

  private mutating func updateCheckpoints() {
    if !isBehind { edge = (simulation.now, simulation.eventsProcessed) }
    let last = checkpoints.count - 1
    // Snapshots of a large cluster are expensive, so take them less often.
    let size = min(8, max(1, checkpoints[last].bytes / Self.maxBytes))
    guard simulation.now >= checkpoints[last].simulation.now + Self.interval,
      simulation.eventsProcessed
        >= checkpoints[last].simulation.eventsProcessed + size * Self.minEvents
    else { return }
    checkpoints.append(Checkpoint(simulation, position: position, counterfactuals))
    while checkpoints.count > 3, isTooLarge { thin() }
  }

  /// Whether the checkpoints exceed their count or memory limit. Checkpoints get larger when
  /// requests pile up during a fault.
  private var isTooLarge: Bool {
    checkpoints.count > Self.maxCheckpoints
      || checkpoints.reduce(0) { $0 + $1.bytes } > Self.maxBytes
  }

  /// Drops one checkpoint. It picks the one whose removal leaves the smallest time gap relative to
  /// its age, so recent checkpoints stay dense and old ones become sparse.
  private mutating func thin() {
    let times = checkpoints.map(\.simulation.now)
    func cost(_ index: Int) -> Double {
      (times[index + 1] - times[index - 1]).seconds / ((simulation.now - times[index]).seconds + 1)
    }
    checkpoints.remove(at: (1..<times.count - 1).min { cost($0) < cost($1) }!)
  }
}

// Undoes an action by rewinding.
extension Timeline {
  /// Rewinds to just before an action, and saves the original run as a fork. Returns false if the
  /// action has not happened in the current run.
  mutating func rewind(_ action: Action, at time: Instant) -> Bool {
    let done = log[..<position].lastIndex { $0.done.action == action && $0.done.at == time }
    guard let done else { return false }
    let original = self
    restore { $0.position <= done }
    while position < done { _ = run(to: log[position]) { true } }
    _ = run(to: log[done].moment) { true }
    truncate()
    saveFork(original)
    return true
  }

  /// A what-if run that has this run's actions before `time`, and none from then on. It stands at a
  /// checkpoint, from which it has yet to advance to that time.
  func branching(at time: Instant) -> Timeline {
    var other = self
    let kept = log.prefix { $0.done.at < time }
    other.restore { $0.position <= kept.count && $0.simulation.now < time }
    other.truncate()
    (other.log, other.savedForks, other.branch) = (Array(kept), [], Branch())
    return other
  }

  /// Saves the original timeline as a fork that the user can switch back to.
  ///
  /// - Parameter replayedFrom: Where this run left the original, if it is a replay of its partition.
  mutating func saveFork(_ original: Timeline, replayedFrom: BranchPoint? = nil) {
    branch = Branch()
    var original = original
    (original.savedForks, original.whatIfStudy) = ([], WhatIfStudy())
    savedForks = [
      SavedFork(
        timeline: original, branchPoint: replayedFrom ?? BranchPoint(simulation),
        isReplay: replayedFrom != nil)
    ]
  }
}
