import ClusterSim
import Dashboard
import Lessons
import Platform
import Studies

/// Prepares a lesson's last page while it is open: the message diagram, the nearest designs that
/// lose, or the failure that would hurt a grown system most. The lesson holds this work, so it
/// continues when the page is reopened.
struct LessonEndJob: BackgroundJob {
  static func owner(in state: AppState) -> PageID? { state[page: .lessonEnd]?.id }

  init(_ session: Session) {}

  func advance(_ session: Session) -> JobProgress {
    if case (var replay, let timeline)? = session.activeLesson?.closingReplay.take() {
      guard replay.advance(along: timeline) else {
        session.activeLesson?.closingReplay = (replay, timeline)
        return .worked
      }
      var view = MessageViewState(replay.recorder.query)
      view.show(replay.diagram)
      session.activeLesson?.ending.diagram = view
      return .worked
    }
    guard let lesson = session.activeLesson else { return .finished }
    let (study, neighbors) = (lesson.weakestPointStudy, lesson.neighbors)
    session.activeLesson!.findings.ask { work, show in
      var study = study
      show((study?.risks ?? [], []))
      try study?.measure(work) { show(($0.risks, [])) }
      _ = try neighbors?.losers(work) { show((study?.risks ?? [], $0)) }
    }
    let progress = session.activeLesson!.findings.update()
    let found = session.activeLesson!.findings
    session.state.learn.weakPoints = found.answer?.weakPoints ?? []
    session.activeLesson!.ending.losers = found.answer?.losers ?? []
    session.activeLesson!.ending.isMeasuring = found.isRunning && (study != nil || neighbors != nil)
    return progress == .idle ? .finished : JobProgress(progress)
  }
}

/// Runs every setup of a design once the learner has seen what the chosen one does.
struct DesignOutcomeJob: BackgroundJob {
  private var outcomes = Measurement<[DesignNeighbors.Outcome]>()

  static func owner(in state: AppState) -> PageID? { .dashboard }

  init(_ session: Session) {}

  mutating func advance(_ session: Session) -> JobProgress {
    guard let runner = session.activeLesson?.runner, runner.stage == .concluding,
      runner.step?.design?.question != nil, let neighbors = DesignNeighbors(runner)
    else {
      outcomes = Measurement()
      return .idle
    }
    outcomes.ask(runner.step) { $1(try neighbors.outcomes($0)) }
    let progress = outcomes.update()
    session.activeLesson!.ending.outcomes = outcomes.answer ?? []
    return JobProgress(progress)
  }
}

/// Runs the row of a lesson's table on another thread, and then performs the command that needs it.
struct RowJob: Job {
  private let command: LessonCommand
  private var row = Measurement<[StepReplay]>()

  init(_ command: LessonCommand, _ study: @escaping @Sendable (Work) throws -> [StepReplay]) {
    self.command = command
    row.ask { $1(try study($0)) }
  }

  mutating func advance(_ session: Session) -> JobProgress {
    Clock.sleep(milliseconds: 1)
    guard row.update() != .waiting else { return .waiting }
    session.activeLesson?.runner.prepare(row: row.answer ?? [])
    session.perform(command)
    return .finished
  }

  func status(_ session: Session) -> String? { "Running the table's row" }
}
