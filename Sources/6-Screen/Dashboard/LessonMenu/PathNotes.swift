import Formatting
import Lessons
import ScenarioFiles

/// A learning path on one page: each lesson's takeaway, and the learner's predictions with what was
/// measured.
public struct PathNotes {
  private let path: ReviewTopic
  private let lessons: [LessonEntry]

  /// Returns nil if the course has no path with this ID.
  public init?(path id: String, in course: Course) {
    guard let section = course.section(ofPath: id) else { return nil }
    (path, lessons) = (section.topic, section.lessons.filter { !$0.isOnCallShift })
  }

  public var markdown: String {
    let grades = lessons.flatMap(\.predictions).map(\.grade)
    var blocks = [
      "# \(Self.escaped(path.name)): cheat sheet",
      "Finished: \(lessons.progressText)."
        + (grades.isEmpty ? "" : " Predictions: \(grades.summary)."),
    ]
    if !path.summary.isEmpty {
      blocks += [
        "## What to remember", path.summary.map { "- " + Self.escaped($0) }.joined(separator: "\n"),
      ]
    }
    for (index, lesson) in lessons.enumerated() {
      blocks.append("## \(index + 1). \(Self.escaped(lesson.title))")
      blocks += self.blocks(about: lesson)
    }
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private func blocks(about lesson: LessonEntry) -> [String] {
    var blocks: [String] = []
    if let takeaway = lesson.shownTakeaway {
      let term = lesson.card.map { "**\(Self.escaped($0.term)).** " } ?? ""
      let advice = lesson.card?.advice.map { " " + Self.escaped($0) } ?? ""
      blocks.append(term + Self.escaped(takeaway) + advice)
    }
    if !lesson.predictions.isEmpty {
      let rows = lesson.predictions.map { record in
        let cells = [record.question, record.predicted, record.measured].map(Self.escaped)
        return "| \(cells.joined(separator: " | ")) | \(record.grade.word) |"
      }
      blocks.append(
        (["| question | predicted | measured | grade |", "|---|---|---|---|"] + rows)
          .joined(separator: "\n"))
    }
    if !lesson.isDone {
      let state =
        lesson.stepsDone == 0
        ? "Not played yet" : "\(lesson.stepsDone) of \(lesson.steps) steps done"
      blocks.append("\(state): `clustertop lesson \(lesson.id)`")
    }
    return blocks
  }

  private static func escaped(_ text: String) -> String {
    text.trimmed.map { "\\|*`<[".contains($0) ? "\\\($0)" : "\($0)" }.joined()
  }
}
