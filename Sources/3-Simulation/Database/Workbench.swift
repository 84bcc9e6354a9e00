/// Measures the typical queries of a social network. An index and precomputed (denormalized) feed
/// pages can each be turned on or off, to compare the costs.
public struct Workbench: Sendable {
  public struct Query: Sendable {
    public let name: String
    public let sql: String
    /// The number of random user IDs that the query takes as parameters.
    let users: Int
    /// The number of random post IDs that the query takes as parameters.
    let posts: Int
    public var isWrite = false
  }

  /// The cost of a query, averaged over many runs.
  public struct Cost: Equatable, Sendable {
    /// The database's query plan.
    public var plan: [String] = []
    public var rows = 0.0
    /// The number of rows that were scanned because no index could be used.
    public var scanned = 0.0
    public var pagesRead = 0.0
    public var pagesWritten = 0.0
    public var milliseconds = 0.0
  }

  var database: Database
  public private(set) var hasIndex = false
  public private(set) var isDenormalized = false
  private var random = Random(7)
  public static let userCount = 1000
  static let posts = 10_000
  private static let followed = 10
  /// The number of posts on one page of a user's feed.
  private static let pageRows = 20

  /// Creates a database with generated users, follows and posts.
  public init() throws(DatabaseError) {
    database = Database(synchronous: .normal)
    var random = random
    try database.transaction { session throws(DatabaseError) in
      for table in Self.tables { try session.run(table) }
      for id in 1...Self.userCount {
        try session.run("INSERT INTO person VALUES (?, ?)", [.integer(id), .text("person \(id)")])
        for other in Self.authors(followedBy: id) {
          try session.run(
            "INSERT OR IGNORE INTO follow VALUES (?, ?)", [.integer(id), .integer(other)])
        }
      }
      for id in 1...Self.posts {
        let author = 1 + random.next(Self.userCount)
        try session.run(Self.insertion, Self.post(id, by: author))
      }
    }
    try database.checkpoint()
    self.random = random
  }

  static func authors(followedBy reader: Int) -> [Int] {
    (1...followed).map { 1 + (reader * 31 + $0 * $0 * 97) % userCount }
  }

  public static let tables = [
    "CREATE TABLE person (id INTEGER PRIMARY KEY, name TEXT)",
    "CREATE TABLE follow (reader INTEGER, author INTEGER, PRIMARY KEY (reader, author)) WITHOUT ROWID",
    "CREATE INDEX follow_by_author ON follow (author)",
    "CREATE TABLE post (id INTEGER PRIMARY KEY, author INTEGER, text TEXT)",
  ]

  static let insertion = "INSERT INTO post (id, author, text) VALUES (?, ?, ?)"

  static func post(_ id: Int, by author: Int) -> [Value] {
    [.integer(id), .integer(author), .text(String(repeating: "x", count: 114))]
  }
}

// MARK: Schema changes and query costs
extension Workbench {
  public mutating func toggleIndex() throws(DatabaseError) {
    try database.run(
      hasIndex ? "DROP INDEX post_by_author" : "CREATE INDEX post_by_author ON post (author)")
    hasIndex.toggle()
    try database.checkpoint()
  }

  /// Creates or drops the table that stores each reader's precomputed (denormalized) feed page.
  public mutating func toggleDenormalization() throws(DatabaseError) {
    let exists = isDenormalized
    try database.transaction { session throws(DatabaseError) in
      if exists {
        try session.run("DROP TABLE page")
        return
      }
      try session.run(
        """
        CREATE TABLE page (reader INTEGER, post INTEGER, name TEXT, text TEXT,
          PRIMARY KEY (reader, post)) WITHOUT ROWID
        """)
      try session.run(
        """
        INSERT INTO page SELECT reader, post, name, text FROM (
          SELECT f.reader, p.id AS post, a.name, p.text,
            row_number() OVER (PARTITION BY f.reader ORDER BY p.id DESC) AS position
          FROM follow f JOIN post p ON p.author = f.author JOIN person a ON a.id = p.author)
        WHERE position <= \(Self.pageRows)
        """)
    }
    isDenormalized.toggle()
    try database.checkpoint()
  }

