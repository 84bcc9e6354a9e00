extension Simulation.State {
  init(_ configuration: ClusterConfiguration) throws(ActionError) {
    try Self.check(configuration)
    world = World(configuration)
    clients = Clients(configuration)
    quorum = QuorumStore(seed: configuration.seed)
    caches = CacheTier(seed: configuration.seed)
    webTier = WebTier(seed: configuration.seed)
    clients.prepareQueries(&world)
    addHosts()
    world.startSharding()
    groups.start(&world)
    preloadKeys()
    startTimers()
    groups.engine?.armAll(&groups.servers, &world)
    world.topologyChanged()
    runDeferred()
    noteTerms()
  }

  /// Throws if the configuration is inconsistent.
  fileprivate static func check(_ configuration: ClusterConfiguration) throws(ActionError) {
    if let problem = configuration.settings.engineContradiction { throw ActionError(problem) }
    if let problem = configuration.locationProblem {
      throw ActionError("\(problem.path): \(problem.text)")
    }
    if let problem = configuration.shardProblem { throw ActionError("cluster.shards: \(problem)") }
    if let problem = configuration.tokenProblem { throw ActionError(problem.text) }
    if configuration.locations.isEmpty {
      throw ActionError("a cluster needs at least one location")
    }
    if configuration.nodes.isEmpty { throw ActionError("a cluster needs at least one node") }
    if let trace = configuration.trace, trace.names.count != configuration.settings.workload.keys {
      throw ActionError(
        "workload.keys: the key trace already sets the number of keys (\(trace.names.count)); "
          + "remove this setting")
    }
    let locations = configuration.locations.map(\.name)
    var names: [String] = locations.flatMap {
      ["clients-\($0)"]
        + Simulation.cacheNames(of: $0, servers: configuration.settings.cache.servers)
    }
    if Set(locations).count < locations.count {
      throw ActionError("two locations have the same name")
    }
    let path = Simulation.pathNames(
      locations: locations.count, servers: configuration.settings.path.servers)
    names += path.balancers + path.servers + TierCatalog.hostNames(configuration)
    names += configuration.voters.map(\.name)
    for node in configuration.nodes {
      guard locations.contains(node.location) else {
        throw ActionError(
          "node \(node.name): "
            + Nearest.message("location", node.location, among: locations))
      }
      if node.weight < 1 || node.weight > 64 {
        throw ActionError("node \(node.name): weight must be from 1 to 64, not \(node.weight)")
      }
      if let zone = node.zone, locations.contains(zone) {
        throw ActionError(
          "node \(node.name): zone '\(zone)' has the same name as a location; rename the zone")
      }
      let conflicting = configuration.nodes.first {
        $0.zone == node.zone && $0.location != node.location
      }
      if let zone = node.zone, let conflicting {
        throw ActionError(
          "zone \(zone) is in both \(conflicting.location) and \(node.location); "
            + "a zone must belong to only one location")
      }
      names.append(node.name)
    }
    if configuration.settings.ring.scheme == .maglev, configuration.nodes.count > 5000 {
      throw ActionError("Maglev hashing (ring.scheme) supports at most 5,000 nodes")
    }
    if Set(names).count < names.count { throw ActionError("two hosts have the same name") }
    if names.count > 20_000 {
      throw ActionError("a cluster can have at most 20,000 hosts")
    }
  }

  /// Adds the storage nodes first, then each location's cache servers and clients, then all other
  /// tiers.
  private mutating func addHosts() {
    let locations = world.configuration.locations
    for node in world.configuration.nodes {
      let location = locations.firstIndex { $0.name == node.location }!
      world.storageNodes.append(
        world.addHost(node.name, .storage, location: location, weight: node.weight, role: .member))
      world.hosts[world.hosts.count - 1].zone = UInt16(
        world.configuration.zones.firstIndex { $0.name == node.zone }.map { $0 + 1 } ?? 0)
    }
    for (index, location) in locations.enumerated() {
      addClients(
        in: index,
        cacheNames: Simulation.cacheNames(of: location.name, servers: world.settings.cache.servers))
    }
    webTier.addWebTier(&world)
    addTiers()
    for voter in world.configuration.voters {
      world.voterHosts.append(world.addHost(voter.name, .voter, location: voter.location))
    }
    members.memberList = MemberList(world.storageNodes, now: 0)
    let table = MembershipTable(
      me: world.storageNodes[0], memberList: members.memberList, incarnation: 1, now: 0)
    for (index, node) in world.storageNodes.enumerated() {
      members.addMember(node, table.owned(by: node, index: index), &world)
    }
    for location in world.clients.indices {
      for host in world.hosts.indices {
        world.learnServer(NodeID(UInt16(host)), location: location)
      }
      world.chooseCoordinators(location: location)
    }
    emptyUnusedLocations()
  }

  /// Adds a location's cache servers, and then its clients.
  mutating func addClients(in location: Int, cacheNames: [String]) {
    let servers = cacheNames.map { addCacheServer($0, location: location) }
    for (position, cache) in servers.enumerated() { world.hosts[cache.index].tierIndex = position }
    let host = world.addHost(
      "clients-\(world.locations[location].name)", .clients, location: location)
    world.clientHosts.append(host)
    world.clients.append(
      ClientGroup(
        host: host, caches: servers, ring: world.cacheRing(of: servers),
        weight: world.locations[location].weight,
        arrivals: RandomStream(
          seed: world.configuration.seed, for: .arrivals, index: UInt64(location))))
  }

  mutating func addCacheServer(_ name: String, location: Int) -> NodeID {
    let cache = world.addHost(name, .cache, location: location)
    world.hosts[cache.index].cacheIndex = caches.servers.count
    world.cacheServers.append(cache)
    caches.servers.append(CacheServer(host: cache))
    return cache
  }

  private mutating func preloadKeys() {
    for key in 0..<UInt32(world.keys.count) { clients.preload(key, &groups, &world) }
  }

  private mutating func startTimers() {
    for index in world.configuration.actions.indices {
      world.queue.push(
        time: world.configuration.actions[index].at.nanoseconds, kind: .actionDue, a: UInt32(index))
    }
    for node in world.storageNodes { members.startDetector(node, announce: false, &world) }
    for location in world.clients.indices {
      world.pingServers(location: location)
      clients.scheduleArrival(location: location, &world)
    }
    webTier.startWebTier(&world)
    world.queue.push(time: Metrics.samplePeriod.nanoseconds, kind: .sample)
  }
}

extension ClusterConfiguration {
  /// Whether a simulation can start from this configuration.
  package var isValid: Bool { (try? Simulation.State.check(self)) != nil }
}
