import Testing

@testable import ClusterSim

/// With several primaries, a retried write may be stored twice, under two versions: it is lost only
/// if both are.
@Suite struct PeerRetryTests {
  private func cluster(
    _ seed: UInt64 = 1, east: Int = 1, west: Int = 1, _ more: [(String, String)] = []
  ) throws -> Simulation {
    try Clusters.two(
      east: east, west: west, seed: seed,
      [
        ("storage.engine", "multi-primary"), ("storage.n", "2"), ("storage.shards", "1"),
        ("cache.enabled", "false"), ("workload.keys", "1"), ("workload.rate", "0"),
        ("client.retries", "2"), ("client.attempt_timeout", "100ms"),
        ("client.retry_backoff", "0ms"), ("network.transport", "udp"),
      ] + more)
  }

  /// A client in the east writes to n1. A partition drops the reply, so the client retries at n2.
  private func writeTwice(_ sim: inout Simulation) throws -> UInt64 {
    sim.run(seconds: 1)
    sim.state.beginOperation(.write, key: 0)
    let value = sim.clients.nextWrite
    while sim.world.hosts[sim.id("n1").index].store.get(0).value != value { sim.stepEvent() }
    try sim.inject(.partition(.isolate(node: "n1")))
    sim.run(seconds: 0.5)
    try #require(sim.metrics.total.ok == 1 && sim.metrics.total.retries == 1)
    try #require(sim.world.hosts[sim.id("n2").index].store.get(0).value == value)
    return value
  }

  /// The first attempt has the later timestamp, and a client that has read it replaces it. Nothing
  /// is lost, although the acknowledged attempt is gone.
  @Test func acknowledgedAttemptLoses_otherIsReplaced_nothingIsLost() throws {
    var sim = try cluster()
    sim.run(seconds: 0.1)
    try sim.inject(.skew(host: "n1", offset: .seconds(3), drift: 0))
    let value = try writeTwice(&sim)
    try sim.inject(.heal(fault: nil))
    while sim.world.hosts[sim.id("n2").index].store.get(0).version.node != sim.id("n1").rawValue {
      sim.stepEvent()
    }
    #expect(sim.world.hosts[sim.id("n2").index].store.get(0).value == value)
    try sim.inject(.write(key: "user:1", via: "n1"))
    sim.run(seconds: 5)
    #expect(sim.replicasConverged && sim.metrics.total.ok == 2)
    #expect(sim.lostWrites.count == 0 && sim.multiPrimaryMetrics!.conflicts == 0)
  }

  /// A late duplicate overwrites a newer write that had replaced the other attempt, so the newer
  /// write is lost to a retry.
  @Test func lateDuplicate_overwritesANewerWrite_whichIsReportedLost() throws {
    var sim = try cluster()
    sim.run(seconds: 1)
    try sim.inject(.delay(host: "n1", by: .milliseconds(700)))
    sim.state.beginOperation(.write, key: 0)
    let value = sim.clients.nextWrite
    sim.run(seconds: 0.01)
    try sim.inject(.heal(fault: nil))
    sim.run(seconds: 0.3)
    try #require(sim.metrics.total.ok == 1 && sim.metrics.total.retries == 1)
    #expect(sim.world.hosts[sim.id("n2").index].store.get(0).value == value)
    try sim.inject(.write(key: "user:1", via: "n2"))
    sim.run(seconds: 6)
    #expect(sim.replicasConverged && sim.metrics.total.ok == 2)
    #expect(sim.world.hosts[sim.id("n1").index].store.get(0).value == value)
    #expect(sim.lostWrites.latest.map(\.value) == [value + 1])
    #expect(sim.lostWrites.latest.first?.cause == .repeated)
  }

  /// Follows the contents of every primary's disk, checked after every event.
  private struct DiskObserver {
    private struct Attempt {
      var entry: Versioned
      /// Replaced by a write that knew it.
      var isReplaced: Bool { !successors.isEmpty }
      var successors: [Version] = []
    }
    private var attempts: [Version: Attempt] = [:]
    private var held: [NodeID: Versioned] = [:]
    /// The values of which an attempt arrived after a newer version. It was answered without being
    /// stored, and is ordered before that version, so the disks don't show its fate.
    private(set) var unstored: Set<UInt64> = []

    /// The values in the order of their acknowledgments.
    private(set) var acknowledged: [UInt64] = []

