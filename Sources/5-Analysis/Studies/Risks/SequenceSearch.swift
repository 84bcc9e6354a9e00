import ClusterSim

/// Searches for a short series of faults that loses an acknowledged write, and for one that makes a
/// read stale. Finding none proves nothing.
///
/// Each try is a whole run with few requests. A sequence that does harm is confirmed on several seeds,
/// and then shrunk for as long as all those seeds still show the harm.
public struct SequenceSearch: Sendable {
  /// The harm that one run did.
  private struct Try {
    var counts: [SequenceFinding.Harm: Int] = [:]
    /// Whether it lost writes for good.
    var isPermanent = false
  }

  static let seeds = 5
  /// The longest name that a scenario file may have.
  private static let maxNameLength = 64
  /// The requests of every try. A guarantee that breaks does so at any rate, and few keys make it
  /// likely that a read meets a missed write.
  private static let (rate, keys) = (40, 30)
  public static let workload = "\(rate) req/s, half of them writes"

  private var cluster: ClusterConfiguration
  private let start: Instant
  /// How many of the scenario's own actions the cluster refuses.
  private let refusedAnyway: Int
  private let failover: SimDuration
  private let candidates: [FaultSequence]

  /// Prepares a search whose sequences begin at the simulation's current time, after the actions
  /// that its scenario planned until then.
  public init(_ simulation: Simulation) {
    var source = SequenceCandidates(simulation)
    (candidates, failover) = (source.all(), source.failover)
    (start, refusedAnyway) = (simulation.now, simulation.refusedActions.count)
    cluster = simulation.configuration
    cluster.actions.removeAll { $0.at > simulation.now }
    cluster.trace = nil
    cluster.settings.workload.rate = Double(Self.rate)
    cluster.settings.workload.readShare = 0.5
    cluster.settings.workload.keys = min(Self.keys, cluster.settings.workload.keys)
  }

  /// Returns a finding for each kind of harm.
  ///
  /// - Parameter show: Gets them after each try. Those without an example are then still open.
  public func findings(_ work: Work, show: ([SequenceFinding]) -> Void = { _ in }) throws
    -> [SequenceFinding]
  {
    var findings = SequenceFinding.Harm.allCases.map { SequenceFinding(harm: $0) }
    try work.search(candidates) {
      try play($0, seed: 0, $1)
    } until: { sequence, first in
      for index in findings.indices where findings[index].example == nil {
        findings[index].triesByNeed[.init(sequence.steps.map(\.action)), default: 0] += 1
        findings[index].example = try example(
          of: findings[index].harm, from: sequence, first, work.part(0))
      }
      show(findings)
      return findings.allSatisfy { $0.example != nil }
    }
    return findings
  }

  private func end(of sequence: FaultSequence) -> Instant {
    (sequence.actions(from: start).last?.at ?? start) + failover
  }

  private func configuration(_ sequence: FaultSequence, seed: Int = 0) -> ClusterConfiguration {
    var configuration = cluster
    configuration.seed &+= UInt64(seed)
    configuration.actions += sequence.actions(from: start)
    return configuration
  }

  /// Starts from time zero rather than from a fork, so that a try is the very run that its scenario
  /// file describes.
  private func play(_ sequence: FaultSequence, seed: Int, _ work: Work) throws -> Try {
    guard let simulation = try? Simulation(configuration(sequence, seed: seed)) else {
      return Try()
    }
    var fork = Fork(simulation, keepsPlan: true)
    try work.run(&fork, until: end(of: sequence))
    // A scenario with an action that the cluster refuses would be no example.
    guard fork.simulation.refusedActions.count <= refusedAnyway else { return Try() }
    let lost = fork.simulation.lostWrites
    var result = Try(isPermanent: lost.destroyed > lost.stranded.count)
    for harm in SequenceFinding.Harm.allCases {
      result.counts[harm] = harm.count(in: fork.simulation)
    }
    return result
  }

  /// Confirms a sequence whose first try did this harm, and then removes its steps or brings them forward.
  private func example(
    of harm: SequenceFinding.Harm, from sequence: FaultSequence, _ first: Try, _ work: Work
  ) throws -> SequenceFinding.Example? {
    // If the first try lost writes for good, shrinking must keep the step that discards them, such as the
    // return of a deposed primary.
    let needsPermanence = first.isPermanent && harm == .lostWrites
    /// Returns nil unless every seed does harm.
    func counts(of sequence: FaultSequence, after known: [Int] = []) throws -> [Int]? {
      var counts = known
      try work.search(Array(known.count..<Self.seeds)) {
        try play(sequence, seed: $0, $1)
      } until: { _, run in
        counts.append(run.isPermanent || !needsPermanence ? run.counts[harm] ?? 0 : 0)
        return counts.last! <= 0
      }
      return counts.last! > 0 ? counts : nil
    }
    guard let count = first.counts[harm], count > 0,
      let confirmed = try counts(of: sequence, after: [count])
    else { return nil }
    var best = (sequence: sequence, counts: confirmed)
    for gap in [nil, SequenceCandidates.moment, failover] {
      for step in sequence.steps.reversed().map(\.id) {
        let edited =
          if let gap { best.sequence.shortening(step, to: gap) } else {
            best.sequence.removing(step)
          }
        if let edited, let counts = try counts(of: edited) { best = (edited, counts) }
      }
    }
    var shown = configuration(best.sequence)
    let suffix = "-\(harm.rawValue)"
    shown.name = shown.name.prefix(Self.maxNameLength - suffix.count) + suffix
    return .init(
      actions: best.sequence.actions(from: start), configuration: shown,
      end: end(of: best.sequence), counts: best.counts)
  }
}
