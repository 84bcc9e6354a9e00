/// How the store handled an operation's request, as an outside observer saw it. This is exported
/// with each completion for information only. The consistency checks don't use it.
public struct OperationPath: Equatable, Sendable {
  /// A server to which the coordinator sent the request.
  public struct Asked: Equatable, Sendable {
    public enum Answer: String, Sendable {
      case acknowledged, found
      /// The server had no value for the key.
      case nothing
      case refused
    }
    public var node: String
    /// The replica that this server substituted for in a sloppy quorum.
    public var fallbackFor: String?
    /// Whether the server's response counts toward the read or write quorum. False if the key is
    /// being moved to this server and the move has not finished.
    public var counts: Bool
    /// The server's response and its time in nanoseconds; nil if there was none.
    public var answer: Answer?
    public var answeredAt: Int64?
    /// The version of the key that the server held. Depending on the engine, this is a log index or
    /// a timestamp. A timestamp is in nanoseconds on the clock of the write's coordinator.
    public var stamp: Int64?
    /// Whether read repair sent this server a newer version than the one it had.
    public var isRepaired: Bool

    public init(
      node: String, fallbackFor: String?, counts: Bool, answer: Answer?, answeredAt: Int64?,
      stamp: Int64?, isRepaired: Bool
    ) {
      self.node = node
      self.fallbackFor = fallbackFor
      self.counts = counts
      self.answer = answer
      self.answeredAt = answeredAt
      self.stamp = stamp
      self.isRepaired = isRepaired
    }
  }

  /// A replica that was known to have the write in its log at the time the write was acknowledged.
  public struct ReplicaAcknowledgment: Equatable, Sendable {
    public var node: String
    /// The time in nanoseconds at which the primary learned that this replica had the write.
    public var time: Int64

    public init(node: String, time: Int64) {
      self.node = node
      self.time = time
    }
  }

  /// The cache server that received the request.
  public var cache: String?
  /// Whether the cache server had the object, or nil if it did no lookup.
  public var cacheHadIt: Bool?
  public var coordinator: String?
  /// The size of the quorum (R or W), which is the number of responses that the coordinator waited
  /// for.
  public var needed = 0
  public var asked: [Asked] = []
  /// The number of servers that were contacted but are not listed in `asked`.
  public var unlisted = 0
  /// When the coordinator responded, in nanoseconds; nil if it did not.
  public var repliedAt: Int64?
  public var replicas: [ReplicaAcknowledgment] = []
  /// The number of hints that were stored (hinted handoff) for replicas that missed the write.
  public var hints = 0
  /// The number of stale replicas that read repair updated.
  public var repairs = 0
  /// The reason why the operation failed.
  public var reason: String?

  public init() {}
}
