import ClusterSim

/// Chooses and judges the experiments with which a `BlameStudy` explains one diagnosis. Each
/// experiment is a fork that omits some of the suspects in `RecentActions`.
struct BlameRound {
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
  /// The sets of suspects whose omission has yet to be tried.
  private var experiments: [Set<Int>]
  /// The suspects that have been cleared, and the outcomes without them.
  private var omitted: Set<Int> = []
  private var remaining: Outcomes
  /// The suspects that mattered once others were omitted. Each is finally omitted alone, to see
  /// whether it matters beside those too.
  private var unconfirmed: [Set<Int>] = []

  /// Below this share of failures or stale reads, two runs differ too much by chance alone.
  private static let minShare = 0.05
  /// The remaining faults must still cause this share of the run's failures and stale reads.
  /// Otherwise several minor faults could be ruled out one by one, although together they matter.
  private static let minReproduced = 0.6

  /// Returns nil if the harm is too small to test, or if the requests' causes leave nothing in doubt.
  init?(_ diagnosis: Diagnosis, _ actions: RecentActions, after previous: Blame) {
    let worst = max(diagnosis.outcomes.share(\.unserved), diagnosis.staleShare)
    guard worst >= Self.minShare else { return nil }
    func suspects(_ faults: [FaultTimeline]) -> [Int] {
      faults.compactMap { actions.suspect(behind: $0.number) }
    }
    let (blamed, certain) = (suspects(diagnosis.blamedFaults), suspects(diagnosis.certainFaults))
    let unblamed = actions.suspects.filter { !blamed.contains($0) }
    // A lone fault that the causes already blame needs no test.
    let doubtful = actions.suspects.count > 1 ? blamed.filter { !certain.contains($0) } : []
    // Usually none of the unblamed faults matters, and one fork can show that.
    let groups = unblamed.count > 1 ? [Set(unblamed)] : []
    experiments = groups + (unblamed + doubtful.reversed()).map { [$0] }
    guard !experiments.isEmpty else { return nil }
    (self.diagnosis, self.actions, remaining) = (diagnosis, actions, diagnosis.outcomes)
    self.previous = previous
    blame.start = diagnosis.start
    blame.end = diagnosis.end
  }

  /// The suspects that the next experiment omits, or nil if the round is over.
  var nextOmission: Set<Int>? { experiments.first.map(omitted.union) ?? unconfirmed.first }

  /// Completes the next experiment, given the outcomes in its fork.
  mutating func judge(_ outcomes: Outcomes) {
    tried.insert(nextOmission!)
    guard !experiments.isEmpty else { return confirm(unconfirmed.removeFirst(), without: outcomes) }
    let (actual, before, after) = (harm(diagnosis.outcomes), harm(remaining), harm(outcomes))
    let fewerFail =
      diagnosis.outcomes.share(\.unserved) >= Self.minShare
      && isClearDrop(from: min(actual.failed, before.failed), to: after.failed)
    let fewerStale =
      diagnosis.staleShare >= Self.minShare
      && isClearDrop(from: min(actual.stale, before.stale), to: after.stale)
    let suspects = experiments.removeFirst()
    let faults = suspects.flatMap(actions.faults)
    if !fewerFail, !fewerStale, after.total >= Self.minReproduced * actual.total {
      blame.cleared.formUnion(faults)
      omitted.formUnion(suspects)
      remaining = outcomes
      experiments.removeAll { $0.isSubset(of: suspects) }
    } else if suspects.count == 1 {
      blame.needed.formUnion(faults)
      guard fewerFail else { return }
      blame.neededForFailures.formUnion(faults)
      if omitted.isEmpty {
        confirm(suspects, without: outcomes)
      } else {
        unconfirmed.append(suspects)
      }
    }
  }

  /// Counts the suspects as aggravating if clients fare clearly better without them alone.
  private mutating func confirm(_ suspects: Set<Int>, without outcomes: Outcomes) {
    // The headline counts late requests too, so it must not be only that waits end sooner.
    let shares = [diagnosis.outcomes, outcomes].map {
      $0.share(Studies.Harm.Kind.failedOrWaited.count)
    }
    let isLongEnough = diagnosis.window.count > Diagnosis.slice(at: .second(1))
    // Under packet loss, two runs differ widely by chance.
    let most = diagnosis.failures.first?.kind == .packetLoss ? 0.5 : 0.85
    guard isLongEnough, shares[1] < most * shares[0] else { return }
    blame.aggravating.formUnion(suspects.flatMap(actions.faults))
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
  /// out of the explanation.
  private var minDrop: Double {
    let faults = experiments[0].flatMap(actions.faults)
    if faults.contains(where: previous.needed.contains) { return 0.1 }
    return faults.allSatisfy(previous.cleared.contains) ? 0.3 : 0.2
  }
}
