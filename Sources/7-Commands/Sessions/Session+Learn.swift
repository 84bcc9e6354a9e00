import ClusterSim
import CommandSupport
import Dashboard
import FileFormats
import Lessons
import MessageDiagrams
import ScenarioFiles
import Studies

/// Runs the simulations that test the statements of the open review page, the preview of the
/// lesson that is selected in the menu, and the tables of a cheat sheet.
struct StatementJob: BackgroundJob {
  private var sides = Measurement<[Int: StatementRun]>()
  private var preview = Measurement<LessonPreview>()
  private var tables = Measurement<[[MeasuredRow]]>()

  static func owner(in state: AppState) -> PageID? { state.overlays.first?.id }
  static var pausesRun: Bool { true }

  init(_ session: Session) {}

  mutating func advance(_ session: Session) -> JobProgress {
    let (menu, progress) = (session.menu, session.progress)
    let question = LearnQuestion(session.state) { menu.entries(progress) }
    switch question {
    case .statement(let statement, let missing)?:
      preview = Measurement()
      return JobProgress(measure(missing, of: statement, &session.state.learn))
    case .preview(let id)?:
      sides = Measurement()
      return JobProgress(measurePreview(of: id, &session.state.learn))
    case .tables(let plans)?:
      tables.ask(plans) { work, show in show(try plans.map { try $0.measured(work) }) }
      let progress = tables.update()
      session.state[page: session.state.top!.kind]?[CheatSheet.self].rows = tables.answer
      return JobProgress(progress)
    case nil:
      (sides, preview, tables) = (Measurement(), Measurement(), Measurement())
      return session.saveSeenStatement() ? .worked : .idle
    }
  }

  private mutating func measure(
    _ missing: [Int], of statement: Statement, _ learn: inout LearnState
  )
    -> StudyProgress
  {
    sides.ask(statement.sentence) { [trial = statement.trial!] work, show in
      var runs: [Int: StatementRun] = [:]
      try work.forEach(missing) { side, work in
        do {
          return try StatementRun(trial, side: side, seed: 1, slices: 50, work)
        } catch is ActionError { return StatementRun() }
      } each: {
        runs[$0] = $1
        show(runs)
      }
    }
    defer { learn.results[statement.sentence, default: [:]].merge(sides.answer ?? [:]) { $1 } }
    return sides.update()
  }

  private mutating func measurePreview(of id: String, _ learn: inout LearnState) -> StudyProgress {
    preview.ask(id) { work, show in
      let cluster = LearnQuestion.previewedCluster(of: id)
      show(try cluster.map { try LessonPreview(of: $0, work) } ?? LessonPreview())
    }
    defer { learn.lessonPreviews[id] = preview.answer }
    return preview.update()
  }
}

extension Session {
  package func openLessonMenu() {
    state.openLessons(menu.entries(progress))
    loadCourseIfNeeded()
  }

  /// Loads the learner's saved results and review topics when the first dialog opens.
  func loadCourseIfNeeded() {
    guard state.top != nil, !hasLoadedCourse, keepsProgress else { return }
    state.learn.seen = (try? SeenStatements.load()) ?? [:]
    state.learn.userTopics = LessonStore.userReviewTopics()
    if let failure = progress.failure { say(.error, "progress not read: \(failure.message)") }
    hasLoadedCourse = true
  }

  /// Opens the cluster that was used to test a system design claim, and runs it for `span`. Then
  /// pauses, and shows the details of a request that failed or read stale data.
  func openIncident(_ cluster: ClusterConfiguration, _ name: String, after span: SimDuration) {
    guard open(cluster, name) else { return }
    state.home.isExample = true
    state.message = nil
    advance(span)
    state.isPaused = true
    let incident = timeline.simulation.traces.notableTraces(limit: 5000).first {
      $0.failure != nil || $0.isStale
    }
    if let incident { state.open(MessageQuery(incident, in: timeline.simulation)) }
  }

  /// Saves the measurements of the statement on the screen. Returns whether they were new.
  fileprivate func saveSeenStatement() -> Bool {
    guard let (id, metrics) = state.shownValues, state.learn.seen[id] != metrics else {
      return false
    }
    state.learn.seen[id] = metrics
    guard keepsProgress else { return true }
    do throws(Failure) { try SeenStatements.save(state.learn.seen) } catch {
      saveFailure = Message(.error, "progress not saved: \(error.message)")
    }
    return true
  }
}

/// Tracks the claims about system design that the learner has viewed on the review pages, with the
/// values measured for each claim. The list is saved in the state folder.
enum SeenStatements {
  private static let file = "statements"

  /// Loads the measured values for each claim that the learner has viewed. Malformed lines in the
  /// file are ignored.
  static func load() throws(Failure) -> [String: StatementValues] {
    marks(in: try StateFolder.lines(file))
  }

  static func marks(in lines: [Substring]) -> [String: StatementValues] {
    var seen: [String: StatementValues] = [:]
    for line in lines {
      let parts = line.split(separator: "\t").map { Sanitized.line(String($0)) }
      if parts.count == 3 { seen[parts[2]] = StatementValues(first: parts[0], last: parts[1]) }
    }
    // The experiment may have changed with the wording, so such a mark keeps no values.
    for id in seen.keys.compactMap(Migration.statementID) where seen[id] == nil {
      seen[id] = .unmeasured
    }
    return seen
  }

  static func save(_ seen: [String: StatementValues]) throws(Failure) {
    try StateFolder.update { () throws(Failure) in
      let lines = try load().merging(seen) { $1 }.map { "\($1.first)\t\($1.last)\t\($0)\n" }
      try StateFolder.write(file, lines.sorted().joined())
    }
  }
}
