import Testing

@testable import ClusterSim

/// Shards that are split and moved in a running Raft cluster.
@Suite("Shards that move while clients run")
struct ShardMovingTests {
  private func cluster(
    seed: UInt64 = 1, _ change: (inout Settings) -> Void = { _ in }
  ) -> ClusterConfiguration {
    ShardClusters.configuration(.raft, seed: seed, change)
  }

  private func finishMove(_ simulation: inout Simulation, within limit: SimDuration) {
    let end = simulation.now + limit
    while simulation.now < end, simulation.shardMoves.contains(where: { !$0.isOver }) {
      simulation.run(until: simulation.now + .milliseconds(100))
    }
  }

  /// All of the shard's keys are copied, no write is lost, and every request succeeds. Writes block
  /// for one commit each of freeze, settle, release and own (13ms measured; the limit is 100ms).
  @Test func move_underLoad_losesNothing_andBlocksWritesBriefly() throws {
    for sharding in [Settings.Sharding.hash, .range] {
      var simulation = try Simulation(cluster { $0.storage.sharding = sharding })
      simulation.run(until: .zero + .seconds(3))
      let held = simulation.shards.first { $0.number == 2 }!.keys
      try simulation.inject(.moveShard(shard: 2, group: GroupID(number: 4)))
      finishMove(&simulation, within: .seconds(20))
      let move = try #require(simulation.shardMoves.last)
      #expect(move.state == .moved)
      #expect(move.keys - move.keysCopiedWhileFrozen == held, "\(move.keys) copied, \(held) held")
      #expect(try #require(move.writesWaited) < .milliseconds(100))
      // At 400 keys a second: no faster than the rate, less the last batch.
      let copied = try #require(move.endedAt) - move.beganAt
      #expect(copied.seconds > Double(held - 20) / 400)
      #expect(simulation.shards.first { $0.number == 2 }!.group.number == 4)
      simulation.run(until: simulation.now + .seconds(3))
      try ShardClusters.settle(&simulation)
      #expect(simulation.lostAcknowledgedWrites() == 0)
      #expect(simulation.metrics.total.fail == 0 && simulation.metrics.total.info == 0)
      #expect(simulation.metrics.total.stale == 0)
      #expect(simulation.replicasConverged)
      #expect(simulation.routing.stale > 0 && simulation.routing.told > 0)
      // Every node except the directory's owner got the new directory once.
      #expect(
        simulation.storageNodes.allSatisfy { simulation.routeEpoch(of: $0) == 2 },
        "\(simulation.storageNodes.map { simulation.routeEpoch(of: $0)! })")
    }
  }

  /// The load on range shards follows the popularity of their keys, while hash shards have nearly
  /// equal load except for the hottest key. The loads add up to the requests that the groups
  /// served. With Zipf over 200 keys and theta 0.99, each share is within 0.02 of the
  /// distribution's (3 standard errors for about 4,000 requests).
  @Test func load_rangeAndHash_isThatOfTheKeys() throws {
    for sharding in [Settings.Sharding.range, .hash] {
      var simulation = try Simulation(cluster { $0.storage.sharding = sharding })
      simulation.run(until: .zero + .seconds(10))
      var expected = [Double](repeating: 0, count: 4)
      for key in 0..<200 {
        expected[simulation.world.shardGroup(of: UInt32(key))] += simulation.clients.sampler
          .probability(of: key)
      }
      let served = simulation.shards.map(\.served)
      let sum = Double(served.reduce(0, +))
      #expect(sum > 3900 && Int(sum) <= simulation.metrics.total.ok + 20)
      for (shard, count) in zip(simulation.shards, served) {
        #expect(
          abs(Double(count) / sum - expected[shard.group]) < 0.02,
          "\(sharding) shard \(shard.number): \(Double(count) / sum), \(expected)")
      }
    }
  }

  @Test func split_thenMoveOfThePart_halvesTheShard() throws {
    var simulation = try Simulation(cluster { $0.storage.sharding = .range })
    simulation.run(until: .zero + .seconds(2))
    try simulation.inject(.splitShard(shard: 1))
    #expect(simulation.shards.map(\.keys) == [25, 25, 50, 50, 50])
    #expect(simulation.shards.map(\.number) == [1, 5, 2, 3, 4])
    #expect(simulation.shards.map(\.group.number) == [1, 1, 2, 3, 4])
    try simulation.inject(.moveShard(shard: 5, group: GroupID(number: 3)))
    finishMove(&simulation, within: .seconds(20))
    #expect(simulation.shards.map(\.group.number) == [1, 3, 2, 3, 4])
    simulation.run(until: simulation.now + .seconds(2))
    try ShardClusters.settle(&simulation)
    #expect(simulation.lostAcknowledgedWrites() == 0 && simulation.metrics.total.fail == 0)
    #expect(simulation.replicasConverged)
  }

  /// The directory's owner becomes unreachable after the move. A node with the old directory gets
  /// the new one from the group that gave the shard away.
  @Test func directoryUnreachable_staleRoutesAreStillCorrected() throws {
    var simulation = try Simulation(cluster { $0.workload.rate = 0 })
    simulation.run(until: .zero + .seconds(2))
    try simulation.inject(.moveShard(shard: 2, group: GroupID(number: 4)))
    finishMove(&simulation, within: .seconds(20))
    let directoryOwner = simulation.host(try #require(simulation.directoryOwner)).name
    #expect(directoryOwner == "n1")
    try simulation.inject(.partition(.isolate(node: directoryOwner)))
    // Long enough for the groups to have leaders on the other side.
    simulation.run(until: simulation.now + .seconds(5))
    let moved = (1...200).map { "user:\($0)" }.filter { key in
      simulation.world.sharded!.shardOfKey[Int(simulation.world.keys.number(of: key)!)] == 1
    }
    let stayed = (1...200).map { "user:\($0)" }.filter { !moved.contains($0) }
    func successfulReads(_ keys: ArraySlice<String>, via node: String) throws -> Int {
      let before = simulation.metrics.total.ok
      for key in keys { try simulation.inject(.read(key: key, via: node)) }
      simulation.run(until: simulation.now + .seconds(3))
      return simulation.metrics.total.ok - before
    }
    #expect(try successfulReads(stayed.prefix(10), via: "n3") == 10)
    #expect(simulation.routing.stale == 0 && simulation.routing.told == 0)
    #expect(try successfulReads(moved.prefix(10), via: "n3") == 10)
    #expect(simulation.routing.stale > 0)
    #expect(simulation.routeEpoch(of: simulation.id("n3")) == simulation.directoryEpoch)
  }

  /// The leader of the source or target group dies during the copy. The move either continues under
  /// the next leader or is canceled. It is never half done, and nothing is lost.
  @Test func leaderDies_midMove_theMoveIsAtomic() throws {
    var wrong: [String] = []
    var ends: [String] = []
    for seed in 1...12 as ClosedRange<UInt64> {
      var simulation = try Simulation(
        cluster(seed: seed) {
          $0.storage.shardCopyRate = 60
          $0.storage.shardMoveTimeout = .seconds(1)
        })
      simulation.run(until: .zero + .seconds(2))
      try simulation.inject(.moveShard(shard: 2, group: GroupID(number: 4)))
      simulation.run(until: simulation.now + .milliseconds(Int64(seed * 83)))
      let victim = simulation.raftGroups[seed % 2 == 0 ? 1 : 3].leader!
      try simulation.inject(.kill(host: simulation.host(victim).name))
      finishMove(&simulation, within: .seconds(10))
      try simulation.inject(.restart(host: simulation.host(victim).name))
      finishMove(&simulation, within: .seconds(20))
      simulation.run(until: simulation.now + .seconds(3))
      try ShardClusters.settle(&simulation)
      let move = simulation.shardMoves.last!
      ends.append(move.state.rawValue)
      let group = simulation.shards.first { $0.number == 2 }!.group.number
      if !move.isOver || group != (move.state == .moved ? 4 : 2)
        || simulation.lostAcknowledgedWrites() > 0 || simulation.metrics.total.stale > 0
        || !simulation.replicasConverged
      {
        wrong.append(
          "seed \(seed): \(move.state), group \(group), lost "
            + "\(simulation.lostAcknowledgedWrites()), stale \(simulation.metrics.total.stale), "
            + "\(simulation.divergentKeys()) keys differ")
      }
    }
    #expect(wrong.isEmpty)
    #expect(ends.contains("moved"))
  }

  @Test func invalidActions_areRejectedInOneLine() throws {
    func refusal(_ action: Action, _ change: (inout Settings) -> Void) throws -> String {
      var simulation = try Simulation(cluster(change))
      simulation.run(until: .zero + .seconds(1))
      do {
        try simulation.inject(action)
        return "done"
      } catch { return error.message }
    }
    #expect(
      try refusal(.splitShard(shard: nil)) { $0.storage.engine = .leaderless }
        == "a leaderless cluster has no shards; use `join`, `decommission` or `split` instead"
    )
    #expect(
      try refusal(.moveShard(shard: 9, group: GroupID(number: 2))) { _ in }
        == "the shard number must be from 1 to 4")
    #expect(
      try refusal(.moveShard(shard: 2, group: GroupID(number: 2))) { _ in }
        == "the shard is already in that group")
    #expect(try refusal(.splitShard(shard: 1)) { $0.storage.engine = .multiPrimary } == "done")
  }
}
