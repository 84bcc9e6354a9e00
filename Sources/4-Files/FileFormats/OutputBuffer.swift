import Formatting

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
    guard key.allSatisfy({ $0 >= 0x20 && $0 < 0x7f && $0 != 0x22 && $0 != 0x5c }) else {
      return append(JSONValue.string(String(decoding: key, as: UTF8.self)).text.utf8)
    }
    bytes.append(UInt8(ascii: "\""))
    bytes.append(contentsOf: key)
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
      if scalar == "\\" {
        append(#"\\"#)
      } else if scalar.safeSubstitute == nil {
        append(String(scalar).utf8)
      } else {
        append("\\u{\(String(scalar.value, radix: 16))}".utf8)
      }
    }
  }

  package var isFull: Bool { bytes.count >= Self.limit }

  package mutating func removeAll() { bytes.removeAll(keepingCapacity: true) }
}
