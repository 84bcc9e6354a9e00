import Testing

@testable import ClusterSim

/// Tests the documented behavior of the engines with replica groups: routing, clocks, recovery,
/// replica placement and conflicts.
struct GroupEngineBehaviorTests {
  private func cluster(
    _ engine: String, east: Int = 4, west: Int = 4, _ more: [(String, String)] = []
  ) throws -> Simulation {
    try Clusters.two(
      east: east, west: west,
      [
        ("storage.engine", engine), ("cache.enabled", "false"), ("workload.rate", "400"),
        ("workload.read_share", "0.5"),
      ] + more)
  }

  /// Once a server is known to be dead and others lead its groups, nodes outside these groups send
  /// requests only to live servers.
  @Test func raft_deadServer_getsNoRequests() throws {
    var simulation = try cluster("raft")
    simulation.run(seconds: 3)
    try simulation.inject(.kill(host: "n3"))
    simulation.run(seconds: 6)
    let before = simulation.metrics.total
    simulation.run(seconds: 10)
    let after = simulation.metrics.total
    #expect(after.ok - before.ok > 3500)
    #expect(after.fail + after.info == before.fail + before.info)
  }

  /// A cluster that starts with fewer nodes than N fills its groups as nodes join.
  @Test func smallCluster_growsToNServersAGroup() throws {
    for engine in Settings.Engine.allCases where engine != .leaderless {
      var simulation = try cluster(engine.rawValue, east: 1, west: 1, [("storage.n", "3")])
      simulation.run(seconds: 1)
      let before = simulation.groups.servers.groups.groupIDs.map {
        simulation.groups.servers.hosts(ofGroup: $0).count
      }
      try simulation.inject(.join(node: "n3", location: "west", weight: 1))
      simulation.run(seconds: 20)
      let after = simulation.groups.servers.groups.groupIDs.map {
        simulation.groups.servers.hosts(ofGroup: $0).count
      }
      #expect(before.allSatisfy { $0 == 2 } && after.allSatisfy { $0 == 3 }, "\(engine.rawValue)")
      let conflicts = simulation.world.ledger.lost.count(.conflict)
      #expect(simulation.movement == nil && simulation.lostAcknowledgedWrites() == conflicts)
      #expect(conflicts == 0 || engine == .multiPrimary)
    }
  }

  /// The clock for leases and timeouts never goes back, neither when a drift begins nor when it
  /// ends, and it ignores steps of the wall clock.
  @Test func logClock_neverGoesBack() throws {
    var simulation = try cluster("primary-replica")
    let node = simulation.id("n1")
    var last = simulation.world.clock(of: node)
    for change: Action? in [
      .skew(host: "n1", offset: .seconds(8), drift: 0.1), .recover(host: "n1"),
      .skew(host: "n1", offset: .zero - .seconds(8), drift: -0.1), .recover(host: "n1"), nil,
    ] {
      if let change { try simulation.inject(change) }
      #expect(simulation.world.clock(of: node) >= last)
      let from = (simulation.world.clock(of: node), simulation.now)
      simulation.run(seconds: 5)
      let passed = SimDuration(nanoseconds: simulation.world.clock(of: node) - from.0)
      #expect((4.4...5.6).contains(passed.seconds))
      last = simulation.world.clock(of: node)
    }
  }

  /// A timer of 1.1 s fires after 1 s on a clock that gains a tenth, and after 1.1 / .9 s on one
  /// that loses a tenth. It never fires early by its own clock.
  @Test func timers_followTheHostClock() {
    let span: Int64 = 1_100_000_000
    for (drift, expected) in [(0.1, 1e9), (-0.1, 1.1e9 / 0.9), (0, 1.1e9)] {
      let clock = HostClock(drift: drift, since: 7)
      let moment = clock.moment(after: span, from: 7)
      #expect(abs(Double(moment - 7) - expected) <= 1)
      #expect(clock.monotonic(at: moment) >= clock.monotonic(at: 7) + span)
    }
    #expect(HostClock(drift: 0.1).moment(after: .max, from: 5) < .max)
    #expect(HostClock(drift: 0.1).moment(after: -3, from: 5) == 5)
  }

  /// Four servers with fast clocks elect a leader sooner than four with accurate clocks.
  @Test func raft_fastClocks_electSooner() throws {
    var gaps: [Double] = []
    for drift in [0, 0.1] {
      var simulation = try cluster(
        "raft", east: 5, west: 0,
        [
          ("storage.n", "5"), ("storage.shards", "1"), ("raft.election_min", "1000ms"),
          ("raft.election_max", "1100ms"), ("workload.rate", "1"),
        ])
      simulation.run(seconds: 5)
      for node in simulation.storageNodes where drift > 0 {
        try simulation.inject(
          .skew(host: simulation.host(node).name, offset: .zero, drift: drift))
      }
      simulation.run(seconds: 1)
      let leader = try #require(simulation.raftGroups[0].leader)
      try simulation.inject(.kill(host: simulation.host(leader).name))
      let from = simulation.now
      while simulation.raftGroups[0].leader.map({ $0 == leader }) ?? true {
        simulation.run(seconds: 0.001)
      }
      gaps.append((simulation.now - from).seconds)
    }
    #expect(gaps[1] < 0.96 * gaps[0], "\(gaps)")
  }

