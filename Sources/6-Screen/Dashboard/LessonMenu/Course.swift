import Formatting
import ScenarioFiles

/// The whole course: all lessons, interview questions and statements. A statement is a claim about
/// system design that an experiment can demonstrate. The learning paths are listed first, followed
/// by the topics.
public struct Course: Sendable {
  /// A section of the course, which is a learning path or a topic. `first` is the index of its
  /// first row in the whole course.
  struct Section: Sendable {
    let topic: ReviewTopic
    let lessons: [LessonEntry]
    let rows: [Row]
    let first: Int

    var end: Int { first + rows.count }

    /// The row in the whole course of the first lesson that is wanted.
    func row(ofLesson isWanted: (LessonEntry) -> Bool) -> Int? {
      rows.firstIndex { if case .lesson(let entry) = $0 { isWanted(entry) } else { false } }
        .map { first + $0 }
    }
  }

  indirect enum Row: Equatable, Sendable {
    case lesson(LessonEntry)
    /// A row that starts a lesson at a step that the learner got wrong or skipped.
    case miss(LessonEntry, LessonEntry.Miss)
    /// A row that opens a learning path's cheat sheet.
    case results(ReviewTopic)
    case statement(Statement)
    case question(InterviewQuestion)
    case term(Term)
    /// A row that opens the form in which users describe their own cluster.
    case userCluster
    /// A row that opens the textbook figure with this scenario name.
    case figure(String)
    /// A row that leads to the section of this topic.
    case topic(ReviewTopic)
    /// Says that nothing matches the whole query. It comes first, so that Enter starts none of the rows
    /// below it, which match only a part.
    case noEntry(String)
  }

  private(set) var sections: [Section] = []
  /// The number of sections on which the menu opens: the main learning paths, the user's own, the
  /// learner's misses, and "More", whose rows lead to the sections that follow it.
  private(set) var frontCount = 0
  let lessons: [LessonEntry]
  /// All topics, including those that have only glossary terms and therefore no section in the
  /// menu.
  let topics: [ReviewTopic]

  public init(_ lessons: [LessonEntry], userTopics: [ReviewTopic] = []) {
    self.lessons = lessons
    topics = Catalog.review + userTopics
    let unlisted = lessons.map(\.topic).uniqued.filter { [topics] name in
      !topics.contains { $0.name == name }
    }
    let subjects =
      topics.filter { $0.path == nil } + unlisted.map { ReviewTopic(name: $0, about: "") }
    let paths = topics.filter { $0.path != nil }
    let side = Catalog.review.filter { $0.path.map(Self.mainPaths.contains) == false }
    func filled(_ topics: [ReviewTopic]) -> [Contents] {
      topics.map(contents(of:)).filter { !$0.rows.isEmpty }
    }
    let front = filled(paths.filter { !side.contains($0) })
    let others = filled(side) + [(Self.figuresTopic, [], Catalog.figureNames.map(Row.figure))]
    let byTopic = filled(subjects)
    for path in front { add(path) }
    add(
      (Self.missesTopic, [], lessons.flatMap { lesson in lesson.retries.map { .miss(lesson, $0) } })
    )
    let links = others.map { Row.topic($0.topic) } + [.userCluster]
    add((Self.moreTopic, [], links + byTopic.map { .topic($0.topic) }))
    frontCount = sections.count
    for section in others + byTopic { add(section) }
  }

  private typealias Contents = (topic: ReviewTopic, lessons: [LessonEntry], rows: [Row])

  private func contents(of topic: ReviewTopic) -> Contents {
    let listed = Self.lessons(of: topic, among: lessons)
    var rows = listed.map(Row.lesson)
    if topic.path == Self.ddiaPath {
      rows = (rows + Catalog.figureNames.map(Row.figure)).filter { $0.ddiaChapter != nil }
      rows = rows.compactMap(\.ddiaChapter).uniqued.sorted().flatMap { [rows] chapter in
        rows.filter { $0.ddiaChapter == chapter }
      }
    }
    if topic.path != nil, !listed.isEmpty { rows.append(.results(topic)) }
    rows += topic.statements.map(Row.statement) + topic.questions.map(Row.question)
    return (topic, listed, rows)
  }

  private mutating func add(_ new: Contents) {
    guard !new.rows.isEmpty else { return }
    sections.append(Section(topic: new.topic, lessons: new.lessons, rows: new.rows, first: count))
  }

  static func lessons(of topic: ReviewTopic, among lessons: [LessonEntry]) -> [LessonEntry] {
    topic.tour.isEmpty
      ? lessons.filter { $0.topic == topic.name }
      : topic.tour.compactMap { stop in
        var entry =
          lessons.first { $0.isNamed(stop.lesson) }
          ?? lessons.first { $0.id == Migration.lesson(stop.lesson) }
        entry?.isAddition = topic.additions.contains(stop.lesson)
        return entry
      }.uniqued(by: \.id)
  }

  func section(ofPath id: String) -> Section? { sections.first { $0.topic.path == id } }

  /// The heading above a lesson in a list of a path's lessons, or of all.
  public static func heading(of lesson: LessonEntry, onPath path: String?) -> String {
    path == ddiaPath ? Row.lesson(lesson).chapterHeading : lesson.topic
  }

  /// The learning paths, each with its ID and its lessons.
  public var paths: [(id: String, name: String, lessons: [LessonEntry])] {
    sections.compactMap { section in
      section.topic.path.map { ($0, section.topic.name, section.lessons) }
    }
  }

