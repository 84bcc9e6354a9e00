import Consistency
import TestSupport
import Testing

@testable import ClusterSim

/// Compares the write and the read of a `QuorumTrial` with the history that its run exports.
@Suite struct QuorumTrialTests {
  private static let key = "user:1"

  private static func cluster(seed: UInt64) throws -> Simulation {
    var random = RandomStream(seed: seed, purpose: 202)
    let n = 1 + Int(seed % 7)
    var settings = Settings()
    let changes = [
      ("storage.n", "\(n)"), ("storage.r", "\(1 + random.below(n))"),
      ("storage.w", "\(1 + random.below(n))"), ("workload.rate", "200"), ("workload.keys", "20"),
      ("storage.quorum", random.below(3) == 0 ? "sloppy" : "strict"),
    ]
    for (path, value) in changes { try settings.set(path, to: value) }
    let locations = seed.isMultiple(of: 2) ? ["a"] : ["a", "b", "c"]
    var cluster = try Simulation(
      ClusterConfiguration(
        name: "test", seed: seed, locations: locations.map { .init(name: $0) },
        nodes: (1...9).map { .init(name: "n\($0)", location: locations[$0 % locations.count]) },
        settings: settings))
    cluster.run(seconds: 1)
    let replica = cluster.host(cluster.replicas(ofKey: key)[random.below(n)]).name
    let faults: [Action] = [
      .kill(host: replica), .freeze(host: replica), .partition(.isolate(node: replica)),
    ]
    for fault in faults.dropFirst(random.below(4)).prefix(1) { try cluster.inject(fault) }
    cluster.run(seconds: [0.1, 6][random.below(2)])
    return cluster
  }

  private static func finished(in cluster: Simulation) throws -> QuorumTrial {
    try QuorumTrial(key: key, in: Fork(cluster, isObserved: true))
  }

  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 28, thorough: 140))
  func everyTry_isInTheHistory(seed: UInt64) throws {
    var cluster = try Self.cluster(seed: seed)
    cluster.recordHistory(limit: 100_000)
    let trial = try Self.finished(in: cluster)
    var run = trial.simulation
    let first = try #require(trial.tries.first).write.invoked
    let ends = run.drainHistory().filter {
      $0.key == Self.key && $0.kind != .invoke && $0.time! > first
    }
    try #require(ends.map(\.function) == trial.tries.flatMap { _ in [.write, .read] })

    for (index, pair) in trial.tries.enumerated() {
      let (write, read) = (ends[2 * index], ends[2 * index + 1])
      #expect(
        (pair.write.outcome == .ok, pair.read?.outcome == .ok) == (
          write.kind == .ok, read.kind == .ok
        ))
      #expect(write.path?.cache == nil && read.path?.cache == nil)
      #expect(
        pair.read!.invoked - write.time! < max(100_000, (write.time! - pair.write.invoked) / 40))
      for (record, part) in [(write, \WriteAndRead.Node.write), (read, \.read)]
      where record.kind == .ok {
        let path = try #require(record.path)
        let quickest = path.asked.filter { $0.counts && $0.answer != nil && $0.answer != .refused }
          .sorted { $0.answeredAt! < $1.answeredAt! }.prefix(path.needed)
        let counted = pair.nodes.filter { $0[keyPath: part] == .counted }
        #expect(Set(counted.map { run.host($0.id).name }) == Set(quickest.map(\.node)))
        #expect(counted.count { $0.standsInFor != nil } >= quickest.count { $0.fallbackFor != nil })
      }
      guard read.kind == .ok else { continue }
      let returnsWrite = read.value == .integer(Int64(pair.write.value))
      #expect(pair.nodes.contains { $0.read == .counted && $0.hasWrite } == returnsWrite)
      #expect(pair.nodes.allSatisfy { $0.write != .counted || $0.hasWrite })
      if write.kind == .ok { #expect(pair.read?.isStale == !returnsWrite) }
    }
  }

  @Test func withSmallQuorums_aTryIsStale_andWithMajoritiesOneReplicaIsInBoth() throws {
    func trial(quorum: String) throws -> QuorumTrial {
      var cluster = try Clusters.two(
        east: 2, west: 1,
        [("storage.r", quorum), ("storage.w", quorum), ("network.between", "50ms")])
      cluster.run(seconds: 1)
      return try Self.finished(in: cluster)
    }
    let small = try #require(try trial(quorum: "1").tries.first { $0.read?.isStale == true })
    #expect(small.nodes.allSatisfy { !$0.isInBoth })
    // Two of the three replicas are in the east.
    #expect((small.write.location, small.read?.location) == (0, 1))
    #expect(try trial(quorum: "2").tries.allSatisfy { $0.nodes.contains(where: \.isInBoth) })
  }

  @Test func aWriteThatTimesOut_isKeptByTheReplicasThatGotIt() throws {
    var cluster = try Clusters.local(nodes: 3, ["storage.w": "3", "workload.rate": "0"])
    try cluster.play([1: .freeze(host: "n3")], until: 1)
    try cluster.inject(.write(key: Self.key, via: "n1"))
    cluster.run(seconds: 1.2)
    try cluster.inject(.read(key: Self.key, via: "n1"))
    cluster.run(seconds: 0.1)
    let pair = try #require(cluster.lastWriteAndRead(ofKey: Self.key))
    #expect(pair.write.outcome == .info && pair.read?.value == pair.write.value)
    #expect(Set(pair.nodes.filter(\.hasWrite).map(\.id)) == [cluster.id("n1"), cluster.id("n2")])
  }
}
