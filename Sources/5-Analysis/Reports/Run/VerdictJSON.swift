import Consistency
import FileFormats

/// Formats a verdict as the JSON object that `run --format json` and `check --format json` print.
public enum VerdictJSON {
  /// Returns the verdict's JSON fields. Other programs depend on the names of these fields.
  public static func fields(_ verdict: Verdict) -> [(String, JSONValue)] {
    [
      ("linearizable", .string(verdict.linearizable.rawValue)),
      ("keys_checked", .integer(verdict.keysChecked)),
      ("violations", .array(verdict.violations.map(violation))),
      ("read_your_writes", .string(verdict.readYourWrites.rawValue)),
      ("monotonic_reads", .string(verdict.monotonicReads.rawValue)),
      ("monotonic_writes", .string(verdict.monotonicWrites.rawValue)),
      ("writes_follow_reads", .string(verdict.writesFollowReads.rawValue)),
      ("causal", .string(verdict.causal.rawValue)),
      ("causal_unknown", .string(verdict.causalUnknownReason?.text)),
      ("keys_violated", .integer(verdict.keysViolated)),
      ("explained_by", .string(verdict.initialThatExplains.map { "--initial \($0.text)" })),
      ("keys_unknown", .strings(verdict.keysUnknown)),
      ("keys_with_siblings", .integer(verdict.keysWithSiblings)),
      ("session_violations", .array(verdict.sessionViolations.map(session))),
      ("causal_violation", verdict.causalViolation.map(causal) ?? .null),
      ("operations", .integer(verdict.operations)),
      ("states_tried", .integer(verdict.statesTried)),
    ]
  }

  private static func violation(_ violation: Violation) -> JSONValue {
    .object([
      ("key", .string(violation.key)),
      ("operations", .array(violation.operations.map { .object(operation($0)) })),
      ("out_of", .integer(violation.outOf)),
      ("smallest", .bool(violation.isSmallest)),
      ("notes", .strings(violation.notes)),
    ])
  }

  private static func session(_ violation: SessionViolation) -> JSONValue {
    .object([
      ("guarantee", .string(violation.guarantee.rawValue)),
      ("key", .string(violation.key)),
      ("operations", .array(violation.operations.map { .object(operation($0)) })),
    ])
  }

  private static func causal(_ violation: CausalViolation) -> JSONValue {
    let operations = violation.operations.map {
      JSONValue.object([("key", .string($0.key))] + operation($0.operation))
    }
    return .object([("pattern", .string(violation.pattern)), ("operations", .array(operations))])
  }

  /// Returns an operation's JSON fields. The `type` field is its outcome, and `begin` and `end` are
  /// event indexes in the whole history.
  private static func operation(_ operation: Violation.Operation) -> [(String, JSONValue)] {
    [
      ("process", .integer(Int(operation.process))),
      ("type", .string(operation.kind.rawValue)),
      ("f", .string(operation.function.rawValue)),
      (
        "value",
        operation.function == .cas
          ? .array([value(operation.from), value(operation.value)]) : value(operation.value)
      ),
      ("invoke_time", operation.invokeTime.map { .integer(Int($0)) } ?? .null),
      ("complete_time", operation.completeTime.map { .integer(Int($0)) } ?? .null),
      ("version", operation.version.map { .integer(Int($0)) } ?? .null),
      ("begin", .integer(operation.begin)),
      ("end", .integer(operation.end)),
      ("line", .integer(operation.line)),
    ]
  }

  private static func value(_ value: HistoryValue?) -> JSONValue {
    switch value {
    case nil: .null
    case .integer(let number): .integer(Int(number))
    case .text(let text): .string(text)
    }
  }
}
