/// Counts the keys whose replicas differ, once a second, during and after a fault. It also projects
/// the count ahead until the replicas converge.
public struct Recovery {
  public private(set) var counts: [Int] = []
  /// A forecast, for each coming second, of how many keys will have replicas that disagree. It
  /// comes from a fork that runs ahead of the main run.
  public private(set) var ahead: [Int] = []
  /// The time at which all replicas converge. Nil if that time is not known yet, or if converging
  /// takes more than a minute.
  public private(set) var convergedAt: Instant?

  private var fork: Fork?
  private var secondsRun = 0
  private var isDue = false

  private static let maxLookahead = 60
  private static let maxCounts = 120

  init() { fork = nil }

  /// Discards the projection of when the replicas will converge, because the run has changed since
  /// the projection was made.
  mutating func end() {
    (fork, isDue, ahead, convergedAt) = (nil, false, [], nil)
  }

  mutating func begin() { isDue = true }

  mutating func secondPassed(_ simulation: Simulation) {
    let isOver = simulation.injected.activeFaults.isEmpty
    if isOver, simulation.lastEndedFault.map({ $0.recovered != nil }) ?? true {
      if simulation.lastEndedFault?.recovered.map({ simulation.now - $0 > .seconds(10) }) ?? true {
        counts = []
      }
      if counts.isEmpty { return }
    }
    if counts.count == Self.maxCounts { counts.removeFirst() }
    counts.append(simulation.differingKeys)
    if !ahead.isEmpty { ahead.removeFirst() }
    guard isDue, isOver, simulation.hasRoom(forForks: 2) else { return }
    isDue = false
    (fork, secondsRun) = (Fork(simulation), 0)
  }

  mutating func advance(_ simulation: Simulation) -> Bool {
    guard fork != nil else { return false }
    let next = Instant.second(fork!.start.now.second + secondsRun + 1)
    guard fork!.run(until: next) else { return true }
    secondsRun += 1
    if next.second > simulation.now.second { ahead.append(fork!.simulation.differingKeys) }
    convergedAt = fork!.simulation.lastEndedFault?.recovered
    if convergedAt != nil || ahead.count >= Self.maxLookahead { fork = nil }
    return true
  }
}

/// Simulated request outcomes for the period before the run began, so that the chart never starts
/// empty. The outcomes come from an identical cluster in which no actions are applied.
public struct ChartBackfill {
  /// How far the backfill extends before the start of the run.
  public static let span = SimDuration.seconds(30)
  /// The simulated request outcomes for the 30 seconds (`span`) before the run starts. Nil until
  /// they have been computed.
  public private(set) var outcomes: OutcomeRecord?
  /// The cache lookups of the same time.
  public private(set) var caches: CacheRecord?

  private var fork: Fork?
  private var isDone = false

  init() { fork = nil }

  mutating func advance(_ simulation: Simulation) -> Bool {
    guard !isDone else { return false }
    if fork == nil {
      // The backfill is only cosmetic and needs a second simulation, so skip it unless there is
      // plenty of memory.
      guard simulation.hasRoom(forForks: 10) else {
        isDone = true
        return false
      }
      fork = (try? Simulation(simulation.configuration)).map { Fork($0) }
      isDone = fork == nil
      return !isDone
    }
    guard fork!.run(until: .zero + Self.span) else { return true }
    (outcomes, caches) = (fork!.simulation.metrics.requests, fork!.simulation.metrics.caches)
    fork = nil
    isDone = true
    return true
  }
}
