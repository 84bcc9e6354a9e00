import ClusterSim

/// Chooses and judges the experiments with which a `BlameStudy` explains one diagnosis. Each
/// experiment is a fork that omits some of the suspects in `RecentActions`.
struct BlameRound {
  private enum Experiment {
    /// Does the harm remain without these suspects?
    case omit(Set<Int>)
    /// Does a cleared suspect do the same harm in place of a needed one? If either of two dead nodes
    /// is enough to lose a quorum, both should be named.
    case substitute(cleared: Int, needed: Int)
    /// Does the harm remain if that substitute is added back? Adding a fault can reduce the harm,
    /// so the combined set of faults must be tested too.
    case restore(cleared: Int, needed: Int)
    /// One suspect does the harm by itself. Do these cleared suspects do it too, without that one?
    case only(Set<Int>)
    /// They do. But is any fault needed at all, or was the cluster already in trouble?
    case control(Set<Int>)
  }

  /// Counts of unserved requests and stale reads. A count is 0 if the headline doesn't report it.
  private struct Harm {
    var failed: Double
    var stale: Double
    var total: Double { failed + stale }
  }

  let diagnosis: Diagnosis
  private(set) var blame = Blame()
  /// The sets of suspects that the finished experiments omitted.
  private(set) var tried: Set<Set<Int>> = []
  private let actions: RecentActions
  private let previous: Blame
  private var experiments: [Experiment]
  /// The suspects that have been cleared, and the outcomes without them.
  private var omitted: Set<Int> = []
  private var remaining: Outcomes
  private var hasSoughtAlternatives = false

  /// Below this share of failures or stale reads, two runs differ too much by chance alone.
  private static let minShare = 0.05
  /// The remaining faults must still cause this share of the run's failures and stale reads.
  /// Otherwise several minor faults could be ruled out one by one, although together they matter.
  private static let minReproduced = 0.6

  /// Returns nil if the harm is too small to test, or if the requests' causes leave nothing in doubt.
  init?(_ diagnosis: Diagnosis, _ actions: RecentActions, after previous: Blame) {
    guard max(diagnosis.unservedShare, diagnosis.staleShare) >= Self.minShare else { return nil }
    func suspects(_ faults: [FaultTimeline]) -> [Int] {
      faults.compactMap { actions.suspect(behind: $0.number) }
    }
    let (blamed, certain) = (suspects(diagnosis.blamedFaults), suspects(diagnosis.certainFaults))
    let unblamed = actions.suspects.filter { !blamed.contains($0) }
    // A lone fault that the causes already blame needs no test.
    let doubtful = actions.suspects.count > 1 ? blamed.filter { !certain.contains($0) } : []
    // Usually none of the unblamed faults matters, and one fork can show that.
    let groups = unblamed.count > 1 ? [Set(unblamed)] : []
    experiments = (groups + (unblamed + doubtful.reversed()).map { [$0] }).map(Experiment.omit)
    guard !experiments.isEmpty else { return nil }
    (self.diagnosis, self.actions, remaining) = (diagnosis, actions, diagnosis.outcomes)
    self.previous = previous
    blame.end = diagnosis.end
  }

  /// The suspects that the next experiment omits, or nil if the round is over.
  var nextOmission: Set<Int>? {
    switch experiments.first {
    case nil: nil
    case .omit(let suspects): omitted.union(suspects)
    case .substitute(let cleared, let needed): omitted.subtracting([cleared]).union([needed])
    case .restore(let cleared, _): omitted.subtracting([cleared])
    case .only(let kept): Set(actions.suspects).subtracting(kept)
    case .control: Set(actions.suspects)
    }
  }

  /// Completes the next experiment, given the outcomes in its fork.
  mutating func judge(_ outcomes: Outcomes) {
    tried.insert(nextOmission!)
    let (actual, before, after) = (harm(diagnosis.outcomes), harm(remaining), harm(outcomes))
    let fewerFail =
      diagnosis.unservedShare >= Self.minShare
      && isClearDrop(from: min(actual.failed, before.failed), to: after.failed)
    let fewerStale =
      diagnosis.staleShare >= Self.minShare
      && isClearDrop(from: min(actual.stale, before.stale), to: after.stale)
    let reproduces = !fewerFail && !fewerStale && after.total >= Self.minReproduced * actual.total
    switch experiments.removeFirst() {
    case .omit(let suspects) where reproduces:
      blame.cleared.formUnion(suspects.flatMap(actions.faults))
      omitted.formUnion(suspects)
      remaining = outcomes
      experiments.removeAll {
        if case .omit(let next) = $0 { next.isSubset(of: suspects) } else { false }
      }
    case .omit(let suspects) where suspects.count == 1:
      let suspect = suspects.first!
      markNeeded(suspect, forFailures: fewerFail)
      let alike = omitted.sorted().filter { actions.isAlike($0, suspect) }
      experiments = alike.map { .substitute(cleared: $0, needed: suspect) } + experiments
    case .substitute(let cleared, let needed) where reproduces:
      experiments.insert(.restore(cleared: cleared, needed: needed), at: 0)
    case .restore(let cleared, let needed) where reproduces:
      omitted.remove(cleared)
      remaining = outcomes
      markNeeded(
        cleared, forFailures: !blame.neededForFailures.isDisjoint(with: actions.faults(needed)))
      blame.isEitherEnough = actions.suspects.count - omitted.count == 2
    case .only(let kept) where reproduces:
      experiments = kept.count == 1 ? [.control(kept)] : kept.sorted(by: >).map { .only([$0]) }
    case .control(let kept) where fewerFail:
      markNeeded(kept.first!, forFailures: true)
      blame.isEitherEnough = true
      experiments = []
    case .control: experiments = []
    case .omit, .substitute, .restore, .only: break
    }
    if experiments.isEmpty, !hasSoughtAlternatives, diagnosis.unservedShare >= Self.minShare,
      !omitted.isEmpty, actions.suspects.count - omitted.count == 1
    {
      hasSoughtAlternatives = true
      experiments = [.only(omitted)]
    }
  }

  private mutating func markNeeded(_ suspect: Int, forFailures: Bool) {
    let faults = actions.faults(suspect)
    blame.cleared.subtract(faults)
    blame.needed.formUnion(faults)
    if forFailures { blame.neededForFailures.formUnion(faults) }
  }

  /// Scales a fork's outcomes to the run's number of requests. Otherwise a burst would be blamed
  /// just for adding requests while another fault makes them fail.
  private func harm(_ outcomes: Outcomes) -> Harm {
    let scale = Double(diagnosis.outcomes.total) / Double(max(1, outcomes.total))
    return Harm(
      failed: diagnosis.isDisrupted ? Double(outcomes.unserved) * scale : 0,
      stale: diagnosis.isStale ? Double(outcomes.stale) * scale : 0)
  }

  /// Whether a count fell by `minDrop`, and by more than three standard deviations of chance.
  private func isClearDrop(from before: Double, to after: Double) -> Bool {
    before - after > max(minDrop * before, 3 * before.squareRoot())
  }

  /// The share of the harm that must depend on the next experiment's suspects for them to matter.
  /// It leans toward the previous round's result, so that a borderline fault doesn't flicker in and
  /// out of the headline.
  private var minDrop: Double {
    guard case .omit(let suspects)? = experiments.first else { return 0.2 }
    let faults = suspects.flatMap(actions.faults)
    if faults.contains(where: previous.needed.contains) { return 0.1 }
    return faults.allSatisfy(previous.cleared.contains) ? 0.3 : 0.2
  }
}
