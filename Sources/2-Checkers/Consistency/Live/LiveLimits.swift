/// The memory limits of the checker that runs during a simulation. When a limit is reached, the
/// affected answer becomes `unknown`.
public struct LiveLimits: Equatable, Sendable {
  /// The maximum number of events per key that may wait for the outcome of an earlier operation.
  public var waiting = 200_000
  /// The maximum number of tracked writes whose outcome is unknown and whose value no read has
  /// returned yet. The limit is shared by all keys.
  public var unseenWrites = 16_384
  /// The maximum number of tracked sessions. There is one session per pair of process and key.
  public var sessions = 1 << 20
  /// How many recent operations are kept for each key in order to explain a violation. The limit
  /// applies separately to reads, successful writes and writes with an unknown outcome.
  public var recent = 6
  /// The number of operations kept per key as evidence of a violation, if the key has concurrent
  /// operations. For other keys, the limit is `recent`.
  public var recentOverlapping = 200
  /// The memory limit of the causality check, in 4-byte words. It is lower than the limit for
  /// checking a file (`CheckOptions.causalWords`), because the dashboard may run for hours.
  public var causalWords = 8 << 20
  /// The maximum number of clients whose writes are tracked for causality. With more clients, each
  /// write takes so much memory that the limit `causalWords` would be reached within minutes.
  public var causalWriters = 1000
  /// The maximum number of violations to keep, with at most one per key.
  public var violations = 1000

  public init() {}
}
