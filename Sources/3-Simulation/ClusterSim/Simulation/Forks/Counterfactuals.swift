/// Measures the cost of each action by comparing the main run with a baseline, which is a fork that
/// omits the action.
///
/// Every later action is applied to the baseline too, so the two runs differ by just one action. A
/// baseline runs until the requests of its action's period have their final outcome.
public struct Counterfactuals {
  private struct Entry {
    var cost: ActionCost
    /// The fork of the run that omits the action, or nil once it is no longer needed.
    var baseline: Fork?
    /// True for a setting change, and for any action that is taken during a fault but is not itself
    /// a fault.
    let isAdjustment: Bool
    /// What had been lost before the action.
    let earlierLoss: Loss
    var actualTally: Tally
    var baselineTally: Tally
    /// The end of the action's period, or nil while it lasts.
    var end: Instant?
    /// The main run's sums that the baseline has yet to reach: the one that it is running to, and
    /// the latest. A baseline can lag by hours, so those in between are dropped, except for the last
    /// one whose losses count.
    var pending: [(at: Instant, sum: Tally.Sum, loss: Loss, doomed: Int, isFinal: Bool)] = []
    /// Whether the cost can't change any more.
    var isFinal = false
    var lossWindow = LossWindow()

    func countsLosses(at time: Instant) -> Bool { lossWindow.includes(time, after: end) }

    /// Whether the period is over, and none of its requests is still waiting in this tally's run.
    func isClosed(_ tally: Tally) -> Bool {
      end.map { tally.closed.slices == OutcomeRecord.slices(from: cost.at, to: $0) } ?? false
    }
  }

  private var entries: [Entry] = []
  /// The main run's simulated time, rounded down to whole seconds.
  private var second = 0
  /// The sorted times of the planned actions, computed on first use.
  private var planned: [Instant]?

  /// A fork that has the same faults as the run but makes the opposite CAP trade-off between
  /// consistency and availability. The fork starts at the latest action.
  private var oppositeCAPFork: Fork?
  public private(set) var recovery = Recovery()
  public private(set) var past = ChartBackfill()

  /// The number of extra simulations that must fit in memory. Three forks are needed: one without
  /// the latest action, one without the latest fault, and `oppositeCAPFork`. Each fork counts
  /// twice, because it also keeps its starting state.
  fileprivate static let forksNeeded = 6
  private static let maxEntries = 64

  private let product: ProductChoices?

  /// - Parameter product: The choices of the product that the cluster stands for, if there is one.
  public init(product: ProductChoices? = nil) { self.product = product }

  /// What `a` switches between now.
  public func choice(in simulation: Simulation) -> CAPChoice {
    product?.choice(in: simulation) ?? CAPChoice(of: simulation)
  }

  /// The partition whose writes are compared with those of a whole run with the other option. That run
  /// takes the place of `oppositeCAPRun`.
  public func comparedPartition(in simulation: Simulation) -> FaultTimeline? {
    product?.comparedPartition(in: simulation)
  }

  /// The label of the cluster under these settings. A product has one only where its choice says so.
  public func label(with settings: Settings, in simulation: Simulation) -> CAPLabel? {
    let label = CAPLabel(settings, of: simulation.configuration)
    guard let product else { return label }
    let isCP = product.usual.options.contains { $0.isCP && $0.holds(in: settings) }
    return isCP && label == .cp ? .cp : nil
  }

  /// The applied actions, oldest first, with their costs.
  public var costs: [ActionCost] { entries.map(\.cost) }

  /// The cost of the latest fault, and its baseline. Nil once the baseline has stopped running.
  public var latestFaultBaseline: (cost: ActionCost, fork: Fork)? {
    guard let latestFault, let baseline = entries[latestFault].baseline else { return nil }
    return (entries[latestFault].cost, baseline)
  }

  private var latestFault: Int? { entries.lastIndex { !$0.isAdjustment } }

  /// Returns a copy of the run that has the same faults as `simulation` but makes the opposite
  /// trade-off between consistency and availability. Returns nil if there is no such copy.
  ///
  /// - Parameter minAge: How long the fork must have run. The recent outcomes of a younger fork are
  ///   those of the main run.
  public func oppositeCAPRun(
    _ simulation: Simulation, minAge: SimDuration = .milliseconds(500)
  ) -> Simulation? {
    // Lists a run's active faults, to check that both runs have the same ones. Cold-cache faults
    // are left out, because the caches refill at different times in the two runs. So are those of
    // a node whose removal has finished in either run.
    guard let fork = oppositeCAPFork else { return nil }
    func faults(_ run: Simulation) -> [Action] {
      run.activeFaultTimelines.map(\.action).filter { action in
        let hasLeft = [simulation, fork.simulation].contains {
          action.host.flatMap($0.hostID).map($0.host)?.state == .left
        }
        return !action.isColdCache && !hasLeft
      }
    }
    guard !simulation.injected.activeFaults.isEmpty,
      fork.simulation.now - fork.start.now >= minAge,
      faults(fork.simulation) == faults(simulation)
    else { return nil }
    return fork.simulation
  }

