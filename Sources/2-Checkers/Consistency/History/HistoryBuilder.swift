/// Collects a history's records, validates them, and pairs invocations with completions to form
/// operations.
///
/// `EventOrder` determines the order in which the records happened.
public struct HistoryBuilder: Sendable {
  /// A compact form of a history record, in which the key and the values are interned as integer
  /// IDs.
  private struct Event: OrderedEvent, Sendable {
    var process: Int64
    var kind: OperationRecord.Kind
    var function: OperationRecord.Function
    var hasValue: Bool
    var hasTime: Bool
    var hasSiblings: Bool
    var isUnordered: Bool
    var key: Int32
    var value: ValueTable.ID
    var from: ValueTable.ID
    var line: Int32
    var column: Int32
    /// The event's index among all events of the run, or a negative number if the index is unknown.
    var position: Int32
    /// The event's time. If the event has no time, this is the time of the previous record.
    var time: Int64
    /// The event's version number, or `noVersion`. A sentinel uses less memory than an optional.
    var version: Int64
    var clock: VersionClock?

    static let noVersion = Int64.min
    var isInvocation: Bool { kind == .invoke }
    var index: Int64 { Int64(position) }
  }

  private let limits: HistoryLimits
  private let keepsOrder: Bool
  private let model: CheckOptions.Model
  private var events: ContiguousArray<Event> = []
  private var hasTimes = false
  private var keys: [String] = []
  private var keyNumbers: [String: Int32] = [:]
  private var keyBytes = 0
  private var values = ValueTable()

  /// Creates an empty builder. Pass true for `keepsOrder` if the order of the records is the order
  /// in which the events happened. With the `register` model, the builder rejects compare-and-set
  /// operations.
  public init(
    keepsOrder: Bool = false, model: CheckOptions.Model = .casRegister,
    limits: HistoryLimits = HistoryLimits()
  ) {
    self.keepsOrder = keepsOrder
    self.model = model
    self.limits = limits
  }

  /// Adds the next record. Throws if a limit is exceeded or the model has no such operation.
  public mutating func add(_ located: LocatedRecord) throws(HistoryProblem) {
    let record = located.record
    guard events.count < limits.records else {
      throw HistoryProblem(
        line: located.line, column: located.column,
        "more than \(limits.records) events in one history", expected: "a shorter history")
    }
    if record.function == .cas, model == .register {
      throw HistoryProblem(
        line: located.line, column: located.column,
        "the `register` model does not support `cas` operations",
        expected: "only reads and writes, or the `cas-register` model")
    }
    if record.time != nil { hasTimes = true }
    events.append(
      Event(
        process: record.process, kind: record.kind, function: record.function,
        hasValue: record.hasValue, hasTime: record.time != nil, hasSiblings: record.hasSiblings,
        isUnordered: record.isUnordered, key: number(ofKey: record.key),
        value: values.id(record.value), from: values.id(record.from),
        line: Int32(clamping: located.line), column: Int32(clamping: located.column),
        position: located.index.map { Int32(clamping: $0) } ?? -1,
        time: record.time ?? events.last?.time ?? .min,
        version: record.version ?? Event.noVersion, clock: record.clock))
    if let clock = record.clock { keyBytes += clock.entries.count * 32 }
    guard keyBytes + values.textBytes <= limits.textBytes else {
      throw HistoryProblem(
        line: located.line, column: located.column,
        "more than \(limits.textBytes) bytes of distinct keys and values",
        expected: "a shorter history")
    }
  }

  /// Adds a record that does not come from a file. In error messages, the record's position in the
  /// history, counted from 1, is used as its line number.
  public mutating func add(_ record: OperationRecord) throws(HistoryProblem) {
    try add(LocatedRecord(record: record, line: events.count + 1, column: 1))
  }

  /// Guesses whether the value in the file's last record was cut off. Returns true if the value is
  /// missing, or if it is a prefix of a longer value in the history.
  public func hasLonger(_ record: OperationRecord) -> Bool {
    guard let text = record.value?.text.utf8 else { return true }
    return values.values.contains {
      guard let other = $0?.text.utf8 else { return false }
      return other.count > text.count && other.starts(with: text)
    }
  }

  private mutating func number(ofKey key: String) -> Int32 {
    if let known = keyNumbers[key] { return known }
    let number = Int32(keys.count)
    keyNumbers[key] = number
    keys.append(key)
    keyBytes += key.utf8.count
    return number
  }

  /// Pairs invocations with completions, using the most likely order of the events. Throws at the
  /// first event that contradicts an earlier one.
  public consuming func history() throws(HistoryProblem) -> History { try histories()[0] }

