import ClusterSim
import CommandSupport
import Dashboard
import Products
import ScenarioFiles
import Studies

/// Measures what each failure of the open cluster would cost, while `x` is open. The study lives in
/// the workspace, so it survives a visit to a lesson or an example.
struct FailureJob: BackgroundJob {
  static func isWanted(_ state: AppState) -> Bool {
    state.shows(.faults) && !state.shows(.proposal)
  }

  init?(_ session: Session) {
    if session.state.faultCosts.page.results != nil, session.workspace.failures != nil { return }
    let timeline = session.timeline
    // In a puzzle or an incident, forecasts would hint at the solution.
    let lesson = session.activeLesson?.runner
    guard lesson?.step?.puzzle == nil, lesson?.isUnguided != true, timeline.simulation.canFork
    else {
      return nil
    }
    let scenario = Scenario(
      timeline.simulation.presentConfiguration(keepsPlan: false), product: timeline.product,
      assumptions: timeline.assumptions)
    session.workspace.failures = session.state.studyFaults(timeline.simulation, as: scenario)
  }

  func advance(_ session: Session) -> JobProgress {
    guard var study = session.workspace.failures.take() else { return .finished }
    defer { session.workspace.failures = study }
    return session.state.advance(&study, for: .faults) ? .worked : .idle
  }
}

/// A cluster that the form or a fix proposes, on its way to the moment of the failures, and then
/// their study.
enum Proposal {
  case starting(Simulation, Scenario)
  case studied(FailureStudy)

  var scenario: Scenario {
    switch self {
    case .starting(_, let scenario): scenario
    case .studied(let study): study.results.scenario
    }
  }
}

struct ProposalJob: BackgroundJob {
  static func isWanted(_ state: AppState) -> Bool { state.shows(.proposal) }
  static var pausesRun: Bool { true }

  init(_ session: Session) {}

  func advance(_ session: Session) -> JobProgress {
    switch session.workspace.proposal.take() {
    case nil: return .idle
    case .starting(var simulation, let scenario)?:
      let isReady = simulation.run(until: FailureStudy.faultTime, maxEvents: Fork.slice)
      session.workspace.proposal =
        isReady ? .studied(FailureStudy(simulation, of: scenario)) : .starting(simulation, scenario)
      return .worked
    case .studied(var study)?:
      defer { session.workspace.proposal = .studied(study) }
      return session.state.advance(&study, for: .proposal) ? .worked : .idle
    }
  }
}

// The pages of failures of clusters that are not open.
extension Session {
  /// Shows the page of failures of `scenario`, in place of any other proposal.
  func propose(_ scenario: Scenario, page: FailurePageState = FailurePageState()) {
    do {
      workspace.proposal = .starting(try Simulation(scenario.configuration), scenario)
    } catch {
      state.message = Message(.error, "\(scenario.name): \(error.message)")
      return
    }
    state.proposal = page
    state.overlays.removeAll { $0.kind == .proposal }
    state.overlays.append(Overlay(.proposal))
  }

  func tryFix(_ fix: Fix, on scenario: Scenario) {
    var (fixed, page) = (scenario, FailurePageState())
    fixed.configuration = fix.cluster
    page.fixes = (state.shows(.proposal) ? state.proposal.fixes : []) + [fix.remedy.title]
    page.selection = fix.risk.text
    propose(fixed, page: page)
  }

  func saveProposal() {
    guard let scenario = workspace.proposal?.scenario else { return }
    let comment =
      "\(scenario.name), with these fixes: \(state.proposal.fixes.joined(separator: "; "))."
    save(named: "fixed-cluster") { name throws(ScenarioError) in
      var configuration = scenario.configuration
      configuration.name = name
      return try RecordingText.text(
        configuration, Recording(), end: .zero + Scenario.defaultDuration,
        assumptions: scenario.currentAssumptions, product: scenario.product, comment: comment)
    }
  }

  /// Opens the proposed cluster on the dashboard. The actions of `failure` are injected at the same
  /// simulated time as when their cost was measured.
  func openProposal(_ failure: [Action]) {
    guard let scenario = workspace.proposal?.scenario else { return }
    var configuration = scenario.configuration
    configuration.actions += failure.map { TimedAction(at: FailureStudy.faultTime, action: $0) }
    guard open(configuration, scenario.name, { Timeline($0, of: scenario) }), !failure.isEmpty
    else {
      return
    }
    let text = failure.map(\.text).joined(separator: ", ")
    beginExample("\(text) at \(StepText.clock(FailureStudy.faultTime)).")
  }

  func play(_ example: SequenceFinding.Example) {
    guard open(example.configuration, example.configuration.name) else { return }
    beginExample(
      example.actions.first.map { "\($0.action.text) comes first, at \(StepText.clock($0.at))." }
        ?? "No fault is needed.")
  }

  /// Skips to 10s before the faults of a run that was opened from a page of failures.
  private func beginExample(_ note: String) {
    (state.isExample, state.focus) = (true, .clients)
    timeline.startSeek(by: .seconds(10))
    state.message = Message(.note, "\(note) Esc returns to the results.")
  }
}
