import ClusterSim
import Products
import ScenarioFiles
import Studies
import Testing

/// The ring, the nodes, the quorum and the leaders follow the faults.
@Suite struct FaultMarkTests {
  /// East has three of five replicas, but n1's acknowledgment doesn't count while it leaves.
  @Test func writesDuringARemoval_needTheReplicasThatStay() throws {
    var screen = try ScriptedScreen(builtIn: "bridge")
    screen.leaveMap()
    screen.expect("+3 P Enter +3 D +4", says: ["moving keys also need", "✓ reads  ✗ writes"])
    let simulation = screen.simulation
    for key in (0..<UInt32(simulation.settings.workload.keys)).map(simulation.keyName) {
      #expect(simulation.availability(key: key, location: 0)! == (reads: true, writes: false))
    }
    #expect(Diagnosis(screen.simulation).byLocation[0][.write].succeeded == 0)
  }

  @Test func longestGap_coversEveryElectionDuringAFault() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    let text = screen.text(after: "+6 L +5")
    let shown = try #require(text.firstMatch(of: /longest gap: (\d+)ms/), "\(text)").1
    // Look at the first group's roles in every millisecond of a second run.
    var run = try Simulation(screen.simulation.configuration)
    run.run(until: .second(6))
    try run.inject(screen.simulation.faults[0].action)
    var (gap, longest) = (0, 0)
    while run.now < screen.simulation.now {
      run.run(until: run.now + .milliseconds(1))
      let hasLeader = run.raftGroups[0].servers.contains {
        $0.state == .leader || $0.state == .staleLeader
      }
      if hasLeader { longest = max(longest, gap) }
      gap = hasLeader ? 0 : gap + 1
    }
    #expect(abs(Int(shown)! - longest) <= 1, "\(longest)")
  }

  @Test func oneWayPartition_namesTheBlockedDirection() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+1 ':partition one-way' Enter +1", says: ["blocking n1…n4 → n5…n8"])
    let (first, last) = (screen.simulation.storageNodes[0], screen.simulation.storageNodes[7])
    let links = try #require(screen.simulation.blockedLinks(of: .oneWay).first)
    #expect(links.from.contains(first) && links.to.contains(last))
  }

  /// Both sides promote a replica for the same shards.
  @Test func contestedShard_isCountedOnce() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    let text = screen.text(after: "+9 D +3 K +4")
    let led = text.matches(of: /★ (\d)(?: shard|, ☆)/).map { Int($0.1)! }
    #expect(led.reduce(0, +) == screen.simulation.shardCounts.values.reduce(0, +), "\(text)")
  }

  /// The leader's snapshot has replaced the entries at which the logs part.
  @Test func deposedRaftLeader_lacksEveryWriteSinceThePartition() throws {
    var screen = try ScriptedScreen(builtIn: "etcd-stale")
    _ = screen.text(after: "+10 C +9 A +8")
    let since = Diagnosis.slice(at: .second(11))..<Diagnosis.slice(at: .second(26))
    let writes = screen.simulation.metrics.outcomes.outcomes(in: since)[.write]
    let lag = try #require(screen.simulation.raftGroups[0].servers[0].lag)
    #expect(lag >= writes.total - writes.unserved && lag < writes.total)
  }

  /// Each group has one leader from the start until packets are lost, and many afterward.
  @Test func leadersChart_keepsALongLeadership_throughManyElections() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    let rows = screen.text(after: "+9 ':set network.loss 2%' Enter +10").split(separator: "\n")
      .filter {
        $0.contains("│ group ") && $0.contains("╸╸")
      }
    #expect(!rows.isEmpty && rows.allSatisfy { $0.contains(" ━━━━━━") }, "\(rows)")
  }
}
