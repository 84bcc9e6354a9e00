import FileFormats
import Formatting
import Lessons
import ScenarioFiles

/// A learning path on one page: each finished lesson's takeaway, and the learner's predictions with
/// what was measured.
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
      "# \(Markdown.inline(path.name)): cheat sheet",
      "Finished: \(lessons.progressText)."
        + (grades.isEmpty ? "" : " Predictions: \(grades.summary)."),
    ]
    if !path.summary.isEmpty, lessons.areDone {
      blocks += [
        "## What to remember",
        path.summary.map { "- " + Markdown.paragraph($0) }.joined(separator: "\n"),
      ]
    }
    for (index, lesson) in lessons.enumerated() {
      blocks.append("## \(index + 1). \(Markdown.inline(lesson.title))")
      blocks += self.blocks(about: lesson)
    }
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private func blocks(about lesson: LessonEntry) -> [String] {
    var blocks: [String] = []
    if let takeaway = lesson.shownTakeaway {
      let term = lesson.card.map { "**\(Markdown.inline($0.term)).** " } ?? ""
      let advice = lesson.card?.advice.map { " " + Markdown.inline($0) } ?? ""
      blocks.append(term + Markdown.paragraph(takeaway) + advice)
    }
    if !lesson.predictions.isEmpty {
      let rows = lesson.predictions.map { record in
        let cells = [record.question, record.predicted, record.measured].map(Markdown.inline)
        return "| \(cells.joined(separator: " | ")) | \(record.grade.word) |"
      }
      blocks.append(
        (["| question | predicted | measured | grade |", "|---|---|---|---|"] + rows)
          .joined(separator: "\n"))
    }
    let state = lesson.progressText?.capitalizedFirst ?? "Not played yet"
    if lesson.isDone {
      if lesson.stepsSkipped ?? 0 > 0 { blocks.append(state + ".") }
    } else {
      let operand = Self.shellWord(lesson.coursePath ?? lesson.id)
      blocks.append("\(state): " + Markdown.code("clustertop lesson \(operand)"))
    }
    return blocks
  }

  private static func shellWord(_ text: String) -> String {
    let isPlain = text.allSatisfy { $0.isLetter || $0.isNumber || "-_./".contains($0) }
    return isPlain ? text : "'\(Sanitized.line(text).replacing("'", with: #"'\''"#))'"
  }
}
