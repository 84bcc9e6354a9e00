/// A DNS service that resolves one domain name to any of the load balancers. Each location's
/// resolver caches the address for `ttl`, so clients see a changed record only after their cached
/// entry expires.
struct DNS: Tier {
  static let name = "dns"
  static let settings = [
    SettingCatalog.span(
      "path.dns.ttl", \.tiers.dns.ttl,
      "how long a resolver caches a load balancer's address (TTL); 0s disables DNS",
      .zero...(.seconds(86_400)), live: false),
    SettingCatalog.choice(
      "path.dns.policy", \.tiers.dns.policy,
      "how DNS chooses a load balancer: by weighted round robin, lowest latency or geolocation"),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .count(
      "lookups", key: "asked", metric: "asked", "queries that reached the name server", \.queries),
    .count(
      "stale_answers", key: "old_answers", metric: "old_answers",
      "requests routed with a stale cached DNS record", \.staleRoutes),
  ]
  static let actions = [
    TierAction<Self>(
      verb: .moveName, name: "change the DNS record",
      summary: "make DNS send each location's clients to the next data center in order"
    ) { dns, _ in dns.move() }
  ]

  static let isExternal = true

  struct Options: TierOptionSet {
    typealias Owner = DNS
    var ttl = SimDuration.zero
    var policy = Policy.geo
  }
  enum Policy: String, CaseIterable, Sendable { case weighted, latency, geo }
  enum TierMessage: UInt8 { case query, answer }
  enum Timer: UInt8 { case check }

  private struct Resolver {
    /// The cached DNS answer. `address` is valid until `expires`, and `revision` is the version of
    /// the DNS record that it came from.
    var address: NodeID?
    var revision = 0
    var expires: Int64 = 0
    /// The requests that are waiting for the name server to answer a query.
    var waiting = Fifo<Message>()
    var queriedAt: Int64?
  }

  private let server: NodeID
  /// The DNS resolvers, indexed by location.
  private var resolvers: [Resolver] = []
  /// The number of consecutive health checks that each load balancer has failed.
  private var failures: [Int] = []
  /// A counter that increases whenever the DNS record changes.
  private var revision = 1
  private var moves = 0
  private var turn = 0
  var flow = Flow()
  private(set) var queries = 0
  private(set) var staleRoutes = 0

  static func hostNames(_ configuration: ClusterConfiguration) -> [String] {
    ["dns"] + configuration.locations.indices.map { "resolver\($0 + 1)" }
  }

  init(_ world: inout World) {
    server = world.addHost("dns", .tier, location: 0)
    for _ in world.clients { locationAdded(&world) }
    world.setTimer(server, Timer.check, after: Self.interval)
  }

  mutating func locationAdded(_ world: inout World) {
    let location = resolvers.count
    let host = world.addHost("resolver\(location + 1)", .tier, location: location)
    resolvers.append(Resolver())
    failures.append(0)
    world.addEntryPoint([host], in: location)
  }

  private static let interval = SimDuration.seconds(1).nanoseconds
  /// A load balancer is removed from the DNS record after this many consecutive failed health
  /// checks.
  private static let failureThreshold = 3

  // MARK: Resolvers

  mutating func request(_ request: Message, at host: NodeID, _ world: inout World) {
    let index = Int(world.hosts[host.index].location)
    flow.enter()
    if let address = resolvers[index].address, world.now.nanoseconds < resolvers[index].expires {
      flow.leave(.served)
      send(request, from: host, to: address, resolvers[index].revision, &world)
      return
    }
    resolvers[index].waiting.append(request)
    // Send another DNS query only if the previous one has gone unanswered for so long that it is
    // probably lost.
    if let queriedAt = resolvers[index].queriedAt,
      world.now.nanoseconds - queriedAt < Self.interval
    {
      return
    }
    resolvers[index].queriedAt = world.now.nanoseconds
    world.send(TierMessage.query, from: host, to: server)
  }

