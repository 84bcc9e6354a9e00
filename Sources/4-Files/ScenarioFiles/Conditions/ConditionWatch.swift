import ClusterSim

/// Watches a condition and tracks how long it has held without a break.
public struct ConditionWatch: Equatable, Sendable {
  public let condition: Condition
  /// When the condition last became true; nil while it is false.
  public private(set) var heldSince: Instant?
  public private(set) var status: ConditionStatus?

  public init(_ condition: Condition) { self.condition = condition }

  /// Checks the current state. Returns true if the condition has held long enough.
  @discardableResult
  public mutating func update(_ simulation: Simulation) -> Bool {
    let status = condition.status(in: simulation)
    self.status = status
    if !status.holdsNow {
      heldSince = nil
    } else if heldSince.map({ $0 > simulation.now }) ?? true {
      // The condition has just become true, or a rewind has left `heldSince` in the future.
      heldSince = simulation.now
    }
    return heldSince.map { simulation.now - $0 >= condition.holdDuration } ?? false
  }

  /// Returns how long the condition has held so far, as a fraction (0 to 1) of its `holdDuration`.
  /// Returns nil if `holdDuration` is zero.
  public func holdProgress(at now: Instant) -> Double? {
    guard condition.holdDuration > .zero else { return nil }
    guard let heldSince else { return 0 }
    return min(1, (now - heldSince).seconds / condition.holdDuration.seconds)
  }
}
