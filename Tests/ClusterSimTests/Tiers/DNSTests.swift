import Testing

@testable import ClusterSim

@Suite struct DNSTests {
  private func cluster(_ more: [(String, String)]) throws -> Simulation {
    try Clusters.two(
      east: 2, west: 1,
      [
        ("path.web.servers", "1"), ("path.dns.ttl", "6s"), ("storage.n", "1"), ("storage.r", "1"),
        ("storage.w", "1"), ("cache.enabled", "false"), ("observe.verdict", "false"),
        ("membership.gossip_interval", "10s"), ("membership.suspect_after", "100s"),
      ] + more)
  }

  private func dns(_ sim: Simulation) -> DNS {
    sim.tiers.lazy.compactMap { $0 as? DNS }.first!
  }

  /// With r requests a second and a TTL of T, a resolver has a cached address for h = rT / (1 + rT)
  /// of the time. At time t after a change, h (1 - t/T) of the requests still go to the stale
  /// address. Here rT is 6.
  @Test func changedRecord_isSeenAsCachesExpire() throws {
    var sim = try cluster([
      ("workload.rate", "2"), ("network.local", "0ms"), ("path.health.checks", "false"),
    ])
    var requests = [0, 0, 0, 0, 0, 0]
    var stale = requests
    var stream = RandomStream(seed: 4, purpose: 1)
    for _ in 0..<2000 {
      // Run long enough for the stale entry to expire, plus a random part of the next entry's TTL.
      sim.run(seconds: 6 + 6 * stream.unit())
      try sim.inject(.tier(.moveName))
      for part in 0..<6 {
        let before = (dns(sim).flow.entered, dns(sim).staleRoutes)
        sim.run(seconds: 1)
        requests[part] += dns(sim).flow.entered - before.0
        stale[part] += dns(sim).staleRoutes - before.1
      }
    }
    // The mean over each sixth of T lies half a sixth after its beginning.
    for part in 0..<6 {
      let share = Double(stale[part]) / Double(requests[part])
      let expected = 6.0 / 7 * (1 - (Double(part) + 0.5) / 6)
      #expect(abs(share - expected) < 0.015, "part \(part): \(share) instead of \(expected)")
    }
  }

  /// A dead load balancer is removed from the record after three checks, and from the resolvers'
  /// caches at most one TTL later.
  @Test func deadBalancer_stopsGettingTrafficWithinTheTTL() throws {
    var sim = try cluster([("workload.rate", "200")])
    sim.run(seconds: 10)
    try sim.inject(.kill(host: "lb2"))
    sim.run(seconds: 10)
    let failed = sim.metrics.locations[1].operations - sim.metrics.locations[1].ok
    #expect(failed > 100)
    sim.run(seconds: 10)
    let later = sim.metrics.locations[1]
    #expect(later.operations - later.ok == failed)
    let flow = dns(sim).flow
    #expect(flow.entered == flow.served + flow.passed + flow.refused + flow.lost + flow.waiting)
    #expect(flow.served > flow.passed && sim.messagesAddUp)
  }

  /// Every node has every key, so either data center can serve all reads. Failover takes three health
  /// checks and at most one TTL.
  @Test(
    arguments: ["east", "west"],
    [[], ["path.cdn.edges"], ["path.cdn.edges", "path.proxy.servers"]])
  func outage_ofEitherDataCenter_failsOver(_ location: String, _ tiers: [String]) throws {
    var sim = try cluster(
      tiers.map { ($0, "1") } + [
        ("storage.n", "3"), ("workload.rate", "50"), ("workload.read_share", "100%"),
        ("path.cdn.static", "40%"),
      ])
    sim.run(seconds: 2)
    try sim.inject(.outage(location: location))
    #expect(failures(&sim, during: 12) > 50 && failures(&sim, during: 10) == 0)
  }

  /// The resolver's answer decides the data center, whatever a request passes on the way there.
  @Test(arguments: [
    ("path.cdn.edges", "lb2"), ("path.proxy.servers", "lb2"), ("path.proxy.servers", "proxy2"),
  ])
  func failover_worksBehindACDNOrProxy(_ tier: String, _ host: String) throws {
    var sim = try cluster([(tier, "1"), ("workload.rate", "50"), ("path.cdn.ttl", "1ms")])
    sim.run(seconds: 2)
    try sim.inject(.kill(host: host))
    #expect(failures(&sim, during: 12) > 50 && failures(&sim, during: 10) == 0)
  }

  private func failures(_ sim: inout Simulation, during seconds: Double) -> Int {
    let before = sim.metrics.operations - sim.metrics.total.ok
    sim.run(seconds: seconds)
    return sim.metrics.operations - sim.metrics.total.ok - before
  }

  /// One balancer is slow: with `geo` its location keeps using it, with `latency` no client does,
  /// and with `weighted` every location sends it half of its requests.
  @Test(arguments: [("geo", 0.5), ("latency", 0), ("weighted", 0.5)])
  func policy_choosesTheBalancer(_ policy: String, _ share: Double) throws {
    var sim = try cluster([
      ("path.dns.policy", policy), ("path.dns.ttl", "10ms"), ("workload.rate", "400"),
    ])
    try sim.inject(.delay(host: "lb1", by: .milliseconds(100)))
    sim.run(seconds: 20)
    let forwarded = sim.balancerHosts.indices.map { Double(sim.balancer($0).forwarded) }
    let measured = forwarded[0] / (forwarded[0] + forwarded[1])
    #expect(abs(measured - share) < 0.05, "\(forwarded)")
    // Only with `weighted` do clients in the west wait for the slow one.
    let west = sim.metrics.locations[1].readLatency.quantile(0.9) ?? 0
    #expect((west > 100_000_000) == (policy == "weighted"))
  }
}
