import ClusterSim
import ScenarioFiles
import Synchronization

/// The run without a failure, with which the trials of all failures are compared.
public struct RiskBaseline: Sendable {
  /// The run after the observation period, as far as a trial has needed it, with its lost writes at the
  /// end of the period and of each later second.
  private final class Sequel: Sendable {
    let run: Mutex<(fork: Fork, samples: [(at: Instant, lost: LostWrites)])>

    init(_ fork: Fork) {
      run = Mutex((fork, [(fork.simulation.now, fork.simulation.lostWrites)]))
    }
  }

  public let clients: Outcomes
  public let health: Health
  public let missedObjectives: [Condition]
  /// How the cluster is down even without a failure. Each failure is then judged by what clients get,
  /// and not by its difference from the baseline.
  public private(set) var outage: Outage?
  let start: Simulation
  /// The cluster at the end of the observation period.
  private let last: Simulation
  let objectives: [Condition]
  let norm: Fork.Norm
  private let sequel: Sequel

  var end: Instant { last.now }
  var record: OutcomeRecord { last.metrics.outcomes }
  var queries: OutcomeRecord? { last.queryOutcomes }

  /// - Parameter needed: The health of another cluster. If this one serves worse, the result is nil.
  init?(
    _ simulation: Simulation, for span: SimDuration, objectives: [Condition] = [],
    servingLike needed: Health? = nil, _ work: Work
  ) throws {
    var fork = Fork(simulation, isObserved: !objectives.isEmpty)
    try work.run(&fork, until: simulation.now + span)
    fork.ignoreLaterWrites()
    (start, last, sequel, self.objectives) = (fork.start, fork.simulation, Sequel(fork), objectives)
    (clients, health, norm) = (fork.clientsCountingStalls, Health(fork), fork.norm)
    missedObjectives = objectives.missed(in: last)
    if let needed, health.servesWorse(than: needed) { return nil }
    outage = try Outage(of: last, work)
  }

  mutating func findCures(_ work: Work) throws { try outage?.findCures(in: last, work) }

  /// The failure with its cost, or marked as refused.
  func measure(_ risk: Risk, _ work: Work) throws -> Risk {
    var (risk, trial) = (risk, RiskTrial(risk, against: self))
    risk.cost = try trial?.cost(work)
    risk.isRefused = trial == nil
    return risk
  }

  /// Whether the harm here is no normal state to compare with: the cluster is down, is about to fail
  /// over, or is being repaired by the trial.
  func isNoMeasure(for risk: Risk) -> Bool {
    let isPassing = start.reactionEnd != nil || risk.isRepair
    let harmed = record.outcomes(in: OutcomeRecord.slices(from: start.now, to: end))
    return outage != nil
      || isPassing && harmed.share(Harm.Kind.failedOrWaited.count) >= Diagnosis.failingThreshold
  }

  /// The lost writes of the observation period, as they are known at a later time.
  func lostWrites(at time: Instant, _ work: Work) throws -> LostWrites {
    try sequel.run.withLock { run in
      while true {
        if let sample = run.samples.first(where: { $0.at >= time }) { return sample.lost }
        // A run that has had no fault and has lost nothing needn't go on.
        let (at, lost) = run.samples.last!
        if at >= end + .seconds(2), run.fork.simulation.pastActions.isEmpty, lost.count == 0,
          !run.fork.simulation.hasUnsettledConflicts
        {
          return lost
        }
        let next = start.now + .seconds((at - start.now).seconds.rounded(.down) + 1)
        try work.run(&run.fork, until: next)
        run.samples.append((next, run.fork.simulation.lostWrites))
      }
    }
  }
}

extension [Condition] {
  func missed(in simulation: Simulation) -> [Condition] {
    filter { !$0.status(in: simulation).holdsNow }
  }
}
