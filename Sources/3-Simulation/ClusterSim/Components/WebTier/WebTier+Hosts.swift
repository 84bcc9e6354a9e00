// These methods create the web tier's hosts, and handle a host being started or killed.
extension WebTier {
  /// The host names: one load balancer per location (`lb1`, `lb2`…), and web servers numbered
  /// across all locations (`web1`, `web2`…).
  static func hostNames(
    locations: Int, servers: Int
  ) -> (balancers: [String], servers: [String]) {
    guard servers > 0 else { return ([], []) }
    return (
      (1...locations).map { "lb\($0)" }, (1...locations * servers).map { "web\($0)" }
    )
  }

  /// Adds the web tier's hosts after all other hosts, so that enabling the web tier doesn't change
  /// the other hosts' IDs.
  mutating func addWebTier(_ world: inout World) {
    let count = world.settings.path.servers
    guard count > 0 else { return }
    for location in world.clients.indices {
      addBalancer(&world)
      guard world.settings.path.hasServers(in: location) else { continue }
      for _ in 0..<count {
        _ = addServer("web\(servers.count + 1)", location: location, &world)
        balancers[location].setRegistered(true, servers[servers.count - 1].poolIndex)
      }
    }
    updateServingLocations(&world)
  }

  /// Adds a load balancer to the first location that has none.
  @discardableResult
  private mutating func addBalancer(_ world: inout World) -> NodeID {
    let host = world.addHost("lb\(balancers.count + 1)", .balancer, location: balancers.count)
    world.balancerHosts.append(host)
    balancers.append(Balancer(host: host))
    return host
  }

  /// Adds a load balancer to each location that has none. A new load balancer stays stopped until
  /// its location gets a web server.
  mutating func addMissingBalancers(_ world: inout World) -> [NodeID] {
    (balancers.count..<world.clients.count).map { _ in
      let host = addBalancer(&world)
      world.transition(host, .leave)
      return host
    }
  }

  /// Adds a web server. The server gets no requests until it is registered with its load balancer.
  mutating func addServer(_ name: String, location: Int, _ world: inout World) -> NodeID {
    let host = world.addHost(name, .web, location: location)
    world.hosts[host.index].webIndex = servers.count
    world.webServers.append(host)
    servers.append(
      WebServer(host: host, location: location, poolIndex: balancers[location].add(host)))
    return host
  }

  /// Keeps a web server registered with its load balancer while the server is serving. Registering
  /// the first server enables the web tier, and deregistering the last one disables it.
  mutating func updateRotation(of host: NodeID, _ world: inout World) {
    let index = world.hosts[host.index].webIndex
    balancers[Int(servers[index].location)].setRegistered(
      world.hosts[host.index].phase == .serving, servers[index].poolIndex)
    world.settings.path.servers = world.installedPerLocation(.web)
    updateServingLocations(&world)
  }

  func updateServingLocations(_ world: inout World) {
    let hasServers = world.clients.indices.map { !world.installed(.web, in: $0).isEmpty }
    world.servingLocations = world.clients.indices.map { location in
      world.nearest(to: location) { hasServers[$0] } ?? location
    }
  }

  /// Whether a web server has no requests in progress and its load balancer is not waiting for a
  /// response from it.
  func isIdle(_ index: Int) -> Bool {
    servers[index].present == 0
      && balancers[Int(servers[index].location)].pool.inFlight[servers[index].poolIndex] == 0
  }

  mutating func startWebTier(_ world: inout World) {
    for balancer in world.balancerHosts {
      checkHealth(balancer, epoch: world.hosts[balancer.index].epoch, &world)
    }
  }

  /// Drops all requests of a killed web server without responding.
  mutating func stopWebServer(_ id: NodeID, _ world: inout World) {
    for handle in calls.handles(where: { $0.web == id.rawValue }) {
      let open = calls.remove(handle).openAt
      if open != .max {
        world.endCacheLoad(at: NodeID(open), location: Int(world.hosts[id.index].location))
      }
    }
    servers[world.hosts[id.index].webIndex].crash(at: world.now.nanoseconds)
  }

  mutating func stopBalancer(_ id: NodeID, _ world: inout World) {
    let location = world.hosts[id.index].location
    for handle in forwards.handles(where: { $0.location == location }) { forwards.remove(handle) }
    balancers[Int(location)].crash()
  }

  /// Whether every running load balancer considers all of its running, registered web servers
  /// healthy.
  func isPathRecovered(_ world: inout World) -> Bool {
    balancers.allSatisfy { balancer in
      world.hosts[balancer.host.index].state != .up
        || balancer.servers.allSatisfy {
          $0.isHealthy || !$0.isRegistered || world.hosts[$0.host.index].state != .up
        }
    }
  }

  /// Whether every load balancer has ejected all servers that the fault makes unreachable from that
  /// load balancer.
  func pathAvoids(_ fault: ActiveFault) -> Bool {
    balancers.allSatisfy { balancer in
      balancer.servers.allSatisfy {
        !$0.isHealthy || !fault.hides($0.host, from: balancer.host)
      }
    }
  }
}
