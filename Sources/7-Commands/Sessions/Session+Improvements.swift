import ClusterSim
import Dashboard
import Studies

/// Measures each improvement in the "What would help most?" list.
struct ImprovementJob: BackgroundJob {
  private var measurement = Measurement<ImprovementStudy>()

  static func owner(in state: AppState) -> PageID? { state[page: .improve]?.id }

  init?(_ session: Session) {
    let stage = session.activeLesson?.runner.step.flatMap { $0.growth == nil ? nil : $0 }
    let (simulation, objectives) = (session.timeline.simulation, session.timeline.objectives)
    guard
      let study = session.state.studyImprovements(simulation, objectives: objectives, stage: stage)
    else { return nil }
    measurement.ask { work, show in
      var study = study
      try study.measure(work, show: show)
    }
    if session.activeLesson?.runner.stage == .acting { session.activeLesson?.runner.help = .advice }
    session.state.update(study)
  }

  mutating func advance(_ session: Session) -> JobProgress {
    let progress = measurement.update()
    if progress == .found, let study = measurement.answer { session.state.update(study) }
    return progress == .idle ? .finished : JobProgress(progress)
  }
}

/// Runs one fork without the selected improvement and one with it, and then shows them side by side.
struct PreviewJob: Job {
  private var forks: [Fork]
  private var finished = 0
  private let end: Instant

  init(_ actions: [Action], on simulation: Simulation, for span: SimDuration) throws(ActionError) {
    forks = [Fork(simulation), try Fork(simulation, applying: actions)]
    end = simulation.now + span
  }

  mutating func advance(_ session: Session) -> JobProgress {
    if forks[finished].run(until: end) { finished += 1 }
    guard finished == forks.count else { return .worked }
    let branchPoint = BranchPoint(forks[0].start)
    let summaries = forks.map { ForkSummary($0.simulation, since: branchPoint) }
    if session.state.top?.kind == .improve { session.state.overlays.append(.forks(summaries)) }
    return .finished
  }
}
