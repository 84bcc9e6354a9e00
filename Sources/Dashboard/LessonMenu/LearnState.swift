import ClusterSim
import Scenarios

/// The state of the learning pages, apart from the lessons themselves. The main loop sets it.
public struct LearnState: Equatable, Sendable {
  /// Topics in the user's own files.
  public var userTopics: [ReviewTopic] = []
  /// The measured values for each claim in the course review, keyed by the claim's text. Only
  /// claims that the user has viewed, in this session or an earlier one, are included.
  public var seen: [String: StatementValues] = [:]
  /// This session's simulation results for the claims in the course review. Each claim is tested by
  /// comparing clusters. The results are keyed by the claim's text, and then by the cluster's index
  /// in that comparison.
  public var results: [String: [Int: StatementRun.Result]] = [:]
  /// For each lesson ID, the request outcomes in the lesson's cluster before the learner acts.
  var lessonPreviews: [String: LessonPreview] = [:]
  /// The claims from the course review that Enter steps through, in order.
  public var playlist: [Statement] = []
  /// The ID of the lesson to start once the user has stepped through all the review claims in
  /// `playlist`.
  public var nextLesson: String?

  /// The failures that are tested against the learner's system to find its weakest point.
  public var weakPoints: [Risk] = []

  /// The learning path that the learner is following, which decides what comes after a lesson.
  public var path: String?

  public init() {}
}

/// The formatted measurements for one claim in the course review. A claim is tested by comparing
/// clusters, and these are the measurements of the first and the last cluster.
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

  /// Returns the measurements for a claim in the course review. They come from the first and the
  /// last cluster in the claim's comparison. Returns nil if the clusters have not been measured.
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
  /// The text and the measured values of the claim that is on screen. Nil until the values have
  /// been measured.
  public var shownValues: (sentence: String, values: StatementValues)? {
    guard let statement = top?.kind.statement else { return nil }
    let placeholder = statement.trial == nil ? StatementValues(first: "-", last: "-") : nil
    return (placeholder ?? learn.values(statement)).map { (statement.sentence, $0) }
  }
}
