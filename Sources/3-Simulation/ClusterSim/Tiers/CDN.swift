/// A CDN that caches responses on edge servers close to the clients. A cache hit never reaches the
/// origin. Concurrent misses for the same object on one edge server share a single request to the
/// origin. If an edge server is down, clients use another one, or go to the origin if there is
/// none.
///
/// With `path.cdn.static`, edges cache only static files, which never change. Every other request
/// passes through to the origin.
struct CDN: ScalableTier {
  static let name = "cdn"
  static let machineKind = MachineKind.edge
  static let settings = [
    SettingCatalog.integer(
      "path.cdn.edges", \.tiers.cdn.edges, 0...1000,
      "CDN edge servers per location; 0 disables the CDN", live: false),
    SettingCatalog.span(
      "path.cdn.ttl", \.tiers.cdn.ttl, "how long an edge server caches an object",
      SettingCatalog.longSpan),
    SettingCatalog.choice(
      "path.cdn.mode", \.tiers.cdn.mode,
      "how edge servers get objects. pull: from the origin on a cache miss; push: every write is "
        + "also sent to the edge servers"),
    SettingCatalog.share(
      "path.cdn.static", \.tiers.cdn.staticShare,
      "share of requests that are for static files. Above 0%, the CDN caches only static files; "
        + "at 0%, it caches every read"
    ),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .init("offload", .share, "share of reads served from the CDN") {
      $0.reads == 0 ? nil : 1 - Double($0.fetches) / Double($0.reads)
    },
    .count("fetches", "reads that the CDN forwarded to the origin", \.fetches),
    .count("pushes", "objects pushed to edge servers after a write", \.pushes),
  ]
  static let actions = [
    TierAction<Self>(
      verb: .purgeCDN, name: "purge the CDN",
      summary: "every edge server drops its cached objects"
    ) { cdn, _ in cdn.purge() }
  ]

  struct Options: TierOptionSet {
    typealias Owner = CDN
    var edges = 0
    var ttl = SimDuration.seconds(10)
    var mode = Mode.pull
    var staticShare = 0.0
  }
  enum Mode: String, CaseIterable, Sendable { case pull, push }
  enum TierMessage: UInt8 { case push }
  enum Timer: UInt8 { case timeout }

  private struct Edge {
    let host: NodeID
    /// The cached responses and their expiry times, by object.
    var cached: [UInt32: (reply: Message, expires: Int64)] = [:]
    /// The client requests that are waiting for a response from the origin. The dictionary key is
    /// the ID of the operation that the CDN forwarded to the origin.
    var open: [UInt64: [Message]] = [:]
    var waiting = 0
    /// For each object that the edge is fetching, the ID of that fetch.
    var fetching: [UInt32: UInt64] = [:]
  }

  private var edges: [Edge] = []
  var flow = Flow()
  private var reads = 0
  private(set) var fetches = 0
  private(set) var pushes = 0

  static func hostNames(_ configuration: ClusterConfiguration) -> [String] {
    let count = configuration.settings.tiers.cdn.edges * configuration.locations.count
    return (0..<count).map { "edge\($0 + 1)" }
  }

  init(_ world: inout World) {
    let count = world.settings.tiers.cdn.edges
    for location in world.clients.indices {
      let hosts = (0..<count).map {
        world.addMachine("edge\(location * count + $0 + 1)", .edge, location: location)
      }
      for host in hosts { add(host, &world) }
      world.addEntryPoint(hosts, in: location, isPinged: true)
    }
  }

  // MARK: Machines

  /// The default share of requests that are for static files, used when a CDN is added to a running
  /// system.
  private static let usualStaticShare = 0.4
  /// The CPU time needed to serve a static file, in nanoseconds. At this cost, an edge server of
  /// size `small` can serve 20,000 files per second, and rejects requests in excess of that rate.
  private static let workPerFile: Int64 = 100_000

  mutating func add(_ host: NodeID, _ world: inout World) {
    if world.settings.tiers.cdn.edges == 0, world.settings.tiers.cdn.staticShare == 0 {
      world.settings.tiers.cdn.staticShare = Self.usualStaticShare
    }
    world.hosts[host.index].tierIndex = edges.count
    edges.append(Edge(host: host))
  }

  mutating func machinesChanged(_ world: inout World) {
    world.settings.tiers.cdn.edges = world.installedPerLocation(.edge)
  }

  func isIdle(_ host: NodeID, _ world: World) -> Bool {
    edges[world.hosts[host.index].tierIndex].waiting == 0
  }

  // MARK: Requests

