import Consistency

/// A syntax error in one chunk of a file. It has only a byte offset, which is later converted to a
/// line and column.
public struct SyntaxError: Error {
  /// The error's offset in bytes from the start of the input chunk being parsed.
  public let offset: Int
  public let problem: String
  public let expected: String

  public init(_ offset: Int, _ problem: String, expected: String) {
    self.offset = offset
    self.problem = problem
    self.expected = expected
  }
}

/// Tracks the line and column of a byte offset in a file. Both count from 1, and columns are
/// counted in Unicode scalars.
struct FilePosition {
  var offset = 0
  private(set) var line = 1
  private(set) var column = 1

  /// Advances to a later offset in the same text. A carriage return without a line feed also counts
  /// as a line ending.
  mutating func move(to end: Int, in bytes: UnsafeBufferPointer<UInt8>) {
    while offset < end {
      if offset + 8 <= end {
        // Skip eight bytes at once if all are printable ASCII.
        let eight = UnsafeRawPointer(bytes.baseAddress! + offset).loadUnaligned(as: UInt64.self)
        if (eight &- 0x2020_2020_2020_2020 | eight) & 0x8080_8080_8080_8080 == 0 {
          offset += 8
          column += 8
          continue
        }
      }
      let byte = bytes[offset]
      offset += 1
      if byte == 0x0a || (byte == 0x0d && offset < bytes.count && bytes[offset] != 0x0a) {
        line += 1
        column = 1
      } else if byte & 0xc0 != 0x80 {
        column += 1
      }
    }
  }

  func moved(to end: Int, in bytes: UnsafeBufferPointer<UInt8>) -> FilePosition {
    var position = self
    position.move(to: end, in: bytes)
    return position
  }

  func problem(_ fault: SyntaxError) -> HistoryProblem {
    HistoryProblem(line: line, column: column, fault.problem, expected: fault.expected)
  }
}
