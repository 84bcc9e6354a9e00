/// A position in a text file. Lines and columns start at 1, and columns count characters.
public struct TextPosition: Equatable, Sendable {
  public var line: Int
  public var column: Int

  public init(line: Int, column: Int) { (self.line, self.column) = (line, column) }

  /// The position that follows these bytes of UTF-8, with which a file begins.
  package init(after bytes: some Sequence<UInt8>) {
    self = .start
    // A continuation byte belongs to the character before it.
    for byte in bytes where byte & 0xc0 != 0x80 {
      (line, column) = byte == UInt8(ascii: "\n") ? (line + 1, 1) : (line, column + 1)
    }
  }

  public static let start = TextPosition(line: 1, column: 1)
}
