import Testing

@testable import ClusterSim

/// Faults that went wrong only together with another feature.
@Suite struct CombinedFaultTests {
  @Test func replicaThatRejectsReads_isNotRepaired() throws {
    var sim = try Clusters.local(
      nodes: 3, ["workload.rate": "1000", "workload.read_share": "100%", "host.queue": "20"])
    try sim.play([0.5: .slow(host: "n3", factor: 100)], until: 3)
    #expect(sim.world.hosts[sim.id("n3").index].workers.waiting.count > 10)
    #expect(sim.quorum.readRepairs == 0)
  }

  @Test func secondLossyFault_replacesTheFirst() throws {
    var sim = try Clusters.local(nodes: 3)
    let fault = Action.lossy(host: "n1", share: 0.2)
    try sim.play([0: fault, 0.1: fault], until: 0.1)
    var stream = RandomStream(seed: 1, purpose: 0)
    let network = sim.world.network
    let lost = (0..<10_000).count { _ in
      network.loses(sim.id("n1"), sim.id("n2"), general: 0, &stream)
    }
    #expect(abs(lost - 2000) < 160 && sim.activeFaultTimelines.count == 1)
  }

  /// The three replicas in the west and the cloud detect the partition at different times, and all
  /// three must vote for one of them.
  @Test func competingCandidates_electAPrimaryAtTheFirstAttempts() throws {
    var start = try Clusters.two(
      east: 2, west: 3,
      [
        ("storage.engine", "primary-replica"), ("storage.n", "5"), ("storage.shards", "1"),
        ("network.local", "30ms"), ("workload.rate", "0"),
      ])
    for _ in 0..<100 {
      start.run(seconds: 0.137)
      var sim = start
      try sim.inject(.partition(.dataCenter(location: "east")))
      sim.run(seconds: 5)
      #expect(sim.failovers.last?.readyAt != nil, "partition at \(start.now)")
    }
  }

  /// n2 becomes the primary with a directory from before the move, and n1 owns the directory.
  @Test func staleRoute_isCorrected_withoutTheDirectorysOwner() throws {
    var sim = try Clusters.local(
      nodes: 6,
      [
        "storage.engine": "primary-replica", "storage.shards": "2", "workload.rate": "100",
        "workload.keys": "50", "client.routing": "direct", "storage.timeout": "30s",
        "client.timeout": "30s",
      ])
    let owners = sim.replicaGroups.map { $0[0].host }
    let target = GroupID(index: try #require(owners.firstIndex(of: sim.id("n1"))))
    let shard = try #require(sim.shards.first { $0.group != target })
    try sim.play(
      [0.5: .moveShard(shard: shard.number, group: target), 2: .kill(host: "n1")], until: 9)
    let before = sim.metrics.total
    sim.run(seconds: 3)
    let recent = sim.metrics.total.since(before)
    #expect(sim.shardMoves.last?.state == .moved && abs(recent.ok - recent.begun) <= 3)
  }

  @Test func eventsThatTakeNoTime_stopTheRun() throws {
    var sim = try Clusters.local(nodes: 3)
    sim.world.standstill.limit = 100_000
    for _ in 0..<300_000 { sim.world.queue.push(time: 1000, kind: .recoveryCheck) }
    sim.run(seconds: 1)
    #expect(sim.overload?.contains("without taking time") == true && sim.eventsProcessed < 300_000)
  }
}
