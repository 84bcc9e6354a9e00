import Testing

@testable import Sessions

/// A lesson's step shows what it is about, and no other instrument.
@Suite struct LessonPanelTests {
  @Test(arguments: [
    ("old-prices", "5 Cache"), ("rumours", "3 Gossip"), ("one-server-more", "2 Hash"),
    ("nobody-noticed", "4 Quorum"),
  ])
  func aStep_showsOnlyItsInstrument_atAnySize(_ lesson: String, _ title: String) throws {
    for (width, height) in [(80, 24), (120, 40), (200, 50)] {
      let live = try LiveDashboard(width: width, height: height)
      live.session.startLesson(lesson)
      live.session.draw()
      let shown = ["2 Hash", "3 Gossip", "4 Quorum", "5 Cache"].filter { live.text.contains($0) }
      #expect(shown == [title], "\(live.text)")
    }
  }

  @Test func aLessonOnASetting_endsOnItsDial() throws {
    var live = try LiveDashboard(width: 80, height: 24)
    live.command("lesson pacelc")
    live.play("n Enter n Enter")
    #expect(live.text.contains("turn the dial: R and W"), "\(live.text)")
    live.play("z")
    #expect(live.state.top == nil && live.state.isZoomed && live.text.contains("R and W"))
    live.play("Up")
    #expect(live.text.contains("Enter choose") && !live.text.contains("next lesson"))
  }
}
