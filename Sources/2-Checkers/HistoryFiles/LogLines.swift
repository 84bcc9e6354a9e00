/// Finds operations such as `3  :invoke  :write  4` in Jepsen's log, with or without the logger's
/// prefix.
struct LogLines {
  /// Whether any line so far has started with Jepsen's log prefix. If so, only lines with that
  /// prefix count as operations.
  private(set) var isJepsens = false
  private static let logger = Array("jepsen.util".utf8)
  private static let kinds = ["invoke", "ok", "fail", "info"].map { Array(":\($0)".utf8) }

  /// Returns the offset at which the operation starts in this log line, or nil if the line has no
  /// operation. An operation starts with its process field.
  mutating func operation(in line: Slice<UnsafeBufferPointer<UInt8>>) -> Int? {
    guard let start = Self.process(in: line) else { return nil }
    let before = line[..<start]
    if before.isEmpty { return isJepsens ? nil : start }
    let isJepsens = Self.has(Self.logger, before)
    if isJepsens { self.isJepsens = true }
    return isJepsens || !self.isJepsens ? start : nil
  }

  /// The error for a line that resembles an operation but is malformed; nil for any other line.
  func fault(in line: Slice<UnsafeBufferPointer<UInt8>>) -> SyntaxError? {
    let isLogged = Self.has(Self.logger, line)
    guard isLogged || !isJepsens else { return nil }
    if Self.kinds.contains(where: { Self.has($0, line) }), let hidden = HiddenCharacter(in: line) {
      return hidden.fault
    }
    // Look for a line that resembles an operation, such as `0 :write 1`. Its first word is a
    // process number or a keyword, and its second word is a keyword.
    let words = line.split(maxSplits: 2, whereSeparator: Self.isBlank)
    let colon = UInt8(ascii: ":")
    guard !isLogged, words.count > 1, words[0].startIndex == line.startIndex,
      words[0].first == colon || words[0].allSatisfy(FormReader.isDigit), words[1].first == colon
    else { return nil }
    return SyntaxError(
      line.startIndex, "this line is not a valid operation",
      expected: "an operation such as `0 :invoke :read nil`")
  }

  /// Returns an error if this line looks like part of a spreadsheet export. The caller reports the
  /// error only if no operations are found in the whole file.
  static func columnFault(in line: Slice<UnsafeBufferPointer<UInt8>>) -> SyntaxError? {
    guard line.contains(where: { "\";".utf8.contains($0) }),
      kinds.contains(where: { has($0, line) })
    else { return nil }
    return SyntaxError(
      line.startIndex, "the line has quotes or semicolons, like a spreadsheet export",
      expected: "unquoted columns separated by tabs or commas, as in `0,:invoke,:read,nil`")
  }

  /// Finds the process field of a log line. This is the word before the first `:invoke`, `:ok`,
  /// `:fail` or `:info`, provided that it is a number or `:nemesis`.
  private static func process(in line: Slice<UnsafeBufferPointer<UInt8>>) -> Int? {
    var at = line.startIndex
    while let colon = line[at...].firstIndex(of: UInt8(ascii: ":")) {
      at = colon + 1
      guard colon > line.startIndex, isBlank(line[colon - 1]),
        kinds.contains(where: { line[colon...].starts(with: $0) && ends(line, colon + $0.count) })
      else { continue }
      var start = colon
      while start > line.startIndex, isBlank(line[start - 1]) { start -= 1 }
      let end = start
      while start > line.startIndex, FormReader.isDigit(line[start - 1]) { start -= 1 }
      let bound = start > line.startIndex ? line[start - 1] : 0x20
      if start < end, isBlank(bound) || bound == UInt8(ascii: ":") { return start }
      while start > line.startIndex, !isBlank(line[start - 1]) { start -= 1 }
      if line[start..<end].elementsEqual(":nemesis".utf8) { return start }
    }
    return nil
  }

  /// Whether the byte is a space, a tab or a comma. EDN treats commas as white space too, and a
  /// `history.txt` exported from a spreadsheet has commas between its columns.
  private static func isBlank(_ byte: UInt8) -> Bool {
    byte == 0x20 || byte == 0x09 || byte == UInt8(ascii: ",")
  }

  private static func ends(_ line: Slice<UnsafeBufferPointer<UInt8>>, _ offset: Int) -> Bool {
    offset >= line.endIndex || isBlank(line[offset])
  }

  private static func has(_ word: [UInt8], _ text: Slice<UnsafeBufferPointer<UInt8>>) -> Bool {
    var at = text.startIndex
    while let offset = text[at...].firstIndex(of: word[0]) {
      if text[offset...].starts(with: word) { return true }
      at = offset + 1
    }
    return false
  }
}
