/// A character that is invisible or looks like another one, such as a no-break space pasted from a
/// web page. It gets its own error message, because the parser would otherwise take it for a letter
/// and report a confusing error.
struct HiddenCharacter {
  let offset: Int
  private let name: String
  private let expectation: String

  private static let all: [(bytes: [UInt8], name: String, right: String)] = [
    ("\u{a0}", "a no-break space", "an ordinary space"),
    ("\u{202f}", "a no-break space", "an ordinary space"),
    ("\u{200b}", "an invisible character (U+200B)", "only visible text"),
    ("\u{feff}", "an invisible character (U+FEFF)", "only visible text"),
    ("\u{201c}", "a curly quote", "a straight double quote"),
    ("\u{201d}", "a curly quote", "a straight double quote"),
  ].map { (Array($0.0.utf8), $0.1, $0.2) }

  /// Finds the first invisible or look-alike character outside quoted strings. Returns nil if there
  /// is none.
  init?(in bytes: Slice<UnsafeBufferPointer<UInt8>>) {
    var isInText = false
    var cursor = bytes.startIndex
    while cursor < bytes.endIndex {
      let byte = bytes[cursor]
      if byte == UInt8(ascii: "\"") { isInText.toggle() }
      if isInText, byte == UInt8(ascii: "\\") { cursor += 1 }
      if !isInText, byte >= 0x80,
        let found = Self.all.first(where: { bytes[cursor...].starts(with: $0.bytes) })
      {
        (offset, name, expectation) = (cursor, found.name, found.right)
        return
      }
      cursor += 1
    }
    return nil
  }

  var fault: SyntaxError { SyntaxError(offset, name, expected: expectation) }
}

extension FormReader {
  /// Replaces a misleading syntax error with one that names the real cause.
  ///
  /// - Parameter start: where the operation begins.
  func explained(_ fault: SyntaxError, from start: Int) -> SyntaxError {
    let end = min(max(fault.offset, start), bytes.count)
    let rest = bytes[end...].firstIndex { $0 == 0x0a || $0 == 0x0d } ?? bytes.count
    if start < rest, let hidden = HiddenCharacter(in: bytes[start..<rest]) { return hidden.fault }
    if start + 1 < rest, bytes[start] == UInt8(ascii: "{"), bytes[start + 1] == UInt8(ascii: "'") {
      return SyntaxError(
        start + 1, "a single quote", expected: "a double quote, which JSON requires")
    }
    // If the error is at the start of a line that begins a new operation, then the previous
    // operation is missing a closing bracket.
    let before = bytes[start..<end].last { $0 != 0x20 && $0 != 0x09 }
    guard end < bytes.count, bytes[end] == bytes[start], before == 0x0a || before == 0x0d else {
      return fault
    }
    return SyntaxError(
      start, "the operation that begins here is not closed", expected: "its closing bracket")
  }
}
