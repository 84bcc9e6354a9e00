import Testing

@testable import ClusterSim

/// Adds, removes and resizes machines at random, mixed with faults.
@Suite struct RandomScalingTests {
  private func cluster(_ seed: UInt64) throws -> Simulation {
    let engines = ["primary-replica", "leaderless", "raft", "multi-primary"]
    let paths = [
      [], [("path.web.servers", "2"), ("path.web.sessions", "sticky"), ("client.retries", "1")],
      [("path.web.servers", "1"), ("path.data_centers", "1"), ("cache.mode", "cache-aside")],
      [
        ("path.web.servers", "1"), ("path.dns.ttl", "2s"), ("path.proxy.servers", "2"),
        ("path.services.count", "2"), ("path.services.calls", "chain"), ("cache.servers", "2"),
        ("cache.bound", "1.25"),
      ],
      [("cache.enabled", "false"), ("cache.mode", "write-through")],
    ]
    return try Clusters.two(
      east: 3, west: 1, seed: seed,
      [
        ("storage.engine", engines[Int(seed) % engines.count]), ("storage.shards", "1"),
        ("workload.rate", "30"), ("workload.keys", "50"), ("path.queue.rate", "5"),
        ("observe.verdict", "false"), ("raft.heartbeat", "200ms"),
        ("raft.election_min", "600ms"), ("raft.election_max", "1200ms"),
      ] + paths[Int(seed) % paths.count])
  }

  private func action(_ sim: Simulation, _ random: inout RandomStream) -> Action {
    func pick<T>(_ values: [T]) -> T { values[Int(random.unit() * Double(values.count))] }
    let host = sim.host(pick(sim.everyServer)).name
    let (kind, size) = (pick(MachineKind.allCases), pick(MachineSize.allCases))
    let location = pick(sim.locationNames)
    return pick([
      .add(kind), .add(kind), .add(kind), .add(kind, count: 2, location: location),
      .remove(host: host), .remove(host: host), .remove(host: kind.rawValue),
      .resize(host: host, size: size), .resize(host: kind.rawValue, size: size),
      pick([.kill(host: host), .freeze(host: host), .slow(host: host, factor: 10)]),
      pick([.outage(location: location), .partition(.dataCenter(location: location))]),
      .recover(host: host), .heal(fault: nil),
    ])
  }

  @Test(arguments: UInt64(1)...20)
  func everyTiersRequestCount_staysBalanced(_ seed: UInt64) throws {
    var sim = try cluster(seed)
    var random = RandomStream(seed: seed, purpose: 0)
    for _ in 0..<40 {
      try? sim.inject(action(sim, &random))
      sim.run(seconds: 2 * random.unit())
      #expect(SystemTier.allCases.allSatisfy { sim.traffic(at: $0)?.arriving ?? 0 >= 0 })
    }
    let script = sim.actionLog.map { "\($0.at.seconds) \($0.action.text)" }
    while let fault = sim.activeFaultTimelines.first { try sim.inject(.heal(fault: fault.number)) }
    for _ in 0..<150 where sim.isChanging { sim.run(seconds: 1) }
    sim.run(seconds: 8)
    let before = sim.metrics.outcomes.total
    sim.run(seconds: 2)
    let recent = sim.metrics.outcomes.total - before
    #expect(!sim.isChanging && recent.failed == 0 && recent.fresh > 0, "\(script)")
    try sim.inject(.set(path: "workload.rate", value: "0"))
    try sim.inject(.set(path: "path.queue.rate", value: "0"))
    sim.run(seconds: 4)

    #expect(sim.messagesBalance && sim.leakedRequests == [], "\(script)")
    for flow in sim.tiers.compactMap({ $0?.flow }) {
      #expect(flow.entered == flow.served + flow.passed + flow.refused + flow.lost, "\(script)")
    }
    for web in sim.webServers.indices.map(sim.webServer) {
      #expect(web.requests == web.refused + web.succeeded + web.failed + web.lost)
    }
    for balancer in sim.balancerHosts.indices.map(sim.balancer) {
      #expect(balancer.forwarded == balancer.responded + balancer.noResponse)
    }
  }

  /// Undo and rewind continue from a copy, and a replay repeats the actions from the start.
  @Test(arguments: UInt64(21)...24)
  func aReplayAndACopy_repeatTheRun(_ seed: UInt64) throws {
    var sim = try cluster(seed)
    var random = RandomStream(seed: seed, purpose: 0)
    var copies = [sim]
    for step in 1...20 {
      sim.run(seconds: 1)
      try? sim.inject(action(sim, &random))
      if step == 10 { copies.append(sim) }
    }
    sim.run(seconds: 1)
    for var copy in copies {
      for done in sim.actionLog.dropFirst(copy.actionLog.count) {
        copy.run(until: done.at)
        try copy.inject(done.action)
      }
      copy.run(until: sim.now)
      #expect(copy.stateHash == sim.stateHash && copy.machines == sim.machines)
    }
  }
}
