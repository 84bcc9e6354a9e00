/// One line of the event log.
public struct LogEntry: Sendable, Equatable {
  public let at: Instant
  public let kind: Kind
  public let text: String
  /// The trace number of the client operation that this line is about, if any.
  public var operation: UInt64?
  public var milestone: Milestone?
  public var hostEvent: HostEvent?

  /// The point in an action's timeline that a line reports.
  public enum Milestone: Sendable, Equatable {
    case detected(Action, after: SimDuration)
    case recovered(Action, after: SimDuration)
    /// A planned action could not be done.
    case refused
  }

  public enum Kind: String, Sendable {
    /// An action that the user took.
    case you
    /// An action that the scenario scheduled.
    case plan
    case membership, storage, ring, cache, client, path

    /// The name used in exported files.
    public var name: String { rawValue }
  }
}

/// A bounded log of the latest entries. Older entries are dropped and only counted.
public struct EventLog: Sendable {
  static let capacity = 512
  private var ring: [LogEntry] = []
  private var start = 0
  /// A buffer that keeps log entries until they are exported. It is nil unless the log is being
  /// recorded.
  var recorder: RunRecorder<LogEntry>?
  /// The number of entries ever logged.
  public private(set) var total = 0

  mutating func append(_ entry: LogEntry) {
    total += 1
    recorder?.append(entry)
    if ring.count < Self.capacity {
      ring.append(entry)
    } else {
      ring[start] = entry
      start = (start + 1) % Self.capacity
    }
  }

  /// The number of entries still kept.
  public var count: Int { ring.count }

  /// Returns an entry, counting back from the end of the log. An `age` of 0 returns the latest
  /// entry.
  public func latest(_ age: Int) -> LogEntry {
    precondition(age >= 0 && age < ring.count, "log entry \(age) of \(ring.count)")
    return ring[(start + ring.count - 1 - age) % ring.count]
  }
}
