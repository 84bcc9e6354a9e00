import Testing

@testable import ClusterSim

@Suite struct LostWriteTests {
  /// Works out the lost writes of a leaderless run from its messages and disks, after the run.
  private struct Transcript {
    private struct Write {
      let key: UInt32
      let entry: Versioned
      /// The replicas whose acknowledgments reached the coordinator before it responded.
      var waited: [UInt16] = []
      var isComplete = false
    }
    private struct Arrival {
      let version: Version
      let held: Version
    }

    private var writes: [UInt64: Write] = [:]
    private var acknowledgments: [UInt64: Message] = [:]
    /// What each replica has received for each key, in order.
    private var arrivals: [[UInt32]: [Arrival]] = [:]

    mutating func step(_ sim: inout Simulation) {
      let keys = 0..<UInt32(sim.world.keys.count)
      let disks = sim.storageNodes.map { node in
        keys.map { sim.world.hosts[node.index].store.get($0).version }
      }
      let received = sim.storageNodes.map { sim.world.hosts[$0.index].messagesIn }
      func arrive(_ version: Version, at node: Int, _ key: UInt32) {
        arrivals[[UInt32(node), key], default: []]
          .append(Arrival(version: version, held: disks[node][Int(key)]))
      }
      sim.world.sentMessages = []
      sim.stepEvent()
      for (handle, ack) in acknowledgments where !sim.world.messages.contains(handle) {
        acknowledgments[handle] = nil
        if sim.world.hosts[Int(ack.to)].messagesIn > received[Int(ack.to)],
          writes[ack.coordination]?.isComplete == false
        {
          writes[ack.coordination]!.waited.append(ack.from)
        }
      }
      for (handle, message) in sim.world.sentMessages! {
        switch message.kind {
        case .replicaWrite where writes[message.coordination] == nil:
          writes[message.coordination] = Write(key: message.key, entry: message.entry)
        case .replicaWriteAck:
          acknowledgments[handle] = message
          arrive(writes[message.coordination]!.entry.version, at: Int(message.from), message.key)
        case .clientReply where message.failure == 0:
          for (handle, write) in writes where write.entry == message.entry {
            writes[handle]!.isComplete = true
          }
        default: break
        }
      }
      for node in disks.indices {
        for key in keys {
          let version = sim.world.hosts[node].store.get(key).version
          if version != disks[node][Int(key)] { arrive(version, at: node, key) }
        }
      }
    }

    private func seen(by write: Write) -> (known: [Version], newestHeld: Version) {
      let lists = write.waited.map { arrivals[[UInt32($0), write.key]]! }
      return (
        lists.flatMap { $0.map(\.version).prefix { $0 != write.entry.version } },
        lists.map { $0.first { $0.version == write.entry.version }!.held }.max()!
      )
    }

    /// The values that the manual's rule calls lost.
    func overwritten(acknowledged: [UInt64]) -> Set<UInt64> {
      let all = writes.values.filter(\.isComplete).sorted { $0.entry.version < $1.entry.version }
      let isLate = { (write: Write) in seen(by: write).newestHeld >= write.entry.version }
      let complete = all.filter { !isLate($0) }
      let parents = complete.map { seen(by: $0).newestHeld }
      var lost: Set<UInt64> = []
      for (index, write) in complete.enumerated() where !parents.contains(write.entry.version) {
        let knows = { (other: Write) in seen(by: other).known.contains(write.entry.version) }
        let newer = all.filter { $0.key == write.key && $0.entry.version > write.entry.version }
        guard let next = newer.first(where: { !isLate($0) || !knows($0) }), !knows(next) else {
          continue
        }
        var last = index
        while !acknowledged.contains(complete[last].entry.value),
          parents.count(where: { $0 == parents[last] }) == 1,
          let parent = complete.firstIndex(where: { $0.entry.version == parents[last] })
        {
          last = parent
        }
        lost.insert(complete[last].entry.value)
      }
      return lost.intersection(acknowledged)
    }
  }

  private static func cluster(_ seed: UInt64 = 1, _ more: [(String, String)]) throws -> Simulation {
    try Clusters.two(
      east: 3, west: 2, seed: seed,
      [
        ("cache.enabled", "false"), ("storage.n", "5"), ("workload.keys", "3"),
        ("workload.rate", "40"), ("workload.read_share", "0%"),
      ] + more)
  }

  @Test(arguments: [1, 2, 3])
  func ledger_matchesACalculationFromTheMessages(_ w: Int) throws {
    var total = 0
    for seed in UInt64(1)...4 {
      var sim = try Self.cluster(seed, [("storage.w", "\(w)")])
      sim.recordHistory(limit: 100_000, includeTraces: false)
      var (transcript, stream) = (Transcript(), RandomStream(seed: seed, purpose: 74))
      var reported: Set<UInt64> = []
      func run(_ seconds: Double) {
        let end = sim.now + .seconds(seconds)
        while sim.now < end {
          transcript.step(&sim)
          reported.formUnion(sim.lostWrites.latest.map(\.value))
        }
      }
      for _ in 0..<4 {
        let node = "n\(1 + stream.below(5))"
        let faults: [Action] = [
          .partition(.dataCenter(location: "west")), .partition(.peers(node: node)),
          .delay(host: node, by: .milliseconds(80)), .heal(fault: nil),
        ]
        try? sim.inject(stream.pick(faults))
        run(0.5 + stream.unit())
      }
      try sim.inject(.set(path: "workload.rate", value: "0"))
      for fault in sim.activeFaultTimelines { try sim.inject(.heal(fault: fault.number)) }
      run(8)
      let acknowledged = sim.drainHistory().compactMap { record -> UInt64? in
        guard record.kind == .ok, case .integer(let value)? = record.value else { return nil }
        return UInt64(value)
      }
      #expect(sim.replicasConverged, "seed \(seed)")
      #expect(reported == transcript.overwritten(acknowledged: acknowledged), "seed \(seed)")
      #expect(sim.lostWrites.count(.conflict) == reported.count && sim.missingWrites() == 0)
      total += reported.count
    }
    #expect(w == 3 ? total == 0 : total > 10, "\(total)")
  }

