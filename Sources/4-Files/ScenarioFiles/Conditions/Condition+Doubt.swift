import ClusterSim

extension Condition {
  /// Why the condition may be false although it holds: it holds only with a count of losses that is
  /// incomplete, and a higher count would break it. Nil if there is no such doubt.
  public func doubt(in simulation: Simulation) -> String? {
    let holding = alternatives.filter {
      $0.allSatisfy { $0.status(in: simulation, since: nil).holds }
    }
    let doubts = holding.map { $0.lazy.compactMap { $0.doubt(in: simulation) }.first }
    return doubts.contains(nil) ? nil : doubts.first ?? nil
  }
}

extension Condition.Clause {
  fileprivate func doubt(in simulation: Simulation) -> String? {
    guard case .measured(let name, _) = metric, case .number(let limit) = threshold else {
      return nil
    }
    switch comparison {
    case .greater, .greaterOrEqual: return nil
    case .notEqual where metric.value(in: simulation) ?? 0 > limit: return nil
    case .less, .lessOrEqual, .equal, .notEqual: break
    }
    let (isExact, isSettled): (Bool, Bool)
    switch name {
    case "lost_items":
      (isExact, isSettled) = (simulation.items.isExact, simulation.areLostItemsSettled)
    case "lost_writes", "lost_writes.conflict":
      (isExact, isSettled) = (simulation.lostWrites.isExact, simulation.areLostWritesSettled)
    case _ where name.hasPrefix("lost_writes."):
      (isExact, isSettled) = (simulation.lostWrites.isExact, !simulation.hasWritesInDoubt)
    default: return nil
    }
    if !isExact { return "the count is only a lower bound, because a record is full" }
    if isSettled { return nil }
    return simulation.hasWritesInDoubt
      ? "the only copy of a write is still under way"
      : "the count will rise when the replicas converge"
  }
}
