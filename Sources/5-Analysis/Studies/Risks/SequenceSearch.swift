import ClusterSim

/// Searches for a short series of faults that loses an acknowledged write, and for one that makes a
/// read stale. Finding none proves nothing.
///
/// Each try is a whole run with few requests. A sequence that does harm is confirmed on several seeds,
/// and then shrunk for as long as all those seeds still show the harm. Each call to `advance` does a
/// small part of the work.
public struct SequenceSearch {
  /// The confirmation and shrinking of a sequence that did harm once.
  private struct Reduction {
    let finding: Int
    /// Whether the first try lost writes for good. Shrinking must then keep the step that discards
    /// them, such as the return of a deposed primary.
    let isPermanent: Bool
    var candidate: FaultSequence
    /// The harm that `candidate` has done with each seed so far.
    var counts: [Int]
    /// The shortest sequence that has done harm with every seed.
    var best: (sequence: FaultSequence, counts: [Int])?
    /// The simplifications still to try: a step to remove or, with a gap, one to bring forward.
    var edits: ArraySlice<(step: Int, gap: SimDuration?)>
  }

  static let seeds = 5
  /// The longest name that a scenario file may have.
  private static let maxNameLength = 64
  /// The requests of every try. A guarantee that breaks does so at any rate, and few keys make it
  /// likely that a read meets a missed write.
  private static let (rate, keys) = (40, 30)
  public static let workload = "\(rate) req/s, half of them writes"

  /// One for each kind of harm. Until the search is over, a finding without an example is open.
  public private(set) var findings = SequenceFinding.Harm.allCases.map { SequenceFinding(harm: $0) }

  private var cluster: ClusterConfiguration
  private let start: Instant
  /// How many of the scenario's own actions the cluster refuses.
  private let refusedAnyway: Int
  private let failover: SimDuration
  private var candidates: ArraySlice<FaultSequence>
  private var reductions: [Reduction] = []
  private var run: (fork: Fork, sequence: FaultSequence)?

  /// Prepares a search whose sequences begin at the simulation's current time, after the actions
  /// that its scenario planned until then.
  public init(_ simulation: Simulation) {
    var source = SequenceCandidates(simulation)
    (candidates, failover) = (source.all()[...], source.failover)
    (start, refusedAnyway) = (simulation.now, simulation.refusedActions.count)
    cluster = simulation.configuration
    cluster.actions.removeAll { $0.at > simulation.now }
    cluster.trace = nil
    cluster.settings.workload.rate = Double(Self.rate)
    cluster.settings.workload.readShare = 0.5
    cluster.settings.workload.keys = min(Self.keys, cluster.settings.workload.keys)
  }

  /// The share of the candidates that have been tried.
  public var progress: Double {
    1 - Double(candidates.count) / Double(max(1, candidates.endIndex))
  }

  /// Simulates about `events` more events. Returns false when the search is over.
  public mutating func advance(events: Int = Fork.slice) -> Bool {
    guard let sequence = run?.sequence else { return beginRun() }
    let end = end(of: sequence)
    guard run!.fork.run(until: end, events: events), let fork = run.take()?.fork else {
      return true
    }
    // A scenario with an action that the cluster refuses would be no example.
    let isValid = fork.simulation.refusedActions.count <= refusedAnyway
    let lost = fork.simulation.lostWrites
    let isPermanent = lost.destroyed > lost.stranded.count
    if reductions.isEmpty {
      for index in findings.indices where findings[index].example == nil {
        findings[index].triesByNeed[.init(sequence.steps.map(\.action)), default: 0] += 1
        let count = isValid ? findings[index].harm.count(in: fork.simulation) : 0
        guard count > 0 else { continue }
        beginReduction(
          of: sequence, for: index, count: count,
          isPermanent: isPermanent && findings[index].harm == .lostWrites)
      }
    } else {
      let counts = isValid && (isPermanent || !reductions[0].isPermanent)
      reduce(count: counts ? findings[reductions[0].finding].harm.count(in: fork.simulation) : 0)
    }
    return true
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
  private mutating func beginRun() -> Bool {
    let isOpen = findings.contains { $0.example == nil }
    guard let sequence = reductions.first?.candidate ?? (isOpen ? candidates.popFirst() : nil),
      let simulation = try? Simulation(
        configuration(sequence, seed: reductions.first?.counts.count ?? 0))
    else { return false }
    run = (Fork(simulation, keepsPlan: true), sequence)
    return true
  }

  private mutating func beginReduction(
    of sequence: FaultSequence, for finding: Int, count: Int, isPermanent: Bool
  ) {
    let steps = sequence.steps.reversed().map(\.id)
    let gaps: [SimDuration?] = [nil, SequenceCandidates.moment, failover]
    let edits = gaps.flatMap { gap in steps.map { (step: $0, gap: gap) } }
    reductions.append(
      Reduction(
        finding: finding, isPermanent: isPermanent, candidate: sequence, counts: [count],
        edits: edits[...]))
  }

  /// Takes the next step of the first reduction, whose candidate has just done this much harm.
  private mutating func reduce(count: Int) {
    var reduction = reductions.removeFirst()
    if count > 0 { reduction.counts.append(count) }
    if reduction.counts.count == Self.seeds {
      reduction.best = (reduction.candidate, reduction.counts)
    } else if count > 0 {
      reductions.insert(reduction, at: 0)
      return
    }
    guard let (best, counts) = reduction.best else { return }
    while let (step, gap) = reduction.edits.popFirst() {
      let edited = if let gap { best.shortening(step, to: gap) } else { best.removing(step) }
      guard let edited else { continue }
      (reduction.candidate, reduction.counts) = (edited, [])
      reductions.insert(reduction, at: 0)
      return
    }
    var shown = configuration(best)
    let suffix = "-\(findings[reduction.finding].harm.rawValue)"
    shown.name = shown.name.prefix(Self.maxNameLength - suffix.count) + suffix
    findings[reduction.finding].example = .init(
      actions: best.actions(from: start), configuration: shown, end: end(of: best), counts: counts)
  }
}
