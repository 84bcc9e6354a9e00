/// Why user input could not be parsed, and what was expected. Bad input is reported with this error
/// and never traps.
public struct ParseError: Error, Equatable, Sendable, CustomStringConvertible {
  /// What is wrong, without a final period.
  public var problem: String
  /// A description of valid input. The error message prints it after the word "expected".
  public var expected: String

  public init(_ problem: String, expected: String) {
    self.problem = problem
    self.expected = expected
  }

  public var description: String { "\(problem); expected \(expected)" }
}
