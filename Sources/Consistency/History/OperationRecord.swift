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
  /// The operation's key. It is empty if the history has a single unnamed register.
  public var key: String
  /// The value written or read, or the new value of a compare-and-set. It is nil in three cases: on
  /// a read's invocation, if the read found nothing, and if a completion does not repeat the value.
  public var value: HistoryValue?
  /// The value that a compare-and-set expects to find, or nil for any other operation.
  public var from: HistoryValue?
  /// Whether the line has a value. Without this flag, a compare-and-set from nil to nil would look
  /// like a completion that omits its values.
  public var hasValue: Bool
  /// The event's time in nanoseconds. It is nil if the line has no time, as in some of Jepsen's
  /// histories.
  public var time: Int64?
  /// The version number that a successful operation read or wrote. The database numbers each key's
  /// versions in increasing order.
  public var version: Int64?
  /// Whether this is a successful read that found several concurrent values, of which `value` is
  /// one. A register never returns several values, so the checker ignores the read. The result for
  /// the key is then either a violation or `unknown`.
  public var hasSiblings = false
  /// Whether this successful operation read or wrote a version that has no known position among the
  /// key's versions. This happens, for example, when a retried write creates two concurrent
  /// versions. The session guarantees are then reported as `unknown`, unless a violation is found.
  public var isUnordered = false

  /// For a successful operation on a database with vector clocks, the clock of the version that was
  /// written, or the merged clock of all versions that were read. The check of the session
  /// guarantees uses this clock in place of `version`.
  public var clock: VersionClock?
  /// The number of requests that the client sent, including retries. It is written to the history
  /// file with the completion, but is ignored when a file is read.
  public var attempts = 1
  /// The operation's retries and leader lookups. They are written to the history file, but are
  /// ignored when a file is read.
  public var steps: [Step] = []
  /// How the database handled the operation. It is written to the history file with the completion,
  /// but is ignored when a file is read.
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
