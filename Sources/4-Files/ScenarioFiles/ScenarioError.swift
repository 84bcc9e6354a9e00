import FileFormats

/// An error in an input file, with its position and what was expected. When it is thrown, nothing
/// has been changed.
public struct ScenarioError: Error, Equatable, Sendable, CustomStringConvertible {
  public enum Kind: Sendable {
    case inFile
    /// No file and no built-in scenario has the name.
    case unknownName
  }

  public private(set) var kind = Kind.inFile
  /// The file's path, exactly as the user gave it.
  public let file: String
  /// The 1-based line; 0 if the error has no position, as with an unreadable file.
  public let line: Int
  /// The 1-based column, in characters.
  public let column: Int
  public var message: String
  /// The file's other mistakes, in file order.
  public internal(set) var others: [ScenarioError] = []

  public init(file: String, line: Int = 0, column: Int = 0, message: String) {
    self.file = Sanitized.line(file)
    self.line = line
    self.column = column
    self.message = message
  }

  public init(file: String, at position: TextPosition?, _ message: String) {
    self.init(
      file: file, line: position?.line ?? 0, column: position?.column ?? 0, message: message)
  }

  public init(unknown name: String, message: String) {
    self.init(file: name, message: message)
    kind = .unknownName
  }

  /// One line: `FILE:LINE:COLUMN: message`, without the position if there is none.
  public var description: String {
    let origin = line > 0 ? "\(file):\(line):\(column)" : file
    return Sanitized.line("\(origin): \(message)")
  }
}
