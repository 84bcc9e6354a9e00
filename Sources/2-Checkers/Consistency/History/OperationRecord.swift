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
  /// The value written or read, or the new value of a compare-and-set. It is nil if the record
  /// starts a read, reports a read that found nothing, or is a completion that omits the value.
  public var value: HistoryValue?
  /// The value that a compare-and-set expects to find, or nil for any other operation.
  public var from: HistoryValue?
  /// Whether the history line includes a value. If both `from` and `value` are nil, this flag tells
  /// whether the line said `[nil nil]` or gave no values at all.
  public var hasValue: Bool
  /// The event's time in nanoseconds. It is nil if the line has no time, as in some of Jepsen's
  /// histories.
  public var time: Int64?
  /// The version number that a successful operation read or wrote. The database numbers each key's
  /// versions in increasing order.
  public var version: Int64?
  /// Whether this read succeeded with several concurrent values (siblings). `value` is one of them.
  /// The checker skips such a read, because a register holds only one value. The key's result is
  /// then `unknown`, unless another operation shows a violation.
  public var hasSiblings = false
  /// Whether this successful operation read or wrote a version that can't be ordered relative to
  /// the key's other versions. For example, a retried write may create two concurrent versions. The
  /// session guarantees are then reported as `unknown`, unless a violation is found.
  public var isUnordered = false

  /// The vector clock of a successful operation, if the database uses vector clocks. For a write,
  /// it is the clock of the new version. For a read, it is the merged clock of all versions
  /// returned. Session guarantees are checked against this clock instead of `version`.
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

  /// One step in routing an operation: either the client retries, or the coordinator tries a server
  /// in search of the leader.
  public struct Step: Equatable, Sendable {
    /// The time of the step, in nanoseconds.
    public var time: Int64
    public var by: String
    public var to: String?
    /// The kind of step. `again` is a client's retry, and `asked` is a request to the server named
    /// in `to`. Any other value says how an attempt at that server ended.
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
