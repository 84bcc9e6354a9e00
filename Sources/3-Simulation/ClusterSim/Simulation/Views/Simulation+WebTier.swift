// Provides the state of the web tier to the dashboard and to reports.

/// A web server's actual state, and its load balancer's view of it.
public struct WebServerView: Sendable {
  public let host: NodeID
  public let workers: Int
  /// The number of requests that occupy a worker. Of these, `working` counts those that are being
  /// processed rather than waiting for the cache or the database. `queued` counts the requests that
  /// have no worker yet.
  public let inService: Int
  public let working: Int
  public let queued: Int
  /// The mean share of workers that held a request, over the whole run. This includes workers that
  /// were only waiting for a response. `workingShare` excludes them.
  public let utilization: Double
  public let workingShare: Double
  /// Like `utilization`, but over the last few seconds.
  public let occupancy: Double
  // The number of requests that reached this web server. This counter and those below are totals
  // since the start of the run.
  public let requests: Int
  public let refused: Int
  public let succeeded: Int
  public let failed: Int
  public let lost: Int
  /// `waits` is a histogram of the time that requests spent in the queue. `responses` is a
  /// histogram of the time from a request's arrival to its response.
  public let waits: LatencyHistogram
  public let responses: LatencyHistogram
  /// `rate` is the number of responses per second in the last sampling interval, and `p99` is their
  /// 99th percentile latency in milliseconds.
  public let rate: Double
  public let p99: Double?
  /// The mean number of requests in progress or queued at the server, over the whole run.
  public let present: Double
  // Whether the load balancer sends requests to this server. This field and the following ones are
  // the load balancer's view of the server.
  public let isUsed: Bool
  /// Whether the server is out of rotation because it failed health checks. This is false if a
  /// planned change took it out.
  public let isEjected: Bool
  /// How many health checks in a row contradict the server's current status: failures while it is
  /// in rotation, or passes while it is ejected. When the count reaches `threshold`, the status
  /// flips.
  public let probes: Int
  public let threshold: Int
  public let open: Int
  public let forwarded: Int
  /// Requests forwarded to this server that never got a response.
  public let noResponse: Int
  public let checksFailed: Int
  public let ejections: Int
}

/// A location's load balancer.
public struct BalancerView: Sendable {
  public let host: NodeID
  public let forwarded: Int
  public let responded: Int
  public let noResponse: Int
  /// The number of requests that were rejected because the load balancer was saturated or had no
  /// healthy web server.
  public let rejected: Int
  /// The number of requests in flight to web servers.
  public let open: Int
  public let used: Int
  public let servers: Int
}

/// The quantities in Little's law (L = lambda W), measured over the requests that a tier admitted.
public struct TierView: Sendable, Equatable {
  /// `present` is the mean number of requests in the tier. `rate` is in completions per second, and
  /// `residenceTime` is in seconds.
  public let present: Double
  public let rate: Double
  public let residenceTime: Double
  public var product: Double { rate * residenceTime }
}

extension Simulation {
  public var hasWebTier: Bool { world.webServers.contains { world.hosts[$0.index].state != .left } }

  /// All servers other than storage nodes, excluding those that have been removed.
  public var otherServers: [NodeID] { state.otherServers }

  /// Every server that can fail, storage nodes first. Cache servers are included only if caching is
  /// enabled.
  public var everyServer: [NodeID] {
    storageNodes
      + otherServers.filter {
        world.settings.cache.enabled || !world.cacheServers.contains($0)
      }
  }

  /// The web server at this index in `webServers`.
  public func webServer(_ index: Int) -> WebServerView {
    let server = webTier.servers[index]
    let balancer = webTier.balancers[Int(server.location)]
    let health = balancer.servers[server.poolIndex]
    let means = server.means(until: world.now.nanoseconds)
    let workers = world.hosts[server.host.index].workerCount
    return WebServerView(
      host: server.host, workers: workers,
      inService: server.held, working: server.working, queued: server.present - server.held,
      utilization: means.held / Double(workers), workingShare: means.working / Double(workers),
      occupancy: min(1, server.sustainedHeld / Double(workers)),
      requests: server.requests, refused: server.refused, succeeded: server.succeeded,
      failed: server.failed, lost: server.lost, waits: server.waits, responses: server.responses,
      rate: server.lastRate, p99: server.lastP99.map { Double($0) / 1e6 }, present: means.present,
      isUsed: health.isHealthy, isEjected: health.isRegistered && !health.isHealthy,
      probes: health.isHealthy ? health.failures : health.passes,
      threshold: health.isHealthy ? world.settings.path.unhealthy : world.settings.path.healthy,
      open: balancer.pool.inFlight[server.poolIndex], forwarded: health.forwarded,
      noResponse: health.noResponse, checksFailed: health.checksFailed,
      ejections: health.ejections)
  }

  public func balancer(_ location: Int) -> BalancerView {
    let balancer = webTier.balancers[location]
    return BalancerView(
      host: balancer.host, forwarded: balancer.forwarded,
      responded: balancer.responded, noResponse: balancer.noResponse,
      rejected: balancer.rejected, open: balancer.pool.inFlight.reduce(0, +),
      used: balancer.pool.healthy.count, servers: balancer.servers.count(where: \.isRegistered))
  }

  /// Returns the indexes in `webServers` of a location's servers, excluding those that have left
  /// the system.
  public func webServers(ofLocation location: Int) -> [Int] {
    world.machines(.web, in: location).map { world.hosts[$0.index].webIndex }
  }

  /// The combined metrics of all web servers over the whole run. Nil if there is no web tier or no
  /// response yet.
  public var webTierView: TierView? {
    let seconds = world.now.seconds
    var (present, ended, residenceTime) = (0.0, 0, 0.0)
    for server in webTier.servers {
      present += server.means(until: world.now.nanoseconds).present
      ended += server.responses.count
      residenceTime += (server.responses.mean ?? 0) * Double(server.responses.count)
    }
    guard ended > 0, seconds > 0 else { return nil }
    return TierView(
      present: present, rate: Double(ended) / seconds,
      residenceTime: residenceTime / Double(ended) / 1e9)
  }

  /// Returns statistics for a web server's worker queue since the settings, the ring or the faults
  /// last changed. Returns nil if no request has started.
  public func queueStats(ofWeb index: Int) -> QueueView? {
    webTier.servers[index].queueStats(
      until: world.now.nanoseconds, servers: world.hosts[webServers[index].index].workerCount,
      longest: world.hosts[webServers[index].index].workers.maxQueueLength)
  }

  /// Returns the host names of the load balancers and web servers for a cluster of the given size.
  public static func pathNames(
    locations: Int, servers: Int
  ) -> (balancers: [String], servers: [String]) {
    WebTier.hostNames(locations: locations, servers: servers)
  }
}

extension Simulation.State {
  var otherServers: [NodeID] {
    let all = [
      world.cacheServers, world.balancerHosts, world.webServers, world.tierHosts, world.voterHosts,
    ]
    return all.joined().filter { world.hosts[$0.index].state != .left }
  }
}
