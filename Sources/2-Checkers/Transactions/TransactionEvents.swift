import Consistency
import HistoryFiles

/// Collects transaction events, then pairs each invocation with its completion.
struct TransactionEvents {
  private struct Event: OrderedEvent {
    var process: Int64
    var kind: OperationRecord.Kind
    var line: Int
    var steps: Range<Int>
    var time: Int64
    var index: Int64

    var isInvocation: Bool { kind == .invoke }
  }

  private var history = TransactionHistory()
  private var events: ContiguousArray<Event> = []
  private(set) var types = WrittenTypes()
  private var hasTimes = false
  private var hasModel = false
  private var keyNumbers: [Name: Int32] = [:]
  /// The placeholder process ID for events that don't specify a process.
  private static let noProcess = Int64.min

  mutating func append(_ event: HistoryEvent, _ forms: inout FormReader) throws(SyntaxError) {
    guard let kind = event.kind else { throw event.missing("type", "the event's type", forms) }
    if event.time != nil { hasTimes = true }
    events.append(
      Event(
        process: event.process ?? Self.noProcess, kind: kind, line: event.line,
        steps: try steps(event, &forms), time: event.time ?? events.last?.time ?? .min,
        index: event.index ?? -1))
  }

  func histories(keepsOrder: Bool) throws(HistoryProblem) -> [TransactionHistory] {
    guard !events.isEmpty else {
      throw HistoryProblem(
        line: 1, column: 1, "the history has no transactions",
        expected: "`{:type :ok, :f :txn, :value …}`")
    }
    let orders = EventOrder.candidates(events, keepsOrder: keepsOrder, hasTimes: hasTimes)
    return try orders.map { order throws(HistoryProblem) in
      let sorted = order.sorted(events)
      let history = try history(sorted)
      // Return the history if every completion has a matching invocation, or if the file records
      // only completions. Otherwise fix the order of the events and try again.
      let isWhole = history.transactions.allSatisfy { $0.begin != nil }
      if isWhole || !events.contains(where: \.isInvocation) { return history }
      return try self.history(EventOrder.untangled(sorted))
    }
  }

  private func history(
    _ events: ContiguousArray<Event>
  ) throws(HistoryProblem) -> TransactionHistory {
    var history = history
    var open: [Int64: Int] = [:]
    for (position, event) in events.enumerated() {
      let process = event.process == Self.noProcess ? nil : event.process
      let outcome = TransactionHistory.Outcome(rawValue: event.kind.rawValue) ?? .unknown
      if event.isInvocation { open[event.process] = history.transactions.count }
      guard !event.isInvocation, let begun = open.removeValue(forKey: event.process) else {
        history.transactions.append(
          .init(
            process: process, outcome: outcome, begin: event.isInvocation ? position : nil,
            end: event.isInvocation ? nil : position, line: event.line, steps: event.steps))
        continue
      }
      history.transactions[begun].outcome = outcome
      history.transactions[begun].end = position
      history.transactions[begun].line = event.line
      if !event.steps.isEmpty {
        history.transactions[begun].steps = event.steps
      } else if outcome == .committed, !history.transactions[begun].steps.isEmpty {
        throw HistoryProblem(
          line: event.line, column: 1, "a transaction's commit event lists no reads or writes",
          expected: "a :value field with the result of each read")
      }
    }
    return history
  }
}

// Parses a transaction's steps, such as `[:append 5 1]`, `[:w 5 1]` and `[:r 5 [1 2]]`.
extension TransactionEvents {
  private static let kinds = [
    "r": false, "w": true, "append": true, "read": false, "write": true,
  ]

  /// Whether the event is a transaction rather than a single operation. It is a transaction if its
  /// function is `txn` or its value is a list of steps.
  static func isTransaction(
    _ event: HistoryEvent, _ forms: inout FormReader
  ) throws(SyntaxError) -> Bool {
    if event.function == "txn" { return true }
    guard let value = event.value else { return false }
    forms.at = value
    guard var steps = try forms.open(), try forms.advance(&steps), var step = try forms.open(),
      try forms.advance(&step), let word = try forms.word()
    else { return false }
    return kinds[word] != nil
  }

