import ClusterSim
import Products

/// Measures how each storage engine would serve the cluster's clients during a partition. It runs a
/// separate simulation per engine, a few milliseconds at a time.
public struct EngineComparison {
  /// For each engine, what the database gave its clients during the partition, and the writes that
  /// are missing 10s after it. An engine is missing if it has not been measured yet or if its
  /// simulation exceeded the event limit.
  public private(set) var results: [Settings.Engine: ClientResults] = [:]
  private var configuration: ClusterConfiguration
  private var waiting = Settings.Engine.allCases[...]
  private var fork: Fork?
  /// The times at which the fork has yet to begin a phase. The partition itself begins none if
  /// another fault is active.
  private var phases: [Instant] = []

  private static let partitionTime = Instant.zero + .seconds(5)
  private static let healTime = partitionTime + .seconds(20)
  private static let end = healTime + .seconds(10)
  /// The maximum number of simulation events to run for each engine.
  private static let maxEvents = 1_000_000

  public init(_ configuration: ClusterConfiguration) {
    self.configuration = configuration
    let locations = configuration.locations
    let shape: PartitionShape =
      locations.count > 1
      ? .dataCenter(location: locations[locations.count - 1].name) : .majorityMinority
    // The partition takes the place of any other, and the load is the usual one.
    self.configuration.actions.removeAll {
      $0.at > .zero || $0.action.isPartition || $0.action.record.group == .load
    }
    self.configuration.actions += [
      TimedAction(at: Self.partitionTime, action: .partition(shape)),
      TimedAction(at: Self.healTime, action: .heal(fault: nil)),
    ]
  }

  /// Does a small amount of the comparison's work, so that the dashboard stays responsive. Returns
  /// false if all engines have already been measured.
  public mutating func advance() -> Bool {
    guard let engine = waiting.first else { return false }
    guard fork != nil else {
      fork = (try? Simulation(configuration.using(engine))).map { Fork($0, keepsPlan: true) }
      if fork == nil { waiting.removeFirst() }
      phases = [Self.partitionTime, Self.healTime]
      return true
    }
    let isDone = fork!.run(until: phases.first ?? Self.end)
    if isDone, !phases.isEmpty {
      phases.removeFirst()
      fork!.beginPhase()
      return true
    }
    guard isDone || fork!.simulation.eventsProcessed >= Self.maxEvents else { return true }
    let simulation = fork.take()!.simulation
    waiting.removeFirst()
    // Record a result only if the partition was applied. A single-node cluster can't be
    // partitioned, so it gets no result.
    let partition = simulation.pastActions.firstIndex { $0.action.isPartition }
    if isDone, simulation.overload == nil, let partition {
      let phases = simulation.metrics.phases.filter { $0.from == Self.partitionTime }
      let during = ClientMetrics.sum(phases.flatMap(\.locations))
      var result = ClientResults(during, lostWrites: simulation.lostWrites.count)
      // Requests that were waiting at the heal count as unserved, even if they succeeded afterward.
      // No engine can prevent the stale reads of a cache.
      result.requests = simulation.outcomes(of: partition).keepingStaleReads(during.staleFromQuorum)
      results[engine] = result
    }
    return true
  }
}
