/// A position in a text file. Lines and columns start at 1, and columns count characters.
public struct TextPosition: Equatable, Sendable {
  public var line: Int
  public var column: Int

  public init(line: Int, column: Int) { (self.line, self.column) = (line, column) }

  public static let start = TextPosition(line: 1, column: 1)
}
