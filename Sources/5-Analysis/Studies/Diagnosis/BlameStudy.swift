import ClusterSim
import Formatting

/// Finds out by experiment which actions are behind what clients get now.
///
/// A request's `Cause` names only the fault that the request ran into. It can't name a fault that
/// acted indirectly, such as a restart that emptied a cache, and for an overload it can only infer
/// the fault. So the study replays the recent past once without each action, once without all of the
/// faults that made no difference alone, and once without any fault.
public struct BlameStudy {
  /// The result of the latest finished round. It is empty if there was nothing to test.
  public private(set) var blame = Blame()
  /// The `Diagnosis.window` that was last examined.
  private var window: Range<Int>?
  private var round: Round?
  private var actions: RecentActions?
  /// A replay of the real run. Each experiment forks from it just before its first omitted action.
  private var base: Fork?
  /// The experiments' forks, keyed by the suspects that they omit. They are reused across rounds, so
  /// that each round simulates only the time since the previous one.
  private var forks: [[RecentActions.Suspect]: Fork] = [:]

  /// The experiments for one diagnosis.
  private struct Round {
    let diagnosis: Diagnosis
    /// The sets of suspects whose omission has yet to be tried.
    var experiments: [[RecentActions.Suspect]]
    var blame = Blame()
    /// The faults that are active or have just ended, and have made no difference alone so far.
    var idle: [RecentActions.Suspect] = []
    var tried: Set<[RecentActions.Suspect]> = []
  }

  /// The simulations that one experiment holds: its fork, `base`, and the state that `base` began
  /// with.
  private static let forksNeeded = 3

  public init() {}

  /// Works for about a millisecond. Returns false if `blame` is up to date.
  ///
  /// - Parameter earlier: Returns a fork that replays the run from some time before the given one.
  public mutating func advance(_ simulation: Simulation, earlier: (Instant) -> Fork) -> Bool {
    guard let round else { return beginRound(simulation) }
    guard let omitted = round.experiments.first else {
      forks = forks.filter { round.tried.contains($0.key) }
      blame = round.blame
      self.round = nil
      return true
    }
    if forks[omitted] == nil {
      let divergence = actions!.divergence(omitting: omitted)
      if base?.simulation.now ?? divergence >= divergence { base = earlier(divergence) }
      guard base!.run(until: divergence - .nanoseconds(1)) else { return true }
      // If memory is short, drop the other forks. They are replayed when they are needed again.
      if !simulation.hasRoom(forForks: forks.count + Self.forksNeeded) { forks = [:] }
      forks[omitted] = actions!.fork(base!.simulation, omitting: omitted)
    }
    // By then, each of the diagnosed requests has finished or stalled.
    if forks[omitted]!.run(until: round.diagnosis.end + Outcomes.stallAfter) { finishExperiment() }
    return true
  }

  private mutating func finishExperiment() {
    var round = self.round!
    defer { self.round = round }
    let omitted = round.experiments.removeFirst()
    round.tried.insert(omitted)
    let fork = forks[omitted]!.simulation
    var omission = Blame.Omission(
      actions: omitted.flatMap(\.actions), faults: omitted.flatMap(\.faults),
      run: Blame.Run(
        fork, Diagnosis(fork, slices: round.diagnosis.window), longer: round.diagnosis.longerWindow)
    )
    if Set(omitted) == actions!.allFaults.map(Set.init) { round.blame.withoutFaults = omission.run }
    guard omitted.count == 1 else {
      if Set(omitted) == Set(round.idle) { round.blame.joint = omission }
      return
    }
    func isNeeded(_ omission: Blame.Omission, in blame: Blame) -> Bool {
      round.diagnosis.measures.contains { blame.isNeeded(omission, for: $0) }
    }
    // The verdict leans toward the previous second's, so that a borderline fault doesn't flicker in
    // and out of the explanation.
    if blame.window.overlaps(round.blame.window),
      let previous = blame.omissions.first(where: { $0.actions == omission.actions })
    {
      omission.limit += isNeeded(previous, in: blame) ? 0.08 : -0.05
    }
    // A flush counts as active long after the popular keys are back, and changes any run a little.
    let isOldFlush = round.diagnosis.faults.contains {
      omission.faults == [$0.number] && $0.action.isColdCache
        && $0.at < round.diagnosis.start - .seconds(8)
    }
    if isOldFlush { omission.limit -= 0.3 }
    let isActive = round.diagnosis.faults.contains {
      omission.faults.contains($0.number)
        && $0.endedAt.map { $0 > round.diagnosis.start - .seconds(5) } != false
    }
    // Removing a faulty node ends its fault, but the node is missing either way.
    let isRemoval = omission.actions.contains {
      ($0.removedNode ?? $0.host).map(actions!.removedFaultyNodes.contains) == true
    }
    if isActive || isRemoval, !isNeeded(omission, in: round.blame) { round.idle += omitted }
    round.blame.omissions.append(omission)
    guard round.experiments.isEmpty else { return }
    round.experiments = [round.idle, actions!.allFaults ?? []].filter { $0.count > 1 }
      .uniqued(by: Set.init)
  }

  /// Plans the experiments for a new diagnosis. Returns false if there is nothing new to test.
  private mutating func beginRound(_ simulation: Simulation) -> Bool {
    guard Diagnosis.window(simulation) != window else { return false }
    let diagnosis = Diagnosis(simulation)
    defer { window = diagnosis.window }
    guard !diagnosis.measures.isEmpty, simulation.canFork,
      let recent = RecentActions(simulation, until: diagnosis.end),
      recent.suspects.count > 1 || diagnosis.leavesDoubt
    else {
      // If this discards a result, the screen needs to be redrawn.
      defer { self = BlameStudy() }
      return blame != Blame()
    }
    if actions?.isSame(as: recent) != true {
      base = nil
      forks = [:]
    }
    actions = recent
    round = Round(diagnosis: diagnosis, experiments: recent.suspects.map { [$0] })
    round!.blame.window = diagnosis.window
    round!.blame.longerWindow = diagnosis.longerWindow
    round!.blame.actual = Blame.Run(simulation, diagnosis, longer: diagnosis.longerWindow)
    return true
  }
}

extension Diagnosis {
  /// Up to eight seconds that end with `window`, and in which no fault began or ended.
  fileprivate var longerWindow: Range<Int> {
    let latest =
      (faults.map(\.at) + faults.compactMap(\.endedAt)).filter { $0 <= start }.max() ?? .zero
    let first = min(Self.slice(at: max(latest, end - .seconds(8))), window.lowerBound)
    // The period is to even out packet loss, not to bring back a crash's election.
    let period = Diagnosis(record, slices: first..<window.upperBound, faults: faults)
    let over = (period.failures + period.lateRequests).filter {
      $0.share >= 0.1 && $0.faults.contains(where: \.action.stopsHost) && count(of: $0) == 0
    }
    let resumed = over.compactMap(period.lastOccurrence).map { Self.slice(at: $0) + 1 }.max()
    return min(resumed ?? first, window.lowerBound)..<window.upperBound
  }

  /// Whether some of the harm might be there even without a lone fault.
  fileprivate var leavesDoubt: Bool {
    // Slow requests record no cause.
    measures == [.slow]
      || (mainFailures + mainLateRequests + mainStaleReads).contains {
        $0.faults.isEmpty || $0.fillsQueues || $0.faults.contains(where: $0.infers)
      }
  }
}
