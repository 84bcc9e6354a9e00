/// Compares five data models by storing the same data in each and running the same queries.
///
/// A model may answer a query only from the records that it fetches, and every fetch is counted.
public enum DataModels {
  public enum Query: String, CaseIterable, Sendable {
    case page = "a user's page"
    case tag = "all posts with a tag"
    case friends = "friends of friends"
    case average = "the average of a column"
  }

  public struct Answer: Equatable, Sendable {
    /// The query's result: the sorted IDs of the matching posts or users. If the query computes an
    /// average, the only element is that average times 100.
    public let found: [Int]
    public let cost: Cost
  }

  /// The cost of running one query, in lookups, round trips and bytes.
  public struct Cost: Equatable, Sendable {
    /// The number of lookups. A scan counts as one.
    public var reads = 0
    /// The number of sequential network round trips.
    public var roundTrips = 0
    public var bytes = 0
    /// Whether the database sends everything that it reads to the client. This happens when the
    /// database can't filter the records itself.
    public var sendsAll = false

    /// The estimated latency: 100µs per lookup, 10µs for every 4 kB that is read, and 0.5ms per
    /// round trip. If `sendsAll` is set, the estimate also includes sending the bytes at 1 Gbit/s.
    public var milliseconds: Double {
      Double(reads) * 0.1 + Double(bytes / 4096) * 0.01 + Double(roundTrips) * 0.5
        + (sendsAll ? Double(bytes) * 8e-6 : 0)
    }
  }

  public static var all: [any DataModel.Type] {
    [
      RelationalModel.self, KeyValueModel.self, DocumentModel.self, ColumnarModel.self,
      GraphModel.self,
    ]
  }

  public static func run(_ query: Query, of model: any DataModel, about subject: Int) -> Answer {
    var cost = Cost()
    let found =
      switch query {
      case .page: model.page(of: subject, &cost)
      case .tag: model.posts(with: subject % SocialDataset.tags, &cost)
      case .friends: model.friendsOfFriends(of: subject, &cost)
      case .average: [model.averageLikes(&cost)]
      }
    return Answer(found: found.sorted(), cost: cost)
  }
}

extension DataModels {
  /// Counts the users within `steps` hops of one user. Also counts the friendships that a
  /// breadth-first search follows to find those users. Every user has `friends` random friends.
  public static func neighborhood(
    steps: Int, users: Int = 1_000_000, friends: Int = 50
  ) -> (found: Int, followed: Int) {
    var random = Random()
    var isFound = [Bool](repeating: false, count: users)
    isFound[0] = true
    var (frontier, found, followed) = (1, 0, 0)
    for _ in 0..<steps {
      followed += frontier * friends
      var new = 0
      // Generate each user's friends on the fly. They needn't be stored, because each user is
      // visited only once.
      for _ in 0..<frontier * friends {
        let friend = random.next(users)
        if !isFound[friend] { new += 1 }
        isFound[friend] = true
      }
      found += new
      frontier = new
    }
    return (found, followed)
  }
}

/// A way to store users, friendships and posts.
public protocol DataModel: Sendable {
  static var name: String { get }
  /// The workloads that this model suits.
  static var useCases: String { get }

  init(_ dataset: SocialDataset)
  func page(of user: Int, _ cost: inout DataModels.Cost) -> [Int]
  func posts(with tag: Int, _ cost: inout DataModels.Cost) -> [Int]
  /// The user's friends of friends, excluding duplicates and the user.
  func friendsOfFriends(of user: Int, _ cost: inout DataModels.Cost) -> [Int]
  /// Returns the mean number of likes per post, multiplied by 100.
  func averageLikes(_ cost: inout DataModels.Cost) -> Int
}

/// Generated users, friendships and posts.
public struct SocialDataset: Sendable {
  static let tags = 500
  let friends: [[Int]]
  let posts: [Post]

  public init(users: Int = 5000, postsEach: Int = 10, friendsEach: Int = 10) {
    var random = Random()
    func next(_ bound: Int) -> Int { random.next(bound) }
    friends = (0..<users).map { user in
      var friends: [Int] = []
      while friends.count < friendsEach {
        let other = next(users)
        if other != user, !friends.contains(other) { friends.append(other) }
      }
      return friends
    }
    posts = (0..<users * postsEach).map {
      Post(id: $0, author: next(users), tag: next(Self.tags), likes: next(100))
    }
  }

  /// Groups the post IDs into `count` lists. `number` returns the index of the list that a post
  /// belongs in.
  func posts(by number: (Post) -> Int, _ count: Int) -> [[Int]] {
    var lists = [[Int]](repeating: [], count: count)
    for post in posts { lists[number(post)].append(post.id) }
    return lists
  }
}

/// A record that reports its size in bytes.
protocol Sized: Sendable { var bytes: Int { get } }

extension Int: Sized { var bytes: Int { 8 } }
extension Array: Sized where Element: Sized {
  var bytes: Int { reduce(0) { $0 + $1.bytes } }
}

struct Text: Sized { let bytes: Int }

/// A post. Its text is not stored, because only the size matters.
struct Post: Sized {
  let id: Int
  let author: Int
  let tag: Int
  let likes: Int
  static let text = Text(bytes: 100)
  var bytes: Int { 4 * 8 + Self.text.bytes }
}

struct User: Sized {
  var friends: [Int] = []
  var posts: [Int] = []
  static let name = Text(bytes: 20)
  var bytes: Int { Self.name.bytes + friends.bytes + posts.bytes }
}

/// An array of records that counts the cost of every access.
struct RecordStore<Record: Sized>: Sendable {
  private let records: [Record]

  init(_ records: [Record]) { self.records = records }

  func get(_ index: Int, _ cost: inout DataModels.Cost) -> Record {
    cost.reads += 1
    cost.bytes += records[index].bytes
    return records[index]
  }

  func get(_ indices: [Int], _ cost: inout DataModels.Cost) -> [Record] {
    indices.map { get($0, &cost) }
  }

  /// Reads all records. The cost is one lookup plus a sequential read of all bytes.
  func scan(_ cost: inout DataModels.Cost) -> [Record] {
    cost.reads += 1
    cost.bytes += records.bytes
    return records
  }
}
