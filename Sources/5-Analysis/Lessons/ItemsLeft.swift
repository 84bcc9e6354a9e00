import ClusterSim
import Formatting

/// What the learner's appends leave in their key in a replay.
public struct ItemsLeft: Equatable, Sendable {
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

  /// Returns nil if there is no append among the actions.
  init?(_ name: String, after actions: [TimedAction], in simulation: Simulation) {
    let appends = actions.compactMap { done -> (key: String, item: String)? in
      if case .append(let key, let item, _, _) = done.action { (key, item) } else { nil }
    }
    guard let key = appends.first?.key else { return nil }
    let (kept, lost) = (simulation.items(ofKey: key), simulation.items.latest.map(\.name))
    let missing = appends.filter { $0.key == key && !kept.contains($0.item) }.map(\.item)
    let hasSiblings =
      simulation.keysWithSiblings() > 0 || simulation.siblingMetrics.readsWithSiblings > 0
    (self.name, items) = (name, kept)
    outcome =
      !lost.isEmpty
      ? .lost(lost) : !missing.isEmpty ? .failed(missing) : hasSiblings ? .siblings : .complete
  }
}
