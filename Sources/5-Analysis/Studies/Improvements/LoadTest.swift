import ClusterSim
import Formatting
import ScenarioFiles

/// Runs a fork of the simulation at a fixed request rate, and reports whether the system can
/// sustain that rate.
struct LoadTest {
  struct Result {
    /// If a measured value is more than this many times its limit, the goal is clearly missed.
    /// Random variation can't cause such a large miss, even in a short test.
    fileprivate static let clearMiss = 3.5

    let rate: Double
    let window: LoadWindow
    let verdict: LoadGoal.Verdict
    /// The limit that made the system miss its goal at this load, or nil if the goal was met.
    let limit: CapacityLimit?
    /// The share of the offered load that the system kept up with.
    let carriedShare: Double
    /// Whether replicas fell further and further behind their primary.
    let isLagGrowing: Bool

    /// Evaluates the period from `start` to the simulation's current time.
    init(_ simulation: Simulation, since start: LoadReading, rate: Double, goal: LoadGoal) {
      let window = LoadWindow(from: start, to: LoadReading(simulation))
      self.init(simulation, window, backlogs: window, rate: rate, goal: goal)
    }

    /// - Parameter backlogs: The window in which backlogs must not grow, or nil to ignore them.
    fileprivate init(
      _ simulation: Simulation, _ window: LoadWindow, backlogs: LoadWindow?, rate: Double,
      goal: LoadGoal
    ) {
      (self.rate, self.window) = (rate, window)
      verdict = goal.verdict(on: window, backlogs: backlogs)
      limit = verdict.holds ? nil : CapacityLimit(verdict, window, simulation)
      carriedShare = goal.carriedShare(in: window, backlogs: backlogs)
      // Ignore growing lag if the load comes in bursts, because the replicas may catch up before
      // the next burst.
      isLagGrowing = goal.burst == nil && window.replicaLag.isGrowing
    }

    var holds: Bool { verdict.holds }
    /// Whether the test missed the goal by so much that chance can't explain it, even in a short
    /// test.
    var isClearMiss: Bool { verdict.strain > Self.clearMiss }
  }

  /// Returns how long to run at this rate before measuring, so that queues can reach a steady
  /// length.
  static func leadIn(at rate: Double) -> SimDuration {
    .seconds(min(10, max(1, 1200 / max(1, rate))))
  }

  /// Returns how long to measure at this rate. The aim is to see 6,000 requests, which is enough to
  /// estimate capacity to within about 3%.
  public static func length(at rate: Double) -> SimDuration {
    .seconds(min(60, max(1, 6000 / max(1, rate))))
  }

  /// The length of an evaluation window, in seconds. During a burst, the goal must hold in every
  /// such window. Lessons check their goals over windows of the same length.
  private static let burstWindow = 3
  private static let siblingInterval = SimDuration.seconds(5)

  private var fork: Fork
  private let rate: Double
  private let goal: LoadGoal

  /// Returns the result, and the system at the end of the test. If the goal has a burst, the test runs
  /// one burst and ignores `leadIn` and `length`.
  ///
  /// - Parameter length: How long to measure. If nil, the test ends as soon as its verdict is clear.
  static func run(
    _ system: Simulation, rate: Double, goal: LoadGoal, leadIn: SimDuration? = nil,
    length: SimDuration? = nil, _ work: Work
  ) throws -> (result: Result, end: Simulation) {
    var test = LoadTest(fork: Fork(system), rate: rate, goal: goal)
    test.fork.setRate(rate)
    let result =
      if let burst = goal.burst { try test.run(burst, work) } else {
        try test.run(from: system.now + (leadIn ?? Self.leadIn(at: rate)), for: length, work)
      }
    return (result, test.fork.simulation)
  }

  private mutating func run(from start: Instant, for length: SimDuration?, _ work: Work) throws
    -> Result
  {
    try work.run(&fork, until: start)
    let (first, full) = (LoadReading(fork.simulation), length ?? Self.length(at: rate))
    var result: Result { Result(fork.simulation, since: first, rate: rate, goal: goal) }
    var siblingCheck = start + Self.siblingInterval
    for end in length == nil ? [start + full / 3, start + full] : [start + full] {
      while siblingCheck < end {
        try work.run(&fork, until: siblingCheck)
        if hasPiledUpSiblings { return result }
        siblingCheck = siblingCheck + Self.siblingInterval
      }
      try work.run(&fork, until: end)
      let soFar = result
      if soFar.isClearMiss || soFar.verdict.strain < 0.6 && soFar.window.failedShare == 0 { break }
    }
    return result
  }

