import Database

/// A tier that stores users, friendships and posts in one of five data models. A query's latency
/// depends on the lookups that it needs in that model.
struct PostStore: Tier {
  static let name = "posts"
  static let settings = [
    SettingCatalog.integer(
      "path.posts.rate", \.tiers.posts.rate, 0...100,
      "queries per second to the example database of users and posts; 0 disables the database",
      live: false),
    SettingCatalog.choice(
      "path.posts.data_model", \.tiers.posts.dataModel, "data model of the posts database"),
    SettingCatalog.choice(
      "path.posts.query", \.tiers.posts.query,
      "what each query asks for: a user's page, the posts with a tag, friends of friends, or the "
        + "average number of likes"),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .init(
      "query_time", .milliseconds, key: "answer_time_ms", metric: "answer_time_ms",
      "mean latency of the last 20 queries", \.queryLatency.mean),
    .init("kilobytes", .count, "mean kB read per query, over the last 20 queries") {
      $0.kilobytes.mean?.rounded()
    },
  ]

  /// The cases are in the order of `DataModels.all`.
  enum Layout: String, CaseIterable, Sendable {
    case tables
    case keyValue = "key_value"
    case documents, columns, graph
  }
  enum Question: String, CaseIterable, Sendable {
    case page, tag, friends, average

    var query: DataModels.Query {
      switch self {
      case .page: .page
      case .tag: .tag
      case .friends: .friends
      case .average: .average
      }
    }
  }
  struct Options: TierOptionSet {
    typealias Owner = PostStore
    var rate = 0
    var dataModel = Layout.tables
    var query = Question.page
  }
  enum TierMessage: UInt8 { case query }
  enum Timer: UInt8 { case arrival, done }

  private static let userCount = 5000
  /// The same sample data, stored once in each data model. It is built once and never changed.
  private static let shapes: [any DataModel] = {
    let facts = SocialDataset(users: userCount)
    return DataModels.all.map { $0.init(facts) }
  }()

  private let server: NodeID
  private let client: NodeID
  private var arrivals: RandomStream
  var flow = Flow()
  private(set) var queryLatency = RecentMean(of: 20)
  private var kilobytes = RecentMean(of: 20)

  init(_ world: inout World) {
    server = world.addHost(Self.name, .tier, location: 0)
    client = world.clientHosts[0]
    arrivals = RandomStream(seed: world.configuration.seed, for: .jobs, index: 4)
    world.setTimer(client, Timer.arrival, after: 0)
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    switch timer {
    case .arrival:
      let rate = Double(world.settings.tiers.posts.rate)
      world.setTimer(client, Timer.arrival, after: Int64(arrivals.exponential() * 1e9 / rate))
      world.send(
        TierMessage.query, from: client, to: server, UInt64(arrivals.below(Self.userCount)))
    case .done:
      queryLatency.add(Double(value) / 1e6)
      flow.leave(.served)
    }
  }

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    flow.enter()
    let options = world.settings.tiers.posts
    let shape = Self.shapes[Layout.allCases.firstIndex(of: options.dataModel)!]
    let cost = DataModels.run(options.query.query, of: shape, about: Int(message.tag)).cost
    kilobytes.add(Double(cost.bytes) / 1000)
    let time = Int64(cost.milliseconds * 1e6) * Int64(world.hosts[server.index].slowFactor)
    world.setTimer(server, Timer.done, UInt64(time), after: time)
  }

  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    if change == .killed { flow.leave(.lost, count: flow.waiting) }
  }
}
