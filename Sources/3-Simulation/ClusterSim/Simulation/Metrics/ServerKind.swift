/// A kind of server and its metrics. The metrics can be read for a single server or for all servers
/// of that kind.
public struct ServerKind: Sendable {
  /// The prefix of this server kind's metrics when they are written in a condition, such as `cache`
  /// in `cache.hits`.
  public let name: String
  /// The prefix of this kind of server's metric names in the metrics file, such as `cache` in
  /// `cache_hits{server="c-east"}`.
  public let metric: String
  public let label: String
  public let hosts: @Sendable (Simulation) -> [NodeID]
  public let definitions: [MetricDefinition<Servers>]

  public static let all = [nodes, caches, webServers, balancers]

  public static let nodes = ServerKind(
    name: "nodes", metric: "node", label: "node", hosts: \.storageNodes,
    definitions: [
      .gauge("up", key: "", "running storage nodes") { $0.nodes.count { $0.state == .up } },
      .gauge("keys", "keys on disk") { $0.nodes.sum(\.store.count) },
      .gauge("hints", "hints (missed writes) stored for other nodes") {
        $0.nodes.sum(\.hints.count)
      },
      .init(
        "ring_share", .share, metric: "ring_share_ratio",
        "share of the hash ring that the node owns; for a set of nodes, the largest share"
      ) { $0.hosts.map($0.simulation.world.ringShare).max() },
      .count("messages_in", metric: "messages{direction=in}", "messages received") {
        $0.nodes.sum(\.messagesIn)
      },
      .count("messages_out", metric: "messages{direction=out}", "messages sent") {
        $0.nodes.sum(\.messagesOut)
      },
      .gauge("hints_awaited", "undelivered hints that other nodes hold for this node") {
        $0.hosts.map($0.simulation.host).sum(\.hintsAwaited)
      },
      .gauge("weight", "the node's weight on the ring, relative to other nodes") {
        $0.nodes.sum(\.weight)
      },
      .gauge("slow_factor", "multiplier on the node's service time") {
        $0.nodes.map(\.slowFactor).max() ?? 1
      },
      .init(
        "gray", .yesOrNo, "the node has a gray failure: it responds to pings but not to requests"
      ) {
        $0.nodes.contains(where: \.gray) ? 1 : 0
      },
      .count("reads", "reads served as a replica") { $0.nodes.sum(\.readsServed) },
      .count("writes", "writes served as a replica") { $0.nodes.sum(\.writesServed) },
      .gauge("queue", "requests waiting in the node's queues") {
        $0.nodes.sum { $0.workers.waiting.count + $0.coordinators.waiting.count }
      },
    ])

  public static let caches = ServerKind(
    name: "cache", metric: "cache", label: "server", hosts: \.cacheServers,
    definitions: [
      .count("hits", "requests served from the cache") {
        $0.caches.sum(\.store.hits)
      },
      .count("misses", "lookups that missed the cache") {
        $0.caches.sum(\.store.misses)
      },
      .init("hit_ratio", .share, "share of requests served from the cache") {
        let (hits, misses) = ($0.caches.sum(\.store.hits), $0.caches.sum(\.store.misses))
        return hits + misses == 0 ? nil : Double(hits) / Double(hits + misses)
      },
      .count("evictions", "objects evicted from a full cache") { $0.caches.sum(\.store.evictions) },
      .count("expired", metric: "expirations", "lookups that found an expired object") {
        $0.caches.sum(\.store.expired)
      },
      .count("coalesced", "cache misses that joined a fetch already in flight for the same key") {
        $0.caches.sum(\.coalesced)
      },
      .count(
        "invalidated", metric: "invalidations", "objects invalidated by a write to their key"
      ) { $0.caches.sum(\.store.invalidated) },
      .gauge("objects", "objects in the cache") { $0.caches.sum(\.store.count) },
      .count("stale_fills", "values that were already stale when they were cached") {
        $0.caches.sum(\.staleFills)
      },
      .gauge("dirty", "dirty keys, whose acknowledged writes are not yet flushed to the database") {
        $0.caches.sum(\.dirty.count)
      },
      .count("flushes", "dirty keys flushed to the database") { $0.caches.sum(\.flushes) },
    ])

  public static let webServers = ServerKind(
    name: "web", metric: "web", label: "server", hosts: \.webServers,
    definitions: load + requests
      + MetricDefinition<Servers>.latencies(
        "wait.", ["mean", "p50", "p99"], key: "wait_ms", "queueing time at a web server"
      ) { $0.web.reduce(into: LatencyHistogram()) { $0.merge($1.waits) } }
      + MetricDefinition<Servers>.latencies(
        "response.", ["mean", "p50", "p99"], key: "response_ms", "response time of a web server"
      ) { $0.web.reduce(into: LatencyHistogram()) { $0.merge($1.responses) } } + seenByBalancer)

