/// Where primaries have logged the writes that a client may send again. A real server has this in its
/// log, as MongoDB's retryable writes and Kafka's producer IDs, so a primary knows only of the attempts
/// that its own log contains.
struct LoggedAttempts {
  private static let limit = 1 << 16

  /// By the write's value. Never iterate this dictionary: its order is not deterministic.
  private var attempts: [UInt64: [(group: GroupID, write: Versioned)]] = [:]
  /// Whether there were too many, so that a write may have been applied twice.
  private(set) var hasForgotten = false

  mutating func note(_ write: Versioned, inGroup group: GroupID) {
    if attempts.count == Self.limit { (attempts, hasForgotten) = ([:], true) }
    attempts[write.value, default: []].append((group, write))
  }

  mutating func forget(_ value: UInt64) { attempts[value] = nil }

  /// The earlier attempt of a write that a group's log contains.
  func attempt(of value: UInt64, in log: ReplicationLog, ofGroup group: GroupID) -> Versioned? {
    attempts[value]?.first {
      let place = LogPosition(time: $0.write.version.time)
      return $0.group == group && log.contains(place.timelineID, place.position)
    }?.write
  }
}
