import Platform

/// Why a file can't be read. The caller adds the file's name.
public struct ReadError: Error, Equatable, Sendable {
  /// The position of the error in the file, or nil if the error concerns the whole file.
  package let position: TextPosition?
  public let message: String

  package init(_ message: String, line: Int? = nil, column: Int = 1) {
    self.message = message
    position = line.map { TextPosition(line: $0, column: column) }
  }

  package init(_ error: SystemError) { self.init("can't be read: \(error)") }
}
