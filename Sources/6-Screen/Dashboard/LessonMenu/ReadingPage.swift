import CellUI
import Formatting
import Lessons
import ScenarioFiles

extension Overlay {
  /// The model answer to an interview question.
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
  private struct Paragraph {
    var text = ""
    var style = Style.text
    /// A symbol in the margin of the first line.
    var mark: Phrase = ""
  }

  let subtitle: String
  private(set) var note: Phrase = ""
  private var paragraphs: [Paragraph] = []
  private let lesson: LessonEntry?
  /// The index of the first visible line.
  private let first: Int

  private static let margin = 4

  init(_ question: InterviewQuestion, _ lesson: LessonEntry?, first: Int) {
    subtitle = ""
    self.lesson = lesson
    self.first = first
    paragraphs = [
      Paragraph(text: question.text, style: .strong), Paragraph(),
      Paragraph(text: question.answer ?? "This question has no model answer."),
    ]
    if let lesson {
      paragraphs += [Paragraph(), Paragraph(text: "Related lesson: \(lesson.title)", style: .soft)]
    }
  }

  init(_ path: ReviewTopic, _ lessons: [LessonEntry], first: Int) {
    subtitle = path.name
    lesson = lessons.first { !$0.isDone }
    self.first = first
    let all = lessons.flatMap(\.predictions)
    if !all.isEmpty {
      note = .soft("predictions: ") + .strong(all.map(\.grade).summary + " ")
    }
    for entry in lessons where !entry.isOnCallShift {
      paragraphs.append(
        Paragraph(
          text: entry.title + (entry.isDone ? "" : " (not finished)"),
          style: entry.isDone ? .strong : .soft))
      for record in entry.predictions {
        paragraphs += [
          Paragraph(text: record.question, style: .soft),
          Paragraph(
            text: "you: \(record.predicted)  ·  measured: \(record.measured)",
            mark: Phrase(String(record.grade.mark), Style(record.grade.role))),
        ]
      }
      if let takeaway = entry.shownTakeaway {
        paragraphs.append(Paragraph(text: takeaway, mark: .soft("→")))
      }
      paragraphs.append(Paragraph())
    }
    if !path.summary.isEmpty {
      paragraphs.append(Paragraph(text: "What to remember", style: .strong))
    }
    for text in path.summary { paragraphs += [Paragraph(), Paragraph(text: text)] }
    guard let id = path.path else { return }
    paragraphs += [
      Paragraph(), Paragraph(text: "As Markdown: clustertop lessons --notes \(id)", style: .soft),
    ]
  }

  var keys: [ScreenKey] {
    [
      .lesson(lesson?.id, "play the lesson", .high),
      .enter(lesson == nil ? "back" : "play the lesson", .helpOnly) { reducer in
        if let lesson { reducer.commands.append(.lesson(.start(id: lesson.id))) }
      },
      .rows("scroll"), ScreenKey(.copyScreen, "screenshot"), .close("back"),
    ]
  }

  private func lines(width: Int) -> [Paragraph] {
    let width = max(8, min(100, width - Self.margin - 2))
    return [Paragraph()]
      + paragraphs.flatMap { paragraph in
        paragraph.text.isEmpty
          ? [paragraph]
          : TextWrap.lines(paragraph.text, width: width).enumerated().map {
            Paragraph(text: $1, style: paragraph.style, mark: $0 == 0 ? paragraph.mark : "")
          }
      }
  }

  func count(_ size: Size) -> Int { max(1, lines(width: size.width).count - size.height + 1) }

  func show(_ canvas: inout Canvas) {
    Page.draw(&canvas) { page in
      let lines = lines(width: page.width)
      let first = Scroll.offset(first, selected: nil, rows: page.height, count: lines.count)
      for (y, line) in lines.dropFirst(first).prefix(max(0, page.height)).enumerated() {
        page.phrase(Self.margin - 2, y, line.mark)
        page.text(Self.margin, y, line.text, line.style)
      }
      Scroll.drawBar(
        &page, x: page.width - 1, y: 0, rows: page.height, offset: first, count: lines.count)
      page.placeCursor(0, 0)
    }
  }
}
