import ClusterSim
import ScenarioFiles

/// Validates a scenario's on-call exercises by running them without a learner. An exercise passes
/// if clients suffer much less with the best known response than with no response.
public struct OnCallProof: Equatable, Sendable {
  public struct Row: Equatable, Sendable {
    public let what: String
    /// The impact on clients for each seed. `baseline` is the impact if nobody responds to the
    /// incident, and `best` is the impact with the best known response.
    public fileprivate(set) var baseline: [Int] = []
    public fileprivate(set) var best: [Int] = []
  }
  public private(set) var rows: [Row] = []
  public private(set) var problems: [String] = []
  public var holds: Bool { problems.isEmpty }

  /// The maximum ratio of the impact on clients with the best known response to the impact with no
  /// response.
  static let maxImpactShare = 0.75
  public static let seeds = Array(LessonProof.seeds.prefix(3))

  /// Returns nil if the scenario has no on-call exercises. Throws `ActionError` if the cluster
  /// cannot be built.
  public init?(_ scenario: Scenario, seeds: [UInt64] = seeds) throws(ActionError) {
    guard let onCall = scenario.onCall else { return nil }
    for (index, incident) in onCall.incidents.enumerated() {
      var row = Row(what: incident.cause)
      for seed in seeds {
        guard let played = scenario.onCallShift(seed, incidentIndex: index),
          let shift = played.lesson?.steps.first?.shift
        else { continue }
        var forks = ShiftForks(shift, try Simulation(played.configuration))
        forks.run(until: shift.fault.at + OnCall.length)
        row.baseline.append(OnCall.clientImpact(forks.baseline))
        row.best.append(OnCall.clientImpact(forks.best))
      }
      let baseline = row.baseline.reduce(0, +)
      let best = row.best.reduce(0, +)
      if Double(best) > Double(baseline) * Self.maxImpactShare {
        problems.append(
          "'\(incident.cause)': the fix is not effective enough; "
            + "it changes the number of failed, stale or lost requests from \(baseline) to \(best)")
      }
      rows.append(row)
    }
  }
}
