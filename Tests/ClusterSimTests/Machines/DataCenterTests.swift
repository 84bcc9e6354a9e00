import Testing

@testable import ClusterSim

@Suite struct DataCenterTests {
  private let settings = [
    ("storage.engine", "primary-replica"), ("storage.shards", "1"), ("storage.n", "1"),
    ("replication.reads", "any"), ("network.between", "100ms"), ("cache.enabled", "false"),
    ("path.web.servers", "2"), ("workload.rate", "100"), ("workload.keys", "100"),
    ("workload.read_share", "100%"), ("observe.verdict", "false"),
  ]

  /// Waits until no machine is changing, and returns the second location's next requests.
  private func remoteUsers(_ sim: inout Simulation) -> ClientMetrics {
    for _ in 0..<60 where sim.isChanging { sim.run(seconds: 1) }
    sim.run(seconds: 9)
    let before = sim.metrics.clientMetrics(of: 1)
    sim.run(seconds: 4)
    return sim.metrics.clientMetrics(of: 1).since(before)
  }

  private func medianMilliseconds(_ users: ClientMetrics) -> Double {
    Double(users.readLatency.quantile(0.5) ?? .max) / 1e6
  }

  @Test func aDataCenter_savesItsUsersTheRoundTrip() throws {
    var sim = try Clusters.two(east: 1, west: 0, settings + [("path.data_centers", "1")])
    #expect(sim.machines.map(\.name) == ["n1", "lb1", "web1", "web2"])
    #expect((200..<220).contains(medianMilliseconds(remoteUsers(&sim))))
    try sim.inject(.add(.dataCenter))
    #expect(medianMilliseconds(remoteUsers(&sim)) < 10)
    #expect(sim.machines.count { $0.location == 1 && $0.tier == .web } == 2)
    try sim.inject(.remove(host: "data-center"))
    #expect((200..<220).contains(medianMilliseconds(remoteUsers(&sim))))
    #expect(sim.machines.allSatisfy { $0.location == 0 } && sim.metrics.outcomes.total.failed == 0)
  }

  @Test func aDataCenter_replacesADeadLoadBalancer() throws {
    var sim = try Clusters.two(east: 1, west: 1, settings + [("path.dns.ttl", "2s")])
    try sim.inject(.kill(host: "lb2"))
    #expect((200..<220).contains(medianMilliseconds(remoteUsers(&sim))))
    try sim.inject(.add(.dataCenter))
    #expect(medianMilliseconds(remoteUsers(&sim)) < 10 && sim.activeFaultTimelines.isEmpty)
  }

  @Test func aLeaderlessDataCenter_servesEveryKeyDuringAnOutageOfTheFirst() throws {
    var sim = try Clusters.two(
      east: 3, west: 0,
      settings + [
        ("storage.engine", "leaderless"), ("storage.n", "3"), ("storage.r", "1"),
        ("path.data_centers", "1"),
      ])
    try sim.inject(.add(.dataCenter))
    _ = remoteUsers(&sim)
    try sim.inject(.outage(location: "east"))
    let users = remoteUsers(&sim)
    #expect(users.ok > 150 && users.ok == users.operations)
  }

  /// Keys are streamed at 2,500 a second to a disk that stores 200 a second. Without back pressure,
  /// every key would time out and be sent again.
  @Test func aLeaderlessNode_withASlowDisk_finishesJoining() throws {
    var sim = try Clusters.two(
      east: 3, west: 0,
      [
        ("workload.rate", "10"), ("workload.keys", "3000"), ("host.workers", "1"),
        ("host.queue", "5000"), ("host.write_service", "constant 5ms"), ("cache.enabled", "false"),
      ])
    try sim.inject(.add(.shard))
    sim.run(seconds: 40)
    #expect(!sim.isChanging && sim.storageNodes.count == 4)
  }

  @Test func aNewLocation_takesHalfOfTheUsers() throws {
    var sim = try Clusters.one(settings + [("path.dns.ttl", "2s")])
    sim.run(seconds: 1)
    try sim.inject(.add(.dataCenter, location: "paris"))
    let users = remoteUsers(&sim)
    #expect(sim.locationNames == ["here", "paris"] && (160..<240).contains(users.ok))
    #expect(medianMilliseconds(users) < 10 && sim.metrics.outcomes.total.failed == 0)
  }
}
