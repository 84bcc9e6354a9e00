import Testing

@testable import ClusterSim

/// Every copy of data takes keys ÷ rate, survives pauses and slow links, and goes to no silent host.
@Suite struct CopyTests {
  private func cluster(
    _ engine: Settings.Engine, _ more: KeyValuePairs<String, String> = [:]
  ) throws -> Simulation {
    var settings = Settings()
    settings.storage.engine = engine
    settings.storage.shards = 1
    settings.cache.enabled = false
    (settings.workload.keys, settings.workload.rate) = (2000, 20)
    (settings.ring.moveRate, settings.storage.cloneRate) = (200, 200)
    for (path, value) in more { try settings.set(path, to: value) }
    return try Simulation(
      ClusterConfiguration(
        name: "test", seed: 1, locations: [.init(name: "here")],
        nodes: (1...3).map { .init(name: "n\($0)", location: "here") }, settings: settings))
  }

  private static let large: KeyValuePairs = [
    "workload.keys": "20000", "ring.move_rate": "1000", "storage.clone_rate": "1000",
  ]

  /// Adds n4, applies the actions once it has some keys, and returns the seconds that its copy takes.
  private func timeToCopy(
    _ sim: inout Simulation, _ script: KeyValuePairs<Double, Action> = [:]
  ) throws -> Double {
    try sim.inject(.add(.replica, count: 1, location: nil))
    while sim.world.keysMoved == 0, sim.now < .zero + .seconds(20) { sim.run(seconds: 0.05) }
    let start = sim.now
    for (time, action) in script {
      sim.run(until: start + .seconds(time))
      try sim.inject(action)
    }
    while sim.isChanging, sim.now < start + .seconds(100) { sim.run(seconds: 0.05) }
    #expect(!sim.isChanging)
    return (sim.now - start).seconds
  }

  @Test(arguments: Settings.Engine.allCases)
  func copy_takesKeysOverRate_plusThePause(_ engine: Settings.Engine) throws {
    var (steady, paused) = (try cluster(engine, Self.large), try cluster(engine, Self.large))
    let time = try timeToCopy(&steady)
    let keys = steady.world.keysMoved
    #expect(engine == .leaderless ? (12_000...18_000).contains(keys) : keys == 20_000)
    #expect(abs(time - Double(keys) / 1000) < 0.7)
    let longer = try timeToCopy(&paused, [2: .freeze(host: "n4"), 7: .thaw(host: "n4")])
    #expect((4...5.7).contains(longer - time))
    #expect(paused.world.keysMoved == keys)
  }

  @Test(arguments: Settings.Engine.allCases)
  func copy_resumesAfterTheReceiverRestarts(_ engine: Settings.Engine) throws {
    var sim = try cluster(engine)
    let time = try timeToCopy(&sim, [6: .kill(host: "n4"), 8: .restart(host: "n4")])
    #expect(time < Double(sim.world.keysMoved) / 200 + 4 && sim.world.keysMoved <= 2000)
  }

  @Test(arguments: Settings.Engine.allCases)
  func copy_overASlowLink_ends(_ engine: Settings.Engine) throws {
    var sim = try cluster(engine, Self.large)
    #expect(try timeToCopy(&sim, [0: .delay(host: "n4", by: .seconds(1))]) < 80)
    #expect(sim.world.keysMoved <= 20_000)
  }

