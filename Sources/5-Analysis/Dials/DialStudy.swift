import ClusterSim
import Formatting
import Studies

/// Measures the open dial. It keeps each dial's figures for as long as
/// nothing but that dial changes.
public struct DialStudy {
  /// What a dial's figures depend on.
  private struct Inputs: Equatable, Sendable {
    let labels: [String]
    /// The cluster's settings, with the dial's own set to constants, so that choosing a value
    /// doesn't start the measurement again.
    var settings: Settings
    let faults: [Int]
    let nodesUp: Int
    let isRamping: Bool
    /// The time of the last action that changed machines or shards, or began or ended a fault.
    let lastChange: Instant?

    init(_ dial: Dial, _ simulation: Simulation) {
      labels = [dial.title] + dial.values.map(\.label) + dial.rows.map(\.name)
      settings = dial.values.reduce(simulation.settings) { $1.applied(to: $0) }
      settings.workload.rate = simulation.rampTarget ?? settings.workload.rate
      isRamping = simulation.rampTarget != nil
      faults = simulation.lastingFaults.map(\.number)
      nodesUp = simulation.nodesUp
      lastChange =
        simulation.pastActions.last {
          if case .coldCache = $0.action { false } else { !$0.action.isSetting }
        }?.at
    }
  }

  private struct Results: Sendable {
    let inputs: Inputs
    /// For each value, its figures, or none as long as they are not known.
    var figures: [[Figure]]
    /// The `DialTrial.timing` of the value that was measured first.
    var timing: String?
  }

  private var results: [String: Results] = [:]
  private var measurement = Measurement<Results>()

  /// A value's fork, and the start and the end of an experiment.
  private static let forksNeeded = 3

  public static func canMeasure(_ dial: Dial, _ simulation: Simulation) -> Bool {
    !dial.needsForks || simulation.hasRoom(forForks: forksNeeded, isRequested: true)
  }

  /// For each value of `dial`, the figures that are known so far.
  public func figures(of dial: Dial, in simulation: Simulation) -> [[Figure]] {
    current(dial, simulation)?.figures ?? dial.values.map { _ in [] }
  }

  /// The time that the figures of `dial` describe, unless that is like the time when they were taken.
  public func timing(of dial: Dial, in simulation: Simulation) -> String? {
    current(dial, simulation)?.timing
  }

  private func current(_ dial: Dial, _ simulation: Simulation) -> Results? {
    results[dial.title].flatMap { $0.inputs == Inputs(dial, simulation) ? $0 : nil }
  }

  /// Starts or follows the measurement of `dial`. If it is nil, cancels the one that is under way.
  mutating func update(_ dial: Dial?, in simulation: Simulation) -> StudyProgress {
    guard let dial else {
      measurement = Measurement()
      return .idle
    }
    let inputs = Inputs(dial, simulation)
    let known =
      results[dial.title].flatMap { $0.inputs == inputs ? $0 : nil }
      ?? Results(inputs: inputs, figures: dial.values.map { _ in [] })
    guard known.figures.contains(where: \.isEmpty),
      measurement.isAnswering(inputs) || Self.canMeasure(dial, simulation)
    else { return update(nil, in: simulation) }
    measurement.ask(inputs) { try Self.complete(known, of: dial, on: simulation, $0, show: $1) }
    let progress = measurement.update()
    if progress == .found { results[dial.title] = measurement.answer ?? known }
    return progress
  }

  /// Measures a dial on the calling thread.
  public init(measuring dial: Dial, in simulation: Simulation, _ work: Work) throws {
    let blank = Results(inputs: Inputs(dial, simulation), figures: dial.values.map { _ in [] })
    try Self.complete(blank, of: dial, on: simulation, work) { results[dial.title] = $0 }
  }

  init() {}

  /// Measures the missing values, all from one moment, so that they meet the same requests.
  private static func complete(
    _ known: Results, of dial: Dial, on cluster: Simulation, _ work: Work, show: (Results) -> Void
  ) throws {
    // The present value comes first, since the others are read against it.
    let order = ([dial.present(in: cluster.settings) ?? 0] + dial.values.indices).uniqued
    let (had, missing) = (
      order.filter { !known.figures[$0].isEmpty }, order.filter { known.figures[$0].isEmpty }
    )
    let columns = dial.grid?.columns.count ?? dial.values.count
    let leaders = dial.values.indices.map { value in
      (had + missing).first { $0 % columns == value % columns }!
    }
    var results = known
    work.makeRoom(forForks: forksNeeded, of: cluster)
    try work.forEach(missing) { value, work in
      try DialTrial(
        dial.values[value], of: dial, on: cluster, leadsColumn: leaders[value] == value, work)
    } each: { value, trial in
      if results.figures.allSatisfy(\.isEmpty) { results.timing = trial.timing }
      let leader = results.figures[leaders[value]]
      results.figures[value] = zip(dial.experiments, trial.figures).reduce([]) { before, next in
        before + (next.1 ?? Array(leader[before.count...].prefix(next.0.rows.count)))
      }
      show(results)
    }
  }
}
