import Containers

/// Checks causal consistency while the history is being recorded. It tracks each process's session,
/// the write that produced each value, and the operations that may be needed to show a violation.
///
/// Memory use grows with every write. All of the memory is freed once a violation is found or one
/// of the `LiveLimits` is reached.
struct LiveCausality: Sendable {
  /// An operation that the checker remembers in case it becomes part of a violation. Keep this
  /// struct small, because one is stored for every write.
  struct Observation: Sendable {
    var process: Int64
    var invoke: Int64
    /// When the operation completed. Meaningless while the operation is in progress (`end` is
    /// negative).
    var complete: Int64 = 0
    var version = Int64.min
    var begin: Int32
    var end: Int32 = -1
    var value: ValueTable.ID
    var key: UInt32
    var isWrite: Bool
    var hasFailed = false
  }

  private struct Value: Sendable {
    var write: Int32 = -1
    var name: Int32 = -1
    var key: UInt32 = 0
  }

  private var order: CausalOrder
  private var observations = GrowingLog<Observation>()
  /// Maps each value to the write that produced it. An entry holds two references to the write: its
  /// number in `order` and its index in `observations`. Either can be -1, meaning none.
  private var writes = GrowingLog<Value>()
  /// Maps each client process ID to its session number in `order`, or to -1 if the process has no
  /// session.
  private var sessions = GrowingLog<Int32>()
  /// The operations that prove the violation, once found.
  private(set) var shown: [Observation] = []
  private var isUnprovable = false

  /// The check gives up if a process ID or a value exceeds this limit, because the tables indexed
  /// by those numbers would be too large.
  private static let largest = 1 << 26

  init(_ limits: LiveLimits) {
    order = CausalOrder(wordLimit: limits.causalWords, writerLimit: limits.causalWriters)
  }

  var answer: Answer {
    switch order.finding {
    case .broken: .no
    case .holds where !isUnprovable: .yes
    case .holds, .tooLong: .unknown
    }
  }

  /// Why the result is `unknown`.
  var unknownReason: CausalUnknownReason? {
    switch order.finding {
    case .broken: nil
    case .holds: isUnprovable ? .idTooLarge : nil
    case .tooLong: .tooLong
    }
  }

  var pattern: CausalOrder.Pattern? {
    guard case .broken(let pattern, _) = order.finding else { return nil }
    return pattern
  }

  private var isOver: Bool { order.isFinished || isUnprovable }

  /// Call this when an operation begins. A read is ignored until it completes.
  mutating func invoke(_ operation: LiveChecker.OpenOperation) {
    guard !isOver, operation.isWrite else { return }
    guard let session = session(operation.process), operation.value >= 0,
      Int(operation.value) < Self.largest
    else { return giveUp() }
    let name = Int32(observations.count)
    let write = order.beginWrite(session, key: Int32(bitPattern: operation.key), name: name)
    observations.append(Self.observation(of: operation))
    while writes.count <= Int(operation.value) { writes.append(Value()) }
    writes[Int(operation.value)] = Value(write: write, name: name, key: operation.key)
    settle()
  }

  /// Call this when an operation ends. `found` is the value that a successful read returned.
  mutating func complete(
    _ operation: LiveChecker.OpenOperation, _ outcome: LiveChecker.Outcome, _ found: ValueTable.ID,
    _ version: Int64?, end: Int, at time: Int64
  ) {
    if isOver { return note(operation, outcome, version, end: end, at: time) }
    guard operation.isWrite else {
      if outcome == .ok { read(operation, found, version, end: end, at: time) }
      return
    }
    // The session always exists here, because the invocation created it.
    guard let session = session(operation.process) else { return }
    switch outcome {
    case .ok:
      Self.end(&observations[Int(writes[Int(operation.value)].name)], version, end, time)
      order.acknowledge(session)
    case .fail:
      order.abortWrite(session)
      writes[Int(operation.value)] = Value()
    case .info:
      order.endSession(session)
      sessions[Int(operation.process)] = -1
    case .siblings: break
    }
    settle()
  }

