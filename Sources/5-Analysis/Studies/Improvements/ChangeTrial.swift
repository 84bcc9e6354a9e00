import ClusterSim
import ScenarioFiles

/// Tries one change in a fork. The fork runs at the request rate that the system must sustain (the
/// demand). Once the change has taken effect, the trial measures the clients' results and finds the
/// system's new capacity.
struct ChangeTrial {
  /// Everything that the trial measured.
  struct Outcome {
    /// The result of the load test at the required request rate, after the change has taken effect.
    var atDemand: LoadTest.Result
    var capacity = Capacity(rate: 0)
    let monthlyPrice: Int
    /// How long the new machines took to start or to receive their data, or nil if they never
    /// became ready.
    let startTime: SimDuration?
    /// Whether the change was still under way when the trial stopped waiting for it.
    let isUnfinished: Bool
    /// How long it took until clients were served within the goal; nil if they never were.
    let timeToGoal: SimDuration?
    /// For each second while the change was being made, how many requests finished and how many
    /// failed.
    let transition: [(finished: Int, failed: Int)]
    let lostWrites: Int
    /// How long the oldest write in the queue has waited; nil unless writes go through a queue.
    let writeLag: SimDuration?
    /// The objectives that were missed, excluding availability and latency objectives. Those are
    /// covered by `capacity`, which is the highest request rate that meets them.
    let missedObjectives: [Condition]
    /// The settings in effect after the change.
    let settings: Settings
    let promises: Promises
    /// Whether a group's leader changed during the trial.
    let hasFailedOver: Bool
    /// How the consumers cope with background jobs, if there are any.
    let jobs: JobTest.Result?
    /// What happens if the first machine of a new tier is killed. `host` is that machine, and
    /// `failedShare` is the share of requests that then keep failing.
    var dependence: (host: String, failedShare: Double)?

    /// Whether the system has enough capacity for the demand, but can't recover from overload while
    /// the traffic continues (a metastable failure).
    var staysOverloaded: Bool { !atDemand.holds && capacity.rate >= atDemand.rate }

    var keepsUpWithJobs: Bool { jobs?.keepsUp ?? true }
    /// Whether the clients are served, and only the background jobs fall behind.
    var isLimitedByJobs: Bool { atDemand.holds && !keepsUpWithJobs }
  }

  private enum Stage {
    case testingJobs(JobTest)
    case changing
    case warmingUp(until: Instant)
    case measuring(until: Instant)
    /// A load test of one traffic burst is running. This stage replaces `measuring` if the load
    /// comes in bursts.
    case measuringBurst(LoadTest)
    /// Traffic is stopped so that an overloaded system can work off its backlog.
    case draining(since: Instant, backlog: Int)
    case searching(CapacitySearch)
    /// A longer load test is running at the required request rate. It double-checks the result when
    /// the system has little headroom.
    case confirming(LoadTest)
    case killing(host: String, LoadTest)
    case finished
  }

  /// The longest that the trial waits for the system to settle after a change.
  static let maxWait = SimDuration.seconds(120)
  /// The time allowed for health checks and failovers to route around a dead machine.
  private static let failoverTime = SimDuration.seconds(5)

  let change: Change?
  private let demand: Double
  private let goal: LoadGoal
  private let baseline: Outcome?
  private var fork: Fork
  @Indirect private var stage = Stage.changing
  /// The load readings since the change, one per second.
  private var readings: [LoadReading]
  private var startTime: SimDuration?
  /// A snapshot of the simulation, taken when the trial began to measure at the required request
  /// rate.
  private var measuredFrom: Simulation
  /// How long the system kept missing an objective after the change, while it worked off its
  /// backlog.
  private var catchUpTime = SimDuration.zero
  private var lastStrain = Double.infinity
  private var jobs: JobTest.Result?
  @Indirect private var outcome: Outcome?

