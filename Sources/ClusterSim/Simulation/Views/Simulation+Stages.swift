extension Simulation {
  /// The stages of the request path, from the clients to the database. Empty without a web tier and
  /// during the first second.
  public var pathStages: [PathStage] {
    guard hasWebTier else { return [] }
    return stageHistory.stages(
      stageParts.compactMap { part in
        let hosts = part.hosts.filter { world.hosts[$0.index].state != .left }
        let isBroken = hosts.contains { !world.hosts[$0.index].isRunning }
        return hosts.isEmpty ? nil : (part.name, hosts, isBroken)
      })
  }

  var stageCounts: [String: StageHistory.Count] {
    Dictionary(uniqueKeysWithValues: stageParts.map { ($0.name, $0.count) })
  }

  private var stageParts: [(name: String, hosts: [NodeID], count: StageHistory.Count)] {
    let now = world.now
    var present = (held: 0.0, working: 0.0, all: 0.0)
    var web = StageHistory.Count(entered: 0)
    var failed = 0
    for server in webTier.servers {
      let means = server.means(until: now.nanoseconds)
      present.held += means.held * Double(now.nanoseconds)
      present.working += means.working * Double(now.nanoseconds)
      present.all += means.present * Double(now.nanoseconds)
      web.entered! += server.requests
      web.refused += server.refused
      failed += server.failed + server.lost
    }
    web.work = present.working
    var parts = [
      ("people", world.clientHosts, StageHistory.Count(entered: world.metrics.counted(\.begun)))
    ]
    // A tier in front of the web servers holds each request until all later stages have responded.
    let entryPoints = entryTiers
    for (position, index) in entryPoints.enumerated() {
      let tier = tiers[index]!
      var count = StageHistory.Count(entered: tier.flow.entered, refused: tier.flow.refused)
      if type(of: tier).serves {
        count.served = tier.flow.served
        let behind =
          position + 1 < entryPoints.count
          ? tiers[entryPoints[position + 1]]!.flow.waited(until: now) : nil
        count.work = Double(tier.flow.waited(until: now)) - (behind.map(Double.init) ?? present.all)
      }
      parts.append((type(of: tier).name, hosts(ofTier: index), count))
    }
    let balancers = webTier.balancers.reduce(into: StageHistory.Count(entered: 0)) {
      $0.entered! += $1.forwarded + $1.rejected
      $0.refused += $1.rejected
    }
    parts.append(("balancer", world.balancerHosts, balancers))
    parts.append(("web", world.webServers, web))
    var store = StageHistory.Count(refused: failed, work: present.held - present.working)
    for index in world.calledTiers.map({ Int($0) }) {
      let tier = tiers[index]!
      let refused = tier.flow.refused + tier.flow.lost
      let work = Double(tier.flow.waited(until: now))
      store.refused -= refused
      store.work -= work
      let hosts = hosts(ofTier: index)
      guard !hosts.isEmpty else { continue }
      parts.append((type(of: tier).name, hosts, StageHistory.Count(refused: refused, work: work)))
    }
    if world.settings.cache.enabled {
      let hits = world.metrics.counted(\.cacheHits)
      parts.append(("cache", world.cacheServers, StageHistory.Count(served: hits)))
    }
    parts.append(("store", world.storageNodes, store))
    return parts
  }

  /// The tiers' hosts with their tier names, split into those in front of the web servers and those
  /// behind them.
  public var tierMembers:
    (before: [(tier: String, host: NodeID)], behind: [(tier: String, host: NodeID)])
  {
    let entryPoints = hasWebTier ? entryTiers : []
    let all = world.tierHosts.filter { world.hosts[$0.index].state != .left }.map { host in
      let index = Int(world.hosts[host.index].tier)
      return (index: index, member: (tier: type(of: tiers[index]!).name, host: host))
    }
    return (
      all.filter { entryPoints.contains($0.index) }.map(\.member),
      all.filter { !entryPoints.contains($0.index) }.map(\.member)
    )
  }

  /// The indexes in `tiers` of the tiers in front of the load balancer, in request order.
  private var entryTiers: [Int] {
    world.entryPoints[0].map { Int($0.tier) }
  }

  private func hosts(ofTier index: Int) -> [NodeID] {
    world.tierHosts.filter { Int(world.hosts[$0.index].tier) == index }
  }
}
