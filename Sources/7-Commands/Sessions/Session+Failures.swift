import ClusterSim
import Dashboard
import Products
import ScenarioFiles
import Studies

// The pages of failures of clusters that are not open.
extension Session {
  /// Opens the page of failures of `scenario`.
  ///
  /// - Parameter heading: What the top row begins with, if the cluster isn't derived from the one
  ///   that it names now.
  func propose(
    _ scenario: Scenario, page: FailurePageState = FailurePageState(), heading: String? = nil
  ) {
    var page = page
    page.proposed = scenario
    var overlay = Overlay(.proposal, state: page)
    if !page.fixes.isEmpty { overlay.name = "Fix \(page.fixes.count)" }
    overlay.heading = heading
    state.overlays.append(overlay)
  }

  func tryFix(_ fix: Fix, on scenario: Scenario) {
    var (fixed, page) = (scenario, FailurePageState())
    fixed.configuration = fix.cluster
    page.fixes = (state.failurePage?.fixes ?? []) + [fix.remedy.title]
    page.selection = fix.risk.text
    page.plan = state.failurePage?.plan ?? []
    if !state.shows(.proposal) {
      fixed.objectives = timeline.objectives
      fixed.duration = timeline.duration
      page.plan = timeline.simulation.repeatablePlan
    }
    propose(fixed, page: page)
  }

  func saveProposal() {
    guard let page = state.failurePage, let scenario = page.proposed else { return }
    let comment = "\(scenario.name), with these fixes: \(page.fixes.joined(separator: "; "))."
    save(named: "fixed-cluster") { name throws(ScenarioError) in
      var configuration = scenario.configuration.planning(page.plan)
      configuration.name = name
      return try RecordingText.text(
        configuration, Recording(), end: .zero + scenario.duration,
        objectives: scenario.objectives, assumptions: scenario.currentAssumptions,
        product: scenario.product, comment: comment)
    }
  }

  /// Opens the proposed cluster on the dashboard. The actions of `failure` are injected at the same
  /// simulated time as when their cost was measured.
  func openProposal(_ failure: [Action]) {
    guard let scenario = state.failurePage?.proposed else { return }
    var configuration = scenario.configuration
    if failure.isEmpty { configuration = configuration.planning(state.failurePage?.plan ?? []) }
    configuration.actions += failure.map { TimedAction(at: FailureStudy.faultTime, action: $0) }
    let text = failure.map(\.text).joined(separator: ", ")
    let title = failure.isEmpty ? state.overlays.lazy.compactMap(\.heading).first : text
    let name = title.map { ClusterName($0) }
    guard open(configuration, scenario.name, as: name, { Timeline($0, of: scenario) }),
      !failure.isEmpty
    else { return }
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
    state.home.isExample = true
    state.goHome()
    timeline.startSeek(by: .seconds(10))
    say(.note, "\(note) Esc returns to the results.")
  }
}

extension Simulation {
  /// The scenario's actions, without those that have already added or removed a machine or a shard.
  /// The present cluster begins with their result.
  fileprivate var repeatablePlan: [TimedAction] {
    configuration.actions.enumerated().filter { index, planned in
      switch planned.action {
      case .join, .decommission, .add, .remove, .reshard, .splitShard, .moveShard:
        index >= plannedDone
      default: true
      }
    }.map(\.element)
  }
}

extension ClusterConfiguration {
  /// Adds a plan. A fault that the plan has already started then begins at its planned time, and not
  /// at the start.
  fileprivate func planning(_ plan: [TimedAction]) -> ClusterConfiguration {
    var planned = self
    planned.actions = actions.filter { own in !plan.contains { $0.action == own.action } } + plan
    return planned
  }
}
