import ClusterSim
import Platform
import RandomChecks
import ScenarioFiles
import Subprocesses

extension Trial {
  /// Each run has its own process, so that a crash can be shrunk like any other failure.
  static let swarm = Trial(
    name: "swarm", about: "random clusters, settings and actions, then a heal", seeds: 2000
  ) { seed in
    let path = Child.path("\(seed).yaml")
    defer { FileSystem.remove(path) }
    var outcome = playInChild([noFile, "\(seed)"], seed)
    guard let violation = outcome.violations.first else { return outcome }
    _ = playInChild([path, "\(seed)"], seed)
    guard let found = try? SwarmCase(path: path) else {
      outcome.story = FileSystem.text(path).split(separator: "\n").map(String.init)
      return outcome
    }
    let small = found.shrunk { smaller in
      smaller.save(to: path)
      return playInChild([path], seed).violations.contains(violation)
    }
    let hasCrashed = outcome.stateHash.isEmpty
    outcome.story =
      ["# Save this as FILE.yaml, and repeat it with `clustertop run` or `Trials swarm FILE.yaml`."]
      + (hasCrashed
        ? small.file.split(separator: "\n").map(String.init) : Swarm(small).failureLines)
    return outcome
  }

  /// Stands for the file when the case needn't be written, which takes longer than playing it.
  static let noFile = "none"

  /// Runs `Trials swarm FILE [SEED]` in this process, and returns the exit code. With a seed, the
  /// case is drawn and written to the file. Without one, it is read from the file.
  static func playSwarm(_ path: String, seed: UInt64?) -> Int32 {
    let swarm: Swarm
    if let seed {
      swarm = Swarm(seed: seed) { if path != noFile { $0.save(to: path) } }
    } else {
      do { swarm = Swarm(try SwarmCase(path: path)) } catch {
        print(error.description)
        return 2
      }
    }
    let run = swarm.outcome
    let counts =
      [("events", run.events), ("operations", run.operations), ("lost writes", run.lostWrites)]
      + Guarantee.allCases.map { ("checked \($0.rawValue)", run.guarantees.contains($0) ? 1 : 0) }
      + [("checked rest", run.checkedRest), ("checked progress", run.checkedProgress)]
      .map { ($0, $1 ? 1 : 0) }
    print("state: \(run.stateHash)")
    for (name, value) in counts { print("\(name): \(value)") }
    for violation in run.violations { print("violation: \(violation)") }
    return run.violations.isEmpty ? 0 : 1
  }

  private static func playInChild(_ arguments: [String], _ seed: UInt64) -> Outcome {
    let (termination, lines) = Child.run(["swarm"] + arguments, seed)
    guard case .exit = termination else {
      let message = lines.first { $0.contains("atal error") || $0.contains(" failed") }
      return Outcome(violations: [message ?? "ended by \(termination)"])
    }
    var outcome = Outcome()
    for parts in lines.map({ $0.split(separator: ": ", maxSplits: 1).map(String.init) }) {
      switch (parts.first, parts.last.flatMap { Int($0) }) {
      case ("state", _): outcome.stateHash = parts[1]
      case (let name?, let value?): outcome.counts.append((name, value))
      default: outcome.violations += parts.suffix(1)
      }
    }
    return outcome
  }
}

extension SwarmCase {
  fileprivate init(path: String) throws(ScenarioError) { self.init(try Scenario.load(path: path)) }

  fileprivate func save(to path: String) {
    guard let replacement = try? FileReplacement(of: path, permissions: nil) else { return }
    try? replacement.file.write(file)
    try? replacement.commit()
  }
}
