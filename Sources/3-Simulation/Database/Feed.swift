/// A social network whose users read their feeds and write posts.
///
/// A feed page shows the latest posts by the users whom the reader follows. The page is either
/// built by joining three tables, or read from a denormalized copy that is stored for each reader.
public struct Feed: Sendable {
  /// Controls when a new post is copied (fanned out) to the precomputed feeds of the author's
  /// followers.
  public enum FanOut: String, CaseIterable, Sendable {
    case none
    case withPost = "with_post"
    case later
  }

  private struct PendingPost {
    let post: Int
    let author: Int
  }

  private var bench: Workbench
  private var posts = Workbench.posts
  /// Posts that have not yet been copied to their readers' precomputed feed pages.
  private var pending: [PendingPost] = []

  public init() throws(DatabaseError) { bench = try Workbench() }

  public var fingerprint: UInt64 { bench.database.fingerprint }
  public var hasPendingPosts: Bool { !pending.isEmpty }

  /// Creates or drops the index and the readers' precomputed feed pages. Returns how long that
  /// took, in microseconds.
  public mutating func configure(index: Bool, fanOut: FanOut) throws(DatabaseError) -> Int {
    let before = bench.database.disk.usage
    if bench.hasIndex != index { try bench.toggleIndex() }
    if bench.isDenormalized != (fanOut != .none) {
      try bench.toggleDenormalization()
      pending = []
    }
    return (bench.database.disk.usage - before).microseconds
  }

  /// How long a request took, in microseconds, and how many disk pages it read.
  public struct RequestCost: Equatable, Sendable {
    public let microseconds: Int
    public let pages: Int
    /// The rows that were read one by one, because no index could be used.
    public let rowsScanned: Int
    /// Whether the reader's feed page is missing a post that was written earlier.
    public var isStale = false
  }

  public mutating func show(to reader: Int) throws(DatabaseError) -> RequestCost {
    let query = bench.queries[2].sql
    var effort = try work { session, effort throws(DatabaseError) in
      _ = try session.run(query, [.integer(reader)], &effort)
    }
    if !pending.isEmpty {
      let authors = Workbench.authors(followedBy: reader)
      effort.isStale = pending.contains { authors.contains($0.author) }
    }
    return effort
  }

  public mutating func post(by author: Int, _ fanOut: FanOut) throws(DatabaseError) -> RequestCost {
    posts += 1
    let post = posts
    if fanOut == .later { pending.append(PendingPost(post: post, author: author)) }
    return try work { session, effort throws(DatabaseError) in
      _ = try session.run(Workbench.insertion, Workbench.post(post, by: author), &effort)
      if fanOut == .withPost { try Workbench.fanOut(post, by: author, session, &effort) }
    }
  }

  /// Copies the pending posts to their readers' precomputed feed pages.
  public mutating func fanOutPending() throws(DatabaseError) -> RequestCost {
    let posts = pending
    pending = []
    return try work { session, effort throws(DatabaseError) in
      for post in posts { try Workbench.fanOut(post.post, by: post.author, session, &effort) }
    }
  }

  private mutating func work(
    _ body: (borrowing Session, inout Session.Counters) throws(DatabaseError) -> Void
  ) throws(DatabaseError) -> RequestCost {
    let before = bench.database.disk.usage
    var effort = Session.Counters()
    try bench.database.transaction { session throws(DatabaseError) in
      try body(session, &effort)
    }
    let usage = bench.database.disk.usage - before
    return RequestCost(
      microseconds: usage.microseconds + effort.microseconds,
      pages: usage.randomReads + usage.sequentialReads, rowsScanned: effort.scanned)
  }
}
