/// The trace of one client operation across all hosts.
public struct OperationTrace: Sendable, BitwiseCopyable {
  public enum Outcome: UInt8, Sendable, BitwiseCopyable { case pending, ok, fail, info }

  public enum Reply: Equatable, Sendable {
    case none
    case acknowledged
    /// The replica's reply to a read. The associated value is the timestamp of the version that the
    /// replica found on its disk or in a hint. The timestamp is in nanoseconds, by the clock of the
    /// node that coordinated the write. It is negative if the replica has no value.
    case found(Int64)
    case refused
  }

  /// A replica that was sent the request. The fields are tightly packed, because thousands of these
  /// records are kept and every reply updates one.
  public struct Target: Sendable, BitwiseCopyable {
    private enum Kind: UInt8 { case none, acknowledged, found, refused }
    public internal(set) var node: NodeID
    /// The replica that the request was meant for. It differs from `node` only if `node` is a
    /// fallback that stands in for that replica.
    public internal(set) var intendedReplica: NodeID
    private var kind = Kind.none
    /// Whether the reply counts toward the read or write quorum. A reply doesn't count if it comes
    /// from a future replica that is still receiving the key's data. Nor does it count if it comes
    /// from another location and the consistency level is local.
    public internal(set) var counts: Bool
    /// Whether the coordinator later sent this replica a read repair.
    public internal(set) var repaired = false
    private var version: Int64 = 0
    /// When the reply reached the coordinator, in nanoseconds.
    public internal(set) var repliedAt: Int64 = 0

    init(node: NodeID, intendedReplica: NodeID, counts: Bool) {
      self.node = node
      self.intendedReplica = intendedReplica
      self.counts = counts
    }

    public internal(set) var reply: Reply {
      get {
        switch kind {
        case .none: .none
        case .acknowledged: .acknowledged
        case .found: .found(version)
        case .refused: .refused
        }
      }
      set {
        switch newValue {
        case .none: kind = .none
        case .acknowledged: kind = .acknowledged
        case .found(let found):
          kind = .found
          version = found
        case .refused: kind = .refused
        }
      }
    }

    static let placeholder = Target(node: NodeID(0), intendedReplica: NodeID(0), counts: false)
  }

  /// The operation's number, counted from 1 in order of invocation.
  public internal(set) var number: UInt64 = 0
  /// The value that was written or read. A value is the sequence number of the write that created
  /// it, or 0 for the initial value.
  public internal(set) var value: UInt64 = 0
  /// The version's timestamp in nanoseconds, on the clock of the write's coordinator; negative if
  /// there is none.
  public internal(set) var version: Int64 = -1
  public internal(set) var invoked: Int64 = 0
  public internal(set) var ended: Int64 = 0
  public internal(set) var coordinatedAt: Int64 = 0
  /// When the coordinator replied; 0 if it has not.
  public internal(set) var repliedAt: Int64 = 0
  /// For a stale read, how long the value had been out of date when the read began, in nanoseconds.
  /// `versionsBehind` counts the newer versions that had been acknowledged.
  public internal(set) var staleBy: Int64 = -1
  public internal(set) var process: UInt32 = 0
  public internal(set) var key: UInt32 = 0
  public internal(set) var versionsBehind: Int32 = 0
  public internal(set) var hints: Int32 = 0
  public internal(set) var repairs: Int32 = 0
  /// The server that the client sent the request to, or nil if the client found no server.
  public internal(set) var server: NodeID?
  public internal(set) var coordinator: NodeID?
  public internal(set) var location: UInt8 = 0
  /// The number of replies needed: R or W.
  public internal(set) var needed: UInt8 = 0
  /// How many replicas were contacted; only the first `Self.maxTargets` are recorded.
  public internal(set) var targetCount: UInt8 = 0
  /// The number of attempts that failed before the current attempt.
  public internal(set) var attempt: UInt8 = 0
  /// The index of the last `TraceStep` recorded for this operation, or -1 if there is none.
  var lastStep: Int32 = -1
  public internal(set) var outcome = Outcome.pending
  public internal(set) var failure: FailureReason?
  /// Why the operation failed, is stalled or was stale.
  public internal(set) var cause: Cause.Kind?
  /// Whether that cause has the trait `partitioned`. Without a cause, it means nothing.
  public internal(set) var isAcrossPartition = false
  public internal(set) var isRead = false
  /// Whether the operation reads a static file instead of its key's value.
  var isStatic = false
  /// The cache server that the client or a web server sent the request to.
  public internal(set) var cache: NodeID?
  /// Whether the cache had the object; nil if there was no lookup.
  public internal(set) var cacheHit: Bool?
  var replicas: InlineArray<8, Target> = InlineArray(repeating: .placeholder)

  public static let maxTargets = 8

  public var isStale: Bool { staleBy >= 0 }
  public var isStalled: Bool { outcome == .pending && cause != nil }
  public var isThroughCache: Bool { cache != nil }
  public var isCacheHit: Bool { cacheHit == true }

  /// Whether the operation failed, was stale, or took longer than `slow` nanoseconds.
  @inline(__always)
  func isNotable(slow: Int64) -> Bool {
    switch outcome {
    case .pending: false
    case .fail, .info: true
    case .ok: isStale || ended - invoked > slow
    }
  }
  public var targets: [Target] { (0..<min(Int(targetCount), Self.maxTargets)).map { replicas[$0] } }
  /// The operation's latency, or nil while it is in progress.
  public var latency: SimDuration? {
    outcome == .pending ? nil : SimDuration(nanoseconds: ended - invoked)
  }

  /// Resets the trace so that another operation can reuse it. The records of contacted replicas are
  /// not cleared, because `targetCount` says how many are valid and later requests overwrite them.
  @inline(__always)
  mutating func begin(_ operation: Operation, number: UInt64) {
    self.number = number
    value = operation.value
    version = -1
    invoked = operation.invoked
    ended = 0
    coordinatedAt = 0
    repliedAt = 0
    staleBy = -1
    process = operation.process
    key = operation.key
    versionsBehind = 0
    hints = 0
    repairs = 0
    server = nil
    coordinator = nil
    location = operation.location
    needed = 0
    targetCount = 0
    attempt = 0
    lastStep = -1
    outcome = .pending
    failure = nil
    cause = nil
    isRead = operation.kind == .read
    isStatic = operation.isStatic
    cache = nil
    cacheHit = nil
  }
}
