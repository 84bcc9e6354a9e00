import Dashboard
import Formatting
import Products
import Studies
import Synchronization

/// Measures the table of databases while a page shows it. The runs don't depend on the session, so a
/// process measures each only once.
struct DatabaseJob: BackgroundJob {
  private typealias Results = [DatabaseComparison.Run: DatabaseComparison.Result?]

  private static let known = Mutex(Results())
  private var results = Measurement<Results>()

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
    let wanted = Scene(
      session.timeline.simulation, session.state, status: session.status,
      lesson: session.activeLesson?.runner
    ).wantedDatabaseRuns
    results.ask(wanted) { work, show in
      let known = Self.known.withLock { $0 }
      show(known)
      try work.forEach(wanted.uniqued.filter { known[$0] == nil }) { run, work in
        let result = try DatabaseComparison.measure(run, work)
        Self.known.withLock { $0[run] = .some(result) }
      } each: { _, _ in
        show(Self.known.withLock { $0 })
      }
    }
    let progress = results.update()
    if let found = results.answer, progress == .found {
      session.databaseResults = found.compactMapValues { $0 }
    }
    return JobProgress(progress)
  }
}
