/// The relational model: one table per kind of record, with indexes. The database does the joins.
struct RelationalModel: DataModel {
  static let name = "tables"
  static let useCases = "ad hoc queries and transactions"
  private let users: RecordStore<User>
  private let friendships: RecordStore<[Int]>
  private let posts: RecordStore<Post>
  private let byAuthor: RecordStore<[Int]>
  private let byTag: RecordStore<[Int]>

  init(_ dataset: SocialDataset) {
    users = RecordStore(dataset.friends.map { _ in User() })
    friendships = RecordStore(dataset.friends)
    posts = RecordStore(dataset.posts)
    byAuthor = RecordStore(dataset.posts(by: \.author, dataset.friends.count))
    byTag = RecordStore(dataset.posts(by: \.tag, SocialDataset.tags))
  }

  func page(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    _ = users.get(user, &cost)
    return posts.get(byAuthor.get(user, &cost), &cost).map(\.id)
  }

  func posts(with tag: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    return posts.get(byTag.get(tag, &cost), &cost).map(\.id)
  }

  func friendsOfFriends(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    let friends = friendships.get(user, &cost)
    return Array(Set(friendships.get(friends, &cost).joined()).subtracting([user]))
  }

  func averageLikes(_ cost: inout DataModels.Cost) -> Int {
    cost.roundTrips += 1
    return mean(posts.scan(&cost).map(\.likes))
  }
}

/// The key-value model. Values are opaque to the database, so the client has to search them.
struct KeyValueModel: DataModel {
  static let name = "key-value"
  static let useCases = "lookups by key (sessions, carts, caches)"
  private let users: RecordStore<User>
  private let posts: RecordStore<Post>

  init(_ dataset: SocialDataset) {
    let postsByAuthor = dataset.posts(by: \.author, dataset.friends.count)
    users = RecordStore(zip(dataset.friends, postsByAuthor).map { User(friends: $0, posts: $1) })
    posts = RecordStore(dataset.posts)
  }

  func page(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.sendsAll = true
    cost.roundTrips += 2
    return posts.get(users.get(user, &cost).posts, &cost).map(\.id)
  }

  func posts(with tag: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.sendsAll = true
    cost.roundTrips += 1
    return posts.scan(&cost).filter { $0.tag == tag }.map(\.id)
  }

  func friendsOfFriends(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.sendsAll = true
    cost.roundTrips += 2
    return users.friendsOfFriends(of: user, &cost)
  }

  func averageLikes(_ cost: inout DataModels.Cost) -> Int {
    cost.sendsAll = true
    cost.roundTrips += 1
    return mean(posts.scan(&cost).map(\.likes))
  }
}

/// The document model: one document per user, which holds all of that user's data.
struct DocumentModel: DataModel {
  static let name = "documents"
  static let useCases = "nested data that is read as a whole"

  private struct Document: Sized {
    let friends: [Int]
    let posts: [Post]
    var bytes: Int { User.name.bytes + friends.bytes + posts.bytes }
  }

  private let users: RecordStore<Document>
  private let byTag: RecordStore<[Int]>

  init(_ dataset: SocialDataset) {
    let postsByAuthor = dataset.posts(by: \.author, dataset.friends.count)
    users = RecordStore(
      zip(dataset.friends, postsByAuthor).map {
        Document(friends: $0, posts: $1.map { dataset.posts[$0] })
      })
    byTag = RecordStore(
      dataset.posts(by: \.tag, SocialDataset.tags).map {
        Set($0.map { dataset.posts[$0].author }).sorted()
      })
  }

  func page(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    return users.get(user, &cost).posts.map(\.id)
  }

  /// Finds the posts with a tag. Each matching document is read in full, because the index points
  /// to documents, not to the posts inside them.
  func posts(with tag: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    let posts = users.get(byTag.get(tag, &cost), &cost).flatMap(\.posts)
    return posts.filter { $0.tag == tag }.map(\.id)
  }

