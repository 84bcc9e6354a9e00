import ClusterSim
import CommandSupport
import Consistency

// These benchmarks also check correctness properties. Each one fails at the first property that
// does not hold.
extension Bench {
  /// The benchmarks that check correctness. They run only if they are named.
  public static let checks: [Bench] = [
    .raft, .elections, .verdict, .raftVerdict("raft-verdict", seeds: 1000, movesShards: false),
    .raftVerdict("shard-verdict", seeds: 300, movesShards: true),
    .shards("replica-shard-verdict", .primaryReplica, isHarmed: false),
    .shards("replica-shard-harm", .primaryReplica, isHarmed: true),
    .shards("peer-shard-verdict", .multiPrimary, isHarmed: false),
    .shards("peer-shard-harm", .multiPrimary, isHarmed: true), .wars,
  ]

  /// Measures how fast small Raft groups process messages and timers under random faults.
  static let raft = Bench(
    name: "raft", sizes: [6], range: 6...6, operations: 10_000_000
  ) { _, operations, seed throws(Failure) in
    let outcome = RaftTrial.run(steps: operations!, seed: seed)
    if let violation = outcome.violation { throw .checkFailed("raft: \(violation)") }
    return Outcome(operations: outcome.steps, stateHash: outcome.stateHash.hex)
  }

  /// Compares the measured durations of Raft elections with published results.
  static let elections = Bench(
    name: "elections", sizes: [5], range: 5...5, operations: 40_000
  ) { _, operations, seed throws(Failure) in
    var hash = StateHash()
    var metrics: [(String, Double)] = []
    for check in RaftElectionStudy(trials: operations!, seed: seed).checks() {
      guard check.holds else { throw .checkFailed(check.mismatch) }
      hash.mix(check.measured.bitPattern)
      metrics.append((check.name, check.measured))
    }
    return Outcome(operations: operations!, stateHash: hash.hex, metrics: metrics)
  }

  /// Checks that the staleness and latency measured in the simulation match the values that
  /// `predict` computes.
  static let wars = Bench(
    name: "wars", sizes: [3], range: 3...3, operations: 600_000
  ) { _, operations, seed throws(Failure) in
    var hash = StateHash()
    for (stateHash, difference) in WARSComparison.all(trials: max(1, operations! / 30), seed: seed)
    {
      if let difference { throw .checkFailed(difference) }
      hash.mix(UInt64(stateHash, radix: 16)!)
    }
    return Outcome(operations: operations!, stateHash: hash.hex)
  }

  /// Checks that the dashboard, the report and `check` reach the same verdict on a history. The
  /// benchmark's size is the number of seeds to try.
  static let verdict = Bench(
    name: "verdict", sizes: [100], range: 1...1_000_000, operations: nil
  ) { size, _, seed throws(Failure) in
    var operations = 0
    var hash = StateHash()
    var answers: [Answer: Int] = [:]
    var causal: [Answer: Int] = [:]
    for seed in seed..<seed + UInt64(size) {
      let trial: VerdictTrial
      do { trial = try VerdictTrial(seed: seed) } catch { throw Failure("\(error)") }
      if let difference = trial.difference { throw .checkFailed("seed \(seed): \(difference)") }
      operations += trial.operations
      answers[trial.linearizable, default: 0] += 1
      causal[trial.causal, default: 0] += 1
      hash.mix(UInt64(trial.stateHash, radix: 16)!)
    }
    let all = [Answer.yes, .no, .unknown]
    return Outcome(
      operations: operations, stateHash: hash.hex,
      counts: all.map { ("linearizable_\($0.rawValue)", answers[$0] ?? 0) }
        + all.map { ("causal_\($0.rawValue)", causal[$0] ?? 0) })
  }

  /// Runs the swarm's preset for Raft with each safe kind of read.
  static func raftVerdict(_ name: String, seeds: Int, movesShards: Bool) -> Bench {
    Bench(name: name, sizes: [seeds], range: 1...1_000_000, operations: nil) {
      size, _, seed throws(Failure) in
      var tally = PresetTally()
      var counts: [(String, Int)] = []
      for reads in Settings.RaftReads.linearizable {
        let before = tally.linearizable
        for seed in seed..<seed + UInt64(size) {
          try tally.play(seed, .raft(reads: reads, movesShards: movesShards))
        }
        counts.append(("linearizable_\(reads)", tally.linearizable - before))
      }
      counts += [
        ("answered", tally.answered), ("elections", tally.leaderChanges),
        ("member_changes", tally.memberChanges),
      ]
      if movesShards { counts += [("shards_moved", tally.moved), ("moves_undone", tally.undone)] }
      return Outcome(operations: tally.operations, stateHash: tally.hash.hex, counts: counts)
    }
  }

  /// Runs the swarm's preset for shard moves. Passing `--operations` turns it into a control
  /// experiment, which injects the same kinds of faults but moves no shards.
  static func shards(_ name: String, _ engine: Settings.Engine, isHarmed: Bool) -> Bench {
    Bench(name: name, sizes: [300], range: 1...1_000_000, operations: nil) {
      size, operations, seed throws(Failure) in
      var tally = PresetTally()
      for seed in seed..<seed + UInt64(size) {
        let preset = SwarmPreset.groups(engine, harm: isHarmed ? .init(seed: seed) : nil)
        try tally.play(seed, operations == nil ? preset.movingShards : preset)
      }
      var counts = [
        ("answered", tally.answered), ("shards_moved", tally.moved),
        ("moves_undone", tally.undone), ("lost_by_name", tally.lostWrites),
      ]
      if engine == .primaryReplica {
        counts += [("promotions", tally.leaderChanges), ("linearizable", tally.linearizable)]
      }
      return Outcome(operations: tally.operations, stateHash: tally.hash.hex, counts: counts)
    }
  }
}

/// The sums over the runs of a preset of the swarm.
private struct PresetTally {
  var hash = StateHash()
  var (operations, answered, lostWrites, linearizable) = (0, 0, 0, 0)
  var (moved, undone, leaderChanges, memberChanges) = (0, 0, 0, 0)

  mutating func play(_ seed: UInt64, _ preset: SwarmPreset) throws(Failure) {
    let swarm = Swarm(seed: seed, preset: preset)
    let (outcome, run) = (swarm.outcome, swarm.simulation)
    guard outcome.violations.isEmpty else {
      let title = "seed \(seed): \(outcome.violations.joined(separator: "; "))"
      throw .checkFailed(([title] + swarm.shrunkCase).joined(separator: "\n  "))
    }
    hash.mix(UInt64(outcome.stateHash, radix: 16)!)
    operations += outcome.operations
    answered += run.metrics.total.ok
    lostWrites += outcome.lostWrites
    if outcome.guarantees.contains(.linearizability) { linearizable += 1 }
    moved += run.shardMoves.count { $0.state == .moved }
    undone += run.shardMoves.count { $0.state == .canceled }
    leaderChanges += run.raftMetrics?.elections ?? run.replicationMetrics?.promotions ?? 0
    memberChanges += run.raftMetrics?.memberChanges ?? 0
  }
}
