import Consistency
import Formatting

// This extension parses keywords, numbers and strings.
extension FormReader {
  static func isDigit(_ byte: UInt8) -> Bool { byte >= 0x30 && byte <= 0x39 }

  /// Whether this byte is a delimiter, which ends a word or a number.
  static func endsWord(_ byte: UInt8) -> Bool {
    switch byte {
    case 0...0x20, UInt8(ascii: ","), UInt8(ascii: "("), UInt8(ascii: ")"), UInt8(ascii: "["),
      UInt8(ascii: "]"), UInt8(ascii: "{"), UInt8(ascii: "}"), UInt8(ascii: "\""),
      UInt8(ascii: ";"):
      true
    default: false
    }
  }

  func endOfWord(_ start: Int) -> Int {
    var end = start
    while end < bytes.count, !Self.endsWord(bytes[end]) { end += 1 }
    return end
  }

  /// Reads the next JSON or EDN value. If the value is a collection, returns nil and does not
  /// advance.
  public mutating func atom() throws(SyntaxError) -> Atom? {
    try skipSpace()
    let start = at
    let first = next
    switch first {
    case UInt8(ascii: "\""): return .text(try text())
    case UInt8(ascii: "["), UInt8(ascii: "{"): return nil
    case UInt8(ascii: "("), UInt8(ascii: "#"):
      if !isJSON, first != UInt8(ascii: "#") || byte(1) == UInt8(ascii: "{") { return nil }
    case UInt8(ascii: ":") where !isJSON:
      at = endOfWord(at + 1)
      return .keyword(try string(start + 1, at))
    case UInt8(ascii: "\\") where !isJSON:
      at = endOfWord(min(at + 2, bytes.count))
      return .other
    default: break
    }
    let end = endOfWord(start)
    guard end > start else { throw unexpected("a value") }
    let digit = first == UInt8(ascii: "-") || first == UInt8(ascii: "+") ? byte(1) : first
    if Self.isDigit(digit), let number = number(start, end) {
      at = end
      return number
    }
    let atom = try word(string(start, end))
    at = end
    return atom
  }

  /// Reads the next JSON or EDN value, like `atom()`. If the value is a collection, skips it and
  /// returns `other`.
  mutating func scalar() throws(SyntaxError) -> Atom {
    if let atom = try atom() { return atom }
    try skip()
    return .other
  }

  /// Reads an EDN keyword or a string, treating `:read` and `"read"` as the same. Returns nil for
  /// any other kind of value.
  public mutating func word() throws(SyntaxError) -> String? {
    switch try scalar() {
    case .keyword(let word): word
    case .text(let text):
      // Check the first and last bytes rather than characters, because that is ten times as fast.
      ": ".utf8.contains(text.utf8.first ?? 0) || text.utf8.last == UInt8(ascii: " ")
        ? String(text.drop { $0 == ":" || $0 == " " }.prefix { $0 != " " }) : text
    default: nil
    }
  }

  private func word(_ word: String) throws(SyntaxError) -> Atom {
    switch word {
    case "nil" where !isJSON: .null
    // Python writes a missing value as NaN.
    case "null", "NaN": .null
    case "Infinity", "-Infinity": .other
    case "true": .flag(true)
    case "false": .flag(false)
    case _ where isJSON: throw unexpected("a value")
    default: .other
    }
  }

