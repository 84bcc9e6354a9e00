import CellUI
import Lessons
import ScenarioFiles

extension Overlay {
  static func answer(_ question: InterviewQuestion) -> Overlay {
    Overlay(
      Kind("model answer: \(question.text)") { overlay, _, lessons in
        ReadingPage(question, lessons().first { $0.id == question.lesson }, first: overlay.row)
      })
  }

  /// The page that shows a learning path's takeaways and the predictions that the learner made in its
  /// lessons.
  public static func results(_ path: ReviewTopic) -> Overlay {
    Overlay(
      Kind("cheat sheet: \(path.name)") { overlay, _, lessons in
        ReadingPage(path, Course.lessons(of: path, among: lessons()), first: overlay.row)
      })
  }
}

/// A full-screen page of scrolling text. It may have a related lesson.
struct ReadingPage: PageDialog {
  private(set) var subtitle = ""
  private(set) var note: Phrase = ""
  private var paragraphs: [(text: String, style: Style, mark: Phrase)] = []
  private let lesson: LessonEntry?
  /// The index of the first visible line.
  private let first: Int

  init(_ question: InterviewQuestion, _ lesson: LessonEntry?, first: Int) {
    (self.lesson, self.first) = (lesson, first)
    add("\n" + question.text, .strong)
    add("\n" + (question.answer ?? "This question has no model answer."))
    if let lesson { add("\nRelated lesson: \(lesson.title)", .soft) }
  }

  init(_ path: ReviewTopic, _ lessons: [LessonEntry], first: Int) {
    subtitle = path.name
    lesson = lessons.first { !$0.isDone }
    self.first = first
    let all = lessons.flatMap(\.predictions)
    if !all.isEmpty { note = .soft("predictions: ") + .strong(all.map(\.grade).summary + " ") }
    add("")
    for entry in lessons where !entry.isOnCallShift {
      add("\(entry.title) (\(entry.progressText ?? "not played"))", entry.isDone ? .strong : .soft)
      for record in entry.predictions {
        add(record.question, .soft)
        let grade = Phrase(String(record.grade.mark), Style(record.grade.role))
        add("you: \(record.predicted)  ·  measured: \(record.measured)", mark: grade)
      }
      if let takeaway = entry.shownTakeaway { add(takeaway, mark: .soft("→")) }
      add("")
    }
    if !path.summary.isEmpty, lessons.areDone {
      add("What to remember", .strong)
      for text in path.summary { add("\n" + text) }
    }
    if let id = path.path { add("\nAs Markdown: clustertop lessons --notes \(id)", .soft) }
  }

  /// Adds a paragraph, with a symbol in the margin of its first line.
  private mutating func add(_ text: String, _ style: Style = .text, mark: Phrase = " ") {
    paragraphs.append((text, style, mark + " "))
  }

  var keys: [ScreenKey] {
    [
      .lesson(lesson?.id, "play the lesson", .high),
      .enter(lesson == nil ? "back" : "play the lesson", .helpOnly) { reducer in
        if let lesson { reducer.startLesson(lesson.id) }
      },
      .rows("scroll"), ScreenKey(.copyScreen, "screenshot"), .close("back"),
    ]
  }

  private func lines(width: Int) -> [Phrase] {
    paragraphs.flatMap { Phrase.wrapped($0, $1, width: max(8, min(100, width - 6)), after: $2) }
  }

  func count(_ size: Size) -> Int { max(1, lines(width: size.width).count - size.height + 1) }

  func draw(_ page: inout Canvas) {
    let lines = lines(width: page.width)
    let first = Scroll.offset(first, selected: nil, rows: page.height, count: lines.count)
    page.scrolling(lines, from: first) { $2.phrase(2, $1, $0) }
    page.placeCursor(0, 0)
  }
}
