import CellUI
import ClusterSim
import Formatting
import Studies

/// Words the cost of an action as pairs of shares, without and with it: `failed 50% → 51%`.
///
/// While clients suffer, the latest action's shares are those of the table of outcomes, so that they
/// equal the headline's. Otherwise they are averages until the next action, and say so.
enum CostWording {
  /// The parts of the cost, the most important first. Empty if it is too early to tell.
  static func parts(_ cost: ActionCost, _ scene: Scene) -> [Phrase] {
    guard cost.isCompared else { return [.soft(ActionRows.tooLarge)] }
    let diagnosis = scene.diagnosis
    let latest = scene.simulation.pastActions.last { !$0.action.isOperation }
    if latest?.at == cost.at, !diagnosis.harms.isEmpty,
      let baseline = scene.counterfactuals.baseline(without: cost)?.metrics.outcomes
    {
      guard let window = diagnosis.window(in: baseline, after: cost.at) else { return [] }
      return pairs(baseline.outcomes(in: window), diagnosis.outcomes, proven: [])
    }
    let findings: [(Harm.Kind, ActionCost.Finding)] = [
      (.failed, cost.failed), (.waited, cost.stalled), (.waited, cost.late), (.stale, cost.stale),
    ]
    let proven = findings.compactMap { if case .cost = $1 { $0 } else { nil } }
    var parts = pairs(cost.baselineOutcomes, cost.actualOutcomes, proven: proven)
    let age = cost.comparedUntil - cost.at
    if !parts.isEmpty {
      parts[0] = .soft("\(NumberFormat.duration(seconds: age.seconds)) average: ") + parts[0]
    }
    // Requests that fail have no latency, so they would make the others look faster.
    if let change = cost.latency, cost.actualOutcomes.unserved == 0 || parts.isEmpty {
      parts.append(phrase(change))
    }
    // In the first seconds, the requests that a fault affects may not have timed out yet.
    return parts.isEmpty && age >= .seconds(3) ? [.soft("no measurable cost")] : parts
  }

  /// A pair for each harm that is frequent in either run, or that the action is `proven` to change.
  private static func pairs(_ without: Outcomes, _ with: Outcomes, proven: [Harm.Kind]) -> [Phrase]
  {
    [(Harm.Kind.failed, "failed"), (.waited, "waited"), (.stale, "stale")].flatMap { kind, word in
      with.harms(kind).compactMap { after -> Phrase? in
        let before = Harm(kind, of: after.requests, in: without)
        let larger = max(before.share, after.share)
        guard larger >= kind.threshold || larger > 0 && proven.contains(kind) else { return nil }
        let whose = kind == .stale ? "" : after.requests.map { $0.plural + " " } ?? ""
        return Phrase("\(whose)\(word) \(NumberFormat.percent(before.share)) → ")
          + Phrase(
            NumberFormat.percent(after.share), after.share >= kind.threshold ? kind.style : .strong)
      }
    }
  }

  /// Words a change in latency, such as `p99 2.9ms → 19ms`.
  private static func phrase(_ change: LatencyChange) -> Phrase {
    let times = [change.baseline, change.actual].map {
      NumberFormat.duration(nanoseconds: $0.nanoseconds)
    }
    return Phrase("\(change.statistic.rawValue) \(times[0]) → ") + .strong(times[1])
  }
}
