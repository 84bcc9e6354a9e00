import ClusterSim
import Formatting
import ScenarioFiles

/// What a finished run of a user's own cluster doesn't say by itself: whether the cluster stays down,
/// and which assumptions decide its verdict.
public struct RunReview: Sendable {
  /// Longer runs are not repeated.
  private static let maxLength = SimDuration.seconds(600)

  /// Words to follow the verdict, as in `AssumptionStudy.Reversal`.
  public private(set) var reversals: [String]
  public private(set) var outage: Outage?

  public init(_ scenario: Scenario, finished: Simulation, _ work: Work) throws {
    let actions = finished.actionLog.map(\.action)
    reversals = scenario.openDoubts(after: actions).map { $0.text() }
    guard !scenario.currentAssumptions.isEmpty else { return }
    outage = try Outage(of: finished, work)
    try outage?.findCures(in: finished, work.part(0))
    guard !actions.isEmpty || Self.failingShare(finished) != nil else { return }
    let alternatives = Alternative.all(
      of: scenario, scenario.withRecordingAsPlan.configuration, failures: actions
    ).filter { $0.doubt.concerns(finished.pastActions.map(\.action)) }
    guard finished.now - .zero <= Self.maxLength else {
      reversals += alternatives.map { $0.doubt.text(outcome: "not tried") }
      return
    }
    work.makeRoom(forForks: 2, of: finished)
    reversals += try work.map(alternatives) { try Self.reversal(of: finished, under: $0, $1) }
      .compactMap { $0 }
  }

  /// The share of the latest requests that failed, or nil if hardly any did.
  private static func failingShare(_ simulation: Simulation) -> Double? {
    let diagnosis = Diagnosis(reporting: simulation)
    return diagnosis.mainFailures.isEmpty ? nil : diagnosis.outcomes.share(\.unserved)
  }

  /// Repeats the run under an alternative. Returns nil if its verdict is the same.
  private static func reversal(
    of finished: Simulation, under alternative: Alternative, _ work: Work
  )
    throws -> String?
  {
    guard let other = try? Simulation(alternative.configuration) else { return nil }
    var fork = Fork(other, keepsPlan: true)
    try work.run(&fork, until: finished.now)
    let (share, lost) = (failingShare(fork.simulation), fork.simulation.lostWrites.harmful)
    if (share == nil) != (failingShare(finished) == nil) {
      let failing = share.map { NumberFormat.percent($0) + " of" } ?? "no"
      return alternative.doubt.text(outcome: "\(failing) requests fail at the end")
    }
    return alternative.reverses(lostWrites: finished.lostWrites.harmful, to: lost)
      ? alternative.doubt.text(outcome: "\(counted(lost, "write")) lost") : nil
  }
}
