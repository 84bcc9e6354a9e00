import ClusterSim
import Dashboard
import FileFormats
import Platform
import Scenarios

// Runs the simulations that check the claims on the course review pages.
extension DashboardSession {
  /// Schedules the simulations that check the claims on the current page of the course review. Call
  /// this after every key press, because the key may have changed the page.
  mutating func scheduleStatementTrials() {
    guard state.top != nil else { return }
    if !hasLoadedCourse, keepsProgress {
      state.learn.seen = SeenStatements.load()
      state.learn.userTopics = LessonStore.userReviewTopics()
      hasLoadedCourse = true
    }
    statementTrials = statementTrials ?? OnHeap(wrappedValue: StatementTrials())
  }

  /// Briefly advances the simulations that check the claims on the current page of the course
  /// review.
  mutating func advanceStatementTrials() -> Bool {
    guard var trials = statementTrials.take()?.wrappedValue else { return false }
    let (menu, progress) = (menu, progress)
    if trials.advance(&state, { menu.entries(progress) }) {
      statementTrials = OnHeap(wrappedValue: trials)
    } else {
      saveSeenStatement()
    }
    return true
  }

  /// Opens the cluster that was simulated to check a claim in the course review. The cluster is
  /// paused at the end of that simulation and shows the latest failed or stale request.
  mutating func openIncident(
    _ cluster: ClusterConfiguration, _ name: String, after span: SimDuration
  ) {
    open(cluster, name, nil, .zero)
    advance(span)
    state.isPaused = true
    let incident = timeline.simulation.traces.notableTraces(limit: 5000).first {
      $0.failure != nil || $0.isStale
    }
    if let incident { state.overlays = [.details(.why(incident.number))] }
  }

  /// Saves the measured values for the claim that the course review is showing.
  private mutating func saveSeenStatement() {
    guard let (sentence, metrics) = state.shownValues, state.learn.seen[sentence] != metrics else {
      return
    }
    state.learn.seen[sentence] = metrics
    guard keepsProgress else { return }
    do throws(Failure) { try SeenStatements.save(state.learn.seen) } catch {
      state.message = Message(.error, "progress not saved: \(error.message)")
    }
  }
}

/// Stores the measured values for the claims that the learner has seen in the course review. The
/// values are kept in the state folder.
enum SeenStatements {
  private static let file = "statements"

  /// Loads the saved values and ignores malformed lines.
  static func load() -> [String: StatementValues] {
    var seen: [String: StatementValues] = [:]
    for line in (StateFolder.read(file) ?? "").split(separator: "\n") {
      let parts = line.split(separator: "\t").map { Sanitized.line(String($0)) }
      if parts.count == 3 { seen[parts[2]] = StatementValues(first: parts[0], last: parts[1]) }
    }
    return seen
  }

  static func save(_ seen: [String: StatementValues]) throws(Failure) {
    let all = load().merging(seen) { $1 }
    try StateFolder.write(
      file, all.map { "\($1.first)\t\($1.last)\t\($0)\n" }.sorted().joined())
  }
}