  /// Returns one history for each possible order of the events, the most likely order first.
  public consuming func histories() throws(HistoryProblem) -> [History] {
    let orders = EventOrder.candidates(events, keepsOrder: keepsOrder, hasTimes: hasTimes)
    var histories: [History] = []
    var problem: HistoryProblem?
    for order in orders {
      do throws(HistoryProblem) { histories.append(try history(order.sorted(events))) } catch {
        problem = problem ?? error
      }
    }
    guard let problem, histories.isEmpty else { return histories }
    // The file may list some completions before their invocations. Reorder those lines and build
    // the history again. If that fails too, report the original error.
    guard let history = try? history(EventOrder.untangled(events)) else { throw problem }
    return [history]
  }

  private func history(_ events: ContiguousArray<Event>) throws(HistoryProblem) -> History {
    var operations: ContiguousArray<HistoryOperation> = []
    operations.reserveCapacity(events.count / 2)
    var openOf: [Int64: Int32] = [:]
    var sessionOf: [Int64: Int32] = [:]
    var sessions: Int32 = 0
    for (position, event) in events.enumerated() {
      guard event.kind != .invoke else {
        if let open = openOf.updateValue(Int32(operations.count), forKey: event.process) {
          throw problem(
            event,
            "process \(event.process) starts an operation while its operation from line "
              + "\(operations[Int(open)].line) is still open",
            "an `ok`, `fail` or `info` event for the open operation first")
        }
        let session = sessionOf[event.process] ?? sessions
        if session == sessions {
          sessionOf[event.process] = session
          sessions += 1
        }
        operations.append(operation(event, Int32(position), session))
        continue
      }
      guard let open = openOf.removeValue(forKey: event.process) else {
        throw problem(
          event,
          "`\(event.kind.rawValue)` event for process \(event.process), which has no open "
            + "operation",
          "an `invoke` event before it")
      }
      try complete(&operations[Int(open)], event, Int32(position))
      if event.kind == .info { sessionOf[event.process] = nil }
    }
    // A key that appears only in completion events stays in the list of keys, but has no
    // operations.
    return History(keys: keys, values: values, operations: operations)
  }

  private func problem(_ event: Event, _ problem: String, _ expected: String) -> HistoryProblem {
    HistoryProblem(
      line: Int(event.line), column: Int(event.column), problem, expected: expected)
  }

  private func operation(_ event: Event, _ position: Int32, _ session: Int32) -> HistoryOperation {
    HistoryOperation(
      process: event.process, session: session, function: event.function, outcome: .open,
      key: event.key, value: event.function == .read ? ValueTable.none : event.value,
      from: event.from, invoke: position, complete: HistoryOperation.never,
      invokeTime: event.hasTime ? event.time : nil, completeTime: nil, version: nil,
      line: event.line)
  }

  private func complete(
    _ operation: inout HistoryOperation, _ event: Event, _ position: Int32
  ) throws(HistoryProblem) {
    guard event.function == operation.function else {
      throw problem(
        event,
        "this `\(event.kind.rawValue)` event completes a \(event.function.rawValue), but process "
          + "\(event.process) invoked a \(operation.function.rawValue) at line \(operation.line)",
        "the completion of that operation")
    }
    // Compare keys only for `ok` events, because a failed operation often has an error message in
    // place of its key.
    guard event.key == operation.key || event.kind != .ok || keys[Int(event.key)].isEmpty else {
      throw problem(
        event,
        "the `\(event.kind.rawValue)` event has a different key than its `invoke` at line "
          + "\(operation.line)", "the same key")
    }
    switch event.kind {
    case .invoke, .info: return
    case .fail: operation.outcome = .fail
    case .ok:
      operation.outcome = event.hasSiblings ? .fail : .ok
      operation.hasSiblings = event.hasSiblings
      operation.isUnordered = event.isUnordered
      operation.clock = event.clock
      operation.version = event.version == Event.noVersion ? nil : event.version
      if operation.function == .read {
        operation.value = event.value
      } else if event.hasValue,
        event.value != operation.value || event.from != operation.from
      {
        throw problem(
          event,
          "the `ok` event of this \(event.function.rawValue) has a different value than its "
            + "`invoke` at line \(operation.line)", "the same value, or none")
      }
    }
    operation.complete = position
    operation.completeTime = event.hasTime ? event.time : nil
  }
}

extension HistoryBuilder {
  /// Builds a history from records in memory. Their positions, counted from 1, serve as line
  /// numbers.
  public static func history(
    _ records: some Sequence<OperationRecord>
  ) throws(HistoryProblem) -> History {
    var builder = HistoryBuilder()
    for record in records { try builder.add(record) }
    return try builder.history()
  }
}
