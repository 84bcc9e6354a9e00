/// Makes text from untrusted files safe to show: control characters become visible symbols and
/// never reach the terminal.
public enum Sanitized {
  /// Sanitizes multiline text, keeping its line feeds.
  package static func text(_ text: String) -> String { replaced(text, keeps: "\n") }

  /// Sanitizes a name or message that must stay on one line.
  public static func line(_ text: String) -> String { replaced(text, keeps: "") }

  /// Sanitizes a whole report, keeping its line feeds and tabs.
  public static func report(_ text: String) -> String { replaced(text, keeps: "\n\t") }

  /// Removes the parts of a URL that can hold a secret: `https://ann:pw@a.example/x?token=1` becomes
  /// `https://a.example/x?…`. In a key that has no slash, such as `user:ann@a.example`, only `?` counts.
  package static func url(_ text: String) -> String {
    var url = text[...]
    let isPath = text.contains("/")
    let start = text.prefix { $0 != "?" }.firstRange(of: "://")?.upperBound ?? text.startIndex
    if isPath, let sign = url[start...].prefix(while: { $0 != "/" }).lastIndex(of: "@") {
      url.removeSubrange(start...sign)
    }
    let end = url.firstIndex { $0 == "?" || isPath && "#;".contains($0) }
    return end.map { url[...$0] + "…" } ?? String(url)
  }

  /// Whether a character is safe to output. It is unsafe if a terminal would treat it as a control
  /// code, if it changes the writing direction, or if XML or YAML forbids it.
  package static func isSafe(_ scalar: Unicode.Scalar) -> Bool { symbol(for: scalar) == nil }

  private static func replaced(_ text: String, keeps kept: String) -> String {
    if text.utf8.allSatisfy({ (0x20..<0x7f).contains($0) }) { return text }
    func isPlain(_ scalar: Unicode.Scalar) -> Bool {
      isSafe(scalar) || kept.unicodeScalars.contains(scalar)
    }
    if text.unicodeScalars.allSatisfy(isPlain) { return text }
    let scalars = text.unicodeScalars.map { isPlain($0) ? $0 : symbol(for: $0)! }
    return String(String.UnicodeScalarView(scalars))
  }

  /// Returns a safe replacement if the character is unsafe in a terminal, XML or YAML. Returns nil
  /// if it is already safe.
  private static func symbol(for scalar: Unicode.Scalar) -> Unicode.Scalar? {
    switch scalar.value {
    case 0..<0x20: Unicode.Scalar(0x2400 + scalar.value)
    case 0x7f: "\u{2421}"
    // C1 controls, line and paragraph separators, and characters that change the writing direction.
    case 0x80..<0xa0, 0x200e, 0x200f, 0x2028...0x202e, 0x2066...0x2069, 0xfeff: "\u{fffd}"
    // Replace the Unicode noncharacters U+FFFE and U+FFFF, which XML and YAML forbid.
    case 0xfffe, 0xffff: "\u{fffd}"
    default: nil
    }
  }
}
