/// Checks registers for linearizability while their history is being recorded, using bounded
/// memory.
///
/// It gives the same answers as `HistoryChecker` would on the finished history, provided that three
/// conditions hold. First, there are only reads and writes. Second, every write has a unique value
/// of at least 1 (0 is the initial value of every key). Third, a write begins before any read
/// returns its value.
///
/// An operation is checked as soon as all earlier operations on its key have ended.
public struct LiveChecker: Sendable {
  public enum Outcome: Sendable {
    case ok, fail, info
    /// A read returned several concurrent values, which can't happen with a linearizable register.
    case siblings
  }

  /// Tells the checker how to verify the session guarantees for a completed operation.
  public enum Sessions: Sendable {
    /// The key's versions are totally ordered, so the session guarantees are checked by comparing
    /// versions.
    case byVersion
    /// The caller has already compared vector clocks, and found that these guarantees are violated.
    case broken([SessionGuarantee])
    /// The session guarantees cannot be checked for this operation.
    case open
  }

  /// A key whose operations are not linearizable.
  public struct Violation: Equatable, Sendable {
    public var key: UInt32
    /// The time in nanoseconds at which the operation that violates linearizability ended.
    public var at: Int64
    /// The operations that demonstrate the violation. This is normally the smallest set that is
    /// still not linearizable; see `isSmallest`.
    public var operations: [Consistency.Violation.Operation]
    /// For each element of `operations`, the tag that the caller passed with it. A placeholder has
    /// tag 0. A placeholder stands in for a discarded write whose value was returned by a read.
    public var tags: [UInt64]
    /// The total number of operations on the key.
    public var outOf: Int
    /// Whether `operations` is a minimal proof of the violation. It is false if the checker had
    /// already discarded operations that the proof needs. `operations` then holds the key's most
    /// recent operations.
    public var isSmallest: Bool
  }

  public let limits: LiveLimits
  var registers: ContiguousArray<LiveRegister> = []
  var windows: ContiguousArray<LiveWindow> = []
  var freeWindows: ContiguousArray<Int32> = []
  var unseen: UnseenWrites
  var sessions: LiveSessions
  var causality: LiveCausality
  var recents: ContiguousArray<RecentOperations> = []
  var open: ContiguousArray<OpenOperation> = []
  var freeOpen: ContiguousArray<Int32> = []
  var events = 0
  /// The largest value written so far, including writes in progress.
  var largestWritten: ValueTable.ID = 0
  public internal(set) var operations = 0
  public internal(set) var keysChecked = 0
  public internal(set) var keysViolated = 0
  public internal(set) var keysUnknown = 0
  /// The number of keys for which a read returned several concurrent values (siblings).
  public internal(set) var keysWithSiblings = 0
  /// When the first violation occurred, in nanoseconds.
  public internal(set) var violatedSince: Int64?
  public internal(set) var violations: [Violation] = []
  /// Whether checking has stopped because a value was too large. The checker uses each value
  /// directly as a `ValueTable.ID`, so the value must fit in that type.
  var hasUntrackedValues = false

  struct OpenOperation: Sendable {
    var process: Int64
    var isWrite: Bool
    var value: ValueTable.ID
    var invoke: Int64
    var begin: Int
    var tag: UInt64
    /// The operation's index in the key's `LiveWindow`, which tracks concurrent operations. It is
    /// -1 as long as no other operation is concurrent with this one.
    var entry: Int32 = -1
    var key: UInt32
    var isOpen = true
  }

  public init(_ limits: LiveLimits = LiveLimits()) {
    self.limits = limits
    unseen = UnseenWrites(limit: limits.unseenWrites)
    sessions = LiveSessions(limit: limits.sessions)
    causality = LiveCausality(limits)
  }

  /// Records the start of an operation and returns a handle to pass to `complete`. For a write,
  /// `value` must be at least 1. For a read, it is nil. Reports of violations identify the
  /// operation by `tag`.
  public mutating func invoke(
    process: Int64, key: UInt32, writes value: UInt64?, at time: Int64, tag: UInt64 = 0
  ) -> Int32 {
    guard !hasUntrackedValues, let written = Self.id(value) else {
      hasUntrackedValues = true
      return -1
    }
    events += 1
    operations += 1
    largestWritten = max(largestWritten, written)
    touch(key)
    let slot = insert(
      OpenOperation(
        process: process, isWrite: value != nil, value: written, invoke: time, begin: events - 1,
        tag: tag, key: key))
    causality.invoke(open[Int(slot)])
    guard registers[Int(key)].standing == .explained else { return slot }
    if registers[Int(key)].window < 0, registers[Int(key)].soleOperation < 0 {
      registers[Int(key)].soleOperation = slot
      return slot
    }
    if registers[Int(key)].window < 0 { openWindow(key) }
    let window = Int(registers[Int(key)].window)
    if windows[window].isFull {
      settle(key, .unknown, at: time)
    } else {
      open[Int(slot)].entry = windows[window].invoke(value: written, at: time)
    }
    return slot
  }

