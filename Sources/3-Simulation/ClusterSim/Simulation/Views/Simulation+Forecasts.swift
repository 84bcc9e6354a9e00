// Predicts latency, availability and stale reads from theory, for comparison with the simulation's
// measurements.
extension Simulation {
  // MARK: Latency

  /// Predicts read or write latency. Returns nil unless the engine is `leaderless`, every location
  /// has a coordinator, and enough delays have been measured.
  ///
  /// - Parameter writeBackShare: The share of reads that write back before responding.
  public func latencyForecast(
    reads: Bool, trials: Int, writeBackShare: Double = 0
  ) -> LatencyForecast? {
    let legs: [DelaySamples.Leg] =
      reads && writeBackShare == 0
      ? [.read, .response] : reads ? DelaySamples.Leg.allCases : [.write, .acknowledgment]
    guard world.settings.storage.engine == .leaderless,
      world.clients.allSatisfy({ !$0.coordinators.isEmpty }),
      legs.allSatisfy({ world.delays.count($0) >= Self.minDelaySamples })
    else { return nil }
    var sampler = ForecastSampler(self)
    var all = TrialMean()
    var writeBack = TrialMean()
    var byLocation = [TrialMean](repeating: TrialMean(), count: world.clients.count)
    for _ in 0..<trials {
      guard let trial = sampler.latency(of: self, reads: reads) else { continue }
      let latency = trial.first + (trial.second ?? 0) * writeBackShare
      all.add(latency)
      byLocation[trial.location].add(latency)
      if let extra = trial.second { writeBack.add(extra) }
    }
    guard let mean = all.mean else { return nil }
    return LatencyForecast(
      mean: mean / 1e6, error: all.twoStandardErrors / 1e6,
      byLocation: byLocation.map { $0.mean.map { $0 / 1e6 } },
      writeBack: writeBackShare > 0 ? (writeBack.mean ?? 0) / 1e6 : 0)
  }

  // MARK: Consistency levels

  /// Predicts the availability of a location-aware consistency level, such as `local_quorum`. The
  /// model assumes that replicas fail independently, so the number of running replicas in each
  /// location is binomial. The result is a weighted average over the most popular keys and the
  /// client locations. Returns nil for other consistency levels, or if there are no keys.
  ///
  /// - Parameter up: The probability for each location, from 0 to 1.
  public func levelAvailability(
    _ level: Settings.Level, up: [Double],
    binomial: (_ needed: Int, _ n: Int, _ up: Double) -> Double
  ) -> Double? {
    guard level.isLocationAware else { return nil }
    let totalWeight = world.clients.reduce(0) { $0 + $1.weight }
    var weights = 0.0
    var sum = 0.0
    for key in 0..<min(clients.sampler.count, Self.maxAvailabilityKeys) {
      var replicaCounts = [Int](repeating: 0, count: world.clients.count)
      for replica in groups.servers.replicaNodes(of: UInt32(key), world) {
        replicaCounts[Int(world.hosts[replica.index].location)] += 1
      }
      let parts = replicaCounts.indices.map { location in
        replicaCounts[location] == 0
          ? 1
          : binomial(
            level == .localOne ? 1 : replicaCounts[location] / 2 + 1, replicaCounts[location],
            up[location])
      }
      let availability: Double =
        switch level {
        case .eachQuorum: parts.reduce(1, *)
        case .localOne, .localQuorum, .count, .one, .two, .three, .quorum, .all:
          world.clients.indices.reduce(0) {
            $0 + (replicaCounts[$1] == 0 ? 0 : parts[$1]) * world.clients[$1].weight / totalWeight
          }
        }
      let weight = clients.sampler.probability(of: key)
      weights += weight
      sum += weight * availability
    }
    return weights == 0 ? nil : sum / weights
  }

  /// The maximum number of keys that `levelAvailability` examines. It takes the most popular keys.
  private static var maxAvailabilityKeys: Int { 2000 }

  // MARK: Replicas

