/// A table of posts, used to measure how table size affects reads and writes.
public struct TableStudy: Sendable {
  public let rows: Int
  /// The number of 4 kB pages in the table.
  public let pages: Int
  /// The depth of the table's B-tree.
  public let levels: Int
  private let database: Database
  /// The size of a row, in bytes.
  private static let rowBytes = 125
  /// The size of a row's text column, in bytes.
  public static let textBytes = 116

  public init(rows: Int, text: Int = textBytes) throws(DatabaseError) {
    self.rows = rows
    var database = Database(journal: .rollback, synchronous: .off)
    try Self.fill(&database, rows, text)
    let stats = try database.run(
      """
      SELECT count(*), max(length(path) - length(replace(path, '/', ''))) FROM dbstat
      WHERE name = 'post'
      """)
    pages = stats[0][0].integer!
    levels = stats[0][1].integer!
    self.database = database
  }

  private static func fill(
    _ database: inout Database, _ rows: Int, _ text: Int
  ) throws(DatabaseError) {
    let text = Value.text(String(repeating: "x", count: text))
    try database.transaction { session throws(DatabaseError) in
      try session.run("CREATE TABLE post (id INTEGER PRIMARY KEY, text TEXT)")
      for id in 1...rows {
        try session.run("INSERT INTO post VALUES (?, ?)", [.integer(id), text])
      }
    }
  }

  /// The table's size on disk per byte of data.
  public var spaceAmplification: Double {
    Double(pages * Disk.blockSize) / Double(rows * Self.rowBytes)
  }

  /// The cost that PostgreSQL's planner assigns to a full scan with default settings: 1 per page,
  /// 0.01 per row, and 0.0025 per filter on each row.
  public static func scanCost(pages: Int, rows: Int, filters: Int) -> Double {
    Double(pages) + Double(rows) * (0.01 + 0.0025 * Double(filters))
  }

  /// The mean number of pages that a primary key lookup reads from disk, with a cache of `memory`
  /// pages.
  public func pagesRead(memory: Int, queries: Int = 10_000) throws(DatabaseError) -> Double {
    var database = database
    database.setCacheSize(pages: memory)
    var random = Random()
    var before = database.disk.usage
    for query in 0..<2 * queries {
      // Start measuring halfway through. The first half of the queries only warms the cache.
      if query == queries { before = database.disk.usage }
      try database.run("SELECT text FROM post WHERE id = ?", .integer(1 + random.next(rows)))
    }
    let usage = database.disk.usage - before
    return Double(usage.randomReads + usage.sequentialReads) / Double(queries)
  }

  /// Measures the write amplification of single-row updates. Each update writes whole pages, first
  /// to the log and then to the table.
  public func bytesWritten() throws(DatabaseError) -> (log: Double, table: Double) {
    var database = Database(disk: database.disk, synchronous: .normal)
    try database.checkpoint()
    var random = Random()
    var (log, table) = (0, 0)
    let (rounds, changes) = (50, 50)
    let text = Value.text(String(repeating: "y", count: Self.textBytes))
    for _ in 0..<rounds {
      let before = database.disk.usage
      for _ in 0..<changes {
        try database.run(
          "UPDATE post SET text = ? WHERE id = ?", text, .integer(1 + random.next(rows)))
      }
      let between = database.disk.usage
      try database.checkpoint()
      log += (between - before).bytesWritten
      table += (database.disk.usage - between).bytesWritten
    }
    let logicalBytes = Double(rounds * changes * Self.rowBytes)
    return (Double(log) / logicalBytes, Double(table) / logicalBytes)
  }

  /// Returns the mean number of pages that one insert writes when it commits on its own. `indexes`
  /// is the number of indexes on the table.
  public static func writes(indexes: Int, rows: Int = 1000) throws(DatabaseError) -> Double {
    var database = Database(synchronous: .normal)
    let columns = ["a", "b", "c", "d"]
    try database.run("CREATE TABLE post (id INTEGER PRIMARY KEY, a, b, c, d)")
    for column in columns.prefix(indexes) {
      try database.run("CREATE INDEX by_\(column) ON post (\(column))")
    }
    var random = Random()
    var before = database.disk.usage
    for row in 0..<11 * rows {
      if row == 10 * rows { before = database.disk.usage }
      let values = columns.map { _ in Value.integer(random.next(1_000_000)) }
      try database.transaction { session throws(DatabaseError) in
        _ = try session.run("INSERT INTO post VALUES (NULL, ?, ?, ?, ?)", values)
      }
    }
    return Double((database.disk.usage - before).blocksWritten) / Double(rows)
  }
}
