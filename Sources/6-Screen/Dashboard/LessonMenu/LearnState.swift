import ClusterSim
import Lessons
import ScenarioFiles
import Studies

/// The state of the learning menu and its pages. It doesn't include the state of a running lesson.
public struct LearnState: Equatable, Sendable {
  public var userTopics: [ReviewTopic] = []
  /// The measured values for each system design claim that the user has viewed, in this session or
  /// an earlier one. The key is the claim's ID, or its sentence if the mark is from before it had one.
  public var seen: [String: StatementValues] = [:]
  /// The results of the simulations that test the course's claims about system design. Each claim
  /// is tested by comparing several clusters. The outer key is the claim's text, and the inner key
  /// is the cluster's index in the comparison.
  public var results: [String: [Int: StatementRun]] = [:]
  /// For each lesson ID, the request outcomes in the lesson's cluster before the learner acts.
  public var lessonPreviews: [String: LessonPreview] = [:]
  /// The system design claims to show, in order. The user presses Enter to move to the next one.
  public var playlist: [Statement] = []
  /// The ID of the lesson to start after the last page of `playlist`.
  public var nextLesson: String?

  /// The failures that are simulated on the learner's system to find its weakest point.
  public var weakPoints: [Risk] = []

  /// The learning path that the learner is following, which decides what comes after a lesson.
  public var path: String?
  /// The ID of the unfinished lesson that the learner left last. The menu opens on it.
  public var lastLeft: String?

  public init() {}
}

/// The formatted results of an experiment that tests a system design claim by comparing several
/// clusters. `first` is the value measured in the first cluster, and `last` is the value measured
/// in the last cluster.
public struct StatementValues: Equatable, Sendable {
  public var first: String
  public var last: String

  public init(first: String, last: String) {
    self.first = first
    self.last = last
  }

  /// The mark of a statement that was seen, but has no values to show.
  public static let unmeasured = StatementValues(first: "-", last: "-")
}

extension LearnState {
  /// What was stored when the user last viewed the statement; nil if they never did. A mark is
  /// under the sentence if the statement had no ID then.
  func mark(of statement: Statement) -> StatementValues? {
    [seen[statement.id], seen[statement.sentence]].compactMap { $0 }
      .max { $0 == .unmeasured && $1 != .unmeasured }
  }

  func result(_ statement: Statement, _ side: Int) -> StatementRun? {
    results[statement.sentence]?[side]
  }

  /// Returns the measured values for a statement, which is a claim about system design. The claim's
  /// experiment compares several clusters, and the values come from the first and the last. Returns
  /// nil if those have not been measured yet.
  func values(_ statement: Statement) -> StatementValues? {
    guard let trial = statement.trial else { return nil }
    if let first = result(statement, 0), let last = result(statement, trial.sides.count - 1) {
      let unit = trial.metric.unit
      return StatementValues(first: unit.words(first.value), last: unit.words(last.value))
    }
    return mark(of: statement).flatMap { $0 == .unmeasured ? nil : $0 }
  }
}

extension AppState {
  /// The ID and the measured values of the system design claim that is on screen. Nil if no claim
  /// is shown, or if its values have not been measured yet.
  public var shownValues: (id: String, values: StatementValues)? {
    guard let statement = top?.kind.statement else { return nil }
    let placeholder = statement.trial == nil ? StatementValues.unmeasured : nil
    return (placeholder ?? learn.values(statement)).map { (statement.id, $0) }
  }
}