  // MARK: Following the main run

  /// Records an action that was just applied.
  ///
  /// - Parameters:
  ///   - before: The cluster before the action.
  ///   - earlier: The actions applied between `before` and this one.
  private mutating func recordAction(
    _ action: Action, before: Simulation, after: Simulation, earlier: [Action] = []
  ) {
    let now = after.now
    // A node that is slow already gets no slower, so the cost of its fault goes on being measured.
    let isRepeat =
      action.degradation != nil && before.activeFaultTimelines.contains { $0.action == action }
    func fork(applying actions: [Action]) -> Fork {
      var fork = Fork(before)
      for action in actions { fork.schedule(RepeatedAction(action, of: before), at: now) }
      return fork
    }
    recovery.end()
    // Combine simultaneous actions into one cost entry if they are all setting changes, or if they
    // are the same fault scheduled on several hosts.
    let joinsLast =
      entries.last.map {
        $0.cost.at == now
          && (action.isSetting && $0.cost.actions[0].isSetting
            || !action.endsFault && earlier.last?.isSameFault(as: action) == true)
      } ?? false
    let repeated = RepeatedAction(action, of: before)
    let isFault = after.injected.nextFault > before.injected.nextFault
    for index in entries.indices.dropLast(joinsLast ? 1 : 0) {
      // The baseline of a fault must not get it by a repeat.
      if isFault, entries[index].cost.at == now || isRepeat && entries[index].end == nil,
        before.haveSameEffect(entries[index].cost.actions[0], action)
      {
        continue
      }
      entries[index].baseline?.schedule(repeated, at: now)
      // Simultaneous actions share their period.
      let isLater = !action.isOperation && !isRepeat && entries[index].cost.at < now
      guard isLater, entries[index].end == nil else { continue }
      entries[index].end = now
      if isFault || action.isSetting { entries[index].lossWindow.closeWithPeriod() }
    }
    if action.endsFault || action.isOperation || isRepeat {
      oppositeCAPFork?.schedule(repeated, at: now)
      if action.endsFault { recovery.begin() }
      return
    }
    // Each action starts a baseline, so they pile up when actions come quickly, as during a seek.
    let running = entries.count { $0.baseline != nil }
    let fits = before.hasRoom(forForks: max(Self.forksNeeded, running + 2))
    let opposite = choice(in: after).opposite(of: after.settings)?.actions ?? []
    let isNeeded =
      !opposite.isEmpty && !after.injected.activeFaults.isEmpty
      && comparedPartition(in: after) == nil
    oppositeCAPFork = fits && isNeeded ? fork(applying: earlier + [action] + opposite) : nil
    guard !joinsLast else { return entries[entries.count - 1].cost.actions.append(action) }
    var cost = ActionCost(actions: [action], at: now, isCompared: fits)
    if !action.isSetting {
      cost.sideEffects = after.settings.modes(unlike: before.settings)
      cost.spreadsReads =
        before.settings.replication.reads != .any && after.settings.replication.reads == .any
    }
    entries.append(
      Entry(
        cost: cost, baseline: fits ? fork(applying: earlier) : nil,
        isAdjustment: action.isSetting || !isFault && !after.injected.activeFaults.isEmpty,
        earlierLoss: before.loss, actualTally: Tally(from: now), baselineTally: Tally(from: now)))
    if entries.count > Self.maxEntries { entries.removeFirst() }
  }

  /// Records what clients have got so far in the main run. When the action's baseline reaches the
  /// same time, the two are compared.
  private static func requestComparison(_ entry: inout Entry, _ simulation: Simulation) {
    let faults = simulation.faults(begunBy: entry.cost)
    if !faults.contains(where: \.isActive), let ended = faults.compactMap(\.endedAt).max() {
      entry.end = min(entry.end ?? ended, ended)
    }
    let doomed = simulation.world.ledger.doomedWrites
    // After a heal, writes are overwritten for as long as the replicas take to converge.
    let isConverging =
      doomed > 0 && entry.end == simulation.pastActions.last?.at
      && simulation.faults.contains {
        !$0.isActive && $0.endedAt == entry.end && $0.recovered == nil
      }
      && entry.countsLosses(at: simulation.now)
    if isConverging { entry.lossWindow.keepOpen(at: simulation.now, after: entry.end!) }
    let sum = entry.actualTally.sum(until: entry.end, in: simulation)
    if entry.pending.count > 1,
      entry.countsLosses(at: entry.pending.last!.at) == entry.countsLosses(at: simulation.now)
    {
      entry.pending.removeLast()
    }
    let isFinal = entry.isClosed(entry.actualTally) && !isConverging
    entry.pending.append((simulation.now, sum, simulation.loss, doomed, isFinal))
  }

