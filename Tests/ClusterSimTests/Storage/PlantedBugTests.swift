import Consistency
import Testing

@testable import ClusterSim

/// The checks find each planted bug of the store. With the same settings, seed, workload and
/// faults, the correct store passes them.
@Suite struct PlantedBugTests {
  /// A property that is checked at the end of a run.
  private enum Check: String {
    /// The live verdict, which must equal that of the recorded history.
    case linearizable
    /// After all faults are healed and hints delivered, replicas are equal.
    case converged
    /// Every acknowledged write, or one that replaced it, is on some disk.
    case nothingLost
  }

  private struct Trial {
    var bug: PlantedBug
    var check: Check
    var settings: [(String, String)]
    var script: [(at: Double, Action)] = []
    var seconds = 4.0
    var east = 3
    var west = 2
  }

  /// Takes a node down long enough to be declared dead, so that writes continue without it.
  private static let awayAndBack: [(at: Double, Action)] = [
    (0.5, .kill(host: "n3")), (5, .restart(host: "n3")),
  ]
  /// With many keys, writes missed by a node are not overwritten later.
  private static let manyKeys = [("workload.keys", "300"), ("storage.read_repair", "false")]
  /// Sends each request to only a quorum of replicas, so that the others miss the write.
  private static let narrow = [
    ("storage.write_targets", "quorum"), ("storage.read_targets", "quorum"),
    ("storage.read_repair", "false"),
  ]
  private static let noRepair = [("storage.hints", "false"), ("storage.read_repair", "false")]
  private static let slowDisks = [
    ("host.workers", "200"), ("host.write_service", "exponential 40ms"),
  ]
  private static let twoAtOnce: [(at: Double, Action)] = [
    (1, .write(key: "user:1", via: "n1")), (1, .write(key: "user:1", via: "n4")),
  ]
  private static let quiet = [("workload.rate", "0"), ("storage.n", "5"), ("storage.w", "3")]

  private static let twoGroups = [
    ("storage.engine", "primary-replica"), ("replication.mode", "sync"), ("storage.shards", "2"),
    ("workload.keys", "60"), ("storage.shard_copy_rate", "40"), ("network.between", "5ms"),
  ]
  private static let move: [(at: Double, Action)] = [
    (1, .moveShard(shard: 1, group: GroupID(number: 2)))
  ]

  private static let trials: [Trial] = [
    Trial(
      bug: .hintOverNewer, check: .linearizable, settings: narrow + [("storage.hint_rate", "40")],
      script: awayAndBack, seconds: 8),
    Trial(bug: .repairOverNewer, check: .linearizable, settings: slowDisks),
    Trial(
      bug: .countsReplicaTwice, check: .linearizable,
      settings: noRepair + [("network.transport", "udp"), ("workload.keys", "20")],
      script: ["n1", "n4", "n5"].map { (0.2, .duplicate(host: $0, share: 1)) }
        + ["n2", "n3"].map { (0.2, .lossy(host: $0, share: 0.5)) }
        + [(1.5, .heal(fault: nil)), (1.5, .kill(host: "n1"))]),
    Trial(bug: .returnsLastReply, check: .linearizable, settings: narrow),
    Trial(bug: .acknowledgesEarly, check: .linearizable, settings: slowDisks),
    Trial(
      bug: .hintToWrongNode, check: .converged, settings: manyKeys, script: awayAndBack),
    Trial(
      bug: .hintForgottenWhenSent, check: .converged,
      settings: manyKeys + [("network.transport", "udp")],
      script: awayAndBack + [
        (5, .lossy(host: "n3", share: 0.3)), (7, .heal(fault: nil)),
      ]),
    Trial(
      bug: .antiEntropySendsOlder, check: .nothingLost,
      settings: narrow + [
        ("storage.anti_entropy", "true"), ("storage.anti_entropy_interval", "500ms"),
      ]),
    Trial(bug: .comparesNodeFirst, check: .linearizable, settings: []),
    Trial(
      bug: .tieByArrival, check: .converged,
      settings: quiet + noRepair + [
        ("network.local_jitter", "constant 0us"), ("network.between_jitter", "constant 0us"),
        ("host.write_service", "constant 0us"),
      ], script: twoAtOnce),
    Trial(
      bug: .cacheKeepsOverwritten, check: .linearizable,
      settings: [
        ("cache.enabled", "true"), ("cache.mode", "write-through"), ("workload.rate", "60"),
      ], east: 5, west: 0),
    Trial(bug: .omitsWriteBack, check: .linearizable, settings: slowDisks),
    Trial(
      bug: .joinDropsSibling, check: .nothingLost,
      settings: quiet + [("storage.r", "3"), ("storage.versions", "vector")],
      script: twoAtOnce),
    Trial(bug: .staleRouteServed, check: .linearizable, settings: twoGroups, script: move),
    Trial(bug: .finalKeysNotCopied, check: .linearizable, settings: twoGroups, script: move),
    Trial(bug: .ownsBeforeCopied, check: .linearizable, settings: twoGroups, script: move),
    // The target's primary dies before it has shipped the keys. No client writes meanwhile.
    Trial(
      bug: .stepNotSecured, check: .nothingLost,
      settings: twoGroups + [
        ("replication.mode", "async"), ("replication.ship_delay", "800ms"),
        ("storage.shard_copy_rate", "1000"),
      ],
      script: [
        (1, .set(path: "workload.read_share", value: "100%")),
        (2, .moveShard(shard: 1, group: GroupID(number: 2))),
        (2.7, .kill(host: "n2")),
      ], seconds: 10, east: 5, west: 0),
  ]

