/// Checks a whole history for causal consistency by feeding its events to a `CausalOrder`.
///
/// A file may list a read before the write whose value it returned. The reader's session is then
/// put on hold until that write has been processed. If sessions are still waiting for each other at
/// the end, the causal order has a cycle.
struct CausalCheck {
  enum Result: Equatable {
    case holds
    /// Causal consistency is violated. The payload is the kind of violation and the indices of the
    /// operations involved.
    case broken(CausalOrder.Pattern, [Int32])
    case unknown(CausalUnknownReason)
  }

  private struct Written: Hashable {
    var key: Int32
    var value: ValueTable.ID
  }

  /// The invocation or completion of an operation.
  private struct Event {
    var number: Int32
    var isInvocation: Bool
  }

  private let operations: ContiguousArray<HistoryOperation>
  /// The value of each key before its first write.
  private let initial: [ValueTable.ID]
  private let options: CheckOptions
  private var order: CausalOrder
  /// The values of all writes that succeeded or may have succeeded.
  private var written: Set<Written> = []
  /// Maps each written value to the ID of its write in `order`, the causal order checker. A value
  /// is added when its write is passed to `order`.
  private var fedWrites: [Written: Int32] = [:]
  /// Maps each session's number in the history to its number in `order`.
  private var sessions: [Int32: Int32] = [:]
  /// The events that each blocked session has yet to process. A session is blocked while it waits
  /// for a write to be processed.
  private var parked: [Int32: [Event]] = [:]
  /// For each value whose write has not been processed yet, the sessions that are waiting for that
  /// write.
  private var waiting: [Written: [Int32]] = [:]

  static func result(
    _ operations: ContiguousArray<HistoryOperation>, initial: [ValueTable.ID],
    _ options: CheckOptions, while mayContinue: () -> Bool = { true }
  ) -> Result {
    var check = CausalCheck(operations, initial, options)
    if operations.contains(where: { $0.function == .append }) { return .unknown(.appended) }
    guard check.noteWritten() else { return .unknown(.writtenTwice) }
    check.feedAll(while: mayContinue)
    return switch check.order.finding {
    case .holds: .holds
    case .broken(let pattern, let numbers): .broken(pattern, numbers)
    case .tooLong: .unknown(.tooLong)
    }
  }

  private init(
    _ operations: ContiguousArray<HistoryOperation>, _ initial: [ValueTable.ID],
    _ options: CheckOptions
  ) {
    self.operations = operations
    self.initial = initial
    self.options = options
    order = CausalOrder(wordLimit: options.causalWords)
  }

  /// Records the written values. Returns false if a value is written to a key twice, or if a key's
  /// initial value is written to it.
  private mutating func noteWritten() -> Bool {
    for operation in operations where operation.function != .read && operation.outcome != .fail {
      if operation.value == initial[Int(operation.key)] { return false }
      let value = Written(key: operation.key, value: operation.value)
      if !written.insert(value).inserted { return false }
    }
    return true
  }

  private mutating func feedAll(while mayContinue: () -> Bool) {
    let end = operations.reduce(0) {
      max($0, $1.complete == HistoryOperation.never ? $1.invoke : max($1.invoke, $1.complete))
    }
    var events = ContiguousArray<Event?>(repeating: nil, count: Int(end) + 1)
    for (number, operation) in operations.enumerated() {
      events[Int(operation.invoke)] = Event(number: Int32(number), isInvocation: true)
      if operation.complete == HistoryOperation.never { continue }
      events[Int(operation.complete)] = Event(number: Int32(number), isInvocation: false)
    }
    for event in events {
      guard let event, !order.isFinished, mayContinue() else { continue }
      let session = operations[Int(event.number)].session
      if parked[session] != nil {
        parked[session]!.append(event)
      } else {
        feed([event], of: session)
      }
    }
    let cycle = parked.values.map { $0[0].number }.sorted()
    if !cycle.isEmpty { order.foundCycle(cycle) }
  }

  /// Passes a session's events to the causal order checker. If an event depends on a write that the
  /// checker hasn't seen yet, the session pauses and its remaining events are queued. The session
  /// resumes once that write has been processed.
  private mutating func feed(_ events: [Event], of session: Int32) {
    var ready = [(session, events)]
    while let (session, events) = ready.popLast() {
      for (index, event) in events.enumerated() {
        if let missing = feed(event) {
          parked[session] = Array(events[index...])
          waiting[missing, default: []].append(session)
          break
        }
        let operation = operations[Int(event.number)]
        guard event.isInvocation, operation.function != .read, !waiting.isEmpty else { continue }
        let value = Written(key: operation.key, value: operation.value)
        for session in waiting.removeValue(forKey: value) ?? [] {
          ready.append((session, parked.removeValue(forKey: session)!))
        }
      }
    }
  }

  /// Passes one event to the causal order checker. Returns nil unless the event is a read that must
  /// wait for a write that hasn't been processed yet. In that case, returns the write's key and
  /// value.
  private mutating func feed(_ event: Event) -> Written? {
    let operation = operations[Int(event.number)]
    let value = Written(key: operation.key, value: operation.value)
    switch (operation.function, event.isInvocation) {
    case (.read, true): return nil
    case (.read, false):
      guard operation.outcome == .ok else { return nil }
      if operation.value == ValueTable.none, options.nilRead == .any { return nil }
      return feedRead(event.number, of: operation.value)
    case (.write, true), (.append, true): beginWrite(event.number)
    case (.cas, true):
      // Skip a failed compare-and-set. It shows only that the register did not hold the expected
      // value.
      if operation.outcome == .fail { return nil }
      if operation.outcome == .ok, let missing = feedRead(event.number, of: operation.from) {
        return missing
      }
      beginWrite(event.number)
    case (.write, false), (.append, false), (.cas, false):
      let session = session(operation)
      if operation.outcome == .ok { order.acknowledge(session) }
      if operation.outcome == .fail, operation.function == .write {
        order.abortWrite(session)
        if !written.contains(value) { fedWrites[value] = nil }
      }
    }
    return nil
  }

  private mutating func session(_ operation: HistoryOperation) -> Int32 {
    if let known = sessions[operation.session] { return known }
    let number = order.beginSession()
    sessions[operation.session] = number
    return number
  }

  private mutating func beginWrite(_ number: Int32) {
    let operation = operations[Int(number)]
    let write = order.beginWrite(session(operation), key: operation.key, name: number)
    let value = Written(key: operation.key, value: operation.value)
    // If this write failed but another write of the same value did not, attribute reads of that
    // value to the other write.
    if operation.outcome == .fail, written.contains(value) { return }
    fedWrites[value] = write
  }

  private mutating func feedRead(_ number: Int32, of found: ValueTable.ID) -> Written? {
    let operation = operations[Int(number)]
    let value = Written(key: operation.key, value: found)
    if let write = fedWrites[value] {
      order.read(session(operation), key: operation.key, of: write, name: number)
    } else if written.contains(value) {
      return value
    } else if found == initial[Int(operation.key)] {
      order.read(session(operation), key: operation.key, of: -1, name: number)
    } else {
      order.readThinAir(name: number)
    }
    return nil
  }
}
