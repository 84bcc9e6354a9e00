/// Reads JSON (RFC 8259) and EDN (edn-format/edn) from bytes in memory. A form is one complete
/// value in either format.
///
/// One reader handles both, because both consist of brackets, words, numbers and strings. In EDN,
/// it treats commas as whitespace, and skips comments, tags and forms discarded with `#_`.
public struct FormReader {
  public let bytes: UnsafeBufferPointer<UInt8>
  public let isJSON: Bool
  /// The offset of the next byte to read.
  public var at: Int
  private let maximumDepth: Int

  /// A JSON or EDN value that is not a collection.
  public enum Atom: Equatable, Sendable {
    case null
    case flag(Bool)
    case integer(Int64)
    case decimal(Double)
    case text(String)
    /// An EDN keyword, without its colon.
    case keyword(String)
    /// An EDN character, ratio or symbol.
    case other
  }

  /// The parser's state inside a list, vector, set or map.
  public struct Items: Sendable {
    let closing: UInt8
    var isFirst = true
  }

  public init(
    _ bytes: UnsafeBufferPointer<UInt8>, isJSON: Bool, at: Int = 0, maximumDepth: Int = 64
  ) {
    self.bytes = bytes
    self.isJSON = isJSON
    self.at = at
    self.maximumDepth = maximumDepth
  }

  @inline(__always)
  public var isAtEnd: Bool { at >= bytes.count }

  /// The next byte, or 0 at the end of the input. This is unambiguous, because neither JSON nor EDN
  /// allows a 0 byte.
  @inline(__always)
  public var next: UInt8 { at < bytes.count ? bytes[at] : 0 }

  @inline(__always)
  func byte(_ distance: Int) -> UInt8 { at + distance < bytes.count ? bytes[at + distance] : 0 }

  /// Skips white space, comments, discarded forms (`#_ form`) and tags (`#inst`).
  public mutating func skipSpace() throws(SyntaxError) { try skipSpace(depth: 0) }

  private mutating func skipSpace(depth: Int) throws(SyntaxError) {
    while true {
      let byte = next
      if byte == 0x20 || (byte >= 0x09 && byte <= 0x0d) {
        at += 1
      } else if isJSON {
        return
      } else if byte == UInt8(ascii: ",") {
        at += 1
      } else if byte == UInt8(ascii: ";") {
        while !isAtEnd, next != UInt8(ascii: "\n"), next != UInt8(ascii: "\r") { at += 1 }
      } else if byte == UInt8(ascii: "#"), self.byte(1) == UInt8(ascii: "_") {
        at += 2
        try skip(depth: depth + 1)
      } else if byte == UInt8(ascii: "#"), !"{#\"".utf8.contains(self.byte(1)) {
        at += 1
        if Self.endsWord(next) { throw unexpected("a tag after `#`") }
        at = endOfWord(at)
      } else {
        return
      }
    }
  }
}

// Reads collections: vectors, lists, sets and maps.
extension FormReader {
  /// Steps into the next value if it is a vector, list, set or map. Otherwise returns nil.
  public mutating func open() throws(SyntaxError) -> Items? {
    try skipSpace()
    return enter()
  }

  private mutating func enter() -> Items? {
    let closing: UInt8
    switch next {
    case UInt8(ascii: "["): closing = UInt8(ascii: "]")
    case UInt8(ascii: "{"): closing = UInt8(ascii: "}")
    case UInt8(ascii: "(") where !isJSON: closing = UInt8(ascii: ")")
    case UInt8(ascii: "#") where !isJSON && byte(1) == UInt8(ascii: "{"):
      at += 1
      closing = UInt8(ascii: "}")
    default: return nil
    }
    at += 1
    return Items(closing: closing)
  }

  /// Moves to the next item and returns true. At the end of the collection, moves past the closing
  /// bracket and returns false.
  public mutating func advance(_ items: inout Items) throws(SyntaxError) -> Bool {
    try advance(&items, depth: 0)
  }

  private mutating func advance(
    _ items: inout Items, depth: Int
  ) throws(SyntaxError) -> Bool {
    try skipSpace(depth: depth)
    if next == items.closing {
      at += 1
      return false
    }
    if isJSON, !items.isFirst {
      guard next == UInt8(ascii: ",") else {
        throw unexpected("`,` or `\(Unicode.Scalar(items.closing))`")
      }
      at += 1
      try skipSpace(depth: depth)
    }
    items.isFirst = false
    if isAtEnd { throw unexpected("`\(Unicode.Scalar(items.closing))`") }
    return true
  }

  /// Reads a map key and advances to the key's value. Returns the key without its colon or quotes.
  /// For an EDN key that is not a keyword, returns an empty string.
  public mutating func key() throws(SyntaxError) -> String {
    var quoted = self
    let range = try keyRange()
    return isJSON ? try quoted.text() : try string(range.lowerBound, range.upperBound)
  }

  /// Reads a map key and returns its index in `names`, or nil if it is not listed. It compares
  /// bytes, which is much faster than comparing strings.
  mutating func key(among names: [[UInt8]]) throws(SyntaxError) -> Int? {
    let range = try keyRange()
    return names.firstIndex { name in
      name.count == range.count
        && name.indices.allSatisfy { name[$0] == bytes[range.lowerBound + $0] }
    }
  }

  private mutating func keyRange() throws(SyntaxError) -> Range<Int> {
    let start = at
    var range = start..<start
    if isJSON {
      guard next == UInt8(ascii: "\"") else { throw unexpected("a key in quotes") }
      range = start + 1..<(try endOfText())
      at = range.upperBound + 1
      try skipSpace()
      guard next == UInt8(ascii: ":") else { throw unexpected("`:`") }
      at += 1
    } else if next == UInt8(ascii: ":") {
      at = endOfWord(at + 1)
      range = start + 1..<at
    } else {
      try skip(depth: 1)
    }
    try skipSpace()
    if next == UInt8(ascii: "}") {
      throw SyntaxError(start, "\(shown(from: start)) has no value", expected: "a value")
    }
    return range
  }

  /// Skips the next JSON or EDN value, but checks that it is well formed.
  public mutating func skip() throws(SyntaxError) { try skip(depth: 1) }

  private mutating func skip(depth: Int) throws(SyntaxError) {
    guard depth <= maximumDepth else {
      throw SyntaxError(at, "too many nested brackets", expected: "at most \(maximumDepth) levels")
    }
    try skipSpace(depth: depth)
    if next == UInt8(ascii: "\"") {
      at = try endOfText() + 1
      return
    }
    let isMap = next == UInt8(ascii: "{")
    guard var items = enter() else { return try skipAtom() }
    while try advance(&items, depth: depth) {
      if isMap { _ = try keyRange() }
      try skip(depth: depth + 1)
    }
  }

  private mutating func skipAtom() throws(SyntaxError) {
    if isJSON {
      _ = try atom()
      return
    }
    // After a backslash, always skip the next character. It is part of an EDN character literal,
    // even if it is a bracket, as in `\]`.
    let end = endOfWord(next == UInt8(ascii: "\\") ? min(at + 2, bytes.count) : at)
    guard end > at else { throw unexpected("a value") }
    at = end
  }
}