  /// The forecast for asynchronous replication, or nil unless the engine is `primary-replica`.
  public var replicaForecast: ReplicaForecast? {
    guard let engine = groups.primaryReplica else { return nil }
    let workload = world.settings.workload
    let writes = workload.rate * clients.burst * (1 - workload.readShare)
    let perGroup = writes / Double(groups.servers.groups.count)
    let isAsync = world.settings.replication.mode == .async
    let ship = isAsync ? world.settings.replication.shipDelay.seconds : 0
    let oneWayDelay = meanNodeDelay
    let work =
      (world.settings.host.writeService.mean
        + (world.settings.storage.fsync ? world.settings.host.syncService.mean : 0)) / 1e9
    let lag = ship + oneWayDelay + work
    // Estimate how soon after a write on the primary the same client can read from a replica. First
    // the acknowledgment travels to the client, then the read travels to the replica and is served.
    let roundTrips =
      2 * (oneWayDelay + meanClientDelay) + world.settings.host.readService.mean / 1e9
    let window = max(0, lag - roundTrips)
    var stale = 0.0
    for key in 0..<min(clients.sampler.count, 20_000) {
      let share = clients.sampler.probability(of: key)
      stale += share * (1 - PortableMath.exp(-writes * share * window))
    }
    return ReplicaForecast(
      writesPerGroup: perGroup, lost: perGroup * ship, lag: lag,
      stale: world.settings.replication.reads == .any ? stale * shareOfReplicas(engine.nodes) : 0)
  }

  /// Returns the share of reads that are served by a replica rather than by the primary, averaged
  /// over all replica groups and active coordinators.
  private func shareOfReplicas(_ nodes: ContiguousArray<PrimaryReplicaNode>) -> Double {
    let totalWeight = world.clients.reduce(0) { $0 + $1.weight }
    var share = 0.0
    for group in world.clients where !group.coordinators.isEmpty {
      var own = 0.0
      for coordinator in group.coordinators {
        for servers in groups.servers.groups {
          if let here = servers.first(where: { groups.servers[$0].host.rawValue == coordinator }) {
            own += nodes[here].role == .primary ? 0 : 1
          } else {
            let location = world.hosts[Int(coordinator)].location
            let near = servers.filter {
              world.hosts[groups.servers[$0].host.index].location == location
            }
            let asked = world.settings.replication.nearbyReads && !near.isEmpty ? near : servers
            own += Double(asked.count { nodes[$0].role != .primary }) / Double(asked.count)
          }
        }
      }
      share +=
        own / Double(group.coordinators.count * groups.servers.groups.count)
        * group.weight / totalWeight
    }
    return share
  }

  /// The mean one-way delay in seconds between two members of the hash ring. The delay from a node
  /// to itself counts as 0.
  private var meanNodeDelay: Double {
    let nodes = world.storageNodes.filter { world.hosts[$0.index].ringRole == .member }
    guard !nodes.isEmpty else { return 0 }
    var sum = 0.0
    for one in nodes {
      for other in nodes where other != one {
        sum += meanDelay(
          Int(world.hosts[one.index].location), Int(world.hosts[other.index].location))
      }
    }
    return sum / 1e9 / Double(nodes.count * nodes.count)
  }

  /// The mean one-way delay in seconds between clients and their coordinators.
  private var meanClientDelay: Double {
    let totalWeight = world.clients.reduce(0) { $0 + $1.weight }
    return world.clients.indices.reduce(0) { sum, location in
      let coordinators = world.clients[location].coordinators
      let delaySum = coordinators.reduce(0) {
        $0 + meanDelay(location, Int(world.hosts[Int($1)].location))
      }
      return sum + delaySum / 1e9 / Double(max(1, coordinators.count))
        * world.clients[location].weight
        / totalWeight
    }
  }

  // MARK: Stale reads

  /// A forecast needs at least this many measured delays for each type of message (write,
  /// acknowledgment, read and response).
  public static var minDelaySamples: Int { 200 }