  private static let load: [MetricDefinition<Servers>] = [
    .gauge("used", key: "", "web servers in their load balancer's rotation") {
      $0.web.count(where: \.isUsed)
    },
    .gauge("in_service", "requests currently assigned to a worker") { $0.web.sum(\.inService) },
    .gauge(
      "at_work", key: "working", "workers that are processing a request, not waiting for a backend"
    ) {
      $0.web.sum(\.working)
    },
    .gauge("queued", metric: "queue", "requests waiting in the queues of web servers") {
      $0.web.sum(\.queued)
    },
    .init(
      "held", .share, key: "utilisation", metric: "utilisation_ratio",
      "average share of web workers that are occupied by a request"
    ) { $0.web.mean(\.utilization) },
    .init(
      "working", .share, key: "working_share", metric: "working_ratio",
      "average share of web workers that are processing a request, not waiting for a backend"
    ) { $0.web.mean(\.workingShare) },
  ]

  private static let requests: [MetricDefinition<Servers>] = [
    .count("requests", metric: "", "requests received by web servers") { $0.web.sum(\.requests) },
    .count(
      "refused", metric: "requests{outcome=refused}",
      "requests rejected because a web server's queue was full"
    ) { $0.web.sum(\.refused) },
    .count(
      "succeeded", key: "answered", metric: "requests{outcome=answered}", "requests that succeeded"
    ) {
      $0.web.sum(\.succeeded)
    },
    .count("failed", metric: "requests{outcome=failed}", "requests that failed") {
      $0.web.sum(\.failed)
    },
    .count("lost", metric: "requests{outcome=lost}", "requests lost in a web server crash") {
      $0.web.sum(\.lost)
    },
  ]

  private static let seenByBalancer: [MetricDefinition<Servers>] = [
    .count("forwarded", "requests that a load balancer sent to a web server") {
      $0.web.sum(\.forwarded)
    },
    .count(
      "no_response", key: "unanswered", metric: "unanswered",
      "requests that a web server never responded to"
    ) {
      $0.web.sum(\.noResponse)
    },
    .count("checks_failed", "failed health checks of web servers") { $0.web.sum(\.checksFailed) },
    .count(
      "ejected", key: "left_out", metric: "left_out",
      "times a load balancer took a web server out of rotation"
    ) {
      $0.web.sum(\.ejections)
    },
  ]

  public static let balancers = ServerKind(
    name: "balancer", metric: "balancer", label: "balancer", hosts: \.balancerHosts,
    definitions: [
      .gauge("servers_used", "web servers in rotation") { $0.balancers.sum(\.used) },
      .count("forwarded", "requests sent to web servers") { $0.balancers.sum(\.forwarded) },
      .count(
        "succeeded", key: "answered", metric: "answered", "requests that a web server responded to"
      ) {
        $0.balancers.sum(\.responded)
      },
      .count(
        "no_response", key: "unanswered", metric: "unanswered",
        "requests that no web server responded to"
      ) {
        $0.balancers.sum(\.noResponse)
      },
      .count(
        "rejected", key: "turned_away", metric: "turned_away",
        "requests rejected because of overload or a lack of healthy servers"
      ) {
        $0.balancers.sum(\.rejected)
      },
      .gauge("open", "requests in flight to web servers") { $0.balancers.sum(\.open) },
    ])
}

/// One or more servers of the same kind, whose metrics are computed together.
public struct Servers {
  let simulation: Simulation
  let hosts: [NodeID]

  public init(_ simulation: Simulation, _ hosts: [NodeID]) {
    self.simulation = simulation
    self.hosts = hosts
  }

  var nodes: [Host] { hosts.map { simulation.world.hosts[$0.index] } }
  var caches: [CacheServer] { nodes.map { simulation.caches.servers[$0.cacheIndex] } }
  var web: [WebServerView] { nodes.map { simulation.webServer($0.webIndex) } }
  var balancers: [BalancerView] { nodes.map { simulation.balancer(Int($0.location)) } }
}

extension Array {
  func sum(_ part: (Element) -> Int) -> Int { reduce(0) { $0 + part($1) } }

  func mean(_ part: (Element) -> Double) -> Double {
    reduce(0) { $0 + part($1) } / Double(count)
  }
}