  public var queries: [Query] {
    let feed =
      isDenormalized
      ? "SELECT name, text FROM page WHERE reader = ? ORDER BY post DESC LIMIT \(Self.pageRows)"
      : """
      SELECT a.name, p.text FROM follow f JOIN post p ON p.author = f.author \
      JOIN person a ON a.id = p.author WHERE f.reader = ? ORDER BY p.id DESC LIMIT \(Self.pageRows)
      """
    return [
      Query(name: "one post", sql: "SELECT text FROM post WHERE id = ?", users: 0, posts: 1),
      Query(
        name: "a user's posts", sql: "SELECT text FROM post WHERE author = ?", users: 1, posts: 0
      ),
      Query(name: "a reader's page", sql: feed, users: 1, posts: 0),
      Query(name: "write a post", sql: Self.insertion, users: 0, posts: 0, isWrite: true),
    ]
  }

  /// Runs each query `runs` times on a copy of the database and measures it.
  public mutating func costs(runs: Int = 30) throws(DatabaseError) -> [Cost] {
    var costs: [Cost] = []
    for query in queries { costs.append(try cost(query, runs)) }
    return costs
  }

  /// Returns the mean cost of running the given SQL query. Throws if the statement is not
  /// read-only.
  public mutating func cost(of sql: String) throws(DatabaseError) -> Cost {
    var fork = database
    let isQuery = try fork.transaction { session throws(DatabaseError) in
      try session.isQuery(sql)
    }
    guard isQuery else {
      throw DatabaseError(code: 1, message: "not a query: expected SELECT")
    }
    return try cost(Query(name: "", sql: sql, users: 0, posts: 0), 2)
  }

  private mutating func cost(_ query: Query, _ runs: Int) throws(DatabaseError) -> Cost {
    var fork = database
    var random = random
    var cost = Cost()
    var cpuMicroseconds = 0
    let isDenormalized = isDenormalized
    let before = fork.disk.usage
    for run in 0..<runs {
      var values: [Value] = []
      for _ in 0..<query.users { values.append(.integer(1 + random.next(Self.userCount))) }
      for _ in 0..<query.posts { values.append(.integer(1 + random.next(Self.posts))) }
      let author = 1 + random.next(Self.userCount)
      if query.isWrite { values = Self.post(Self.posts + 1 + run, by: author) }
      var counters = Session.Counters()
      let rows = try fork.transaction { session throws(DatabaseError) in
        let rows = try session.run(query.sql, values, &counters)
        if query.isWrite, isDenormalized {
          try Self.fanOut(Self.posts + 1 + run, by: author, session, &counters)
        }
        return rows.count
      }
      cost.rows += Double(rows)
      cost.scanned += Double(counters.scanned)
      cpuMicroseconds += counters.microseconds
    }
    let usage = fork.disk.usage - before
    cost.plan = try fork.transaction { session throws(DatabaseError) in
      try session.plan(of: query.sql)
    }
    let share = 1 / Double(runs)
    cost.rows *= share
    cost.scanned *= share
    cost.pagesRead = Double(usage.randomReads + usage.sequentialReads) * share
    cost.pagesWritten = Double(usage.blocksWritten) * share
    cost.milliseconds = Double(usage.microseconds + cpuMicroseconds) / 1000 * share
    return cost
  }

  /// Fans out a new post: adds it to the precomputed feed of each of the author's followers.
  static func fanOut(
    _ post: Int, by author: Int, _ session: borrowing Session, _ counters: inout Session.Counters
  ) throws(DatabaseError) {
    var more = Session.Counters()
    _ = try session.run(
      """
      INSERT INTO page SELECT f.reader, p.id, a.name, p.text FROM post p
        JOIN person a ON a.id = p.author JOIN follow f ON f.author = p.author WHERE p.id = ?
      """, [.integer(post)], &more)
    counters.scanned += more.scanned
  }
}
