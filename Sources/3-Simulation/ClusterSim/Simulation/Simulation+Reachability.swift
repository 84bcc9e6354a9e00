// Recomputes reachability after each topology change.
extension Simulation.State {
  /// If a group has just replaced its primary, records the start time of the fault that caused the
  /// failover.
  private mutating func noteFailureTimes() {
    guard var engine = groups.primaryReplica else { return }
    var isChanged = false
    for (index, failover) in engine.failovers.enumerated() where failover.promotedAt == world.now {
      isChanged = true
      engine.failovers[index].failedAt =
        injected.activeFaults.last { $0.hides(failover.from, from: failover.to) }?.timeline.at
    }
    if isChanged { groups.engine = engine }
  }

  /// Recomputes which nodes each location can reach, after a change to faults, settings or the
  /// ring.
  mutating func updateReachability() {
    world.deferred.topologyChanged = false
    noteFailureTimes()
    // Copy the network into a local variable, because calling a method on `world` would copy all of
    // `world` each time.
    let network = world.network
    func reaches(_ a: NodeID, _ b: NodeID) -> Bool {
      a == b || !network.isBlocked(a, b) && !network.isBlocked(b, a)
    }
    var entries: [Int] = []
    let reach = world.clients.indices.map { location in
      let host = world.clients[location].host
      let running = world.storageNodes.filter {
        world.hosts[$0.index].state == .up && !world.hosts[$0.index].gray
          && world.hosts[$0.index].ringRole != .left
      }
      let known = NodeSet(world.nodesKnown(toClientsIn: location))
      let reachable = running.filter { known.contains($0) && reaches(host, $0) }
      let near = reachable.filter { Int(world.hosts[$0.index].location) == location }
      if world.network.rules.isEmpty {
        let first = near.first ?? reachable.first
        entries.append(first.map { Int(world.hosts[$0.index].location) } ?? location)
        return reachable.isEmpty ? NodeSet() : NodeSet(running)
      }
      if world.routesDirectly, let first = near.first ?? reachable.first {
        entries.append(Int(world.hosts[first.index].location))
        return NodeSet(running.filter { reaches(host, $0) })
      }
      var best = NodeSet()
      var entry = location
      for coordinator in near.isEmpty ? reachable : near {
        let side = NodeSet(running.filter { reaches(coordinator, $0) })
        if side.count > best.count {
          best = side
          entry = Int(world.hosts[coordinator.index].location)
        }
      }
      entries.append(entry)
      return best
    }
    world.coordinatorLocations = entries
    world.reach = reach
    beginSteadyPeriod()
  }

  /// Records, for each fault, when the last client stopped using the affected servers.
  mutating func noteTrafficMoved() {
    world.deferred.trafficMoved = false
    for index in injected.activeFaults.indices
    where injected.activeFaults[index].timeline.trafficMoved == nil {
      let fault = injected.activeFaults[index]
      guard fault.isDetectable else { continue }
      let moved = world.clients.indices.allSatisfy { location in
        world.pinged(by: location).allSatisfy { server in
          !world.clients[location].isUp[server.index]
            || !fault.hides(server, from: world.clients[location].host)
        }
      }
      if moved, webTier.pathAvoids(fault) {
        injected.activeFaults[index].timeline.trafficMoved = world.now
      }
    }
  }
}
