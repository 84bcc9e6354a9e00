import ClusterSim
import Plots

/// The point at which a run split into two forks.
public struct BranchPoint: Equatable, Sendable {
  public let at: Instant
  /// The lost writes from the start of the run until the forks diverged.
  private let lostWrites: Int

  /// - Parameter at: When the forks diverged, if that was just after the present of `start`.
  public init(_ start: Simulation, at: Instant? = nil) {
    (self.at, lostWrites) = (at ?? start.now, start.lostWrites.count)
  }

  fileprivate func results(in fork: Simulation) -> ClientResults {
    let (record, slices) = (fork.metrics.outcomes, OutcomeRecord.slices(from: at, to: fork.now))
    return ClientResults(
      requests: record.outcomes(in: slices).afterOneSecond, latency: record.latencies(in: slices),
      lostWrites: max(0, fork.lostWrites.count - lostWrites))
  }
}

/// Summarizes what has happened in one fork of a run since it diverged from the other fork.
public struct ForkSummary: Equatable, Sendable {
  struct Change: Equatable, Sendable {
    let at: Instant
    let key: String
    var label: String
    var actions: [Action]
  }

  let branchPoint: BranchPoint
  let now: Instant
  let changes: [Change]
  /// What clients got since the run split into two forks.
  let results: ClientResults
  let record: OutcomeRecord
  /// The maximum of the vertical axis in this fork's chart, in requests per second.
  let top: Double
  let differingKeys: Int

  public init(_ simulation: Simulation, since branchPoint: BranchPoint) {
    self.branchPoint = branchPoint
    now = simulation.now
    record = simulation.metrics.outcomes
    results = branchPoint.results(in: simulation)
    top = OutcomeChart.top(simulation)
    differingKeys = simulation.differingKeys
    var changes: [Change] = []
    let actions = simulation.pastActions.filter {
      $0.at >= branchPoint.at && !$0.action.isOperation
    }
    for (index, pastAction) in actions.enumerated() {
      // Leave out a setting that was changed again at the same moment, as a what-if fork does.
      if case .set(let path, _) = pastAction.action,
        actions[(index + 1)...].prefix(while: { $0.at == pastAction.at }).contains(where: {
          if case .set(path, _) = $0.action { true } else { false }
        })
      {
        continue
      }
      let label = pastAction.action.label(simulation)
      let key = pastAction.isPlanned ? ActionRows.plannedMark : pastAction.action.shortcut
      let change = Change(at: pastAction.at, key: key, label: label, actions: [pastAction.action])
      // Merge changes made at the same time, because one key press may change both quorum sizes, R
      // and W.
      if let last = changes.last, last.at == change.at, last.key == key, pastAction.action.isSetting
      {
        changes[changes.count - 1].label += " " + label
        changes[changes.count - 1].actions.append(pastAction.action)
      } else if changes.last.map({ ($0.at, $0.key, $0.label) != (change.at, key, label) }) ?? true {
        changes.append(change)
      }
    }
    self.changes = changes
  }
}
