import Testing

@testable import ClusterSim

/// Raft on disks that are wiped, and in a group that shrinks to one voter.
@Suite struct RaftWipeTests {
  private func cluster(nodes: Int = 3, seed: UInt64 = 1, rate: Int = 100) throws -> Simulation {
    try Clusters.local(
      nodes: nodes, seed: seed,
      [
        "storage.engine": "raft", "storage.shards": "1", "storage.n": "\(nodes)",
        "raft.start_with_leader": "true", "workload.rate": "\(rate)", "workload.keys": "50",
        "workload.read_share": "50%",
      ])
  }

  private func expectRecovery(_ sim: inout Simulation) throws {
    let recent = sim.outcomes(over: 2)
    #expect(recent.failed == 0 && recent.fresh > 0)
    try sim.inject(.set(path: "workload.rate", value: "0"))
    sim.run(seconds: 2)
    #expect(sim.divergentKeys() == 0)
  }

  /// The write is on n1 and n2. Once n1 is wiped, n1 and n3 form a majority that never saw it.
  @Test(arguments: [Action.freeze(host: "n2"), .kill(host: "n2")])
  func majorityWithoutAWrite_losesExactlyThatWrite(_ stop: Action) throws {
    var sim = try cluster(rate: 0)
    try sim.play(
      [
        1: .write(key: "user:1", via: "n1"), 2: .kill(host: "n3"),
        3: .write(key: "user:2", via: "n1"), 4: stop, 5: .wipe(host: "n1"),
        6: .restart(host: "n1"), 6.01: .restart(host: "n3"), 10: .recover(host: "n2"),
      ], until: 15)
    #expect(sim.lostWrites.latest.map(\.key) == ["user:2"])
    #expect(sim.lostWrites.count(.wiped) == 1 && sim.divergentKeys() == 0)
  }

  @Test(arguments: UInt64(1)...6)
  func afterLosingWrites_theGroupServesAgain(_ seed: UInt64) throws {
    var sim = try cluster(seed: seed)
    try sim.play(
      [
        3: .kill(host: "n3"), 6: .freeze(host: "n2"), 7: .wipe(host: "n1"),
        8: .restart(host: "n1"), 8.01: .restart(host: "n3"), 12: .thaw(host: "n2"),
      ], until: 16)
    #expect(sim.lostWrites.count > 0 && sim.lostWrites.count == sim.lostWrites.count(.wiped))
    try expectRecovery(&sim)
  }

  /// The two wiped servers start again from term 1, in which n3 already has other entries.
  @Test func aTermThatIsUsedTwice_leavesNoReplicaBehind() throws {
    var sim = try cluster()
    try sim.play(
      [
        2: .kill(host: "n3"), 2.1: .wipe(host: "n1"), 2.2: .wipe(host: "n2"),
        3: .restart(host: "n1"), 3.01: .restart(host: "n2"), 5: .restart(host: "n3"),
      ], until: 12)
    #expect(sim.lostWrites.count > 0 && sim.lostWrites.count == sim.lostWrites.count(.wiped))
    try expectRecovery(&sim)
  }

  /// Without writes, the new leader's log stays shorter than what n3 has applied.
  @Test func aTermThatIsUsedTwice_isNoticedWithoutTraffic() throws {
    var sim = try cluster()
    try sim.play(
      [
        1: .set(path: "workload.rate", value: "0"), 2: .kill(host: "n3"), 2.1: .wipe(host: "n1"),
        2.2: .wipe(host: "n2"), 3: .restart(host: "n1"), 3.01: .restart(host: "n2"),
        5: .restart(host: "n3"),
      ], until: 12)
    #expect(sim.raftGroups[0].servers.allSatisfy { $0.term == 1 })
    #expect(sim.lostWrites.count > 0 && sim.divergentKeys() == 0)
  }

  @Test func wipedFollower_getsEveryKeyBack_andCountsAgain() throws {
    var sim = try cluster(rate: 20)
    try sim.play([2: .wipe(host: "n3"), 3: .restart(host: "n3")], until: 4)
    #expect(sim.world.hosts[sim.id("n3").index].store.count == 50)
    try sim.play([4: .kill(host: "n2")], until: 8)
    #expect(sim.lostAcknowledgedWrites() == 0)
    #expect(sim.outcomes(over: 2).failed == 0)
  }

  /// A server's applied entries contradict its leader's log. Only a loss in its own group explains that.
  @Test(arguments: GroupID.all(2))
  func wipe_excusesLostEntries_onlyInItsOwnGroup(_ group: GroupID) throws {
    var sim = try Clusters.local(
      nodes: 4, ["storage.engine": "raft", "storage.shards": "2", "workload.rate": "0"])
    let servers = sim.groups.servers
    let victim = try #require(
      servers.hosts(ofGroup: .first).first {
        !servers.hosts(ofGroup: GroupID(index: 1)).contains($0)
      })
    try sim.play([1: .wipe(host: sim.host(victim).name)], until: 2)
    var raft = try #require(sim.groups.engine as? RaftEngine)
    var (later, world) = (sim.groups.servers, sim.world)
    raft.discardState(later.present(group)[1], &later, &world)
    #expect(raft.isSafetyBroken == (group != .first))
  }

  /// All logs are still empty, so only the initial keys tell the servers apart.
  @Test(arguments: UInt64(1)...8)
  func serverWipedBeforeTheFirstElection_doesNotWinIt(_ seed: UInt64) throws {
    var sim = try Clusters.local(
      nodes: 3, seed: seed,
      [
        "storage.engine": "raft", "storage.shards": "1", "workload.rate": "0",
        "workload.keys": "50",
      ])
    try sim.play([0: .wipe(host: "n1"), 0.01: .restart(host: "n1")], until: 4)
    #expect(sim.storageNodes.allSatisfy { sim.world.hosts[$0.index].store.count == 50 })
  }

  @Test func lastVoter_servesTheReadsThatWaitedForItsPeer() throws {
    var sim = try cluster(nodes: 2, rate: 600)
    try sim.play(
      [1: .partition(.isolate(node: "n2")), 1.01: .remove(host: "n2")],
      until: 8)
    let recent = sim.outcomes(over: 2)
    #expect(recent.failed == 0 && recent.fresh > 0)
  }
}
