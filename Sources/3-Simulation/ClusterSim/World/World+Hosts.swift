// This extension looks up the names, clocks, locations and reachability of hosts.
extension World {
  package func name(_ node: NodeID) -> String { hosts[node.index].name }

  var locationNames: [String] { locations.map(\.name) }

  /// The names of the zones in all locations. `Host.zone` counts from 1, so zone z is at index z -
  /// 1.
  var zoneNames: [String] { configuration.zones.map(\.name) }

  /// Whether messages can currently pass in both directions.
  func reachable(_ a: NodeID, _ b: NodeID) -> Bool {
    a == b || (!network.isBlocked(a, b) && !network.isBlocked(b, a))
  }

  /// Whether clients send each request to a server of its group themselves, without a coordinator.
  var routesDirectly: Bool { hasGroups && settings.client.routing == .direct }

  @inline(__always)
  package var hasLeaders: Bool {
    settings.storage.engine == .raft || settings.storage.engine == .primaryReplica
  }

  /// How a node differs from an ordinary replica of a key. Only a primary's replicas can.
  /// It is `mutating` so that a call doesn't copy the world.
  mutating func properties(of node: NodeID, for key: UInt32) -> MemberProperties {
    settings.storage.engine == .primaryReplica
      ? configuration.properties(of: node, inGroup: shardGroup(of: key)) : MemberProperties()
  }

  /// Whether a partition currently blocks messages from `a` to `b`.
  func isBlocked(from a: NodeID, to b: NodeID) -> Bool { a != b && network.isBlocked(a, b) }

  /// The key's position on the hash ring.
  func token(ofKey key: String) -> UInt64 {
    keys.number(of: key).map { keys.tokens[Int($0)] } ?? settings.ringScale.token(ofKey: key)
  }

  package func isMember(_ node: NodeID) -> Bool {
    switch hosts[node.index].ringRole {
    case .member, .joining, .leaving: true
    case .left, .none: false
    }
  }

  /// A host's own monotonic clock. Clock drift affects it, but a jump of the wall clock does not.
  /// The function is inlined because a call would copy the whole `World` struct.
  @inline(__always)
  package func clock(of host: NodeID) -> Int64 {
    hosts[host.index].clock.monotonic(at: now.nanoseconds)
  }

  /// The location and zone of each host, by host number.
  var failureDomains: ContiguousArray<FailureDomain> {
    ContiguousArray(hosts.map { FailureDomain(location: $0.location, zone: $0.zone) })
  }

  func bothWays(_ sides: (NodeSet, NodeSet)) -> [(from: NodeSet, to: NodeSet)] {
    [(sides.0, sides.1), (sides.1, sides.0)]
  }

  var everyServerAndClient: NodeSet { NodeSet(below: hosts.count) }

  // MARK: Names

  /// The host with this name.
  func hostID(named name: String) -> NodeID? {
    hosts.firstIndex { $0.name == name }.map { NodeID(UInt16($0)) }
  }

  /// Looks up any host other than a client group by name.
  func server(_ name: String) throws(ActionError) -> NodeID {
    if let id = hostID(named: name), hosts[id.index].kind != .clients { return id }
    let names = hosts.filter { $0.kind != .clients }.map(\.name)
    throw ActionError(Nearest.message("host", name, among: names))
  }

  /// A storage node by name.
  func storageNode(_ name: String) throws(ActionError) -> NodeID {
    if let id = hostID(named: name), hosts[id.index].kind == .storage { return id }
    throw ActionError(
      Nearest.message("node", name, among: storageNodes.map { self.name($0) }))
  }
}

/// A tier's hosts in one location, any of which can accept that location's requests.
struct EntryPoint {
  /// The tier's index in `TierCatalog`.
  let tier: UInt16
  var hosts: [NodeID]
  /// The host that currently holds the tier's shared virtual IP address, or nil if the tier has no
  /// such address.
  var holder: NodeID?
  /// Whether clients ping these hosts and bypass the ones that don't respond.
  var isPinged = false
}

extension World {
  /// Adds hosts of `currentTier` to a location's request path. The tiers on the path stay in
  /// `TierCatalog` order.
  mutating func addEntryPoint(
    _ hosts: [NodeID], in location: Int, holder: NodeID? = nil, isPinged: Bool = false
  ) {
    entryPoints[location].insert(
      EntryPoint(tier: currentTier, hosts: hosts, holder: holder, isPinged: isPinged),
      at: entryPoints[location].count { $0.tier < currentTier })
  }

  /// Adds the machine to its tier's list of hosts that accept requests if it is serving, and
  /// removes it otherwise. Does nothing if the tier has no such list.
  mutating func updateEntryPoint(of id: NodeID) {
    let (location, tier) = (Int(hosts[id.index].location), hosts[id.index].tier)
    guard let index = entryPoints[location].firstIndex(where: { $0.tier == tier }) else { return }
    entryPoints[location][index].hosts.removeAll { $0 == id }
    if hosts[id.index].phase == .serving { entryPoints[location][index].hosts.append(id) }
  }

  /// Returns the next host on a request's path. A request first passes the DNS resolvers and CDN
  /// edges near the users, and then the reverse proxy and load balancer of the data center at
  /// `origin`.
  ///
  /// `location` is where the request is now. `tier` is the `TierCatalog` index of the last tier
  /// that it passed.
  func nextHop(after tier: Int, in location: Int, toward origin: Int, for request: UInt32) -> NodeID
  {
    for entryPoint in entryPoints[location]
    where entryPoint.tier > tier && entryPoint.holder == nil && !entryPoint.hosts.isEmpty {
      // Pick the host by a hash of the request, so that arrivals at each host are random. Round
      // robin would make the arrivals unrealistically regular.
      var hash = StateHash()
      hash.mix(UInt64(request))
      let host = entryPoint.hosts[Int(hash.value % UInt64(entryPoint.hosts.count))]
      guard entryPoint.isPinged, !clients[location].isUp[host.index] else { return host }
      let others = entryPoint.hosts.filter { clients[location].isUp[$0.index] }
      hash.mix(UInt64(host.rawValue))
      if !others.isEmpty { return others[Int(hash.value % UInt64(others.count))] }
    }
    let proxy = entryPoints[servingLocations[origin]].first { $0.tier > tier && $0.holder != nil }
    return proxy?.holder ?? balancer(for: origin)
  }
}
