import ClusterSim
import CommandSupport
import Dashboard
import FileFormats
import Formatting
import Lessons
import Platform
import ScenarioFiles
import Sessions
import Studies

extension Option {
  static let notes = Option(
    "notes", "print a path's finished lessons as Markdown: takeaways, predictions and results")
}

extension Command {
  static let lessons = Command(
    "lessons", operands: "[PATH|FOLDER]", count: 0...1,
    "Lists the lessons and your progress; --notes prints a cheat sheet",
    options: [.textOrJSON, .notes, .newLesson],
    notes: """
      PATH is a learning path, such as cap or interview. Without it, --notes takes the path on which \
      you have finished the most lessons.
      Your own lessons are the files with a `lesson` section in ~/.config/clustertop, or in FOLDER.
      """,
    run: { arguments throws(Failure) in
      if let name = arguments.text(.newLesson) { return try createLesson(name) }
      _ = try LessonStore.all()
      var path = arguments.operands.first
      if let folder = path, LessonStore.isFolder(folder) {
        let first = try LessonStore.add(folder: folder)
        path = LessonStore.userReviewTopics().contains { $0.path == first } ? first : nil
        if path == nil, arguments.has(.notes) {
          throw Failure(
            "\(folder): --notes needs a learning path; add a file with `review: {path: …}`")
        }
      }
      let course = LessonStore.course()
      if let path, !course.paths.contains(where: { $0.id == path }) {
        throw Failure(
          Nearest.message("learning path", Sanitized.line(path), among: course.paths.map(\.id)))
      }
      let isJSON = arguments.wantsJSON
      if arguments.has(.notes) {
        guard !isJSON else { throw Failure("--notes prints Markdown; leave out --format json") }
        var notes = PathNotes(path: path ?? furthestPath(course), in: course)
        let plans = notes?.plans ?? []
        notes?.rows = try Work.run("tables") { work in try plans.map { try $0.measured(work) } }
        try Descriptor.print(notes?.markdown ?? "")
        return ExitCode.success
      }
      for (_, lesson) in LessonStore.userLessons() {
        // Report a broken lesson file and continue, so that the other lessons are still listed.
        do throws(Failure) { _ = try lesson.get() } catch {
          Descriptor.printError("clustertop: \(error.message)\n")
        }
      }
      let progress = LessonProgress.load()
      if let failure = progress.failure { Descriptor.note("progress not read: \(failure.message)") }
      let listed = course.paths.first { $0.id == path }?.lessons ?? LessonStore.entries(progress)
      let lessons = listed.filter { $0.steps > 0 && !$0.isOnCallShift }
      try Descriptor.print(isJSON ? json(lessons) : text(lessons, onPath: path) + paths(course))
      return ExitCode.success
    })

  /// The path with the most finished lessons, or the interview path if there are none.
  private static func furthestPath(_ course: Course) -> String {
    let done = course.paths.map { (id: $0.id, count: $0.lessons.count(where: \.isDone)) }
    return done.filter { $0.count > 0 }.max { $0.count < $1.count }?.id ?? "interview"
  }

  /// Writes a small, commented example lesson and prints its path.
  private static func createLesson(_ name: String) throws(Failure) -> Int32 {
    do throws(ScenarioError) { try LessonDraft.check(name) } catch {
      throw Failure(error.description)
    }
    let path = name + ".yaml"
    guard !FileSystem.exists(path) else { throw Failure("\(path) already exists") }
    try OutputFile.replace(path, with: LessonDraft.text(name: name))
    try Descriptor.print(
      """
      \(path) is ready to run.
        clustertop lesson ./\(path)          plays it
        clustertop verify-lessons ./\(path)  tests it and prints what it measured

      """)
    return ExitCode.success
  }

  private static func text(_ lessons: [LessonEntry], onPath path: String?) -> String {
    let width = lessons.map(\.id.count).max() ?? 0
    var topic = ""
    return lessons.map { entry in
      let state = entry.progressText.map { ", " + $0 } ?? ""
      let id = entry.id.leftAligned(width)
      let own = Course.heading(of: entry, onPath: path)
      let heading = own == topic ? "" : "\(own)\n"
      topic = own
      return heading
        + "  \(id)  \(entry.title), \(entry.minutes) min\(state)\n"
    }.joined()
  }

  private static func paths(_ course: Course) -> String {
    let rows = course.paths.map { id, name, lessons in
      let listed = lessons.filter { !$0.isOnCallShift }
      let minutes = listed.reduce(0) { $0 + $1.minutes }
      return (
        ["clustertop lesson \(id)"], "\(name): \(counted(listed.count, "lesson")), \(minutes) min"
      )
    }
    return "\nStart or continue a learning path:\n" + HelpText.table(rows)
  }

  private static func json(_ record: PredictionRecord) -> JSONValue {
    .object([
      ("question", .string(record.question)), ("predicted", .string(record.predicted)),
      ("measured", .string(record.measured)), ("grade", .string(record.grade.word)),
    ])
  }

  private static func json(_ lessons: [LessonEntry]) -> String {
    let items = lessons.map { entry -> JSONValue in
      .object([
        ("id", .string(entry.id)),
        ("title", .string(entry.title)),
        ("topic", .string(entry.topic)),
        ("minutes", .integer(entry.minutes)),
        ("done", .bool(entry.isDone)),
        ("review", .array(entry.review.map { .string($0) })),
        ("steps", .integer(entry.steps)),
        ("steps_done", .integer(entry.stepsDone)),
        ("steps_skipped", entry.stepsSkipped.map(JSONValue.integer) ?? .null),
        ("missed_steps", .array(entry.misses.map { .integer($0.step + 1) })),
        ("term", .string(entry.shownTerm)),
        ("paths", .array(entry.paths.map { .string($0) })),
        ("source", .array(entry.sources.map { .string($0) })),
        ("predictions", .array(entry.predictions.map(json))),
      ])
    }
    return JSONValue.object([("lessons", .array(items))]).text + "\n"
  }
}
