import ClusterSim

/// What a `BlameStudy` has shown about the faults that it tested. Faults are given by number.
public struct Blame: Equatable, Sendable {
  /// The faults without which clearly fewer requests fail or are stale.
  var needed: Set<Int> = []
  /// The members of `needed` without which clearly fewer requests fail.
  var neededForFailures: Set<Int> = []
  /// The faults that make little difference.
  var cleared: Set<Int> = []
  /// The end of the period that the experiments explain.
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
  /// The time slices that the latest round is about.
  private var window: Range<Int>?
  private var round: BlameRound?
  private var actions: RecentActions?
  /// The run itself, on its way to `RecentActions.start`.
  private var base: Fork?
  /// The forks, by the suspects that they omit. They continue from one round to the next.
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
    if forks[omitted]!.run(until: round.diagnosis.end) {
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
