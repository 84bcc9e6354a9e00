import Dashboard
import Platform
import Products
import Synchronization

/// Measures the table of databases while a page shows it. The runs don't depend on the session, so each
/// gets a thread, and a process measures it only once.
struct DatabaseJob: BackgroundJob {
  private struct Runs {
    var begun: Set<DatabaseComparison.Run> = []
    var unfinished = 0
    var results: [DatabaseComparison.Run: DatabaseComparison.Result] = [:]
  }

  private static let runs = Mutex(Runs())
  private let cores = SystemThread.cores
  private var endedRuns = 0

  static func owner(in state: AppState) -> PageID? {
    (state[page: .open] ?? state[page: .lessonEnd])?.id
  }

  init?(_ session: Session) {
    guard
      session.state[page: .open] != nil
        || session.activeLesson?.runner.lesson.comparesDatabases == true
    else { return nil }
  }

  mutating func advance(_ session: Session) -> JobProgress {
    if Self.runs.withLock({ $0.unfinished < cores }) {
      let scene = Scene(
        session.timeline.simulation, session.state, status: session.status,
        lesson: session.activeLesson?.runner)
      scene.wantedDatabaseRuns.forEach(beginIfCoreIsFree)
    }
    let runs = Self.runs.withLock { $0 }
    // A run that has ended frees a core, even if it had no result.
    let ended = runs.begun.count - runs.unfinished
    let isNew = ended != endedRuns
    (endedRuns, session.databaseResults) = (ended, runs.results)
    // This slice leaves the cores to the runs.
    if runs.unfinished > 0 { Clock.sleep(milliseconds: 2) }
    return runs.unfinished > 0 || isNew ? .worked : .idle
  }

  private func beginIfCoreIsFree(_ run: DatabaseComparison.Run) {
    Self.runs.withLock { runs in
      guard runs.unfinished < cores, runs.begun.insert(run).inserted else { return }
      runs.unfinished += 1
      SystemThread {
        let result = DatabaseComparison.measure(run)
        Self.runs.withLock { ($0.results[run], $0.unfinished) = (result, $0.unfinished - 1) }
      }.detach()
    }
  }
}
