import FileFormats
import Formatting
import Lessons
import ScenarioFiles

/// A learning path on one page to pass on: what to remember, its tables, and then the score and the misses.
/// It gives nothing away of a lesson that isn't finished.
public struct PathNotes {
  let path: ReviewTopic
  let lessons: [LessonEntry]

  /// Returns nil if the course has no path with this ID.
  public init?(path id: String, in course: Course) {
    guard let section = course.section(ofPath: id) else { return nil }
    self.init(section.topic, in: course)
  }

  init(_ path: ReviewTopic, in course: Course) {
    self.path = path
    lessons = Course.lessons(of: path, among: course.lessons).filter { !$0.isOnCallShift }
  }

  /// The path's summary once it is finished, and until then the point of each finished lesson.
  var points: [String] {
    lessons.areDone && !path.summary.isEmpty ? path.summary : lessons.compactMap(\.shownTakeaway)
  }

  /// The tables of the finished lessons.
  public var plans: [Lesson.Table] { lessons.filter(\.isDone).compactMap(\.table) }
  /// The rows of each of them that has been measured.
  public var rows: [[MeasuredRow]] = []
  var tables: [DesignTable] { zip(plans, rows).map { DesignTable($0, $1) } }

  /// The wrong predictions that the learner hasn't got right since.
  var misses: [PredictionRecord] {
    lessons.flatMap { lesson in
      lesson.predictions.filter { record in
        record.grade == .wrong && lesson.misses.contains { $0.question == record.question }
      }
    }
  }

  public var markdown: String {
    var blocks = ["# \(Markdown.inline(path.name)): cheat sheet"]
    if !points.isEmpty {
      blocks += [
        "## What to remember", points.map { "- " + Markdown.paragraph($0) }.joined(separator: "\n"),
      ]
    }
    for table in tables {
      blocks += ["## " + Markdown.inline(table.title), Self.grid(table.cells)]
    }
    let grades = lessons.flatMap(\.predictions).map(\.grade)
    let score =
      (grades.isEmpty ? "" : " Predictions: \(grades.summary).")
      + (lessons.score.map { " In all, \($0)." } ?? "")
    blocks += ["## Your score", "Finished: \(lessons.progressText).\(score)"]
    let missed = misses.map {
      "- " + Markdown.paragraph("\($0.question) \($0.measured) (you: \($0.predicted))")
    }
    if !missed.isEmpty { blocks += ["## Your misses", missed.joined(separator: "\n")] }
    // The page ends here. What follows is the record that a student hands in.
    blocks += ["---"] + lessons.enumerated().flatMap(record)
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private func record(_ index: Int, _ lesson: LessonEntry) -> [String] {
    var blocks = ["## \(index + 1). \(Markdown.inline(lesson.title))"]
    if let takeaway = lesson.shownTakeaway {
      let term = lesson.card.map { "**\(Markdown.inline($0.term)).** " } ?? ""
      let advice = lesson.card?.advice.map { " " + Markdown.inline($0) } ?? ""
      blocks.append(term + Markdown.paragraph(takeaway) + advice)
    }
    if !lesson.predictions.isEmpty { blocks.append(Self.grid(of: lesson.predictions)) }
    let state = lesson.progressText?.capitalizedFirst ?? "Not played yet"
    guard lesson.isDone else { return blocks + ["\(state): \(command(lesson))"] }
    return blocks + (lesson.stepsSkipped ?? 0 > 0 ? [state + "."] : [])
  }

  private func command(_ lesson: LessonEntry) -> String {
    Markdown.code("clustertop lesson \(Self.shellWord(lesson.coursePath ?? lesson.id))")
  }

  private static func grid(of predictions: [PredictionRecord]) -> String {
    grid(
      [["question", "predicted", "measured", "grade"]]
        + predictions.map { [$0.question, $0.predicted, $0.measured, $0.grade.word] })
  }

  /// - Parameter rows: The heading comes first.
  private static func grid(_ rows: [[String]]) -> String {
    var lines = rows.map { "| \($0.map(Markdown.inline).joined(separator: " | ")) |" }
    lines.insert("|" + String(repeating: "---|", count: rows[0].count), at: 1)
    return lines.joined(separator: "\n")
  }

  private static func shellWord(_ text: String) -> String {
    let isPlain = text.allSatisfy { $0.isLetter || $0.isNumber || "-_./".contains($0) }
    return isPlain ? text : "'\(Sanitized.line(text).replacing("'", with: #"'\''"#))'"
  }
}