  /// Whether truncated version vectors have left a key with so many siblings that the test should
  /// end. Each request handles all of them, so ten times the length costs a hundred times as much.
  private var hasPiledUpSiblings: Bool {
    let siblings = fork.simulation.siblingMetrics
    return siblings.truncations > 0 && siblings.maxSiblings > 100
  }

  /// Ends when availability or latency clearly misses the goal, when the burst's backlog has cleared, or
  /// when the next burst is due.
  private mutating func run(_ burst: RecurringBurst, _ work: Work) throws -> Result {
    let start = fork.simulation.now
    for action in burst.beginning { try? fork.apply(action) }
    for action in burst.ending {
      fork.schedule(TimedAction(at: start + burst.length, action: action))
    }
    try work.run(&fork, until: start)
    var readings = [LoadReading(fork.simulation)]
    // The window in which clients got the worst service.
    var worst: LoadWindow?
    while true {
      try work.run(&fork, until: start + .seconds(Double(readings.count)))
      let (last, isDue) = (
        LoadReading(fork.simulation), readings.count >= Int(burst.period.seconds)
      )
      readings.append(last)
      guard readings.count > Self.burstWindow || isDue else { continue }
      let recent = LoadWindow(from: readings.suffix(Self.burstWindow + 1).first!, to: last)
      if worst.map({ goal.clientStrain(in: recent) > goal.clientStrain(in: $0) }) ?? true {
        worst = recent
      }
      let cycle = LoadWindow(from: readings[0], to: last)
      let isOver = last.at > start + burst.length
      let strain = goal.clientStrain(in: worst!)
      // If the clients' availability or latency misses the goal (`strain > 1`), report that as the
      // reason for failure and ignore the backlog.
      let result = Result(
        fork.simulation, worst!, backlogs: strain > 1 ? nil : cycle, rate: rate, goal: goal)
      let isClear = strain > 1 ? isOver || strain > Result.clearMiss : isOver && result.holds
      if isClear || isDue { return result }
    }
  }
}

extension Action {
  public static func rate(_ rate: Double) -> Action {
    .set(path: "workload.rate", value: "\(rate)")
  }
}

extension Fork {
  /// Sets the request rate. This also cancels any gradual ramp to another rate.
  mutating func setRate(_ rate: Double) {
    let value = NumberFormat.trimmed(min(rate, CapacitySearch.maxRate), 3)
    // This can't throw, because `workload.rate` accepts every value up to `maxRate`.
    try? apply(.set(path: "workload.rate", value: value))
  }
}

/// What keeps a system from carrying more load.
public enum CapacityLimit: Equatable, Sendable {
  case bottleneck(Bottleneck)
  case replicaLag, queueBacklog
  /// The system misses its goal although nothing is saturated. The string describes how the goal
  /// was missed.
  case goal(String)

  fileprivate init(_ verdict: LoadGoal.Verdict, _ window: LoadWindow, _ simulation: Simulation) {
    func busiest(above utilization: Double) -> Bottleneck? {
      window.busiest.flatMap { $0.utilization > utilization ? .tier($0.tier) : nil }
    }
    // If no machine is over 75% busy, fall back on the simulation's diagnosis. Utilization alone
    // can miss a bottleneck, such as a tier whose workers are all waiting for another tier.
    let bottleneck = busiest(above: 0.75) ?? simulation.bottleneck ?? busiest(above: 0.5)
    switch verdict.part {
    case .replicaLag: self = .replicaLag
    case .queueBacklog: self = .queueBacklog
    case .inFlight: self = bottleneck.map(Self.bottleneck) ?? .goal("requests pile up")
    case .clause(let clause, let measured):
      let value =
        clause.metric.unit == .share ? NumberFormat.percent(measured) : clause.format(measured)
      let locations = simulation.locationNames.indices
      let longestTrip =
        locations.flatMap { from in
          locations.filter { $0 != from }.map {
            2 * (simulation.links(from: from, to: $0).latency ?? 0) / 1e6
          }
        }.max() ?? 0
      // With idle machines, a latency of a few round trips between data centers is due to them.
      let isFar = clause.metric.unit == .milliseconds && measured <= 3 * longestTrip
      self =
        (bottleneck ?? (isFar ? .distance : nil)).map(Self.bottleneck)
        ?? .goal("\(clause.subject) is \(value)")
    }
  }

  var bottleneck: Bottleneck? {
    switch self {
    case .bottleneck(let bottleneck): bottleneck
    case .replicaLag: .tier(.database)
    case .queueBacklog: .tier(.queue)
    case .goal: nil
    }
  }

  /// The identifier that reports use for this limit, such as `replica-lag`.
  public var id: String {
    switch self {
    case .bottleneck(let bottleneck): bottleneck.id
    case .replicaLag: "replica-lag"
    case .queueBacklog: "queue-backlog"
    case .goal: "goal"
    }
  }
}
