import ClusterSim

/// The result of a `BlameStudy`. Each set holds `FaultTimeline.number` values.
public struct Blame: Equatable, Sendable {
  /// The faults that matter: omitting one significantly reduces failures or stale reads.
  var needed: Set<Int> = []
  /// The subset of `needed` that affects failures or stalls, rather than only stale reads.
  var neededForFailures: Set<Int> = []
  /// The subset of `neededForFailures` that makes a difference even beside all other faults.
  var aggravating: Set<Int> = []
  /// The faults that were ruled out: omitting them barely changes the request outcomes.
  var cleared: Set<Int> = []
  /// The period that the experiments explain.
  var start = Instant.zero
  var end = Instant.zero

  public init() {}
}

/// Finds out by experiment which faults are needed to explain what clients see.
///
/// A request's `Cause` names only the fault that the request ran into. It can't name a fault that
/// acted indirectly, such as a restart that emptied a cache, and for an overload it can only infer
/// the fault. So the study replays the recent past in forks that omit faults. A fault stays omitted
/// as long as the remaining ones still reproduce the failures and stale reads, as in delta
/// debugging. The faults that remain are the ones to blame.
public struct BlameStudy {
  /// The result of the latest finished round. It is empty if there was nothing to test.
  public private(set) var blame = Blame()
  /// The `Diagnosis.window` that was last examined.
  private var window: Range<Int>?
  private var round: BlameRound?
  private var actions: RecentActions?
  /// A replay of the real run up to `RecentActions.start`. Every experiment forks from it.
  private var base: Fork?
  /// The experiments' forks, keyed by the suspects that they omit. They are reused across rounds, so
  /// that each round simulates only the time since the previous one.
  private var forks: [Set<Int>: Fork] = [:]

  public init() {}

  /// Works for about a millisecond. Returns false if `blame` is up to date.
  ///
  /// - Parameter earlier: Returns a fork that replays the run from some time before the given one.
  public mutating func advance(_ simulation: Simulation, earlier: (Instant) -> Fork) -> Bool {
    guard let round else { return beginRound(simulation, earlier) }
    guard let omitted = round.nextOmission else {
      forks = forks.filter { round.tried.contains($0.key) }
      (blame, self.round) = (round.blame, nil)
      return true
    }
    guard base!.run(until: actions!.start - .nanoseconds(1)) else { return true }
    if forks[omitted] == nil {
      // If memory is short, drop the other forks. They are replayed when they are needed again.
      if !simulation.hasRoom(forForks: forks.count + Self.forksNeeded) { forks = [:] }
      forks[omitted] = actions!.fork(base!.simulation, omitting: omitted)
    }
    if forks[omitted]!.run(until: round.diagnosis.observedUntil) {
      let record = forks[omitted]!.simulation.metrics.outcomes
      self.round!.judge(record.outcomes(in: round.diagnosis.window))
    }
    return true
  }

  /// The simulations that one experiment holds: its fork, `base`, and the state that `base` began
  /// with.
  private static let forksNeeded = 3

  /// Plans the experiments for a new diagnosis. Returns false if there is nothing new to test.
  private mutating func beginRound(_ simulation: Simulation, _ earlier: (Instant) -> Fork) -> Bool {
    guard Diagnosis.window(simulation) != window else { return false }
    let diagnosis = Diagnosis(simulation)
    defer { window = diagnosis.window }
    guard diagnosis.affectsClients, simulation.canFork,
      let recent = RecentActions(simulation, until: diagnosis.end),
      let next = BlameRound(diagnosis, recent, after: blame)
    else {
      // If this discards a result, the screen needs to be redrawn.
      defer { self = BlameStudy() }
      return blame != Blame()
    }
    if actions?.isSame(as: recent) != true { (base, forks) = (earlier(recent.start), [:]) }
    (actions, round) = (recent, next)
    return true
  }
}