  /// - Parameters:
  ///   - change: The change, or nil to measure the system as it is.
  ///   - baseline: The outcome without a change, which shortens the search for the capacity.
  init(
    _ simulation: Simulation, _ change: Change?, demand: Double, goal: LoadGoal, baseline: Outcome?
  ) throws(ActionError) {
    (self.change, self.demand, self.goal, self.baseline) = (change, demand, goal, baseline)
    fork = try Fork(
      simulation, applying: change?.actions ?? [], isObserved: !goal.otherObjectives.isEmpty)
    readings = [LoadReading(simulation)]
    measuredFrom = simulation
    jobs = baseline?.jobs
    let affectsJobs =
      change?.actions.contains { action in
        if case .add(let kind, _, _) = action { kind == .consumer } else { action.endsFault }
      } ?? true
    if affectsJobs, let test = JobTest(fork.simulation) { stage = .testingJobs(test) }
  }

  /// Simulates about `events` more events. Returns the outcome once everything is measured.
  mutating func advance(events: Int) -> Outcome? {
    // Move the stage into a local variable, so that its fork stays uniquely referenced. Otherwise
    // running the fork would trigger a copy-on-write.
    var current = Stage.finished
    swap(&current, &stage)
    switch consume current {
    case .testingJobs(var test):
      jobs = test.advance(events: events)
      stage = jobs == nil ? .testingJobs(test) : .changing
    case .changing: stage = runSecond(events) ? afterSecondOfChange() : .changing
    case .warmingUp(let end):
      stage = runSecond(events) && isWarm(after: end) ? beginMeasuring() : .warmingUp(until: end)
    case .measuring(let end):
      stage =
        runSecond(events) && (now >= end || isClearlyOverloaded)
        ? endMeasuring() : .measuring(until: end)
    case .measuringBurst(var test):
      stage =
        test.advance(events: events).map { record($0, of: test.fork.simulation) }
        ?? .measuringBurst(test)
    case .draining(let since, let backlog):
      stage =
        runSecond(events)
        ? afterSecondOfDraining(since, backlog) : .draining(since: since, backlog: backlog)
    case .searching(var search):
      stage = search.advance(events: events).map { found($0) } ?? .searching(search)
    case .confirming(var test):
      stage = test.advance(events: events).map { confirmed($0) } ?? .confirming(test)
    case .killing(let host, var test):
      guard let result = test.advance(events: events) else {
        stage = .killing(host: host, test)
        break
      }
      outcome!.dependence = (host, result.window.failedShare)
    case .finished: return outcome
    }
    return nil
  }

  private var now: Instant { readings.last!.at }
  private var additions: [MachineKind] { change?.additions ?? [] }
  private var elapsed: SimDuration { now - readings[0].at }

  /// Advances the fork toward the end of the trial's current simulated second, processing at most
  /// `events` events. Returns true once that second is complete.
  private mutating func runSecond(_ events: Int) -> Bool {
    guard fork.run(until: now + .seconds(1), events: events) else { return false }
    readings.append(LoadReading(fork.simulation))
    return true
  }

  // MARK: At the demand

  private mutating func afterSecondOfChange() -> Stage {
    if !fork.simulation.isChanging, startTime == nil { startTime = elapsed }
    let isSteady = startTime != nil && fork.simulation.rampTarget == nil
    // Give up early if the database is so overloaded that most requests fail. Such a database may
    // never finish copying its data to the new nodes.
    let isStuck =
      elapsed >= Self.maxWait / 4 && !additions.isEmpty && second(readings.count - 2).hasCollapsed
    return isSteady || isStuck || elapsed >= Self.maxWait
      ? .warmingUp(until: now + warmUp) : .changing
  }

  /// The time needed for new caches to warm up and for users to discover a new data center.
  private var warmUp: SimDuration {
    let settings = fork.simulation.settings
    let fillTime = SimDuration.seconds(
      min(20, Double(max(8000, 4 * settings.cache.capacity)) / max(1, demand)))
    let leadIn = LoadTest.leadIn(at: demand)
    func time(after action: Action) -> SimDuration {
      switch action {
      case .add(.cache, _, _), .add(.edge, _, _), .set("cache.ttl", _): return fillTime
      case .add(.dataCenter, _, _):
        guard case .span(let ttl)? = SettingCatalog.find("path.dns.ttl")?.get(settings) else {
          return fillTime
        }
        return min(ttl, Self.maxWait) + fillTime
      default: return action.endsFault ? leadIn + Self.failoverTime * 2 : .zero
      }
    }
    return (change?.actions ?? []).map(time).reduce(max(leadIn, Instant.zero + fillTime - now), max)
  }

