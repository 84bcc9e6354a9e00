import CellUI
import ClusterSim
import Testing

@testable import Dashboard
@testable import Lessons
@testable import ScenarioFiles

/// Text that overflows the lesson panel loses its blank lines, and then its first lines. No lesson
/// may lose any text at 80x24.
@Suite struct LessonFitTests {
  @Test func everyPageOfEveryLesson_fitsTheSmallScreen() throws {
    let size = Size(width: 80, height: 24)
    let frame = Layout(size, focus: .lesson, isZoomed: false, withLesson: true).lesson
    let maxRows = frame.height - 2
    for (id, scenario) in try Catalog.lessons() {
      let lesson = try #require(scenario.lesson)
      // Growth stages have another layout, which `GrowTests` checks by playing them.
      for (index, step) in lesson.steps.enumerated() where step.growth == nil {
        let simulation = try Simulation(step.cluster ?? scenario.configuration)
        for (page, runner) in try pages(lesson, step, simulation) {
          var state = AppState()
          state.lessonStep.showsHint = true
          let scene = Scene(simulation, state, lesson: runner)
          let text = LessonLines(scene, runner, width: frame.width - 5)
          let rows = (text.first + text.second).count { !$0.text.isEmpty }
          #expect(rows <= maxRows, "\(id), step \(index + 1), \(page): \(rows) rows")
        }
      }
    }
  }

  /// All pages of a step, from its question to its conclusion, without running the cluster.
  private func pages(
    _ lesson: Lesson, _ step: Lesson.Step, _ simulation: Simulation
  ) throws -> [(String, LessonRunner)] {
    func runner(_ step: Lesson.Step) -> LessonRunner {
      let only = Lesson(
        title: lesson.title, topic: lesson.topic, review: lesson.review, steps: [step])
      return LessonRunner(only, in: simulation)
    }
    var acting = runner(step)
    var pages = acting.stage == .asking ? [("the question", acting)] : []
    guard step.design == nil else { return pages }
    if step.isOnWhiteboard {
      acting.predict(step.estimate == nil ? .skipped : .number(123_456))
      return pages + [("the conclusion", acting)]
    }
    if case .choices(let choices)? = step.predict?.kind {
      acting.predict(
        .choice(choices.indices.max { choices[$0].text.count < choices[$1].text.count }!))
    }
    acting.predict(.number(1))
    acting.update(simulation)
    pages.append(("the task with its hint", acting))
    let done = Lesson.Goal(text: .init(parts: []), condition: try Condition.parse("nodes.up >= 0"))
    var concluding = runner(
      Lesson.Step(
        say: step.say, cluster: nil, predict: step.predict, control: nil, goals: [done],
        holdDuration: .zero, hint: "", conclude: step.conclude, act: [], bypasses: []))
    concluding.predict(.skipped)
    concluding.update(simulation)
    #expect(concluding.stage == .concluding)
    return pages + [("the conclusion", concluding)]
  }
}
