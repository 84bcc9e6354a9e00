import CSQLite

/// A SQLite database whose files are on a simulated disk.
///
/// This is a value type, and the pages on the disk are its entire state. The SQLite connection is
/// only a cache, and is reopened after a copy or a power failure.
public struct Database: Sendable {
  /// SQLite's `PRAGMA synchronous`, which controls how much is synced to disk before a transaction
  /// is acknowledged.
  public enum Synchronous: String, CaseIterable, Sendable {
    case full, normal, off
    /// Like `full`, but also syncs the deletion of a rollback journal.
    case extra

    /// The settings that the user can choose from. `extra` is left out, because with a write-ahead
    /// log it is the same as `full`.
    public static let allCases: [Synchronous] = [.full, .normal, .off]
  }

  public enum Journal: String, Sendable {
    /// New pages are appended to a write-ahead log and checkpointed into the database later.
    case log = "WAL"
    /// The original pages are saved in a rollback journal until the changed pages have been written
    /// to the database.
    case rollback = "DELETE"
  }

  public private(set) var disk: Disk
  public let journal: Journal
  public var synchronous: Synchronous { didSet { connection = nil } }
  private var connection: Connection?
  /// The write-ahead log is checkpointed when it grows beyond this many bytes.
  private static let logLimit = 400_000

  public init(disk: Disk = Disk(), journal: Journal = .log, synchronous: Synchronous = .full) {
    self.disk = disk
    self.journal = journal
    self.synchronous = synchronous
  }

  /// Runs statements as one atomic transaction.
  public mutating func transaction<Result>(
    _ body: (borrowing Session) throws(DatabaseError) -> Result
  ) throws(DatabaseError) -> Result {
    let connection = try connect()
    swap(&disk, &connection.driver.disk)
    defer {
      // Empty SQLite's page cache, so that pages cached by this transaction don't make the next one
      // cheaper.
      sqlite3_db_release_memory(connection.handle)
      swap(&disk, &connection.driver.disk)
    }
    let session = Session(statements: connection.statements)
    do throws(DatabaseError) {
      try session.run("BEGIN IMMEDIATE")
      let result = try body(session)
      try session.run("COMMIT")
      checkpointIfNeeded(session, connection.driver.disk)
      return result
    } catch {
      _ = try? session.run("ROLLBACK")
      connection.statements.finalizeAll()
      throw error
    }
  }

  /// Runs one statement in a transaction of its own.
  @discardableResult
  public mutating func run(
    _ sql: String, _ values: Value...
  ) throws(DatabaseError) -> [[Value]] {
    try transaction { session throws(DatabaseError) in try session.run(sql, values) }
  }

  /// Checkpoints SQLite's write-ahead log if it has grown too large. Errors are ignored, because
  /// the caller's transaction has already committed.
  private func checkpointIfNeeded(_ session: borrowing Session, _ disk: Disk) {
    guard let log = disk.file(Self.name + "-wal"), disk.size(of: log) > Self.logLimit else {
      return
    }
    _ = try? session.run("PRAGMA wal_checkpoint(TRUNCATE)")
  }

  /// Simulates a power failure and restart.
  public mutating func failPower(_ failure: Disk.Failure, _ random: (Int) -> Int) {
    connection = nil
    disk.failPower(failure, random)
  }

  /// Checkpoints the log and syncs all files.
  public mutating func checkpoint() throws(DatabaseError) {
    if journal == .log {
      let connection = try connect()
      swap(&disk, &connection.driver.disk)
      defer { swap(&disk, &connection.driver.disk) }
      try Session(statements: connection.statements).run("PRAGMA wal_checkpoint(TRUNCATE)")
    }
    disk.syncAll()
  }

  /// Replaces the disk and drops the connection.
  mutating func replace(_ disk: Disk) {
    connection = nil
    self.disk = disk
  }

  /// Schedules a power failure. It occurs after `steps` more disk operations, counting writes and
  /// syncs.
  public mutating func schedulePowerFailure(steps: Int) { disk.stepsUntilFailure = steps }

  /// A hash that changes whenever the database writes to its disk.
  public var fingerprint: UInt64 { disk.fingerprint }

  /// Sets how many pages the cache holds.
  mutating func setCacheSize(pages: Int) { disk.cacheLimit = pages }

  /// Limits the total size of all files.
  public mutating func limit(bytes: Int) { disk.capacity = bytes }
}

// MARK: Connections
extension Database {
  private static let name = "data"

  private final class Connection: @unchecked Sendable {
    let handle: OpaquePointer
    let statements: StatementCache
    let driver: DiskDriver

    init(_ disk: Disk) throws(DatabaseError) {
      driver = DiskDriver(disk)
      var handle: OpaquePointer?
      let flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX
      let code = sqlite3_open_v2(driver.path(Database.name), &handle, flags, DiskDriver.name)
      guard let handle else { throw DatabaseError(code: code, message: "out of memory") }
      self.handle = handle
      statements = StatementCache(handle)
      if code != SQLITE_OK { throw DatabaseError(handle) }
    }

    deinit {
      // Give the driver an empty disk, so that anything SQLite writes while closing is discarded.
      // No data is lost, because `Database` keeps its own copy of the disk.
      driver.disk = Disk()
      driver.disk.stepsUntilFailure = 0
      statements.finalizeAll()
      sqlite3_close_v2(handle)
    }
  }

  private mutating func connect() throws(DatabaseError) -> Connection {
    if connection != nil, isKnownUniquelyReferenced(&connection) { return connection! }
    // Don't count the disk reads needed to reopen a copied database. Otherwise a fork of the
    // simulation would have different timing from the original.
    var unmetered = disk
    unmetered.isUnmetered = true
    let opened = try Connection(unmetered)
    let session = Session(statements: opened.statements)
    // A write-ahead log needs exclusive locking when there is no shared memory. A rollback journal
    // must not use exclusive locking, because SQLite would then keep the journal file between
    // transactions. After a power failure, old pages in that file could be mistaken for new ones,
    // since the journal's checksum covers only every 200th byte.
    let lock = journal == .log ? "EXCLUSIVE" : "NORMAL"
    for setting in [
      "locking_mode = \(lock)", "journal_mode = \(journal.rawValue)",
      "synchronous = \(synchronous.rawValue)", "wal_autocheckpoint = 0", "temp_store = MEMORY",
      "foreign_keys = ON",
      // Debian's library has this default and others don't, and it changes what is written.
      "secure_delete = ON",
    ] {
      try session.run("PRAGMA " + setting)
    }
    // Run a first query now, which makes SQLite load the write-ahead log and the schema.
    try session.run("SELECT count(*) FROM sqlite_schema")
    sqlite3_db_release_memory(opened.handle)
    disk = opened.driver.disk
    disk.isUnmetered = false
    connection = opened
    return opened
  }
}
