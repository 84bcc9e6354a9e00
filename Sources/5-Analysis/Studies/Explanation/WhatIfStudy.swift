import ClusterSim

/// Measures what clients would get without each recent action, and without any fault.
///
/// It works in rounds, one for each `Diagnosis.window`. A round begins only once the cluster has been
/// left alone for a second, so that a burst of actions starts one. After `restAfter` without a change,
/// the forks stand still until someone looks closely, or the real run fares otherwise.
public struct WhatIfStudy {
  /// The result of the latest finished round.
  public private(set) var whatIfs: WhatIfs?
  /// What was last examined, whether or not a round began for it.
  private var examined: (window: Range<Int>, isWatched: Bool)?
  private var round: Round?
  private var actions: RecentActions?
  /// A replay of the real run. Each experiment forks from it just before its first omitted action.
  private var base: Fork?
  /// The experiments' forks, keyed by the suspects that they omit. They are reused across rounds, so
  /// that each round simulates only the time since the previous one.
  private var forks: [[RecentActions.Suspect]: Fork] = [:]

  private struct Round {
    var result: WhatIfs
    /// By this time, each request of the period has finished or stalled.
    let end: Instant
    /// The run with the opposite trade-off, until it has been measured.
    var opposite: Fork?
    var experiments: [RecentActions.Experiment]
  }

  public static let restAfter = SimDuration.seconds(30)

  /// The simulations that one experiment holds: its fork, `base`, and the state that `base` began
  /// with.
  private static let forksNeeded = 3

  public init() {}

  /// Works for about a millisecond. Returns false if there is nothing to do.
  ///
  /// - Parameters:
  ///   - isWatched: Whether every run is on the screen, so that they are wanted even if nobody is harmed.
  ///   - earlier: Returns a fork that replays the run from some time before the given one.
  public mutating func advance(
    _ simulation: Simulation, _ counterfactuals: Counterfactuals, isWatched: Bool = false,
    earlier: (Instant) -> Fork
  ) -> Bool {
    guard let end = round?.end, round?.result.lastChange == simulation.lastChange else {
      round = nil
      return beginRound(simulation, counterfactuals, isWatched: isWatched)
    }
    if round!.opposite != nil {
      guard round!.opposite!.run(until: max(end, round!.opposite!.simulation.now)) else {
        return true
      }
      add(.oppositeTradeoff, round!.opposite.take()!.simulation)
    } else if let (variant, omitted) = round!.experiments.first {
      guard advanceFork(omitting: omitted, until: end, simulation, earlier) else { return true }
      round!.experiments.removeFirst()
      add(variant, forks[omitted]!.simulation)
    } else {
      whatIfs = round.take()!.result
    }
    return true
  }

  /// Returns whether the fork has reached `end`.
  private mutating func advanceFork(
    omitting omitted: [RecentActions.Suspect], until end: Instant, _ simulation: Simulation,
    _ earlier: (Instant) -> Fork
  ) -> Bool {
    if forks[omitted] == nil {
      let divergence = actions!.divergence(omitting: omitted)
      if base?.simulation.now ?? divergence >= divergence { base = earlier(divergence) }
      guard base!.run(until: divergence - .nanoseconds(1)) else { return false }
      // If memory is short, drop the other forks. They are replayed when they are needed again.
      if !simulation.hasRoom(forForks: forks.count + Self.forksNeeded) { forks = [:] }
      forks[omitted] = actions!.fork(base!.simulation, omitting: omitted)
    }
    return forks[omitted]!.run(until: end)
  }

  private mutating func add(_ variant: WhatIfs.Variant, _ simulation: Simulation) {
    var run = WhatIfs.Run(variant, Diagnosis(simulation, slices: round!.result.period))
    run.pastShares = Diagnosis(simulation, slices: round!.result.record).shares
    round!.result.runs.append(run)
  }

  /// Returns false if there is nothing new to measure.
  private mutating func beginRound(
    _ simulation: Simulation, _ counterfactuals: Counterfactuals, isWatched: Bool
  ) -> Bool {
    guard let change = simulation.lastChange, simulation.now - change >= .seconds(1) else {
      return false
    }
    let window = Diagnosis.window(simulation)
    guard examined?.window != window || isWatched && examined?.isWatched == false else {
      return false
    }
    examined = (window, isWatched)
    let diagnosis = Diagnosis(simulation)
    guard change < diagnosis.end, simulation.canFork else { return false }
    let isResting = simulation.now - change > Self.restAfter
    guard isWatched || diagnosis.experience.isHarmed else {
      if isResting { self = WhatIfStudy(examined: examined) }
      return false
    }
    if let whatIfs, whatIfs.lastChange == change,
      whatIfs.period == window || isResting && !isWatched && whatIfs.describes(diagnosis)
    {
      return false
    }
    guard let recent = RecentActions(simulation, until: diagnosis.end) else { return false }
    base = nil
    forks = actions.map { recent.resuming(forks, of: $0) } ?? [:]
    actions = recent
    var result = WhatIfs(simulation, diagnosis)
    result.runs[0].pastShares = Diagnosis(simulation, slices: result.record).shares
    let opposite = diagnosis.isPartitioned ? counterfactuals.oppositeCAPRun(simulation) : nil
    round = Round(
      result: result, end: diagnosis.end + Outcomes.stallAfter,
      opposite: opposite.map { Fork($0) }, experiments: recent.experiments)
    return true
  }

  private init(examined: (window: Range<Int>, isWatched: Bool)?) { self.examined = examined }
}

extension WhatIfs {
  /// Whether the real run's bar could still stand under the headline of a later period. A share that
  /// wanders under packet loss must not keep the forks running, so it has to halve, double or move by 20
  /// points.
  fileprivate func describes(_ diagnosis: Diagnosis) -> Bool {
    experience.isHarmed
      && [Harm.Kind.failedOrWaited, .stale].allSatisfy { kind in
        let requests = kind == .stale ? .read : diagnosis.worseKind
        let (then, now) = (real.outcomes.of(requests), diagnosis.outcomes.of(requests))
        let shares = [then, now].map { $0.share(kind.count) }.sorted()
        return !now.differs(from: then, in: kind.count)
          || shares[1] < min(2 * shares[0], shares[0] + 0.2)
      }
  }
}
