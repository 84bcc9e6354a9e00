/// The actual state of one server of a replica group, which may differ from what other servers
/// believe.
public struct ReplicaServerView: Sendable, Equatable {
  public enum Role: String, Sendable { case primary, replica }
  public let host: NodeID
  /// Whether the server's host is running. If the host is killed or frozen, the other fields show
  /// what is on its disk.
  public let isRunning: Bool
  public let role: Role
  /// Whether the server currently accepts requests. That requires `isReady` and, if fencing is on,
  /// a lease.
  public let isServing: Bool
  /// Whether the primary has replayed its whole log, regardless of whether it holds a lease.
  public var isReady = true
  /// Whether this is a semi-synchronous primary that has stopped waiting for its replicas.
  public var hasFallenBack = false
  public var timeline = 1
  /// `last` is the index of the last entry in the server's log. `applied` is the index of the last
  /// entry that the server has applied.
  public var last: UInt64 = 0
  public var applied: UInt64 = 0
  /// `lagEntries` is how many log entries the server is behind the latest primary. `lag` is the age
  /// of the oldest missing entry, or nil if unknown.
  public var lagEntries = 0
  public var lag: SimDuration? = .zero
  /// With several primaries, how many writes the server lacks from each server of its group.
  public var missingWrites: [Int] = []
  /// Whether the server's log has entries that the latest primary's log lacks.
  public var isDivergent = false
  /// Whether the server reaches its primary again, but their connection waits for TCP's backoff.
  public var waitsForBackoff = false
  /// Whether the voters count the server among the in-sync replicas, as they do the primary.
  public var isInSync = false
  /// Whether the server has no data at all.
  public var isBlank = false
  /// Whether the server can vote and its acknowledgments count toward a quorum. This is false for a
  /// new server until it has caught up.
  public let counts: Bool
  /// The share of an incoming snapshot that has arrived, or nil if none is in flight.
  public let snapshotProgress: Double?
}
