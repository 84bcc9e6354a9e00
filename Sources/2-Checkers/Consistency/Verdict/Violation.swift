/// The smallest part of one key's history that is not linearizable.
public struct Violation: Equatable, Sendable {
  /// One operation of a violation, with the details that are shown to the user.
  public struct Operation: Equatable, Sendable {
    public var process: Int64
    public var function: OperationRecord.Function
    /// The operation's outcome: `ok` for a success, or `info` for an operation that never ended. It
    /// is `fail` only for a compare-and-set whose failure reveals something about the key's value.
    public var kind: OperationRecord.Kind
    /// The value that was read or written. For a compare-and-set, this is the new value.
    public var value: HistoryValue?
    /// The value that a compare-and-set expected to find.
    public var from: HistoryValue?
    /// The positions of the operation's invocation and completion among all events of the history.
    /// `end` is nil if the operation never completed.
    public var begin: Int
    public var end: Int?
    /// The time of the invocation in nanoseconds, or nil if the history has no times.
    public var invokeTime: Int64?
    public var completeTime: Int64?
    public var version: Int64?
    /// The line number of the operation's invocation in the file, counted from 1.
    public var line: Int
  }

  public var key: String
  /// The operations, in order of invocation.
  public var operations: [Operation]
  /// The total number of operations on the key.
  public var outOf: Int
  /// Whether these operations are a minimal violation. It is false if a limit stopped the shrinking
  /// early.
  public var isSmallest: Bool
  /// Notes about reads that returned a value that no successful write could have set.
  public var notes: [String] = []
}

/// A violation of a session guarantee. Its operations all belong to one process and one key.
public struct SessionViolation: Equatable, Sendable {
  public var guarantee: SessionGuarantee
  public var key: String
  public var operations: [Violation.Operation]
}

/// Operations that together violate causal consistency.
public struct CausalViolation: Equatable, Sendable {
  public var pattern: String
  /// The operations involved, with those that connect its ends, in causal order. Each is paired with its key, because a violation may
  /// span several keys.
  public var operations: [(key: String, operation: Violation.Operation)]

  /// Whether each operation follows the one before it, in one process or by reading its value.
  public var isChain: Bool {
    operations.count > 1
      && zip(operations, operations.dropFirst()).allSatisfy { earlier, later in
        let (first, second) = (earlier.operation, later.operation)
        let found = second.function == .cas ? second.from : second.value
        return first.process == second.process && first.begin < second.begin
          || earlier.key == later.key && first.function != .read && second.function != .write
            && found == first.value
      }
  }

  public static func == (left: CausalViolation, right: CausalViolation) -> Bool {
    left.pattern == right.pattern
      && left.operations.elementsEqual(right.operations) {
        $0.key == $1.key && $0.operation == $1.operation
      }
  }
}

extension Violation.Operation {
  init(_ operation: HistoryOperation, _ values: ValueTable) {
    process = operation.process
    function = operation.function
    kind =
      switch operation.outcome {
      case .ok: .ok
      case .fail: .fail
      case .open: .info
      }
    value = values[operation.value]
    from = operation.function == .cas ? values[operation.from] : nil
    begin = Int(operation.invoke)
    end = operation.complete == HistoryOperation.never ? nil : Int(operation.complete)
    invokeTime = operation.invokeTime
    completeTime = operation.completeTime
    version = operation.version
    line = Int(operation.line)
  }
}
