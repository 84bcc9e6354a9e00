/// A syntax error in an action or condition, with its column and what was expected.
public struct LineError: Error, Equatable, Sendable, CustomStringConvertible {
  /// The 1-based column of the invalid word, in characters; one past the end if a word is missing.
  public let column: Int
  public let message: String

  public var description: String { message }
}
