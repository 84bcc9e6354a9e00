import Formatting
import ScenarioFiles

/// The course and the latest search, which the menu would otherwise compute for each key and again
/// for each frame.
struct LearnMenuState: PageState {
  typealias Group = (title: String, rows: [Course.Row])

  /// What a search has found.
  struct Search: Sendable {
    let query: String
    let results: Course.SearchResults
    /// The rows under their headings, in display order.
    let groups: [Group]
    /// Whether the first group holds a lesson or a figure of exactly this name.
    let hasExactName: Bool

    var rows: [Course.Row] { groups.flatMap(\.rows) }
  }

  private(set) var course: Course?
  private var userTopics: [ReviewTopic] = []
  /// Nil while the search field is empty.
  private(set) var search: Search?

  init() {}

  init(_ course: Course, userTopics: [ReviewTopic]) {
    self.course = course
    self.userTopics = userTopics
  }

  /// Computes again only what the arguments have made stale.
  func updated(lessons: [LessonEntry], userTopics: [ReviewTopic], query: String) -> Self {
    var state = self
    if course?.lessons != lessons || self.userTopics != userTopics {
      state = Self(Course(lessons, userTopics: userTopics), userTopics: userTopics)
    }
    if state.search?.query != query {
      state.search = query.isEmpty ? nil : state.course.map { Search(query, in: $0) }
    }
    return state
  }

  func isInTopic(row: Int) -> Bool { course.map { row >= $0.firstTopicRow } ?? false }

  /// All of this follows from the lessons and the search field, so it makes no two menus differ.
  static func == (one: Self, other: Self) -> Bool { true }
}

extension LearnMenuState.Search {
  /// Adds the figures to the course's results. A lesson or a figure that the query names exactly comes
  /// first, unless a term has that name too.
  fileprivate init(_ query: String, in course: Course) {
    self.query = query
    results = course.find(query)
    let name = query.trimmed.lowercased()
    let words = name.split(separator: " ")
    let figures = Catalog.figureNames.filter { id in
      let figure = Scenario.figure(id)
      let text = "figures \(id) \(figure?.source?.text ?? "") \(figure?.story?.alias ?? "")"
        .lowercased()
      return name.count > 2 && words.allSatisfy { text.contains($0) }
    }
    // A figure's number, in any edition, names it too.
    let namedFigures = figures.filter { id in
      let figure = Scenario.figure(id)
      return id == name
        || [figure?.source?.text, figure?.story?.alias].contains {
          $0?.hasSuffix(" " + name) == true
        }
          && name.first?.isNumber == true
    }
    let named =
      course.lessons.filter { $0.id == name || $0.title.lowercased() == name }.map(
        Course.Row.lesson)
      + namedFigures.map(Course.Row.figure)
    let exact = results.isName && !results.definitions.isEmpty ? [] : named
    let others = (results.groups + [("Textbook figures", figures.map(Course.Row.figure))]).map {
      group -> LearnMenuState.Group in (group.0, group.1.filter { !exact.contains($0) })
    }
    hasExactName = !exact.isEmpty
    groups = ([("By name", exact)] + others).filter { !$0.1.isEmpty }
  }
}

extension Scenario {
  static func figure(_ name: String) -> Scenario? { staged.first { $0.name == name } }
}
