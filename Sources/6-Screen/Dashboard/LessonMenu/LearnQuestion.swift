import ClusterSim
import Lessons
import ScenarioFiles

/// What the learning menu or one of its pages shows, and hasn't measured yet.
public enum LearnQuestion: Equatable {
  /// The sides that are missing, the two that the claim compares first.
  case statement(Statement, sides: [Int])
  case preview(lesson: String)
  case tables([Lesson.Table])

  /// No preview is wanted while the user is searching.
  public init?(_ state: AppState, _ lessons: () -> [LessonEntry]) {
    guard let top = state.top else { return nil }
    if let statement = top.kind.statement {
      guard let count = statement.trial?.sides.count else { return nil }
      let sides = ([0, count - 1] + (1..<count - 1)).filter {
        state.learn.result(statement, $0) == nil
      }
      guard !sides.isEmpty else { return nil }
      self = .statement(statement, sides: sides)
      return
    }
    if let path = top[CheatSheet.self].path, top[CheatSheet.self].rows == nil {
      self = .tables(PathNotes(path, in: Course(lessons())).plans)
      return
    }
    guard top.kind == .lessons, top.filter.text.isEmpty,
      case .lesson(let entry)? = top.contents(lessons(), state.learn.userTopics).course.row(top.row),
      state.learn.lessonPreviews[entry.id] == nil
    else { return nil }
    self = .preview(lesson: entry.id)
  }

  /// The cluster of a built-in lesson, if its first step is about requests.
  public static func previewedCluster(of id: String) -> ClusterConfiguration? {
    guard let scenario = try? Catalog.builtIn(id), let step = scenario.lesson?.steps.first,
      LessonSubject.of(step) == nil
    else { return nil }
    return scenario.configuration
  }
}
