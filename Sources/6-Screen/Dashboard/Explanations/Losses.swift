import CellUI
import ClusterSim
import Formatting
import Studies

/// Says when and why the run lost acknowledged work. Panel 1 has the total.
enum Losses {
  private struct Part {
    var count: Int
    /// Nil for the conflicts that a heal has decided.
    var cause: LostWrite.Cause?
  }

  /// Wordings from long to short, such as `20 lost at the heal, 3 more in conflicts`. The shorter ones
  /// leave out the smallest parts: `23 lost (20 at the heal)`. Empty if nothing is lost.
  static func wordings(_ simulation: Simulation) -> [Phrase] {
    let lost = simulation.lostWrites
    let atHeals = lostAtHeals(simulation)
    let byCause = lost.causes.map {
      Part(count: lost.count($0) - ($0 == .conflict ? atHeals : 0), cause: $0)
    }
    let writes = ([Part(count: atHeals)] + byCause).filter { $0.count > 0 }.sorted {
      $0.count > $1.count
    }
    let items = simulation.items.lost
    // Appends overlap in a healthy cluster too.
    let early =
      simulation.pastActions.first { $0.at == simulation.faults.first?.at }?.loss.items ?? 0
    let part =
      early < items || simulation.mayHaveLostMoreItems ? ", " + NumberFormat.count(early) : ""
    let period = early > 0 ? part + " before any fault" : " since 00:00"
    // Beside the count of lost writes in panel 1, the items must say what they are.
    let item = lost.count > 0 ? "appended item" : "item"
    let others =
      (items > 0 ? ["\(simulation.lostItemCount(item)) lost" + period] : [])
      + simulation.workLostInTiers.map {
        "\(NumberFormat.count($0.count)) \($0.text)" + crashOfTier(simulation)
      }
    // After a count of items, a bare number would seem to be a part of it.
    let noun = others.isEmpty ? "" : plural(lost.count, " write", " writes")
    let bound = simulation.mayHaveLostMoreWrites ? "at least " : ""
    return (0..<others.count + writes.count).reversed().map { last in
      var shown = writes.prefix(max(0, last + 1 - others.count))
      // The losses at a heal are conflicts too.
      let heal = shown.firstIndex { $0.cause == nil }
      var inclusion = ""
      if let index = shown.firstIndex(where: { $0.cause == .conflict }), index < heal ?? .max {
        shown[index].count += atHeals
        if let heal {
          shown.remove(at: heal)
          inclusion = " (\(NumberFormat.count(atHeals)) at the heal)"
        }
      }
      let isWhole = shown.isEmpty || shown.reduce(0) { $0 + $1.count } >= lost.count
      let counts = shown.enumerated().map { index, part in
        let when = part.cause.map { reason($0, simulation) } ?? "at the heal"
        let verb = !isWhole ? "" : index == 0 ? noun + " lost" : " more"
        let count = (isWhole && index == 0 ? bound : "") + NumberFormat.count(part.count)
        return "\(count)\(verb) \(when)\(part.cause == .conflict ? inclusion : "")"
      }
      let total =
        "\(bound)\(NumberFormat.count(lost.count))\(noun) lost (\(counts.joined(separator: ", ")))"
      let parts = others.prefix(last + 1) + (isWhole ? counts : [total])
      return Phrase(parts.joined(separator: ", "), Style(.failed))
    }
  }

  /// Dates the only crash of a tier such as the bank, whose row a short panel may lack.
  private static func crashOfTier(_ simulation: Simulation) -> String {
    let crashes = simulation.faults.filter {
      $0.action.isCrash && $0.host.flatMap(simulation.hostID).map(simulation.host)?.kind == .tier
    }
    return crashes.count == 1
      ? " (\(NumberFormat.clock(wholeSeconds: crashes[0].at)))" : ""
  }

  /// The conflicts between the end of each partition and the recovery from it.
  private static func lostAtHeals(_ simulation: Simulation) -> Int {
    let actions = simulation.pastActions.filter { !$0.action.isOperation }
    let partitions = simulation.faults.filter(\.action.isPartition)
    return partitions.uniqued(by: \.endedAt).reduce(0) { sum, partition in
      guard let heal = actions.first(where: { $0.at == partition.endedAt }) else { return sum }
      let next = actions.first { $0.at > heal.at }?.loss ?? simulation.loss
      let untilRecovery = partition.recovered == nil ? .max : partition.lostWrites - heal.lostWrites
      return sum + max(0, min(untilRecovery, next.conflicts - heal.loss.conflicts))
    }
  }