  private mutating func steps(
    _ event: HistoryEvent, _ forms: inout FormReader
  ) throws(SyntaxError) -> Range<Int> {
    let first = history.steps.count
    guard let value = event.value else { return first..<first }
    forms.at = value
    guard var steps = try forms.open() else {
      if event.kind != .invoke { return first..<first }
      throw forms.unexpected("a transaction: `[[:append 5 1] [:r 6 nil]]`")
    }
    while try forms.advance(&steps) {
      guard var step = try forms.open() else {
        // A failed transaction often has an error message in place of its steps.
        if event.kind == .fail || event.kind == .info { return first..<first }
        throw forms.unexpected("`[:append 5 1]`, `[:w 5 1]` or `[:r 5 nil]`")
      }
      try append(&step, of: event, &forms)
    }
    return first..<history.steps.count
  }

  private mutating func append(
    _ step: inout FormReader.Items, of event: HistoryEvent, _ forms: inout FormReader
  ) throws(SyntaxError) {
    let expected = "`]` after the operation's type, key and value"
    guard try forms.advance(&step) else {
      throw forms.unexpected(forms.at - 1, "`r`, `w` or `append`")
    }
    let start = forms.at
    guard let word = try forms.word(), let isWrite = Self.kinds[word] else {
      throw SyntaxError(
        start, "unexpected \(forms.shown(from: start)) in a transaction",
        expected: "`r`, `w` or `append`")
    }
    if isWrite { try settle(word == "append" ? .listAppend : .register, start) }
    guard try forms.advance(&step) else { throw forms.unexpected(forms.at - 1, "a key") }
    let key = number(ofKey: try name(.key, event, &forms))
    let begin = Int32(history.elements.count)
    var value = NameTable.none
    if try forms.advance(&step) {
      if !isWrite, var list = try forms.open() {
        try settle(.listAppend, start)
        while try forms.advance(&list) { history.elements.append(try name(.value, event, &forms)) }
      } else {
        value = try name(.value, event, &forms)
        if !isWrite, value != NameTable.none { try settle(.register, start) }
      }
      guard try !forms.advance(&step) else { throw forms.unexpected(expected) }
    }
    guard !isWrite || value != NameTable.none else {
      throw SyntaxError(start, "a write has no value", expected: "a value after the key")
    }
    guard history.elements.count < Int(Int32.max) else {
      throw SyntaxError(
        start, "the history has more than two billion values", expected: "a shorter history")
    }
    history.steps.append(
      .init(
        isWrite: isWrite, key: key, value: value, list: begin..<Int32(history.elements.count)))
  }

  private mutating func name(
    _ role: WrittenTypes.Role, _ event: HistoryEvent, _ forms: inout FormReader
  ) throws(SyntaxError) -> Name {
    let start = forms.at
    let atom = try forms.atom()
    types.record(role, at: start, event, forms)
    switch atom {
    case .null?: return NameTable.none
    case .integer(let number)?:
      return NameTable.small(Int(number)) ?? history.names.name("\(number)")
    case .text(let text)?, .keyword(let text)?:
      if let number = Int(text), "\(number)" == text, let name = NameTable.small(number) {
        return name
      }
      return history.names.name(text)
    case .flag?, .decimal?, .other?:
      return history.names.name(
        String(decoding: forms.bytes[start..<forms.at], as: UTF8.self))
    case nil: throw forms.unexpected("a word or a number")
    }
  }

  private mutating func settle(
    _ model: TransactionHistory.Model, _ offset: Int
  ) throws(SyntaxError) {
    if !hasModel { history.model = model }
    hasModel = true
    if history.model == model { return }
    throw SyntaxError(
      offset, "the history mixes lists and registers",
      expected: "either `append` or `w` operations, not both")
  }

  private mutating func number(ofKey name: Name) -> Int32 {
    if let known = keyNumbers[name] { return known }
    let number = Int32(history.keys.count)
    keyNumbers[name] = number
    history.keys.append(name)
    return number
  }
}
