/// A record with the line and column at which it begins in the file. Both count from 1.
public struct LocatedRecord: Equatable, Sendable {
  public var record: OperationRecord
  public var line: Int
  public var column: Int
  /// The record's index among all events of the run, or nil if the file doesn't give one.
  public var index: Int64?
  /// Whether the record's value may be truncated, because the file ends immediately after it.
  public var mayBeTruncated = false

  public init(record: OperationRecord, line: Int, column: Int) {
    self.record = record
    self.line = line
    self.column = column
  }
}
