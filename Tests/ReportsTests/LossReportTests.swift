import ClusterSim
import Testing

@testable import Reports
@testable import ScenarioFiles

/// What a report says about lost writes, in runs whose answer is known from elsewhere.
@Suite struct LossReportTests {
  private func run(_ text: String, seed: UInt64 = 1) throws -> ScenarioRun {
    let file = "seed: \(seed)\ncache: {enabled: false}\n" + text
    var run = try ScenarioRun(try Scenario.read(Array(file.utf8), file: "case.yaml"))
    run.finish()
    return run
  }

  private func group(_ members: String = "{}", _ replication: String) -> String {
    """
    cluster: {nodes: 3, members: \(members)}
    storage: {engine: primary-replica, shards: 1, n: 3}
    replication: {\(replication)}

    """
  }

  // MARK: Elections

  /// Only n1 and n3 have the writes from 2s to 7s. n3 must not be promoted, and n1 may say no.
  @Test(arguments: UInt64(1)...4)
  func election_waitsForTheWritesOfABarredMember(_ seed: UInt64) throws {
    let run = try run(
      group("{n3: {promotable: false}}", "mode: majority") + """
        for: 20s
        workload: {rate: 100, read_share: 50%}
        actions: [{at: 2s, kill: n2}, {at: 7s, kill: n1}, {at: 8s, restart: n2}, {at: 15s, restart: n1}]
        """, seed: seed)
    #expect(run.simulation.lostWrites.count == 0 && run.simulation.replicationMetrics?.led == 1)
    #expect(run.simulation.promisesOfRun.database.durability.holds == true)
  }

  private static let wipes = """
    for: 25s
    workload: {rate: 30, keys: 8, read_share: 50%}
    actions:
      - {at: 5s, kill: n1}
      - {at: 5s, do: set workload.read_share 100%}
      - {at: 6s, freeze: n3}
      - {at: 10s, wipe: [n1, n2]}
      - {at: 12s, restart: [n1, n2]}
      - {at: 12s, thaw: n3}
    """

  @Test func election_promotesNoEmptyServer_overAVoterWithData() throws {
    let simulation = try run(group("{}", "mode: sync") + Self.wipes).simulation
    #expect(simulation.lostWrites.count == 0 && simulation.metrics.total.stale == 0)
    #expect(simulation.replicationMetrics?.led == 1)
  }

  /// Nobody asks n3, which doesn't vote. It then copies the empty primary.
  @Test func emptyPrimary_losesEveryAcknowledgedWrite() throws {
    let simulation = try run(group("{n3: {votes: false}}", "mode: sync") + Self.wipes).simulation
    let acknowledged = simulation.metrics.total.writeLatency.count
    #expect(acknowledged > 50 && simulation.lostWrites.count(.wiped) == acknowledged)
    #expect(simulation.lostWrites.count == acknowledged && simulation.lostWrites.isExact)
  }

  /// n2 has every write, but no vote with which to stop the empty n1.
  @Test func wipeOfTheOnlyVoter_voidsDurability() throws {
    let simulation = try run(
      """
      for: 10s
      cluster: {nodes: 2, members: {n2: {votes: false}}}
      storage: {engine: primary-replica, shards: 1, n: 2}
      replication: {mode: sync}
      workload: {rate: 0}
      actions: [{at: 1s, write: x}, {at: 2s, wipe: n1}, {at: 3s, restart: n1}]
      """
    ).simulation
    #expect(simulation.lostWrites.count(.wiped) == 1)
    #expect(simulation.promisesOfRun.database.durability.hazards == [.wipedDisk])
  }

  @Test(arguments: ["remove n1", "resize n1 small"])
  func handover_skipsABarredMember(_ action: String) throws {
    let simulation = try run(
      group("{n2: {promotable: false}}", "mode: async")
        + "for: 10s\nworkload: {rate: 20}\nactions: [{at: 1s, do: \(action)}]"
    ).simulation
    let promoted = simulation.failovers.map { simulation.host($0.to).name }
    #expect(promoted.first == "n3" && !promoted.contains("n2"))
  }

  @Test(arguments: ["{promotable: false}", "{lag: 20s}"])
  func newGroup_isNotLedByABarredMember(_ properties: String) throws {
    let simulation = try run(
      """
      cluster: {nodes: 3, members: {n2: \(properties)}}
      storage: {engine: primary-replica, shards: 3, n: 3}
      for: 30s
      workload: {rate: 10, keys: 60}
      actions: [{at: 1s, do: add shard x3}]
      """
    ).simulation
    #expect(Set(simulation.leaderships.map(\.group)).count == 6)
    #expect(!simulation.leaderships.contains { simulation.host($0.host).name == "n2" })
  }

