import ClusterSim
import Testing

/// The screen names what an engineer would look for first, and its parts agree with each other.
@Suite struct FirstThingToSayTests {
  private static func cluster(_ lines: String...) throws -> ScriptedScreen {
    try ScriptedScreen(yaml: (lines + ["cache: {enabled: false}"]).joined(separator: "\n"))
  }

  // MARK: Causes

  @Test func machineThatWasMadeSmaller_isTooSmall_notRestarting() throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {a: 1}}", "workload: {rate: 100, keys: 100}", "storage: {n: 1, r: 1, w: 1}",
      "host: {workers: 4, read_service: 30ms, write_service: 30ms}")
    screen.expect(
      "+1 :resize_n1_small +40", says: ["n1 is now small", "too small for the load"],
      not: ["catch up", "restarted"])
  }

  @Test func promotedReplicaThatLagged_isReplayingItsLog() throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {a: 2}}", "workload: {rate: 200, read_share: 10%, keys: 500}",
      "storage: {engine: primary-replica, shards: 1, n: 2}",
      "host: {workers: 4, write_service: 15ms}", "replication: {replay_on_workers: true}")
    screen.expect(
      "+8 :remove_n1 +5",
      says: ["Primary not ready", "n2 took over", "must first replay"],
      not: ["change of primary"])
  }

  @Test(arguments: [("hot", true), ("uniform", false)])
  func hotKey_isNamed_onlyIfItIsTheCause(distribution: String, isHot: Bool) throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {a: 8}}",
      "workload: {rate: \(isHot ? 150 : 400), distribution: \(distribution), hot_share: 60%}",
      "host: {workers: 1, read_service: 12ms, write_service: 12ms}")
    let hot = ["Hot key:", "overload n1, n4 and n8"]
    let even = ["Database overloaded:"]
    screen.expect("+6", says: isHot ? hot : even, not: isHot ? even + ["add machines"] : hot)
  }

  @Test func quorumThatOnlyWritesLack_isSaidToSpareReads() throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {a: 3}}", "workload: {rate: 150}", "storage: {r: 1, w: 3}")
    screen.expect(
      "+1 K +7",
      says: [
        "100% of writes are failing.", "writes need 3 of 3 replicas",
        "reads 1",
      ])
  }

  @Test func twoFaultsThatEachSuffice_areBothNamed() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect(
      "+7 L +9 Y +5", says: ["n1 loses 20% of its messages and has a gray failure"])
  }

  @Test func shardWithoutAPrimary_stopsTheOthers_withFullCoverage() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "a=3")
    screen.expect(
      "+1 K +35", says: ["n1 is down. 100%", "all shards stopped at"],
      not: ["change of primary"])
  }

  @Test func deadPrimaryWithoutReplicas_awaitsNoFailover() throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {a: 2}}", "workload: {rate: 100}",
      "storage: {engine: primary-replica, n: 1}")
    screen.expect("+1 K +6", says: ["n1 is down"], not: ["has taken over"])
  }

  @Test(arguments: [
    ("mongodb", "a=2,b=1", ":kill_n1 P Enter", "no replica can get a majority"),
    ("redis", "a=3", ":kill_n1", "n1 is down, and the failover timeout has not expired."),
    ("postgresql", "a=3", ":kill_v1 :kill_v2 :kill_n1", "no replica can get a majority"),
  ])
  func failover_isAwaited_onlyIfItCanHappen(
    product: String, nodes: String, keys: String, reason: String
  ) throws {
    var screen = try ScriptedScreen(product: product, nodes: nodes)
    screen.expect("+1 \(keys) +6", says: [reason])
  }

  @Test func replicaThatLeftTheInSyncSet_isNotAwaited() throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {a: 2}}", "workload: {rate: 100}", "client: {routing: direct}",
      "storage: {engine: primary-replica, shards: 1, n: 2}",
      "replication: {mode: sync, decider: controllers, voters: 3, lease: 2s, in_sync_timeout: 2s}")
    screen.expect(
      "+1 :kill_n2 +5 :kill_n1 :restart_n2 +8", says: ["no in-sync replica"], not: ["yet"])
  }

  private static let slowDisks = """
    cluster: {nodes: {a: 2}}
    storage: {engine: primary-replica, shards: 1, n: 2, timeout: 15s}
    replication: {mode: majority, replay_on_workers: true, fencing: false}
    """

  @Test func replicaWithABacklogOfTheLog_isOverloaded() throws {
    var screen = try Self.cluster(
      Self.slowDisks, "workload: {rate: 120, read_share: 50%}",
      "client: {routing: direct, timeout: 15s, retries: 3}",
      "host: {coordinators: 5000, sync_service: exponential 100ms}")
    screen.expect(
      "+20 :set_workload.rate_10 +50", says: ["Database overloaded"],
      not: ["no fault or full queue"])
  }

  /// The primary syncs 17 writes a second at most, and so can its replica.
  @Test func heartbeats_takeNoneOfAReplicasSyncs() throws {
    var screen = try Self.cluster(
      Self.slowDisks, "workload: {rate: 20, read_share: 10%}",
      "host: {workers: 1, sync_service: 60ms}")
    _ = screen.text(after: "+20")
    #expect(try #require(screen.simulation.replicaGroups[0][1].lag) < .seconds(1))
  }

  @Test func replicaWithSeveralWorkers_storesTheLogInOrder() throws {
    var screen = try Self.cluster(
      Self.slowDisks, "workload: {rate: 40, read_share: 10%}",
      "host: {workers: 4, sync_service: exponential 50ms}")
    screen.expect("+20", says: ["100% fresh", "100% ok"], not: ["are failing"])
    let shipping = try #require(screen.simulation.replicationMetrics)
    #expect(shipping.entriesShipped <= screen.simulation.metrics.total.begun)
  }

  @Test func missedLatencyObjective_isNotHealthy() throws {
    let lines =
      "cluster: {nodes: {us: 3, eu: 3}}\nworkload: {rate: 100}\nnetwork: {between: 40ms}\nstorage: {n: 6, r: 4, w: 4}"
    var missing = try Self.cluster(lines, "objectives: [p99 <= 50ms]")
    missing.expect("+3", says: ["misses p99 <= 50"], not: ["Healthy"])
    var meeting = try Self.cluster(lines, "objectives: [p99 <= 500ms, p99 > 1s]")
    meeting.expect("+3", says: ["Healthy"])
  }

  @Test func dataCenters_areNotCountedAsServers() throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {a: 2, b: 2, c: 2, d: 2, e: 2}}", "workload: {rate: 100}")
    screen.expect(
      "+1 :outage_a :outage_b :outage_c :outage_d +5", says: ["4 data centers are down"],
      not: ["4 servers"])
  }

  @Test func optionalQuorum_isNotBlamedForKeysWithoutAReplica() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "a=3,b=3")
    screen.expect("+1 P Enter +8", says: ["No replica responds: "], not: ["No quorum", "Neither"])
  }

  @Test(arguments: ["riak", "couchdb"])
  func storeThatWaivesItsQuorum_isNotCP_beforeItDetectsThePartition(product: String) throws {
    var screen = try ScriptedScreen(product: product, nodes: "a=3,b=3")
    screen.expect("+1 P Enter +2", says: [" waited"], not: ["CP:"])
  }

  @Test func smallerMachine_isTheCause_evenIfOneKeyMakesUpItsLoad() throws {
    var screen = try ScriptedScreen(builtIn: "read-write-back")
    screen.expect(
      "+4 :resize_database_small +13", says: ["too small for the load"], not: ["Hot key"])
  }

  @Test func restartAfterACrash_isNotAloneBlamedForItsLostWrites() throws {
    var screen = try ScriptedScreen(builtIn: "power-failure")
    screen.expect(
      "+6 :resize_database_small +9",
      says: ["is restarting.", "transfers are lost", "then it crashed"])
  }

  @Test func hotKeyThatAddsNothingToABurst_isNotTheCause() throws {
    var screen = try ScriptedScreen(builtIn: "retry-storm")
    screen.expect("+10 H +3", says: ["Traffic is 5x", "overloaded"], not: ["Hot key:"])
  }

  @Test func lossyLeaderThatWasReplaced_delaysNothing() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=3")
    screen.expect(
      "+1 L +0.2 :transfer_n2 +12", says: ["n2 took over from n1"], not: ["delayed but succeed"])
  }

  @Test func nodeWithoutAFailureDetector_sendsNoHeartbeats() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "a=3")
    screen.expect("+1 Y +3", says: ["accepts requests but never responds"], not: ["heartbeats"])
  }

  @Test func conflictingWrites_areNotBlamedOnADeadNode() throws {
    var screen = try ScriptedScreen(product: "multi-primary", nodes: "a=3,b=3")
    let text = screen.text(after: "+5 K +20")
    #expect(text.contains(/\d+ lost in conflicts/), "\(text)")
  }

  // MARK: Agreement between the parts

  @Test(arguments: [(1, 3, "write quorum:"), (3, 1, "read quorum:")])
  func ringCaption_namesTheLargerQuorum(r: Int, w: Int, caption: String) throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {east: 2, west: 1}}", "workload: {rate: 50}", "storage: {r: \(r), w: \(w)}")
    screen.expect("+1 P Enter +5", says: [caption, "east 0%", "west 0%"])
  }

  @Test(arguments: ["kafka", "etcd", "mysql"])
  func productWithoutGossip_showsNoneInPanel7OrTheNodeDialog(product: String) throws {
    var screen = try ScriptedScreen(product: product, nodes: "a=2,b=1")
    let gossip = ["Gossip", "observer", "declared dead", "seen as alive", "suspect"]
    screen.expect(
      "+1 P Enter +1 3 Enter",
      says: ["Links to other nodes", "n2    connected", "n3    partitioned"],
      not: gossip)
    let matrix = screen.text(after: "Esc 7")
    #expect(matrix.contains("Reachability") && !gossip.contains(where: matrix.contains))
    // n3 is partitioned from two nodes in both directions, and the legend has one more mark.
    #expect(matrix.ranges(of: " ·· ").count == 5, "\(matrix)")
  }

  @Test func sideWhoseRepliesComeTooLate_hasNoQuorum() throws {
    var screen = try Self.cluster(
      "cluster: {nodes: {east: 2, west: 1}}", "workload: {rate: 100}", "network: {between: 250ms}",
      "storage: {timeout: 200ms}")
    screen.expect("+4", says: ["east reaches 3/3 ✓ quorum", "west reaches 3/3, 0% served"])
  }

  @Test(arguments: [
    ("kafka", "Broker sessions", "s of 8s"), ("etcd", "Raft heartbeats", "✗ dead"),
    ("mysql", "no failure detector", "✗ dead"),
  ])
  func productWithoutGossip_showsItsOwnDetector(product: String, name: String, state: String) throws
  {
    var screen = try ScriptedScreen(product: product, nodes: "a=3")
    screen.expect("+4 K +5", says: [name, state], not: ["Gossip", "declares n1 dead", "suspects"])
  }

  @Test func quorumGrid_leavesOutStaleReadsFromTheCache() throws {
    var screen = try ScriptedScreen(builtIn: "default", "workload.rate=150", "workload.keys=5")
    let text = screen.text(after: "+1 4 z +1")
    #expect(screen.simulation.metrics.total.staleFromCache > 0)
    #expect(text.contains("the database alone"))
    // R+W > N holds for six of the nine settings.
    #expect(text.split(separator: "always fresh").count - 1 == 6, "\(text)")
  }

  @Test func replicationFactor_stopsAtTheNumberOfNodes() throws {
    var screen = try Self.cluster("cluster: {nodes: {a: 4}}", "workload: {rate: 20}")
    screen.expect("+1 4 Up + +", says: ["N can't exceed the number of nodes, 4"])
    #expect(screen.simulation.settings.storage.n == 4)
  }

  @Test func namedConsistencyLevel_isNotChangedByPlus() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=5")
    screen.expect("+1 4 +", says: ["The level is QUORUM"])
    #expect(screen.simulation.pastActions.isEmpty)
  }

  @Test func replicasMoved_areKeyReplicas_andAreCountedPastTheNextAction() throws {
    var screen = try ScriptedScreen(builtIn: "add-replica")
    screen.expect("+7 B +6", says: ["400 key replicas moved"])
    #expect(screen.simulation.keysMoved == 400)
  }

  @Test func replacedHotKey_isNoRecovery() throws {
    var screen = try ScriptedScreen(builtIn: "default", "workload.rate=100")
    screen.expect("+1 H +1 H +2", says: ["hot key"], not: ["recovered from"])
  }

  @Test func switchThatChangesNothing_isNotSuggested() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "a=2,b=1")
    screen.expect("+2 P Enter +6", says: ["With key a"], not: ["switch to"])
  }

  @Test func convergedReplicas_areNotStillRecovering() throws {
    var screen = try ScriptedScreen(builtIn: "default")
    screen.expect(
      "+5 P Enter +5 a +10 U +5", says: ["the replicas have converged", "lost at the heal"],
      not: ["still recovering", "keys lost"])
  }

  /// The gray follower starts an election, which says nothing about the leader's slowness.
  @Test func electionOfAFaultyFollower_detectsNoFaultOfTheLeader() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=3")
    screen.expect("+7 S +6 Down Y +11", says: ["10 times slower"], not: ["detected in"])
  }

  @Test func majorityWrites_areNotSaidToBeLostInAFailover() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "a=3")
    screen.expect("+1", says: ["a failover keeps acknowledged"], not: ["failover can lose"])
  }

  @Test func sloppyQuorum_withoutASpareNode_hasNoStandIns() throws {
    var screen = try ScriptedScreen(product: "riak", nodes: "a=3")
    screen.expect("+2 K +12", says: ["Every key still has a quorum"], not: ["stand in"])
  }

  @Test func partitionOfTwoNodes_separatesThem() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=2")
    screen.expect("+2 :partition_majority-minority +4", says: ["100% of requests"])
  }

  /// The burst has overloaded the service. The dead web server has long been routed around.
  @Test func earlierFailures_areNotBlamedOnAnotherActiveFault() throws {
    var screen = try ScriptedScreen(builtIn: "web-shop")
    screen.expect("+8 K +4 B +11", says: ["web1 is down."], not: ["go to web1"])
  }

  @Test func partitionFromADeadNode_isNotDetectedWithItsDeath() throws {
    var screen = try ScriptedScreen(builtIn: "multi-primary-conflict")
    screen.expect("+7 Down K +10", says: ["detected in 3.2s"], not: ["detected in 215ms"])
    let partition = try #require(screen.simulation.faults.first { $0.action.isPartition })
    #expect(screen.simulation.detectionTime(of: partition) == nil)
  }

  /// n1 left the in-sync set when the controllers fenced it, so no write waits for it.
  @Test func replicaOutsideTheInSyncSet_isNotBlamed() throws {
    var screen = try ScriptedScreen(product: "kafka", nodes: "a=3,b=3")
    screen.expect("+7 K +12 Down L +8", says: ["Packet loss"], not: ["writes waited for n1"])
  }

  @Test func primaryThatStays_isNotSaidToBeReplaced() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "a=3,b=2")
    screen.expect(
      ":set_replication.reads_any +2 P Enter +6", says: ["across the partition"],
      not: ["took over"])
  }

  /// MongoDB's primary steps down without a majority, and then serves reads as a secondary.
  @Test func primaryThatStepsDown_stillServesReplicaReads() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "a=3")
    screen.expect(
      ":set_replication.reads_any +2 :kill_n2 :kill_n3 +20",
      says: ["100% of writes", "100% fresh"])
  }

  @Test func frozenPrimary_withoutAFailureDetector_isNotSaidToBeDetected() throws {
    var screen = try ScriptedScreen(product: "mysql", nodes: "a=3")
    screen.expect("+2 :freeze_n1 +6", says: ["failover is manual."], not: ["detected the failure"])
  }

  @Test func wipedReplica_doesNotCatchUpThroughHintsThatAreGone() throws {
    var screen = try ScriptedScreen(product: "cassandra", nodes: "a=3")
    screen.expect("+2 :wipe_n3 +1 U +70", says: ["no repair is under way"], not: ["through hinted"])
  }

  @Test func backlog_isNamedBesideFailures_andWithItsFault() throws {
    var couch = try ScriptedScreen(product: "couchdb", nodes: "a=3,b=3")
    couch.expect("+2 P Enter +10", says: ["of requests are failing", " waiting"])
    var primaries = try ScriptedScreen(product: "multi-primary", nodes: "a=3,b=3")
    primaries.expect(":set_workload.rate_600 +5 K +6", says: ["n1 is down.", "% stale"])
  }

  @Test func nodes_areNotCalledUnreachable_whenTheVotersHaveNoMajority() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "a=2,b=2")
    screen.expect("+2 P Enter +35", says: ["● no majority"], not: ["✗ unreachable"])
  }

  /// The second crash leaves one of three nodes, long after the first failover took a second or two.
  @Test func timeWithoutALeader_countsTheGapThatIsStillOpen() throws {
    var screen = try ScriptedScreen(product: "etcd", nodes: "a=3")
    screen.expect("+2 :kill_leader +5 :kill_leader +12", says: ["no leader for 12s"])
  }

  /// CouchDB answers without a quorum, so R + W > N promises nothing.
  @Test func optionalQuorums_areNotSaidToOverlap() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "a=2,b=1")
    screen.expect(
      "+2 P Enter +8", says: ["without a quorum, reads can be", "1/3 ✓ partial"],
      not: ["quorums overlap"])
  }

  @Test func grayMember_thatStillVotes_blocksOnlyMajorityWrites() throws {
    var screen = try ScriptedScreen(product: "mongodb", nodes: "a=6")
    screen.expect(
      "+2 Down Y +2 P Enter +6", says: ["a gray node stores nothing (partition, n2 gray)"]
    )
  }
}
