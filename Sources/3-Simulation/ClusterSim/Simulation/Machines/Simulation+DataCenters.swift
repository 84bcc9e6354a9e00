// Opens and closes data centers. A location without a data center has only users, who are served by
// the closest location that has one.
extension Simulation.State {
  /// The kinds of machines that a data center has besides the database. The list omits CDN edges,
  /// which run near the users, and the message queue, which runs only in the first location.
  private static let dataCenterKinds: [MachineKind] = [.sessionStore, .service, .cache, .web]

  /// Removes the servers from every location that is not listed in `path.data_centers`. Called
  /// before the run starts.
  mutating func emptyUnusedLocations() {
    for location in world.clients.indices where !world.settings.path.hasServers(in: location) {
      let machines = Self.dataCenterKinds.flatMap { world.machines($0, in: location) }
      for host in machines + [world.balancerHosts[location]] {
        world.transition(host, .leave)
        updateRouting(to: host)
      }
    }
  }

  private func hasDataCenter(_ location: Int) -> Bool {
    guard !world.staying(.web).isEmpty else {
      return world.stayingNodes.contains { Int(world.hosts[$0.index].location) == location }
    }
    guard !world.staying(.web, in: location).isEmpty else { return false }
    // A location whose load balancer was killed doesn't count as having a data center until the
    // load balancer is replaced. It does still count if the load balancer is down as part of an
    // outage of the whole location.
    let balancer = world.balancerHosts[location]
    let host = world.hosts[balancer.index]
    return host.state != .killed || host.phase != .serving || isInOutage(balancer)
  }

  /// Adds a data center with the same machines as the first one, and with replicas of the data.
  /// `name` is the new data center's location, which is created if it doesn't exist. If `name` is
  /// nil, uses the first location that has no data center, or creates a location if there is none.
  mutating func addDataCenter(_ name: String?) throws(ActionError) {
    let model = world.clients.indices.first(where: hasDataCenter) ?? 0
    let names = world.locationNames
    let existing =
      name == nil ? names.indices.first { !hasDataCenter($0) } : names.firstIndex(of: name!)
    let location: Int
    if let existing {
      if hasDataCenter(existing) {
        throw ActionError("\(names[existing]) already has a data center")
      }
      location = existing
    } else {
      location = try addLocation(name ?? Simulation.newLocationName(after: names))
      if world.settings.cache.enabled {
        begin(.awaitingData, at: world.clients[location].caches[0])
      }
    }
    try extendDatabase(to: location)
    for kind in Self.dataCenterKinds {
      let wanted = world.staying(kind, in: model).count { systemTier(of: $0) != nil }
      for _ in 0..<max(0, wanted - world.staying(kind, in: location).count) {
        begin(.awaitingData, at: try addMachine(kind, in: location))
      }
    }
    if existing == nil { begin(.awaitingData, at: world.clientHosts[location]) }
    guard world.settings.path.isEnabled else { return }
    let balancer = world.balancerHosts[location]
    if world.hosts[balancer.index].state == .killed { begin(.awaitingData, at: balancer) }
    // Enable DNS if it is off, because users need it to fail over to another data center.
    if world.settings.tiers.dns.ttl == .zero {
      world.settings.tiers.dns.ttl = .seconds(5)
      startTiers()
    }
  }

  /// Drains a data center's machines. If `named` is nil, drains the last location that has a data
  /// center.
  mutating func removeDataCenter(_ named: Int?) throws(ActionError) {
    let open = world.clients.indices.filter(hasDataCenter)
    if let named, !open.contains(named) {
      throw ActionError("\(world.locationNames[named]) has no data center")
    }
    guard open.count > 1 else {
      throw ActionError("the only remaining data center can't be removed")
    }
    let location = named ?? open[open.count - 1]
    try withdrawDatabase(from: location)
    for kind in Self.dataCenterKinds {
      for host in world.staying(kind, in: location) where systemTier(of: host) != nil {
        drain(host)
      }
    }
  }
}