  /// Performs the once-a-second updates if the main run has entered a new second.
  private mutating func secondPassed(_ simulation: Simulation) {
    guard simulation.now.second > second else { return }
    second = simulation.now.second
    for index in entries.indices where entries[index].baseline != nil && !entries[index].isFinal {
      Self.requestComparison(&entries[index], simulation)
    }
    recovery.secondPassed(simulation)
    if simulation.injected.activeFaults.isEmpty { oppositeCAPFork = nil }
  }

  /// Restores the state from a checkpoint, except for the chart data in `past`. Call this when the
  /// main run is rewound.
  public mutating func rewind(to earlier: Counterfactuals) {
    let past = past
    self = earlier
    self.past = past
    recovery.end()
  }

  /// Returns a copy to store in a checkpoint. To save memory, the copy's baseline forks are reset
  /// to their starting states.
  public var rewound: Counterfactuals {
    var rewound = self
    for index in entries.indices { rewound.entries[index].baseline?.rewind() }
    rewound.oppositeCAPFork?.rewind()
    rewound.recovery.end()
    return rewound
  }

  // MARK: Running the forks

  /// Whether any fork has yet to catch up with the main run.
  public var isBehind: Bool { laggingEntry != nil || lags(oppositeCAPFork) }

  private var laggingEntry: Int? {
    entries.firstIndex { !$0.pending.isEmpty || lags($0.baseline) }
  }

  private func lags(_ fork: Fork?) -> Bool {
    fork.map { $0.simulation.now < .second(second) } ?? false
  }

  /// Advances one baseline (a fork without an action) by a small batch of events. Returns false if
  /// there was nothing to do.
  public mutating func advance(_ simulation: Simulation) -> Bool {
    if let index = laggingEntry {
      Self.advanceBaseline(&entries[index], until: .second(second))
      if isFinished(index, simulation) { entries[index].baseline = nil }
      return true
    }
    if lags(oppositeCAPFork) {
      _ = oppositeCAPFork!.run(until: .second(second))
      return true
    }
    return recovery.advance(simulation) || past.advance(simulation)
  }

  private static func advanceBaseline(_ entry: inout Entry, until second: Instant) {
    let time = min(entry.pending.first?.at ?? second, entry.baseline!.simulation.now.nextSecond)
    guard entry.baseline!.run(until: time), let actual = entry.pending.first else { return }
    let baseline = entry.baselineTally.sum(until: entry.end, in: entry.baseline!.simulation)
    let isFinal = actual.isFinal && entry.isClosed(entry.baselineTally)
    // Once neither run's figures can change, a baseline that lags need not catch up.
    guard time == actual.at || isFinal && !entry.countsLosses(at: actual.at) else { return }
    entry.pending.removeFirst()
    entry.cost.period = actual.sum.slices
    entry.cost.actual = actual.sum.outcomes
    entry.cost.baseline = baseline.outcomes
    entry.cost.latency = LatencyChange(baseline: baseline.latencies, actual: actual.sum.latencies)
    if entry.countsLosses(at: actual.at) {
      entry.cost.compareLosses(
        baseline: entry.baseline!.simulation.loss.since(entry.earlierLoss),
        actual: actual.loss.since(entry.earlierLoss),
        doomed: (entry.baseline!.simulation.world.ledger.doomedWrites, actual.doomed), until: time)
    }
    entry.isFinal = isFinal
    if entry.isFinal { entry.pending = [] }
  }

  /// Whether a baseline is no longer needed. The dashboard shows that of the latest fault next to the
  /// main run, until the fault and the last failed request have left the chart.
  private func isFinished(_ index: Int, _ simulation: Simulation) -> Bool {
    let entry = entries[index]
    guard entry.isFinal, index == latestFault else { return entry.isFinal }
    return index == entries.count - 1 && simulation.now - entry.end! >= ChartBackfill.span
      && simulation.metrics.outcomes.recent(ChartBackfill.span).unserved == 0
      && entry.baseline!.simulation.isEquivalent(simulation)
  }
}

extension Settings {
  /// The switches and modes that differ from `other`, each as `path=value`. Counts and the switch
  /// of a whole tier are left out, because they only repeat that machines were added or removed.
  fileprivate func modes(unlike other: Settings) -> [String] {
    guard self != other else { return [] }
    return SettingCatalog.all.compactMap { setting in
      let value = setting.text(in: self)
      let isMode = value.first?.isLetter == true && !setting.path.hasSuffix(".enabled")
      return isMode && value != setting.text(in: other) ? "\(setting.path)=\(value)" : nil
    }
  }
}

