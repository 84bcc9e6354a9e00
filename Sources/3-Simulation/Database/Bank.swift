/// A bank that keeps its accounts in a database and remembers how many transfers it acknowledged.
///
/// Acknowledged transfers should survive a power failure, and no transfer may be partially applied.
/// `audit` checks both.
public struct Bank: Sendable {
  public static let accounts = 50
  private static let balance = 100
  /// The sum of all account balances, which must never change.
  public static let money = accounts * balance

  public struct Transfer: Equatable, Sendable {
    /// The source and target account numbers, starting at 1.
    public var from: Int
    public var to: Int
    public var amount: Int

    public init(_ amount: Int, from: Int, to: Int) {
      self.from = from
      self.to = to
      self.amount = amount
    }
  }

  public struct Audit: Equatable, Sendable {
    /// The number of acknowledged transfers that are missing from the database.
    public var lost = 0
    /// The total of all accounts; nil if the file is corrupt.
    public var money: Int?

    public var isBalanced: Bool { money == Bank.money }
  }

  private(set) var database: Database
  /// The number of acknowledged transfers, excluding those that an audit reported as lost.
  public private(set) var acknowledged = 0

  public init(
    _ journal: Database.Journal = .log, _ synchronous: Database.Synchronous
  ) throws(DatabaseError) {
    database = Database(journal: journal, synchronous: synchronous)
    try database.transaction { session throws(DatabaseError) in
      try session.run("CREATE TABLE account (id INTEGER PRIMARY KEY, balance INTEGER, note TEXT)")
      try session.run(
        """
        CREATE TABLE transfer (
          id INTEGER PRIMARY KEY, source INTEGER, target INTEGER, amount INTEGER)
        """)
      // Pad the account rows so that the table fills about six database pages. A transfer then
      // changes two or three pages.
      let note = Value.text(String(repeating: "x", count: 400))
      for id in 1...Self.accounts {
        try session.run(
          "INSERT INTO account VALUES (?, ?, ?)", [.integer(id), .integer(Self.balance), note])
      }
    }
    try database.checkpoint()
  }

  /// SQLite's `synchronous` setting, which controls whether data is synced to disk before a
  /// transfer is acknowledged.
  public var synchronous: Database.Synchronous {
    get { database.synchronous }
    set { database.synchronous = newValue }
  }

  /// Limits the total size of the database's files.
  public mutating func limit(bytes: Int) { database.limit(bytes: bytes) }

  /// A snapshot of the disk.
  public var disk: Disk { database.disk }

  /// A hash that changes whenever the database writes to its disk.
  public var fingerprint: UInt64 { database.fingerprint }

  /// Moves money in one transaction. Returns the disk reads, writes and syncs that it took.
  @discardableResult
  public mutating func transfer(_ transfer: Transfer) throws(DatabaseError) -> Disk.Usage {
    let before = database.disk.usage
    try database.transaction { session throws(DatabaseError) in
      let change = "UPDATE account SET balance = balance + ? WHERE id = ?"
      try session.run(change, [.integer(-transfer.amount), .integer(transfer.from)])
      try session.run(change, [.integer(transfer.amount), .integer(transfer.to)])
      try session.run(
        "INSERT INTO transfer (source, target, amount) VALUES (?, ?, ?)",
        [.integer(transfer.from), .integer(transfer.to), .integer(transfer.amount)])
    }
    acknowledged += 1
    return database.disk.usage - before
  }

  /// Runs the last transfer again, but simulates a power failure after `steps` disk operations
  /// (writes and syncs). `disk` is the disk as it was before that transfer. The transfer no longer
  /// counts as acknowledged.
  public mutating func interrupt(_ transfer: Transfer, on disk: Disk, after steps: Int) {
    acknowledged -= 1
    database.replace(disk)
    database.schedulePowerFailure(steps: steps)
    if (try? self.transfer(transfer)) != nil { acknowledged -= 1 }
  }

  /// Schedules a power failure. It occurs after `steps` more disk operations, counting writes and
  /// syncs.
  mutating func schedulePowerFailure(steps: Int) { database.schedulePowerFailure(steps: steps) }

  /// Simulates a power failure and restart. `random` returns a random number below its argument.
  public mutating func failPower(_ failure: Disk.Failure, _ random: (Int) -> Int) {
    database.failPower(failure, random)
  }

  /// Compares the database with the acknowledged transfers. Each lost transfer is reported only
  /// once.
  public mutating func audit() -> Audit {
    var audit = Audit()
    do throws(DatabaseError) {
      guard try database.run("PRAGMA integrity_check") == [["ok"]] else { return audit }
      audit.money = try database.run("SELECT sum(balance) FROM account").first?[0].integer
      let kept = try database.run("SELECT count(*) FROM transfer").first?[0].integer ?? 0
      audit.lost = max(0, acknowledged - kept)
      acknowledged = kept
    } catch {}
    return audit
  }
}
