import Testing

@testable import ClusterSim

@Suite struct CDNTests {
  /// One location and one object, requested a hundred times a second and cached for a second.
  private func cluster(_ more: [(String, String)]) throws -> Simulation {
    var settings = Settings()
    let paths = [
      ("path.web.servers", "1"), ("storage.n", "1"), ("storage.r", "1"), ("storage.w", "1"),
      ("cache.enabled", "false"), ("workload.keys", "1"), ("workload.read_share", "100%"),
      ("workload.rate", "100"), ("path.cdn.ttl", "1s"), ("observe.verdict", "false"),
      ("membership.gossip_interval", "10s"), ("membership.suspect_after", "100s"),
    ]
    for (path, value) in paths + more { try settings.set(path, to: value) }
    return try Simulation(
      ClusterConfiguration(
        name: "cdn", seed: 1, locations: [.init(name: "here")],
        nodes: [.init(name: "n1", location: "here")], settings: settings))
  }

  private func cdn(_ sim: Simulation) -> CDN {
    sim.tiers.lazy.compactMap { $0 as? CDN }.first!
  }

  /// With rT = 100 requests per TTL shared among n edges, the hit ratio is (rT/n) / (1 + rT/n).
  @Test(arguments: [(1, 0.990), (10, 0.909), (100, 0.5), (1000, 0.091)])
  func moreEdges_lowerTheHitRatio(_ edges: Int, _ ratio: Double) throws {
    var sim = try cluster([("path.cdn.edges", "\(edges)")])
    sim.run(seconds: 1000)
    let flow = cdn(sim).flow
    let hits = Double(flow.served) / Double(flow.entered)
    #expect(flow.entered > 95_000)
    #expect(abs(hits - ratio) < 0.01, "\(edges) edges: \(hits) instead of \(ratio)")
    #expect(flow.entered == flow.served + flow.passed + flow.refused + flow.lost + flow.waiting)
    #expect(sim.messagesAddUp)
  }

  /// However many requests wait for a purged object, it is fetched only once.
  @Test func purgedObject_isFetchedOnce() throws {
    var sim = try cluster([
      ("path.cdn.edges", "1"), ("path.cdn.ttl", "1000s"), ("workload.rate", "1000"),
      ("path.web.service", "constant 50ms"),
    ])
    sim.run(seconds: 5)
    let before = cdn(sim).fetches
    try sim.inject(.tier(.purgeCDN))
    sim.run(seconds: 5)
    #expect(before == 1 && cdn(sim).fetches == 2)
  }

  /// A pulled object is stale until it expires. A pushed one is stale only while the push is in
  /// flight.
  @Test func push_keepsEdgesFresh() throws {
    var stale: [String: Int] = [:]
    for mode in ["pull", "push"] {
      var sim = try cluster([
        ("path.cdn.edges", "2"), ("path.cdn.ttl", "10s"), ("path.cdn.mode", mode),
        ("workload.read_share", "95%"),
      ])
      sim.run(seconds: 100)
      stale[mode] = sim.metrics.total.stale
    }
    #expect(stale["pull"]! > 1000 && stale["push"]! * 20 < stale["pull"]!, "\(stale)")
  }

  /// A CDN that caches every read makes many of them stale. Static files never change, so a CDN
  /// that caches only those serves their share of the requests and no stale read.
  @Test func staticShare_isServedWithoutStaleReads() throws {
    let site = [
      ("path.cdn.edges", "2"), ("path.cdn.ttl", "60s"), ("workload.keys", "1000"),
      ("workload.read_share", "80%"), ("workload.rate", "1000"), ("observe.verdict", "true"),
    ]
    var everything = try cluster(site)
    var files = try cluster(site + [("path.cdn.static", "40%")])
    everything.run(seconds: 5)
    files.run(seconds: 20)
    #expect(everything.metrics.total.staleShare! > 0.3)
    let flow = cdn(files).flow
    #expect(abs(Double(flow.served) / Double(flow.entered) - 0.4) < 0.02, "\(flow)")
    #expect(files.metrics.total.stale == 0 && files.clients.checker.linearizable == .yes)
  }

  @Test func addedEdge_servesStaticFilesUntilItIsRemoved() throws {
    var sim = try cluster([("workload.read_share", "90%"), ("workload.rate", "400")])
    try sim.inject(.add(.edge))
    sim.run(seconds: 15)
    let flow = cdn(sim).flow
    #expect(abs(Double(flow.served) / Double(flow.entered) - 0.4) < 0.03, "\(flow)")
    try sim.inject(.remove(host: "edge1"))
    sim.run(seconds: 2)
    let entered = cdn(sim).flow.entered
    sim.run(seconds: 1)
    #expect(cdn(sim).flow.entered == entered && sim.settings.tiers.cdn.edges == 0)
    #expect(sim.metrics.total.ok == sim.metrics.operations && sim.metrics.total.stale == 0)
  }

  @Test func killedEdge_losesWaitingRequests() throws {
    var sim = try cluster([("path.cdn.edges", "1"), ("path.web.service", "constant 500ms")])
    sim.run(seconds: 0.3)
    let waiting = cdn(sim).flow.waiting
    try sim.inject(.kill(host: "edge1"))
    #expect(waiting > 10 && cdn(sim).flow.lost == waiting)
  }

  /// Clients bypass a dead edge, and the whole CDN if all edges are dead. Requests sent to an edge
  /// before its failure is detected are lost.
  @Test func deadEdges_areBypassed() throws {
    var sim = try cluster([("path.cdn.edges", "2")])
    sim.run(seconds: 5)
    for edge in ["edge1", "edge2"] {
      try sim.inject(.kill(host: edge))
      sim.run(seconds: 4)
      let before = sim.metrics.total
      sim.run(seconds: 10)
      #expect(sim.metrics.total.ok - before.ok > 900, "\(edge)")
      #expect(sim.metrics.total.fail + sim.metrics.total.info == before.fail + before.info)
    }
    #expect(cdn(sim).flow.waiting == 0)
    try sim.inject(.restart(host: "edge2"))
    sim.run(seconds: 2)
    let entered = cdn(sim).flow.entered
    sim.run(seconds: 1)
    #expect(cdn(sim).flow.entered - entered > 50)
  }
}
