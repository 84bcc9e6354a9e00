import ClusterSim
import ScenarioFiles
import Studies

/// Answers the question "What would hurt most?", for the dashboard's `x` and for `clustertop risks`.
/// It measures each failure first, and then whichever slower answers are asked for. Each call does a
/// small part of the work.
public struct FailureStudy {
  /// When a failure begins in a cluster that was started for it.
  public static let faultTime = Instant.zero + .seconds(20)

  @Indirect public private(set) var results: FailureResults
  /// Counts the changes of `results`.
  public private(set) var revision = 0
  @Indirect public private(set) var risks: RiskStudy
  /// The cluster at the moment of the failures.
  public let origin: Simulation
  private let span: SimDuration
  /// Whether `origin` is anything but a plain run of the scenario.
  private let hasHistory: Bool
  /// For each failure in `results`, its index in `risks`.
  private let indices: [Int]
  @Indirect private var fixSearch: (failure: String, search: FixSearch)?
  @Indirect private var assumptions: AssumptionStudy?
  private var hasTriedAssumptions = false
  /// A new run of the scenario, for the studies that can't fork a cluster with a history.
  private var newRun: Simulation?
  @Indirect private var sequences: SequenceSearch?

  /// - Parameters:
  ///   - risks: The failures to measure, on `origin`. Changes of the cluster among them get no row.
  ///   - scenario: The cluster of `origin`. Only its actions before the failures may be planned.
  ///   - hasHistory: False if `origin` is `scenario`, run until now.
  public init(
    _ risks: RiskStudy, on origin: Simulation, of scenario: Scenario,
    span: SimDuration = RiskStudy.span, hasHistory: Bool = false
  ) {
    (self.risks, self.origin, self.span, self.hasHistory) = (risks, origin, span, hasHistory)
    newRun = hasHistory ? nil : origin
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

  /// Measures the single failures. Returns false once they are all known.
  public mutating func measure(events: Int = Fork.slice) -> Bool {
    guard !results.isMeasured else { return false }
    let remaining = risks.remaining
    results.isMeasured = !risks.advance(events: events) && !risks.findCures(events: events)
    if results.isMeasured || risks.remaining != remaining { collect() }
    return true
  }

  /// Takes over what another study of the same failures has measured. Call `measure` afterwards.
  public mutating func adopt(_ others: [Risk]) { risks.adopt(others) }

  private mutating func collect() {
    results.risks = risks.risks
    for (position, index) in indices.enumerated() where results.failures[position].risk.cost == nil
    {
      results.failures[position].risk = risks.risks[index]
      results.failures[position].lesson = risks.risks[index].lesson(in: origin)
    }
    results.healthyFailedShare = 1 - (risks.baselineClients?.availability ?? 1)
    results.healthyLateShare = risks.baselineClients?.share(\.late) ?? 0
    results.outage = risks.outage
    publish()
  }

  private mutating func publish() {
    results.summarize()
    revision += 1
  }

  /// Searches for the fix of a row. Returns false once `results` has the answer.
  public mutating func findFix(for row: FailureRow, events: Int = Fork.slice) -> Bool {
    guard row.worst.cost != nil, results.fix(for: row) == nil, let health = risks.health else {
      return false
    }
    // A fix is compared with the failure's own trial, whose lost writes may be fewer than the row's.
    let risk = results.risks.first { $0.actions == row.worst.actions } ?? row.worst
    let cluster = results.scenario.configuration
    // A pause of about the same length needs no second trial, but an outage or a loss does.
    let others = row.risks.dropFirst().filter {
      $0.cost.map { risk.cost!.isLasting ? $0.isLasting : $0.loss.writes > 0 } == true
    }
    var search =
      fixSearch.take().flatMap { $0.failure == risk.text ? $0.search : nil }
      ?? FixSearch(
        Remedy.comeback(in: origin, cluster, before: start)
          + (results.product?.remedies(for: risk, cluster) ?? Remedy.candidates(for: risk, cluster))
          .filter(results.allows),
        for: risk, and: others, on: origin, health: health, cluster: cluster, at: start,
        needsControl: hasHistory
      )
    if search.advance(events: events) {
      fixSearch = (risk.text, search)
    } else {
      results.fixes[risk.text] = search.result
      revision += 1
    }
    return true
  }

  /// Finds the outcomes that an assumption decides. Returns false once they are known.
  public mutating func tryAssumptions(events: Int = Fork.slice) -> Bool {
    guard !hasTriedAssumptions, !results.scenario.currentAssumptions.isEmpty else { return false }
    if advanceNewRun(events) { return true }
    if assumptions == nil {
      assumptions = results.assumptionStudy(
        at: start, for: span, history: hasHistory ? origin : nil)
    }
    // With other leaders, a failure would have another outcome whatever is assumed.
    let isComparable = newRun?.leaderNames == origin.leaderNames
    if isComparable, assumptions!.advance(events: events) { return true }
    results.reversals = assumptions.take()!.reversals
    hasTriedAssumptions = true
    publish()
    return true
  }

  /// Takes over what the parts of an `AssumptionStudy` have measured, instead of `tryAssumptions`.
  public mutating func adopt(_ reversals: [AssumptionStudy.Reversal]) {
    assumptions = results.assumptionStudy(at: start, for: span)
    assumptions!.adopt(reversals)
    _ = tryAssumptions()
  }

  /// Searches for harmful sequences of faults. Returns false once the search is over.
  public mutating func searchSequences(events: Int = Fork.slice) -> Bool {
    guard !results.hasSearchedSequences else { return false }
    if advanceNewRun(events) { return true }
    if sequences == nil { sequences = newRun.map { SequenceSearch($0) } }
    results.hasSearchedSequences = sequences?.advance(events: events) != true
    if let findings = sequences?.findings,
      findings != results.sequences || results.hasSearchedSequences
    {
      results.sequences = findings
      publish()
    }
    return true
  }

  /// How far the search for sequences has come, from 0 to 1.
  public var sequenceProgress: Double { sequences?.progress ?? 0 }

  /// Returns whether `newRun` is still on its way to `start`.
  private mutating func advanceNewRun(_ events: Int) -> Bool {
    if newRun == nil { newRun = try? Simulation(results.scenario.configuration) }
    let start = start
    guard hasHistory, newRun?.now ?? start < start else { return false }
    return newRun?.run(until: start, maxEvents: events) == false
  }
}

extension FailureResults {
  /// A new study of the assumptions behind these results.
  public func assumptionStudy(at start: Instant, for span: SimDuration, history: Simulation? = nil)
    -> AssumptionStudy
  {
    AssumptionStudy(scenario, risks: failures.map(\.risk), at: start, for: span, history: history)
  }
}