  /// The built-in paths on which the menu opens.
  private static let mainPaths: Set = ["cap", "instruments", "interview"]

  private static let moreTopic = ReviewTopic(
    name: "More", about: "Other paths, and all lessons by topic.")

  static let missesTopic = ReviewTopic(
    name: "Your misses", about: "Get a step right, and it leaves this list.")

  /// The path that also has figures, and a heading for each chapter.
  static let ddiaPath = "ddia"

  static let figuresTopic = ReviewTopic(
    name: "Textbook figures", about: "Each one runs, and you can break it.")

  /// The first row of the sections to which "More" leads.
  var firstTopicRow: Int { frontCount > 0 ? sections[frontCount - 1].end : 0 }

  var count: Int { sections.last?.end ?? 0 }

  func sectionIndex(of row: Int) -> Int { sections.firstIndex { row < $0.end } ?? 0 }

  func row(_ index: Int) -> Row? {
    sections.first { ($0.first..<$0.end).contains(index) }.map { $0.rows[index - $0.first] }
  }

  func lesson(_ id: String?) -> LessonEntry? { lessons.first { $0.id == id } }

  /// Returns the menu index of the lesson to play next. It prefers the first unfinished lesson on
  /// the given learning path, then a lesson in progress, and then the first unfinished lesson in
  /// the menu. The lesson `id` comes before all of these.
  func nextRow(on path: String? = nil, resuming id: String? = nil) -> Int {
    func first(in sections: [Section], where isWanted: (LessonEntry) -> Bool) -> Int? {
      sections.compactMap { $0.row { !$0.isDone && isWanted($0) } }.first
    }
    let current = sections.filter { path != nil && $0.topic.path == path }
    if let row = (current + sections).compactMap({ $0.row { $0.id == id } }).first { return row }
    return first(in: current) { _ in true } ?? first(in: sections) { $0.stepsDone > 0 }
      ?? first(in: sections) { _ in true } ?? 0
  }

  /// The lesson that starts or continues a learning path: its first unfinished lesson, or else its
  /// first lesson. Nil if there is no such path.
  public func lesson(onPath path: String) -> LessonEntry? {
    let lessons = section(ofPath: path)?.lessons
    return lessons?.first { !$0.isDone } ?? lessons?.first
  }

  /// The first path after this one that isn't finished, beginning again with the first.
  func path(after id: String?) -> ReviewTopic? {
    let paths = sections.filter { $0.topic.path != nil }
    let index = paths.firstIndex { $0.topic.path == id } ?? 0
    return (paths.dropFirst(index + 1) + paths.prefix(index)).first { !$0.lessons.areDone }?.topic
  }

  /// What to show the learner after a lesson is finished.
  public enum Next: Equatable {
    case lesson(LessonEntry, why: String)
    /// The finished lesson was the last one on this learning path, so the path's results come next.
    case results(ReviewTopic)
  }

  /// Finds lesson `id` on the learning path `path`, or else in the lesson's own topic.
  func place(of id: String, on path: String?) -> (section: Section, index: Int)? {
    let listing = sections.filter { $0.lessons.contains { $0.id == id } }
    guard
      let section = listing.first(where: { path != nil && $0.topic.path == path })
        ?? listing.first(where: { $0.topic.tour.isEmpty }) ?? listing.first,
      let index = section.lessons.firstIndex(where: { $0.id == id })
    else { return nil }
    return (section, index)
  }

  /// The place that an open lesson names. An incident's topic would give away its cause.
  private func shownPlace(of id: String, on path: String?) -> (section: Section, index: Int)? {
    place(of: id, on: path ?? lesson(id).flatMap { $0.isDrill ? $0.paths.first : nil })
  }

  /// The lessons that are listed with lesson `id`.
  public func stops(around id: String, on path: String?) -> [PathStop] {
    shownPlace(of: id, on: path)?.section.lessons.filter { !$0.isOnCallShift }.map {
      PathStop(title: $0.title, isDone: $0.isDone, isOpen: $0.id == id)
    } ?? []
  }

  /// What the top row calls lesson `id`: its learning path or its topic, and its place there.
  public func title(of id: String, on path: String?) -> (heading: String, name: String) {
    guard let place = shownPlace(of: id, on: path) else { return ("Your own", "Lesson") }
    // A game counts its own stages, and is no numbered lesson outside a path.
    if place.section.topic.path == nil, lesson(id)?.isGrowth == true {
      return (place.section.topic.name, id)
    }
    let lessons = place.section.lessons.filter { !$0.isOnCallShift }
    let name = lessons.firstIndex { $0.id == id }.map { "Lesson \($0 + 1) of \(lessons.count)" }
    return (place.section.topic.name, name ?? "Random incident")
  }

  /// Returns what comes after lesson `id` in its `place`: the next lesson, or the results page.
  public func next(after id: String, on path: String? = nil) -> Next? {
    guard let (section, index) = place(of: id, on: path) else { return nil }
    var following = section.lessons.dropFirst(index + 1).first
    if following == nil {
      if section.topic.path != nil { return .results(section.topic) }
      following = sections.first { $0.first > section.first && !$0.lessons.isEmpty }?.lessons.first
    }
    let why =
      section.topic.tour.isEmpty
      ? section.lessons[index].card?.next
      : section.topic.tour.first { section.lessons[index].isNamed($0.lesson) }?.next
    return following.map { .lesson($0, why: why ?? $0.about) }
  }
}