  mutating func request(_ request: Message, at host: NodeID, _ world: inout World) {
    let index = world.hosts[host.index].tierIndex
    flow.enter()
    if request.isStatic, !world.spend(Self.workPerFile, at: host) {
      flow.leave(.refused)
      return world.refuse(request)
    }
    if request.kind == .pathRead { reads += 1 }
    if isCacheable(request, &world) {
      let object = Self.object(of: request)
      if let cached = edges[index].cached[object], world.now.nanoseconds < cached.expires {
        flow.leave(.served)
        world.respond(request, with: cached.reply, isCached: true)
        return
      }
      if let fetch = edges[index].fetching[object] {
        edges[index].open[fetch]!.append(request)
        edges[index].waiting += 1
        return
      }
      edges[index].fetching[object] = request.tag
    }
    if request.kind == .pathRead { fetches += 1 }
    // Keep a list of requests for each operation, because the same operation may arrive twice.
    edges[index].open[request.tag, default: []].append(request)
    edges[index].waiting += 1
    var onward = request
    onward.from = host.rawValue
    world.forward(onward, from: host)
    // Set a timer to drop the request once the client's timeout has passed, because the client will
    // have given up by then.
    world.setTimer(
      host, Timer.timeout, request.tag, after: world.settings.client.timeout.nanoseconds)
  }

  mutating func reply(_ reply: Message, at host: NodeID, _ world: inout World) {
    let index = world.hosts[host.index].tierIndex
    guard let requests = close(reply.tag, at: index) else { return }
    let first = requests[0]
    flow.leave(.passed)
    flow.leave(reply.failure == 0 ? .served : .passed, count: requests.count - 1)
    for request in requests { world.respond(request, with: reply, isCached: false) }
    guard reply.failure == 0 else { return }
    let options = world.settings.tiers.cdn
    if isCacheable(first, &world) {
      cache(reply, as: Self.object(of: first), at: index, &world)
    } else if first.kind == .pathWrite, options.mode == .push, options.staticShare == 0,
      !reply.isQueued
    {
      push(reply, from: host, &world)
    }
  }

  private func isCacheable(_ request: Message, _ world: inout World) -> Bool {
    request.kind == .pathRead && (request.isStatic || world.settings.tiers.cdn.staticShare == 0)
  }

  /// The number of different static files: a site's scripts, style sheets and images.
  private static let staticFiles: UInt32 = 100

  /// Returns the key under which a CDN edge caches the response to a read. Keys of static files
  /// count down from `UInt32.max`, so that they don't collide with database keys.
  private static func object(of request: Message) -> UInt32 {
    request.isStatic ? .max - request.key % staticFiles : request.key
  }

  /// Removes and returns the requests that were waiting for a fetch.
  private mutating func close(_ fetch: UInt64, at index: Int) -> [Message]? {
    guard let requests = edges[index].open.removeValue(forKey: fetch) else { return nil }
    edges[index].waiting -= requests.count
    let object = Self.object(of: requests[0])
    if edges[index].fetching[object] == fetch { edges[index].fetching[object] = nil }
    return requests
  }

  private mutating func cache(
    _ reply: Message, as object: UInt32, at index: Int, _ world: inout World
  ) {
    edges[index].cached[object] = (
      reply, world.now.nanoseconds + world.settings.tiers.cdn.ttl.nanoseconds
    )
  }

  /// Sends a newly written version from the edge `host` to every CDN edge, including itself.
  private mutating func push(_ reply: Message, from host: NodeID, _ world: inout World) {
    for edge in edges where world.hosts[edge.host.index].state != .left {
      pushes += 1
      var copy = reply
      copy.kind = .tier
      copy.from = host.rawValue
      copy.to = edge.host.rawValue
      copy.tier = world.currentTier
      copy.tierMessage = TierMessage.push.rawValue
      world.send(copy)
    }
  }

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    let index = world.hosts[host.index].tierIndex
    var reply = message
    reply.kind = .pathReply
    if let cached = edges[index].cached[message.key],
      message.entry.version < cached.reply.entry.version
    {
      return
    }
    cache(reply, as: reply.key, at: index, &world)
  }

  func visitHeld(_ body: (Message) -> Void) {
    for edge in edges {
      for cached in edge.cached.values { body(cached.reply) }
      edge.open.values.joined().forEach(body)
    }
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    guard let requests = close(value, at: world.hosts[host.index].tierIndex) else { return }
    flow.leave(.lost, count: requests.count)
  }

  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    guard change == .killed else { return }
    let index = world.hosts[host.index].tierIndex
    flow.leave(.lost, count: edges[index].waiting)
    edges[index] = Edge(host: host)
  }

  private mutating func purge() {
    for index in edges.indices { edges[index].cached = [:] }
  }
}

extension Settings {
  /// The share of the requests that are for static files, which never reach the database.
  public var staticFileShare: Double { tiers.cdn.staticShare }
}
