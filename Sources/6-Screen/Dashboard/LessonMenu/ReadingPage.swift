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

  /// The last page of a learning path: what to remember, the learner's score and the misses.
  public static func results(_ path: ReviewTopic) -> Overlay {
    let kind = Kind("cheat sheet: \(path.name)") { overlay, scene, lessons in
      let course = overlay.contents(lessons(), scene.state.learn.userTopics).course
      return ReadingPage(path, overlay[CheatSheet.self].rows ?? [], in: course, first: overlay.row)
    }
    var page = Overlay(kind)
    page[CheatSheet.self].path = path
    return page
  }
}

public struct CheatSheet: PageState {
  public var path: ReviewTopic?
  public var rows: [[MeasuredRow]]?

  public init() {}
}

/// A full-screen page of scrolling text. It may have a related lesson.
struct ReadingPage: PageDialog {
  private(set) var subtitle = ""
  private(set) var note: Phrase = ""
  /// Each gives its lines for a width.
  private var paragraphs: [(Int) -> [Phrase]] = []
  private var notes: PathNotes?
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

  init(_ path: ReviewTopic, _ rows: [[MeasuredRow]], in course: Course, first: Int) {
    var notes = PathNotes(path, in: course)
    notes.rows = rows
    let lessons = notes.lessons
    self.notes = notes
    (subtitle, note) = (path.name, .soft(lessons.progressText + " "))
    lesson = lessons.first { !$0.isDone }
    nextPath = lesson == nil ? course.path(after: path.path) : nil
    self.first = first
    missRow = (0..<course.firstTopicRow).first { row in
      guard case .miss(let entry, _)? = course.row(row) else { return false }
      return lessons.contains { $0.id == entry.id }
    }
    if !notes.points.isEmpty { add("What to remember", .strong) }
    for text in notes.points { add(text, mark: Phrase("▌", Style(.fresh))) }
    for table in notes.tables {
      add("\n" + table.title, .strong)
      paragraphs.append { table.lines(width: $0 - 2).map { "  " + $0 } }
    }
    if rows.count < notes.plans.count { add("\nmeasuring…", .soft) }
    add("\n" + (lessons.score.map { "Your score: \($0)." } ?? "You have no score yet."), .strong)
    for record in notes.misses {
      add(record.question, .soft, mark: Phrase(String(record.grade.mark), Style(record.grade.role)))
      add("\(record.measured) (you: \(record.predicted))")
    }
    add("")
    if missRow != nil {
      let count = lessons.flatMap(\.retries).count
      add("retry your \(counted(count, "miss", "misses"))", mark: .key("r") + "    ")
    }
    if let next = lesson.map({ "lesson: " + $0.title }) ?? nextPath.map({ "path: " + $0.name }) {
      add("next \(next)", mark: .key("Enter"))
    }
  }

  /// Adds a paragraph, with a symbol in the margin of its first line.
  private mutating func add(_ text: String, _ style: Style = .text, mark: Phrase = " ") {
    paragraphs.append {
      Phrase.wrapped(text, style, width: max(8, min(100, $0 - 2)), after: mark + " ")
    }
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
      .rows("scroll"),
      notes.map { notes in
        let refusal = notes.rows.count < notes.plans.count ? "its tables are being measured" : nil
        return ScreenKey("y", "save the page", refusal: refusal) {
          $1.commands.append(.copyPage(markdown: notes.markdown))
        }
      } ?? ScreenKey(.copyScreen, "screenshot"),
      .close("back"),
    ]
  }

  private func lines(width: Int) -> [Phrase] {
    paragraphs.flatMap { $0(width - 4) }
  }

  func count(_ size: Size) -> Int { max(1, lines(width: size.width).count - size.height + 1) }

  func draw(_ page: inout Canvas) {
    let lines = lines(width: page.width)
    let first = Scroll.offset(first, selected: nil, rows: page.height, count: lines.count)
    page.scrolling(lines, from: first) { $2.phrase(2, $1, $0) }
    page.placeCursor(0, 0)
  }
}
