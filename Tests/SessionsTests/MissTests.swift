import Lessons
import Testing

@testable import Dashboard
@testable import Sessions

/// The menu brings a learner back to their wrong predictions.
@Suite struct MissTests {
  private static let id = "two-captains"

  private func entry(_ live: LiveDashboard) throws -> LessonEntry {
    try #require(LessonStore.entries(live.session.progress).first { $0.id == Self.id })
  }

  /// Opens the second miss from the menu of a new session, and answers it.
  private func tryAgain(after first: LiveDashboard, with choice: Int) throws -> LiveDashboard {
    var live = try LiveDashboard()
    live.session.progress = first.session.progress
    live.play("t")
    try live.click("Your misses")
    #expect(live.text.contains("How many acknowledged writes will be lost?"), "\(live.text)")
    live.play("Down Enter")
    #expect(live.session.activeLesson?.runner.stepIndex == 1, "\(live.text)")
    live.play("\(choice) Enter P Enter +15")
    try #require(live.session.activeLesson?.runner.stage == .concluding, "\(live.text)")
    return live
  }

  @Test func rightAnswer_clearsAMiss_andKeepsTheFirstAnswer() throws {
    var first = try LiveDashboard()
    first.session.startLesson(Self.id)
    first.play("1 Enter P Enter +10 U +8 Enter 1 Enter P Enter +15")
    let missed = try entry(first)
    #expect(missed.misses.map(\.step) == [0, 1] && missed.isDone)
    #expect(try entry(tryAgain(after: first, with: 2)).misses == missed.misses)
    let cleared = try entry(tryAgain(after: first, with: 3))
    #expect(cleared.misses.map(\.step) == [0] && cleared.predictions == missed.predictions)
  }
}
