import CLI
import ClusterSim

extension DeveloperTools {
  /// The tools that test the simulation: `clustertop swarm` and the benchmarks that check
  /// correctness.
  package static let trials = DeveloperTools(
    swarm: { seed in
      var swarm = Swarm(seed: seed)
      let run = swarm.play()
      return SwarmRun(
        seed: seed, violations: run.violations, actionLog: run.story, stateHash: run.stateHash,
        events: run.events, operations: run.operations, lostWrites: run.lostWrites,
        claimsNoLoss: run.claimsNoLoss, claimsLinearizable: run.claimsLinearizable)
    },
    benches: [
      .raft, .elections, .verdict, .raftVerdict("raft-verdict", seeds: 1000, movesShards: false),
      .raftVerdict("shard-verdict", seeds: 300, movesShards: true),
      .shards("replica-shard-verdict", .primaryReplica, isHarmed: false),
      .shards("replica-shard-harm", .primaryReplica, isHarmed: true),
      .shards("peer-shard-verdict", .multiPrimary, isHarmed: false),
      .shards("peer-shard-harm", .multiPrimary, isHarmed: true), .wars,
    ])
}