    mutating func observe(_ sim: inout Simulation) {
      for record in sim.drainHistory() where record.kind == .ok {
        if case .integer(let value)? = record.value { acknowledged.append(UInt64(value)) }
      }
      for node in sim.storageNodes {
        let now = sim.world.hosts[node.index].store.get(0)
        let before = held.updateValue(now, forKey: node) ?? now
        guard now != before, now.version.node == node.rawValue, attempts[now.version] == nil else {
          continue
        }
        let isStale =
          attempts.values.contains { $0.entry.value == now.value && $0.isReplaced }
          || acknowledged.prefix { $0 != before.value }.contains(now.value)
        attempts[now.version] = Attempt(entry: now)
        if before.value != now.value, !isStale {
          attempts[before.version]?.successors.append(now.version)
        }
      }
      sim.world.messages.visit { _, message in
        if message.entry.version > .initial, attempts[message.entry.version] == nil {
          unstored.insert(message.entry.value)
        }
      }
    }

    /// The acknowledged values of which no attempt is still stored, or was replaced by a write that saw it.
    func certainlyLost(_ sim: Simulation) -> Set<UInt64> {
      gone(sim) { own in !own.contains(where: \.isReplaced) }.subtracting(unstored)
    }

    /// The acknowledged values whose last attempt no line of writes continues that a client has heard of.
    func possiblyLost(_ sim: Simulation) -> Set<UInt64> {
      func isContinued(_ attempt: Attempt) -> Bool {
        attempt.successors.count > 1
          || attempt.successors.map { attempts[$0]! }.contains {
            $0.entry.value == last(sim) || acknowledged.contains($0.entry.value) || isContinued($0)
          }
      }
      return gone(sim) { own in own.last.map(isContinued) == false }.union(unstored)
    }

    private func gone(_ sim: Simulation, where isLost: ([Attempt]) -> Bool) -> Set<UInt64> {
      Set(
        acknowledged.filter { value in
          let own = attempts.values.filter { $0.entry.value == value }
          return value != last(sim) && isLost(own.sorted { $0.entry.version < $1.entry.version })
        })
    }

    private func last(_ sim: Simulation) -> UInt64 {
      sim.world.hosts[sim.storageNodes[0].index].store.get(0).value
    }
  }

  /// In seed 141, a write of a losing line is acknowledged after its successor. In 166, a line forks at a
  /// write that nobody hears of. In 180, a slow write is ordered between a retry and its victim.
  @Test func randomPartitionsAndRetries_reportExactlyWhatIsLost() throws {
    var lost = 0
    var repeats = 0
    for seed in Array(1...45) + [141, 166, 180] as [UInt64] {
      var sim = try cluster(seed, east: 2, west: 2, [("workload.read_share", "0%")])
      sim.recordHistory(limit: 100_000, includeTraces: false)
      var stream = RandomStream(seed: seed, purpose: 79)
      var watch = DiskObserver()
      func run(_ seconds: Double, _ sim: inout Simulation) {
        let end = sim.now + .seconds(seconds)
        while sim.now < end {
          sim.stepEvent()
          watch.observe(&sim)
        }
      }
      run(0.5, &sim)
      try sim.inject(.set(path: "workload.rate", value: "30"))
      for _ in 0..<6 {
        let node = "n\(1 + stream.below(4))"
        switch stream.below(6) {
        case 0: try? sim.inject(.partition(.isolate(node: node)))
        case 1: try? sim.inject(.partition(.halves))
        case 2: try? sim.inject(.heal(fault: nil))
        case 3: try? sim.inject(.lossy(host: node, share: 0.4))
        case 4:
          try? sim.inject(.delay(host: node, by: .milliseconds(Int64(50 + stream.below(400)))))
        default:
          try? sim.inject(
            .skew(host: node, offset: .milliseconds(Int64(stream.below(600)) - 300), drift: 0))
        }
        run(0.3 + stream.unit() / 2, &sim)
      }
      try sim.inject(.set(path: "workload.rate", value: "0"))
      for fault in sim.activeFaultTimelines { try? sim.inject(.heal(fault: fault.number)) }
      run(8, &sim)
      #expect(sim.replicasConverged, "seed \(seed)")
      let reported = Set(sim.lostWrites.latest.map(\.value))
      // A loss to a skewed clock shows in the order of the acknowledgments, and not on the disks.
      let clocks = sim.lostWrites.latest.filter { $0.cause == .clocks }.map(\.value)
      let missed = watch.certainlyLost(sim).subtracting(reported)
      // The write before an unacknowledged one counts only if the ledger is sure that it is gone.
      let extra = reported.subtracting(watch.possiblyLost(sim)).subtracting(clocks)
      #expect(missed.isEmpty && extra.isEmpty, "seed \(seed): missed \(missed), extra \(extra)")
      #expect(sim.lostWrites.count == reported.count, "seed \(seed)")
      lost += watch.certainlyLost(sim).count
      repeats += sim.metrics.total.retries
    }
    #expect(lost > 30 && repeats > 200, "\(lost) lost, \(repeats) retries")
  }
}
