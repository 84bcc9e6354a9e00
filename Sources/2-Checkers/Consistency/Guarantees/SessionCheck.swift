/// Checks the session guarantees, such as read your writes, for one key.
///
/// The check needs the order of the key's versions, which it takes from each record's `version`
/// field. If the records have no versions but every written value is unique, the check passes a
/// guarantee as long as some order of the values satisfies it.
struct SessionCheck {
  /// A violation of a session guarantee. It lists the operations involved, in order. They all
  /// belong to one process and one key.
  struct Breach: Equatable {
    var guarantee: SessionGuarantee
    var operations: [Int32]
  }

  private(set) var answers: [SessionGuarantee: Answer]
  private(set) var breaches: [Breach] = []

  private let operations: ContiguousArray<HistoryOperation>
  /// The indices in `operations` of the key's operations that definitely took effect.
  private let numbers: [Int32]
  private let initial: ValueTable.ID
  /// The indices of all operations on the key, in order of invocation.
  private let all: [Int32]

  /// Runs the check. `numbers` holds the indices of one key's operations, in order of invocation.
  /// Pass `isLinearizable` if the key is known to be linearizable, which implies all session
  /// guarantees.
  init(
    _ operations: ContiguousArray<HistoryOperation>, _ numbers: [Int32], initial: ValueTable.ID,
    isLinearizable: Bool
  ) {
    self.operations = operations
    all = numbers
    self.numbers = numbers.filter {
      operations[Int($0)].outcome == .ok || operations[Int($0)].hasSiblings
    }
    self.initial = initial
    answers = Dictionary(uniqueKeysWithValues: SessionGuarantee.allCases.map { ($0, .yes) })
    if self.numbers.contains(where: { operations[Int($0)].isUnordered }) {
      // Some versions have no known order, so the checker can't confirm that the guarantees hold.
      // It can still find violations among the operations that have vector clocks.
      checkByClock()
      markUnknown(SessionGuarantee.allCases)
      return
    }
    let hasVersions = self.numbers.contains { operations[Int($0)].version != nil }
    if self.numbers.contains(where: { operations[Int($0)].clock != nil }) {
      checkByClock()
    } else if hasVersions {
      checkByVersion()
    } else if isLinearizable {
      return
    } else if let order = ValueOrder(operations, numbers, initial: initial) {
      checkByValue(order)
    } else {
      for guarantee in SessionGuarantee.allCases { answers[guarantee] = .unknown }
    }
  }

  private mutating func found(_ breach: Breach) {
    if answers[breach.guarantee] != .no { breaches.append(breach) }
    answers[breach.guarantee] = .no
  }

  private mutating func markUnknown(_ guarantees: [SessionGuarantee]) {
    for guarantee in guarantees where answers[guarantee] == .yes { answers[guarantee] = .unknown }
  }
}

// This extension checks the session guarantees by comparing version numbers.
extension SessionCheck {
  /// The reads and writes that one process has made on this key so far.
  private struct Session {
    var count = 0
    var lacksRead = false
    var lacksWrite = false
    var newestWrite: (version: Int64, number: Int32)?
    var newestRead: (version: Int64, number: Int32)?
    /// The last write, if it got a lower version than `newestWrite`, as under clock skew.
    var rewrite: Int32?
  }

  private mutating func checkByVersion() {
    let versions = versionsByValue()
    var sessions: [Int32: Session] = [:]
    for number in numbers {
      let operation = operations[Int(number)]
      var session = sessions[operation.session] ?? Session()
      session.count += 1
      if operation.function != .write {
        let isRead = operation.function == .read
        let value = isRead ? operation.value : operation.from
        let version = (isRead ? operation.version : nil) ?? versions[value]
        // A compare-and-set records only the version that it wrote, so the version that it read
        // must be inferred from the value. If that version can't be inferred, the operation counts
        // only as a write.
        if isRead || version != nil { read(number, version, &session) }
      }
      if operation.function != .read { write(number, operation.version, &session) }
      if session.count > 1 {
        if session.lacksRead {
          markUnknown([.readYourWrites, .monotonicReads, .writesFollowReads])
        }
        if session.lacksWrite {
          markUnknown([.readYourWrites, .monotonicWrites, .writesFollowReads])
        }
      }
      sessions[operation.session] = session
    }
  }