  /// Parses a number, or returns nil if the text is not a valid number in this file format. An
  /// integer may also be written as `4.0` (as in output from Lua and pandas) or as `4N` (EDN).
  private func number(_ start: Int, _ end: Int) -> Atom? {
    var index = start
    let isNegative = bytes[index] == UInt8(ascii: "-")
    if isNegative || bytes[index] == UInt8(ascii: "+") { index += 1 }
    if isJSON, bytes[start] == UInt8(ascii: "+") { return nil }
    if isJSON, bytes[index] == 0x30, index + 1 < end, Self.isDigit(bytes[index + 1]) { return nil }
    var value: Int64 = 0
    var fits = true
    while index < end, Self.isDigit(bytes[index]) {
      let digit = Int64(bytes[index] - 0x30)
      let (tens, over) = value.multipliedReportingOverflow(by: 10)
      let (sum, overToo) =
        isNegative
        ? tens.subtractingReportingOverflow(digit) : tens.addingReportingOverflow(digit)
      fits = fits && !over && !overToo
      value = sum
      index += 1
    }
    if index == end, fits { return .integer(value) }
    var last = end
    if !isJSON, "NM".utf8.contains(bytes[end - 1]) { last -= 1 }
    if fits, index < last, bytes[index] == UInt8(ascii: "."), index + 1 < last,
      bytes[(index + 1)..<last].allSatisfy({ $0 == 0x30 })
    {
      return .integer(value)
    }
    if index == last, fits { return .integer(value) }
    return decimal(start, last)
  }

  private func decimal(_ start: Int, _ end: Int) -> Atom? {
    let part = bytes[start..<end]
    guard part.allSatisfy({ Self.isDigit($0) || "+-.eE".utf8.contains($0) }),
      !isJSON || Self.isDigit(part.last!),
      let value = Double(String(decoding: part, as: UTF8.self)), value.isFinite
    else { return isJSON ? nil : .other }
    // Read a whole number with an exponent, such as `1e3`, as an integer. It must be below 2^53, so
    // that the `Double` is exact.
    if part.contains(where: { $0 | 0x20 == UInt8(ascii: "e") }), value.magnitude < 0x1p53,
      let whole = Int64(exactly: value)
    {
      return .integer(whole)
    }
    return .decimal(value)
  }

  /// The text from `start` up to `end`. Throws if it is not UTF-8.
  func string(_ start: Int, _ end: Int) throws(SyntaxError) -> String {
    let part = UnsafeBufferPointer(rebasing: bytes[start..<end])
    // Try ASCII first, because checking for ASCII is much faster than validating UTF-8.
    if part.reduce(0, { $0 | $1 }) < 0x80 { return String(decoding: part, as: UTF8.self) }
    guard let text = String(validating: part, as: UTF8.self) else {
      throw SyntaxError(start, "invalid UTF-8", expected: "a file encoded as UTF-8")
    }
    return text
  }
}

// This extension parses quoted strings.
extension FormReader {
  /// The offset of the closing quote of the string that begins at the current position.
  func endOfText() throws(SyntaxError) -> Int {
    var hasEscapes = false
    return try endOfText(&hasEscapes)
  }

  private func endOfText(_ hasEscapes: inout Bool) throws(SyntaxError) -> Int {
    var end = at + 1
    while end < bytes.count, bytes[end] != UInt8(ascii: "\"") {
      if isJSON, bytes[end] < 0x20 {
        throw SyntaxError(
          end, "a control character inside a string, at \(shown(from: end))",
          expected: "a closing `\"` before it, or an escape such as `\\n`")
      }
      if bytes[end] == UInt8(ascii: "\\") {
        hasEscapes = true
        end += 1
      }
      end += 1
    }
    guard end < bytes.count else {
      throw SyntaxError(at, "an unterminated string", expected: "a closing `\"`")
    }
    return end
  }

  /// Reads a quoted string and decodes its escape sequences.
  public mutating func text() throws(SyntaxError) -> String {
    var hasEscapes = false
    let end = try endOfText(&hasEscapes)
    var plain = at + 1
    defer { at = end + 1 }
    if !hasEscapes { return try string(plain, end) }
    var result = ""
    at = plain
    while at < end {
      guard next == UInt8(ascii: "\\") else {
        at += 1
        continue
      }
      result += try string(plain, at)
      at += 1
      result.unicodeScalars.append(try escape())
      plain = at
    }
    return result + (try string(plain, end))
  }