  /// Ends an operation. If it succeeded, `value` and `version` are what it read or wrote. A value
  /// of 0 means that a read found nothing.
  public mutating func complete(
    _ slot: Int32, key: UInt32, _ outcome: Outcome, value: UInt64, version: Int64?,
    sessions sessionCheck: Sessions = .byVersion, at time: Int64
  ) {
    guard !hasUntrackedValues, slot >= 0, let found = Self.id(value) else { return }
    let operation = open[Int(slot)]
    open[Int(slot)].isOpen = false
    freeOpen.append(slot)
    let how: LiveWindow.Outcome =
      switch outcome {
      case .ok: .ok
      case .fail: .fail
      case .info: .open
      case .siblings: .fail
      }
    events += 1
    causality.complete(operation, outcome, found, version, end: events - 1, at: time)
    if outcome == .siblings { noteSiblings(key, at: time) }
    switch sessionCheck {
    case .byVersion: if outcome == .siblings { sessions.leaveOpen() }
    case .open: sessions.leaveOpen()
    case .broken(let guarantees): for guarantee in guarantees { sessions.broke(guarantee) }
    }
    if how != .fail { keep(operation, key, how, found, version, time) }
    if outcome == .ok, case .byVersion = sessionCheck {
      sessions.note(
        process: operation.process, key: key, isWrite: operation.isWrite,
        value: operation.isWrite ? operation.value : found, version: version)
    }
    if outcome == .info { sessions.retire(operation.process) }
    guard registers[Int(key)].standing == .explained else { return }
    if operation.entry >= 0 {
      let window = Int(registers[Int(key)].window)
      windows[window].complete(operation.entry, how, value: found, at: time)
      conclude(key, windows[window].drain(&unseen, key: key))
    } else {
      registers[Int(key)].soleOperation = -1
      let isExplained = Self.explains(
        &registers[Int(key)].value, &unseen, key, operation.isWrite, how,
        operation.isWrite ? operation.value : found)
      if !isExplained { violated(key, at: time) }
    }
  }

  public func answer(_ guarantee: SessionGuarantee) -> Answer {
    hasUntrackedValues && sessions.answer(guarantee) == .yes ? .unknown : sessions.answer(guarantee)
  }

  /// Returns how many operations violated this session guarantee. Each operation is checked against
  /// the newest version that its client had seen.
  public func breaches(_ guarantee: SessionGuarantee) -> Int {
    sessions.breaches[LiveSessions.slot(guarantee)]
  }

  /// Whether every key is linearizable, considering only the operations that have ended.
  public var linearizable: Answer {
    if keysViolated > 0 { return .no }
    return keysUnknown > 0 || hasUntrackedValues ? .unknown : .yes
  }

  public var hasOpenOperations: Bool { freeOpen.count < open.count }

  /// Returns a copy of the checker that treats the history as finished. Operations that are still
  /// in progress get an unknown outcome.
  public func concluded() -> LiveChecker {
    var last = self
    for key in registers.indices where registers[key].window >= 0 {
      let window = Int(registers[key].window)
      guard registers[key].standing == .explained else { continue }
      last.windows[window].abandonPending()
      last.conclude(UInt32(key), last.windows[window].drain(&last.unseen, key: UInt32(key)))
    }
    return last
  }

  /// The keys that are not linearizable, in the order of their first operations.
  public var violatedKeys: [UInt32] { keys { $0.standing == .violated } }

  /// The keys whose linearizability is unknown, in the order of their first operations.
  public var unknownKeys: [UInt32] { keys { $0.standing == .unknown || $0.isLeftOpen } }

  private func keys(where isWanted: (LiveRegister) -> Bool) -> [UInt32] {
    registers.indices.filter { isWanted(registers[$0]) }
      .sorted { registers[$0].order < registers[$1].order }.map { UInt32($0) }
  }

  /// The number of operations on this key that have begun.
  func operationCount(ofKey key: UInt32) -> Int { Int(registers[Int(key)].operations) }

  /// Returns the key's verdict (`no` or `unknown`) and the time in nanoseconds at which the checker
  /// reached it. Returns nil if the key has no problem so far.
  public func problem(ofKey key: UInt32) -> (answer: Answer, since: Int64)? {
    guard Int(key) < registers.count else { return nil }
    switch registers[Int(key)].standing {
    case .explained:
      return registers[Int(key)].isLeftOpen ? (.unknown, registers[Int(key)].since) : nil
    case .violated: return (.no, registers[Int(key)].since)
    case .unknown: return (.unknown, registers[Int(key)].since)
    }
  }
}

// The methods below update the checker's state for each key.
extension LiveChecker {
  /// Returns the ID of a written value. Returns -1 for a read, which has no written value, and nil
  /// if the value is too large to be an ID.
  static func id(_ value: UInt64?) -> ValueTable.ID? {
    guard let value else { return -1 }
    return ValueTable.ID(exactly: value)
  }

  mutating func insert(_ operation: OpenOperation) -> Int32 {
    guard let index = freeOpen.popLast() else {
      open.append(operation)
      return Int32(open.count - 1)
    }
    open[Int(index)] = operation
    return index
  }

