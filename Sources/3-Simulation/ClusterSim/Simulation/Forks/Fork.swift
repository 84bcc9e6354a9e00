import Consistency

/// A copy of a cluster that runs on its own, to answer a what-if question. It runs in slices, so
/// that the caller can handle input or give up in between:
///
///     var fork = try Fork(simulation, applying: [.kill(host: "n3")])
///     while !fork.run(until: simulation.now + .seconds(20)) { /* handle input */ }
///     fork.outcome
public struct Fork: Sendable {
  /// The number of events in one slice of background work, which takes about a millisecond.
  public static let slice = 2000

  public private(set) var simulation: Simulation
  /// The cluster's state when the fork was created, before any of the fork's actions were applied.
  public private(set) var start: Simulation
  private var steps: [(at: Instant, action: RepeatedAction)] = []
  private var appliedSteps = 0
  /// Whether and when the clients recovered from the failure. `settle` finds that out.
  public internal(set) var settlement = Settlement()

  /// - Parameters:
  ///   - keepsPlan: Whether the scenario's planned actions still happen in the fork.
  ///   - isObserved: Whether to keep traces and check the history, which is slower.
  public init(_ simulation: Simulation, keepsPlan: Bool = false, isObserved: Bool = false) {
    var copy = isObserved ? simulation : simulation.unobserved
    if !keepsPlan { copy.state.injected.ignoresPlan = true }
    copy.world.metrics.disruptions = DisruptionRecord(
      locations: copy.world.clients.count, from: copy.now)
    self.simulation = copy
    start = copy
  }

  /// Forks the cluster and applies `actions` at once. Throws if the cluster rejects one of them.
  public init(
    _ simulation: Simulation, applying actions: [Action], keepsPlan: Bool = false,
    isObserved: Bool = false
  ) throws(ActionError) {
    self.init(simulation, keepsPlan: keepsPlan, isObserved: isObserved)
    for action in actions { try apply(action) }
  }

  /// Applies an action now, before any that are scheduled.
  public mutating func apply(_ action: Action) throws(ActionError) {
    try simulation.inject(action)
    steps.insert((simulation.now, .unchanged(action)), at: appliedSteps)
    appliedSteps += 1
  }

  /// Schedules an action for its simulated time. The action is skipped if the cluster rejects it
  /// then. Actions must be scheduled in time order.
  public mutating func schedule(_ action: RepeatedAction, at time: Instant) {
    steps.append((time, action))
  }

  public mutating func schedule(_ timed: TimedAction) {
    schedule(.unchanged(timed.action), at: timed.at)
  }

  /// Begins a phase, so that the metrics of the requests from now on can be read by themselves, and
  /// starts `Metrics.probe`.
  public mutating func beginPhase() {
    let now = simulation.now
    simulation.world.metrics.beginPhase(changed: "fork", at: now)
    simulation.world.metrics.probe = ForkProbe()
    simulation.world.isProbed = true
  }

  /// Keeps the load as it is now: a burst or a hot key doesn't end, and a ramp goes no further.
  public mutating func holdLoad() {
    simulation.state.injected.holdsLoad = true
    simulation.state.ramp = nil
  }

  /// From now on, counts as lost only writes that have been acknowledged by now. It may take the
  /// rest of a failover to tell which of them are lost.
  public mutating func ignoreLaterWrites() {
    let now = simulation.now
    simulation.world.ledger.ignoreWrites(after: now)
  }

  /// Resets this fork to its starting state, to free memory. If the fork runs again, it replays the
  /// same actions.
  mutating func rewind() {
    simulation = start
    appliedSteps = 0
  }

  /// Runs until the time `end`, but stops early after about `events` events. Returns false if it
  /// stopped early.
  public mutating func run(until end: Instant, events: Int = Fork.slice) -> Bool {
    let first = simulation.eventsProcessed
    while true {
      let due = appliedSteps < steps.count ? steps[appliedSteps].at : nil
      let stop = min(end, due ?? end)
      let remaining = max(0, events - (simulation.eventsProcessed - first))
      guard simulation.run(until: stop, maxEvents: remaining) else { return false }
      if stop == due {
        if let action = steps[appliedSteps].action.action(in: simulation) {
          try? simulation.inject(action)
        }
        appliedSteps += 1
      } else if stop == end {
        return true
      }
    }
  }

  /// What has happened since the start of the fork.
  public var outcome: ForkOutcome { simulation.outcome(since: start) }
}

/// What happened in a run since an earlier moment.
public struct ForkOutcome: Equatable, Sendable {
  public let clients: Outcomes
  /// Acknowledged writes that were lost, and those that a concurrent write overwrote.
  public let lostWrites: Int
  public let concurrentWrites: Int
  /// How long it took to detect a fault of this period. It is nil if there was no fault, or if none
  /// has been detected.
  public let detectionTime: SimDuration?
}

extension Simulation {
  /// Returns the request outcomes, the lost writes and the fault detection time for the period
  /// since `earlier`, a snapshot of this run.
  public func outcome(since earlier: Simulation) -> ForkOutcome {
    ForkOutcome(
      clients: metrics.outcomes.total - earlier.metrics.outcomes.total,
      lostWrites: lostWrites.harmful - earlier.lostWrites.harmful,
      concurrentWrites: lostWrites.concurrent - earlier.lostWrites.concurrent,
      detectionTime: faults.filter { $0.number >= earlier.injected.nextFault }
        .compactMap(detectionTime).min())
  }

  /// Forks the cluster, applies the actions, and runs the fork for `span`. Blocks until the fork
  /// has finished.
  public func fork(
    applying actions: [Action] = [], for span: SimDuration
  ) throws(ActionError) -> Simulation {
    var fork = try Fork(self, applying: actions, keepsPlan: true)
    _ = fork.run(until: now + span, events: .max)
    return fork.simulation
  }

  /// A copy of this simulation with tracing, recording and history checking turned off.
  fileprivate var unobserved: Simulation {
    var fork = self
    fork.world.traces.stop()
    fork.world.settings.observe.verdict = false
    fork.state.clients.checker = LiveChecker()
    fork.state.clients.recorder = nil
    fork.state.clients.readRecorder = nil
    fork.world.log.recorder = nil
    return fork
  }
}
