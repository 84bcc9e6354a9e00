import Formatting

/// Recognizes files that are not plain text by their first bytes.
public enum FileKind {
  /// Returns error text that says what kind of file this is and how to convert it, such as `is
  /// compressed with gzip; …`. Returns nil if the file is plain text.
  public static func problem(_ start: some Collection<UInt8>, mayBeFenced: Bool = false) -> String?
  {
    if let format = Compression(start) { return format.unpackFirst }
    if start.starts(with: [0xff, 0xfe]) || start.starts(with: [0xfe, 0xff]) {
      return "is encoded as UTF-16; save it as UTF-8"
    }
    if !mayBeFenced, start.starts(with: Array("```".utf8)) {
      return "begins with a Markdown code fence; remove the ``` lines"
    }
    return start.prefix(32).contains(0) ? "is a binary file; expected text" : nil
  }

  /// Returns the offset at which a file's text begins: 3 if it has a byte order mark, and otherwise
  /// 0. Throws if the file is not UTF-8 text.
  public static func textStart(_ start: some Collection<UInt8>, mayBeFenced: Bool = false)
    throws(ReadError) -> Int
  {
    if let problem = problem(start, mayBeFenced: mayBeFenced) { throw ReadError(problem, line: 1) }
    return start.byteOrderMarkLength
  }
}