  /// Whether the warm-up is over. It normally ends at `end`, but is extended if a resized database
  /// node is still loading a snapshot after its restart.
  private func isWarm(after end: Instant) -> Bool {
    guard change?.resizes == true, readings.last!.isLoadingSnapshot,
      baseline?.capacity.limit == .bottleneck(.tier(.database)) || baseline?.atDemand.holds == true
    else { return now >= end }
    return now >= end + Self.maxWait / 3
  }

  private mutating func beginMeasuring() -> Stage {
    measuredFrom = fork.simulation
    guard goal.burst == nil else {
      return .measuringBurst(LoadTest(fork.simulation, rate: demand, goal: goal))
    }
    return .measuring(until: now + LoadTest.length(at: demand))
  }

  /// Whether the system misses its goal by so much that the measurement can stop halfway.
  private var isClearlyOverloaded: Bool {
    guard now - measuredFrom.now >= LoadTest.length(at: demand) / 2, change != nil else {
      return false
    }
    return second(readings.count - 2).failedShare > 0.1
  }

  private mutating func endMeasuring() -> Stage {
    let simulation = fork.simulation
    let result = LoadTest.Result(
      simulation, since: LoadReading(measuredFrom), rate: demand, goal: goal)
    // If the system is still recovering from overload, repeat the measurement rather than report a
    // missed goal.
    let lastSecond = LoadWindow(from: readings[readings.count - 2], to: readings.last!)
    let isRecovering =
      goal.verdict(on: lastSecond, backlogs: lastSecond).holds
      && result.verdict.strain < lastStrain * 0.7
    lastStrain = result.verdict.strain
    if !result.holds, isRecovering { return beginMeasuring() }
    // If an objective is missed while the backlog is still shrinking, measure again later. The
    // objective may hold once the backlog is gone.
    let earlier = max(LoadReading(measuredFrom).backlog, readings.suffix(8).first!.backlog)
    let isShrinking = earlier > readings.last!.backlog + 20 && elapsed < Self.maxWait
    if result.holds, isShrinking, !missedObjectives(in: simulation).isEmpty {
      catchUpTime = elapsed
      return beginMeasuring()
    }
    return record(result, of: simulation)
  }

  private func missedObjectives(in simulation: Simulation) -> [Condition] {
    goal.otherObjectives.filter { !$0.status(in: simulation, since: measuredFrom).holdsNow }
  }

  /// Stores the result of the load test at the required request rate, and proceeds to measuring the
  /// capacity.
  private mutating func record(_ result: LoadTest.Result, of simulation: Simulation) -> Stage {
    let leaders = fork.start.leaders
    let newLeaders = simulation.leaderships.dropFirst(fork.start.leaderships.count)
    outcome = Outcome(
      atDemand: result, monthlyPrice: simulation.monthlyPrice, startTime: startTime,
      isUnfinished: change != nil && startTime == nil && elapsed >= Self.maxWait,
      timeToGoal: result.holds ? max(timeToGoal, catchUpTime) : nil,
      transition: (0..<Int((startTime ?? elapsed).seconds) + 1).map {
        let clients = second(min($0, readings.count - 2)).clients
        return (clients.operations, clients.operations - clients.ok)
      },
      lostWrites: lostWrites, writeLag: simulation.writeBacklog?.lag,
      missedObjectives: missedObjectives(in: simulation), settings: simulation.settings,
      promises: simulation.promises,
      hasFailedOver: newLeaders.contains { !leaders.contains($0.host) }, jobs: jobs)
    if result.holds { return beginSearch() }
    fork.setRate(0)
    return .draining(since: now, backlog: readings.last!.backlog)
  }

  /// The number of acknowledged writes that were destroyed since the change. Those overwritten by a
  /// conflict or a late retry are left out, because that also happens without the change.
  private var lostWrites: Int {
    fork.simulation.lostWrites.destroyed - fork.start.lostWrites.destroyed
  }

