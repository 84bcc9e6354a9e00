// Adds a location to a running system.
extension Simulation.State {
  private static let maxLocations = 8

  /// Creates a location that has neither users nor servers yet, and returns its index.
  mutating func addLocation(_ name: String) throws(ActionError) -> Int {
    let location = world.locations.count
    guard location < Self.maxLocations else {
      throw ActionError("can't add a data center: the limit is \(Self.maxLocations) locations")
    }
    let cacheName = Simulation.cacheNames(of: name, servers: 1)[0]
    guard !world.zoneNames.contains(name),
      [name, cacheName, "clients-\(name)"].allSatisfy({ world.hostID(named: $0) == nil })
    else { throw ActionError("the name '\(name)' is taken; choose another name for the location") }
    world.locations.append(.init(name: name, weight: 0))
    world.baseLatencies = world.settings.baseLatencies(between: world.locationNames)
    world.metrics.addLocation()
    world.servingLocations.append(world.servingLocations[0])
    world.reach.append(world.reach[0])
    world.coordinatorLocations.append(world.coordinatorLocations[0])
    // Clients ping the hosts of some tiers, such as the CDN. Give the new location an empty host
    // list for each of those tiers, so that machines can be added later.
    world.entryPoints.append(
      world.entryPoints[0].filter(\.isPinged).map {
        EntryPoint(tier: $0.tier, hosts: [], isPinged: true)
      })
    clients.retries.addLocation()
    addClients(in: location, cacheNames: [cacheName])
    let group = world.clients[location]
    admit(group.host, beside: world.clientHosts[0])
    admit(group.caches[0])
    if !world.balancerHosts.isEmpty {
      for balancer in webTier.addMissingBalancers(&world) { admit(balancer) }
    }
    for index in tiers.indices where tiers[index] != nil {
      for host in collectHosts(ofTier: index, { $0.tiers[index]!.locationAdded(&$0.world) }) {
        admit(host)
      }
      changeTier(index) { tier, world in tier.machinesChanged(&world) }
    }
    world.chooseCoordinators(location: location)
    world.pingServers(location: location)
    clients.scheduleArrival(location: location, &world)
    world.topologyChanged()
    return location
  }

  /// Moves some of the client traffic to a new location. The new location's weight is the average
  /// of the existing weights. The total traffic stays the same.
  mutating func moveUsers(to location: Int) {
    let weights = world.locations.map(\.weight).filter { $0 > 0 }
    world.locations[location].weight = weights.reduce(0, +) / Double(weights.count)
    world.clients[location].weight = world.locations[location].weight
    Clients.distributeUsers(&world)
    world.note(.path, "clients start connecting to \(world.locationNames[location])")
    world.topologyChanged()
  }
}
