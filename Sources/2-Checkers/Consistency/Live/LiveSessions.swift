/// Checks the session guarantees, such as read your writes, while a history is being recorded. It
/// applies the same rules as `SessionCheck`. For each process and key, it keeps the newest version
/// written and the newest version read.
struct LiveSessions: Sendable {
  private struct Session: Sendable {
    var process: Int64
    var written: Int64
    var read: Int64
    /// The newest value that the session has written, and the newest that it has read. Values are
    /// tracked as well as versions because a retried write can store one value under several
    /// versions. Comparing versions alone could then wrongly report a read of that value as stale.
    var writtenValue: ValueTable.ID = -1
    var readValue: ValueTable.ID = -1
    /// Whether a later write of this session got a lower version than `written`, as under clock skew.
    var isRewritten = false
  }

  /// For each key, the client sessions that have used it.
  private var sessions: ContiguousArray<ContiguousArray<Session>> = []
  private var count = 0
  private let limit: Int
  /// A bit set of the processes whose last operation has an unknown outcome. Such a process issues
  /// no further operations.
  private var retired: ContiguousArray<UInt64> = []
  private(set) var breaches = [Int](repeating: 0, count: SessionGuarantee.allCases.count)
  /// Whether some operations went unchecked, because there were too many sessions to track or an
  /// operation had no version. The check can then still find violations, but can't confirm that the
  /// session guarantees hold.
  private(set) var isIncomplete = false

  private static let none = Int64.min

  init(limit: Int) { self.limit = limit }

  mutating func retire(_ process: Int64) {
    guard process >= 0, process >> 6 < 1 << 20 else { return }
    while retired.count <= Int(process >> 6) { retired.append(0) }
    retired[Int(process >> 6)] |= 1 << UInt64(process & 63)
  }

  private func isRetired(_ process: Int64) -> Bool {
    process >= 0 && process >> 6 < retired.count
      && retired[Int(process >> 6)] >> UInt64(process & 63) & 1 == 1
  }

  /// Records that an operation could not be checked. From then on, a session guarantee is reported
  /// as `unknown` unless it is known to be violated.
  mutating func leaveOpen() { isIncomplete = true }

  mutating func broke(_ guarantee: SessionGuarantee) { breaches[Self.slot(guarantee)] += 1 }

  func answer(_ guarantee: SessionGuarantee) -> Answer {
    if breaches[Self.slot(guarantee)] > 0 { return .no }
    return isIncomplete ? .unknown : .yes
  }

  static func slot(_ guarantee: SessionGuarantee) -> Int {
    switch guarantee {
    case .readYourWrites: 0
    case .monotonicReads: 1
    case .monotonicWrites: 2
    case .writesFollowReads: 3
    }
  }

  /// Records an acknowledged operation of a client process, and checks it against the session
  /// guarantees.
  mutating func note(
    process: Int64, key: UInt32, isWrite: Bool, value: ValueTable.ID, version: Int64?
  ) {
    guard let slot = session(process, Int(key)), let version else {
      isIncomplete = true
      return
    }
    let session = sessions[Int(key)][slot]
    if isWrite {
      if session.written > version { breaches[2] += 1 }
      if session.read > version { breaches[3] += 1 }
      sessions[Int(key)][slot].isRewritten =
        session.written > version && session.writtenValue != value
      if session.written < version {
        sessions[Int(key)][slot].written = version
        sessions[Int(key)][slot].writtenValue = value
      }
    } else {
      let missesWrite =
        session.writtenValue == value ? session.isRewritten : session.written > version
      if missesWrite { breaches[0] += 1 }
      if session.read > version, session.readValue != value { breaches[1] += 1 }
      if session.read < version {
        sessions[Int(key)][slot].read = version
        sessions[Int(key)][slot].readValue = value
      }
    }
  }

  private mutating func session(_ process: Int64, _ key: Int) -> Int? {
    while sessions.count <= key { sessions.append([]) }
    if let slot = sessions[key].firstIndex(where: { $0.process == process }) { return slot }
    if sessions[key].count >= 64, !retired.isEmpty {
      let before = sessions[key].count
      sessions[key] = sessions[key].filter { !isRetired($0.process) }
      count -= before - sessions[key].count
    }
    guard count < limit else { return nil }
    count += 1
    sessions[key].append(Session(process: process, written: Self.none, read: Self.none))
    return sessions[key].count - 1
  }
}
