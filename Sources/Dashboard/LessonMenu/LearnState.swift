import ClusterSim
import Scenarios

/// The state of the learning pages, apart from the lessons themselves. The main loop sets it.
public struct LearnState: Equatable, Sendable {
  /// Topics in the user's own files.
  public var userTopics: [ReviewTopic] = []
  /// The values measured for the review statements that the user has viewed in this or an earlier
  /// session, keyed by the statement's text.
  public var seen: [String: StatementValues] = [:]
  /// The results measured for review statements in this session, keyed by the statement's text and
  /// then by the index of the compared cluster.
  public var results: [String: [Int: StatementRun.Result]] = [:]
  /// For each lesson ID, the request outcomes in the lesson's cluster before the learner acts.
  var lessonPreviews: [String: LessonPreview] = [:]
  /// The review statements that the user steps through with Enter, in order.
  public var playlist: [Statement] = []
  /// The id of the lesson to start after the last statement in `playlist`.
  public var nextLesson: String?

  /// The failures that are tried on the system that the learner has grown.
  public var weakPoints: [Risk] = []

  /// The learning path that the learner is following, which decides what comes after a lesson.
  public var path: String?

  public init() {}
}

/// The formatted measurements of the first and the last cluster that a review statement compares.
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

  /// The values measured for the first and the last cluster that the review statement compares, or
  /// nil if they have not been measured.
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
  /// The review statement on the screen and its measured values, or nil until they are measured.
  public var shownValues: (sentence: String, values: StatementValues)? {
    guard let statement = top?.kind.statement else { return nil }
    let placeholder = statement.trial == nil ? StatementValues(first: "-", last: "-") : nil
    return (placeholder ?? learn.values(statement)).map { (statement.sentence, $0) }
  }
}