  @Test func everyPlantedBug_isCaught_andTheCorrectStorePasses() throws {
    #expect(Self.trials.map(\.bug) == PlantedBug.allCases)
    for trial in Self.trials {
      let sound = try failedChecks(trial, nil)
      #expect(!sound.contains(trial.check), "\(trial.bug): sound store fails \(sound)")
      let planted = try failedChecks(trial, trial.bug)
      #expect(planted.contains(trial.check), "\(trial.bug) went unseen by \(trial.check)")
    }
  }

  /// Uses a single location if there are no nodes in the west, since the west would otherwise still
  /// have clients.
  private func cluster(_ trial: Trial, _ settings: [(String, String)]) throws -> Simulation {
    if trial.west > 0 {
      return try Clusters.two(east: trial.east, west: trial.west, settings)
    }
    var changed = Settings()
    for (path, value) in settings { try changed.set(path, to: value) }
    return try Simulation(
      ClusterConfiguration(
        name: "test", seed: 1, locations: [.init(name: "east")],
        nodes: (1...trial.east).map { .init(name: "n\($0)", location: "east") },
        settings: changed))
  }

  /// The checks that a run fails.
  private func failedChecks(_ trial: Trial, _ bug: PlantedBug?) throws -> [Check] {
    let base = [
      ("cache.enabled", "false"), ("workload.keys", "4"), ("workload.rate", "200"),
      ("workload.read_share", "60%"), ("workload.distribution", "uniform"),
      ("storage.read_write_back", "true"),
    ]
    var sim = try cluster(trial, base + trial.settings)
    sim.plantedBug = bug
    sim.recordHistory(limit: 100_000)
    for (at, action) in trial.script {
      sim.run(until: .zero + .seconds(at))
      try sim.inject(action)
    }
    sim.run(until: .zero + .seconds(trial.seconds))
    try sim.inject(.set(path: "workload.rate", value: "0"))
    sim.run(seconds: 3)
    let live = sim.checker.concluded().linearizable
    let recorded = try Verdict.check(records: sim.drainHistory())
    #expect(live == recorded.linearizable, "\(trial.bug)")
    var found: [Check] = []
    if live != .yes { found.append(.linearizable) }
    if sim.divergentKeys() > 0 { found.append(.converged) }
    if sim.lostAcknowledgedWrites() > 0 { found.append(.nothingLost) }
    return found
  }
}
