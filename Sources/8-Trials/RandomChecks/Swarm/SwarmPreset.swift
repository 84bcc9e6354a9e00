import ClusterSim

/// Narrows the swarm to one engine, a few settings and some actions, so that these meet far more
/// often than in a random cluster. The checks are the same.
package struct SwarmPreset: Sendable {
  /// A fault beyond those of every run. A run has at most one kind, since each voids other guarantees.
  package enum Harm: CaseIterable, Sendable {
    case datagrams, unsynced, wiped, clocks

    package init(seed: UInt64) { self = Self.allCases[Int(seed % UInt64(Self.allCases.count))] }
  }

  private let engine: Settings.Engine
  /// Each setting with the values to draw from.
  private var choices: [(path: String, values: [String])]
  private var faults: [Verb] = [
    .kill, .restart, .freeze, .thaw, .slow, .gray, .partition, .lossy, .delay, .heal,
    .join, .decommission,
  ]
  /// The actions that make up about half of all, whatever the seed.
  private var changes: [Verb] = []
  private var hasMembers = false
  /// The number of nodes, or nil to draw it.
  private var nodeCount: Int?
  /// The guarantee that no action may void.
  private(set) var guarantee: Guarantee?

  private init(_ engine: Settings.Engine) {
    self.engine = engine
    choices = [
      ("storage.shards", ["2", "3", "4"]), ("storage.sharding", ["hash", "range"]),
      ("storage.shard_copy_rate", ["20", "100", "1000"]), ("storage.clone_rate", ["20", "2500"]),
      ("storage.shard_move_timeout", ["700ms", "5s"]), ("cache.enabled", ["false"]),
      ("network.between", ["1ms", "10ms", "40ms"]), ("workload.keys", ["10", "20", "40"]),
      ("workload.rate", ["40", "80", "120"]), ("workload.read_share", ["50%"]),
      ("workload.distribution", ["uniform"]),
    ]
  }

  /// Raft must stay linearizable with each safe kind of read.
  package static func raft(reads: Settings.RaftReads, movesShards: Bool) -> SwarmPreset {
    var preset = SwarmPreset(.raft)
    preset.choices += [
      ("storage.n", ["3", "3", "5"]), ("raft.reads", [reads.rawValue]),
      ("raft.pre_vote", ["true", "false"]), ("raft.snapshot_after", ["10", "100", "1024"]),
      ("network.transport", ["tcp", "udp"]), ("network.loss", ["0%", "0%", "1%"]),
    ]
    preset.faults += [.duplicate, .reorder, .transfer, .skew]
    preset.guarantee = .linearizability
    return movesShards ? preset.movingShards : preset
  }

  /// Replica groups of any engine, in any replication mode.
  package static func groups(_ engine: Settings.Engine, harm: Harm? = nil) -> SwarmPreset {
    var preset = SwarmPreset(engine)
    preset.choices += [
      ("storage.n", ["2", "3", "3"]), ("replication.log_limit", ["10", "1000"]),
      ("replication.ship_delay", ["0ms", "20ms", "200ms"]),
      ("membership.dead_after", ["500ms"]),
    ]
    if engine == .multiPrimary {
      preset.choices.append(("storage.versions", ["vector", "last-write-wins"]))
    } else if engine == .primaryReplica {
      preset.choices += [
        ("replication.mode", Settings.ReplicationMode.allCases.map(\.rawValue)),
        ("replication.fencing", ["true", "true", "false"]),
        ("replication.reads", ["primary", "primary", "any"]),
        ("replication.fail_back", ["true", "false"]),
      ]
      preset.faults.append(.promote)
    }
    switch harm {
    case .datagrams:
      preset.choices += [("network.transport", ["udp"]), ("network.loss", ["0%", "1%", "5%"])]
      preset.changes = [.duplicate, .reorder]
    case .unsynced:
      preset.choices += [
        ("storage.fsync", ["false"]), ("storage.sync_interval", ["100ms", "1s", "10s"]),
      ]
      preset.changes = [.kill]
    case .wiped: preset.changes = [.wipe]
    case .clocks: preset.changes = [.skew]
    case nil: break
    }
    return preset
  }

  /// One group whose members differ, and whose writes wait for replicas. Its nodes often die and return.
  package static var members: SwarmPreset {
    var preset = groups(.primaryReplica)
    preset.choices += [
      ("storage.shards", ["1"]), ("storage.n", ["3"]), ("replication.fencing", ["true"]),
      ("replication.mode", ["majority", "majority", "sync"]),
    ]
    (preset.changes, preset.hasMembers) = ([.kill, .restart], true)
    preset.nodeCount = 3
    preset.guarantee = .durability
    return preset
  }

  /// Three nodes of any engine that lose many writes, and get some of them back from late retries. There
  /// are so many keys that most are written at most once, for which the check of the ledger is exact.
  package static func singleWrites(seed: UInt64) -> SwarmPreset {
    let engines = Settings.Engine.allCases
    var preset = SwarmPreset(engines[Int(seed % UInt64(engines.count))])
    preset.choices += [
      ("storage.shards", ["1", "1", "2"]), ("storage.n", ["2", "3", "3"]),
      ("storage.r", ["2"]), ("storage.w", ["1", "2"]),
      ("storage.fsync", ["true", "true", "false"]),
      ("storage.clone_rate", ["2500"]), ("network.transport", ["tcp", "udp"]),
      ("workload.keys", ["5000"]), ("workload.rate", ["40", "80"]), ("workload.read_share", ["0%"]),
      ("client.retries", ["0", "1", "3", "3"]), ("client.attempt_timeout", ["200ms", "1s"]),
      ("client.timeout", ["10s"]), ("replication.mode", ["async", "async", "semi-sync"]),
      ("replication.fencing", ["false", "false", "true"]),
      ("replication.ship_delay", ["20ms", "1s"]), ("membership.dead_after", ["500ms"]),
    ]
    if preset.engine == .leaderless || preset.engine == .multiPrimary {
      preset.choices.append(("storage.versions", ["last-write-wins", "last-write-wins", "vector"]))
    }
    preset.faults.removeAll { $0 == .join || $0 == .decommission }
    preset.faults += [.promote, .duplicate]
    preset.changes = [.wipe, .wipe, .restart, .restart, .delay, .partition]
    preset.nodeCount = 3
    return preset
  }

  package var movingShards: SwarmPreset {
    var preset = self
    preset.changes += [.moveShard, .moveShard, .moveShard, .splitShard]
    return preset
  }

  package var scaling: SwarmPreset {
    var preset = self
    preset.choices += [("storage.n", ["1", "2", "3"]), ("storage.shards", ["1", "1", "3"])]
    preset.changes += [.add, .remove]
    return preset
  }

  func configuration(seed: UInt64) -> ClusterConfiguration {
    var stream = RandomStream(seed: seed, purpose: 96)
    var settings = Settings()
    settings.storage.engine = engine
    for (path, values) in choices {
      do { try settings.set(path, to: stream.pick(values)) } catch {
        preconditionFailure(error.message)
      }
    }
    let count = nodeCount ?? max(settings.storage.n, 3 + stream.below(5))
    let east = 1 + stream.below(count - 1)
    var configuration = ClusterConfiguration(
      name: "swarm", seed: seed, locations: [.init(name: "east"), .init(name: "west")],
      nodes: (1...count).map { .init(name: "n\($0)", location: $0 <= east ? "east" : "west") },
      settings: settings)
    if hasMembers { configuration.drawMembers(&stream) }
    return configuration
  }

  func actions(seed: UInt64) -> RandomActions {
    var actions = RandomActions(seed: seed) { faults.contains($0.verb) }
    actions.favor(changes, kinds: [.replica, .shard])
    return actions
  }
}
