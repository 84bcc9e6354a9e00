import Database

/// A social network in SQLite. Users view their feeds, and one request in twenty writes a post. An
/// index and denormalized feeds make reads cheaper and writes more expensive.
struct FeedDatabase: Tier {
  static let name = "feed"
  static let settings = [
    SettingCatalog.integer(
      "path.feed.rate", \.tiers.feed.rate, 0...2000,
      "requests per second to the example social network database; 0 disables the database",
      live: false),
    SettingCatalog.flag(
      "path.feed.index", \.tiers.feed.index, "whether posts are indexed by author"),
    SettingCatalog.choice(
      "path.feed.denormalize", \.tiers.feed.denormalization,
      "when precomputed feeds are updated. with_post: on each post; later: once a second; "
        + "none: feeds are not precomputed"
    ),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .count("pages_shown", "feed pages shown to users", \.shown),
    .count(
      "stale_pages", key: "old_pages", metric: "old_pages",
      "stale feed pages (missing a published post)", \.stalePages),
    .init(
      "page_time", .milliseconds,
      "mean latency of the last 100 feed page loads, including queueing time", \.pageTime.mean),
    .init(
      "post_time", .milliseconds,
      "mean write latency of the last 100 posts, including queueing time", \.postTime.mean),
    .init(
      "disk_pages", .count, "mean disk pages read per feed request, over the last 100 requests",
      \.diskPages.mean),
    .init(
      "rows_scanned", .count,
      "mean rows per feed request read without an index, over the last 100 requests",
      \.rowsScanned.mean),
  ]

  struct Options: TierOptionSet {
    typealias Owner = FeedDatabase
    var rate = 0
    var index = true
    var denormalization = Feed.FanOut.none
  }
  enum TierMessage: UInt8 { case show, post }
  enum Timer: UInt8 { case arrival, done, denormalize }

  private struct Request {
    let isPost: Bool
    let user: Int
    let since: Int64
  }

  private let server: NodeID
  private let client: NodeID
  private var arrivals: RandomStream
  private var feed = Self.initialState
  private var queue = Fifo<Request>()
  private var isBusy = false
  private var current: Request?
  var flow = Flow()
  private(set) var shown = 0
  private(set) var stalePages = 0
  private var pageTime = RecentMean(of: 100)
  private var postTime = RecentMean(of: 100)
  private var diskPages = RecentMean(of: 100)
  private var rowsScanned = RecentMean(of: 100)
  /// New requests are rejected once the queue is this long.
  private static let maxQueueLength = 1000

  /// The initial database, which is built once and then copied.
  private static let initialState: Feed = {
    do throws(DatabaseError) { return try Feed() } catch {
      preconditionFailure("can't create the database: \(error)")
    }
  }()

  init(_ world: inout World) {
    server = world.addHost(Self.name, .tier, location: 0)
    client = world.clientHosts[0]
    arrivals = RandomStream(seed: world.configuration.seed, for: .jobs, index: 2)
    world.setTimer(client, Timer.arrival, after: 0)
    world.setTimer(server, Timer.denormalize, after: SimDuration.seconds(1).nanoseconds)
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    switch timer {
    case .arrival:
      let rate = Double(world.settings.tiers.feed.rate)
      world.setTimer(client, Timer.arrival, after: Int64(arrivals.exponential() * 1e9 / rate))
      let user = UInt64(1 + arrivals.below(Workbench.userCount))
      let kind: TierMessage = arrivals.chance(1, 20) ? .post : .show
      world.send(kind, from: client, to: server, user)
    case .done: finish(&world)
    case .denormalize:
      world.setTimer(server, Timer.denormalize, after: SimDuration.seconds(1).nanoseconds)
      if !isBusy { beginNext(&world, denormalizing: true) }
    }
  }

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    flow.enter()
    guard queue.count < Self.maxQueueLength else { return flow.leave(.refused) }
    queue.append(
      Request(
        isPost: kind == .post, user: Int(message.tag), since: world.now.nanoseconds))
    if !isBusy { beginNext(&world) }
  }

  private mutating func beginNext(_ world: inout World, denormalizing: Bool = false) {
    let options = world.settings.tiers.feed
    do throws(DatabaseError) {
      var time = try feed.configure(index: options.index, fanOut: options.denormalization)
      if denormalizing, feed.hasPendingPosts {
        time += try feed.fanOutPending().microseconds
      } else if let request = queue.popFirst() {
        current = request
        let effort =
          request.isPost
          ? try feed.post(by: request.user, options.denormalization)
          : try feed.show(to: request.user)
        time += effort.microseconds
        if !request.isPost {
          diskPages.add(Double(effort.pages))
          rowsScanned.add(Double(effort.rowsScanned))
        }
        if effort.isStale { stalePages += 1 }
      } else if time == 0 {
        return
      }
      isBusy = true
      let slow = Int64(world.hosts[server.index].slowFactor)
      world.setTimer(server, Timer.done, after: max(1, Int64(time) * 1000 * slow))
    } catch {
      preconditionFailure("a request failed at \(world.now): \(error)")
    }
  }

  private mutating func finish(_ world: inout World) {
    isBusy = false
    if let request = current {
      let time = Double(world.now.nanoseconds - request.since) / 1e6
      if request.isPost { postTime.add(time) } else { pageTime.add(time) }
      if !request.isPost { shown += 1 }
      flow.leave(.served)
    }
    current = nil
    beginNext(&world)
  }

  /// In this tier, a crash loses only the requests in progress. The effect of a power failure on
  /// stored data is modeled in `BankDatabase` instead.
  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    switch change {
    case .killed:
      flow.leave(.lost, count: queue.count + (current == nil ? 0 : 1))
      queue.removeAll()
      current = nil
      isBusy = false
    case .started:
      world.setTimer(server, Timer.denormalize, after: SimDuration.seconds(1).nanoseconds)
    }
  }

  func mix(into hash: inout StateHash) { hash.mix(feed.fingerprint) }
}
