import CellUI
import ClusterSim
import Formatting
import Studies

/// Words the acknowledged work that the run has lost besides its writes, which panel 1 counts.
enum Losses {
  /// Such as `21 items lost, 5 before any fault`. Empty if nothing is lost.
  static func besidesWrites(_ simulation: Simulation) -> [Phrase] {
    let items = simulation.items.lost
    // Appends overlap in a healthy cluster too.
    let early =
      simulation.pastActions.first { $0.at == simulation.faults.first?.at }?.loss.items ?? 0
    let part =
      early < items || simulation.mayHaveLostMoreItems ? ", " + NumberFormat.count(early) : ""
    let period = early > 0 ? part + " before any fault" : " since 00:00"
    // Beside the count of lost writes in panel 1, the items must say what they are.
    let item = simulation.lostWrites.count > 0 ? "appended item" : "item"
    let others =
      (items > 0 ? ["\(simulation.lostItemCount(item)) lost" + period] : [])
      + simulation.workLostInTiers.map { "\(NumberFormat.count($0.count)) \($0.text)" }
    return others.map { Phrase($0, Style(.failed)) }
  }
}

extension Scene {
  /// Whether the present incident has lost acknowledged work.
  var hasLostWork: Bool {
    writesLostInIncident > 0 || incidentLoss.items > 0 && disruptions.isEmpty
  }

  var writesLostInIncident: Int { incidentLoss.harmful }

  var hasLostWritesBeforeIncident: Bool {
    simulation.loss(inIncidentOf: nil, repairedAt: repair).harmful > writesLostInIncident
  }

  /// The keys with several versions, which a database with version vectors keeps instead of losing one.
  var conflictsAfterHeal: Int { isAfterHeal ? simulation.keysWithSiblings() : 0 }

  /// What lost the most writes in the present incident.
  var mainLossCause: LostWrite.Cause? { incidentLoss.mainCause }

  private var isAfterHeal: Bool {
    situation.isRepaired && simulation.lastEndedFault?.action.isPartition == true
  }

  private var incidentLoss: Loss {
    let fault = situation.isRepaired ? simulation.lastEndedFault : disruptions.first
    return simulation.loss(inIncidentOf: fault, repairedAt: repair)
  }

  private var repair: Instant? { situation.isRepaired ? Situation.lastRepair(simulation) : nil }
}

extension Simulation {
  fileprivate var mayHaveLostMoreItems: Bool { !items.isExact || !areLostItemsSettled }

  var mayHaveLostMoreWrites: Bool { !lostWrites.isExact || !areLostWritesSettled }

  /// Such as `5 items`, or `at least 5 items` if that could be too low.
  func lostItemCount(_ noun: String) -> String {
    (mayHaveLostMoreItems ? "at least " : "") + counted(items.lost, noun)
  }
}
