/// Checks a whole history key by key, so that the caller can show progress and cancel.
public struct HistoryChecker: Sendable {
  public let options: CheckOptions
  private let history: History
  /// The value of each key before its first write.
  private var initial: [ValueTable.ID]
  /// Other initial values that would make the reported violations disappear.
  private var explaining: [ValueTable.ID] = []
  private let values: ValueTable
  private var check: LinearizabilityCheck
  private var nextKey = 0
  private var operationsJudged = 0
  private var result = Verdict()

  /// - Parameter mayContinue: A callback that the search polls. If it returns false, the check
  ///   stops as soon as it can, and the verdict is meaningless.
  public init(
    _ history: History, _ options: CheckOptions = CheckOptions(),
    while mayContinue: @escaping @Sendable () -> Bool = { true }
  ) {
    self.history = history
    self.options = options
    var values = history.values
    let initial = values.id(options.initial)
    self.initial = Array(repeating: initial, count: history.keys.count)
    self.values = values
    check = LinearizabilityCheck(
      initial: initial, values: values, options: options, while: mayContinue)
    result.operations = history.operationCount
  }

  /// The fraction of the history's operations that have been checked so far, from 0 to 1.
  public var progress: Double {
    history.operationCount == 0 ? 1 : Double(operationsJudged) / Double(history.operationCount)
  }

  /// Checks one more key. Returns false if none is left.
  public mutating func checkNextKey() -> Bool {
    guard nextKey < history.keys.count else { return false }
    let key = nextKey
    nextKey += 1
    let numbers = history.numbers(ofKey: key)
    if numbers.isEmpty { return true }
    let operations = numbers.map { history.operations[Int($0)] }
    operationsJudged += operations.count
    let answer = answer(key, operations)
    let hasSiblings = operations.contains { $0.hasSiblings }
    if hasSiblings { result.keysWithSiblings += 1 }
    switch answer {
    case .yes where hasSiblings: result.keysUnknown.append(history.keys[key])
    case .yes: result.keysChecked += 1
    case .unknown: result.keysUnknown.append(history.keys[key])
    case .no(let failure):
      result.keysChecked += 1
      result.keysViolated += 1
      if result.violations.count < options.shownViolations {
        result.violations.append(violation(key, operations, failure))
      }
    }
    checkSessions(key, numbers, isLinearizable: answer == .yes && !hasSiblings)
    guard hasSiblings, !operations.contains(where: { $0.clock != nil }) else { return true }
    for guarantee in SessionGuarantee.allCases {
      result[guarantee] = result[guarantee] && .unknown
    }
    return true
  }

  private mutating func answer(
    _ key: Int, _ operations: [HistoryOperation]
  ) -> LinearizabilityCheck.Answer {
    check.initial = initial[key]
    let answer = check.answer(operations)
    result.statesTried += check.tried
    guard case .no = answer, !options.isInitialKnown || options.suggestsInitial else {
      return answer
    }
    let search = InitialSearch(operations, answer, check)
    result.statesTried += search.tried
    if options.isInitialKnown {
      if search.best.answer == .yes { explaining.append(search.best.value) }
      return answer
    }
    initial[key] = search.best.value
    check.initial = search.best.value
    return search.best.answer
  }

  private func violation(
    _ key: Int, _ operations: [HistoryOperation], _ failure: Int
  ) -> Violation {
    var shrinker = Shrinker(check, options: options)
    let smallest = shrinker.smallest(operations, failure: failure)
    // If the violation could not be reduced to a minimal example, show up to 20 operations that
    // overlap the failing one.
    let shown =
      smallest
      ?? operations.filter {
        $0.complete >= operations[failure].invoke && $0.invoke < operations[failure].complete
      }.suffix(20)
    return Violation(
      key: history.keys[key], operations: shown.map { Violation.Operation($0, values) },
      outOf: operations.count, isSmallest: smallest != nil && shrinker.isSmallest,
      notes: notes(shown, operations))
  }

  /// Returns a note for each value that was read although no successful write could have stored it.
  /// If a failed operation tried to write the value, the note names that operation's process.
  private func notes(
    _ shown: some Sequence<HistoryOperation>, _ operations: [HistoryOperation]
  ) -> [String] {
    if operations.contains(where: { $0.function == .append }) { return [] }
    var notes: [String] = []
    for observer in shown where observer.outcome == .ok && observer.function != .write {
      let found = observer.function == .cas ? observer.from : observer.value
      let writers = operations.filter { $0.function != .read && $0.value == found }
      guard found != check.initial, !writers.contains(where: { $0.outcome != .fail }) else {
        continue
      }
      let value = values[found].map { OverlapChart.visible($0.text, limit: 24) } ?? "nil"
      let note =
        writers.first.map {
          "\(value) was written only by process \($0.process) on line \($0.line), and that write "
            + "failed. If its outcome is unknown, as after a timeout, record it as `info`."
        } ?? "Nobody wrote \(value)."
      if !notes.contains(note) { notes.append(note) }
    }
    return notes
  }

  private mutating func checkSessions(_ key: Int, _ numbers: [Int32], isLinearizable: Bool) {
    let check = SessionCheck(
      history.operations, numbers, initial: initial[key], isLinearizable: isLinearizable)
    for guarantee in SessionGuarantee.allCases {
      result[guarantee] = result[guarantee] && check.answers[guarantee]!
    }
    for breach in check.breaches
    where !result.sessionViolations.contains(where: { $0.guarantee == breach.guarantee }) {
      result.sessionViolations.append(
        SessionViolation(
          guarantee: breach.guarantee, key: history.keys[key],
          operations: breach.operations.map {
            Violation.Operation(history.operations[Int($0)], values)
          }))
    }
  }

  /// Returns the verdict for the whole history. Call this after all keys have been checked.
  public consuming func verdict() -> Verdict {
    if result.keysViolated > 0 {
      result.linearizable = .no
      if explaining.count == result.keysViolated, let value = values[explaining[0]] {
        let isForAll = history.keys.count == 1 || explaining.allSatisfy { $0 == explaining[0] }
        result.initialThatExplains =
          isForAll && explaining.count == history.keys.count ? .all(value) : .any
      }
    } else if !result.keysUnknown.isEmpty {
      result.linearizable = .unknown
    }
    // A linearizable history is always causally consistent, so only other histories need the check.
    if result.linearizable != .yes { checkCausality() }
    return result
  }

  private mutating func checkCausality() {
    let found = CausalCheck.result(
      history.operations, initial: initial, options, while: check.mayContinue)
    switch found {
    case .holds: result.causal = .yes
    case .unknown(let doubt):
      result.causal = .unknown
      result.causalUnknownReason = doubt
    case .broken(let pattern, let numbers):
      result.causal = .no
      result.causalViolation = CausalViolation(
        pattern: pattern.rawValue,
        operations: numbers.map { number in
          let operation = history.operations[Int(number)]
          return (history.keys[Int(operation.key)], Violation.Operation(operation, values))
        })
    }
  }
}
