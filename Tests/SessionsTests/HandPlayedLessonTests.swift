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
    ("three-slots", "Enter 1 +1 2 +1 Enter r +1 w +1 G Enter +1 G Enter +1 r +1", 2),
    ("quorum-is-not-enough", "w +1 r +1 Enter +1 Right r +1 Enter +1", 1),
  ])
  func lesson_needsNoCommand(id: String, keys: String, steps: Int) throws {
    #expect(try stepsDone(id, keys) == steps)
  }

  @Test func fillBeforeItsInvalidation_leavesNothingStale() throws {
    let keys = "n Enter r +1 w +1 Down Enter +1 r +1 G Enter +1 r +1"
    #expect(try stepsDone("three-slots", keys) == 1)
  }
}
