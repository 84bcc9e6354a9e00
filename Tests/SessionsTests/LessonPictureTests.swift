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

  @Test func shardsOnSingleNodes_haveNoLeaders() throws {
    var screen = try ScriptedScreen(lesson: "range-or-hash")
    screen.expect("", says: ["sharded by range"], not: ["1 group"])
  }

  @Test func requestsInTheWrongOrder_getANote() throws {
    var screen = try ScriptedScreen(lesson: "three-slots")
    screen.expect("Enter 2 +2", says: [], not: ["hasn't reached"])
    screen.expect("1 +2", says: ["That hasn't reached the goal."])
    screen.expect("R Enter 1 +2 2 +2", says: ["That leaves"], not: ["hasn't reached"])
  }

  @Test func deliveringAMessage_selectsTheOneStillHeld() throws {
    var screen = try ScriptedScreen(lesson: "three-slots")
    let text = screen.text(after: "n Enter r +1 w +1 Down Down Enter +1")
    #expect(text.contains(/▸ +#1/), "\(text)")
    screen.expect("Enter +1 r +1", says: ["Done."])
  }

  @Test func clockBeforeTheStart_stampsNoZero() throws {
    var screen = try ScriptedScreen(lesson: "future-write")
    screen.expect(":skew_n1_-60s Right w +1", says: ["t<0"], not: ["t=0.000"])
  }

  @Test func lastPage_namesAnEarlierStepOfItsPicture() throws {
    var screen = try ScriptedScreen(lesson: "half-a-second")
    screen.expect("n Enter n Enter +1", says: ["as it was after step 1 of 2"])
  }

  @Test func grow_countsOnlyItsStages() throws {
    var screen = try ScriptedScreen(lesson: "grow")
    screen.expect("", says: ["› grow", "stage 1 of 10"], not: ["Lesson "])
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