  /// Predicts the share of stale reads. Returns nil unless the engine is `leaderless`, read
  /// write-back is off, and the consistency levels ignore locations. Also returns nil if a location
  /// has no coordinator, or if too few message delays have been measured.
  public func stalenessForecast(trials: Int) -> StalenessForecast? {
    let (promises, storage) = (promises, settings.storage)
    guard let r = promises.r, let w = promises.w, !storage.readWriteBack,
      !storage.readLevel.isLocationAware, !storage.writeLevel.isLocationAware,
      world.clients.allSatisfy({ !$0.coordinators.isEmpty }),
      DelaySamples.Leg.allCases.allSatisfy({ world.delays.count($0) >= Self.minDelaySamples })
    else { return nil }
    var sampler = ForecastSampler(self)
    // The model has no faults, so even sloppy and partial quorums consist of the key's replicas.
    if promises.quorumsOverlap {
      return StalenessForecast(
        stale: 0, error: 0, trials: 0, delays: DelaySamples.Leg.allCases.map { sampler.mean($0) })
    }
    var stale = TrialMean()
    for _ in 0..<trials { stale.add(sampler.staleness(of: self, r: r, w: w)) }
    return StalenessForecast(
      stale: stale.mean ?? .nan, error: stale.twoStandardErrors, trials: trials,
      delays: DelaySamples.Leg.allCases.map { sampler.mean($0) })
  }

  /// The share of requests that go to the most popular key.
  public var hottestShare: Double {
    (0..<clients.sampler.count).reduce(0) { max($0, clients.sampler.probability(of: $1)) }
  }

  // MARK: The steady period since the last change

  public var steadyPeriod: SteadyPeriod { state.cumulativeTotals() - state.steadyStart }

  /// Returns statistics of a storage node's worker queue. They cover the time since the last change
  /// to the settings, the ring or the faults. Returns nil if no job has started in that time.
  public func queueStats(of node: NodeID) -> QueueView? {
    let pool = world.hosts[node.index].workers
    let length = Double((world.now - state.steadyStart.since).nanoseconds)
    guard pool.begun > 0, length > 0 else { return nil }
    return QueueView(
      rate: Double(pool.begun) / length * 1e9,
      service: Double(pool.worked) / Double(pool.begun) / 1e6,
      wait: Double(pool.waited(until: world.now.nanoseconds)) / Double(pool.begun) / 1e6,
      servers: world.hosts[node.index].workerCount, maxLength: pool.maxQueueLength)
  }
}

extension Simulation.State {
  /// Returns the request and latency totals since the start of the run.
  fileprivate func cumulativeTotals() -> SteadyPeriod {
    let total = world.metrics.total
    let startedEarlier = world.metrics.startedEarlier
    var all = SteadyPeriod(
      since: world.now, reads: total.reads - startedEarlier.reads,
      readsOK: total.readLatency.count - startedEarlier.readsOK,
      writes: total.writes - startedEarlier.writes,
      writesOK: total.writeLatency.count - startedEarlier.writesOK,
      storeReads: total.readLatency.count - world.metrics.servedByCaches,
      staleReads: total.staleFromQuorum,
      reading: world.metrics.reading, writing: world.metrics.writing,
      writtenBack: quorum.readsWrittenBack,
      falseSuspicions: injected.falseSuspicions, readRepairs: quorum.readRepairs,
      antiEntropyRepairs: quorum.antiEntropy.total.keysSent)
    world.operations.visit { _, operation in
      switch operation.kind {
      case .read: all.reads -= 1
      case .write: all.writes -= 1
      }
    }
    return all
  }

  mutating func beginSteadyPeriod() {
    steadyStart = cumulativeTotals()
    world.metrics.steadyStart = world.now.nanoseconds
    world.delays.restart(locations: world.clients.count)
    for node in world.storageNodes {
      world.hosts[node.index].workers.resetCounters(at: world.now.nanoseconds)
    }
    for index in webTier.servers.indices {
      webTier.servers[index].beginSteadyPeriod(at: world.now.nanoseconds)
      world.hosts[world.webServers[index].index].workers.resetCounters(at: world.now.nanoseconds)
    }
  }
}
