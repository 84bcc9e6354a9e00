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

/// Completes the study of a page of failures, and starts over from what it has when another row needs a fix.
private struct FailureMeasurements {
  private struct Question: Equatable {
    /// The list of all faults needs the titles of the rows, and none of their results.
    var wantsResults = false
    var searchesSequences = false
    /// The failure of the latest selected row that lacked its fix.
    var fixed: String?
  }

  private let kind: Overlay.Kind
  private let prepare: @Sendable (Work) throws -> FailureStudy
  private var question = Question()
  private var measurement = Measurement<FailureStudy>()
  /// All that has been found.
  @Indirect private var study: FailureStudy?

  init(_ kind: Overlay.Kind, prepare: @escaping @Sendable (Work) throws -> FailureStudy) {
    (self.kind, self.prepare) = (kind, prepare)
  }

  mutating func update(_ state: inout AppState) -> JobProgress {
    guard kind == .proposal || !state.shows(.proposal) else {
      // The page on top gets the cores.
      measurement.interrupt()
      return .idle
    }
    ask(state)
    let progress = measurement.update()
    if progress == .found, let found = measurement.answer {
      study = found
      state.show(found, in: kind)
    }
    return JobProgress(progress)
  }

  private mutating func ask(_ state: AppState) {
    let measured = study?.results.isMeasured == true ? study : nil
    if !state.showsFaultList { question.wantsResults = true }
    if let results = measured?.results, !state.showsFaultList {
      let chosen = state.selectedFailure(in: kind)
      if let chosen, chosen.worst.cost != nil, results.fix(for: chosen) == nil {
        question.fixed = chosen.worst.text
      }
      // The search for sequences takes seconds, so only a user's own database gets it unasked.
      if chosen == nil || results.scenario.product != nil { question.searchesSequences = true }
    }
    measurement.ask(question) { [prepare, question] work, show in
      var study = try measured ?? prepare(work)
      show(study)
      guard question.wantsResults else { return }
      try study.complete(
        fixing: { $0.rows.filter { $0.worst.text == question.fixed } },
        searchesSequences: question.searchesSequences, work, show: show)
    }
  }
}
