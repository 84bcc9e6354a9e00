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
    ("who-has-the-key", "Enter 1 +1 Enter K Down K 1 +2 Enter Enter 1 +3", 3),
    ("pass-it-on", "Enter 1 +3 Enter Enter K +10 Enter Enter 1 +5 Enter Enter 1 +7", 4),
    ("three-slots", "Enter 1 +1 2 +1 Enter r +1 w +1 G Enter +1 G Enter +1 r +1", 2),
    ("quorum-is-not-enough", "w +1 r +1 Enter +1 Right r +1 Enter +1", 1),
    ("my-comment-is-gone", "w +1 r +1 Enter Enter + +9", 2),
    ("half-a-second", "Enter Right w +1 Right w +1 r +1 Enter Enter 1 +11", 2),
    ("two-tills", "Enter w +1 Left w +1 G Enter +1 G Enter +1 Enter Enter + +11", 2),
    ("yesterdays-price", "Enter w +1 r +1 Enter 4 +1 r +2", 2),
    ("the-old-address", "Enter r +2 Enter Enter", 2), ("rumours", "Enter 1 +10", 1),
    ("three-cities", "Enter 1 +1 2 +1 3 +1 Enter Enter", 2),
    ("one-department", "Enter K +9 Enter - +10", 2),
    ("the-knee", "Enter 1 +40 Enter Enter + +8", 2),
    ("restart-at-noon", "Enter K +3 K +5 Enter Enter 1 +10", 2),
    ("by-author", "Enter + +7 Enter Enter - +10", 2),
  ])
  func lesson_needsNoCommand(id: String, keys: String, steps: Int) throws {
    #expect(try stepsDone(id, keys) == steps)
  }

  /// The first step works with either replica left out. In the second, the write has reached n1 and
  /// n3, and the read through n2 asks one of those two.
  @Test(arguments: [
    ("Enter +1 Right", "r +1 Enter", "n3"), ("Enter +1 Right", "r +1 Up Enter", "n1"),
    ("Up Enter +1 Left", "Left r +1 Enter", "n3"), ("Up Enter +1 Left", "Left r +1 Up Enter", "n1"),
  ])
  func quorums_nameTheReplicaThatTheyShare(write: String, read: String, shared: String) throws {
    var live = try LiveDashboard(width: 80, height: 24)
    live.command("lesson why-quorums-overlap")
    live.play("w +1 \(write) r +1")
    #expect(live.text.contains("none, stale"), "\(live.text)")
    live.play("Enter 2 Enter +1 \(read) +1")
    let words = live.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("✓ Right"), "\(live.text)")
    #expect(words.contains("\(shared) is also in the quorum that acknowledged 1."), "\(live.text)")
  }

  @Test func fillBeforeItsInvalidation_leavesNothingStale() throws {
    let keys = "n Enter r +1 w +1 Down Enter +1 r +1 G Enter +1 r +1"
    #expect(try stepsDone("three-slots", keys) == 1)
  }
}
