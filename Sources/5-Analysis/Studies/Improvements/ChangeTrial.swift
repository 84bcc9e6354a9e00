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

  /// The longest that the trial waits for the system to settle after a change.
  static let maxWait = SimDuration.seconds(120)
  /// The time allowed for health checks and failovers to route around a dead machine.
  private static let failoverTime = SimDuration.seconds(5)

  private let change: Change?
  private let demand: Double
  private let goal: LoadGoal
  private let baseline: Outcome?
  private var fork: Fork
  /// The load readings since the change, one per second.
  private var readings: [LoadReading]
  private var startTime: SimDuration?
  /// A snapshot of the simulation, taken when the trial began to measure at the required request
  /// rate.
  private var measuredFrom: Simulation
  /// How long the system kept missing an objective after the change, while it worked off its
  /// backlog.
  private var catchUpTime = SimDuration.zero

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
  }

  mutating func outcome(_ work: Work) throws -> Outcome {
    let affectsJobs =
      change?.actions.contains { action in
        if case .add(let kind, _, _) = action { kind == .consumer } else { action.endsFault }
      } ?? true
    let jobs = try (affectsJobs ? JobTest.result(on: fork.simulation, work) : nil) ?? baseline?.jobs
    try waitForChange(work)
    let warm = now + warmUp
    repeat { try runSecond(work) } while !isWarm(after: warm)
    let (atDemand, end) = try measureAtDemand(work)
    var outcome = outcome(atDemand, of: end, jobs: jobs)

    let isCold = try !atDemand.holds && drain(work)
    var search = CapacitySearch(
      fork.simulation, goal: goal, first: atDemand, baseline: baseline?.capacity.rate,
      isCold: isCold)
    outcome.capacity = try search.find(expected: expectedCapacity(after: atDemand), work)
    guard atDemand.holds else { return outcome }
    // With little headroom, a longer test checks the result at the demand.
    if outcome.capacity.rate < demand * 1.08 {
      let (result, _) = try LoadTest.run(
        fork.simulation, rate: demand * (change == nil ? 1 : 1.02), goal: goal,
        length: LoadTest.length(at: demand) * 4, work)
      guard result.holds else {
        outcome.atDemand = result
        outcome.capacity = Capacity(rate: demand * 0.98, limit: result.limit)
        return outcome
      }
    }
    outcome.dependence = try dependence(work)
    return outcome
  }

  private var now: Instant { readings.last!.at }
  private var additions: [MachineKind] { change?.additions ?? [] }
  private var elapsed: SimDuration { now - readings[0].at }

  private mutating func runSecond(_ work: Work) throws {
    try work.run(&fork, until: now + .seconds(1))
    readings.append(LoadReading(fork.simulation))
  }

  // MARK: At the demand

  private mutating func waitForChange(_ work: Work) throws {
    while elapsed < Self.maxWait {
      try runSecond(work)
      if !fork.simulation.isChanging, startTime == nil { startTime = elapsed }
      if startTime != nil, fork.simulation.rampTarget == nil { return }
      // Give up early if the database is so overloaded that most requests fail. Such a database may
      // never finish copying its data to the new nodes.
      if elapsed >= Self.maxWait / 4, !additions.isEmpty, lastSecond.hasCollapsed { return }
    }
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

  private mutating func measureAtDemand(_ work: Work) throws
    -> (result: LoadTest.Result, end: Simulation)
  {
    var lastStrain = Double.infinity
    while true {
      measuredFrom = fork.simulation
      guard goal.burst == nil else {
        return try LoadTest.run(fork.simulation, rate: demand, goal: goal, work)
      }
      let end = now + LoadTest.length(at: demand)
      repeat { try runSecond(work) } while now < end && !isClearlyOverloaded
      let result = LoadTest.Result(
        fork.simulation, since: LoadReading(measuredFrom), rate: demand, goal: goal)
      // If the system is still recovering from overload, repeat the measurement rather than report a
      // missed goal.
      let isRecovering =
        goal.verdict(on: lastSecond, backlogs: lastSecond).holds
        && result.verdict.strain < lastStrain * 0.7
      lastStrain = result.verdict.strain
      if !result.holds, isRecovering { continue }
      // If an objective is missed while the backlog is still shrinking, measure again later. The
      // objective may hold once the backlog is gone.
      let earlier = max(LoadReading(measuredFrom).backlog, readings.suffix(8).first!.backlog)
      let isShrinking = earlier > readings.last!.backlog + 20 && elapsed < Self.maxWait
      guard result.holds, isShrinking, !missedObjectives(in: fork.simulation).isEmpty else {
        return (result, fork.simulation)
      }
      catchUpTime = elapsed
    }
  }

  /// Whether the system misses its goal by so much that the measurement can stop halfway.
  private var isClearlyOverloaded: Bool {
    guard now - measuredFrom.now >= LoadTest.length(at: demand) / 2, change != nil else {
      return false
    }
    return lastSecond.failedShare > 0.1
  }

  private func missedObjectives(in simulation: Simulation) -> [Condition] {
    goal.otherObjectives.filter { !$0.status(in: simulation, since: measuredFrom).holdsNow }
  }

  /// All that is known after the test at the demand, which ended with `simulation`.
  private func outcome(_ result: LoadTest.Result, of simulation: Simulation, jobs: JobTest.Result?)
    -> Outcome
  {
    let leaders = fork.start.leaders
    let newLeaders = simulation.leaderships.dropFirst(fork.start.leaderships.count)
    return Outcome(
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
  }

  /// The number of acknowledged writes that were destroyed since the change. Those overwritten by a
  /// conflict or a late retry are left out, because that also happens without the change.
  private var lostWrites: Int {
    fork.simulation.lostWrites.destroyed - fork.start.lostWrites.destroyed
  }

  private var lastSecond: LoadWindow { second(readings.count - 2) }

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

  /// Stops the traffic, so that an overloaded system can work off its backlog. Returns whether its cached
  /// objects have expired meanwhile.
  private mutating func drain(_ work: Work) throws -> Bool {
    fork.setRate(0)
    let since = now
    var isBusy = true
    while isBusy, now - since < Self.maxWait {
      let backlog = readings.last!.backlog
      try runSecond(work)
      let remaining = readings.last!.backlog
      isBusy =
        lastSecond.clients.operations > 0 || (remaining > 20 && remaining < backlog)
        || readings.last!.isLoadingSnapshot || fork.simulation.isChanging
    }
    let cache = fork.simulation.settings.cache
    return cache.enabled && now - since > cache.ttl / 2
  }

  /// An estimate of the capacity after the change, scaled from the baseline's capacity. It errs
  /// slightly on the low side.
  private func expectedCapacity(after: LoadTest.Result) -> Double? {
    guard let baseline, baseline.capacity.rate > 0, baseline.atDemand.holds == after.holds
    else { return nil }
    let before = baseline.atDemand
    let gain =
      if baseline.atDemand.holds {
        before.window.peakUtilization / max(0.001, after.window.peakUtilization)
      } else {
        before.window.hasCollapsed || after.window.hasCollapsed
          ? 1 : after.carriedShare / max(0.01, before.carriedShare)
      }
    return 0.98 * baseline.capacity.rate * gain
  }

  /// Kills the machine with which the change began a new tier, to see how much the system now
  /// depends on it. One more machine in an existing tier only spreads the risk.
  private func dependence(_ work: Work) throws -> (host: String, failedShare: Double)? {
    let earlier = Set(fork.start.machines.map(\.tier))
    let tier = additions.compactMap(\.tier).first { !earlier.contains($0) }
    let added = fork.simulation.machines.last { $0.tier == tier }
    guard let added, let killed = try? Fork(fork.simulation, applying: [.kill(host: added.name)])
    else { return nil }
    let (result, _) = try LoadTest.run(
      killed.simulation, rate: demand, goal: goal, leadIn: Self.failoverTime,
      length: LoadTest.length(at: demand) / 3, work)
    return (added.name, result.window.failedShare)
  }
}
