/// The values that the keys held before the history began.
public enum InitialValue: Equatable, Sendable {
  case all(HistoryValue)
  /// Each key may have started with a different, arbitrary value.
  case any

  /// The initial value, written as it would be passed to `check --initial`.
  public var text: String {
    switch self {
    case .all(let value): OverlapChart.visible(value.text, limit: 24)
    case .any: "any"
    }
  }
}

/// Searches for the value that a key held before the history began, by trying each candidate.
struct InitialSearch {
  /// The initial value that makes the most operations linearizable, and the check's result for that
  /// value.
  private(set) var best: (value: ValueTable.ID, answer: LinearizabilityCheck.Answer)
  private(set) var tried = 0

  /// Finds the initial value of the register for which the longest prefix of the history is
  /// linearizable. `answer` is the result of running `check` with the configured initial value.
  init(
    _ operations: [HistoryOperation], _ answer: LinearizabilityCheck.Answer,
    _ check: LinearizabilityCheck
  ) {
    best = (check.initial, answer)
    var check = check
    for value in Self.candidates(operations) where value != best.value {
      guard case .no(let failure) = best.answer else { return }
      check.initial = value
      let answer = check.answer(operations)
      tried += check.tried
      if case .no(let later) = answer, operations[later].complete <= operations[failure].complete {
        continue
      }
      best = (value, answer)
    }
  }

  /// Returns the candidates for the register's initial value. These are the values seen by
  /// operations that began before the first write completed.
  private static func candidates(_ operations: [HistoryOperation]) -> [ValueTable.ID] {
    let firstEnd = operations.reduce(HistoryOperation.never) {
      $1.isSetter ? min($0, $1.complete) : $0
    }
    var values: [ValueTable.ID] = []
    for operation in operations where operation.outcome == .ok && operation.invoke < firstEnd {
      if operation.function != .read && operation.function != .cas { continue }
      let found = operation.function == .cas ? operation.from : operation.value
      if !values.contains(found) { values.append(found) }
    }
    return values
  }
}