  func friendsOfFriends(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 2
    let friends = users.get(users.get(user, &cost).friends, &cost)
    return Array(Set(friends.flatMap(\.friends)).subtracting([user]))
  }

  func averageLikes(_ cost: inout DataModels.Cost) -> Int {
    cost.roundTrips += 1
    return mean(users.scan(&cost).flatMap(\.posts).map(\.likes))
  }
}

/// The columnar model, which stores all values of one column together.
struct ColumnarModel: DataModel {
  static let name = "columns"
  static let useCases = "analytics queries that aggregate all rows"
  private let names: RecordStore<Text>
  private let friendships: RecordStore<[Int]>
  private let authors: RecordStore<Int>
  private let tags: RecordStore<Int>
  private let likes: RecordStore<Int>
  private let texts: RecordStore<Text>

  init(_ dataset: SocialDataset) {
    names = RecordStore(dataset.friends.map { _ in User.name })
    // Friendships have two columns: a user and one of their friends.
    friendships = RecordStore(
      dataset.friends.enumerated().flatMap { user, friends in friends.map { [user, $0] } })
    authors = RecordStore(dataset.posts.map(\.author))
    tags = RecordStore(dataset.posts.map(\.tag))
    likes = RecordStore(dataset.posts.map(\.likes))
    texts = RecordStore(dataset.posts.map { _ in Post.text })
  }

  private func posts(
    with value: Int, in column: RecordStore<Int>, _ cost: inout DataModels.Cost
  ) -> [Int] {
    let found = column.scan(&cost).enumerated().filter { $1 == value }.map(\.offset)
    _ = texts.get(found, &cost)
    return found
  }

  func page(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    _ = names.get(user, &cost)
    return posts(with: user, in: authors, &cost)
  }

  func posts(with tag: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    return posts(with: tag, in: tags, &cost)
  }

  func friendsOfFriends(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    let friends = Set(friendships.scan(&cost).filter { $0[0] == user }.map { $0[1] })
    let all = friendships.scan(&cost).filter { friends.contains($0[0]) }.map { $0[1] }
    return Array(Set(all).subtracting([user]))
  }

  func averageLikes(_ cost: inout DataModels.Cost) -> Int {
    cost.roundTrips += 1
    return mean(likes.scan(&cost))
  }
}

/// The graph model, in which each node points directly to its neighbors.
struct GraphModel: DataModel {
  static let name = "graph"
  static let useCases = "multi-hop relationships"
  private let users: RecordStore<User>
  private let posts: RecordStore<Post>
  private let tags: RecordStore<[Int]>

  init(_ dataset: SocialDataset) {
    let postsByAuthor = dataset.posts(by: \.author, dataset.friends.count)
    users = RecordStore(zip(dataset.friends, postsByAuthor).map { User(friends: $0, posts: $1) })
    posts = RecordStore(dataset.posts)
    tags = RecordStore(dataset.posts(by: \.tag, SocialDataset.tags))
  }

  func page(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    return posts.get(users.get(user, &cost).posts, &cost).map(\.id)
  }

  func posts(with tag: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    return posts.get(tags.get(tag, &cost), &cost).map(\.id)
  }

  func friendsOfFriends(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    cost.roundTrips += 1
    return users.friendsOfFriends(of: user, &cost)
  }

  func averageLikes(_ cost: inout DataModels.Cost) -> Int {
    cost.roundTrips += 1
    return mean(posts.scan(&cost).map(\.likes))
  }
}

extension RecordStore<User> {
  fileprivate func friendsOfFriends(of user: Int, _ cost: inout DataModels.Cost) -> [Int] {
    let friends = get(get(user, &cost).friends, &cost)
    return Array(Set(friends.flatMap(\.friends)).subtracting([user]))
  }
}

private func mean(_ numbers: [Int]) -> Int { numbers.reduce(0, +) * 100 / numbers.count }