  @Test(arguments: ["replicas", "lease-store", "members"])
  func shardMove_doesNotWaitForADelayedMember_thatNoMajorityNeeds(_ decider: String) throws {
    let simulation = try run(
      """
      cluster: {nodes: 3, members: {n3: {promotable: false, lag: 20s}}}
      storage: {engine: primary-replica, shards: 2, n: 3}
      replication: {mode: majority, decider: \(decider)}
      for: 4s
      workload: {rate: 30, keys: 100}
      actions: [{at: 1s, do: move-shard 1}]
      """
    ).simulation
    #expect(simulation.shardMoves.map(\.state) == [.moved])
  }

  @Test func removalOfThePrimary_isRefused_ifNobodyMayTakeOver() throws {
    let run = try run(
      group("{n2: {promotable: false}, n3: {lag: 1h}}", "mode: async")
        + "for: 2s\nworkload: {rate: 0}\nactions: [{at: 1s, do: remove n1}]")
    #expect(run.simulation.refusedActions.first?.reason.contains("may take over from n1") == true)
  }

  // MARK: Promises

  @Test(arguments: [
    (
      "{n2: {acknowledges: false}, n3: {acknowledges: false}}", "mode: sync",
      "{at: 3s, partition: peers n1}, {at: 12s, heal: true}"
    ),
    (
      "{n3: {promotable: false, acknowledges: false, lag: 60s}}", "mode: sync, failover: manual",
      "{at: 3s, kill: n1}, {at: 8s, promote: n3}"
    ),
  ])
  func durability_isNotPromised_whereMembersLoseWrites(
    _ members: String, _ replication: String, _ actions: String
  ) throws {
    let simulation = try run(
      group(members, replication)
        + "for: 15s\nworkload: {rate: 50, read_share: 50%}\nactions: [\(actions)]"
    ).simulation
    #expect(simulation.lostWrites.count > 0)
    #expect(simulation.promisesOfRun.database.durability.holds == false)
    #expect(Promises(simulation.configuration).database.durability.holds == false)
  }

  private static let primary = "storage: {engine: primary-replica, shards: 1, n: 5}\n"

  /// Each cluster has five nodes. The failures that writes tolerate are worked out by hand.
  @Test(arguments: [
    ("storage: {n: 5, r: 2, w: 4}", "{}", 0, QuorumRules.WriteWait.quorum(4), 1),
    (
      "storage: {engine: raft, shards: 1, n: 5}", "{n4: {votes: false}, n5: {votes: false}}", 3,
      .majority(2), 1
    ),
    ("storage: {engine: multi-primary, shards: 1, n: 5}", "{}", 0, .nobody, 4),
    (primary, "{}", 5, .nobody, 2),
    (primary + "replication: {mode: sync}", "{}", 5, .allReplicas, 0),
    (primary + "replication: {mode: majority}", "{n5: {acknowledges: false}}", 5, .majority(3), 1),
    (primary + "replication: {mode: majority}", "{n5: {votes: false}}", 4, .majority(3), 1),
    (
      primary + "replication: {mode: semi-sync, min_replicas: 3, semi_sync_fallback: false}", "{}",
      5, .replicas(3, fallsBack: false), 1
    ),
    (
      primary + "replication: {mode: sync, decider: controllers, voters: 3, min_in_sync: 2}", "{}",
      3, .inSyncSet(atLeast: 2), 3
    ),
  ])
  func rules_knowTheMembers(
    _ settings: String, _ members: String, _ voters: Int, _ write: QuorumRules.WriteWait,
    _ tolerance: Int
  ) throws {
    let simulation = try run(
      "for: 1s\ncluster: {nodes: 5, members: \(members)}\nworkload: {rate: 0}\n" + settings
    )
    .simulation
    let rules = simulation.promises.rules
    #expect(rules.voters == voters && rules.write == write && rules.writeTolerance == tolerance)
    #expect(Promises(simulation.configuration).rules == rules)
  }

  // MARK: Incomplete counts

