import CommandSupport
import FileFormats

extension OutputBuffer {
  /// Prints the buffered output if the buffer is full. Throws `Failure` if writing fails.
  mutating func flushIfFull() throws(Failure) {
    if isFull { try flush() }
  }

  mutating func flush() throws(Failure) {
    guard !bytes.isEmpty else { return }
    try Descriptor.print(String(decoding: bytes, as: UTF8.self), isTrusted: true)
    removeAll()
  }
}
