/// Buffers standard output in large chunks, for results with millions of lines.
package struct OutputBuffer {
  package private(set) var bytes: [UInt8] = []
  private static let limit = 1 << 16

  package init() { bytes.reserveCapacity(Self.limit + 4096) }

  package mutating func append(_ text: StaticString) {
    bytes.append(
      contentsOf: UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount))
  }

  package mutating func append(_ text: some Sequence<UInt8>) { bytes.append(contentsOf: text) }

  package mutating func append(_ byte: UInt8) { bytes.append(byte) }

  /// Appends a UTF-8 key as a JSON string, escaping quotes, backslashes and all control characters.
  package mutating func appendQuoted(_ key: UnsafeRawBufferPointer) {
    bytes.append(UInt8(ascii: "\""))
    if key.allSatisfy({ $0 >= 0x20 && $0 < 0x7f && $0 != 0x22 && $0 != 0x5c }) {
      bytes.append(contentsOf: key)
    } else {
      for scalar in String(decoding: key, as: UTF8.self).unicodeScalars { appendEscaped(scalar) }
    }
    bytes.append(UInt8(ascii: "\""))
  }

  /// Appends the names at `indices` as a JSON array.
  package mutating func appendList(_ indices: [Int], of names: [[UInt8]]) {
    append("[")
    for (rank, index) in indices.enumerated() {
      if rank > 0 { append(", ") }
      names[index].withUnsafeBytes { appendQuoted($0) }
    }
    append("]")
  }

  package mutating func appendWords(_ indices: [Int], of names: [[UInt8]]) {
    for (rank, index) in indices.enumerated() {
      if rank > 0 { append(" ") }
      append(names[index])
    }
  }

  /// Appends a UTF-8 key in readable form. Control characters are written as escapes such as
  /// `\u{1b}`, and backslashes are doubled so that different keys never look alike.
  package mutating func appendReadable(_ key: UnsafeRawBufferPointer) {
    let reverseSolidus = UInt8(ascii: "\\")
    if key.allSatisfy({ $0 >= 0x20 && $0 < 0x7f && $0 != reverseSolidus }) {
      bytes.append(contentsOf: key)
      return
    }
    for scalar in String(decoding: key, as: UTF8.self).unicodeScalars {
      let text = String(scalar)
      if scalar == "\\" {
        append(#"\\"#)
      } else if Sanitized.line(text) == text {
        append(text.utf8)
      } else {
        append("\\u{\(String(scalar.value, radix: 16))}".utf8)
      }
    }
  }

  package var isFull: Bool { bytes.count >= Self.limit }

  package mutating func removeAll() { bytes.removeAll(keepingCapacity: true) }

  private mutating func appendEscaped(_ scalar: Unicode.Scalar) {
    switch scalar {
    case "\"": append(#"\""#)
    case "\\": append(#"\\"#)
    case "\n": append(#"\n"#)
    case "\r": append(#"\r"#)
    case "\t": append(#"\t"#)
    case _ where scalar.value < 0x20 || (0x7f..<0xa0).contains(scalar.value):
      let digits = String(scalar.value, radix: 16)
      append(#"\u00"#)
      if digits.utf8.count == 1 { append("0") }
      bytes.append(contentsOf: digits.utf8)
    default: bytes.append(contentsOf: String(scalar).utf8)
    }
  }
}
