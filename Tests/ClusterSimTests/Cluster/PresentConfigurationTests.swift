import Testing

@testable import ClusterSim

/// A new cluster that starts from `presentConfiguration` is like the running one.
@Suite struct PresentConfigurationTests {
  private static func cluster(
    _ settings: [String: String] = [:], plan: [(Double, Action)] = []
  ) throws -> Simulation {
    var configuration = ClusterConfiguration(
      name: "test", locations: [.init(name: "east"), .init(name: "west")],
      nodes: (1...4).map { .init(name: "n\($0)", location: $0 <= 2 ? "east" : "west") },
      actions: plan.map { TimedAction(at: .zero + .seconds($0), action: $1) })
    (configuration.settings.workload.rate, configuration.settings.workload.keys) = (20, 50)
    for (path, value) in settings { try configuration.settings.set(path, to: value) }
    return try Simulation(configuration)
  }

  private static func play(_ cluster: inout Simulation, _ actions: [Action], for seconds: Double)
    throws
  {
    for action in actions { try cluster.inject(action) }
    cluster.run(until: cluster.now + .seconds(seconds))
  }

  private static func reopened(_ cluster: Simulation) throws -> Simulation {
    var new = try Simulation(cluster.presentConfiguration())
    new.run(until: .zero + .seconds(0.1))
    #expect(new.injected.refusedActions.isEmpty)
    return new
  }

  @Test(arguments: Settings.Engine.allCases)
  func untouchedCluster_isItsOwnConfiguration(_ engine: Settings.Engine) throws {
    let cluster = try Self.cluster(
      ["storage.engine": engine.rawValue], plan: [(3, .kill(host: "n2")), (4, .heal(fault: 1))])
    #expect(cluster.presentConfiguration(keepsPlan: true) == cluster.configuration)
    #expect(cluster.presentConfiguration().actions.isEmpty)
  }

  @Test func settingsNodesAndFaults_carryOver() throws {
    var cluster = try Self.cluster()
    try Self.play(
      &cluster,
      [
        .set(path: "storage.r", value: "1"), .join(node: "n9", location: "west", weight: 2),
        .add(.cache, location: "east"),
      ], for: 7)
    try Self.play(&cluster, [.decommission(node: "n3")], for: 3)
    try Self.play(
      &cluster,
      [.kill(host: "n1"), .kill(host: "c-east"), .burst(factor: 2, length: .seconds(10))], for: 4)
    let present = cluster.presentConfiguration()
    #expect(present.nodes.map(\.name) == ["n1", "n2", "n4", "n9"] && present.nodes[3].weight == 2)
    #expect(present.settings.storage.r == 1 && present.settings.cache.servers == 2)
    #expect(
      try Self.reopened(cluster).activeFaultTimelines.map(\.action.text)
        == ["kill n1", "kill c-east-1", "burst x2 6s"])
  }

  @Test func partition_keepsItsSides_afterAJoin() throws {
    var cluster = try Self.cluster()
    try Self.play(
      &cluster, [.partition(.halves), .join(node: "n5", location: "west", weight: 1)], for: 1)
    let new = try Self.reopened(cluster)
    for one in cluster.storageViews {
      for other in cluster.storageViews {
        let ids = [one, other].map { new.hostID(named: $0.name)! }
        #expect(new.reachable(ids[0], ids[1]) == cluster.reachable(one.id, other.id))
      }
    }
  }

  @Test func promotedReplica_isThePrimaryFromTheStart() throws {
    var cluster = try Self.cluster(["storage.engine": "primary-replica", "storage.shards": "1"])
    try Self.play(&cluster, [.kill(host: "primary")], for: 8)
    let primary = try #require(cluster.latestLeadership(ofGroup: .first))
    try #require(primary.term > 1)
    let new = try Self.reopened(cluster)
    #expect(new.leaders.map { new.host($0).name } == [cluster.host(primary.host).name])
  }

  @Test func plan_continues_withTheFaultsNewNumbers() throws {
    var cluster = try Self.cluster(plan: [
      (1, .kill(host: "n1")), (2, .restart(host: "n1")), (2, .partition(.halves)),
      (5, .heal(fault: 2)),
    ])
    try Self.play(&cluster, [], for: 3)
    #expect(
      cluster.presentConfiguration(keepsPlan: true).actions == [
        TimedAction(at: .zero, action: .partition(.halves)),
        TimedAction(at: .zero + .seconds(2), action: .heal(fault: 1)),
      ])
  }

  /// The web tier and a write-back cache would hide the database's latency from the clients.
  @Test func probe_timesTheDatabaseAlone() throws {
    func latencies(_ settings: [String: String]) throws -> (probed: Double, clients: Double) {
      let writes = ["storage.w": "3", "workload.read_share": "0", "workload.rate": "100"]
      var fork = Fork(try Self.cluster(settings.merging(writes) { $1 }))
      fork.beginPhase()
      _ = fork.run(until: .zero + .seconds(5), events: .max)
      let metrics = fork.simulation.metrics
      return (
        try #require(metrics.probe?.databaseWrites.mean),
        try #require(metrics.total.writeLatency.mean)
      )
    }
    let alone = try latencies(["cache.enabled": "false"])
    #expect(alone.probed == alone.clients)
    for front in [["path.web.servers": "2"], ["cache.mode": "write-back"]] {
      let behind = try latencies(front)
      #expect(abs(behind.probed / alone.clients - 1) < 0.1, "\(front): \(behind), \(alone)")
      #expect(abs(behind.clients / alone.clients - 1) > 0.15, "\(front): \(behind), \(alone)")
    }
  }
}
