/// A message for the user about how a history file was interpreted. For example, a truncated
/// operation was skipped, or `7` and `"7"` were treated as equal.
public struct HistoryNote: Equatable, Sendable, CustomStringConvertible {
  public let line: Int
  public let column: Int
  public let text: String

  /// The note to show when the file ends partway through an operation.
  public static func truncated(at position: (line: Int, column: Int)?) -> [HistoryNote] {
    guard let (line, column) = position else { return [] }
    let text = "the file ends in the middle of this operation, so the operation is ignored"
    return [HistoryNote(line: line, column: column, text: text)]
  }

  public var description: String { "\(line):\(column): \(text)" }
}
