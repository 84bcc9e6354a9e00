import Formatting
import Platform

/// Reads lines from standard input or the terminal. Unlike the standard library's `readLine`, it
/// stops waiting for input when a signal arrives, so that the session can be saved before the
/// program exits.
public struct TypedLines {
  private let file: FileDescriptor
  private var buffer: [UInt8] = []
  private var isAtEnd = false
  /// The longest line allowed, in bytes.
  private static let limit = 1 << 16

  public init(_ file: FileDescriptor = .standardInput) { self.file = file }

  /// The next line without its line feed; nil at the end of the input, or after SIGINT or SIGTERM.
  /// A line that is too long is skipped entirely, with a note on standard error.
  public mutating func next() -> String? {
    var isTooLong = false
    while true {
      let end = buffer.firstIndex(of: UInt8(ascii: "\n"))
      if !isTooLong, end ?? buffer.count > Self.limit {
        isTooLong = true
        Descriptor.note(
          "ignoring an input line that is longer than \(counted(Self.limit, "byte"))")
      }
      if let end {
        defer { buffer.removeSubrange(...end) }
        if !isTooLong { return String(decoding: buffer[..<end], as: UTF8.self) }
        isTooLong = false
        continue
      }
      if isTooLong { buffer.removeAll(keepingCapacity: true) }
      guard StopSignal.pending == nil else { return nil }
      if isAtEnd {
        defer { buffer.removeAll() }
        return buffer.isEmpty ? nil : String(decoding: buffer, as: UTF8.self)
      }
      isAtEnd = (try? file.append(to: &buffer, limit: isTooLong ? Self.limit : 4096)) != true
    }
  }
}
