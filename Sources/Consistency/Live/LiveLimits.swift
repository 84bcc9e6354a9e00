/// The memory limits of the checker that runs during a simulation. When a limit is reached, the
/// affected answer becomes `unknown`.
public struct LiveLimits: Equatable, Sendable {
  /// The maximum number of events per key that may wait for the outcome of an earlier operation.
  public var waiting = 200_000
  /// The maximum number of writes, over all keys, that have an unknown outcome and have not been
  /// read yet.
  public var unseenWrites = 16_384
  /// The maximum number of tracked sessions. There is one session per pair of process and key.
  public var sessions = 1 << 20
  /// The number of operations of each kind (see `RecentOperations`) that are kept for each key in
  /// order to explain a violation.
  public var recent = 6
  /// How many operations of each kind are kept to explain a violation, for a key whose operations
  /// overlap in time. `recent` is the limit for other keys.
  public var recentOverlapping = 200
  /// The memory limit of the causality check, in 4-byte words. It is lower than
  /// `CheckOptions.causalWords`, because a dashboard stays open all day.
  public var causalWords = 8 << 20
  /// The maximum number of clients whose writes are tracked for causality. With more clients, each
  /// write takes so much memory that the limit `causalWords` would be reached within minutes.
  public var causalWriters = 1000
  /// The maximum number of keys for which a violation is retained.
  public var violations = 1000

  public init() {}
}
