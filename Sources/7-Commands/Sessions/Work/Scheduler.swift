import Dashboard

/// Work that takes longer than a frame. The main loop runs it in slices and polls the keyboard
/// between them. A job publishes its results by writing them to the session.
///
/// A command that the user must wait for puts its job in `Workspace.awaitedJob`. The run stands
/// still until that job has finished or Esc has stopped it.
protocol Job {
  /// Works for about a millisecond.
  mutating func advance(_ session: Session) -> JobProgress
  /// What to tell a user who is waiting for the job.
  func status(_ session: Session) -> String?
}

extension Job {
  func status(_ session: Session) -> String? { nil }
}

/// A job that nobody waits for. It starts when the screen wants its results, and is dropped when
/// they are no longer wanted or the user switches to another workspace.
protocol BackgroundJob: Job {
  /// Whether the screen shows the job's results.
  static func isWanted(_ state: AppState) -> Bool
  /// Whether the run waits while the job works, so that the job gets all the CPU. This suits a page
  /// that hides the dashboard.
  static var pausesRun: Bool { get }
  /// Starts the job. Returns nil if it can't run, for example because its forks would not fit in
  /// memory.
  init?(_ session: Session)
}

extension BackgroundJob {
  static var pausesRun: Bool { false }
}

enum JobProgress {
  case worked
  /// The job has nothing to do now, but may have later.
  case idle
  /// The job is dropped, and doesn't start again until it is wanted anew.
  case finished
}

/// The state of all background jobs. The main loop runs a slice of one job whenever no key press is
/// waiting and no frame is due.
struct Scheduler {
  /// All jobs, most urgent first.
  fileprivate static var jobs: [any BackgroundJob.Type] {
    [
      MessageJob.self, ProposalJob.self, StatementJob.self,
      LessonEndJob.self,
      FailureJob.self, ImprovementJob.self, EngineJob.self, RunAnalysisJob.self, PreloadJob.self,
    ]
  }

  fileprivate enum Slot {
    case unstarted
    case running(any BackgroundJob)
    case finished
  }

  fileprivate var slots = Self.jobs.map { _ in Slot.unstarted }
  /// Whether the latest slice was work of a job that pauses the run.
  fileprivate(set) var pausesRun = false

  /// Drops the jobs that are no longer wanted. Call this after every key press, so that a dialog
  /// that is closed and opened again measures afresh.
  mutating func cancelUnwantedJobs(_ state: AppState) {
    for (index, job) in Self.jobs.enumerated() where !job.isWanted(state) {
      slots[index] = .unstarted
    }
  }

  /// Makes a job start over, because its question has changed.
  mutating func restart(_ job: any BackgroundJob.Type) {
    if let index = Self.jobs.firstIndex(where: { $0 == job }) { slots[index] = .unstarted }
  }
}

extension Session {
  /// Whether the user is waiting for a seek or a job.
  var isBusy: Bool { timeline.destination != nil || workspace.awaitedJob != nil }

  /// Continues the seek or the awaited job until it is done or `mayContinue` returns false.
  func resume(while mayContinue: () -> Bool) {
    guard timeline.destination == nil else { return continueSeek(while: mayContinue) }
    guard var job = workspace.awaitedJob.take() else { return }
    if state.message == message(about: job) { state.message = nil }
    while job.advance(self) != .finished {
      guard mayContinue() else {
        state.message = message(about: job) ?? state.message
        workspace.awaitedJob = job
        return
      }
    }
  }

  private func message(about job: any Job) -> Message? {
    job.status(self).map { Message(.note, "\($0). Press Esc to stop.") }
  }

  /// Runs one slice of the most urgent job. Returns false if no job has anything to do.
  func doBackgroundWork() -> Bool {
    workspace.dropStaleMeasurements()
    for (index, job) in Scheduler.jobs.enumerated() where job.isWanted(state) {
      guard advance(job, inSlot: index) else { continue }
      scheduler.pausesRun = job.pausesRun
      return true
    }
    scheduler.pausesRun = false
    return false
  }

  /// Returns whether the job did anything that may change the screen.
  private func advance(_ type: any BackgroundJob.Type, inSlot index: Int) -> Bool {
    // Move the job out of its slot, so that changing it doesn't copy its forks.
    var slot = Scheduler.Slot.finished
    swap(&slot, &scheduler.slots[index])
    switch consume slot {
    case .unstarted:
      if let job = type.init(self) { scheduler.slots[index] = .running(job) }
      return true
    case .running(var job):
      let progress = job.advance(self)
      if progress != .finished { scheduler.slots[index] = .running(job) }
      return progress != .idle
    case .finished: return false
    }
  }
}
