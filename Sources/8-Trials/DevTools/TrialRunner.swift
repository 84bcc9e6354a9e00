import ClusterSim
import Formatting
import Platform

/// Runs trials over many seeds on all cores:
///
///     swift run -c release Trials swarm 1-2000
///
/// `Trials swarm 17` runs a single seed again.
public enum TrialRunner {
  /// Runs the command and returns its exit code, which is 1 if any trial violated a guarantee, and
  /// 2 if the arguments are invalid.
  public static func run(_ words: [String]) async -> Int32 {
    if words.count == 3, words[0] == Trial.keys.name, let seed = UInt64(words[1]) {
      return Trial.playKeys(seed, words[2])
    }
    if (2...3).contains(words.count), words[0] == Trial.swarm.name,
      words[1].hasSuffix(".yaml") || words[1] == Trial.noFile
    {
      return Trial.playSwarm(words[1], seed: words.dropFirst(2).first.flatMap { UInt64($0) })
    }
    guard let trial = Trial.all.first(where: { $0.name == words.first }), words.count <= 2,
      let seeds = words.dropFirst().first.map(range) ?? 1...trial.seeds
    else {
      print("Trials NAME [SEED | FIRST-LAST]")
      for trial in Trial.all { print("  \(trial.name): \(trial.about)") }
      return words.isEmpty ? 0 : 2
    }
    return await run(trial, seeds) == 0 ? 0 : 1
  }

  private static func range(_ text: String) -> ClosedRange<UInt64>? {
    let ends = text.split(separator: "-").map { UInt64($0) }
    guard let first = ends.first ?? nil, let last = ends.last ?? nil, first <= last,
      last - first < 1 << 32
    else { return nil }
    return first...last
  }

  /// Runs the trial with each seed, prints each seed that violates a guarantee, and then prints the
  /// totals. Returns the number of such seeds.
  static func run(_ trial: Trial, _ seeds: ClosedRange<UInt64>) async -> Int {
    var outcomes = Array(repeating: Trial.Outcome(), count: seeds.count)
    await withTaskGroup(of: (UInt64, Trial.Outcome).self) { group in
      for seed in seeds { group.addTask { (seed, trial.run(seed)) } }
      for await (seed, outcome) in group {
        outcomes[Int(seed - seeds.lowerBound)] = outcome
        guard !outcome.violations.isEmpty else { continue }
        for violation in outcome.violations { print("seed \(seed): " + violation) }
        for line in outcome.story { print("  \(line)") }
      }
    }
    var hash = StateHash()
    for byte in outcomes.flatMap(\.stateHash.utf8) { hash.mix(UInt64(byte)) }
    let failed = outcomes.count { !$0.violations.isEmpty }
    print("\(trial.name): \(seeds.count) seeds, \(failed) failed, state \(hash.hex)")
    let counts = outcomes.flatMap(\.counts)
    let sums = Dictionary(counts.map { ($0.name, $0.value) }, uniquingKeysWith: +)
    for name in counts.map(\.name).uniqued { print("  \(name) \(sums[name]!)") }
    return failed
  }
}
