import ClusterSim
import Consistency
import Lessons
import RandomChecks
import ScenarioFiles

/// A kind of randomized test. It runs with many seeds to look for a violated guarantee.
struct Trial: Sendable {
  struct Outcome: Sendable {
    /// The guarantees that the run violated. The list is empty if the run passed.
    var violations: [String] = []
    /// A log of the run's settings and actions, which is printed if a guarantee is violated.
    var story: [String] = []
    var stateHash = ""
    /// The trial's named counters for this seed. Each counter is later summed over all seeds.
    var counts: [(name: String, value: Int)] = []
  }

  let name: String
  let about: String
  /// The default number of seeds with which to run the trial.
  let seeds: UInt64
  let run: @Sendable (_ seed: UInt64) -> Outcome

  static let all: [Trial] =
    [
      swarm, verdict, costs, screens, zones, raft, raftElections, wars, path, lessons, keys,
      terminal, truncation,
    ]
    + [raftVerdict("raft", movesShards: false), raftVerdict("raft-shards", movesShards: true)]
    + [shards(.raft, isHarmed: true), members, ledger]
    + [Settings.Engine.primaryReplica, .multiPrimary].flatMap { engine in
      [shards(engine, isHarmed: false), shards(engine, isHarmed: true)]
    }

  private static let verdict = Trial(
    name: "verdict", about: "dashboard, report and `check` agree on the same history", seeds: 100
  ) { seed in
    guard let trial = try? VerdictTrial(seed: seed) else { return .invalid }
    return Outcome(
      violations: trial.difference.map { [$0] } ?? [], stateHash: trial.stateHash,
      counts: [
        ("operations", trial.operations),
        ("linearizable", trial.linearizable == .yes ? 1 : 0),
        ("causal", trial.causal == .yes ? 1 : 0),
      ])
  }

  private static let zones = Trial(
    name: "zones", about: "the fast linearizability check agrees with the full search",
    seeds: 100_000
  ) { seed in
    let trial = ZoneTrial(seed: seed)
    return Outcome(
      violations: trial.difference.map { [$0] } ?? [],
      counts: [("linearizable", trial.isLinearizable ? 1 : 0), ("undecided", trial.isOpen ? 1 : 0)])
  }

  private static let raft = Trial(
    name: "raft-steps", about: "100,000 steps of small Raft groups: every safety property holds",
    seeds: 100
  ) { seed in
    let run = RaftTrial.run(steps: 100_000, seed: seed)
    return Outcome(
      violations: run.violation.map { [$0] } ?? [], stateHash: run.stateHash.hex,
      counts: [("steps", run.steps), ("elections", run.elections), ("reads", run.reads)])
  }

  private static let raftElections = Trial(
    name: "raft-elections", about: "election times against the published results", seeds: 1
  ) { seed in
    let checks = RaftElectionStudy(trials: 40_000, seed: seed).checks()
    return Outcome(
      violations: checks.filter { !$0.holds }.map(\.mismatch), counts: [("checks", checks.count)])
  }

  private static let members = preset(
    "members", about: "members that don't vote, acknowledge or take over die and return"
  ) { _ in .members }

  private static let ledger = preset(
    "ledger", about: "most keys are written once, so a final read says exactly what was lost",
    SwarmPreset.singleWrites)

  private static func raftVerdict(_ name: String, movesShards: Bool) -> Trial {
    preset(
      name,
      about: "Raft under random faults is linearizable for each safe kind of read"
        + (movesShards ? ", while shards move" : "")
    ) { seed in
      let reads = Settings.RaftReads.linearizable
      return .raft(reads: reads[Int(seed % UInt64(reads.count))], movesShards: movesShards)
    }
  }

  private static func shards(_ engine: Settings.Engine, isHarmed: Bool) -> Trial {
    preset(
      "\(engine.rawValue)-shards" + (isHarmed ? "-harmed" : ""),
      about: "shards move under random faults"
        + (isHarmed ? ", with datagrams, wiped or unsynced disks, or wrong clocks" : "")
    ) { .groups(engine, harm: isHarmed ? .init(seed: $0) : nil).movingShards }
  }

  private static func preset(
    _ name: String, about: String, _ preset: @escaping @Sendable (UInt64) -> SwarmPreset
  ) -> Trial {
    Trial(name: name, about: about, seeds: 300) { seed in
      let swarm = Swarm(seed: seed, preset: preset(seed))
      let moves = swarm.simulation.shardMoves
      return Outcome(
        violations: swarm.outcome.violations, story: swarm.shrunkCase,
        stateHash: swarm.outcome.stateHash,
        counts: [
          ("answered", swarm.simulation.metrics.total.ok),
          ("moved", moves.count { $0.state == .moved }),
          ("canceled", moves.count { $0.state == .canceled }),
          ("lost writes", swarm.outcome.lostWrites),
          ("confirmed one by one", swarm.outcome.confirmedLosses),
        ])
    }
  }

  private static let wars = Trial(
    name: "wars", about: "staleness and latency of the whole simulation against `predict`", seeds: 1
  ) { seed in
    Outcome(violations: WARSComparison.all(trials: 20_000, seed: seed))
  }

  private static let path = Trial(
    name: "path", about: "the request path against known results, one per seed",
    seeds: UInt64(PathTrial.all.count)
  ) { seed in
    let count = UInt64(PathTrial.all.count)
    let trial = PathTrial.all[Int((seed % count + count - 1) % count)]
    return Outcome(violations: trial.difference().map { [$0] } ?? [])
  }

  private static let lessons = Trial(
    name: "lessons", about: "one lesson per seed: 50 timings of its keys change no graded answer",
    seeds: UInt64(Catalog.lessonNames.count)
  ) { seed in
    let count = UInt64(Catalog.lessonNames.count)
    let id = Catalog.lessonNames[Int((seed % count + count - 1) % count)]
    guard let scenario = try? Catalog.builtIn(id),
      let proof = try? LessonProof(scenario, timings: 50)
    else { return .invalid }
    return Outcome(
      violations: proof.problems.map { "\(id): \($0)" }, counts: [("steps", proof.trials)])
  }
}

extension Trial.Outcome {
  static let invalid = Trial.Outcome(violations: ["the trial's settings are invalid"])
}
