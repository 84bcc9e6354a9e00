import ClusterSim
import CommandSupport
import Platform
import ScenarioFiles

extension Command {
  public static let swarm = Command(
    "swarm", "Simulates random settings and faults, heals the faults, and checks invariants",
    options: [.seeds, .jobs],
    notes: """
      Each seed produces one run. A run that violates an invariant is shrunk and printed as a \
      scenario file, and the exit code is 1. `swift run Trials` offers more randomized tests.
      """,
    run: { arguments throws(Failure) in
      let range: ClosedRange<UInt64>
      do throws(ScenarioError) { range = try arguments.seeds() } catch {
        throw Failure(error.description)
      }
      let jobs = try arguments.integer(.jobs, in: 1...1024)
      var tally = SwarmTally()
      StopSignal.watch()
      try WorkerPool.run("swarm", count: range.count, threads: jobs) {
        SwarmTally.play(range.lowerBound + UInt64($0))
      } each: { run, bar throws(Failure) in
        tally.add(run.outcome)
        guard let report = run.report else { return }
        bar.clear()
        try Descriptor.print(report)
      }
      try Descriptor.print(tally.text)
      return tally.failed == 0 ? ExitCode.success : ExitCode.checkFailed
    })
}

private struct SwarmTally {
  private var runs: [Swarm.Outcome] = []
  private var hash = StateHash()
  var failed: Int { runs.count { !$0.violations.isEmpty } }

  mutating func add(_ run: Swarm.Outcome) {
    for byte in run.stateHash.utf8 { hash.mix(UInt64(byte)) }
    runs.append(run)
  }

  /// Plays a seed. If it fails, the report holds the smallest case that was found to fail too.
  static func play(_ seed: UInt64) -> (outcome: Swarm.Outcome, report: String?) {
    let swarm = Swarm(seed: seed)
    let violations = swarm.outcome.violations
    guard !violations.isEmpty else { return (swarm.outcome, nil) }
    return (
      swarm.outcome,
      "seed \(seed): \(violations.joined(separator: "; "))\n  clustertop swarm --seeds \(seed)\n"
        + swarm.shrunkCase.map { "  \($0)\n" }.joined()
    )
  }

  var text: String {
    func sum(_ part: (Swarm.Outcome) -> Int) -> Int { runs.reduce(0) { $0 + part($1) } }
    let checks = Guarantee.allCases.map { guarantee in
      "\(guarantee.rawValue) in \(runs.count { $0.guarantees.contains(guarantee) })"
    }
    return """
      \(runs.count) runs, \(failed) failed
      \(sum(\.operations)) operations, \(sum(\.events)) events, state \(hash.hex)
      checked \(checks.joined(separator: ", ")), rest in \(runs.count(where: \.checkedRest)), \
      progress in \(runs.count(where: \.checkedProgress))
      \(sum(\.lostWrites)) acknowledged writes lost in \(runs.count { $0.lostWrites > 0 }) runs \
      whose settings allow data loss

      """
  }
}
