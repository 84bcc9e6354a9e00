import ScenarioFiles
import Testing

/// A lack of replicas is blamed on the faults that took them away, and on no others.
@Suite struct MissingReplicaCauseTests {
  /// The history has four timeouts at the kill, and 19 when the popular key expires.
  @Test func deadReplica_isNotBlamedForAStampede() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+3 K +7 w", says: ["19  Overload", " 4  No response"])
  }

  @Test func partitionAroundADeadNode_takesNoReplica() throws {
    var screen = try ScriptedScreen(builtIn: "kill-one")
    screen.expect("+6 P Down Enter +5 K +14", says: ["No quorum: n1 and n3 are down;"])
  }

  @Test func partitionWhoseOnlySideIsDead_takesNoReplica() throws {
    var screen = try ScriptedScreen(builtIn: "power-failure")
    screen.expect(
      "+2 Y +6 Down Down K +5 P Enter +4",
      says: ["No quorum: n1 has a gray failure and n3 is down;"])
  }

  @Test func remotePartition_takesNoLocalReplica() throws {
    var screen = try ScriptedScreen(builtIn: "global-write")
    screen.expect("+20 Down Y +5 w", says: ["No local replica"], not: ["partitioned and n2"])
  }

  /// The scenario adds a node at 15s, after the diagnosed requests.
  @Test func lostQuorum_keepsItsFaultsAfterAChange() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect(
      "+5 Down K +4 P Enter +6", says: ["No quorum: n2 is down"])
    screen.expect("w", says: ["needs to serve. Fault: kill n2."])
  }

  @Test func hotKeyWithoutAQuorum_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect(
      "+2 Down Down K +4 Down K +4 Down Down K +2", says: ["the hot key user:1 has no quorum"])
  }

  @Test func requestsForwardedToADeadFormerReplica_haveACause() throws {
    var screen = try ScriptedScreen(builtIn: "shard-split")
    screen.expect("+8 B +8 S +8", says: ["went to n2"], not: ["Timeouts", "Also: n1"])
  }

  /// America's only running node is gray, and the writes need a local quorum.
  @Test func dataCenterWithOnlyAGrayNode_hasNoLocalReplica() throws {
    var screen = try ScriptedScreen(builtIn: "global-write")
    screen.expect("+9 K +13 Down Y +6", says: ["n1 is dead"], not: ["all 100%"])
    screen.expect("w", says: ["No local replica"], not: ["No replica responds"])
  }

  /// The dead n3 is in another group, which still has its majority.
  @Test func lostQuorum_namesTheFaultsThatMatter() throws {
    var screen = try ScriptedScreen(builtIn: "federation")
    screen.expect("+2 Down Down K +17", says: ["No quorum: n4 and n5 are down;"])
  }

  @Test func keysWithoutAReplica_nameEveryFaultThatTookOne() throws {
    var screen = try ScriptedScreen(builtIn: "wars")
    let text = screen.text(after: "+10 P Enter +8 Y +9")
    #expect(text.contains(/Why +No replica responds: [^\n]*n1[^\n]*gray/), "\(text)")
  }

  @Test func quorumLostToAPartitionAndAKill_namesTheKill() throws {
    var screen = try ScriptedScreen(builtIn: "partition")
    screen.expect("+22 K +4", says: ["partitioned and n1 is down; clients can't reach a quorum"])
  }

  /// Each dead node lowers the shares of keys that the sentence gives.
  @Test func sharesOfKeysWithAQuorum_nameAllFaultsBehindThem() throws {
    var screen = try ScriptedScreen(builtIn: "read-repair-only")
    screen.expect("+9 K +3 P Enter +9", says: ["partitioned, and n1 and n3 are down"])
  }

  @Test func localLevel_countsLocalReplicas() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=3,b=3")
    screen.expect("+2 K +5 Down K +2", says: ["1/3 local"])
  }

  @Test func killThatMakesQuorumsWaitForASlowNode_isNamed() throws {
    var screen = try ScriptedScreen(small: Catalog.find("read-write-back", folder: nil))
    screen.expect(
      "+3 S +2 Down Down K +8", says: ["Slow responses", "Without kill n3  reads  100% fresh"])
  }

  @Test func deadMajority_outranksThePartition() throws {
    var screen = try ScriptedScreen(product: "cockroachdb", nodes: "a=2,b=1")
    screen.expect(
      "+3 Down K +4 Down Down K +2 P Enter +9", says: ["No quorum: n2 and n3 are down;"])
  }

  @Test func hotKeyWithoutAQuorum_explainsWhyNearlyAllFail() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+5 P Enter +3 Down Down K +9", says: ["the hot key user:1"])
  }

  @Test func lackOfAnyReplica_namesTheFaultsOnTheFailingSide() throws {
    var near = try ScriptedScreen(product: "multi-primary", nodes: "a=3,b=3")
    near.expect("+2 K +5 P Enter +7", says: ["partitioned and n1 is down; some keys"])
    var far = try ScriptedScreen(product: "couchdb", nodes: "a=2,b=2,c=1")
    far.expect(
      "+2 Y +4 P Enter +12", says: ["No replica responds: the network is partitioned, and some"])
  }

  @Test func grayReplica_failsTheWritesThatPassThroughIt() throws {
    var screen = try ScriptedScreen(small: Catalog.find("add-replica", folder: nil))
    screen.expect("+12 S +3 Down Y +9", says: ["clients send requests through n2"])
  }

  @Test func quorumOfMovingKeys_isThatOfWrites() throws {
    var screen = try ScriptedScreen(builtIn: "read-write-back")
    screen.expect("+2 P Enter +13 D +4", says: ["write quorum:"], not: ["for 0% of keys"])
  }

  @Test func cacheThatHidesALostQuorum_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "stampede")
    screen.expect("+12 P Enter +8 w", says: ["hits the cache needs no replica"])
  }

  @Test func laterKillThatTookAQuorum_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    screen.expect(
      "+17 Down Down K +9 Down K +7 w",
      says: ["could respond. Faults: the partition until 00:20; kill n3."])
  }

  @Test func hotKeyWithoutAWriteQuorum_isNamed() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+5 K +9 C +8", says: ["the hot key user:1 has no write quorum"])
  }

  @Test func sloppyQuorumThatNeedsALossyNode_blamesNoDetectedCrash() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "5")
    screen.expect(
      "+3 P Enter +2 Down K +3 Down L +5",
      says: ["Why    Packet loss: ", "(partition, n3 lossy)", "Without kill n2, "],
      not: ["No response"])
  }

  @Test func evenSplit_leavesNeitherSideAQuorum() throws {
    var screen = try ScriptedScreen(product: "consul", nodes: "a=3,b=3")
    screen.expect("+9 H +4 Y +9 P Enter +8", says: ["clients can't reach a quorum"])
  }

  @Test func sloppyQuorumThatNeedsAGrayNode_blamesNoDetectedPartition() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak")
    screen.expect("+11 Down Y +7", says: ["No response"], not: ["Server unreachable"])
  }

  @Test func deadStandIn_isNamedBesideThePartition() throws {
    var screen = try ScriptedScreen(builtIn: "jepsen-riak")
    screen.expect(
      "+4 Down Y +6 K +7 w", says: ["Faults: the partition; kill n2.", "gray n2; kill n2"])
  }

  @Test func keysThatSettleForOneReplica_haveNoQuorum() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "5", "workload.rate=600")
    screen.expect("+12 P Enter +6 D +2", says: ["replica:"], not: ["write quorum"])
  }

  @Test func writesThatLackAQuorum_areNamedBesideAHotKey() throws {
    var screen = try ScriptedScreen(builtIn: "bounded-cache")
    screen.expect("+6 Down Y +9 K +5", says: ["Hot key", "No quorum"])
  }

  @Test func isolationOfADeadNode_leavesItsCrashAmongTheFaults() throws {
    var screen = try ScriptedScreen(builtIn: "multi-primary-conflict")
    screen.expect(
      "+9 B +2 Down Down K +6 P Enter +2 w", says: ["west; kill n2"], not: ["Made worse"])
  }

  @Test func coordinatorsWithoutAQuorum_areNamed() throws {
    var screen = try ScriptedScreen(builtIn: "bridge")
    screen.expect("+12 D +7 C +3 Down Down K +2", says: ["n2 and n5 can't reach 3 of 4 replicas"])
  }
}
