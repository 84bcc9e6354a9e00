/// Validates a file's bytes before libyaml does, so that an invalid byte is reported with its line
/// and column. libyaml reports only a byte offset.
public enum YAMLText {
  /// Returns the first position that is not valid UTF-8 or has a character that YAML forbids, or
  /// nil if there is none.
  package static func firstProblem(in bytes: [UInt8]) -> (position: TextPosition, message: String)?
  {
    var (decoder, rest, offset) = (UTF8(), bytes.makeIterator(), 0)
    while offset < bytes.count {
      guard case .scalarValue(let scalar) = decoder.decode(&rest) else {
        let message = "the byte 0x\(hexadecimal(UInt32(bytes[offset]), 2)) is not UTF-8 text"
        return (TextPosition(after: bytes[..<offset]), message)
      }
      guard isAllowed(scalar.value) else {
        let code = hexadecimal(scalar.value, 4)
        let message = "the control character U+\(code) is not allowed in a YAML file"
        return (TextPosition(after: bytes[..<offset]), message)
      }
      offset += UTF8.width(scalar)
    }
    return nil
  }

  /// Returns whether the scalar is printable according to YAML 1.1, section 5.1.
  private static func isAllowed(_ scalar: UInt32) -> Bool {
    switch scalar {
    case 0x09, 0x0a, 0x0d, 0x20...0x7e, 0x85, 0xa0...0xd7ff, 0xe000...0xfefe, 0xff00...0xfffd,
      0x10000...0x10ffff:
      true
    default: false
    }
  }

  private static func hexadecimal(_ value: UInt32, _ digits: Int) -> String {
    let text = String(value, radix: 16, uppercase: true)
    return String(repeating: "0", count: max(0, digits - text.count)) + text
  }
}