  @Test func spread_isRespectedByEveryEngine() throws {
    for engine in ["raft", "primary-replica", "multi-primary"] {
      let simulation = try cluster(engine, [("storage.n", "2"), ("ring.spread", "location")])
      for group in GroupID.all(simulation.settings.storage.shards) {
        let hosts = simulation.groups.servers.hosts(ofGroup: group)
        let locations = Set(hosts.map { simulation.host($0).location })
        #expect(hosts.count == 2 && locations.count == 2, "\(engine) \(group)")
      }
    }
  }

  /// A partition counts as recovered not when it heals, but once each group has one leader and
  /// every server has caught up.
  @Test func recovered_waitsForTheGroups() throws {
    for (engine, more) in [
      ("raft", [("storage.n", "5")]),
      ("primary-replica", [("storage.n", "3"), ("replication.fencing", "false")]),
      ("multi-primary", [("storage.n", "3")]),
    ] {
      var simulation = try cluster(engine, east: 3, west: 2, more)
      simulation.run(seconds: 2)
      try simulation.inject(.partition(.halves))
      simulation.run(seconds: 8)
      try simulation.inject(.heal(fault: nil))
      #expect(
        !simulation.groups.servers.marks.isEmpty && !groupsAreRecovered(&simulation), "\(engine)")
      for _ in 0..<400 where simulation.faults.contains(where: { $0.recovered == nil }) {
        simulation.run(seconds: 0.05)
      }
      #expect(simulation.faults.allSatisfy { $0.recovered != nil }, "\(engine)")
      #expect(groupsAreRecovered(&simulation), "\(engine)")
      if engine == "raft" {
        #expect(simulation.raftGroups.allSatisfy { $0.leader != nil })
      } else if engine == "primary-replica" {
        #expect(simulation.replicaGroups.allSatisfy { $0.count(where: \.isServing) == 1 })
      }
      // Every write missed during the partition has since been replicated.
      try simulation.inject(.set(path: "workload.rate", value: "0"))
      simulation.run(seconds: 2)
      #expect(simulation.divergentKeys() == 0, "\(engine)")
    }
  }

  /// A conflict is an acknowledged write that lost to a concurrent one. Raft has none, and with
  /// several primaries their count equals the writes lost for that cause.
  @Test func conflicts_countWritesLostToConcurrentOnes() throws {
    let hot = [("workload.keys", "5"), ("workload.rate", "800"), ("workload.read_share", "0.1")]
    var raft = try cluster("raft", hot)
    raft.run(seconds: 10)
    #expect(raft.metrics.total.conflicts == 0 && raft.metrics.total.ok > 5000)
    var peers = try cluster("multi-primary", hot)
    peers.run(seconds: 10)
    let lost = peers.lostWrites.count(.conflict)
    #expect(lost > 100 && peers.metrics.total.conflicts == lost)
  }

  @Test func warnings_nameUnworkableSettings() throws {
    func warnings(_ changes: [(String, String)]) throws -> [String] {
      try Clusters.two(east: 4, west: 4, changes).configuration.warnings.flatMap(\.paths)
    }
    #expect(try warnings([]).isEmpty)
    #expect(try warnings([("storage.n", "16")]).contains("storage.n"))
    #expect(try warnings([("storage.r", "4")]).contains("storage.r"))
    #expect(try warnings([("storage.n", "8"), ("storage.w", "8")]).isEmpty)
    #expect(
      try warnings([("storage.engine", "raft"), ("raft.election_min", "400ms")])
        == ["raft.election_min", "raft.election_max"])
    #expect(
      try warnings([
        ("workload.families", "true"), ("workload.users_share", "80%"),
        ("workload.orders_share", "80%"),
      ]) == ["workload.users_share", "workload.orders_share"])
  }

  /// Raft's shortest timeout is 150ms, and a primary holds its lease for 900ms.
  @Test(arguments: [
    ("storage.write_level=local_one", "storage.write_level"),
    ("storage.write_level=local_one storage.n=5", nil),
    ("storage.write_level=local_one ring.spread=location", nil),
    ("storage.engine=raft raft.ticks=true raft.heartbeat=76ms", "raft.heartbeat"),
    ("storage.engine=raft raft.ticks=true raft.heartbeat=75ms", nil),
    ("storage.engine=primary-replica replication.heartbeat=900ms", "replication.lease"),
    ("storage.engine=primary-replica replication.heartbeat=800ms", nil),
    ("storage.engine=raft network.between=130ms", nil),
  ])
  func warning_beginsWhereTheSettingsFail(_ settings: String, _ path: String?) throws {
    let warnings = try Clusters.two(east: 4, west: 4, changes(settings)).configuration.warnings
    #expect(warnings.first?.paths.first == path)
  }

  private func changes(_ settings: String) -> [(String, String)] {
    settings.split(separator: " ").map { $0.split(separator: "=") }
      .map { (String($0[0]), String($0[1])) }
  }

  private func groupsAreRecovered(_ simulation: inout Simulation) -> Bool {
    simulation.state.groupsHaveRecovered()
  }
}
