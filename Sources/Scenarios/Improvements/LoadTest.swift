import ClusterSim
import Formatting

/// Runs a fork of the simulation at a fixed request rate, and reports whether the system can
/// sustain that rate.
struct LoadTest {
  struct Result {
    let rate: Double
    let window: LoadWindow
    let verdict: LoadGoal.Verdict
    /// What keeps the system from carrying the load; nil if the goal holds.
    let limit: CapacityLimit?

    /// Evaluates the period from `start` to the simulation's current time.
    init(_ simulation: Simulation, since start: LoadReading, rate: Double, goal: LoadGoal) {
      self.rate = rate
      window = LoadWindow(from: start, to: LoadReading(simulation))
      verdict = goal.verdict(on: window)
      limit = verdict.holds ? nil : CapacityLimit(verdict, window, simulation)
    }

    var holds: Bool { verdict.holds }
    /// Whether the test missed the goal by so much that chance can't explain it, even in a short
    /// test.
    var isClearMiss: Bool { verdict.strain > 3.5 }
  }

  /// The time allowed for queues to reach a steady length before a measurement begins.
  static func leadIn(at rate: Double) -> SimDuration {
    .seconds(min(10, max(1, 1200 / max(1, rate))))
  }

  /// Returns how long to measure at this rate. The aim is 6,000 requests, which measures capacity
  /// to within about 3%.
  static func length(at rate: Double) -> SimDuration {
    .seconds(min(60, max(1, 6000 / max(1, rate))))
  }

  private(set) var fork: Fork
  private let rate: Double
  private let goal: LoadGoal
  private let start: Instant
  /// The times at which the test is evaluated. The test ends early if the verdict is clear.
  private var checks: ArraySlice<Instant>
  private var first: LoadReading?

  /// - Parameter length: How long to measure. If nil, the test ends as soon as its verdict is clear.
  init(
    _ simulation: Simulation, rate: Double, goal: LoadGoal, leadIn: SimDuration? = nil,
    length: SimDuration? = nil
  ) {
    (self.rate, self.goal) = (rate, goal)
    fork = Fork(simulation)
    fork.setRate(rate)
    let start = simulation.now + (leadIn ?? Self.leadIn(at: rate))
    self.start = start
    let full = Self.length(at: rate)
    checks = length.map { [start + $0] } ?? [start + full / 3, start + full]
  }

  /// Simulates about `events` more events. Returns the result once it is known.
  mutating func advance(events: Int) -> Result? {
    guard let first else {
      if fork.run(until: start, events: events) { first = LoadReading(fork.simulation) }
      return nil
    }
    guard fork.run(until: checks.first!, events: events) else { return nil }
    checks.removeFirst()
    let result = Result(fork.simulation, since: first, rate: rate, goal: goal)
    let isClear =
      result.isClearMiss || (result.verdict.strain < 0.6 && result.window.failedShare == 0)
    return checks.isEmpty || isClear ? result : nil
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
    // Even if no machine is saturated, workers that are waiting for another tier can be the
    // bottleneck.
    let bottleneck = busiest(above: 0.75) ?? simulation.bottleneck ?? busiest(above: 0.5)
    switch verdict.part {
    case .replicaLag: self = .replicaLag
    case .queueBacklog: self = .queueBacklog
    case .inFlight: self = bottleneck.map(Self.bottleneck) ?? .goal("requests pile up")
    case .clause(let clause, let measured):
      let value =
        clause.metric.unit == .share ? NumberFormat.percent(measured) : clause.format(measured)
      self = bottleneck.map(Self.bottleneck) ?? .goal("\(clause.metric.text) is \(value)")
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
