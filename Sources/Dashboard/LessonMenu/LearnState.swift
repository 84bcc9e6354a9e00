import ClusterSim
import Scenarios

/// The state of the learning pages, apart from the lessons themselves. The main loop sets it.
public struct LearnState: Equatable, Sendable {
  /// Topics in the user's own files.
  public var userTopics: [ReviewTopic] = []
  /// The measured values for each course review claim that the user has viewed, in this session or
  /// an earlier one. The dictionary is keyed by the claim's text.
  public var seen: [String: StatementValues] = [:]
  /// The simulation results from this session for the course review's claims. They are keyed by the
  /// claim's text, and then by the index of the cluster among those that the claim compares.
  public var results: [String: [Int: StatementRun.Result]] = [:]
  /// For each lesson ID, the request outcomes in the lesson's cluster before the learner acts.
  var lessonPreviews: [String: LessonPreview] = [:]
  /// The course review's claims that the user steps through by pressing Enter, in order.
  public var playlist: [Statement] = []
  /// The ID of the lesson to start once the user has stepped through all the review claims in
  /// `playlist`.
  public var nextLesson: String?

  /// The failures that are tried on the system that the learner has grown.
  public var weakPoints: [Risk] = []

  /// The learning path that the learner is following, which decides what comes after a lesson.
  public var path: String?

  public init() {}
}

/// A claim in the course review is checked by comparing clusters. This holds the formatted
/// measurements of the first and the last of those clusters.
public struct StatementValues: Equatable, Sendable {
  public var first: String
  public var last: String

  public init(first: String, last: String) {
    self.first = first
    self.last = last
  }
}

extension LearnState {
  func result(_ statement: Statement, _ side: Int) -> StatementRun.Result? {
    results[statement.sentence]?[side]
  }

  /// Returns the measurements of the first and the last cluster that a course review claim
  /// compares. Returns nil if they have not been measured.
  func values(_ statement: Statement) -> StatementValues? {
    guard let trial = statement.trial else { return nil }
    if let first = result(statement, 0), let last = result(statement, trial.sides.count - 1) {
      let unit = trial.metric.unit
      return StatementValues(first: unit.words(first.value), last: unit.words(last.value))
    }
    return seen[statement.sentence]
  }
}

extension AppState {
  /// The text of the course review claim that is on screen, with its measured values. Nil until the
  /// values have been measured.
  public var shownValues: (sentence: String, values: StatementValues)? {
    guard let statement = top?.kind.statement else { return nil }
    let placeholder = statement.trial == nil ? StatementValues(first: "-", last: "-") : nil
    return (placeholder ?? learn.values(statement)).map { (statement.sentence, $0) }
  }
}
