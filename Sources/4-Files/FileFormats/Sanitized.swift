import Formatting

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

  private static func replaced(_ text: String, keeps kept: String) -> String {
    if text.utf8.allSatisfy({ (0x20..<0x7f).contains($0) }) { return text }
    func isPlain(_ scalar: Unicode.Scalar) -> Bool {
      scalar.safeSubstitute == nil || kept.unicodeScalars.contains(scalar)
    }
    if text.unicodeScalars.allSatisfy(isPlain) { return text }
    let scalars = text.unicodeScalars.map { isPlain($0) ? $0 : $0.safeSubstitute! }
    return String(String.UnicodeScalarView(scalars))
  }
}
