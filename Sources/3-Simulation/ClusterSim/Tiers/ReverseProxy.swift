/// A reverse proxy in front of the servers. It terminates TLS, caches responses briefly and
/// rate-limits clients, so that the servers behind it don't have to.
///
/// A location's two proxies share a virtual address. The active one announces it every second, and
/// the standby takes over after three seconds of silence (VRRP, RFC 5798).
struct ReverseProxy: Tier {
  static let name = "proxy"
  static let settings = [
    SettingCatalog.integer(
      "path.proxy.servers", \.tiers.proxy.servers, 0...2,
      "reverse proxies per location; 0 disables the proxy, and 2 runs an active-standby pair",
      live: false),
    SettingCatalog.choice(
      "path.proxy.tls", \.tiers.proxy.tls,
      "the connection handshake: plain TCP, TLS or QUIC; the 0-RTT variants save a round trip by "
        + "resuming an earlier session"
    ),
    SettingCatalog.span(
      "path.proxy.keep_alive", \.tiers.proxy.keepAlive,
      "how long an idle connection stays open; with 0s, each request opens a new connection",
      .zero...(.seconds(3600))),
    SettingCatalog.span(
      "path.proxy.cache", \.tiers.proxy.cache,
      "how long the proxy caches a response; 0s disables caching",
      .zero...(.seconds(3600))),
    SettingCatalog.number(
      "path.proxy.limit", \.tiers.proxy.limit, 0...1_000_000,
      "requests per second allowed for each client; 0 means no limit"),
    SettingCatalog.flag(
      "path.proxy.compress", \.tiers.proxy.compress,
      "compress responses to a quarter of their size, at twice the CPU time per request"),
    SettingCatalog.distribution(
      "path.proxy.service", \.tiers.proxy.service, "CPU time per request"),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .count("connections", "connections opened", \.connections),
    .count("limited", "requests rejected by the rate limit (path.proxy.limit)", \.limited),
    .count("bytes", "bytes sent to clients", \.bytes),
    .count("takeovers", "failovers to the standby proxy", \.takeovers),
  ]

  struct Options: TierOptionSet {
    typealias Owner = ReverseProxy
    var servers = 0
    var tls = Handshake.tls13
    var keepAlive = SimDuration.seconds(60)
    var cache = SimDuration.zero
    var limit = 0.0
    var compress = false
    var service = Distribution.exponential(.microseconds(100))
  }
  enum TierMessage: UInt8 { case hello, helloAck, heartbeat }
  enum Timer: UInt8 { case worked, timeout, heartbeat }

  private struct PendingRequest {
    let request: Message
    /// The number of round trips left before the request's connection is open.
    var roundTrips: Int
  }

  private struct Proxy {
    let host: NodeID
    var hasAddress: Bool
    /// When this proxy last heard from the other proxy.
    var heardAt: Int64 = 0
    /// The time at which the proxy's CPU becomes free.
    var busyUntil: Int64 = 0
    var cached: [UInt32: (reply: Message, expires: Int64)] = [:]
    /// When each connection was last used, in nanoseconds, keyed by peer.
    var connections: [UInt32: Int64] = [:]
    /// For rate limiting, the theoretical arrival time of each client's next request, as defined by
    /// the generic cell rate algorithm (GCRA).
    var nextAllowedAt: [UInt16: Int64] = [:]
    /// Maps each operation to the handle of its forwarded request.
    var open: [UInt64: UInt64] = [:]
  }

  private var proxies: [Proxy] = []
  private var pending = Slab<PendingRequest>()
  private let isPair: Bool
  var flow = Flow()
  private(set) var connections = 0
  private(set) var limited = 0
  private(set) var bytes = 0
  private(set) var takeovers = 0

  static func hostNames(_ configuration: ClusterConfiguration) -> [String] {
    let count = configuration.settings.tiers.proxy.servers * configuration.locations.count
    return (0..<count).map { "proxy\($0 + 1)" }
  }

  init(_ world: inout World) {
    let count = world.settings.tiers.proxy.servers
    isPair = count == 2
    for (index, name) in Self.hostNames(world.configuration).enumerated() {
      let host = world.addHost(name, .tier, location: index / count)
      proxies.append(Proxy(host: host, hasAddress: index % count == 0))
      if isPair { world.setTimer(host, Timer.heartbeat, after: Self.heartbeatInterval) }
    }
    for location in world.entryPoints.indices {
      let hosts = proxies[location * count..<(location + 1) * count].map(\.host)
      world.addEntryPoint(hosts, in: location, holder: hosts[0])
    }
  }

  private func index(of proxy: NodeID) -> Int { proxy.index - proxies[0].host.index }

  // MARK: Requests

  mutating func request(_ request: Message, at host: NodeID, _ world: inout World) {
    let index = index(of: host)
    flow.enter()
    guard isWithinRateLimit(request, at: index, world) else {
      limited += 1
      flow.leave(.refused)
      world.refuse(request)
      return
    }
    let handle = pending.insert(
      PendingRequest(
        request: request, roundTrips: handshakeRoundTrips(for: request, at: index, world)))
    // Set a timer to drop the request once the client's timeout has passed, because the client will
    // have given up by then.
    world.setTimer(host, Timer.timeout, handle, after: world.settings.client.timeout.nanoseconds)
    advance(handle, at: index, &world)
  }

  /// Whether a client is within its rate limit. The limit allows a burst of up to one second's
  /// worth of requests.
  private mutating func isWithinRateLimit(_ request: Message, at index: Int, _ world: World) -> Bool
  {
    let limit = world.settings.tiers.proxy.limit
    guard limit > 0 else { return true }
    let now = world.now.nanoseconds
    let allowedAt = max(now, proxies[index].nextAllowedAt[request.user] ?? now)
    guard allowedAt - now < SimDuration.seconds(1).nanoseconds else { return false }
    proxies[index].nextAllowedAt[request.user] = allowedAt + Int64(1e9 / limit)
    return true
  }

