/// The state of a location's load balancer: its web servers, their health and its requests in
/// flight. A restart resets this state, so a restarted balancer considers every server healthy.
struct Balancer {
  let host: NodeID
  /// The load balancer's view of each web server, indexed by the server's position in the pool.
  private(set) var servers: ContiguousArray<BalancedServer>
  var pool: BalancerPool
  /// The number of the last round of probes, or 0 before the first.
  private(set) var round: UInt32 = 0

  // These counters cover the whole run.
  private(set) var forwarded = 0
  private(set) var responded = 0
  /// The number of forwarded requests that got no response from the web server.
  private(set) var noResponse = 0
  /// The number of requests that were rejected because the load balancer was saturated or had no
  /// healthy web server.
  private(set) var rejected = 0

  init(host: NodeID) {
    self.host = host
    servers = []
    pool = BalancerPool(servers: 0)
  }

  /// Adds a server to the pool and returns its index. The server starts out unregistered.
  mutating func add(_ server: NodeID) -> Int {
    servers.append(BalancedServer(host: server))
    pool.addServer()
    return servers.count - 1
  }

  /// Registers or deregisters a web server. A newly registered server counts as healthy. A
  /// deregistered server gets no requests or health checks.
  mutating func setRegistered(_ isRegistered: Bool, _ index: Int) {
    guard servers[index].isRegistered != isRegistered else { return }
    servers[index].isRegistered = isRegistered
    resetHealth(of: index)
  }

  // MARK: Requests

  mutating func forward(to index: Int) {
    forwarded += 1
    pool.begin(index)
    servers[index].forwarded += 1
    servers[index].requestsSinceResponse += 1
  }

  mutating func recordResponse(from index: Int) {
    responded += 1
    pool.end(index)
    servers[index].requestsSinceResponse = 0
  }

  /// Records a request that timed out at the client.
  mutating func recordTimeout(on index: Int) {
    noResponse += 1
    servers[index].noResponse += 1
    pool.end(index)
  }

  mutating func reject() { rejected += 1 }

  // MARK: Health checks

  mutating func beginRound() -> UInt32 {
    round += 1
    return round
  }

  /// Records a passed health check. Returns true if it puts the server back in rotation.
  mutating func pass(_ index: Int, round: UInt32, needed: Int) -> Bool {
    servers[index].requestsSinceResponse = 0
    guard servers[index].isRegistered, round > servers[index].lastCheckedRound else { return false }
    servers[index].lastCheckedRound = round
    servers[index].failures = 0
    servers[index].passes += 1
    guard !servers[index].isHealthy, servers[index].passes >= needed else { return false }
    servers[index].isHealthy = true
    pool.markHealthy(index)
    return true
  }

  /// Records a failed health check, unless the server has already passed a check in this round.
  /// Returns true if the failure takes the server out of rotation.
  mutating func fail(_ index: Int, round: UInt32, needed: Int) -> Bool {
    guard servers[index].isRegistered, round > servers[index].lastCheckedRound else { return false }
    servers[index].lastCheckedRound = round
    servers[index].passes = 0
    servers[index].failures += 1
    servers[index].checksFailed += 1
    guard servers[index].isHealthy, servers[index].failures >= needed else { return false }
    servers[index].isHealthy = false
    servers[index].ejections += 1
    pool.markUnhealthy(index)
    return true
  }

  /// Marks every registered server as healthy. Called when checks are turned off or the load
  /// balancer restarts.
  mutating func resetHealth() {
    for index in servers.indices { resetHealth(of: index) }
  }

  private mutating func resetHealth(of index: Int) {
    servers[index].passes = 0
    servers[index].failures = 0
    servers[index].lastCheckedRound = round
    servers[index].isHealthy = servers[index].isRegistered
    pool.markUnhealthy(index)
    if servers[index].isHealthy { pool.markHealthy(index) }
  }

  /// Called when the load balancer's process is killed. The requests that it has forwarded never
  /// get a response.
  mutating func crash() {
    noResponse += pool.inFlight.reduce(0, +)
    for index in servers.indices {
      servers[index].noResponse += pool.inFlight[index]
      servers[index].requestsSinceResponse = 0
    }
    pool = BalancerPool(servers: servers.count)
    resetHealth()
  }
}

/// A load balancer's view of a web server.
struct BalancedServer {
  let host: NodeID
  /// Whether the server gets health probes and requests. It is false while the server is starting,
  /// restarting or draining.
  var isRegistered = false
  var isHealthy = false
  /// The numbers of consecutive passed and failed probes.
  var passes = 0
  var failures = 0
  /// The number of the latest health check round that produced a result for this server, whether a
  /// pass or a failure.
  var lastCheckedRound: UInt32 = 0
  /// The number of requests forwarded to the server since it last responded to a probe or a
  /// request.
  var requestsSinceResponse = 0

  // These counters cover the whole run.
  var forwarded = 0
  var noResponse = 0
  var checksFailed = 0
  var ejections = 0
}

/// A request that a load balancer has forwarded and that still awaits a response.
struct Forward {
  let operation: UInt64
  let client: UInt16
  let location: UInt16
  let serverIndex: UInt16
}

/// All load balancers and web servers, and the requests in flight between them.
struct WebTier {
  /// One load balancer per location. Empty if there is no web tier.
  var balancers: ContiguousArray<Balancer> = []
  /// The web servers, in the order of `Simulation.webServers`.
  var servers: ContiguousArray<WebServer> = []
  var forwards = ExclusiveSlab<Forward>()
  var forwardDeadlines = DeadlineQueue()
  var calls = ExclusiveSlab<WebCall>()
  var callDeadlines = DeadlineQueue()
  var stream: RandomStream

  init(seed: UInt64) {
    stream = RandomStream(seed: seed, for: .balancing)
  }

  mutating func makeUnique() {
    forwards.makeUnique()
    calls.makeUnique()
  }
}
