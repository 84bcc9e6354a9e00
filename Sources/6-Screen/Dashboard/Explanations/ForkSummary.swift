import ClusterSim
import Dials
import Plots

/// The point at which a run split into two forks.
public struct BranchPoint: Equatable, Sendable {
  public let at: Instant
  /// What had been lost by then.
  private let loss: Loss

  public init(_ start: Simulation) { (at, loss) = (start.now, start.loss) }

  /// The first action since `start` that only one of two runs has. Nil if they have the same.
  public init?(between one: Simulation, and other: Simulation, since start: Instant) {
    let own = one.pastActions.filter { $0.at >= start }
    let others = other.pastActions.filter { $0.at >= start }
    let shared = zip(own, others).prefix { $0.at == $1.at && $0.action == $1.action }.map(\.0).count
    let next = own.dropFirst(shared).prefix(1) + others.dropFirst(shared).prefix(1)
    guard let first = next.min(by: { $0.at < $1.at }) else { return nil }
    (at, loss) = (first.at, first.loss)
  }

  fileprivate func results(in fork: Simulation) -> ClientResults {
    let (record, slices) = (fork.metrics.requests, OutcomeRecord.slices(from: at, to: fork.now))
    let lost = fork.loss.since(loss)
    return ClientResults(
      requests: record.outcomes(in: slices).afterOneSecond, latency: record.latencies(in: slices),
      lostWrites: max(0, lost.harmful), concurrentWrites: max(0, lost.concurrent))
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
    record = simulation.metrics.requests
    results = branchPoint.results(in: simulation)
    top = OutcomeChart.top(simulation)
    differingKeys = simulation.differingKeys
    var changes: [Change] = []
    let actions = simulation.pastActions.filter {
      $0.at >= branchPoint.at && !$0.action.isOperation
    }
    for (index, pastAction) in actions.enumerated() {
      // Leave out a setting that a what-if fork changed again, or changed back, at the same moment.
      if case .set(let path, let value) = pastAction.action {
        func values(_ actions: some Sequence<PastAction>) -> [String] {
          actions.compactMap { if case .set(path, let value) = $0.action { value } else { nil } }
        }
        let earlier =
          values(simulation.pastActions.filter { $0.at < pastAction.at }).last
          ?? SettingCatalog.find(path)?.text(in: simulation.configuration.settings)
        let later = values(actions[(index + 1)...].prefix { $0.at == pastAction.at })
        if !later.isEmpty || value == earlier { continue }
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