  private mutating func handshakeRoundTrips(
    for request: Message, at index: Int, _ world: World
  ) -> Int {
    let now = world.now.nanoseconds
    // Each client has its own connection, but a CDN edge shares one connection among all its
    // clients.
    let isClient = world.hosts[Int(request.from)].kind == .clients
    let peer = UInt32(request.from) << 16 | UInt32(isClient ? request.user : 0)
    let used = proxies[index].connections.updateValue(now, forKey: peer)
    if let used, now - used < world.settings.tiers.proxy.keepAlive.nanoseconds { return 0 }
    connections += 1
    return world.settings.tiers.proxy.tls.roundTrips
  }

  private mutating func advance(_ handle: UInt64, at index: Int, _ world: inout World) {
    let host = proxies[index].host
    guard pending[handle].roundTrips == 0 else {
      world.send(TierMessage.hello, from: host, to: NodeID(pending[handle].request.from), handle)
      return
    }
    let options = world.settings.tiers.proxy
    let now = world.now.nanoseconds
    let work = world.work(options.service, at: host) * (options.compress ? 2 : 1)
    world.hosts[host.index].workers.begin(work)
    proxies[index].busyUntil = max(now, proxies[index].busyUntil) + work
    world.setTimer(host, Timer.worked, handle, after: proxies[index].busyUntil - now)
  }

  private mutating func serve(_ handle: UInt64, at index: Int, _ world: inout World) {
    var request = pending[handle].request
    if request.kind == .pathRead, let cached = proxies[index].cached[request.key],
      world.now.nanoseconds < cached.expires
    {
      finish(handle, .served, with: cached.reply, &world)
      return
    }
    proxies[index].open[request.tag] = handle
    request.from = request.to
    world.forward(request, from: proxies[index].host)
  }

  mutating func reply(_ reply: Message, at host: NodeID, _ world: inout World) {
    let index = index(of: host)
    guard let handle = proxies[index].open.removeValue(forKey: reply.tag) else { return }
    let isRead = pending[handle].request.kind == .pathRead
    finish(handle, .passed, with: reply, &world)
    let time = world.settings.tiers.proxy.cache.nanoseconds
    guard reply.failure == 0, time > 0 else { return }
    // A write invalidates the cached response.
    proxies[index].cached[reply.key] = isRead ? (reply, world.now.nanoseconds + time) : nil
  }

  private mutating func finish(
    _ handle: UInt64, _ end: Flow.End, with reply: Message, _ world: inout World
  ) {
    flow.leave(end)
    if reply.failure == 0 {
      bytes += world.settings.workload.valueSize / (world.settings.tiers.proxy.compress ? 4 : 1)
    }
    world.respond(pending.remove(handle).request, with: reply, isCached: end == .served)
  }

  // MARK: Handshakes, timers and failover

  private static let heartbeatInterval = SimDuration.seconds(1).nanoseconds

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    switch kind {
    case .hello:
      world.send(TierMessage.helloAck, from: host, to: NodeID(message.from), message.tag)
    case .helloAck:
      guard pending.contains(message.tag) else { return }
      pending[message.tag].roundTrips -= 1
      advance(message.tag, at: index(of: host), &world)
    case .heartbeat:
      let index = index(of: host)
      proxies[index].heardAt = world.now.nanoseconds
      guard proxies[index].hasAddress else { return }
      // After a partition heals, both proxies may claim the shared virtual address. The first proxy
      // of the pair keeps the address.
      if index.isMultiple(of: 2) {
        takeOverAddress(index, &world)
      } else {
        proxies[index].hasAddress = false
      }
    }
  }

  func visitHeld(_ body: (Message) -> Void) {
    pending.visit { body($1.request) }
    for proxy in proxies {
      for cached in proxy.cached.values { body(cached.reply) }
    }
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    let index = index(of: host)
    switch timer {
    case .worked: if pending.contains(value) { serve(value, at: index, &world) }
    case .timeout:
      guard pending.contains(value) else { return }
      proxies[index].open[pending.remove(value).request.tag] = nil
      flow.leave(.lost)
    case .heartbeat:
      if proxies[index].hasAddress {
        world.send(TierMessage.heartbeat, from: host, to: proxies[index ^ 1].host)
      } else if world.now.nanoseconds - proxies[index].heardAt > 3 * Self.heartbeatInterval {
        takeovers += 1
        takeOverAddress(index, &world)
      }
      world.setTimer(host, Timer.heartbeat, after: Self.heartbeatInterval)
    }
  }

  /// Takes over the virtual address, so that requests sent to it now arrive at this proxy.
  private mutating func takeOverAddress(_ index: Int, _ world: inout World) {
    let host = proxies[index].host
    let location = Int(world.hosts[host.index].location)
    let entryPoint = world.entryPoints[location].firstIndex { $0.hosts.contains(host) }!
    world.entryPoints[location][entryPoint].holder = host
    proxies[index].hasAddress = true
  }

  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    let index = index(of: host)
    switch change {
    case .killed:
      let gone = pending.handles { $0.request.to == host.rawValue }
      for handle in gone { pending.remove(handle) }
      flow.leave(.lost, count: gone.count)
      proxies[index] = Proxy(host: host, hasAddress: !isPair)
    case .started:
      proxies[index].heardAt = world.now.nanoseconds
      if isPair { world.setTimer(host, Timer.heartbeat, after: Self.heartbeatInterval) }
    }
  }
}
