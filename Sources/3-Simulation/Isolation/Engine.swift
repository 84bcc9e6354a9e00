/// A model of a database's concurrency control. A SQL statement may block, so the caller begins the
/// statement once and then calls `advance` until it is done.
protocol Engine {
  init(_ rows: [Schedule.Row], transactions: Int, level: Level)
  mutating func begin(_ action: Schedule.Action, by transaction: Int)
  /// Continues the transaction's current statement.
  mutating func advance(_ transaction: Int) -> Progress
  /// Rolls back a transaction, even in the middle of a statement.
  mutating func rollBack(_ transaction: Int)
  /// Chooses the transaction to abort in a deadlock. The last transaction in `cycle` is the one
  /// whose wait caused the deadlock.
  func victim(of cycle: [Int]) -> Int
  /// The rows that a new transaction would see.
  var committedRows: [Schedule.Row] { get }
}

enum Progress: Equatable {
  case done(read: [Schedule.Row]?)
  case waits(for: [Int])
  /// The SQL statement has processed one row and has more rows to process.
  case inProgress
  /// The statement failed. This aborts the transaction unless `transactionContinues` is true.
  case failed(String, transactionContinues: Bool = false)
}

public enum Level: String, CaseIterable, Sendable {
  case postgresqlReadCommitted = "postgresql-read-committed"
  case postgresqlRepeatableRead = "postgresql-repeatable-read"
  case postgresqlSerializable = "postgresql-serializable"
  case mysqlReadUncommitted = "mysql-read-uncommitted"
  case mysqlReadCommitted = "mysql-read-committed"
  case mysqlRepeatableRead = "mysql-repeatable-read"
  case mysqlSerializable = "mysql-serializable"
}
