import CSQLite

/// A connection's cache of prepared statements.
final class StatementCache {
  let handle: OpaquePointer
  private var compiled: [String: OpaquePointer] = [:]

  /// SQLite calls the progress handler every `checkInterval` instructions. A statement is
  /// interrupted after `maxChecks` calls, which is a second or two of work.
  private static let checkInterval: Int32 = 1_000_000
  private static let maxChecks = 100

  init(_ handle: OpaquePointer) {
    self.handle = handle
    // Limit the work per statement, because some queries, such as a join without a condition, would
    // run practically forever.
    checks.initialize(to: 0)
    sqlite3_progress_handler(
      handle, Self.checkInterval,
      { checks in
        let checks = checks!.assumingMemoryBound(to: Int.self)
        checks.pointee += 1
        return checks.pointee > StatementCache.maxChecks ? 1 : 0
      }, checks)
  }

  deinit { checks.deallocate() }

  /// The number of times the progress handler has run for the current statement.
  private let checks = UnsafeMutablePointer<Int>.allocate(capacity: 1)

  /// Resets the counter that limits how much work one statement may do. Call this before each
  /// statement runs.
  func begin() { checks.pointee = 0 }

  /// Why the last statement failed.
  var lastError: DatabaseError {
    guard sqlite3_errcode(handle) == SQLITE_INTERRUPT else { return DatabaseError(handle) }
    return DatabaseError(
      code: SQLITE_INTERRUPT,
      message: "query stopped after \(Self.maxChecks) million SQLite instructions; "
        + "is a join missing its condition?")
  }

  func prepared(_ sql: String) throws(DatabaseError) -> OpaquePointer {
    if let statement = compiled[sql] { return statement }
    // Clear the statement cache on a schema change. Otherwise SQLite would recompile each cached
    // statement and count the recompilation as part of that statement's work.
    if sql.hasPrefix("CREATE ") || sql.hasPrefix("DROP ") { finalizeAll() }
    let statement = try compile(sql)
    compiled[sql] = statement
    return statement
  }

  func finalizeAll() {
    for statement in compiled.values { sqlite3_finalize(statement) }
    compiled = [:]
  }

  private func compile(_ sql: String) throws(DatabaseError) -> OpaquePointer {
    var statement: OpaquePointer?
    var code = SQLITE_OK
    var hasMore = false
    sql.withCString { text in
      var rest: UnsafePointer<CChar>?
      code = sqlite3_prepare_v2(handle, text, -1, &statement, &rest)
      hasMore = String(cString: rest ?? text).contains { !$0.isWhitespace && $0 != ";" }
    }
    guard code == SQLITE_OK else { throw DatabaseError(handle) }
    guard let statement else { throw DatabaseError(code: SQLITE_ERROR, message: "no statement") }
    if hasMore {
      sqlite3_finalize(statement)
      throw DatabaseError(
        code: SQLITE_ERROR, message: "more than one SQL statement; run one statement at a time")
    }
    return statement
  }
}