  private static func reason(_ cause: LostWrite.Cause, _ simulation: Simulation) -> String {
    let writes = simulation.lostWrites.newest.filter { $0.cause == cause }
    let times = writes.map { write in
      // The old primary discards its writes only when it returns, which can be after more failovers.
      let earlier = simulation.failovers.map(\.promotedAt).filter { $0 <= write.at }
      let promotion = earlier.first { $0 >= write.acknowledged } ?? earlier.last
      // And the replicas of a wiped primary lose theirs only when they resync.
      let wipe = simulation.pastActions.last { $0.action.isWipe && $0.at <= write.at }?.at
      let crash = simulation.faults.last { $0.action.isCrash && $0.at <= write.at }?.at
      let origin: Instant? =
        switch cause {
        case .failover: promotion
        case .wiped: wipe ?? crash
        case .unsynced: crash
        default: nil
        }
      return NumberFormat.clock(wholeSeconds: origin ?? write.at)
    }.uniqued
    // Only the newest losses are kept, and the others may be those of an earlier crash or failover.
    let areAllKept = writes.count == simulation.lostWrites.count(cause)
    let trigger = writes.first.flatMap { write in simulation.pastActions.last { $0.at <= write.at }
    }
    let before = simulation.pastActions.first { $0.at == trigger?.at }?.loss ?? Loss()
    let isOneTime = areAllKept || before.writes <= before.conflicts
    let when = times.count == 1 && isOneTime ? " at " + times[0] : ""
    let promotions = simulation.failovers.map { NumberFormat.clock(wholeSeconds: $0.promotedAt) }
    let failovers = areAllKept ? times : promotions.uniqued
    return switch cause {
    // Under "What it cost", the conflicts of a healthy cluster would be taken for an action's.
    case .conflict where simulation.pastActions.first?.loss.conflicts ?? 0 > 0:
      "in conflicts since 00:00"
    case .conflict: "in conflicts"
    case .clocks: "to clock skew"
    case .repeated: "to retries"
    case .splitBrain: "in the split brain"
    case .hints: "with dropped hints"
    case .message: "with dropped messages"
    case .failover: failovers.count == 1 ? "in the failover at " + failovers[0] : "in failovers"
    case .wiped: "with the wiped disk" + when
    case .unsynced: "in the crash" + when
    case .cache: "with the cache" + when
    case .queue: "with the queue" + when
    }
  }
}

extension Scene {
  /// Whether the present incident has lost acknowledged work. Conflicts also happen in a healthy
  /// cluster, so they count only during the recovery from a partition.
  var hasLostWork: Bool {
    let before = incidentStart.flatMap { start in simulation.pastActions.first { $0.at >= start } }
    let lost = simulation.loss.since(before?.loss ?? Loss())
    let isHeal = situation.isRepaired && simulation.lastEndedFault?.action.isPartition == true
    return lost.writes > (isHeal ? 0 : lost.conflicts)
      || lost.items > 0 && disruptions.isEmpty
  }

  /// The start of the newest active fault or, during recovery, of the earliest fault that the
  /// cluster is recovering from. Nil if the cluster is healthy.
  private var incidentStart: Instant? {
    guard situation.isRepaired, let last = simulation.lastEndedFault else {
      return disruptions.last?.at
    }
    return simulation.faults.first { $0.endedAt ?? now >= last.at }?.at
  }
}

extension Simulation {
  fileprivate var mayHaveLostMoreItems: Bool { !items.isExact || !areLostItemsSettled }

  var mayHaveLostMoreWrites: Bool { !lostWrites.isExact || !areLostWritesSettled }

  /// Such as `5 items`, or `at least 5 items` if that could be too low.
  func lostItemCount(_ noun: String) -> String {
    (mayHaveLostMoreItems ? "at least " : "") + counted(items.lost, noun)
  }
}
