import ClusterSim
import Products
import ScenarioFiles
import Studies
import Testing

/// The ring, the nodes, the quorum and the leaders follow the faults.
@Suite struct FaultMarkTests {
  /// Two of three masters are dead, and the masters are the voters.
  @Test func groupOfAFaultyPrimary_staysInASmallPanel() throws {
    var screen = try ScriptedScreen(small: Catalog.find("shard-move", folder: nil))
    screen.expect("+5 Y +2", says: ["group 1 "])
  }

  @Test func failoverThatCannotCome_hasNoCountdown() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "6")
    screen.expect(
      "+6 K +4 Down Down K +4", says: ["no replica can get a majority", "so no failover"],
      not: ["s of 19s"])
  }

  /// East has three of five replicas, but n1's acknowledgment doesn't count while it leaves.
  @Test func writesDuringARemoval_needTheReplicasThatStay() throws {
    var screen = try ScriptedScreen(builtIn: "bridge")
    screen.expect("+3 P Enter +3 D +4", says: ["keys are moving", "3/5 ✗ no writes"])
    #expect(screen.simulation.availableKeys(location: 0) == (reads: 1, writes: 0))
    #expect(Diagnosis(screen.simulation).byLocation[0][.write].succeeded == 0)
  }

  @Test func leaderAcrossAPartition_isMarked() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect("+12 P Enter +6", says: ["★ 1 shard ✂"])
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

  @Test func primaryWithoutItsLease_isStillThere() throws {
    var screen = try ScriptedScreen(builtIn: "lagging-replica")
    screen.expect("+5 L +7 Y +6", says: ["✗ no writable primary"], not: ["✗ no primary"])
  }

  @Test func sidesOfAPartition_areNamedByTheirNodes() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    screen.expect("+1 P Enter +1", says: ["n1…n3 ╱ n4 n5"])
    screen.expect("U +1 :partition_bridge_n2 +1", says: ["n1 n3 ╱ n4 n5"])
  }

  @Test func replicaThatIsFurthestBehind_showsItsLag() throws {
    var cluster = UserCluster()
    try cluster.apply(product: "mysql")
    try cluster.apply(nodes: "a=2,b=2,c=1")
    var screen = try ScriptedScreen(small: cluster.scenario())
    let text = screen.text(after: "+1 P Enter +3 K +2")
    #expect(text.contains(/n5 ●[^\n]* \d{3} behind/), "\(text)")
  }

  /// Under the burst, the traces of the diagnosed requests are gone.
  @Test func keyWithoutAMeasurement_getsNoCheckMark() throws {
    var screen = try ScriptedScreen(
      product: "redis-cluster", nodes: "east=2,west=1", "workload.rate=600")
    screen.expect("+2 L +4 B +7", says: ["east reaches 1/1"], not: ["✓", "% served", "1/1, "])
  }

  @Test func oneWayPartition_namesTheBlockedDirection() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+1 :partition_one-way +1", says: ["blocking n1…n4 → n5…n8"])
    let (first, last) = (screen.simulation.storageNodes[0], screen.simulation.storageNodes[7])
    let links = try #require(screen.simulation.blockedLinks(of: .oneWay).first)
    #expect(links.from.contains(first) && links.to.contains(last))
  }

  @Test func groupWithoutAShard_lacksNoPrimary() throws {
    var screen = try ScriptedScreen(builtIn: "shard-move")
    screen.expect("+14 P Down Enter +9", says: ["group 2: no primary"], not: ["group 3: no"])
  }

  /// Only a has a gray node, but b's reads are nearly as stale.
  @Test func staleReads_areShownForEachDataCenterThatHasThem() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=3,b=2", "workload.rate=600")
    let text = screen.text(after: "+16 Y +8 B +4")
    #expect(text.contains(/─ a [^╮]*% stale[^\n]* b [^╮]*% stale/), "\(text)")
  }

  /// Both sides promote a replica for the same shards.
  @Test func contestedShard_isCountedOnce() throws {
    var screen = try ScriptedScreen(builtIn: "split-brain")
    let text = screen.text(after: "+9 D +3 K +4")
    let led = text.matches(of: /★ (\d)(?: shard|, ☆)/).map { Int($0.1)! }
    #expect(led.reduce(0, +) == screen.simulation.shardCounts.values.reduce(0, +), "\(text)")
  }

  @Test func followedKey_isOneOfTheWorkloads() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect("+3 Down K Down K +3", says: ["users:1", "1/3 ✗ no quorum"], not: ["user:1"])
    screen.expect("/ u s e r :1 +0", says: ["user:1", "1/3 ✗ no quorum"])
  }

  @Test func secondPartition_isDetectedWithoutATime() throws {
    var screen = try ScriptedScreen(builtIn: "one-way-cut")
    screen.expect("+4 P Enter +3 P Enter +6", says: ["00:10  detected: partition n1"])
  }

  @Test func deadNodeThatLooksAlive_hasItsOwnSymbol() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect("+2 K +1", says: ["◐ looks alive"])
  }
}
