import ClusterSim
import Dashboard
import Products
import ScenarioFiles
import Studies

/// Measures what each failure of the open cluster would cost, while `x` is open.
struct FailureJob: BackgroundJob {
  private var page: FailureMeasurements

  static func owner(in state: AppState) -> PageID? { state[page: .faults]?.id }

  init?(_ session: Session) {
    let (timeline, cluster) = (session.timeline, session.timeline.simulation)
    guard cluster.canFork else { return nil }
    let (product, assumptions) = (timeline.product, timeline.assumptions)
    let triesAll = !timeline.objectives.isEmpty
    page = FailureMeasurements(.faults) { work in
      // A failover that is under way finishes first.
      var origin = Fork(cluster)
      if let end = cluster.reactionEnd { try work.run(&origin, until: end) }
      let scenario = Scenario(
        origin.simulation.presentConfiguration(keepsPlan: false), product: product,
        assumptions: assumptions)
      return FailureStudy(origin.simulation, of: scenario, triesAll: triesAll, hasHistory: true)
    }
  }

  mutating func advance(_ session: Session) -> JobProgress { page.update(&session.state) }
}

/// Runs a cluster that the form or a fix proposes up to the moment of the failures, and then measures
/// them.
struct ProposalJob: BackgroundJob {
  private var page: FailureMeasurements

  static func owner(in state: AppState) -> PageID? { state[page: .proposal]?.id }
  static var pausesRun: Bool { true }

  init?(_ session: Session) {
    guard let scenario = session.state.failurePage?.proposed else { return nil }
    let cluster: Simulation
    do { cluster = try Simulation(scenario.configuration) } catch {
      session.state.overlays.removeAll { $0.kind == .proposal }
      session.say(.error, "\(scenario.name): \(error.message)")
      return nil
    }
    page = FailureMeasurements(.proposal) { work in
      var origin = cluster
      try work.run(&origin, until: FailureStudy.faultTime)
      return FailureStudy(origin, of: scenario)
    }
  }

  mutating func advance(_ session: Session) -> JobProgress { page.update(&session.state) }
}

/// Asks what a page of failures needs, in this order: the single failures, the selected row's fix, the
/// assumptions, and the sequences.
private struct FailureMeasurements {
  private let kind: Overlay.Kind
  private let prepare: @Sendable (Work) throws -> FailureStudy
  private var failures = Measurement<FailureStudy>()
  private var fix = Measurement<(failure: String, result: FixSearch.Result)>()
  private var reversals = Measurement<[AssumptionStudy.Reversal]>()
  private var sequences = Measurement<(findings: [SequenceFinding], isOver: Bool)>()
  /// All that has been found.
  @Indirect private var study: FailureStudy?

  init(_ kind: Overlay.Kind, prepare: @escaping @Sendable (Work) throws -> FailureStudy) {
    (self.kind, self.prepare) = (kind, prepare)
  }

  mutating func update(_ state: inout AppState) -> JobProgress {
    guard kind == .proposal || !state.shows(.proposal) else {
      // The page on top gets the cores.
      reversals.interrupt()
      sequences.interrupt()
      return .idle
    }
    ask(state)
    let progress = [failures.update(), fix.update(), reversals.update(), sequences.update()]
    guard progress.contains(.found) else { return JobProgress(progress.max()!) }
    if progress[0] == .found, let found = failures.answer { study = found }
    if let (failure, result) = fix.answer { study?.results.fixes[failure] = result }
    if progress[2] == .found, let found = reversals.answer { study?.results.reversals = found }
    if progress[3] == .found, let (findings, isOver) = sequences.answer {
      study?.results.sequences = findings
      if isOver { study?.results.hasSearchedSequences = true }
    }
    if let study { state.show(study, in: kind) }
    return JobProgress(progress.max()!)
  }

  private mutating func ask(_ state: AppState) {
    // The list of all faults needs the titles of the rows, and none of their results.
    let wantsResults = failures.isAnswering(true) || !state.showsFaultList
    failures.ask(wantsResults) { [prepare] work, show in
      var study = try prepare(work)
      show(study)
      guard wantsResults else { return }
      try study.measure(work, show: show)
      show(study)
    }
    guard let study, !failures.isRunning, !state.showsFaultList else { return }
    let chosen = state.selectedFailure(in: kind)
    if let chosen, chosen.worst.cost != nil, study.results.fix(for: chosen) == nil {
      fix.ask(chosen.worst.text) { $1((chosen.worst.text, try study.fix(for: chosen, $0))) }
    }
    guard !fix.isRunning else { return }
    reversals.ask { $1(try study.reversals($0)) }
    // The search for sequences takes seconds, so only a user's own database gets it unasked.
    guard !reversals.isRunning, chosen == nil || study.results.scenario.product != nil else {
      return
    }
    sequences.ask { work, show in show((try study.sequences(work) { show(($0, false)) }, true)) }
  }
}
