import ClusterSim

/// Finds the write and the read that the quorum's picture shows. It keeps them until a setting, a fault
/// or a belief about one of the key's replicas changes.
struct QuorumStudy {
  struct Result {
    let key: String
    let settings: Settings
    let pair: WriteAndRead
    let tries: Int
    let staleTries: Int
  }

  private struct Inputs: Equatable {
    let key: String
    var settings: Settings
    let faults: [Int]
    let replicas: [NodeID]
    /// For each replica, whether any node takes it for alive, for suspect, and for dead.
    let beliefs: [[Bool]]

    init(_ key: String, _ preview: Dial.Value?, _ simulation: Simulation) {
      self.key = key
      settings = preview?.applied(to: simulation.settings) ?? simulation.settings
      settings.workload.rate = simulation.rampTarget ?? settings.workload.rate
      faults = simulation.activeFaultTimelines.map(\.number)
      replicas = simulation.replicas(ofKey: key)
      beliefs = replicas.map(simulation.census).map { [$0.alive > 0, $0.suspect > 0, $0.dead > 0] }
    }
  }

  private enum Work {
    /// A new cluster has yet to notice its faults.
    case settling(Fork, until: Instant)
    case trying(QuorumTrial)
  }

  private var inputs: Inputs?
  private var work: Work?
  /// It stays until the next is found, so that the picture doesn't flicker.
  private(set) var result: Result?

  /// Works for about a millisecond.
  mutating func advance(key: String, previewing value: Dial.Value?, in simulation: Simulation)
    -> DialStudy.Progress
  {
    let wanted = Inputs(key, value, simulation)
    if wanted != inputs { (inputs, work) = (wanted, begin(value, simulation)) }
    switch work.take() {
    case nil: return .idle
    case .settling(var fork, let end)?:
      work =
        fork.run(until: end)
        ? .trying(QuorumTrial(key: key, in: fork)) : .settling(fork, until: end)
    case .trying(var trial)?:
      guard trial.advance() else {
        work = .trying(trial)
        break
      }
      result = trial.telling.map {
        Result(
          key: key, settings: wanted.settings, pair: $0, tries: trial.tries.count,
          staleTries: trial.tries.count { $0.read?.isStale == true })
      }
      return .foundFigures
    }
    return .worked
  }

  private mutating func begin(_ preview: Dial.Value?, _ simulation: Simulation) -> Work? {
    let value = preview ?? Dial.Value(label: "", actions: [])
    guard simulation.hasRoom(forForks: 1, isRequested: true),
      var fork = value.fork(of: simulation, isObserved: true)
    else {
      result = nil
      return nil
    }
    fork.holdLoad()
    let isNew = value.needsNewCluster(from: simulation.settings)
    return .settling(
      fork, until: fork.start.now + (isNew ? fork.start.settings.reactionTime : .zero))
  }
}