  private mutating func send(
    _ request: Message, from resolver: NodeID, to address: NodeID, _ from: Int,
    _ world: inout World
  ) {
    if from < revision { staleRoutes += 1 }
    var request = request
    request.origin = Int(world.hosts[address.index].location)
    world.forward(request, from: resolver)
  }

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    switch kind {
    case .query:
      queries += 1
      let address = choose(for: Int(world.hosts[Int(message.from)].location), world)
      world.send(
        TierMessage.answer, from: host, to: NodeID(message.from),
        UInt64(revision) << 16 | UInt64(address.rawValue))
    case .answer:
      let index = Int(world.hosts[host.index].location)
      let address = NodeID(UInt16(truncatingIfNeeded: message.tag))
      resolvers[index].address = address
      resolvers[index].revision = Int(message.tag >> 16)
      resolvers[index].expires = world.now.nanoseconds + world.settings.tiers.dns.ttl.nanoseconds
      resolvers[index].queriedAt = nil
      while let request = resolvers[index].waiting.popFirst() {
        flow.leave(.passed)
        send(request, from: host, to: address, resolvers[index].revision, &world)
      }
    }
  }

  // MARK: The name server

  func visitHeld(_ body: (Message) -> Void) {
    for resolver in resolvers { resolver.waiting.visit(body) }
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    for (index, balancer) in world.balancerHosts.enumerated() {
      // Health checks take the same route as requests. If a data center has reverse proxies, at
      // least one of them must respond, as well as the load balancer.
      let proxies = world.entryPoints[index].first { $0.holder != nil }?.hosts
      let isHealthy =
        responds(balancer, world) && proxies?.contains { responds($0, world) } != false
      let wasUsed = failures[index] < Self.failureThreshold
      failures[index] = isHealthy ? 0 : failures[index] + 1
      if wasUsed != (failures[index] < Self.failureThreshold) { revision += 1 }
    }
    world.setTimer(server, Timer.check, after: Self.interval)
  }

  private func responds(_ host: NodeID, _ world: World) -> Bool {
    world.hosts[host.index].isRunning && world.reachable(server, host)
  }

  /// Returns the load balancer that the DNS name resolves to for a location's clients.
  private mutating func choose(for location: Int, _ world: World) -> NodeID {
    let all = Array(world.balancerHosts.indices)
    let used = all.filter { world.isOpen($0) && failures[$0] < Self.failureThreshold }
    // If no load balancer is healthy, choose among all of them, because an address that might work
    // is better than none.
    let candidates = used.isEmpty ? all : used
    switch world.settings.tiers.dns.policy {
    case .latency:
      let client = world.clientHosts[location]
      let delays = candidates.map { world.delay(client, to: world.balancerHosts[$0]) }
      return world.balancerHosts[candidates[delays.firstIndex(of: delays.min()!)!]]
    case .geo:
      let own = world.servingLocations[(location + moves) % all.count]
      return world.balancerHosts[candidates.contains(own) ? own : candidates[0]]
    case .weighted:
      // Rotate through the load balancers in proportion to their locations' client weights.
      let weights = candidates.map { world.clients[$0].weight }
      turn += 1
      // Generate a number from 0 to 1 by repeatedly adding the golden ratio, modulo 1. These
      // numbers are spread evenly, so each location is chosen in close proportion to its weight.
      var point = (Double(turn) * 0.618_033_988_749_895).truncatingRemainder(dividingBy: 1)
      point *= weights.reduce(0, +)
      for (index, weight) in zip(candidates, weights) {
        point -= weight
        if point < 0 { return world.balancerHosts[index] }
      }
      return world.balancerHosts[candidates[candidates.count - 1]]
    }
  }

  private mutating func move() {
    moves += 1
    revision += 1
  }

  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    switch (host == server, change) {
    case (true, .killed): break
    case (true, .started): world.setTimer(server, Timer.check, after: Self.interval)
    case (false, .killed):
      let index = Int(world.hosts[host.index].location)
      flow.leave(.lost, count: resolvers[index].waiting.count)
      resolvers[index] = Resolver()
    case (false, .started): break
    }
  }
}
