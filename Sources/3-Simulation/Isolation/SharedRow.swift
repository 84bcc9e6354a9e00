/// A row on which many clients run read-modify-write cycles, each in its own transaction.
/// Concurrent access follows PostgreSQL's rules.
public struct SharedRow: Sendable {
  public let level: Level
  private var database: PostgreSQL
  private var begun = 0
  private var open = 0
  /// The maximum number of transactions, open or finished, that one instance of `database` can
  /// track. The instance is replaced whenever no transaction is open, which resets the count.
  private static let maxTransactions = 256

  public init(_ value: Int = 0, at level: Level) {
    self.level = level
    database = Self.table(value, level)
  }

  private static func table(_ value: Int, _ level: Level) -> PostgreSQL {
    PostgreSQL([.init(id: 1, value: value)], transactions: maxTransactions, level: level)
  }

  /// The value that a new transaction would read.
  public var value: Int { database.committedRows[0].value }
  public var isInUse: Bool { open > 0 }

  /// Begins a transaction and reads the row. Returns nil if there are too many transactions.
  public mutating func read() -> (transaction: Int, value: Int)? {
    if open == 0, begun > 0 {
      database = Self.table(value, level)
      begun = 0
    }
    guard begun < Self.maxTransactions else { return nil }
    let transaction = begun
    database.begin(.read(.all), by: transaction)
    guard case .done(let rows) = database.advance(transaction), let row = rows?.first else {
      database.rollBack(transaction)
      return nil
    }
    begun += 1
    open += 1
    return (transaction, row.value)
  }

  /// Writes the row and commits. Returns false if the database aborted the transaction, in which
  /// case the caller should retry in a new one.
  public mutating func write(_ value: Int, by transaction: Int) -> Bool {
    open -= 1
    for action in [Schedule.Action.update(.all, .set(value)), .commit] {
      database.begin(action, by: transaction)
      var progress = Progress.inProgress
      while progress == .inProgress { progress = database.advance(transaction) }
      guard case .done = progress else {
        database.rollBack(transaction)
        return false
      }
    }
    return true
  }
}