  private func second(_ index: Int) -> LoadWindow {
    LoadWindow(from: readings[index], to: readings[index + 1])
  }

  /// How long the system took to meet the goal. This is the first second such that the goal holds
  /// both in that second and on average over the rest of the trial.
  private var timeToGoal: SimDuration {
    // If the load is bursty, or the only problem is a growing backlog, requests can meet the goal
    // even without the change. Their outcomes then don't show when the change took effect, so use
    // the machines' startup time instead.
    if goal.burst != nil || baseline.map({ goal.satisfiesClients(in: $0.atDemand.window) }) == true
    {
      return startTime ?? elapsed
    }
    let measured = readings.firstIndex { $0.at == measuredFrom.now }!
    let first = (0..<measured).first {
      goal.satisfiesClients(in: second($0))
        && goal.satisfiesClients(in: LoadWindow(from: readings[$0], to: readings.last!))
    }
    return .seconds(Double(first ?? measured))
  }

  // MARK: At other rates

  private mutating func afterSecondOfDraining(_ since: Instant, _ backlog: Int) -> Stage {
    let (remaining, waited) = (readings.last!.backlog, now - since)
    let isBusy =
      second(readings.count - 2).clients.operations > 0 || (remaining > 20 && remaining < backlog)
      || readings.last!.isLoadingSnapshot || fork.simulation.isChanging
    if isBusy, waited < Self.maxWait { return .draining(since: since, backlog: remaining) }
    let cache = fork.simulation.settings.cache
    return beginSearch(isCold: cache.enabled && waited > cache.ttl / 2)
  }

  private func beginSearch(isCold: Bool = false) -> Stage {
    .searching(
      CapacitySearch(
        fork.simulation, goal: goal, first: outcome!.atDemand, expected: expectedCapacity,
        baseline: baseline?.capacity.rate, isCold: isCold))
  }

  /// An estimate of the capacity after the change, scaled from the baseline's capacity. It errs
  /// slightly on the low side.
  private var expectedCapacity: Double? {
    guard let baseline, baseline.capacity.rate > 0,
      baseline.atDemand.holds == outcome!.atDemand.holds
    else { return nil }
    let (before, after) = (baseline.atDemand, outcome!.atDemand)
    let gain =
      if baseline.atDemand.holds {
        before.window.peakUtilization / max(0.001, after.window.peakUtilization)
      } else {
        before.window.hasCollapsed || after.window.hasCollapsed
          ? 1 : after.carriedShare / max(0.01, before.carriedShare)
      }
    return 0.98 * baseline.capacity.rate * gain
  }

  private mutating func found(_ capacity: Capacity) -> Stage {
    outcome!.capacity = capacity
    guard outcome!.atDemand.holds else { return .finished }
    guard capacity.rate < demand * 1.08 else { return beginKilling() }
    return .confirming(
      LoadTest(
        fork.simulation, rate: demand * (change == nil ? 1 : 1.02), goal: goal,
        length: LoadTest.length(at: demand) * 4))
  }

  private mutating func confirmed(_ result: LoadTest.Result) -> Stage {
    if result.holds { return beginKilling() }
    outcome!.atDemand = result
    outcome!.capacity = Capacity(rate: demand * 0.98, limit: result.limit)
    return .finished
  }

  /// Kills the machine with which the change began a new tier, to see how much the system now
  /// depends on it. One more machine in an existing tier only spreads the risk.
  private func beginKilling() -> Stage {
    let earlier = Set(fork.start.machines.map(\.tier))
    let tier = additions.compactMap(\.tier).first { !earlier.contains($0) }
    let added = fork.simulation.machines.last { $0.tier == tier }
    guard let added, let killed = try? Fork(fork.simulation, applying: [.kill(host: added.name)])
    else { return .finished }
    return .killing(
      host: added.name,
      LoadTest(
        killed.simulation, rate: demand, goal: goal, leadIn: Self.failoverTime,
        length: LoadTest.length(at: demand) / 3))
  }
}
