import Testing

@testable import ClusterSim

/// Shards that move between groups with a primary while clients run.
@Suite("Shards that move between primaries")
struct ReplicaShardMoveTests {
  private func cluster(
    seed: UInt64 = 1, _ mode: Settings.ReplicationMode = .async,
    _ change: (inout Settings) -> Void = { _ in }
  ) throws -> Simulation {
    try Simulation(
      ShardClusters.configuration(.primaryReplica, seed: seed) {
        $0.replication.mode = mode
        $0.membership.suspectAfter = .milliseconds(500)
        $0.membership.deadAfter = .milliseconds(500)
        change(&$0)
      })
  }

  /// Every key is copied once and counted, no request fails, and no read is stale. Writes block
  /// during freeze, settle, release and own: four round trips, each plus the ship delay in modes
  /// that have one (20ms by default; the limit is 250ms).
  @Test func move_underLoad_losesNothing_andBlocksWritesBriefly() throws {
    for mode in Settings.ReplicationMode.allCases {
      var simulation = try cluster(mode)
      simulation.run(until: .zero + .seconds(3))
      let held = simulation.shards.first { $0.number == 2 }!.keys
      let before = simulation.bytesMoved
      try simulation.inject(.moveShard(shard: 2, group: GroupID(number: 4)))
      ShardClusters.finishMove(&simulation, within: .seconds(20))
      let move = try #require(simulation.shardMoves.last)
      #expect(move.state == .moved, "\(mode)")
      #expect(
        move.keys - move.keysCopiedWhileFrozen == held, "\(mode): \(move.keys) copied, \(held) held"
      )
      #expect(simulation.bytesMoved - before == move.keys * 1024)
      #expect(try #require(move.writesWaited) < .milliseconds(250), "\(mode)")
      let copied = try #require(move.endedAt) - move.beganAt
      #expect(copied.seconds > Double(held - 20) / 400)
      #expect(simulation.shards.first { $0.number == 2 }!.group.number == 4)
      simulation.run(until: simulation.now + .seconds(3))
      try ShardClusters.settle(&simulation)
      #expect(simulation.lostAcknowledgedWrites() == 0)
      #expect(simulation.metrics.total.fail == 0 && simulation.metrics.total.info == 0, "\(mode)")
      #expect(simulation.metrics.total.stale == 0, "\(mode)")
      #expect(simulation.divergentKeys() == 0, "\(mode)")
      #expect(simulation.routing.stale > 0 && simulation.routing.told > 0)
      #expect(simulation.storageNodes.allSatisfy { simulation.routeEpoch(of: $0) == 2 })
      #expect(simulation.messagesBalance)
    }
  }

  /// Moves a shard away and back, then a part of it. Writes after a move are newer, even if the
  /// group's log has advanced in between, and nodes outside the shard's group keep none of its
  /// keys.
  @Test func backAndForth_withASplit_newestWriteStays() throws {
    var simulation = try cluster(.sync)
    simulation.run(until: .zero + .seconds(1))
    let steps: [Action] = [
      .moveShard(shard: 1, group: GroupID(number: 3)),
      .moveShard(shard: 1, group: GroupID(number: 1)), .splitShard(shard: 1),
      .moveShard(shard: 5, group: GroupID(number: 2)),
      .moveShard(shard: 1, group: GroupID(number: 4)),
      .moveShard(shard: 5, group: GroupID(number: 1)),
    ]
    for step in steps {
      try simulation.inject(step)
      ShardClusters.finishMove(&simulation, within: .seconds(20))
      simulation.run(until: simulation.now + .seconds(0.5))
    }
    try ShardClusters.settle(&simulation)
    #expect(simulation.shardMoves.map(\.state.rawValue) == [String](repeating: "moved", count: 5))
    #expect(simulation.directoryEpoch == 7)
    #expect(simulation.divergentKeys() == 0 && simulation.lostAcknowledgedWrites() == 0)
    #expect(simulation.metrics.total.stale == 0 && simulation.metrics.total.fail == 0)
    var foreign: [String] = []
    for key in 0..<UInt32(200) {
      let replicas = simulation.groups.servers.replicaNodes(of: key, simulation.world)
      for node in simulation.storageNodes
      where !replicas.contains(node)
        && simulation.world.hosts[node.index].store.get(key).version != .none
      {
        foreign.append("\(simulation.world.keys.names[Int(key)]) on \(simulation.host(node).name)")
      }
    }
    #expect(foreign == [])
  }

  /// The source's or the target's primary dies during the move. The move either continues under a
  /// new primary or is canceled, and no write acknowledged in sync mode is lost.
  @Test func primaryDies_midMove_theMoveIsAtomic() throws {
    var wrong: [String] = []
    var ends: [String] = []
    for seed in 1...12 as ClosedRange<UInt64> {
      var simulation = try cluster(seed: seed, seed % 3 == 0 ? .async : .sync) {
        $0.storage.shardCopyRate = 60
        $0.storage.shardMoveTimeout = .seconds(seed < 7 ? 1 : 10)
      }
      simulation.run(until: .zero + .seconds(2))
      try simulation.inject(.moveShard(shard: 2, group: GroupID(number: 4)))
      simulation.run(until: simulation.now + .milliseconds(Int64(seed * 83)))
      let group = simulation.replicaGroups[seed % 2 == 0 ? 1 : 3]
      let victim = try #require(group.first { $0.role == .primary }).host
      try simulation.inject(.kill(host: simulation.host(victim).name))
      ShardClusters.finishMove(&simulation, within: .seconds(10))
      try simulation.inject(.restart(host: simulation.host(victim).name))
      ShardClusters.finishMove(&simulation, within: .seconds(20))
      simulation.run(until: simulation.now + .seconds(3))
      try ShardClusters.settle(&simulation)
      let move = simulation.shardMoves.last!
      ends.append(move.state.rawValue)
      let owner = simulation.shards.first { $0.number == 2 }!.group.number
      if !move.isOver || owner != (move.state == .moved ? 4 : 2)
        || seed % 3 != 0 && simulation.lostAcknowledgedWrites() > 0
        || simulation.divergentKeys() > 0 || !simulation.unservedShards.isEmpty
      {
        wrong.append(
          "seed \(seed): \(move.state), group \(owner), lost "
            + "\(simulation.lostAcknowledgedWrites()), \(simulation.divergentKeys()) keys differ")
      }
    }
    #expect(wrong.isEmpty)
    #expect(ends.contains("moved") && ends.contains("called off"), "\(ends)")
  }
}
