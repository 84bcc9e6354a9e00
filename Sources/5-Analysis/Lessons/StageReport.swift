import ClusterSim
import Formatting
import ScenarioFiles

/// The benefits and costs of the changes that the learner made to scale the system in one lesson
/// step.
public struct StageReport: Equatable, Sendable {
  /// One row of the report: a measurement's label, and its formatted values before and after the
  /// changes.
  public struct Row: Equatable, Sendable {
    public let label: String
    public let before: String
    public let after: String
  }

  public enum Help: String, Sendable {
    /// The learner opened "What would help most?".
    case advice
    /// The lesson played its own solution.
    case solution
  }

  /// One row for each tier whose machines changed.
  public let machines: [Row]
  /// The metrics that clients notice, such as availability and p99. Unchanged metrics are left out.
  public let service: [Row]
  public let priceBefore: Int
  public let price: Int
  /// The price of the lesson's own solution, if the stage names it.
  public let par: Int?
  /// What the learner had help from, or nil if they solved the stage alone.
  public let help: Help?
  /// The number of requests per second that the system serves.
  public let rate: Double
  /// The lesson's explanations of why the learner's changes helped. The explanation that the lesson
  /// lists last comes first.
  public let explanations: [String]

  /// - Parameters:
  ///   - before: The system under the stage's load, before the learner changed it.
  ///   - settled: The system at the moment when the goals began to hold.
  ///   - after: The system at the end of the stage.
  ///   - goalMetrics: The metrics that the stage's goals show. Those beyond availability, p99 and
  ///     stale reads get a row of their own.
  init(
    before: Simulation, settled: Simulation, after: Simulation, goalMetrics: [Metric],
    explanations: [ChangeExplanation], par: Int?, help: Help?
  ) {
    (self.par, self.help) = (par, help)
    let (old, new) = (Architecture(before), Architecture(after))
    machines = new.changes(since: old)
    func row(_ label: String, _ metric: Metric) -> Row? {
      guard let from = metric.value(in: before), let to = metric.value(in: after, since: settled)
      else { return nil }
      return Row(label: label, before: metric.unit.words(from), after: metric.unit.words(to))
    }
    let usual = [("available", "availability"), ("p99", "p99"), ("stale reads", "stale_share")]
    var rows = usual.compactMap { row($0, .measured(name: $1, of: .part(nil, .recent))) }
    for metric in goalMetrics {
      guard case .measured(let name, .part(let part, _)) = metric,
        part != nil || !usual.contains(where: { $0.1 == name })
      else { continue }
      let label =
        name.replacing("_", with: " ").replacing("queue.waiting", with: "queued writes")
        + (part.map { " in \($0)" } ?? "")
      if let own = row(label, metric) { rows.append(own) }
    }
    service = rows.filter { $0.before != $0.after }
    (priceBefore, price) = (before.monthlyPrice, after.monthlyPrice)
    rate = after.settings.workload.rate
    // Explain an `add` action only if its tier now has more machines than before. The learner may
    // have added a machine and then removed it.
    var changes = after.actionLog.dropFirst(before.actionLog.count).compactMap {
      done -> ChangeExplanation.Change? in
      guard case .add(let kind, _, _) = done.action else { return nil }
      // A new data center shows as more machines in the database.
      let tier = kind.tier ?? .database
      return new.count(in: tier) > old.count(in: tier) ? .add(kind) : nil
    }
    if new.hasBiggerMachines(than: old) { changes.append(.resize) }
    self.explanations = explanations.reversed().filter { changes.contains($0.change) }.map {
      $0.text.text(in: after, since: settled)
    }
  }

  /// Whether the learner matched or beat par without help.
  public var isAtPar: Bool { help == nil && price <= par ?? 0 }

  public var priceRow: Row {
    Row(
      label: "a month", before: NumberFormat.dollars(priceBefore),
      after: NumberFormat.dollars(price) + (par.map { ", par \(NumberFormat.dollars($0))" } ?? ""))
  }
}
