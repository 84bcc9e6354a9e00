import CellUI
import ClusterSim
import Dials
import Formatting
import Lessons
import Plots
import ScenarioFiles

/// A preview of the selected entry in the learning menu. For a lesson, the preview charts the
/// request outcomes up to the moment when the learner must act.
struct RowPreview {
  let chosen: Course.Row?
  let isNext: Bool
  let state: LearnState

  private var texts: (about: String, title: String, note: String, lines: [String], does: String) {
    switch chosen {
    case .lesson(let entry)?:
      (
        isNext ? "Up next" : entry.topic, entry.title,
        entry.minutes > 0 ? "\(entry.minutes) min" : "", [entry.about, entry.firstPrediction],
        entry.firstPrediction.isEmpty ? "play" : "make a prediction"
      )
    case .miss(let entry, let miss)?:
      ("Missed", entry.title, "step \(miss.step + 1)", [miss.question], "try again")
    case .statement(let statement)?:
      (
        statement.kind.rawValue, statement.sentence, "",
        [
          statement.trial.map {
            $0.label + ": " + $0.sides.map(\.name).joined(separator: ", or ")
          } ?? ""
        ], statement.trial == nil ? "read the explanation" : "run the simulation"
      )
    case .userCluster?:
      (
        "Custom", "My own cluster", "",
        ["Describe your cluster, simulate its failures, and see what would help."],
        "answer five questions"
      )
    case .results(let path)?:
      (
        path.name, "Cheat sheet", "",
        ["The takeaway of each lesson that you have finished, with your predictions."], "read it"
      )
    case .question(let question)?:
      (
        "Interview question", "", "", [question.text, "Answer it aloud first."],
        "show a model answer"
      )
    case .figure(let name)?:
      ("Figure", chosen?.title ?? name, name, [Scenario.figure(name)?.about ?? ""], "run it")
    case .topic(let topic)?: (chosen?.heading ?? "", topic.name, "", [topic.about], "open it")
    case .term?, .noEntry?, nil: ("", "", "", [], "")
    }
  }

  func draw(_ part: inout Canvas, isLarge: Bool) {
    let texts = texts
    let lines = texts.lines.filter { !$0.isEmpty }
    guard isLarge else {
      var end = part.phrase(2, 0, .soft(texts.about)) + 2
      end = part.phrase(end, 0, .strong(texts.title) + .soft("  " + texts.note))
      let about = TextWrap.sentences(lines.first ?? "", width: part.width - 3)
      part.text(2, 1, about, .text, width: part.width - 3)
      let key = Phrase.key("Enter") + .strong(" " + texts.does)
      let availableWidth = part.width - 2 - key.columns - 4
      let question = lines.count > 1 && lines[1].columns <= availableWidth ? lines[1] + "   " : ""
      part.phrase(2, 2, Phrase(question) + key)
      return
    }
    var width = part.width - 4
    if case .lesson(let entry)? = chosen, let before = state.lessonPreviews[entry.id],
      before.rate > 0
    {
      let chart = Rect(x: part.width - 54, y: 1, width: 50, height: 5)
      part.inside(chart) { draw(before, &$0) }
      width = chart.x - 5
    }
    part.text(3, 1, texts.about, .soft)
    part.phrase(3, 2, .strong(texts.title) + .soft("  " + texts.note), end: 3 + width)
    let y = part.lines(3, 3, lines.flatMap { Phrase.wrapped($0, width: width) }.prefix(3))
    part.phrase(3, y, .key("Enter") + .strong("  " + texts.does))
  }

  /// Charts the request outcomes up to the moment when the learner must act. The rest of the chart
  /// shows only a question mark.
  private func draw(_ before: LessonPreview, _ part: inout Canvas) {
    let (known, height) = (part.width * 3 / 5, part.height - 1)
    let all = before.outcomes
    // Smooth the chart, because each time slice has only a few requests.
    let columns = (0..<known).map { column -> SIMD3<Double> in
      let index = column * all.count / known
      let near = all[max(0, index - 3)..<min(all.count, index + 4)]
      return near.reduce(Outcomes(), +).finished / Double(near.count)
    }
    let maxHeight = columns.reduce(1) { max($0, $1.sum()) } * 1.1
    part.inside(Rect(x: 0, y: 0, width: known, height: height)) {
      StackedOutcomes(columns.map { $0 / maxHeight }, height: height).draw(&$0)
    }
    let rest = Rect(x: known, y: 0, width: part.width - known, height: height)
    part.fill(rest, " ", Style(.text, on: .track))
    part.text(known + rest.width / 2 - 1, height / 2 - 1, " ? ", Style(.strong, .bold, on: .chip))
    part.text(0, height, NumberFormat.rate(Double(before.rate)), .soft)
    part.text(known, height, "▲ your turn", .soft)
  }
}

extension Outcomes {
  /// The layers of a chart of finished requests.
  var finished: SIMD3<Double> { SIMD3(Double(fresh), Double(stale), Double(failed)) }
}
