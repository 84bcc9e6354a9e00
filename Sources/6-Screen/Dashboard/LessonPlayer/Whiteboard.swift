import CellUI
import Formatting
import Lessons
import ScenarioFiles

/// What an interview has established so far: the requirements, and the estimates that are done. It
/// stands in for the cluster, whose load and size would be the answers.
struct Whiteboard {
  private let lesson: LessonRunner

  init?(_ lesson: LessonRunner?) {
    guard let lesson, lesson.step?.isOnWhiteboard == true else { return nil }
    self.lesson = lesson
  }

  func draw(_ canvas: inout Canvas) {
    canvas.title(nil, "Whiteboard", "")
    let blocks = blocks(width: max(8, canvas.width - 4))
    // The latest block is the one that the step is about, so earlier ones give way.
    let fitting = blocks.indices.first {
      blocks[$0...].reduce(0) { $0 + $1.count + 1 } < canvas.height
    }
    let shown = blocks.dropFirst(fitting ?? max(0, blocks.count - 1))
    canvas.lines(2, 2, Array(shown.joined(separator: [""])))
  }

  private func blocks(width: Int) -> [[Phrase]] {
    let isScoping = lesson.step?.estimate == nil
    let requirements = lesson.requirements.filter { isScoping || $0.question.isNeeded }
      .flatMap { question, wasAsked in
        let isMissed = isScoping && !wasAsked
        let isBeside = !question.isNeeded && lesson.stage == .concluding
        return Phrase.wrapped(
          (isMissed ? "You didn't ask: " : "") + question.answer,
          isMissed ? Style(.stale) : isBeside ? .soft : .text, width: width - 2, after: .soft("· "))
      }
    var (earlier, worked) = (lesson.knownEstimates, [Phrase]())
    if lesson.stage == .concluding, let estimate = lesson.step?.estimate {
      earlier.removeLast()
      worked =
        estimate.operands.enumerated().map { Phrase(($0 == 0 ? "  " : "") + $1) }
        + [.strong(estimate.result)]
    }
    let results = earlier.map { Phrase.soft("· ") + Phrase("\($0.label): \($0.words($0.answer))") }
    let blocks = [
      ("Requirements", requirements), ("Estimates", results), ("The arithmetic", worked),
    ]
    .filter { !$1.isEmpty }.map { [Phrase.soft($0)] + $1 }
    let empty =
      isScoping
      ? "The interviewer's answers go here." : "The arithmetic appears once you have answered."
    return blocks.isEmpty ? [Phrase.wrapped(empty, .soft, width: width)] : blocks
  }
}

extension LessonLines {
  /// The field in which the learner types an estimate.
  func input(for estimate: Estimate) -> [Line] {
    let typed = scene.state.lessonStep.typed.text
    let scalars = scene.state.lessonStep.typed.scalars.map(String.init)
    let cursor = scene.state.lessonStep.typed.cursor
    let shown = scalars[..<cursor].joined() + "_" + scalars[cursor...].joined()
    let field = Phrase(" \(shown)".leftAligned(min(width, 22)), Style(.strong, .bold, on: .chip))
    let reading =
      scene.state.keyInEstimate?.word.map { "Press Enter for \"\($0)\", or keep typing." }
      ?? estimate.parse(typed).map { "= " + estimate.words($0) }
    return lines("Estimate", .strong) + [blank] + lines(estimate.ask, .text)
      + [blank, Line(text: field)] + lines(reading ?? estimate.request(after: typed), .soft)
      + keys([("Enter", "answer")])
  }

  /// The questions that the learner may put to the interviewer.
  func choices(among questions: [ScopeQuestion]) -> [Line] {
    let asked = lesson.askedQuestions[lesson.stepIndex] ?? []
    let chosen = min(questions.count - 1, scene.state.lessonStep.prediction ?? 0)
    let heading =
      "Ask \(counted(lesson.questionsLeft, asked.isEmpty ? "question" : "more question"))"
    return lines(heading, .strong)
      + questions.enumerated().flatMap { index, question in
        let isAsked = asked.contains(index)
        return lines(
          "\(index + 1) \(question.text)",
          isAsked ? .soft : index == chosen ? .strong : .text,
          mark: index == chosen ? "▸" : isAsked ? "·" : nil, answer: index)
      } + keys([("↑ ↓", "choose"), ("Enter", "ask")])
  }
}

extension AppReducer {
  mutating func submit(_ estimate: Estimate) {
    let text = state.lessonStep.typed.text
    guard let value = estimate.parse(text) else {
      return say(text.isEmpty ? .note : .error, estimate.request(after: text))
    }
    commands.append(.lesson(.predict(.number(value))))
  }

  /// Puts the selected question to the interviewer, and selects the next one that is still open.
  mutating func ask(_ questions: [ScopeQuestion], _ lesson: LessonRunner) {
    let chosen = min(questions.count - 1, state.lessonStep.prediction ?? 0)
    let asked = lesson.askedQuestions[lesson.stepIndex] ?? []
    guard !asked.contains(chosen) else { return say(.note, "You have asked that. Choose another.") }
    commands.append(.lesson(.predict(.choice(chosen))))
    state.lessonStep.prediction = (1...questions.count).map { (chosen + $0) % questions.count }
      .first { !asked.contains($0) }
  }
}