  private mutating func escape() throws(SyntaxError) -> Unicode.Scalar {
    let letter = next
    at += 1
    switch letter {
    case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): return Unicode.Scalar(letter)
    case UInt8(ascii: "b"): return "\u{8}"
    case UInt8(ascii: "f"): return "\u{c}"
    case UInt8(ascii: "n"): return "\n"
    case UInt8(ascii: "r"): return "\r"
    case UInt8(ascii: "t"): return "\t"
    case UInt8(ascii: "u"): break
    default:
      throw SyntaxError(
        at - 1, "invalid escape: \(shown(from: at - 1)) after `\\`",
        expected: "one of \" \\ / b f n r t u")
    }
    let start = at
    var code = try hexadecimal()
    if code & 0xfc00 == 0xd800, next == UInt8(ascii: "\\"), byte(1) == UInt8(ascii: "u") {
      at += 2
      let low = try hexadecimal()
      code = low & 0xfc00 == 0xdc00 ? 0x10000 + (code & 0x3ff) << 10 + (low & 0x3ff) : code
    }
    guard let scalar = Unicode.Scalar(code) else {
      throw SyntaxError(
        start, "an unpaired surrogate in a `\\u` escape",
        expected: "a high surrogate followed by a low surrogate")
    }
    return scalar
  }

  private mutating func hexadecimal() throws(SyntaxError) -> UInt32 {
    var value: UInt32 = 0
    for _ in 0..<4 {
      let lower = next | 0x20
      if Self.isDigit(next) {
        value = value << 4 | UInt32(next - 0x30)
      } else if lower >= UInt8(ascii: "a"), lower <= UInt8(ascii: "f") {
        value = value << 4 | UInt32(lower - UInt8(ascii: "a") + 10)
      } else {
        throw SyntaxError(
          at, "\(shown(from: at)) in a `\\u` escape", expected: "four hexadecimal digits")
      }
      at += 1
    }
    return value
  }
}

// This extension builds the parser's error messages.
extension FormReader {
  public func unexpected(_ expected: String) -> SyntaxError { unexpected(at, expected) }

  public func unexpected(_ start: Int, _ expected: String) -> SyntaxError {
    SyntaxError(start, "unexpected \(shown(from: start))", expected: expected)
  }

  /// The error for a number that is fractional or too large.
  func notWhole(_ start: Int, _ expected: String) -> SyntaxError {
    var form = self
    form.at = start
    guard case .decimal(let number)? = try? form.atom() else { return unexpected(start, expected) }
    let isLarge = number.magnitude >= 0x1p63
    return SyntaxError(
      start, "\(shown(from: start)) is \(isLarge ? "too large for 64 bits" : "fractional")",
      expected: expected)
  }

  /// Returns the word in the file's syntax: `"read"` in JSON, or `:read` in EDN.
  public func spelled(_ word: String) -> String { isJSON ? "\"\(word)\"" : ":\(word)" }

  public func spelled(_ words: [String]) -> String {
    words.map { spelled($0) }.listed(with: "or")
  }

  /// The token that begins at `start`, quoted for an error message. It is shortened, and its
  /// control characters are replaced.
  public func shown(from start: Int) -> String {
    if start >= bytes.count { return "end of text" }
    var end = endOfWord(start + 1)
    if end < bytes.count, bytes[start] == UInt8(ascii: "\""), bytes[end] == bytes[start] {
      end += 1
    }
    let text = String(decoding: bytes[start..<min(end, bytes.count)], as: UTF8.self)
    return "`\(OverlapChart.visible(text, limit: 24))`"
  }

  /// Whether the token at this offset extends to the end of the file. If so, a syntax error in the
  /// token may just mean that the file is truncated.
  func endsEarly(at offset: Int) -> Bool {
    var end = bytes.count
    while end > offset, bytes[end - 1] <= 0x20 { end -= 1 }
    if offset >= end { return true }
    if bytes[offset] == UInt8(ascii: "\"") {
      var text = self
      text.at = offset
      return (try? text.endOfText()) == nil
    }
    return !Self.endsWord(bytes[offset]) && endOfWord(offset) >= end
  }
}
