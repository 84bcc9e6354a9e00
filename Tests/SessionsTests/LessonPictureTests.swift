import Testing

/// A lesson's picture shows what its text speaks of.
@Suite struct LessonPictureTests {
  @Test func cdn_hasItsServersInThePicture() throws {
    var screen = try ScriptedScreen(lesson: "the-paper-in-sydney")
    let text = screen.text(after: "n Enter n")
    let dead = text.matches(of: /(\w+) +✗ killed/).map(\.1)
    #expect(dead == ["edge1", "lb1", "web1", "n1"] && text.contains("3 other servers dead"))
    #expect(text.contains(/edge2 +● up/), "\(text)")
  }

  @Test func timeOfAMessage_isTheSameOnEveryPage() throws {
    var live = try LiveDashboard(width: 80, height: 24)
    live.command("lesson future-write")
    live.play(String(repeating: "w +1 ", count: 6) + "Home")
    var clocks: Set<String> = []
    var topsWithoutClock = 0
    for _ in 0..<30 {
      let rows = live.text.split(separator: "\n").drop { !$0.hasPrefix("value was") }.dropFirst()
      if rows.first?.contains("00:") == false { topsWithoutClock += 1 }
      // Only the start of a write shows the clock, wherever a page begins.
      for row in rows where row.contains("00:") {
        #expect(row.contains("stock ="), "\(live.text)")
        clocks.insert(String(row.dropFirst().prefix(7)))
      }
      live.play("Down")
    }
    #expect(clocks.count >= 4 && topsWithoutClock > 0)
  }
}
