import Testing

@testable import Sessions

/// Plays the small lessons with single keys, as their texts describe them.
@Suite struct HandPlayedLessonTests {
  private func stepsDone(_ id: String, _ keys: String) throws -> Int? {
    var live = try LiveDashboard(width: 80, height: 24)
    live.command("lesson " + id)
    live.play(keys)
    return live.session.activeLesson?.runner.stepsDone
  }

  @Test(arguments: [
    ("who-has-the-key", "Enter 1 +1 Enter Down Down K Down K 1 +2 Enter Enter 1 +3", 3),
    ("pass-it-on", "Enter 1 +3 Enter Enter K +7 Enter Enter 1 +5 Enter Enter 1 +7", 4),
  ])
  func lesson_needsNoCommand(id: String, keys: String, steps: Int) throws {
    #expect(try stepsDone(id, keys) == steps)
  }
}