  private mutating func read(
    _ operation: LiveChecker.OpenOperation, _ found: ValueTable.ID, _ version: Int64?, end: Int,
    at time: Int64
  ) {
    guard let session = session(operation.process) else { return giveUp() }
    var reader = Self.observation(of: operation)
    reader.value = found
    Self.end(&reader, version, end, time)
    let value = Int(found) < writes.count ? writes[Int(found)] : Value()
    let write = value.key == operation.key ? value.write : -1
    var name: Int32 = -1
    if order.wantsRead(by: session, of: write) {
      name = Int32(observations.count)
      observations.append(reader)
    }
    if write >= 0 || found == ValueTable.none {
      order.read(session, key: Int32(bitPattern: operation.key), of: write, name: name)
    } else {
      order.readThinAir(name: name)
    }
    settle(reader)
  }

  /// Fills in the outcome of an operation that is listed as evidence of a violation, and that was
  /// still in progress when the violation was found.
  private mutating func note(
    _ operation: LiveChecker.OpenOperation, _ outcome: LiveChecker.Outcome, _ version: Int64?,
    end: Int, at time: Int64
  ) {
    guard outcome == .ok || outcome == .fail,
      let index = shown.firstIndex(where: { Int($0.begin) == operation.begin && $0.end < 0 })
    else { return }
    Self.end(&shown[index], version, end, time)
    shown[index].hasFailed = outcome == .fail
  }

  /// Frees the recorded operations once the causality check has finished. If the check found a
  /// violation, the operations that prove it are kept.
  private mutating func settle(_ reader: Observation? = nil) {
    guard order.isFinished else { return }
    if case .broken(_, let names) = order.finding {
      shown = names.compactMap { $0 < 0 ? reader : observations[Int($0)] }
    }
    forget()
  }

  private mutating func giveUp() {
    isUnprovable = true
    forget()
  }

  private mutating func forget() {
    observations = GrowingLog()
    writes = GrowingLog()
    sessions = GrowingLog()
  }

  private mutating func session(_ process: Int64) -> Int32? {
    guard process >= 0, process < Self.largest else { return nil }
    while sessions.count <= Int(process) { sessions.append(-1) }
    if sessions[Int(process)] < 0 { sessions[Int(process)] = order.beginSession() }
    return sessions[Int(process)]
  }

  private static func observation(of operation: LiveChecker.OpenOperation) -> Observation {
    Observation(
      process: operation.process, invoke: operation.invoke,
      begin: Int32(truncatingIfNeeded: operation.begin), value: operation.value,
      key: operation.key, isWrite: operation.isWrite)
  }

  private static func end(
    _ observation: inout Observation, _ version: Int64?, _ end: Int, _ time: Int64
  ) {
    observation.complete = time
    observation.version = version ?? .min
    observation.end = Int32(truncatingIfNeeded: end)
  }
}

extension LiveChecker {
  /// Whether the history is causally consistent. A linearizable history always is. For any other
  /// history, the causality check decides, using the order of each client's operations and the
  /// writes that the client read.
  public var causal: Answer {
    if linearizable == .yes { return .yes }
    return hasUntrackedValues && causality.answer == .yes ? .unknown : causality.answer
  }

  /// The reason why causal consistency could not be decided, or nil if it was decided.
  public var causalUnknownReason: CausalUnknownReason? {
    guard causal == .unknown else { return nil }
    return causality.unknownReason ?? .idTooLarge
  }

  /// The name of the kind of causal consistency violation, such as "thin air read", or nil if none
  /// was found.
  public var causalPattern: String? { causal == .no ? causality.pattern?.rawValue : nil }

  /// The causality violation, if any. `name` maps a key's number to its name.
  public func causalViolation(name: (UInt32) -> String) -> CausalViolation? {
    guard causal == .no, let pattern = causality.pattern else { return nil }
    return CausalViolation(
      pattern: pattern.rawValue,
      operations: causality.shown.map { observation in
        (
          name(observation.key),
          Consistency.Violation.Operation(
            process: observation.process, function: observation.isWrite ? .write : .read,
            kind: observation.end < 0 ? .info : observation.hasFailed ? .fail : .ok,
            value: observation.value == ValueTable.none ? nil : .integer(Int64(observation.value)),
            from: nil,
            begin: Int(observation.begin), end: observation.end < 0 ? nil : Int(observation.end),
            invokeTime: observation.invoke,
            completeTime: observation.end < 0 ? nil : observation.complete,
            version: observation.version == .min ? nil : observation.version,
            line: Int(observation.begin) + 1)
        )
      })
  }
}
