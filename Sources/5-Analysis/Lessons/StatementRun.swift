import ClusterSim
import ScenarioFiles
import Studies

/// What one cluster measured. An experiment tests a system design claim by comparing several.
public struct StatementRun: Equatable, Sendable {
  public private(set) var value: Double?
  public private(set) var secondary: Double?
  /// The metric's value in each time slice, for a chart.
  public private(set) var series: [Double?] = []
  /// The client outcomes in each time slice.
  public private(set) var outcomes: [Outcomes] = []
  public private(set) var seconds = 0.0

  public init() {}

  /// Throws `ActionError` if the cluster cannot be built, or rejects an action.
  ///
  /// - Parameters:
  ///   - side: The index of the cluster, among those that `trial` compares.
  ///   - slices: The number of time slices that the measurement is divided into.
  public init(_ trial: Statement.Trial, side: Int, seed: UInt64, slices: Int = 1, _ work: Work)
    throws
  {
    var (cluster, actions) = (trial.sides[side].cluster, trial.sides[side].actions[...])
    cluster.seed = seed
    var fork = Fork(try Simulation(cluster), keepsPlan: true)
    try work.run(&fork, until: .zero + trial.warmUp)
    let (first, last) = (fork.simulation, Instant.zero + trial.warmUp + trial.length)
    repeat {
      let previous = fork.simulation
      let end = min(last, previous.now + trial.length / slices)
      while let action = actions.first, action.at + trial.warmUp < end {
        try work.run(&fork, until: action.at + trial.warmUp)
        try fork.apply(action.action)
        actions.removeFirst()
      }
      try work.run(&fork, until: end)
      series.append(trial.metric.value(in: fork.simulation, since: previous))
      outcomes.append(fork.simulation.metrics.outcomes.total - previous.metrics.outcomes.total)
    } while fork.simulation.now < last
    value = trial.metric.value(in: fork.simulation, since: first)
    secondary = trial.secondary?.metric.value(in: fork.simulation, since: first)
    seconds = trial.length.seconds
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
  public init?(_ statement: Statement, seeds: [UInt64] = LessonProof.seeds, _ work: Work = Work())
    throws
  {
    guard let trial = statement.trial else { return nil }
    unit = trial.metric.unit
    for seed in seeds {
      let first = try StatementRun(trial, side: 0, seed: seed, work).value
      let last = try StatementRun(trial, side: trial.sides.count - 1, seed: seed, work).value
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
