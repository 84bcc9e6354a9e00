import ClusterSim
import ScenarioFiles
import Studies

/// Answers the question "What would hurt most?", for the dashboard's `x` and for `clustertop risks`.
/// It measures each failure first, and then whichever slower answers are asked for.
public struct FailureStudy: Sendable {
  /// When a failure begins in a cluster that was started for it.
  public static let faultTime = Instant.zero + .seconds(20)

  @Indirect public var results: FailureResults
  @Indirect public private(set) var risks: RiskStudy
  /// The cluster at the moment of the failures.
  public let origin: Simulation
  private let span: SimDuration
  /// Whether `origin` is anything but a plain run of the scenario.
  private let hasHistory: Bool
  /// For each failure in `results`, its index in `risks`.
  private let indices: [Int]
  private var hasReversals = false

  /// - Parameters:
  ///   - risks: The failures to measure, on `origin`. Changes of the cluster among them get no row.
  ///   - scenario: The cluster of `origin`. Only its actions before the failures may be planned.
  ///   - hasHistory: False if `origin` is `scenario`, run until now.
  public init(
    _ risks: RiskStudy, on origin: Simulation, of scenario: Scenario,
    span: SimDuration = RiskStudy.span, hasHistory: Bool = false
  ) {
    (self.risks, self.origin, self.span, self.hasHistory) = (risks, origin, span, hasHistory)
    let all = risks.risks
    indices = all.indices.filter { all.count == 1 || all[$0].action.record.group != .cluster }
    results = FailureResults(
      scenario, isSampled: all.count > 1 && RiskStudy.sampleSize(for: origin) < .max)
    results.notTried = risks.notTried
    results.hasDeadNode = origin.storageViews.contains { $0.state == .killed }
    let product = results.product
    results.failures = indices.map {
      let evidence = Evidence(for: all[$0].actions, in: origin, of: scenario)
      return KnownFailure(
        risk: all[$0], kind: FailureKind(all[$0], in: origin, product: product),
        evidence: hasHistory || origin.refusedActions.isEmpty ? evidence : evidence?.offPlan)
    }
    collect()
  }

  /// Studies the single failures of a cluster.
  public init(
    _ origin: Simulation, of scenario: Scenario, triesAll: Bool = false, hasHistory: Bool = false
  ) {
    self.init(
      RiskStudy(origin, of: scenario, triesAll: triesAll), on: origin, of: scenario,
      hasHistory: hasHistory)
  }

  private var start: Instant { hasHistory ? Self.faultTime : origin.now }

  /// That data centers share their keys, if reads were stale or writes conflicted in any run.
  public var sharedKeys: [Assumption] {
    let isHarmed = results.risks.compactMap(\.cost).contains {
      $0.clients.share(\.stale) >= RiskStudy.notableFailedShare || $0.loss.conflicts > 0
    }
    return isHarmed ? Assumption.sharedKeys(in: origin) : []
  }

  /// Measures the single failures.
  ///
  /// - Parameter show: Gets the study after each of them.
  public mutating func measure(_ work: Work, show: (FailureStudy) -> Void = { _ in }) throws {
    var study = risks
    try study.measure(work) {
      risks = $0
      collect()
      show(self)
    }
    try study.findCures(work)
    (risks, results.isMeasured) = (study, true)
    collect()
  }

  /// Finds whatever is still missing, in this order: the single failures, the fixes of some rows, the
  /// outcomes that an assumption decides, and the sequences. `show` gets the study after each answer.
  public mutating func complete(
    fixing rows: (FailureResults) -> [FailureRow], searchesSequences: Bool, _ work: Work,
    show: (FailureStudy) -> Void = { _ in }
  ) throws {
    if !results.isMeasured { try measure(work.part(0.8), show: show) }
    show(self)
    try work.part(0.1).forEach(rows(results)) { [self] in
      try fix(for: $0, $1)
    } each: { row, fix in
      results.fixes[row.worst.text] = fix
      show(self)
    }
    if !hasReversals { (results.reversals, hasReversals) = (try reversals(work.part(0.05)), true) }
    show(self)
    guard searchesSequences, !results.hasSearchedSequences else { return }
    var partial = self
    results.sequences = try sequences(work.part(0.05)) {
      partial.results.sequences = $0
      show(partial)
    }
    results.hasSearchedSequences = true
    show(self)
  }

  private mutating func collect() {
    results.risks = risks.risks
    for (position, index) in indices.enumerated() where results.failures[position].risk.cost == nil
    {
      results.failures[position].risk = risks.risks[index]
      results.failures[position].lesson = risks.risks[index].lesson(in: origin)
    }
    results.healthyFailedShare = 1 - (risks.baseline?.clients.availability ?? 1)
    results.healthyLateShare = risks.baseline?.clients.share(\.late) ?? 0
    results.outage = risks.baseline?.outage
    results.summarize()
  }

  /// Searches for the fix of a row that was measured.
  public func fix(for row: FailureRow, _ work: Work) throws -> FixSearch.Result {
    if let known = results.fix(for: row) { return known }
    // A fix is compared with the failure's own trial, whose lost writes may be fewer than the row's.
    let risk = results.risks.first { $0.actions == row.worst.actions } ?? row.worst
    let cluster = results.scenario.configuration
    // A pause of about the same length needs no second trial, but an outage or a loss does.
    let others = row.risks.dropFirst().filter {
      $0.cost.map { risk.cost!.isLasting ? $0.isLasting : $0.loss.writes > 0 } == true
    }
    let remedies =
      Remedy.comeback(in: origin, cluster, before: start)
      + (results.product?.remedies(for: risk, cluster) ?? Remedy.candidates(for: risk, cluster))
      .filter(results.allows)
    work.makeRoom(forForks: 5, of: origin)
    return try FixSearch(
      remedies, for: risk, and: others, on: origin, health: risks.baseline!.health,
      cluster: cluster,
      at: start, needsControl: hasHistory
    ).result(work)
  }

  /// Finds the outcomes that an assumption decides.
  public func reversals(_ work: Work) throws -> [AssumptionStudy.Reversal] {
    guard !results.scenario.currentAssumptions.isEmpty else { return [] }
    let study = AssumptionStudy(
      results.scenario, risks: results.failures.map(\.risk), at: start, for: span,
      history: hasHistory ? origin : nil)
    work.makeRoom(forForks: 5, of: origin)
    // With other leaders, a failure would have another outcome whatever is assumed.
    let isComparable = try newRun(work)?.leaderNames == origin.leaderNames
    return isComparable ? try study.reversals(work) : study.untried
  }

  /// Searches for harmful sequences of faults.
  ///
  /// - Parameter show: Gets the findings so far.
  public func sequences(_ work: Work, show: ([SequenceFinding]) -> Void = { _ in }) throws
    -> [SequenceFinding]
  {
    work.makeRoom(forForks: 2, of: origin)
    return try newRun(work).map { try SequenceSearch($0).findings(work, show: show) }
      ?? results.sequences
  }

  /// The scenario at the moment of the failures, for the studies that can't fork a cluster with a history.
  private func newRun(_ work: Work) throws -> Simulation? {
    guard hasHistory else { return origin }
    guard var run = try? Simulation(results.scenario.configuration) else { return nil }
    try work.run(&run, until: start)
    return run
  }
}
