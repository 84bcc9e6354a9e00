/// One line of an operation history, which is either an invocation or a completion.
///
/// The rules are Jepsen's. An operation that ends in `fail` definitely did not happen. One that
/// ends in `info` may have happened or may still happen later, and its process is never used again.
public struct OperationRecord: Equatable, Sendable {
  public enum Kind: String, Sendable { case invoke, ok, fail, info }
  public enum Function: String, Sendable { case read, write, cas, append }

  public var process: Int64
  public var kind: Kind
  public var function: Function
  /// Empty if the history has a single unnamed register.
  public var key: String
  /// The value written or read, or the new value of a compare-and-set. It is nil in three cases: on
  /// a read's invocation, if the read found nothing, and if a completion does not repeat the value.
  public var value: HistoryValue?
  /// The value that a compare-and-set expects to find, or nil for any other operation.
  public var from: HistoryValue?
  /// Whether the line has a value. Without this flag, a compare-and-set from nil to nil would look
  /// like a completion that omits its values.
  public var hasValue: Bool
  /// Nanoseconds; nil if the line has no time, as in some of Jepsen's histories.
  public var time: Int64?
  /// For a successful operation, the position of the version that it read or wrote, in the order
  /// that the store gives the key's versions.
  public var version: Int64?
  /// Whether this is a successful read that found several concurrent values, of which `value` is
  /// one. A register never returns several values, so the checker ignores the read. The check of
  /// the key can then report a violation or `unknown`, but can't pass.
  public var hasSiblings = false
  /// Whether this successful operation read or wrote a version that has no known position among the
  /// key's versions. This happens, for example, when a retried write creates two concurrent
  /// versions. The session guarantees are then reported as `unknown`, unless a violation is found.
  public var isUnordered = false

  /// On `ok`, for stores with vector clocks: the clock of the version written, or of all versions
  /// found. The session guarantees use it in place of `version`.
  public var clock: VersionClock?
  /// On a completion: how many requests the client sent. Exported but not read back, because the
  /// checks do not need it.
  public var attempts = 1
  /// The operation's retries and leader lookups. They are exported but not read back.
  public var steps: [Step] = []
  /// On a completion, how the store handled the operation. This is exported but not read back.
  public var path: OperationPath?

  /// A retry by the client, or a coordinator's attempt to find the leader.
  public struct Step: Equatable, Sendable {
    /// The time of the step, in nanoseconds.
    public var time: Int64
    public var by: String
    public var to: String?
    /// The kind of step. It is `again` for a client's retry, `asked` for a request to the server
    /// `to`, or the outcome of the attempt at that server.
    public var what: String

    public init(time: Int64, by: String, to: String?, what: String) {
      self.time = time
      self.by = by
      self.to = to
      self.what = what
    }
  }

  public init(
    process: Int64, kind: Kind, function: Function, key: String, value: HistoryValue?,
    from: HistoryValue? = nil, time: Int64?, version: Int64? = nil
  ) {
    self.process = process
    self.kind = kind
    self.function = function
    self.key = key
    self.value = value
    self.from = from
    hasValue = value != nil || from != nil
    self.time = time
    self.version = version
  }
}
