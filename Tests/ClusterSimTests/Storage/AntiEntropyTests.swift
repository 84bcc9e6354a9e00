import Testing

@testable import ClusterSim

/// Tests what each of the three repair mechanisms fixes, and what anti-entropy costs.
@Suite struct AntiEntropyTests {
  /// Five nodes that each replicate all 60 keys, with no clients and only the given repair
  /// mechanisms.
  private func cluster(
    hints: Bool = false, readRepair: Bool = false, antiEntropy: Bool = false,
    _ more: [(String, String)] = []
  ) throws -> Simulation {
    try Clusters.two(
      east: 3, west: 2, seed: 5,
      [
        ("cache.enabled", "false"), ("workload.rate", "0"), ("storage.n", "5"),
        ("workload.keys", "60"), ("storage.hints", "\(hints)"),
        ("storage.read_repair", "\(readRepair)"), ("storage.anti_entropy", "\(antiEntropy)"),
      ] + more)
  }

  /// n5 misses writes of the keys 1 to 20, and n4 loses its whole disk.
  private func damage(_ sim: inout Simulation) throws {
    sim.run(seconds: 1)
    try sim.inject(.kill(host: "n5"))
    sim.run(seconds: 8)
    for key in 1...20 {
      try sim.inject(.write(key: "user:\(key)", via: "n1"))
      sim.run(seconds: 0.05)
    }
    sim.run(seconds: 1)
    #expect(sim.metrics.total.ok == 20)
    #expect(sim.divergentKeys() == 20)
    try sim.inject(.wipe(host: "n4"))
    #expect(sim.divergentKeys() == 60)
    try sim.inject(.restart(host: "n4"))
    try sim.inject(.restart(host: "n5"))
  }

  /// The number of keys whose version on this node differs from that on n1.
  private func behind(_ sim: Simulation, _ node: String) -> Int {
    (1...60).count {
      sim.versionTime(ofKey: "user:\($0)", on: sim.id(node))
        != sim.versionTime(ofKey: "user:\($0)", on: sim.id("n1"))
    }
  }

  @Test func withoutRepairs_nothingHeals() throws {
    var sim = try cluster()
    try damage(&sim)
    for key in 1...60 { try sim.inject(.read(key: "user:\(key)", via: "n1")) }
    sim.run(seconds: 60)
    #expect(behind(sim, "n5") == 20 && behind(sim, "n4") == 60)
  }

  /// Hints deliver the missed writes, but can't restore the wiped disk.
  @Test func hintsAlone_healMissedWritesOnly() throws {
    var sim = try cluster(hints: true)
    try damage(&sim)
    for key in 1...60 { try sim.inject(.read(key: "user:\(key)", via: "n1")) }
    sim.run(seconds: 60)
    #expect(behind(sim, "n5") == 0 && sim.hintsDelivered == 20)
    #expect(behind(sim, "n4") == 60)
    #expect(sim.readRepairs == 0 && sim.antiEntropyMetrics == AntiEntropyMetrics())
  }

  /// Read repair restores the keys that are read, on either node, and no others.
  @Test func readRepairAlone_healsTheKeysReadOnly() throws {
    var sim = try cluster(readRepair: true)
    try damage(&sim)
    sim.run(seconds: 10)
    for key in 11...30 { try sim.inject(.read(key: "user:\(key)", via: "n1")) }
    sim.run(seconds: 60)
    #expect(behind(sim, "n5") == 10)
    #expect(behind(sim, "n4") == 40)
    // 20 keys at the wiped node, 10 of them also missed by n5.
    #expect(sim.readRepairs == 30)
    #expect(sim.hintsStored == 0 && sim.antiEntropyMetrics == AntiEntropyMetrics())
  }

  /// Anti-entropy repairs both nodes without any reads or hints.
  @Test func antiEntropyAlone_healsEverything() throws {
    for depth in [1, 4, 8, 12] {
      var sim = try cluster(antiEntropy: true, [("storage.tree_depth", "\(depth)")])
      try damage(&sim)
      sim.run(seconds: 60)
      #expect(sim.replicasConverged, "depth \(depth)")
      #expect(sim.hintsStored == 0 && sim.readRepairs == 0)
      let metrics = sim.antiEntropyMetrics
      // n4 lacks 60 keys and n5 20; a key may be sent twice by two partners at the same time.
      #expect(metrics.keysSent >= 80 && metrics.keysSent <= 200, "depth \(depth)")
      #expect(metrics.equal > 0 && metrics.ranges > 0)
      #expect(sim.messagesAddUp)
    }
  }

  /// If replicas are equal, a comparison costs one hash, requested and returned, and nothing else.
  @Test func equalReplicas_exchangeOneHash() throws {
    var sim = try cluster(antiEntropy: true)
    sim.run(seconds: 61)
    let metrics = sim.antiEntropyMetrics
    // Each of five nodes starts a comparison every 5s, and one may still be in progress.
    #expect((55...65).contains(metrics.exchanges))
    #expect(metrics.exchanges - metrics.equal <= 1 && metrics.comparisons == metrics.equal)
    #expect(metrics.ranges == 0 && metrics.keysCompared == 0 && metrics.keysSent == 0)
    #expect(metrics.bytes >= metrics.equal * (4 + 8) && metrics.bytes <= metrics.exchanges * 12)
  }

