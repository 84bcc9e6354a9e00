extension Simulation.State {
  /// Samples all metrics. Runs twice a second.
  ///
  /// It also runs the cluster: it steps machines, reconciles the ring, holds the voters' failovers
  /// and settles lost writes, so these happen on that grid.
  mutating func takeSample() {
    world.metrics.sample(at: world.now)
    explainStalls()
    world.messages.trim()
    world.operations.trim()
    world.coordinations.trim()
    caches.fetches.trim()
    if world.metrics.samples.isMultiple(of: 2) { noteHeartbeats() }
    let seconds = Metrics.samplePeriod.seconds
    for node in world.storageNodes {
      let index = node.index
      world.hosts[index].lastRate = Double(world.hosts[index].coordinated) / seconds
      world.hosts[index].coordinated = 0
      let served = world.hosts[index].readsServed + world.hosts[index].writesServed
      for age in (1..<6).reversed() {
        world.hosts[index].recentlyServed[age] = world.hosts[index].recentlyServed[age - 1]
      }
      world.hosts[index].recentlyServed[0] = UInt32(served - world.hosts[index].servedBefore)
      world.hosts[index].servedBefore = served
      if world.metrics.samples.isMultiple(of: 2) {
        let recent = min(6, world.metrics.samples)
        world.hosts[index].lastServed =
          Double(world.hosts[index].recentlyServed.wrappedSum()) / (seconds * Double(recent))
      }
      if world.hosts[index].isDrained, world.hosts[index].state != .left { retire(node) }
    }
    if world.metrics.samples.isMultiple(of: 2) { noteWork() }
    sampleUtilization()
    advanceMachines()
    checkClocks()
    if !world.hasGroups { ring.reconcile(&world) }
    noteTerms()
    groups.sampleLogs(at: world.now)
    if !injected.activeFaults.isEmpty { endColdCacheFaults() }
    advanceRamp()
    clients.retimeArrivals(&world)
    sampleWebTier()
    sampleTraffic()
    world.sharded?.sample(Metrics.samplePeriod)
    if groups.servers.moves.current != nil { groups.servers.moves.arm(&world) }
    quorum.armAntiEntropy(&world)
    sweepSiblings()
    groups.engine?.sampled(&groups.servers, &world)
    if !world.ledger.keysInDoubt.isEmpty { recheckKeysInDoubt() }
    if !world.queuedWrites.dropped.isEmpty { settleDroppedWrites() }
    settleOverwrites()
    settleItems()
    world.queue.push(
      time: world.now.nanoseconds + Metrics.samplePeriod.nanoseconds, kind: .sample)
  }

  private mutating func sampleUtilization() {
    for index in world.hosts.indices {
      let workers = workers(of: NodeID(UInt16(index)))
      let capacity = Double(Metrics.samplePeriod.nanoseconds) * Double(max(1, workers))
      let share = Double(world.hosts[index].workers.recentWork) / capacity
      world.hosts[index].utilization = (world.hosts[index].utilization + min(1, share)) / 2
      world.hosts[index].sustainedUtilization +=
        (share - world.hosts[index].sustainedUtilization) / Double(min(4, world.metrics.samples))
      world.hosts[index].sampledWork += world.hosts[index].workers.recentWork
      world.hosts[index].workers.recentWork = 0
    }
  }

  private mutating func noteWork() {
    guard world.storageNodes.count <= HeartbeatRecord.maxNodes else { return }
    var served = ContiguousArray<UInt32>(repeating: 0, count: world.hosts.count)
    for node in world.storageNodes {
      let recent = world.hosts[node.index].recentlyServed
      served[node.index] = recent[0] + recent[1]
    }
    work.record(served)
  }

  mutating func sampleTraffic() {
    var totals: [SystemTier: TierTraffic] = [.database: databaseTraffic]
    for balancer in webTier.balancers {
      totals[.balancer, default: TierTraffic()].arriving += Double(
        balancer.forwarded + balancer.rejected)
      totals[.balancer]!.rejected += Double(balancer.rejected)
    }
    for server in webTier.servers {
      totals[.web, default: TierTraffic()].arriving += Double(server.requests)
      totals[.web]!.rejected += Double(server.refused)
    }
    if world.settings.cache.enabled {
      let hits = Double(world.metrics.counted(\.cacheHits))
      let misses = Double(world.metrics.counted(\.cacheMisses))
      totals[.cache] = TierTraffic(arriving: hits + misses, hits: hits)
    }
    for case let tier? in tiers {
      guard let name = SystemTier(rawValue: type(of: tier).name) else { continue }
      totals[name] = TierTraffic(
        arriving: Double(tier.flow.entered),
        hits: name == .cdn || name == .proxy ? Double(tier.flow.served) : 0,
        rejected: Double(tier.flow.refused))
    }
    trafficHistory.sample(totals)
  }
}
