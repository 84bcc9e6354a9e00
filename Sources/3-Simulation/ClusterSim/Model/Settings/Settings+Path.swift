extension Settings {
  /// The tiers in front of the cache and database: a load balancer and web servers in each
  /// location.
  public struct Path: Equatable, Sendable {
    /// Web servers per location. With 0 there is no web tier, and clients use the cache and
    /// database directly.
    public var servers = 0
    /// How many locations start with web servers. For example, 2 means the first two locations, and
    /// 0 means all of them.
    public var dataCenters = 0
    /// The number of requests that a web server can handle at once. Each request occupies a worker
    /// until its response is sent.
    public var workers = 32
    /// The maximum number of requests that may wait for a worker. Further requests are rejected
    /// because the server is overloaded.
    public var queue = 128
    /// The time a worker spends on a request before it calls the cache or database.
    public var service = Distribution.exponential(.milliseconds(2))
    /// How long a web server waits for the cache or database.
    public var timeout = SimDuration.milliseconds(800)
    public var policy = BalancerPolicy.roundRobin
    /// Whether the load balancer runs health checks. The defaults of `unhealthy` (3) and `healthy`
    /// (2) match HAProxy's `fall` and `rise`. The default `checkInterval` is shorter than HAProxy's
    /// 2s.
    public var checks = true
    public var probe = HealthProbe.process
    public var checkInterval = SimDuration.milliseconds(1000)
    public var checkTimeout = SimDuration.milliseconds(500)
    /// The number of consecutive failed health checks that mark a server unhealthy.
    public var unhealthy = 3
    /// The number of consecutive passed health checks that mark a server healthy again.
    public var healthy = 2

    /// Whether there is a web tier.
    public var isEnabled: Bool { servers > 0 }

    /// Whether this location has servers when the run starts. If not, it has only users.
    func hasServers(in location: Int) -> Bool {
      !isEnabled || dataCenters == 0 || location < dataCenters
    }
  }

  /// What a web server needs in order to pass a health check: only a running process, or a free
  /// worker as well.
  public enum HealthProbe: String, CaseIterable, Sendable { case process, worker }
}

// The settings for the load balancer and the web servers.
extension SettingCatalog {
  static let path: [SettingDefinition] = [
    integer(
      "path.web.servers", \.path.servers, 0...256,
      "web servers per location, behind a load balancer (0 means no web tier)", live: false),
    integer(
      "path.data_centers", \.path.dataCenters, 0...64,
      "number of locations that have a data center at the start (0 means all); "
        + "the other locations have only clients",
      live: false),
    integer(
      "path.web.workers", \.path.workers, 1...10_000,
      "workers per web server; a request occupies one until the cache or database responds"),
    integer(
      "path.web.queue", \.path.queue, 0...1_000_000,
      "max requests queued at a web server; additional requests are rejected"),
    distribution(
      "path.web.service", \.path.service,
      "service time of a request on a web server, before it calls the cache or database"),
    span(
      "path.web.timeout", \.path.timeout,
      "timeout for a web server's calls to the cache or database"),
    choice(
      "path.balancer.policy", \.path.policy,
      "how the load balancer chooses a web server; hash: a client always gets the same server"),
    flag(
      "path.health.checks", \.path.checks,
      "the load balancer probes its web servers and stops using those that fail"),
    choice(
      "path.health.probe", \.path.probe,
      "what a web server needs to pass a health check: a running process (process), "
        + "or also a free worker (worker)"
    ),
    span("path.health.interval", \.path.checkInterval, "time between probes of a web server"),
    span(
      "path.health.timeout", \.path.checkTimeout,
      "timeout for each health check probe"),
    integer(
      "path.health.unhealthy", \.path.unhealthy, 1...100,
      "consecutive failed probes before a web server is marked unhealthy"),
    integer(
      "path.health.healthy", \.path.healthy, 1...100,
      "consecutive successful probes before a web server is marked healthy"),
  ]
}
