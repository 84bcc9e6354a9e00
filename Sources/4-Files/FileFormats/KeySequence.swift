import Containers
import Formatting

/// All requests of a trace file, each as the number of its key.
package struct KeySequence {
  package private(set) var keys = KeyInterner()
  package private(set) var requests: ContiguousArray<UInt32> = []

  /// The maximum number of lines, and of requests, in a trace. Each request takes four bytes of
  /// memory.
  package static let maxLines = 50_000_000
  static let maxKeyBytes = 256
  /// The limit on the total length of a trace's distinct keys, in bytes.
  static let maxNameBytes = 64 << 20

  /// Reads all keys of a file. Throws `ReadError` for an invalid key, and past a limit.
  package init(reading file: inout KeyReader, maxKeys: Int) throws(ReadError) {
    while try file.advance() {
      try file.visitKeys { key, line throws(ReadError) in
        let known = keys.count
        requests.append(keys.number(of: key))
        if keys.count > known { try checkNew(key, line: line, maxKeys: maxKeys) }
        if requests.count > Self.maxLines {
          throw Self.tooLarge(counted(Self.maxLines, "request"), line: line)
        }
      }
    }
  }

  private func checkNew(_ key: UnsafeRawBufferPointer, line: Int, maxKeys: Int) throws(ReadError) {
    guard key.count <= Self.maxKeyBytes, let name = String(validating: key, as: UTF8.self),
      Sanitized.line(name) == name
    else {
      throw ReadError(
        "invalid key; expected at most \(Self.maxKeyBytes) bytes of printable UTF-8", line: line)
    }
    if keys.count > maxKeys {
      throw Self.tooLarge(counted(maxKeys, "distinct key"), line: line)
    }
    if keys.byteCount > Self.maxNameBytes {
      throw Self.tooLarge("\(Self.maxNameBytes >> 20) MiB of distinct keys", line: line)
    }
  }

  private static func tooLarge(_ limit: String, line: Int) -> ReadError {
    ReadError(
      "has more than \(limit); shorten it with `head -n \(line - 1)`",
      line: line)
  }
}
