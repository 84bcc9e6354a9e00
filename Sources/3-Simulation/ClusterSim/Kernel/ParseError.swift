/// An error that says why user input could not be parsed and what was expected. Parsers report bad
/// input with this error instead of trapping.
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
