import Testing

@Suite struct CartLessonTests {
  @Test func theLearnersKeys_loseTheMilk_andAreReplayedThreeWays() throws {
    var screen = try ScriptedScreen(lesson: "where-is-my-milk", width: 110)
    screen.expect("P Enter +1", says: ["add milk"])
    screen.expect("w +1 Left w +3", says: ["+ milk", "tea milk", "+ eggs", "tea eggs"])
    let rows = screen.text(after: "Enter Enter U +8").split(separator: "\n")
      .map { $0.split(separator: " ").joined(separator: " ") }
    for row in [
      "last write wins (your run) tea eggs milk lost, and nobody is told",
      "siblings, merged tea milk eggs the client has to merge",
      "a quorum, R=2 W=2 tea milk adding eggs failed, visibly",
    ] {
      #expect(rows.contains(row), "\(rows)")
    }
    #expect(rows.contains { $0.contains("acknowledged, but lost: milk") }, "\(rows)")
  }
}
