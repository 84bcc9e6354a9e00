import ClusterSim
import CommandSupport
import Dashboard
import Formatting
import Platform
import ScenarioFiles
import Synchronization

/// Finds lessons by ID, first among the built-in lessons and then in the configuration folder.
package enum LessonStore {
  package struct Entry: Sendable {
    package let id: String
    package let scenario: Scenario
    package let lesson: Lesson
    /// The file of a user's lesson.
    var path: String?

    var identity: LessonIdentity {
      path.map { .file(LessonFile(lesson, at: $0)) } ?? .builtIn(id: id)
    }
  }

  /// The built-in lessons, in catalog order.
  static let builtIn: Result<[Entry], ScenarioError> = Result { () throws(ScenarioError) in
    try Catalog.lessons().compactMap { id, scenario in
      scenario.lesson.map { Entry(id: id, scenario: scenario, lesson: $0) }
    }
  }

  package static func all() throws(Failure) -> [Entry] {
    do { return try builtIn.get() } catch { throw Failure(error.description) }
  }

  /// Returns the user's own lessons from the configuration folder. Each lesson's ID is its file
  /// name. If a file can't be read, its result holds the error.
  package static func userLessons() -> [(id: String, lesson: Result<Entry, Failure>)] {
    userFiles().compactMap { name, path in
      do throws(Failure) {
        return try entry(in: path, as: name).map { (name, .success($0)) }
      } catch { return (name, .failure(error)) }
    }
  }

  private static func userFiles() -> [(name: String, path: String)] {
    let folders = [courseFolder.withLock { $0 }, Catalog.configurationFolder()]
    return folders.compactMap { $0 }.flatMap(files(in:)).uniqued(by: \.name)
  }

  package static func files(in folder: String) -> [(name: String, path: String)] {
    FileSystem.names(in: folder).filter { $0.hasSuffix(".yaml") && $0 != "config.yaml" }.sorted()
      .map { ($0, folder.hasSuffix("/") ? folder + $0 : "\(folder)/\($0)") }
  }

  /// A folder from the command line, whose files count like those of the configuration folder.
  private static let courseFolder = Mutex<String?>(nil)

  /// Whether an operand means a folder. A built-in lesson or path of that name comes first.
  package static func isFolder(_ operand: String) -> Bool {
    FileSystem.status(operand)?.kind == .folder
      && !Catalog.lessonNames.contains(operand)
      && !Catalog.review.contains { $0.path == operand }
  }

  /// Adds a folder's lessons and paths to the course. Returns the ID of its first path, or else of
  /// its first unfinished lesson.
  package static func add(folder: String) throws(Failure) -> String {
    courseFolder.withLock { $0 = folder }
    let files = files(in: folder)
    if let path = files.lazy.compactMap({ (try? Scenario.load(path: $0.path))?.review?.path }).first
    {
      return path
    }
    let own = entries(LessonProgress.load()).filter { entry in
      files.contains { $0.name == entry.id }
    }
    guard let lesson = own.first(where: { !$0.isDone }) ?? own.first else {
      throw Failure("\(folder): no file in this folder has a `lesson` section")
    }
    return lesson.id
  }

  package static func course() -> Course {
    Course(entries(LessonProgress.load()), userTopics: userReviewTopics())
  }

  /// Finds a built-in lesson, a lesson in the configuration folder, or a lesson file. If `id` names
  /// a learning path, returns the next lesson on that path.
  ///
  /// - Parameter night: The number of an on-call exercise, if it is not to be drawn at random.
  package static func find(_ id: String, night: UInt64? = nil) throws(Failure) -> Entry {
    if let shift = try onCallShift(id, night: night) { return shift }
    let all = try all()
    if let entry = all.first(where: { $0.id == id }) { return entry }
    if !id.contains("/"),
      let own = userLessons().first(where: { $0.id == id || $0.id == id + ".yaml" })
    {
      return try own.lesson.get()
    }
    guard id.contains("/") || id.contains(".") else {
      if let next = lesson(onPath: id, LessonProgress.load()) { return try find(next) }
      if let successor = all.first(where: { $0.id == Migration.lesson(id) }) { return successor }
      throw Failure(
        Nearest.message("lesson", id, among: Catalog.review.compactMap(\.path) + all.map(\.id)))
    }
    let listed = userFiles().first { FileSystem.resolved($0.path) == FileSystem.resolved(id) }
    return try load(id, as: listed?.name ?? id)
  }

  /// Whether opening the scenario that `operand` names starts a lesson. An on-call scenario describes
  /// only the healthy system, and its exercise adds an incident.
  static func isLesson(_ scenario: Scenario, operand: String) -> Bool {
    // Standard input can't be read a second time.
    Catalog.onCallShifts.contains(operand) || scenario.lesson != nil && (try? find(operand)) != nil
  }

  /// Finds an on-call exercise by its ID. The ID `night` picks a random exercise,
  /// and `night-4711` picks exercise number 4711. The name of an on-call scenario, such as
  /// `night-shop`, picks a random exercise in that scenario.
  private static func onCallShift(_ id: String, night: UInt64?) throws(Failure) -> Entry? {
    let random = night ?? UInt64(Clock.wall / 1000 % 9000) + 1000
    let named = id.hasPrefix("night-") ? UInt64(id.dropFirst("night-".count)) : nil
    do throws(ScenarioError) {
      let shift: Scenario?
      if Catalog.onCallShifts.contains(id) {
        shift = try Catalog.builtIn(id)?.onCallShift(random)
      } else {
        let number = id == LessonEntry.onCallShift.id ? random : named
        shift = try number.flatMap(Catalog.onCallShift)
      }
      guard let shift, let lesson = shift.lesson else { return nil }
      return Entry(id: LessonEntry.onCallShift.id, scenario: shift, lesson: lesson)
    } catch { throw Failure(error.description) }
  }

  private static func load(_ path: String, as id: String) throws(Failure) -> Entry {
    guard let entry = try entry(in: path, as: id) else {
      throw Failure("\(path): has no `lesson` section; `clustertop \(path)` opens it")
    }
    return entry
  }

  /// Returns nil if the file is a scenario without a lesson.
  private static func entry(in path: String, as id: String) throws(Failure) -> Entry? {
    let scenario: Scenario
    do { scenario = try Scenario.load(path: path) } catch { throw Failure(error) }
    return scenario.lesson.map { Entry(id: id, scenario: scenario, lesson: $0, path: path) }
  }

  /// Returns the review topics in the configuration folder. Unreadable files are skipped silently,
  /// because the list of lessons already shows their errors.
  package static func userReviewTopics() -> [ReviewTopic] {
    userFiles().compactMap { (try? Scenario.load(path: $0.path))?.review }
  }

  private static let builtInEntries = {
    defer { isLoaded.store(true, ordering: .relaxed) }
    return LessonEntry.all(((try? builtIn.get()) ?? []).map { ($0.id, $0.scenario) })
  }()
  private static let isLoaded = Atomic(false)
  /// Whether `entries` no longer has to parse the built-in lessons.
  static var hasBuiltInEntries: Bool { isLoaded.load(ordering: .relaxed) }

  /// Returns the rows of the lesson menu, ordered by topic.
  package static func entries(_ progress: LessonProgress) -> [LessonEntry] {
    let cards = userReviewTopics().flatMap(\.lessons)
    func card(_ id: String) -> LessonCard? {
      cards.first { [$0.id, $0.id + ".yaml"].contains(id) }
    }
    let coursePaths = courseFolder.withLock { $0 }.map(files(in:))?.map(\.path) ?? []
    let own = userLessons().compactMap { id, lesson -> LessonEntry? in
      switch lesson {
      case .success(let entry):
        var row = LessonEntry(id, entry.scenario, topic: entry.lesson.topic, card: card(id))
        row?.coursePath = coursePaths.first { $0 == entry.path }
        return row.map { progress.applied(to: $0, entry.identity) }
      case .failure(let problem):
        return LessonEntry(unreadable: id, problem: problem.message)
      }
    }
    return (builtInEntries + [.onCallShift]).map { progress.applied(to: $0, .builtIn(id: $0.id)) }
      + own
  }

  /// Returns the ID of the next lesson to play on the learning path `name`. Returns nil if there is
  /// no such path, or if `name` is also the name of a lesson, which takes precedence.
  static func lesson(onPath name: String, _ progress: LessonProgress) -> String? {
    guard !Catalog.lessonNames.contains(name) else { return nil }
    let entries = entries(progress)
    guard !entries.contains(where: { $0.id == name + ".yaml" }) else { return nil }
    return Course(entries, userTopics: userReviewTopics()).lesson(onPath: name)?.id
  }
}

/// Caches the rows of the lesson menu. They are built on first use, because reading all lessons
/// would delay the first frame.
final class LessonMenu {
  private var cached: [LessonEntry]?

  func entries(_ progress: LessonProgress) -> [LessonEntry] {
    if let cached { return cached }
    let entries = LessonStore.entries(progress)
    cached = entries
    return entries
  }

  /// Clears the cached menu rows. Call this when the learner's progress has changed.
  func invalidate() { cached = nil }
}