  /// The failover loses what was still waiting to be shipped: about 200ms of 4,000 writes a second.
  @Test func fullAudit_keepsTheNewestWrites_andSaysAtLeast() throws {
    let run = try run(
      group("{n3: {lag: 1h}}", "ship_delay: 200ms") + """
        for: 24s
        observe: {verdict: false}
        host: {workers: 64, write_service: 50us}
        workload: {rate: 4000, read_share: 0%}
        actions: [{at: 17s, kill: n1}, {at: 17s, set: workload.rate 0}, {at: 17s, set: replication.fencing false}]
        objectives: [lost_writes = 0, lost_writes < 100000, lost_writes > 0]
        """)
    let lost = run.simulation.lostWrites
    #expect((700...900).contains(lost.count) && !lost.isExact)
    #expect(run.objectives.map(\.isMet) == [false, nil, true])
    #expect(run.warnings.contains { $0.contains("65,536") })
    #expect(
      RunReport.text(run, build: "").contains("At least \(lost.count) acknowledged writes lost"))
    #expect(RunReport.value(run, build: "")["lost_writes"]?["exact"] == .bool(false))
  }

  @Test(arguments: [("5s", false), ("25s", true)])
  func counts_areUnsettled_untilTheHintsHaveArrived(_ length: String, _ isSettled: Bool) throws {
    let run = try run(
      """
      for: \(length)
      cluster: {nodes: {east: 2, west: 1}}
      storage: {n: 3, r: 1, w: 1}
      workload: {rate: 0}
      actions:
        - {at: 1s, partition: data-center west}
        - {at: 2s, do: append cart milk via n1}
        - {at: 3s, do: append cart eggs via n3}
        \(isSettled ? "- {at: 6s, heal: true}" : "")
      objectives: [lost_items = 0, lost_writes = 0]
      """)
    #expect(run.simulation.items.lost == (isSettled ? 1 : 0))
    #expect(run.objectives.map(\.isMet) == (isSettled ? [false, false] : [nil, nil]))
    #expect(RunReport.text(run, build: "").contains("hasn't settled") == !isSettled)
  }

  @Test func replicas_areNotConverged_whileAWriteWaitsForADeadOne() throws {
    let simulation = try run(
      """
      for: 4s
      cluster: {nodes: 3}
      storage: {timeout: 60s}
      workload: {rate: 0}
      actions: [{at: 1s, kill: n3}, {at: 1s, write: x via n1}]
      """
    ).simulation
    #expect(simulation.divergentKeys() == 1 && !simulation.replicasConverged)
  }

  // MARK: Outages without a fault

  /// A vote takes 320ms, and a candidate waits for 300ms at most.
  @Test(arguments: [("300ms", true), ("3s", false)])
  func electionsThatOutlastTheirTimer_areBlamedOnDistance(_ timer: String, _ isDown: Bool) throws {
    let run = try run(
      """
      for: 10s
      cluster: {nodes: {a: 1, b: 1, c: 1}}
      storage: {engine: raft, shards: 1, timeout: 2s}
      raft: {election_min: \(isDown ? "150ms" : "1500ms"), election_max: \(timer)}
      client: {timeout: 3s}
      network: {between: 160ms}
      workload: {rate: 30}
      """)
    let total = run.simulation.metrics.total
    #expect(isDown ? total.ok == 0 : total.ok > 200)
    #expect(total.count(of: .distance) == (isDown ? total.operations : 0))
    #expect(RunReport.text(run, build: "").contains("majority was too far away") == isDown)
  }

  @Test(arguments: [
    ("cluster: {nodes: {a: 1, b: 1, c: 1}}\nnetwork: {between: 250ms}\n", Cause.Kind.distance),
    ("cluster: {nodes: 3}\nstorage: {timeout: 1ms}\nhost: {write_service: 5ms}\n", .timeout),
    (
      """
      cluster: {nodes: 3, members: {n2: {lag: 1h}}}
      storage: {engine: primary-replica, shards: 1}
      replication: {mode: sync}

      """, .tooFewInSync
    ),
    (
      """
      cluster: {nodes: 1}
      storage: {engine: primary-replica, shards: 1, n: 1}
      replication: {mode: semi-sync, semi_sync_fallback: false}

      """, .tooFewInSync
    ),
  ])
  func timeouts_haveTheirCause(_ cluster: String, _ cause: Cause.Kind) throws {
    let total = try run(cluster + "for: 4s\nworkload: {rate: 30, read_share: 0%}").simulation
      .metrics
      .total
    #expect(total.ok == 0 && total.operations > 50 && total.count(of: cause) == total.operations)
  }
}