  /// If one key differs between two nodes, the repair costs 2h + 1 hashes, one range and one
  /// transfer of the key.
  @Test func oneKeyDiffers_costsTwoHPlusOneHashes() throws {
    for depth in [1, 4, 8, 12] {
      var sim = try Clusters.two(
        east: 1, west: 1,
        [
          ("cache.enabled", "false"), ("workload.rate", "0"), ("storage.n", "2"),
          ("workload.keys", "50"), ("storage.anti_entropy", "true"),
          ("storage.tree_depth", "\(depth)"),
        ])
      let newer = Versioned(version: Version(time: 900, node: 0), value: 1)
      sim.world.hosts[0].store.apply(newer, to: 0)
      while sim.antiEntropyMetrics.exchanges == 0 { sim.run(seconds: 0.1) }
      sim.run(seconds: 0.5)
      #expect(sim.replicasConverged)
      let metrics = sim.antiEntropyMetrics
      #expect(metrics.exchanges == 1)
      #expect(metrics.comparisons == 2 * depth + 1, "depth \(depth)")
      #expect(metrics.ranges == 1 && metrics.keysSent == 1)
      // With two leaves, about half of the 50 keys share the key's leaf. With 4,096, the key is
      // probably alone.
      #expect(depth == 1 ? metrics.keysCompared > 10 : metrics.keysCompared < 10)
    }
  }

  /// When both sides have newer versions, one exchange sends them in both directions.
  @Test func newerOnBothSides_goesBothWays() throws {
    var sim = try Clusters.two(
      east: 1, west: 1,
      [
        ("cache.enabled", "false"), ("workload.rate", "0"), ("storage.n", "2"),
        ("workload.keys", "40"), ("storage.anti_entropy", "true"),
      ])
    for key in 0..<UInt32(20) {
      let entry = Versioned(version: Version(time: 900, node: UInt16(key % 2)), value: 1)
      sim.world.hosts[Int(key % 2)].store.apply(entry, to: key)
    }
    while sim.antiEntropyMetrics.exchanges == 0 { sim.run(seconds: 0.1) }
    sim.run(seconds: 1.2)
    #expect(sim.replicasConverged)
    #expect(sim.antiEntropyMetrics.keysSent == 20)
    #expect(sim.quorum.antiEntropy[sim.id("n1")].metrics.keysSent == 10)
    #expect(sim.quorum.antiEntropy[sim.id("n2")].metrics.keysSent == 10)
  }

  /// An exchange interrupted by a partition or a restart is abandoned and retried later.
  @Test func interruptedExchanges_areAbandonedAndRetried() throws {
    var sim = try cluster(
      antiEntropy: true, [("storage.anti_entropy_rate", "20"), ("network.transport", "udp")])
    try damage(&sim)
    sim.run(seconds: 4)
    try sim.inject(.partition(.halves))
    sim.run(seconds: 10)
    try sim.inject(.kill(host: "n1"))
    sim.run(seconds: 3)
    try sim.inject(.restart(host: "n1"))
    sim.run(seconds: 3)
    try sim.inject(.heal(fault: nil))
    sim.run(seconds: 90)
    #expect(sim.antiEntropyMetrics.abandoned > 0)
    #expect(sim.replicasConverged && sim.messagesAddUp)
  }

  /// Anti-entropy can be turned on and off at run time, and a node that joins takes part.
  @Test func toggledAtRuntime_takesEffect() throws {
    var sim = try cluster()
    sim.run(seconds: 10)
    #expect(sim.antiEntropyMetrics.exchanges == 0)
    try sim.inject(.set(path: "storage.anti_entropy", value: "true"))
    try sim.inject(.join(node: "n6", location: nil, weight: 1))
    sim.run(seconds: 20)
    #expect(sim.quorum.antiEntropy[sim.id("n6")].metrics.exchanges > 1)
    #expect(sim.antiEntropyMetrics.exchanges >= 18)
    try sim.inject(.set(path: "storage.anti_entropy", value: "false"))
    sim.run(seconds: 2)
    let stopped = sim.antiEntropyMetrics
    sim.run(seconds: 20)
    #expect(sim.antiEntropyMetrics == stopped)
  }

  /// With clients writing all the time, comparisons still end, and they are only a small share of
  /// the messages.
  @Test func underLoad_costsLittle() throws {
    var messages: [Int] = []
    for on in ["false", "true"] {
      var sim = try Clusters.two(
        east: 5, west: 3, [("storage.anti_entropy", on), ("cache.enabled", "false")])
      sim.run(seconds: 30)
      #expect(sim.metrics.total.fail + sim.metrics.total.info == 0)
      if on == "true" { #expect(sim.antiEntropyMetrics.exchanges >= 8 * 5) }
      messages.append(sim.messageCounts.sent)
    }
    #expect(Double(messages[1]) < 1.03 * Double(messages[0]))
  }
}