extension Simulation {
  /// Whether the cluster is small enough to run the forks that measure an action's cost.
  public var canFork: Bool { hasRoom(forForks: Counterfactuals.forksNeeded) }

  /// Whether two faults are the same, or are partitions of different shapes that cut the same links.
  public func haveSameEffect(_ one: Action, _ two: Action) -> Bool {
    guard case .partition(let first) = one, case .partition(let second) = two else {
      return one == two
    }
    let cuts = [first, second].map { shape in
      let links = (try? blockedLinks(of: shape)) ?? []
      let members = storageNodes.filter(world.isMember)
      return Set(links.map { [members.filter($0.from.contains), members.filter($0.to.contains)] })
    }
    return cuts[0] == cuts[1]
  }

  /// Whether another run has the same faults, node count and settings.
  fileprivate func isEquivalent(_ other: Simulation) -> Bool {
    var settings = other.settings
    settings.observe = self.settings.observe
    return activeFaultTimelines.map(\.action) == other.activeFaultTimelines.map(\.action)
      && settings == self.settings && world.ringMemberCount == other.world.ringMemberCount
  }
}

// These methods advance the main run. Use them instead of running the simulation directly, so that
// the forks learn of every action and every elapsed second.
extension Counterfactuals {
  /// Applies an action now, and starts a baseline for comparison. The baseline is a fork of the run
  /// without the action.
  public mutating func inject(
    _ action: Action, _ simulation: inout Simulation
  ) throws(ActionError) {
    let before = simulation
    try simulation.inject(action)
    recordAction(action, before: before, after: simulation)
  }

  /// Like `Simulation.run(until:maxEvents:)`, but pauses at each whole second and before each
  /// planned action. Pausing doesn't affect the run.
  public mutating func run(
    _ simulation: inout Simulation, until end: Instant, maxEvents: Int = .max
  ) -> Bool {
    let first = simulation.eventsProcessed
    while true {
      func remainingEvents() -> Int { maxEvents - (simulation.eventsProcessed - first) }
      let second = simulation.now.nextSecond
      if let due = nextPlannedTime(simulation), due <= min(second, end) {
        let justBefore = due - .nanoseconds(1)
        if justBefore > simulation.now,
          !simulation.run(until: justBefore, maxEvents: remainingEvents())
        {
          return false
        }
        let before = simulation
        let didReach = simulation.run(until: due, maxEvents: remainingEvents())
        recordPlannedActions(simulation, since: before)
        guard didReach else { return false }
      } else {
        guard simulation.run(until: min(second, end), maxEvents: remainingEvents()) else {
          return false
        }
      }
      secondPassed(simulation)
      if simulation.now >= end { return true }
    }
  }

  /// Runs the simulation through the next event that is shown to users, and returns a description
  /// of that event.
  public mutating func step(_ simulation: inout Simulation) -> StepView? {
    let before = simulation
    let description = simulation.stepAndDescribe()
    recordPlannedActions(simulation, since: before)
    secondPassed(simulation)
    return description
  }

  private mutating func nextPlannedTime(_ simulation: borrowing Simulation) -> Instant? {
    let done = simulation.injected.plannedDone
    if planned == nil { planned = simulation.world.configuration.actions.map(\.at).sorted() }
    return done < planned!.count ? planned![done] : nil
  }

  /// Starts a baseline (a fork without the action) for each scheduled action that the simulation
  /// has applied since `before`.
  private mutating func recordPlannedActions(_ simulation: Simulation, since before: Simulation) {
    guard simulation.plannedDone > before.plannedDone else { return }
    let known = before.pastActions.count { $0.at == simulation.now }
    let new = simulation.pastActions.filter { $0.at == simulation.now }.dropFirst(known).map(
      \.action)
    for (index, action) in new.enumerated() {
      recordAction(action, before: before, after: simulation, earlier: Array(new[..<index]))
    }
    // A planned kill is refused if its node is dead, which it may not be in a baseline.
    let due = simulation.configuration.actions.filter { $0.at == simulation.now }
    let refused = simulation.injected.refusedActions.dropFirst(before.injected.refusedActions.count)
    for planned in due where refused.contains(where: { $0.action == planned.action.text }) {
      for index in entries.indices {
        entries[index].baseline?.schedule(planned)
        // From now on both runs have the kill, so a longer period would hide what the early one cost.
        if entries[index].end == nil, entries[index].cost.actions.contains(planned.action) {
          entries[index].end = planned.at
        }
      }
    }
  }
}
