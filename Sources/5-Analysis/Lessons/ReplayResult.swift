import ClusterSim
import Formatting
import ScenarioFiles

/// What the learner's appends leave in their key when all actions are repeated on another cluster.
public struct ReplayResult: Equatable, Sendable {
  public enum Outcome: Equatable, Sendable {
    case lost([String])
    /// These appends were not acknowledged, and left nothing behind.
    case failed([String])
    case siblings
    case complete
  }

  public let name: String
  public let items: [String]
  public let outcome: Outcome

  public var itemsText: String { items.isEmpty ? "empty" : items.joined(separator: " ") }

  public var outcomeText: String {
    switch outcome {
    case .lost(let names): "\(names.listed) lost, and nobody is told"
    case .failed(let names): "adding \(names.listed) failed, visibly"
    case .siblings: "the client has to merge"
    case .complete: "nothing is lost"
    }
  }

  /// Repeats the actions of `run` at the same times, except for changes of settings. Returns nil if
  /// there is no append among them.
  init?(_ replay: Lesson.Replay, of run: Simulation) {
    let appends = run.actionLog.compactMap { done -> (key: String, item: String)? in
      if case .append(let key, let item, _, _) = done.action { (key, item) } else { nil }
    }
    var cluster = replay.cluster
    (cluster.seed, cluster.actions) = (run.configuration.seed, run.configuration.actions)
    guard let key = appends.first?.key, var simulation = try? Simulation(cluster) else {
      return nil
    }
    for done in run.actionLog {
      if case .set = done.action { continue }
      simulation.run(until: done.at)
      try? simulation.inject(done.action)
    }
    simulation.run(until: run.now + .seconds(5))
    let (kept, lost) = (simulation.items(ofKey: key), simulation.items.latest.map(\.name))
    let missing = appends.filter { $0.key == key && !kept.contains($0.item) }.map(\.item)
    let hasSiblings =
      simulation.keysWithSiblings() > 0 || simulation.siblingMetrics.readsWithSiblings > 0
    (name, items) = (replay.name, kept)
    outcome =
      !lost.isEmpty
      ? .lost(lost) : !missing.isEmpty ? .failed(missing) : hasSiblings ? .siblings : .complete
  }
}
