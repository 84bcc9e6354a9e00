/// Why a history cannot be checked: the position, the problem and what was expected.
public struct HistoryProblem: Error, Equatable, Sendable, CustomStringConvertible {
  /// The line, counted from 1; 0 if the history did not come from a file.
  public var line: Int
  /// The column in Unicode scalars, counted from 1.
  public var column: Int
  /// What is wrong, without a final period. Control characters quoted from the file are made
  /// visible.
  public var problem: String
  /// What was expected instead. The message shows it after the word "expected".
  public var expected: String

  public init(line: Int, column: Int, _ problem: String, expected: String) {
    self.line = line
    self.column = column
    self.problem = problem
    self.expected = expected
  }

  /// The error as one line: `LINE:COLUMN: problem; expected …`.
  public var description: String { "\(line):\(column): \(problem); expected \(expected)" }
}

/// Limits that keep a malformed or huge history file from exhausting memory or the stack.
public struct HistoryLimits: Sendable {
  /// The maximum length of one operation's text, in bytes.
  public var operationBytes = 1 << 20
  /// The maximum nesting depth of brackets.
  public var depth = 64
  /// The maximum number of records in a history, which bounds memory use.
  public var records = 5_000_000
  /// The maximum total size of a history's distinct keys and string values, in bytes.
  public var textBytes = 256 << 20

  public init() {}
}
