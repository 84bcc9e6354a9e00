import Formatting
import ScenarioFiles
import TextSearch

/// What a search in the learning menu has found.
struct MenuSearch: Sendable {
  typealias Group = (title: String, rows: [Course.Row])

  let results: Course.SearchResults
  /// The rows under their headings, in display order.
  let groups: [Group]

  var rows: [Course.Row] { groups.flatMap(\.rows) }
}

extension Overlay {
  /// The course that this page of the menu lists, and what its search has found, if it has text.
  func contents(_ lessons: [LessonEntry], _ userTopics: [ReviewTopic]) -> (
    course: Course, found: MenuSearch?
  ) {
    let course = cached(for: lessons, userTopics) { Course(lessons, userTopics: userTopics) }
    let query = filter.text
    guard !query.isEmpty else { return (course, nil) }
    let index = cached(for: lessons, userTopics) { ShownText.all(in: course) }
    return (
      course, cached(for: lessons, userTopics, query) { MenuSearch(query, in: course, index) }
    )
  }
}

/// The words that a row of the menu shows, prepared for searching.
private struct ShownText: Sendable {
  let row: Course.Row
  /// Empty for a row that is a sentence, and has no title.
  let titles: [ReviewSearch.Field]
  let all: [ReviewSearch.Field]

  static func all(in course: Course) -> [ShownText] {
    // A lesson may be on several paths.
    let others = course.sections.flatMap(\.rows).filter {
      if case .lesson = $0 { false } else { true }
    }
    let terms = course.topics.flatMap(\.terms).map(Course.Row.term)
    return (course.lessons.map(Course.Row.lesson) + others + terms).map { ShownText($0) }
  }

  private init(_ row: Course.Row) {
    self.row = row
    var (titles, rest) = ([row.title], "")
    switch row {
    case .lesson(let entry): rest = entry.about
    case .figure(let name):
      titles += [name, Scenario.figure(name)?.source?.text].compactMap(\.self)
    case .results(let path): titles = ["\(path.name) \(row.title)"]
    case .userCluster: titles.append("Describe your cluster")
    case .statement, .question: (titles, rest) = ([], row.title)
    case .miss, .term, .topic, .noEntry: break
    }
    self.titles = titles.map { .text($0, 1) }
    all = [.text((titles + [rest]).joined(separator: " "), 1)]
  }
}

extension MenuSearch {
  /// Lists first what the query names exactly, then its definitions, then the rows whose titles have
  /// its words, and then whatever else the course has about it.
  fileprivate init(_ query: String, in course: Course, _ index: [ShownText]) {
    let results = course.find(query)
    self.results = results
    let search = ReviewSearch(query)
    let (figures, namedFigures) = Self.figures(for: query)
    let name = query.trimmed.lowercased()
    let named =
      course.lessons.filter { $0.id == name || $0.title.lowercased() == name }
      .map(Course.Row.lesson) + namedFigures
    let isTerm = results.isName && !results.definitions.isEmpty
    let titled = search.best(index) { $0.titles }.map(\.row)
    let leading = results.groups.filter { ["Cheat sheets", "Definition"].contains($0.title) }
    let mentioned = index.filter { search.hasWords(in: $0.all) }.map(\.row)
    var groups: [Group] = [("By name", isTerm ? [] : named)]
    groups += leading
    groups.append(("By title", titled))
    groups += results.groups
    groups += [("Textbook figures", figures), ("Also mentioned in", mentioned)]
    if results.isPartial || results.isEmpty, (named + titled + figures + mentioned).isEmpty {
      groups.insert(("", [.noEntry(query)]), at: 0)
    }
    var listed: Set<String> = []
    self.groups = groups.map { ($0, $1.filter { listed.insert($0.identity).inserted }) }
      .filter { !$1.isEmpty }
  }

  /// The figures that mention the query, and those of them whose ID or whose number in any edition it is.
  private static func figures(for query: String) -> (all: [Course.Row], named: [Course.Row]) {
    let name = query.trimmed.lowercased()
    let words = name.split(separator: " ")
    var (all, named): ([Course.Row], [Course.Row]) = ([], [])
    for id in Catalog.figureNames where name.count > 2 {
      let figure = Scenario.figure(id)
      let sources = [figure?.source?.text, figure?.story?.alias].compactMap(\.self)
      let text = (["figures", id] + sources).joined(separator: " ").lowercased()
      guard words.allSatisfy({ text.hasPrefix($0) || text.contains(" " + $0) }) else { continue }
      all.append(.figure(id))
      let isNumber = name.first?.isNumber == true && sources.contains { $0.hasSuffix(" " + name) }
      if id == name || isNumber { named.append(.figure(id)) }
    }
    return (all, named)
  }
}

extension Course.Row {
  /// Tells rows apart without comparing all that they hold.
  fileprivate var identity: String {
    switch self {
    case .lesson(let entry): "lesson " + entry.id
    case .results(let path): "results " + path.name
    case .topic: "topic " + title
    case .figure(let name): "figure " + name
    default: title
    }
  }
}

extension Scenario {
  static func figure(_ name: String) -> Scenario? { staged.first { $0.name == name } }

  /// The built-in figure that names this lesson as its own.
  public static func figure(ofLesson id: String) -> Scenario? {
    staged.first { $0.story?.lesson == id }
  }
}