  @Test(arguments: [Settings.Engine.primaryReplica, .raft])
  func shardMove_takesKeysOverRate_andEndsOverASlowLink(_ engine: Settings.Engine) throws {
    for delay in [0.0, 1] {
      var sim = try cluster(
        engine,
        [
          "storage.shards": "2", "storage.shard_copy_rate": "200", "raft.election_min": "5s",
          "raft.election_max": "10s", "replication.lease": "10s", "membership.dead_after": "30s",
        ])
      sim.run(seconds: 2)
      if delay > 0 { try sim.inject(.delay(host: "n1", by: .seconds(delay))) }
      try sim.inject(.moveShard(shard: 1, group: GroupID(number: 2)))
      sim.run(seconds: 80)
      let move = try #require(sim.shardMoves.last)
      #expect(move.state == .moved)
      let time = (try #require(move.endedAt) - move.beganAt).seconds
      #expect(delay > 0 || abs(time - Double(move.keys) / 200) < 0.5)
    }
  }

  /// More is written during the snapshot than the log normally keeps.
  @Test(arguments: [Settings.Engine.primaryReplica, .raft])
  func wipedReplica_catchesUpAfterOneSnapshot(_ engine: Settings.Engine) throws {
    var sim = try cluster(
      engine,
      [
        "workload.rate": "200", "workload.read_share": "0%", "replication.log_limit": "50",
        "raft.snapshot_after": "50", "raft.start_with_leader": "true",
      ])
    try sim.play([1: .wipe(host: "n3"), 2: .restart(host: "n3")], until: 16)
    #expect(sim.copiedKeys == 2000 && sim.groups.servers.snapshots.isEmpty)
  }

  @Test func raisingN_givesEveryKeyItsReplicas_inKeysOverRate() throws {
    var sim = try cluster(
      .leaderless,
      [
        "storage.n": "1", "storage.r": "1", "storage.w": "1", "workload.rate": "0",
        "ring.move_rate": "500",
      ])
    try sim.play([1: .set(path: "storage.n", value: "3")], until: 3)
    #expect(sim.movement?.total == 4000 && abs(sim.world.keysMoved - 2000) < 100)
    sim.run(seconds: 2.5)
    #expect(sim.storageNodes.map { sim.world.hosts[$0.index].store.count } == [2000, 2000, 2000])
  }

  @Test func deadRaftLeader_getsOneSnapshot_whenItReturns() throws {
    var sim = try cluster(
      .raft,
      ["workload.rate": "200", "raft.snapshot_after": "20", "raft.start_with_leader": "true"])
    try sim.play([1: .kill(host: "n1")], until: 10)
    #expect(sim.raftMetrics?.snapshotsSent == 0)
    try sim.play([10: .restart(host: "n1")], until: 15)
    let share = try #require(sim.raftGroups[0].servers[0].snapshotProgress)
    #expect(abs(share - 0.5) < 0.1)
    sim.run(seconds: 10)
    #expect(sim.raftMetrics?.snapshotsSent == 1 && sim.raftGroups[0].servers[0].lag ?? .max < 5)
  }

  @Test func raftWithoutFsync_losesTheEndOfItsLogInAPowerFailure() throws {
    for fsync in [true, false] {
      var sim = try cluster(
        .raft,
        [
          "storage.fsync": "\(fsync)", "storage.sync_interval": "120s", "workload.keys": "50",
          "workload.read_share": "0%",
        ])
      try sim.play([5: .outage(location: "here"), 6: .heal(fault: nil)], until: 10)
      #expect(fsync ? sim.lostWrites.count == 0 : sim.lostWrites.count(.unsynced) > 20)
      #expect(sim.outcomes(over: 2).failed == 0 && sim.brokenInvariants == [])
      try sim.play([12: .set(path: "workload.rate", value: "0")], until: 13)
      #expect(sim.divergentKeys() == 0)
    }
  }

  @Test func failover_backsOffUntilTheVotesArrive() throws {
    var sim = try Clusters.two(
      east: 2, west: 1,
      [
        ("storage.engine", "primary-replica"), ("storage.shards", "1"),
        ("network.between", "150ms"), ("workload.rate", "10"),
      ])
    try sim.play([2: .kill(host: "n1")], until: 15)
    #expect(sim.failovers.count == 1 && sim.replicationMetrics?.led == 1)
  }

  @Test func action_thatStopsAllWrites_isWarnedOf() throws {
    var sim = try cluster(.leaderless)
    try sim.inject(.set(path: "storage.w", value: "4"))
    try sim.inject(.set(path: "storage.r", value: "1"))
    #expect(sim.actionWarnings.count == 1 && sim.actionWarnings[0].hasSuffix("every write fails"))
  }

  @Test func remove_isCheckedInAGroupThatHasNotStarted() throws {
    var sim = try cluster(
      .primaryReplica,
      [
        "replication.mode": "sync", "replication.decider": "controllers", "replication.voters": "3",
        "replication.min_in_sync": "3",
      ])
    try sim.inject(.add(.shard, count: 1, location: nil))
    #expect(throws: ActionError.self) { try sim.inject(.remove(host: "n6")) }
  }

  @Test func voter_canBeNamedInAPartition() throws {
    var sim = try cluster(
      .primaryReplica, ["replication.decider": "controllers", "replication.voters": "3"])
    try sim.inject(.partition(.nodes(["n1", "v1"])))
    let reached = ["v1", "v2", "n2"].map { sim.world.reachable(sim.id("n1"), sim.id($0)) }
    #expect(reached == [true, false, false])
  }
}
