import ClusterSim
import Studies

/// What is done to a fork once a dial's value has settled in it, and the figures that are then read.
public struct Experiment: Sendable {
  /// One draw of an experiment: its fork at the start, and as far as it has run.
  struct Run {
    let start: Simulation
    let end: Simulation
    /// The settings with the dial's value.
    let settings: Settings
    /// The number of the draw, counted from 0.
    var draw = 0
    /// What the caches give in the long run. Only a `longRun` experiment has it.
    var longRun: CacheForecast.Figures?
    /// What `x` measures for the faults. Only a `risk` experiment has it.
    var cost: Risk.Cost?

    var seconds: Double { (end.now - start.now).seconds }

    /// The metrics of the requests that began during the experiment.
    var clients: ClientMetrics {
      .sum(end.metrics.phases.filter { $0.from >= start.now }.flatMap(\.locations))
    }

    /// The acknowledged writes that were lost during the experiment.
    var lostWrites: Int { end.outcome(since: start).lostWrites }
  }

  /// How often an experiment is repeated, because its result depends on the moment or the victim.
  struct Draws: Sendable {
    let count: @Sendable (Settings) -> Int
    /// The period of whatever makes the moment matter, such as a heartbeat. The draws begin at
    /// different points of it.
    var period: @Sendable (Settings) -> SimDuration = { _ in .milliseconds(500) }

    static func times(_ count: Int) -> Draws { Draws { _ in count } }

    /// Draws that each meet other requests, if an experiment's result is decided within `span`.
    static func times(_ count: Int, eachOver span: SimDuration) -> Draws {
      Draws(count: { _ in count }, period: { _ in span * 2 })
    }
  }

  typealias Fault = (after: SimDuration, action: Action)

  /// How long the fork runs at most. Nil if the figures are computed without a fork.
  private(set) var duration: (@Sendable (Settings) -> SimDuration)?
  let draws: Draws
  /// The actions to take, in order of time, given the cluster at the start and the draw's number.
  let faults: @Sendable (Simulation, _ draw: Int) -> [Fault]
  /// Whether the figures are known already. This is asked every `checkInterval`.
  let isOver: (@Sendable (Run) -> Bool)?
  let rows: [Dial.Row]
  public private(set) var isLongRun = false
  private(set) var isRisk = false

  static let checkInterval = SimDuration.milliseconds(250)

  /// Whether one measurement serves all cells in a column of the grid.
  var isPerColumn: Bool { rows.allSatisfy { $0.place == .belowColumn } }

  init(
    for duration: @escaping @Sendable (Settings) -> SimDuration = Experiment.steadyTime,
    draws: Draws = .times(1),
    faults: @escaping @Sendable (Simulation, Int) -> [Fault] = { _, _ in [] },
    until isOver: (@Sendable (Run) -> Bool)? = nil, rows: [Dial.Row]
  ) {
    (self.duration, self.draws, self.faults) = (duration, draws, faults)
    (self.isOver, self.rows) = (isOver, rows)
  }

  /// A figure that follows from `Run.settings` and the present cluster, without running it.
  static func computed(_ row: Dial.Row, draws: Draws) -> Experiment {
    var experiment = Experiment(draws: draws, rows: [row])
    experiment.duration = nil
    return experiment
  }

  /// Figures that a `CacheForecast` of the fork gives, instead of the fork itself.
  static func longRun(_ rows: [Dial.Row]) -> Experiment {
    var experiment = Experiment(rows: rows)
    experiment.isLongRun = true
    return experiment
  }

  /// A figure from the trial with which `x` measures these faults.
  static func risk(_ row: Dial.Row, faults: @escaping @Sendable (Simulation, Int) -> [Fault])
    -> Experiment
  {
    var experiment = Experiment(faults: faults, rows: [row])
    experiment.isRisk = true
    return experiment
  }

  /// The faults of an experiment that hits one host. A draw that finds no victim has none.
  static func on(
    _ victim: @escaping @Sendable (Simulation, Int) -> NodeID?,
    _ faults: @escaping @Sendable (String) -> [Fault]
  ) -> @Sendable (Simulation, Int) -> [Fault] {
    { cluster, draw in victim(cluster, draw).map { faults(cluster.host($0).name) } ?? [] }
  }

  /// Long enough for about 6,000 requests, in which a share of 1% has a relative error of 13%.
  static func steadyTime(_ settings: Settings) -> SimDuration {
    .seconds(min(10, max(2, 6000 / max(1, settings.workload.rate))).rounded())
  }
}

extension SimDuration {
  private static let roundSeconds = [
    0.05, 0.1, 0.2, 0.3, 0.5, 1, 2, 3, 5, 7, 10, 15, 20, 30, 40, 60, 90, 120, 300,
  ]

  /// The longest round duration, such as 500ms or 3s, that is at most this many seconds.
  public static func round(atMost seconds: Double) -> SimDuration {
    .seconds(roundSeconds.last { $0 <= seconds } ?? roundSeconds[0])
  }

  public static func round(atLeast seconds: Double) -> SimDuration {
    .seconds(roundSeconds.first { $0 >= seconds } ?? roundSeconds[roundSeconds.count - 1])
  }
}
