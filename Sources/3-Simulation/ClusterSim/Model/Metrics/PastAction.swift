/// An action that has been applied, with a snapshot of the cluster and client metrics taken just
/// before it.
public struct PastAction: Sendable {
  public let action: Action
  public let at: Instant
  /// Whether the action was scheduled by the scenario. If false, the user took the action.
  public let isPlanned: Bool
  /// The request outcomes in all locations, from the start of the run until the action.
  public let before: Outcomes
  /// The number of keys whose replicas had diverged just before the action.
  public let differingKeys: Int
  /// The number of hints that were waiting for delivery just before the action.
  public let pendingHints: Int
  /// The harm to clients just before the action. It includes work that was lost outside the
  /// database, such as the jobs of a message queue.
  public let loss: Loss
  /// The number of key replicas that joins and decommissions had moved by the time of this action.
  public let keysMoved: Int

  /// The maximum number of past actions that the simulation remembers.
  static let capacity = 64
}
