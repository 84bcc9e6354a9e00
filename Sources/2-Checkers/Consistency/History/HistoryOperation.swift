/// One operation of a history: an invocation paired with its completion. Its key and values are
/// interned as integer IDs.
struct HistoryOperation: Sendable {
  enum Outcome: UInt8, Sendable {
    /// The operation took effect between its invocation and its completion.
    case ok
    /// The operation certainly did not take effect.
    case fail
    /// The operation may take effect at any time after its invocation, or never. It ended with
    /// `info` or has no completion.
    case open
  }

  var process: Int64
  /// The number of the operation's session. A session consists of a process's operations up to the
  /// first one with an unknown outcome (`info`). The session ends there, because that operation
  /// can't be ordered relative to later ones.
  var session: Int32
  var function: OperationRecord.Function
  var outcome: Outcome
  /// Whether this is a read that returned several concurrent values (siblings). The checker skips
  /// such a read, so the key's verdict is `unknown` unless other operations prove a violation.
  var hasSiblings = false
  /// True if the version that was read or written cannot be ordered relative to the key's other
  /// versions.
  var isUnordered = false
  var key: Int32
  /// The value that was written or read. For a compare-and-set, this is the new value.
  var value: ValueTable.ID
  /// The value that a compare-and-set expects to find.
  var from: ValueTable.ID
  /// The positions of the invocation and the completion in the history. The latter is `never` if
  /// the operation did not complete.
  var invoke: Int32
  var complete: Int32
  /// The line number of the operation's invocation, counted from 1.
  var line: Int32
  // The operation's start and end times. An unknown time is stored as a sentinel value, because an
  // optional would take twice the memory and histories have millions of operations. The struct's
  // fields are also ordered to avoid padding.
  private var times = (Self.unknown, Self.unknown)
  private var knownVersion = Self.unknown
  /// The vector clock, if the database uses them. For a write, it is the clock of the new version.
  /// For a read, it is the merged clock of all versions returned.
  var clock: VersionClock?

  static let never = Int32.max
  private static let unknown = Int64.min

  init(
    process: Int64, session: Int32, function: OperationRecord.Function, outcome: Outcome,
    key: Int32, value: ValueTable.ID, from: ValueTable.ID, invoke: Int32, complete: Int32,
    invokeTime: Int64?, completeTime: Int64?, version: Int64?, line: Int32
  ) {
    (self.process, self.session, self.function) = (process, session, function)
    (self.outcome, self.key, self.value, self.from) = (outcome, key, value, from)
    (self.invoke, self.complete, self.line) = (invoke, complete, line)
    times = (invokeTime ?? Self.unknown, completeTime ?? Self.unknown)
    knownVersion = version ?? Self.unknown
  }

  var invokeTime: Int64? {
    get { times.0 == Self.unknown ? nil : times.0 }
    set { times.0 = newValue ?? Self.unknown }
  }

  var completeTime: Int64? {
    get { times.1 == Self.unknown ? nil : times.1 }
    set { times.1 = newValue ?? Self.unknown }
  }

  var version: Int64? {
    get { knownVersion == Self.unknown ? nil : knownVersion }
    set { knownVersion = newValue ?? Self.unknown }
  }

  /// Whether the operation is a successful write, append or compare-and-set.
  var isSetter: Bool { function != .read && outcome == .ok }
}
