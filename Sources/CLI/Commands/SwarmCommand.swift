import ClusterSim
import Platform
import Scenarios

/// Extra commands and benchmarks for developers of the simulator. Another module supplies them, and
/// `--help` doesn't list them.
package struct DeveloperTools: Sendable {
  let swarm: @Sendable (_ seed: UInt64) -> SwarmRun
  let benches: [Bench]

  package init(swarm: @escaping @Sendable (UInt64) -> SwarmRun, benches: [Bench]) {
    self.swarm = swarm
    self.benches = benches
  }
}

/// The result of one simulation with random settings and faults, as run by `clustertop swarm`.
package struct SwarmRun: Sendable {
  let seed: UInt64
  /// The invariants that were violated.
  let violations: [String]
  /// The settings and actions of the run, which show how to reproduce a violation.
  let actionLog: [String]
  let stateHash: String
  let events: Int
  let operations: Int
  let lostWrites: Int
  let claimsNoLoss: Bool
  let claimsLinearizable: Bool

  package init(
    seed: UInt64, violations: [String], actionLog: [String], stateHash: String, events: Int,
    operations: Int, lostWrites: Int, claimsNoLoss: Bool, claimsLinearizable: Bool
  ) {
    self.seed = seed
    self.violations = violations
    self.actionLog = actionLog
    self.stateHash = stateHash
    self.events = events
    self.operations = operations
    self.lostWrites = lostWrites
    self.claimsNoLoss = claimsNoLoss
    self.claimsLinearizable = claimsLinearizable
  }
}

extension Command {
  static func swarm(_ play: @escaping @Sendable (UInt64) -> SwarmRun) -> Command {
    Command(
      "swarm", "Simulates random settings and faults, heals the faults, and checks invariants",
      options: [.seeds, .jobs],
      notes: """
        Each seed produces one run. A run that violates an invariant is printed with its settings
        and actions, and the exit code is 1. `swift run Trials` offers more randomized tests.
        """,
      run: { arguments throws(Failure) in
        let range: ClosedRange<UInt64>
        do throws(ScenarioError) { range = try seeds(arguments) } catch {
          throw Failure(error.description)
        }
        let jobs = try arguments.integer(.jobs, in: 1...1024) ?? WorkerPool.cores
        var tally = SwarmTally()
        StopSignal.watch()
        var bar = ProgressBar("swarm")
        defer { bar.clear() }
        try WorkerPool.run(
          range.count, threads: jobs, job: { play(range.lowerBound + UInt64($0)) },
          idle: { done throws(Failure) in
            bar.show(Double(done) / Double(range.count))
            try StopSignal.check()
          },
          each: { run throws(Failure) in
            tally.add(run)
            guard !run.violations.isEmpty else { return }
            bar.clear()
            try Descriptor.print(SwarmTally.text(run))
          })
        bar.clear()
        try Descriptor.print(tally.text)
        return tally.failed == 0 ? ExitCode.success : ExitCode.checkFailed
      })
  }
}

private struct SwarmTally {
  private var runs: [SwarmRun] = []
  private var hash = StateHash()
  var failed: Int { runs.count { !$0.violations.isEmpty } }

  mutating func add(_ run: SwarmRun) {
    for byte in run.stateHash.utf8 { hash.mix(UInt64(byte)) }
    runs.append(run)
  }

  static func text(_ run: SwarmRun) -> String {
    "seed \(run.seed): \(run.violations.joined(separator: "; "))\n"
      + "  clustertop swarm --seeds \(run.seed)\n" + run.actionLog.map { "  \($0)\n" }.joined()
  }

  var text: String {
    func sum(_ part: (SwarmRun) -> Int) -> Int { runs.reduce(0) { $0 + part($1) } }
    return """
      \(runs.count) runs, \(failed) failed
      \(sum(\.operations)) operations, \(sum(\.events)) events, state \(hash.hex)
      \(runs.count(where: \.claimsNoLoss)) runs were expected to lose no writes, \
      \(runs.count(where: \.claimsLinearizable)) were expected to be linearizable
      \(sum(\.lostWrites)) acknowledged writes lost in \(runs.count { $0.lostWrites > 0 }) runs \
      whose settings allow data loss

      """
  }
}
