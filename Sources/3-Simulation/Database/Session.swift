import CSQLite

public enum Value: Equatable, Sendable, ExpressibleByIntegerLiteral, ExpressibleByStringLiteral {
  case null
  case integer(Int)
  case real(Double)
  case text(String)

  public init(integerLiteral value: Int) { self = .integer(value) }

  public init(stringLiteral value: String) { self = .text(value) }

  /// The value as an integer, or nil if it has another type.
  public var integer: Int? { if case .integer(let value) = self { value } else { nil } }
}

/// An error with SQLite's own message, such as `no such column: x`.
public struct DatabaseError: Error, Equatable, CustomStringConvertible {
  public let code: Int32
  public let message: String

  init(code: Int32, message: String) {
    self.code = code
    self.message = message
  }

  init(_ handle: OpaquePointer) {
    code = sqlite3_errcode(handle)
    message = String(cString: sqlite3_errmsg(handle))
  }

  public var isFull: Bool { code == SQLITE_FULL }

  public var description: String { message }
}

/// An open transaction.
public struct Session: ~Copyable {
  let statements: StatementCache

  private static let rowLimit = 500_000

  /// SQLite's counters for one run of a statement.
  public struct Counters: Equatable, Sendable {
    /// The number of rows visited by full table scans.
    public var scanned = 0

    /// The CPU time of the scans, at 40ns for each row. SQLite's own count of instructions would be
    /// finer, but it differs between versions of the library, and so would the state hash.
    var microseconds: Int { scanned / 25 }
  }

  @discardableResult
  public func run(_ sql: String, _ values: [Value] = []) throws(DatabaseError) -> [[Value]] {
    var counters = Counters()
    return try run(sql, values, &counters)
  }

  public func run(
    _ sql: String, _ values: [Value], _ counters: inout Counters
  ) throws(DatabaseError) -> [[Value]] {
    let statement = try statements.prepared(sql)
    defer { Self.reset(statement) }
    statements.begin()
    for (index, value) in values.enumerated() { bind(value, Int32(index + 1), statement) }
    var rows: [[Value]] = []
    while true {
      switch sqlite3_step(statement) {
      case SQLITE_ROW:
        guard rows.count < Self.rowLimit else {
          throw DatabaseError(
            code: SQLITE_TOOBIG,
            message: "query returns more than \(Self.rowLimit) rows; "
              + "is a join missing its condition?")
        }
        rows.append((0..<sqlite3_column_count(statement)).map { Self.column($0, statement) })
      case SQLITE_DONE:
        // For a table scan, SQLite counts the steps from one row to the next, so its count is one
        // less than the number of rows.
        let scanSteps = Int(sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_FULLSCAN_STEP, 0))
        counters.scanned = scanSteps > 0 ? scanSteps + 1 : 0
        return rows
      default: throw statements.lastError
      }
    }
  }

  /// Resets the statement and its counters so that it can run again.
  private static func reset(_ statement: OpaquePointer) {
    sqlite3_reset(statement)
    _ = sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_FULLSCAN_STEP, 1)
  }

  /// Whether the statement is read-only and returns rows.
  func isQuery(_ sql: String) throws(DatabaseError) -> Bool {
    let statement = try statements.prepared(sql)
    return sqlite3_stmt_readonly(statement) != 0 && sqlite3_column_count(statement) > 0
  }

  /// SQLite's plan, one line per step: `SEARCH posts USING INTEGER PRIMARY KEY (rowid=?)`.
  public func plan(of sql: String) throws(DatabaseError) -> [String] {
    try run("EXPLAIN QUERY PLAN " + sql).map { row in
      if case .text(let line) = row[3] { line } else { "" }
    }
  }

  private func bind(_ value: Value, _ index: Int32, _ statement: OpaquePointer?) {
    switch value {
    case .null: sqlite3_bind_null(statement, index)
    case .integer(let number): sqlite3_bind_int64(statement, index, Int64(number))
    case .real(let number): sqlite3_bind_double(statement, index, number)
    case .text(let text):
      // The destructor -1 is SQLITE_TRANSIENT, which makes SQLite copy the text.
      let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
      sqlite3_bind_text(statement, index, text, Int32(text.utf8.count), transient)
    }
  }

  private static func column(_ index: Int32, _ statement: OpaquePointer?) -> Value {
    switch sqlite3_column_type(statement, index) {
    case SQLITE_INTEGER: .integer(Int(sqlite3_column_int64(statement, index)))
    case SQLITE_FLOAT: .real(sqlite3_column_double(statement, index))
    case SQLITE_NULL: .null
    default: .text(String(cString: sqlite3_column_text(statement, index)))
    }
  }
}
