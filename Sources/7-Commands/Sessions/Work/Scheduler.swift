import Dashboard
import Platform
import Studies

/// Work that takes longer than a frame. The main loop calls it whenever no key is waiting. It does a
/// slice of work that follows the live run, or looks after a `Measurement`, and writes its results to the
/// session.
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

/// A job that nobody waits for. It belongs to a page: it starts when the page opens, writes its
/// results to the page's `PageState`, and is dropped when the page closes.
///
/// It is called only while no key waits, no frame is due, and no more urgent job is busy. It asks
/// `hasRoom(forForks:)` before it forks.
protocol BackgroundJob: Job {
  /// The page that the job should work for now, or nil if none shows its results.
  static func owner(in state: AppState) -> PageID?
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

enum JobProgress: Equatable {
  case worked
  /// A study of the job is under way on other threads, and has no news.
  case waiting
  /// The job has nothing to do now, but may have later.
  case idle
  /// The job is dropped, and doesn't start again for the same page.
  case finished
  /// A study of the job has ended with this error.
  case failed(String)

  init(_ progress: StudyProgress) {
    switch progress {
    case .idle: self = .idle
    case .waiting: self = .waiting
    case .found: self = .worked
    case .failed(let message): self = .failed(message)
    }
  }
}

/// The state of all background jobs. The main loop runs a slice of one job whenever no key press is
/// waiting and no frame is due.
struct Scheduler {
  /// All jobs, most urgent first.
  fileprivate static var jobs: [any BackgroundJob.Type] {
    [
      MessageJob.self, HeartbeatJob.self, OrderJob.self, ProposalJob.self, StatementJob.self,
      LessonEndJob.self, DesignOutcomeJob.self,
      FailureJob.self, ImprovementJob.self, DatabaseJob.self, WriteComparisonJob.self,
      RunAnalysisJob.self, PreloadJob.self,
    ]
  }

  /// A job that has started. Its `job` is nil once it has finished, and while it works.
  private struct Slot {
    let type: any BackgroundJob.Type
    let owner: PageID
    var job: (any BackgroundJob)?
  }

  private var slots: [Slot] = []
  /// Whether the latest slice was work of a job that pauses the run.
  fileprivate(set) var pausesRun = false

  mutating func dropJobsOfClosedPages(_ state: AppState) {
    slots.removeAll { !state.isOpen($0.owner) }
  }

  /// Makes a job start over, because its question has changed.
  mutating func restart(_ type: any BackgroundJob.Type) { slots.removeAll { $0.type == type } }

  fileprivate func hasStarted(_ type: any BackgroundJob.Type, for page: PageID) -> Bool {
    index(of: type, for: page) != nil
  }

  /// Moves a page's job out of its slot, so that changing it doesn't copy its forks.
  mutating func take(_ type: any BackgroundJob.Type, for page: PageID) -> (any BackgroundJob)? {
    guard let index = index(of: type, for: page) else { return nil }
    return slots[index].job.take()
  }

  /// Keeps a page's job, or notes with nil that it has finished.
  mutating func keep(
    _ job: (any BackgroundJob)?, as type: any BackgroundJob.Type, for page: PageID
  ) {
    slots.removeAll { $0.type == type && $0.owner == page }
    slots.append(Slot(type: type, owner: page, job: job))
  }

  private func index(of type: any BackgroundJob.Type, for page: PageID) -> Int? {
    slots.firstIndex { $0.type == type && $0.owner == page }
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

  private func message(about job: any Job) -> Dashboard.Message? {
    job.status(self).map { Message(.note, "\($0). Press Esc to stop.") }
  }

  /// Calls the most urgent job that has anything to do. Never returns `finished`.
  func advanceJobs() -> JobProgress {
    workspace.dropStaleMeasurements()
    for job in Scheduler.jobs {
      guard let page = job.owner(in: state), case let progress = advance(job, for: page),
        progress != .idle
      else { continue }
      scheduler.pausesRun = job.pausesRun
      return progress
    }
    scheduler.pausesRun = false
    return .idle
  }

  /// The same for a front end that has no keys to wait for. Returns false once all jobs are idle.
  func doBackgroundWork() -> Bool {
    let progress = advanceJobs()
    if progress == .waiting { Clock.sleep(milliseconds: 2) }
    return progress != .idle
  }

  private func advance(_ type: any BackgroundJob.Type, for page: PageID) -> JobProgress {
    guard scheduler.hasStarted(type, for: page) else {
      let job = type.init(self)
      scheduler.keep(job, as: type, for: page)
      return .worked
    }
    guard var job = scheduler.take(type, for: page) else { return .idle }
    let progress = job.advance(self)
    guard progress != .finished else { return .worked }
    if case .failed(let message) = progress { say(.error, "can't measure this: " + message) }
    scheduler.keep(job, as: type, for: page)
    return progress
  }
}
