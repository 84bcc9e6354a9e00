@testable import ClusterSim

// Bounds the data that a run copies, and holds in memory meanwhile, by what its actions can need.
extension Swarm {
  /// The checks add a few actions of their own.
  private var actions: Int { played.actions.count + 3 }

  /// An action moves each replica of a key at most once, but a lossy link needs several attempts.
  var maxCopiedKeys: Int {
    8 * actions * simulation.world.keys.count * simulation.storageNodes.count
  }

  mutating func checkCosts() {
    let (servers, settings) = (simulation.groups.servers, simulation.settings)
    let (keys, nodes) = (simulation.world.keys.count, simulation.storageNodes.count)
    expect(simulation.ring.keysSent <= maxCopiedKeys, "too many keys are copied")
    guard let engine = simulation.groups.engine else { return }
    // Each server has one source of snapshots, or one for each other primary.
    let sources = settings.storage.engine == .multiPrimary ? nodes : 1
    expect(engine.keysInFlight <= keys * nodes * sources, "too many keys are in flight")
    // A server needs a snapshot after an action, from a new leader, or when it has missed a whole
    // log. While a fault lasts, it may also ask again every second.
    let logLength = min(
      settings.raft.snapshotAfter, played.configuration.settings.raft.snapshotAfter,
      settings.replication.logLimit, played.configuration.settings.replication.logLimit)
    let leaders = simulation.raftMetrics?.elections ?? simulation.replicationMetrics?.promotions
    let entries = simulation.metrics.total.begun + simulation.shardMoves.reduce(0) { $0 + $1.keys }
    let seconds = Int((min(simulation.now, played.end) - Instant.zero).seconds)
    let occasions = actions + (leaders ?? 0) + entries / max(1, logLength) + seconds
    let sent =
      simulation.raftMetrics?.snapshotsSent ?? simulation.replicationMetrics?.snapshotsSent
      ?? simulation.multiPrimaryMetrics?.snapshotsSent ?? 0
    expect(sent <= servers.indices.count * sources * occasions, "too many snapshots are sent")
  }
}

extension Simulation {
  /// A number that rises while data is being copied. A shard move that is canceled takes its share
  /// back.
  var copyProgress: Int {
    world.keysMoved + copiedKeys + (groups.servers.moves.current?.keys ?? 0)
  }
}

extension GroupEngine {
  fileprivate var keysInFlight: Int {
    var count = 0
    payloads.visit { count += $0.keys.count }
    return count
  }
}
