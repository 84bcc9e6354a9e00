import CellUI
import Formatting
import Lessons
import ScenarioFiles

extension Overlay {
  static func answer(_ question: InterviewQuestion) -> Overlay {
    Overlay(
      Kind("model answer: \(question.text)") { overlay, _, lessons in
        ReadingPage(question, lessons().first { $0.id == question.lesson }, first: overlay.row)
      })
  }

  /// The last page of a learning path: the learner's score, the takeaways and the predictions.
  public static func results(_ path: ReviewTopic) -> Overlay {
    Overlay(
      Kind("cheat sheet: \(path.name)") { overlay, scene, lessons in
        let course = overlay.contents(lessons(), scene.state.learn.userTopics).course
        return ReadingPage(path, in: course, first: overlay.row)
      })
  }
}

/// A full-screen page of scrolling text. It may have a related lesson.
struct ReadingPage: PageDialog {
  private(set) var subtitle = ""
  private(set) var note: Phrase = ""
  private var paragraphs: [(text: String, style: Style, mark: Phrase)] = []
  private let lesson: LessonEntry?
  /// The path to take after this one, once it has no lesson left to play.
  private var nextPath: ReviewTopic?
  /// The menu's row of the first step of the path that is worth another try.
  private var missRow: Int?
  /// The index of the first visible line.
  private let first: Int

  init(_ question: InterviewQuestion, _ lesson: LessonEntry?, first: Int) {
    (self.lesson, self.first) = (lesson, first)
    add("\n" + question.text, .strong)
    add("\n" + (question.answer ?? "This question has no model answer."))
    if let lesson { add("\nRelated lesson: \(lesson.title)", .soft) }
  }

  init(_ path: ReviewTopic, in course: Course, first: Int) {
    let lessons = Course.lessons(of: path, among: course.lessons).filter { !$0.isOnCallShift }
    (subtitle, note) = (path.name, .soft(lessons.progressText + " "))
    lesson = lessons.first { !$0.isDone }
    nextPath = lesson == nil ? course.path(after: path.path) : nil
    self.first = first
    missRow = (0..<course.firstTopicRow).first { row in
      guard case .miss(let entry, _)? = course.row(row) else { return false }
      return lessons.contains { $0.id == entry.id }
    }
    add("")
    if let score = lessons.score { add("Your score: \(score).\n", .strong) }
    if missRow != nil {
      let count = lessons.flatMap(\.retries).count
      add("retry your \(counted(count, "miss", "misses"))", mark: .key("r") + "    ")
    }
    if let next = lesson.map({ "lesson: " + $0.title }) ?? nextPath.map({ "path: " + $0.name }) {
      add("next \(next)", mark: .key("Enter"))
    }
    add("")
    for entry in lessons {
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
      .enter(lesson != nil ? "play the lesson" : nextPath != nil ? "next path" : "back", .helpOnly)
      {
        reducer in
        if let id = lesson?.id ?? nextPath?.path { reducer.startLesson(id) }
      },
      ScreenKey("r", "retry the misses", refusal: missRow == nil ? "" : nil) { _, reducer in
        reducer.state.overlays = [Overlay(.lessons, row: missRow)]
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
