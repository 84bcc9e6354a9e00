import FileFormats

/// Valid names of nodes and locations: short words that are safe on any screen and in any file.
public enum Name {
  public static let rule =
    "a name has 1 to 24 ASCII letters, digits, '-', '_' or '.', and starts with a letter"

  /// The error message for a text that is no name. `what` says what it was meant to name.
  static func problem(with text: String, for what: String) -> String {
    "'\(Sanitized.line(text))' is not a valid name for \(what); \(rule)"
  }

  public static func isName(_ text: String) -> Bool {
    guard (1...24).contains(text.utf8.count), let first = text.utf8.first, isLetter(first) else {
      return false
    }
    return text.utf8.allSatisfy {
      isLetter($0) || (0x30...0x39).contains($0) || $0 == 0x2d || $0 == 0x5f || $0 == 0x2e
    }
  }

  /// Whether `text` can be another name for a node, such as `10.0.0.7:6379` or `broker 1`.
  public static func isAlias(_ text: String) -> Bool {
    let words = text.split(separator: " ", omittingEmptySubsequences: false)
    return words.count <= 2 && !words.contains("") && text.utf8.count <= 255
      && text.utf8.allSatisfy { (0x20...0x7e).contains($0) }
  }

  private static func isLetter(_ byte: UInt8) -> Bool {
    (0x41...0x5a).contains(byte) || (0x61...0x7a).contains(byte)
  }
}
