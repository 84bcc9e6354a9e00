import ClusterSim

/// Measures the open dial, one value after another. It keeps each dial's figures for as long as
/// nothing but that dial changes.
struct DialStudy {
  /// What a dial's figures depend on.
  private struct Inputs: Equatable {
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
      labels = dial.values.map(\.label) + dial.rows.map(\.name)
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

  private struct Results {
    let inputs: Inputs
    /// For each value, the figures that are known so far.
    var figures: [[Figure]]
    /// The `DialTrial.timing` of the value that was measured first.
    var timing: String?
  }

  private struct Work {
    let title: String
    /// The moment from which all values are measured, so that they meet the same requests.
    let cluster: Simulation
    var value = 0
    var trial: DialTrial?
  }

  enum Progress { case idle, worked, foundFigures }

  private var results: [String: Results] = [:]
  private var work: Work?

  /// The cluster from which all values start, a value's fork, and the fork of an experiment.
  private static let forksNeeded = 3

  static func canMeasure(_ dial: Dial, _ simulation: Simulation) -> Bool {
    !dial.needsForks || simulation.hasRoom(forForks: forksNeeded, isRequested: true)
  }

  /// For each value of `dial`, the figures that are known so far.
  func figures(of dial: Dial, in simulation: Simulation) -> [[Figure]] {
    current(dial, simulation)?.figures ?? dial.values.map { _ in [] }
  }

  /// The time that the figures of `dial` describe, unless that is like the time when they were taken.
  func timing(of dial: Dial, in simulation: Simulation) -> String? {
    current(dial, simulation)?.timing
  }

  private func current(_ dial: Dial, _ simulation: Simulation) -> Results? {
    results[dial.title].flatMap { $0.inputs == Inputs(dial, simulation) ? $0 : nil }
  }

  /// Measures `dial` for about a millisecond. If it is nil, frees the forks instead.
  mutating func advance(_ dial: Dial?, in simulation: Simulation) -> Progress {
    if work?.title != dial?.title { work = nil }
    guard let dial else { return .idle }
    let inputs = Inputs(dial, simulation)
    if results[dial.title]?.inputs != inputs {
      results[dial.title] = Results(inputs: inputs, figures: dial.values.map { _ in [] })
      work = nil
    }
    if work?.trial == nil {
      let (known, rows) = (results[dial.title]!.figures, dial.rows.count)
      // The present value comes first, since the others are read against it.
      let order = [dial.present(in: simulation.settings) ?? 0] + dial.values.indices
      guard let next = order.first(where: { known[$0].count < rows }),
        work != nil || Self.canMeasure(dial, simulation)
      else {
        work = nil
        return .idle
      }
      let cluster = work?.cluster ?? simulation
      let neighbor = dial.grid.map(\.columns.count).flatMap { columns in
        known.indices.first { $0 % columns == next % columns && known[$0].count == rows }
      }
      work = Work(
        title: dial.title, cluster: cluster, value: next,
        trial: DialTrial(
          dial.values[next], of: dial, on: cluster, neighbor: neighbor.map { known[$0] }))
      return .worked
    }
    let before = work!.trial!.figures.count
    work!.trial!.advance()
    let (figures, timing) = (work!.trial!.figures, work!.trial!.timing)
    if work!.trial!.isDone { work!.trial = nil }
    guard figures.count > before else { return .worked }
    if results[dial.title]!.figures.allSatisfy(\.isEmpty) { results[dial.title]!.timing = timing }
    results[dial.title]!.figures[work!.value] = figures
    return .foundFigures
  }
}
