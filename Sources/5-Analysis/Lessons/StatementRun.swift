import ClusterSim
import ScenarioFiles

/// Simulates and measures one cluster, a little at a time. An experiment tests a system design
/// claim by comparing several such clusters.
public struct StatementRun {
  public struct Result: Equatable, Sendable {
    public fileprivate(set) var value: Double?
    public fileprivate(set) var secondary: Double?
    /// The metric's value in each time slice, for a chart.
    public fileprivate(set) var series: [Double?] = []
    /// The client outcomes in each time slice.
    public fileprivate(set) var outcomes: [Outcomes] = []
    public fileprivate(set) var seconds = 0.0

    public init() {}
  }

  private let trial: Statement.Trial
  private var actions: ArraySlice<TimedAction>
  private let slices: Int64
  private var fork: Fork
  /// Snapshots of the simulation from the start of the measurement and from the start of the
  /// current time slice. Nil during the warm-up.
  private var start: (measurement: Simulation, slice: Simulation)?
  public private(set) var result = Result()

  /// Throws `ActionError` if the cluster cannot be built.
  ///
  /// - Parameter slices: the number of time slices that the measurement is divided into.
  public init(
    _ trial: Statement.Trial, side: Int, seed: UInt64, slices: Int = 1
  ) throws(ActionError) {
    var cluster = trial.sides[side].cluster
    cluster.seed = seed
    fork = Fork(try Simulation(cluster), keepsPlan: true)
    self.trial = trial
    self.slices = Int64(slices)
    actions = trial.sides[side].actions[...]
  }

  /// Continues the experiment for about `events` simulation events. Returns false once the whole
  /// measurement is complete.
  public mutating func advance(events: Int = Fork.slice) throws(ActionError) -> Bool {
    let measured = Instant.zero + trial.warmUp
    guard let (first, previous) = start else {
      if fork.run(until: measured, events: events) { start = (fork.simulation, fork.simulation) }
      return true
    }
    let slice = SimDuration(nanoseconds: trial.length.nanoseconds / slices)
    let end = min(measured + trial.length, previous.now + slice)
    while let action = actions.first, action.at + trial.warmUp < end {
      guard fork.run(until: action.at + trial.warmUp, events: events) else { return true }
      try fork.apply(action.action)
      actions.removeFirst()
    }
    guard fork.run(until: end, events: events) else { return true }
    let simulation = fork.simulation
    result.series.append(trial.metric.value(in: simulation, since: previous))
    result.outcomes.append(simulation.metrics.outcomes.total - previous.metrics.outcomes.total)
    start = (first, simulation)
    guard end >= measured + trial.length else { return true }
    result.value = trial.metric.value(in: simulation, since: first)
    result.secondary = trial.secondary?.metric.value(in: simulation, since: first)
    result.seconds = trial.length.seconds
    return false
  }

  /// Simulates one of the clusters that `trial` compares, and returns the measurement. `side` is
  /// the index of that cluster.
  public static func result(
    _ trial: Statement.Trial, side: Int, seed: UInt64
  ) throws(ActionError) -> Result {
    var run = try StatementRun(trial, side: side, seed: seed)
    while try run.advance(events: .max) {}
    return run.result
  }
}

extension Statement.Trial {
  /// Whether two measured values support the claim. Some claims require one value to be clearly
  /// larger, and others require the two to be about equal.
  public func holds(_ first: Double?, _ last: Double?) -> Bool {
    guard let first, let last else { return false }
    let magnitude = max(abs(first), abs(last))
    switch larger {
    case nil: return abs(first - last) <= magnitude * Self.minRelativeDifference
    case 0: return first - last > magnitude * Self.minRelativeDifference
    default: return last - first > magnitude * Self.minRelativeDifference
    }
  }

  /// Two values count as different only if they differ by at least this fraction of the larger one.
  static let minRelativeDifference = 0.1
}

/// Tests a claim about system design (a `Statement`) by running its experiment with several seeds.
public struct StatementProof: Sendable {
  /// For each seed, the values measured on the first and last of the clusters being compared. A
  /// value is nil if there was nothing to measure.
  public private(set) var values: [(first: Double?, last: Double?)] = []
  public private(set) var holds = true
  private let unit: MetricUnit

  /// Runs the claim's experiment once for each seed. Returns nil if the claim has no experiment.
  /// Throws `ActionError` if a cluster cannot be built.
  public init?(_ statement: Statement, seeds: [UInt64] = LessonProof.seeds) throws(ActionError) {
    guard let trial = statement.trial else { return nil }
    unit = trial.metric.unit
    for seed in seeds {
      let first = try StatementRun.result(trial, side: 0, seed: seed).value
      let last = try StatementRun.result(trial, side: trial.sides.count - 1, seed: seed).value
      values.append((first, last))
      holds = holds && trial.holds(first, last)
    }
  }

  /// The median and range for each of the two compared clusters, as in `17ms [16ms .. 18ms] and
  /// 1.1ms [1.0ms .. 1.2ms]`.
  public var text: String {
    [values.map(\.first), values.map(\.last)].map { values in
      values.contains(nil) ? "nothing measured" : unit.medianAndRange(of: values.map { $0! })
    }.joined(separator: " and ")
  }
}
