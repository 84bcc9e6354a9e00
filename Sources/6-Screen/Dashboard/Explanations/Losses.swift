import CellUI
import ClusterSim
import Formatting
import Studies

/// Divides the run's lost work between the present incident and what has another cause.
struct Losses {
  /// The writes that the present incident lost, or the whole run if there is no incident.
  private(set) var writes = 0
  private var items = 0
  /// Whether the incident's losses are worth a place in the headline. Conflicts, which a healthy
  /// cluster can have, are so only after a partition or if they take at least 1% of the writes.
  private(set) var areNotable = false
  /// Whether conflicts have lost writes that were acknowledged since the last change.
  private let conflictsContinue: Bool
  /// Whether the latest action is a fault, to which only its own losses may be attributed.
  private let followsFault: Bool
  /// Whether the run without the latest fault loses items too, and not measurably fewer.
  private var losesItemsAnyway = false
  /// The writes that were lost since the latest fault, but through an earlier one.
  private var inherited = 0
  private let simulation: Simulation
  private let isRepaired: Bool

  init(_ scene: Scene) {
    let (simulation, start) = (scene.simulation, scene.episodeStart)
    (self.simulation, isRepaired) = (simulation, scene.situation.isRepaired)
    let before = start.flatMap { start in simulation.pastActions.first { $0.at >= start } }
    let lost = simulation.loss.since(before?.loss ?? Loss())
    let recent = Self.recentConflicts(simulation)
    let fault = scene.diagnosis.lastAction.flatMap { $0.isFault ? $0 : nil }
    (conflictsContinue, followsFault) = (recent.count > 0, fault != nil)
    (writes, items) = (max(0, lost.writes), lost.items)
    var conflicts = lost.conflicts
    if let fault, !Self.isProven(fault.cost?.lostWrites) {
      (writes, conflicts) = (max(0, lost.writes - lost.conflicts), 0)
      let baseline = fault.cost?.baselineLoss ?? Loss()
      let actual = fault.cost?.actualLoss ?? Loss()
      if 2 * (baseline.writes - baseline.conflicts) > actual.writes - actual.conflicts {
        (inherited, writes) = (writes, 0)
      }
    }
    if let cost = fault?.cost, cost.baselineLoss.items > 0, !Self.isProven(cost.lostItems) {
      (losesItemsAnyway, items) = (true, 0)
    }
    let followsPartition =
      isRepaired
      && simulation.faults.contains { $0.action.isPartition && $0.at >= start ?? scene.now }
    areNotable =
      items > 0 || writes > conflicts
      || writes > 0 && (followsPartition || 100 * recent.count >= max(200, recent.writes))
  }

  private static func isProven(_ loss: ActionCost.Finding?) -> Bool {
    if case .cost(1...)? = loss { true } else { false }
  }

  /// The conflicts and the acknowledged writes since the last change, which may have ended them.
  private static func recentConflicts(_ simulation: Simulation) -> (count: Int, writes: Int) {
    let change = simulation.pastActions.last { !$0.action.isOperation }
    let served = simulation.metrics.outcomes.total - (change?.before ?? Outcomes())
    let count = simulation.lostWrites.count(.conflict) - (change?.loss.conflicts ?? 0)
    // Conflicts between earlier writes are still counted for a moment after the change.
    let latest = simulation.lostWrites.latest.last { $0.cause == .conflict }
    let continues = latest.map { $0.acknowledged >= change?.at ?? .zero } ?? false
    return (continues ? count : 0, served[.write].succeeded)
  }

  // MARK: Wording

  /// Alternative phrases for the incident's losses, from longest to shortest. They name conflicts,
  /// which happen with or without a fault. Empty if there is nothing to report.
  var wordings: [Phrase] {
    let (lost, total) = (simulation.lostWrites, simulation.loss.writes)
    if items > 0 {
      let also = writes > 0 ? ", and \(counted(writes, "write"))" : ""
      return [
        "\(counted(items, "acknowledged item is", "acknowledged items are")) lost\(also).",
        "\(counted(items, "item")) lost\(also).",
      ].map { .bold((simulation.items.isExact ? "" : "At least ") + $0, .failed) }
    }
    let areConflicts = total == lost.count(.conflict)
    guard writes > 0, areNotable || areConflicts && conflictsContinue else { return [] }
    let all = simulation.lostWork.map { "\(NumberFormat.count($0.count)) \($0.text)" }
    let kind = areConflicts ? "overwritten in conflicts" : all.count == 1 ? lost.breakdown : nil
    let brief = "\(counted(writes, writes < total ? "more write" : "write")) lost"
    let wordings = [
      writes < total ? nil : all.joined(separator: ", ") + (kind.map { " (\($0))" } ?? ""),
      areConflicts ? brief + " (conflicts)" : nil,
      areConflicts && !isRepaired ? nil : brief,
    ]
    let bound = lost.isExact ? "" : "At least "
    return wordings.compactMap { $0 }.map {
      areNotable ? .bold(bound + $0 + ".", .failed) : Phrase(bound + $0 + ".")
    }
  }

  /// Alternative phrases for the losses that go on after the latest fault, but aren't due to it.
  var olderWordings: [Phrase] {
    guard followsFault, writes == 0, items == 0 else { return [] }
    if inherited > 0 {
      let cause = simulation.faults.dropLast().last(where: \.mayLoseWrites)
      let lost = Phrase.bold("\(counted(inherited, "write")) lost.", .failed)
      let named = cause.map { "Earlier fault (\(ChoiceBars.name(of: $0.action, simulation))): " }
      return [named, "Earlier fault: "].compactMap { $0 }.map { Phrase($0) + lost }
    }
    if losesItemsAnyway {
      let count = NumberFormat.count(simulation.loss.items)
      return ["appends lose items (\(count) in this run).", "appends lose items."].map {
        Phrase("As before, " + $0)
      }
    }
    guard conflictsContinue else { return [] }
    let count = NumberFormat.count(simulation.lostWrites.count(.conflict))
    return ["conflicts lose writes (\(count) in this run).", "conflicts lose writes."].map {
      Phrase("As before, " + $0)
    }
  }

  /// Counts the items or writes that the run has lost, if the latest fault has lost none of them.
  var olderCount: Phrase {
    if losesItemsAnyway {
      return .soft("not from this fault: \(counted(simulation.loss.items, "item")) lost")
    }
    let lost = simulation.lostWrites
    guard followsFault, writes == 0, let cause = lost.causes.first else { return "" }
    let name = lost.causes.count > 1 ? "" : " (\(cause == .conflict ? "conflicts" : cause.name))"
    return .soft("not from this fault: \(counted(lost.count, "write")) lost\(name)")
  }
}

extension FaultTimeline {
  var mayLoseWrites: Bool {
    switch action {
    case .kill, .wipe, .outage, .partition: true
    default: false
    }
  }
}
