import ClusterSim
import Formatting

/// What the learner's changes in one growth stage bought, and what they cost.
public struct StageReport: Equatable, Sendable {
  /// One measurement, formatted, before and after the changes.
  public struct Row: Equatable, Sendable {
    public let label: String
    public let before: String
    public let after: String
  }

  /// The tiers whose machines changed.
  public let machines: [Row]
  /// What clients experienced. A measurement that did not change is left out.
  public let service: [Row]
  public let priceBefore: Int
  public let price: Int
  /// The request rate that the system serves, per second.
  public let rate: Double
  /// Why the changes helped. The change that the lesson lists last comes first.
  public let explanations: [String]

  /// - Parameters:
  ///   - before: The system under the stage's load, before the learner could change it.
  ///   - settled: The system at the moment since which the goals have held.
  ///   - after: The system at the end of the stage.
  init(
    before: Simulation, settled: Simulation, after: Simulation, explanations: [ChangeExplanation]
  ) {
    let (old, new) = (Architecture(before), Architecture(after))
    machines = new.changes(since: old)
    service = [("available", "availability"), ("p99", "p99"), ("stale reads", "old_share")]
      .compactMap { label, name in
        let recent = Metric.measured(name: name, of: .part(nil, .recent))
        let held = Metric.measured(name: name, of: .part(nil, .step))
        guard let first = recent.value(in: before), let last = held.value(in: after, since: settled)
        else { return nil }
        return Row(label: label, before: held.unit.words(first), after: held.unit.words(last))
      }.filter { $0.before != $0.after }
    (priceBefore, price) = (before.monthlyPrice, after.monthlyPrice)
    rate = after.settings.workload.rate
    // An addition that the learner has since removed again needs no explanation.
    var changes = after.actionLog.dropFirst(before.actionLog.count).compactMap {
      done -> ChangeExplanation.Change? in
      guard case .add(let kind, _, _) = done.action,
        new.count(in: kind.reportedTier) > old.count(in: kind.reportedTier)
      else { return nil }
      return .add(kind)
    }
    if new.hasBiggerMachines(than: old) { changes.append(.resize) }
    self.explanations = explanations.reversed().filter { changes.contains($0.change) }.map {
      $0.text.text(in: after, since: settled)
    }
  }

  public var priceRow: Row {
    Row(
      label: "a month", before: NumberFormat.dollars(priceBefore),
      after: NumberFormat.dollars(price))
  }
}

extension MachineKind {
  /// A tier that grows when a machine of this kind is added.
  fileprivate var reportedTier: SystemTier {
    switch self {
    case .web: .web
    case .service: .services
    case .cache: .cache
    case .edge: .cdn
    case .consumer: .queue
    case .replica, .shard, .dataCenter: .database
    case .sessionStore: .sessions
    }
  }
}
