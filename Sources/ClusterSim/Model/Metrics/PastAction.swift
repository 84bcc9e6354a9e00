/// An action, with the state of the cluster and its clients just before it.
public struct PastAction: Sendable {
  public let action: Action
  public let at: Instant
  /// Whether the action was scheduled by the scenario. If false, the user took the action.
  public let isPlanned: Bool
  /// The request outcomes in all locations, from the start of the run until the action.
  public let before: Outcomes
  /// The number of keys whose replicas had diverged, and the number of writes that nodes had
  /// missed, just before the action.
  public let differingKeys: Int
  public let pendingHints: Int
  /// The number of acknowledged writes that had been lost before the action.
  public let lostWrites: Int
  /// The total of `Simulation.lostWork` before the action. The total includes work lost by tiers.
  public let lostWork: Int
  /// The number of key replicas that had been moved before this action because nodes joined or
  /// left.
  public let keysMoved: Int

  /// How many actions are kept.
  static let capacity = 64
}
