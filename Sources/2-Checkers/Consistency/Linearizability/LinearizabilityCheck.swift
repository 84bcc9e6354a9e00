/// Checks whether the operations on one register can be put in a single order that respects their
/// timing and explains every result.
struct LinearizabilityCheck: Sendable {
  enum Answer: Equatable, Sendable {
    case yes
    /// The history is not linearizable. It stops being linearizable when the operation at this
    /// index completes.
    case no(at: Int)
    /// The search reached its limit on the number of states before it found an answer.
    case unknown
  }

  var initial: ValueTable.ID
  private let values: ValueTable
  private let options: CheckOptions
  /// The maximum number of states to try in one check.
  var limit: Int
  /// A callback that the search polls to learn whether to continue. Once it returns false, the
  /// search's results are meaningless.
  let mayContinue: @Sendable () -> Bool
  /// The set of values that some operation could have observed, indexed by value ID. A value is in
  /// the set if its entry equals `checks`. Incrementing `checks` therefore empties the set without
  /// clearing the array.
  private var observed: ContiguousArray<Int32>
  private var checks: Int32 = 0
  /// The number of states that the last check tried, or 0 if the fast `ZoneCheck` gave the answer
  /// without a search.
  private(set) var tried = 0

  /// Creates a linearizability check. Operations refer to their values by ID, and `values` maps
  /// each ID to its value.
  init(
    initial: ValueTable.ID, values: ValueTable, options: CheckOptions,
    while mayContinue: @escaping @Sendable () -> Bool = { true }
  ) {
    self.initial = initial
    self.values = values
    self.mayContinue = mayContinue
    self.options = options
    limit = options.limit
    observed = ContiguousArray(repeating: 0, count: values.values.count)
  }

  /// Converts an operation to the form that the linearizability search uses. Returns nil if the
  /// operation can't affect the result, as with a failed write.
  static func search(
    _ operation: HistoryOperation, _ options: CheckOptions
  ) -> SearchOperation? {
    let kind: SearchOperation.Kind
    switch (operation.function, operation.outcome) {
    case (.read, .ok):
      if operation.value == ValueTable.none, options.nilRead == .any { return nil }
      kind = .read
    case (.read, _), (.write, .fail): return nil
    case (.append, .fail): return nil
    case (.write, _): kind = .write
    case (.append, _): kind = .append
    case (.cas, .fail):
      if options.failedCas == .drop { return nil }
      return SearchOperation(
        kind: .avoid, isRequired: true, value: operation.from, from: ValueTable.none)
    case (.cas, _): kind = .cas
    }
    return SearchOperation(
      kind: kind, isRequired: operation.outcome == .ok, value: operation.value,
      from: kind == .cas ? operation.from : ValueTable.none)
  }

  /// Checks linearizability with the fast `ZoneCheck` if it applies, and with the full search
  /// otherwise. `operations` must be in order of invocation.
  mutating func answer(_ operations: [HistoryOperation]) -> Answer {
    let parts = operations.map { Self.search($0, options) }
    tried = 0
    guard let zones = zones(operations, parts) else { return search(operations, parts) }
    return zones.explains() ? .yes : .no(at: zones.failure())
  }

  /// Whether the operations are proven not to be linearizable. Returns false if the search reached
  /// its limit first.
  mutating func isViolated(_ operations: [HistoryOperation]) -> Bool {
    let parts = operations.map { Self.search($0, options) }
    tried = 0
    if let zones = zones(operations, parts) { return !zones.explains() }
    if case .no = search(operations, parts) { return true }
    return false
  }

  /// Checks linearizability with the fast `ZoneCheck`. Returns nil if that algorithm cannot decide.
  private func zones(
    _ operations: [HistoryOperation], _ parts: [SearchOperation?]
  ) -> ZoneCheck? {
    options.usesZones ? ZoneCheck(operations, parts, initial: initial) : nil
  }

  /// Checks linearizability by searching for a valid order. Unlike `ZoneCheck`, this works for any
  /// history, but it may reach the limit on states.
  mutating func search(
    _ operations: [HistoryOperation], _ parts: [SearchOperation?]
  ) -> Answer {
    markObserved(parts)
    var search = RegisterSearch(initial: initial, limit: limit, texts: texts(parts))
    defer { tried = search.tried }
    var slots = ContiguousArray<Int32>(repeating: -1, count: operations.count)
    for event in Self.events(operations, parts) {
      let index = Int(event & 0x7fff_ffff)
      if slots[index] < 0 {
        let part = parts[index]!
        // Skip an operation that may never have taken effect, unless another operation could have
        // observed its value.
        if !part.isRequired, observed[Int(part.value)] != checks { continue }
        slots[index] = Int32(search.invoke(part))
      } else {
        guard let isExplained = complete(Int(slots[index]), &search) else { return .unknown }
        if !isExplained { return .no(at: index) }
        if search.isExhausted { return .unknown }
      }
    }
    return .yes
  }

  /// Whether the history can be linearized up to the completion of the operation in `slot`. Returns
  /// nil if `mayContinue` stopped the search.
  private func complete(_ slot: Int, _ search: inout RegisterSearch) -> Bool? {
    search.begin(completing: slot)
    while mayContinue() {
      // `credit` is the number of states to try between checks for cancellation. Trying a state
      // takes time proportional to `width` squared, so a wider search gets less credit.
      var credit = max(1, 1024 / (search.width * search.width))
      if let isExplained = search.proceed(&credit) { return isExplained }
    }
    return nil
  }

  /// Returns a table of the strings that append operations can produce in the register, or nil if
  /// the history has no appends.
  private func texts(_ parts: [SearchOperation?]) -> JoinedTexts? {
    guard parts.contains(where: { $0?.kind == .append }) else { return nil }
    return JoinedTexts(
      values,
      found: parts.compacted.compactMap {
        $0.isObservation ? $0.value : $0.kind == .cas ? $0.from : nil
      })
  }

  /// Marks every value that some operation may have read. If the history has appends, or failed
  /// compare-and-sets that must be checked, any value may have been read, so all are marked.
  private mutating func markObserved(_ parts: [SearchOperation?]) {
    checks += 1
    let mayFindAll = parts.contains { $0?.kind == .avoid || $0?.kind == .append }
    for part in parts.compacted {
      if part.kind == .read { observed[Int(part.value)] = checks }
      if part.kind == .cas { observed[Int(part.from)] = checks }
      if mayFindAll { observed[Int(part.value)] = checks }
    }
  }

  /// Returns the invocation and completion events of the operations to be checked, in history
  /// order. The low 32 bits of each event hold the operation's index.
  private static func events(
    _ operations: [HistoryOperation], _ parts: [SearchOperation?]
  ) -> ContiguousArray<UInt64> {
    var events: ContiguousArray<UInt64> = []
    events.reserveCapacity(operations.count * 2)
    for (index, operation) in operations.enumerated() {
      guard let part = parts[index] else { continue }
      events.append(UInt64(operation.invoke) << 32 | UInt64(index))
      if part.isRequired { events.append(UInt64(operation.complete) << 32 | UInt64(index)) }
    }
    events.sort()
    return events
  }
}

extension Array where Element == SearchOperation? {
  fileprivate var compacted: some Sequence<SearchOperation> { lazy.compactMap { $0 } }
}
