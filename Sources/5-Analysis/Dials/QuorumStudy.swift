import ClusterSim
import Studies

/// Finds the write and the read that the quorum's picture shows. It keeps them until a setting, a fault
/// or a belief about one of the key's replicas changes.
public struct QuorumStudy {
  public struct Result: Sendable {
    public let key: String
    public let settings: Settings
    public let tries: [WriteAndRead]
    /// A try with the most frequent outcome. Of those, it is the easiest to read: one in which replicas
    /// answer with the old value, and whose bands are whole.
    public let usual: WriteAndRead
    /// Like `usual`, but a stale try comes first, however rare it is.
    public let telling: WriteAndRead

    init?(key: String, settings: Settings, of trial: QuorumTrial) {
      let (tries, outcomes) = (trial.tries, trial.tries.map(\.outcome))
      func rank(_ pair: WriteAndRead) -> (Int, Int, Int) {
        let (outcome, nodes) = (pair.outcome, pair.nodesByLocation(in: trial.simulation))
        let breaks = pair.requests.flatMap { request in
          zip(nodes, nodes.dropFirst()).filter {
            $0.part(in: request).isInQuorum != $1.part(in: request).isInQuorum
          }
        }
        let old = nodes.count { $0.read == .counted && !$0.hasWrite }
        return (outcomes.count { $0 == outcome }, old, -breaks.count)
      }
      func best(of pairs: [WriteAndRead]) -> WriteAndRead? { pairs.max { rank($0) < rank($1) } }
      guard let usual = best(of: tries) else { return nil }
      (self.key, self.settings, self.tries, self.usual) = (key, settings, tries, usual)
      telling = best(of: tries.filter { $0.read?.isStale == true }) ?? usual
    }

    /// The number of tries in which the clients got the same as in this one.
    public func count(like pair: WriteAndRead) -> Int { tries.count { $0.outcome == pair.outcome } }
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

  private var measurement = Measurement<Result?>()
  private var wasRequested = false
  /// It stays until the next is found, so that the picture doesn't flicker.
  public private(set) var result: Result?
  /// Whether the study has ended without a result, as it does for a cluster that is too large to fork.
  public private(set) var hasFailed = false

  /// - Parameter isRequested: Whether the user has opened the picture, so that it may take more memory.
  mutating func update(
    key: String, previewing preview: Dial.Value?, isRequested: Bool, in simulation: Simulation
  ) -> StudyProgress {
    let inputs = Inputs(key, preview, simulation)
    if isRequested, !wasRequested, hasFailed { measurement = Measurement() }
    if !measurement.isAnswering(inputs) { (wasRequested, hasFailed) = (isRequested, false) }
    measurement.ask(inputs) { [settings = inputs.settings] work, show in
      let value = preview ?? Dial.Value(label: "", actions: [])
      guard simulation.hasRoom(forForks: 1, isRequested: isRequested),
        var fork = value.fork(of: simulation, isObserved: true)
      else { return show(nil) }
      fork.holdLoad()
      // A new cluster has yet to notice its faults.
      let isNew = value.needsNewCluster(from: simulation.settings)
      try work.run(
        &fork, until: fork.start.now + (isNew ? fork.start.settings.reactionTime : .zero))
      let trial = try QuorumTrial(key: key, in: fork, check: work.check)
      show(Result(key: key, settings: settings, of: trial))
    }
    let progress = measurement.update()
    if progress == .found, let found = measurement.answer {
      (result, hasFailed) = (found, found == nil)
    }
    return progress
  }
}
