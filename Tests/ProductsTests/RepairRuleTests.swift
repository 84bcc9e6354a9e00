import Testing

@testable import ClusterSim
@testable import Products
@testable import ScenarioFiles

/// The documented rules that decide whether data or a member comes back.
@Suite struct RepairRuleTests {
  private static func play(_ start: Simulation, _ steps: (String, seconds: Double)...) throws
    -> Simulation
  {
    var simulation = start
    for (actions, seconds) in steps {
      for action in try ProductFailure.actions(actions) { try simulation.inject(action) }
      simulation.run(until: simulation.now + .seconds(seconds))
    }
    return simulation
  }

  private static func replicas(in simulation: Simulation) -> Int {
    simulation.storageViews.reduce(0) { $0 + $1.keys }
  }

  @Test(arguments: [
    ("--kind cassandra --nodes 6 --replicas 1", "3", 100, 300),
    ("--kind scylladb --nodes a=2,b=2 --replicas a=1,b=1", "{a: 2, b: 2}", 200, 400),
  ])
  func higherReplicationFactor_copiesNothingUntilARepair(
    _ options: String, _ factor: String, _ before: Int, _ after: Int
  ) throws {
    let start = try ProductFailure.simulation(
      options, overrides: ["workload.rate=0"])
    let written = try Self.play(start, ("write user:1", 1))
    let raised = try written.fork(
      applying: [.set(path: "storage.n", value: factor)], for: .seconds(15))
    #expect(Self.replicas(in: raised) == before && raised.actionWarnings.count == 1)
    #expect(raised.promises.database.freshReads.hazards.contains(.changedSetting))
    let repaired = try Self.play(raised, ("set storage.anti_entropy true", 40))
    #expect(Self.replicas(in: repaired) == after)
    #expect(!repaired.promises.database.freshReads.hazards.contains(.changedSetting))
  }

  /// The node is declared dead after about 20s, and the window ends 10s later.
  @Test(arguments: [("first", "early", "late"), ("last", "late", "early")])
  func hintWindow_keepsOneEndOfALongOutage(_ end: String, _ kept: String, _ missed: String) throws {
    let start = try ProductFailure.simulation(
      "--kind cassandra --nodes 3",
      overrides: ["workload.rate=0", "storage.hint_window=10s", "storage.hint_window_keeps=\(end)"])
    let simulation = try Self.play(
      start, ("kill n3", 5), ("write early via n1", 45), ("write late via n1", 2), ("restart n3", 5)
    )
    let store = simulation.world.hosts[simulation.hostID(named: "n3")!.index].store
    func has(_ key: String) -> Bool {
      store.get(simulation.world.keys.number(of: key)!).version > .initial
    }
    #expect(has(kept) && !has(missed))
  }

  /// What the master sent just before it died doesn't count as a new link to it.
  @Test(arguments: ["kill n1", "freeze n1", "partition peers n1"], [1, 2, 3] as [UInt64])
  func redisReplicaThatRestartsWithoutItsMaster_isNeverPromoted(_ loss: String, _ seed: UInt64)
    throws
  {
    let start = try ProductFailure.simulation(
      "--kind redis-cluster --nodes 6 --shards n1+n4,n2+n5,n3+n6 --failover-timeout 1s",
      overrides: ["workload.rate=600"], seed: seed)
    #expect(try Self.play(start, (loss, 4)).failovers.count == 1)
    #expect(try Self.play(start, ("\(loss),kill n4,restart n4", 4)).failovers.isEmpty)
  }

  @Test(arguments: [("kill", "restart"), ("freeze", "thaw")])
  func leaderThatWasStopped_returns_althoughItsSuccessorHasAFault(_ stop: String, _ end: String)
    throws
  {
    let simulation = try Self.play(
      ProductFailure.simulation("--kind etcd --nodes 3"),
      ("duplicate n2,duplicate n3,\(stop) leader", 4), ("\(end) leader", 1))
    #expect(simulation.pastActions.last?.action.text == "\(end) n1")
  }

  @Test func wipedEtcdMember_staysDown_untilItIsReplaced() throws {
    let wiped = try Self.play(
      ProductFailure.simulation("--kind etcd --nodes 3"), ("wipe n2,restart n2,recover n2", 2))
    #expect(wiped.activeFaultTimelines.map(\.action) == [.wipe(host: "n2")])
    #expect(try ProductFailure.settled(wiped, after: "kill n3").recoveryTime == nil)
    #expect(throws: ActionError.self) { try Self.play(wiped, ("add replica", 0)) }
    let replaced = try Self.play(wiped, ("remove n2,add replica", 15))
    #expect(replaced.activeFaultTimelines.isEmpty)
    #expect(try ProductFailure.settled(replaced, after: "kill n3").recoveryTime != nil)
  }

  @Test(arguments: [
    (5, "kill n5", true), (5, "partition isolate n5", true), (5, "partition nodes n4 n5", false),
    (5, "kill n4,freeze n5", false), (4, "kill n4", true), (1, "", true),
  ])
  func etcd_addsAMemberIfAMajorityOfTheEnlargedClusterIsConnected(
    _ nodes: Int, _ faults: String, _ isAdded: Bool
  ) throws {
    let start = try Self.play(
      ProductFailure.simulation("--kind etcd --nodes \(nodes)"), (faults, 1))
    #expect(((try? Self.play(start, ("add replica", 0))) != nil) == isAdded)
  }

  /// n1 dies with writes that n2 lacks, returns, and is promoted when n2 dies.
  @Test(arguments: [
    ("false", "restart n1", true), ("true", "restart n1", false),
    ("false", "wipe n1,restart n1", false),
  ])
  func divergedPatroniPrimary_followsOnlyIfRewoundOrWiped(
    _ rejoins: String, _ comeback: String, _ losesAll: Bool
  ) throws {
    let start = try ProductFailure.simulation(
      "--kind postgresql --nodes 2",
      overrides: ["replication.ship_delay=1s", "replication.rejoin_diverged=\(rejoins)"])
    let returned = try Self.play(start, ("kill n1", 30), (comeback, 30))
    let lost = try ProductFailure.settled(returned, after: "kill n2").outcome.lostWrites
    #expect(losesAll ? lost > 200 : lost < 30, "\(lost)")
  }

  @Test func etcdWithoutAnyDisk_startsAnew() throws {
    let start = try ProductFailure.simulation("--kind etcd --nodes 1")
    let simulation = try Self.play(start, ("wipe n1,restart n1", 5))
    #expect(simulation.activeFaultTimelines.isEmpty && simulation.lostWrites.count > 0)
  }
}