  private mutating func read(_ number: Int32, _ version: Int64?, _ session: inout Session) {
    guard let version else {
      session.lacksRead = true
      return
    }
    if let newest = session.newestWrite, newest.version > version,
      !isSameWrite(newest.number, number)
    {
      found(Breach(guarantee: .readYourWrites, operations: [newest.number, number]))
    }
    // A process that writes 1, writes 2 and reads 1 has missed its own write, whatever the versions.
    if let newest = session.newestWrite, let rewrite = session.rewrite,
      isSameWrite(newest.number, number)
    {
      found(Breach(guarantee: .readYourWrites, operations: [newest.number, rewrite, number]))
    }
    if let newest = session.newestRead, newest.version > version,
      !isSameWrite(newest.number, number)
    {
      found(Breach(guarantee: .monotonicReads, operations: [newest.number, number]))
    }
    if version > session.newestRead?.version ?? .min { session.newestRead = (version, number) }
  }

  /// Whether both operations read or wrote a value that comes from the same write. A retried write
  /// may have several versions, but it still counts as one write.
  private func isSameWrite(_ one: Int32, _ other: Int32) -> Bool {
    guard operations[Int(one)].function != .cas, operations[Int(other)].function != .cas,
      operations[Int(one)].value == operations[Int(other)].value
    else { return false }
    let written = operations[Int(one)].value
    return all.count {
      operations[Int($0)].function != .read && operations[Int($0)].value == written
    } == 1
  }

  private mutating func write(_ number: Int32, _ version: Int64?, _ session: inout Session) {
    guard let version else {
      session.lacksWrite = true
      return
    }
    session.rewrite = nil
    if let newest = session.newestWrite, newest.version > version {
      found(Breach(guarantee: .monotonicWrites, operations: [newest.number, number]))
      session.rewrite = number
    }
    if let newest = session.newestRead, newest.version > version {
      found(Breach(guarantee: .writesFollowReads, operations: [newest.number, number]))
    }
    if version > session.newestWrite?.version ?? .min { session.newestWrite = (version, number) }
  }

  /// Returns a map from each value to its version. It supplies the version for records that have
  /// only a value. A value that appears with several versions is left out.
  private func versionsByValue() -> [ValueTable.ID: Int64] {
    var versions: [ValueTable.ID: Int64] = [initial: .min]
    var doubtful: Set<ValueTable.ID> = []
    for number in numbers {
      let operation = operations[Int(number)]
      guard let version = operation.version else { continue }
      let known = versions.updateValue(version, forKey: operation.value)
      if let known, known != version, known != .min { doubtful.insert(operation.value) }
    }
    for value in doubtful { versions[value] = nil }
    return versions
  }
}

// This extension checks the session guarantees with vector clocks, for stores that keep concurrent
// versions.
extension SessionCheck {
  private struct ClockSession {
    var count = 0
    var lacksRead = false
    var lacksWrite = false
    var written = VersionClock()
    var read = VersionClock()
    var lastWrite: Int32 = 0
    var lastRead: Int32 = 0
  }

  private mutating func checkByClock() {
    var sessions: [Int32: ClockSession] = [:]
    for number in numbers {
      let operation = operations[Int(number)]
      var session = sessions[operation.session] ?? ClockSession()
      session.count += 1
      let isRead = operation.function == .read
      if let clock = operation.clock {
        let beforeWrite: SessionGuarantee = isRead ? .readYourWrites : .monotonicWrites
        let beforeRead: SessionGuarantee = isRead ? .monotonicReads : .writesFollowReads
        if !clock.covers(session.written) {
          found(Breach(guarantee: beforeWrite, operations: [session.lastWrite, number]))
        }
        if !clock.covers(session.read) {
          found(Breach(guarantee: beforeRead, operations: [session.lastRead, number]))
        }
        if isRead {
          session.read.merge(clock)
          session.lastRead = number
        } else {
          session.written.merge(clock)
          session.lastWrite = number
        }
      } else if isRead {
        session.lacksRead = true
      } else {
        session.lacksWrite = true
      }
      if session.count > 1 {
        if session.lacksRead {
          markUnknown([.readYourWrites, .monotonicReads, .writesFollowReads])
        }
        if session.lacksWrite {
          markUnknown([.readYourWrites, .monotonicWrites, .writesFollowReads])
        }
      }
      sessions[operation.session] = session
    }
  }
}

// The methods below check the session guarantees when the history has values but no versions. They
// infer the order of the values from the operations, and report a violation if that order has a
// cycle.
extension SessionCheck {
  private mutating func checkByValue(_ order: ValueOrder) {
    for guarantee in SessionGuarantee.allCases {
      if let cycle = order.contradiction(guarantee) {
        found(Breach(guarantee: guarantee, operations: cycle))
      }
    }
  }
}
