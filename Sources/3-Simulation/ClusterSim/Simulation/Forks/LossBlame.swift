// The ledger counts lost writes. These three rules say which of them a fault is to blame for: in the cost
// of an action, in a trial of `risks`, and in the headline.

/// For how long after an action's period losses still count as the action's. Some come to light only just
/// after a server has restarted or a partition has healed.
struct LossWindow {
  private var delay = SimDuration.seconds(2)

  /// - Parameter end: The end of the period, or nil while it lasts.
  func includes(_ time: Instant, after end: Instant?) -> Bool { time - (end ?? time) <= delay }

  /// A new fault or setting takes the blame from then on.
  mutating func closeWithPeriod() { delay = .zero }

  /// Replicas that are still converging can lose more.
  mutating func keepOpen(at now: Instant, after end: Instant) {
    delay = max(delay, now - end + .seconds(1))
  }
}

extension Fork {
  /// The ledger's count of conflicts around the heal of a fork's network faults.
  public struct HealedConflicts: Sendable {
    fileprivate let beforeHeal: Int
    fileprivate let afterHeal: Int
    fileprivate let concurrent: Int

    public init(before: LostWrites, after: LostWrites) {
      (beforeHeal, afterHeal) = (before.count(.conflict), after.count(.conflict))
      concurrent = after.concurrent
    }
  }

  /// The writes that this fork lost and a baseline didn't, by cause, and those that it overwrote.
  public func lostWrites(beyond anyway: LostWrites, healed: HealedConflicts?, isPartition: Bool)
    -> (lost: [LostWrite.Cause: Int], overwritten: Int)
  {
    let (start, lost) = (start.lostWrites, simulation.lostWrites)
    var extra: [LostWrite.Cause: Int] = [:]
    for cause in LostWrite.Cause.allCases { extra[cause] = lost.count(cause) - anyway.count(cause) }
    // What the heal of a partition overwrites counts in full. A partition also prevents everyday
    // conflicts, but that brings no write back.
    let atHeal = isPartition ? healed.map { $0.afterHeal - $0.beforeHeal } ?? 0 : 0
    // Other conflicts also happen by chance, so a few more than in the baseline prove nothing.
    let with =
      (healed?.afterHeal ?? lost.count(.conflict)) - atHeal - start.count(.conflict)
    let without = anyway.count(.conflict) - start.count(.conflict)
    let isClear =
      Double(with - without) > 3 * Double(with + without).squareRoot()
      || without == 0 && isPartition
    let conflicts = max(0, atHeal + (isClear ? with - without : 0))
    let apart =
      (healed.map { $0.afterHeal - $0.concurrent }
        ?? lost.count(.conflict) - lost.concurrent) - (anyway.count(.conflict) - anyway.concurrent)
    extra[.conflict] = min(conflicts, max(0, apart))
    // With a skewed clock, the everyday conflicts count as its losses, but they are no new ones.
    if !isPartition { extra[.clocks]! -= max(0, without - with) }
    return (extra.filter { $0.value > 0 }, conflicts - extra[.conflict]!)
  }
}

extension Simulation {
  /// What was lost in the incident of which a fault is part. An incident is a series of overlapping faults,
  /// so its count doesn't restart at a further fault or a heal. Without a fault, it is the whole run.
  ///
  /// - Parameter repair: When the incident's faults had ended, if they have.
  public func loss(inIncidentOf known: FaultTimeline?, repairedAt repair: Instant?) -> Loss {
    let start = known.map { known in
      faults.reversed().reduce(known.at) { start, fault in
        fault.endedAt ?? now >= start ? min(start, fault.at) : start
      }
    }
    let before = start.flatMap { start in pastActions.first { $0.at >= start } }
    // What is lost after a new setting is not the doing of a fault that had ended by then.
    let change = repair.flatMap { end in pastActions.first { $0.at > end } }
    return (change?.loss ?? loss).since(before?.loss ?? Loss())
  }
}