  /// East writes 1 with a majority. West then writes 2 and 3 with W=1, and east 4.
  @Test(arguments: ["leaderless", "multi-primary"])
  func partition_losesTheLastWriteOfTheLosingSide(_ engine: String) throws {
    var sim = try Self.cluster(
      1,
      [("storage.engine", engine), ("storage.shards", "1"), ("storage.w", "3")]
        + [("workload.rate", "0")])
    try sim.inject(.partition(.dataCenter(location: "west")))
    for node in ["n1", "n5", "n5", "n1"] {
      try sim.inject(.write(key: "cart", via: node))
      sim.run(seconds: 0.2)
      try sim.inject(.set(path: "storage.w", value: "1"))
    }
    sim.run(seconds: 3)
    #expect(sim.lostWrites.count == 0 && sim.hasUnsettledConflicts)
    try sim.inject(.heal(fault: nil))
    sim.run(seconds: 6)
    let lost = try #require(sim.lostWrites.latest.first)
    #expect(sim.lostWrites.count == 1 && lost.cause == .conflict)
    #expect(lost.value == 3 && lost.winner == 4 && sim.lostWrites.destroyed == 0)
  }

  /// Write 2 replaces write 1 in the west, but its client never hears of it.
  @Test func unacknowledgedEndOfALine_standsForTheAcknowledgedWriteBeforeIt() throws {
    var sim = try Self.cluster(
      1, [("storage.w", "1"), ("workload.rate", "0"), ("client.timeout", "200ms")])
    try sim.inject(.partition(.dataCenter(location: "west")))
    for action in [
      Action.write(key: "cart", via: "n5"), .delay(host: "n5", by: .milliseconds(300)),
      .write(key: "cart", via: "n5"), .write(key: "cart", via: "n1"), .recover(host: "n5"),
      .heal(fault: nil),
    ] {
      try sim.inject(action)
      sim.run(seconds: 1)
    }
    sim.run(seconds: 5)
    #expect(sim.metrics.total.ok == 2 && sim.lostWrites.latest.map(\.value) == [1])
  }

  /// The first attempt of write 1 is delayed until its retry and write 2 have been acknowledged.
  @Test(arguments: ["leaderless", "primary-replica", "multi-primary", "raft"])
  func lateAttempt_overwritesANewerWrite_exceptInRaft(_ engine: String) throws {
    var sim = try Self.cluster(
      1,
      [
        ("storage.engine", engine), ("storage.shards", "1"), ("storage.w", "3"),
        ("workload.rate", "0"), ("client.retries", "1"), ("client.attempt_timeout", "100ms"),
        ("network.transport", "udp"),
      ])
    sim.run(seconds: 2)
    for node in ["n1", "n2", "n3"] { try sim.inject(.delay(host: node, by: .milliseconds(700))) }
    sim.state.beginOperation(.write, key: 0)
    try sim.inject(.heal(fault: nil))
    sim.run(seconds: 0.4)
    try sim.inject(.write(key: sim.keyName(0), via: "n1"))
    sim.run(seconds: 3)
    try #require(sim.metrics.total.ok == 2 && sim.metrics.total.retries == 1)
    #expect(sim.lostWrites.latest.map(\.value) == (engine == "raft" ? [] : [2]))
    #expect(sim.lostWrites.count == sim.lostWrites.count(.repeated))
  }

  @Test(arguments: ["last-write-wins", "vector"])
  func writeBackCache_losesOnlyItsUnflushedWrite(_ versions: String) throws {
    var sim = try Self.cluster(
      1,
      [
        ("cache.enabled", "true"), ("cache.mode", "write-back"), ("cache.flush_interval", "1s"),
        ("storage.versions", versions), ("workload.rate", "0"),
      ])
    try sim.inject(.write(key: "flushed", via: "east"))
    sim.run(seconds: 2)
    try sim.inject(.write(key: "dirty", via: "east"))
    sim.run(seconds: 0.1)
    #expect(sim.lostAcknowledgedWrites() == 0)
    try sim.inject(.kill(host: "c-east"))
    #expect(sim.lostWrites.latest.map(\.key) == ["dirty"] && sim.lostWrites.count(.cache) == 1)
    sim.run(seconds: 8)
    try sim.inject(.read(key: "dirty", via: "east"))
    sim.run(seconds: 2)
    #expect(sim.metrics.outcomes.totalCauses.map(\.cause.kind) == [.lostWrite])
  }

  /// The disk is wiped at every moment of a write, also while its acknowledgment is under way.
  @Test func loneNode_losesNoWriteInAFailover() throws {
    var causes: [LostWrite.Cause] = []
    for microseconds in stride(from: 0.0, to: 5000, by: 100) {
      var sim = try Clusters.local(
        nodes: 1,
        [
          "storage.engine": "primary-replica", "storage.n": "1", "storage.r": "1", "storage.w": "1",
          "cache.enabled": "false", "workload.rate": "0",
        ])
      sim.run(seconds: 1)
      try sim.inject(.write(key: "a", via: nil))
      sim.run(seconds: microseconds / 1e6)
      try sim.inject(.wipe(host: "n1"))
      sim.run(seconds: 1)
      causes += sim.lostWrites.latest.map(\.cause)
    }
    #expect(Set(causes) == [.wiped])
  }
}
