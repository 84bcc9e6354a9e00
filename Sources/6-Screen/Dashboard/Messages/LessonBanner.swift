import CellUI
import Lessons

/// A lesson's text above the message view, in as few rows as possible.
struct LessonBanner {
  private var title: Phrase
  private var lines: [LessonLines.Line] = []

  var rows: Int { 1 + lines.count }

  init(_ scene: Scene, width: Int, maxRows: Int) {
    title = LessonPanel.heading(scene)
    guard let lesson = scene.lesson, let step = lesson.step else { return }
    let text = LessonLines(scene, lesson, width: min(110, width - 4))
    switch lesson.stage {
    case .asking:
      lines = scene.state.lessonStep.showsHint ? text.first : text.story
      if step.design != nil { lines += text.second.dropFirst().dropLast() }
      if let predict = step.predict {
        lines += text.lines(lesson.text(predict.ask, in: lesson.start), .strong)
        lines += text.answers(predict).dropLast().map {
          .init(text: $0.text, mark: $0.mark ?? " ", answer: $0.answer)
        }
      }
    case .watching, .acting:
      lines = text.task + (step.control.map(text.controlLines) ?? [])
      lines += Self.packed(text.offerLines, width: text.width)
      lines += Self.packed(text.goalLines, width: text.width)
      lines += text.second.dropFirst(text.goalLines.count)
    case .concluding, .done:
      let verdict = Array(text.first.prefix { !$0.text.isEmpty })
      let marked = verdict.first.map(Self.marked) ?? ""
      if verdict.count == 1, title.columns + marked.columns + 5 <= width {
        title += Phrase("   ") + marked
      } else {
        lines = verdict
      }
      // The last line names the key that continues, as the footer does.
      lines += text.second.dropLast()
    }
    lines = Array(lines.filter { !$0.text.isEmpty }.suffix(max(0, maxRows - 1)))
  }

  private static func marked(_ line: LessonLines.Line) -> Phrase {
    Phrase(line.mark.map { "\($0) " } ?? "", line.text.parts.first?.style ?? .text) + line.text
  }

  /// Puts as many goals or keys on each line as fit.
  private static func packed(_ goals: [LessonLines.Line], width: Int) -> [LessonLines.Line] {
    var lines: [LessonLines.Line] = []
    for goal in goals {
      if let last = lines.last, last.text.columns + 3 + marked(goal).columns <= width {
        lines[lines.count - 1].text += Phrase("   ") + marked(goal)
      } else {
        lines.append(goal)
      }
    }
    return lines
  }

  func draw(_ canvas: inout Canvas) {
    canvas.phrase(1, 0, title)
    for (row, line) in lines.enumerated() {
      if let answer = line.answer { canvas.clickable(y: row + 1, .answer(answer)) }
      canvas.phrase(1, row + 1, line.markPhrase)
      canvas.phrase(line.mark == nil ? 1 : 3, row + 1, line.text)
    }
    canvas.shade(canvas.bounds, .pop)
  }
}