  mutating func touch(_ key: UInt32) {
    if Int(key) >= registers.count {
      let more = max(Int(key) + 1, registers.count * 2) - registers.count
      registers.append(contentsOf: repeatElement(LiveRegister(), count: more))
      recents.append(contentsOf: repeatElement(RecentOperations(), count: more))
    }
    registers[Int(key)].operations &+= 1
    if registers[Int(key)].order == 0 {
      keysChecked += 1
      registers[Int(key)].order = Int32(truncatingIfNeeded: keysChecked)
    }
  }

  /// Checks an operation that overlapped no other operation. Returns false if its result
  /// contradicts the value that the register held when the operation began.
  static func explains(
    _ resting: inout ValueTable.ID, _ unseen: inout UnseenWrites, _ key: UInt32, _ isWrite: Bool,
    _ outcome: LiveWindow.Outcome, _ value: ValueTable.ID
  ) -> Bool {
    switch outcome {
    case .pending, .fail: break
    case .open: if isWrite { unseen.insert(value, key) }
    case .ok:
      if !isWrite, resting != value, !unseen.remove(value, key) { return false }
      resting = value
    }
    return true
  }

  /// Creates a `LiveWindow` for the key. Called when a second operation on the key begins while the
  /// first is still in progress.
  mutating func openWindow(_ key: UInt32) {
    let register = registers[Int(key)]
    let index: Int
    if let free = freeWindows.popLast() {
      index = Int(free)
      windows[index].restart(at: register.value)
    } else {
      index = windows.count
      windows.append(LiveWindow(value: register.value, limits: limits))
    }
    registers[Int(key)].window = Int32(index)
    registers[Int(key)].soleOperation = -1
    guard register.soleOperation >= 0 else { return }
    let alone = open[Int(register.soleOperation)]
    open[Int(register.soleOperation)].entry = windows[index].invoke(
      value: alone.value, at: alone.invoke)
  }

  /// Records the result of checking a key for linearizability. `violation` is the end time in
  /// nanoseconds of the operation that violated linearizability, or nil if none did.
  mutating func conclude(_ key: UInt32, _ violation: Int64?) {
    if let violation { return violated(key, at: violation) }
    let window = registers[Int(key)].window
    guard let value = windows[Int(window)].restingValue() else { return }
    registers[Int(key)].value = value
    registers[Int(key)].window = -1
    freeWindows.append(window)
  }

  mutating func violated(_ key: UInt32, at time: Int64) {
    // The checker has discarded a write with an unknown outcome, and that write might explain this
    // apparent violation. The answer is therefore `unknown`.
    if unseen.hasForgotten { return settle(key, .unknown, at: time) }
    // Collect the operations that prove the violation now, because `settle` discards them.
    if violations.count < limits.violations { violations.append(evidence(key, at: time)) }
    settle(key, .violated, at: time)
  }

  /// Records that a read returned several concurrent values. The key's verdict becomes `unknown`,
  /// unless other operations on the key prove a violation.
  mutating func noteSiblings(_ key: UInt32, at time: Int64) {
    guard !registers[Int(key)].hasSiblings else { return }
    registers[Int(key)].hasSiblings = true
    keysWithSiblings += 1
    guard registers[Int(key)].isLeftOpen else { return }
    registers[Int(key)].since = time
    keysUnknown += 1
  }

  mutating func settle(_ key: UInt32, _ standing: LiveRegister.Standing, at time: Int64) {
    if registers[Int(key)].isLeftOpen { keysUnknown -= 1 }
    registers[Int(key)].standing = standing
    registers[Int(key)].since = time
    if registers[Int(key)].window >= 0 {
      freeWindows.append(registers[Int(key)].window)
      registers[Int(key)].window = -1
    }
    registers[Int(key)].soleOperation = -1
    if standing == .unknown { keysUnknown += 1 }
    if standing == .violated {
      keysViolated += 1
      violatedSince = min(violatedSince ?? time, time)
    }
  }
}

extension LiveChecker {
  /// Converts the current state to a `Verdict`. `name` maps a key's number to its name.
  public func verdict(name: (UInt32) -> String) -> Verdict {
    var verdict = Verdict()
    verdict.linearizable = linearizable
    verdict.operations = operations
    verdict.keysViolated = keysViolated
    verdict.keysUnknown = unknownKeys.map(name)
    verdict.keysWithSiblings = keysWithSiblings
    verdict.keysChecked = keysChecked - keysUnknown
    for guarantee in SessionGuarantee.allCases { verdict[guarantee] = answer(guarantee) }
    verdict.causal = causal
    verdict.causalUnknownReason = causalUnknownReason
    verdict.causalViolation = causalViolation(name: name)
    var byKey: [UInt32: Violation] = [:]
    for violation in violations { byKey[violation.key] = violation }
    verdict.violations = violatedKeys.compactMap { byKey[$0] }.map { violation in
      Consistency.Violation(
        key: name(violation.key), operations: violation.operations,
        outOf: operationCount(ofKey: violation.key),
        isSmallest: violation.isSmallest)
    }
    return verdict
  }
}
