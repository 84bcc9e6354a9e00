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

  @Test(arguments: [80, 120]) func passItOn_drawsTheTree_ofTheNodeThatWasKilled(width: Int) throws {
    var screen = try ScriptedScreen(lesson: "pass-it-on", width: width)
    screen.expect(
      "n +0 Enter 2 Enter K +10", says: ["n3's last heartbeat", "All 16 knew after"])
  }

  @Test(arguments: ["a-tenth-of-the-goods", "old-prices", "empty-shelf"], [(80, 24), (120, 40)])
  func cacheLesson_drawsABarForEachKey(id: String, size: (Int, Int)) throws {
    var live = try LiveDashboard(width: size.0, height: size.1)
    live.command("lesson " + id)
    #expect(live.text.contains("not cached") && !live.text.contains("long run"), "\(live.text)")
  }

  @Test(arguments: [
    ("2", "who-has-the-key"), ("3", "pass-it-on"), ("4", "why-quorums-overlap"),
    ("5", "three-slots"), ("6", "prove-cap"),
  ])
  func zoom_offersItsLesson(digit: String, id: String) throws {
    var live = try LiveDashboard()
    live.play(digit + " t Enter")
    #expect(live.session.activeLesson?.id == id && live.state.learn.path != nil)
  }

  @Test(arguments: [("the-wrong-neighbour", "2"), ("rumours", "3"), ("one-server-more", nil)])
  func lastLessonOfAnInstrument_endsOnItsZoom(id: String, digit: String?) throws {
    var live = try LiveDashboard(width: 80, height: 24)
    live.command("lesson " + id)
    for _ in try #require(live.session.activeLesson).runner.lesson.steps { live.play("n +0 Enter") }
    #expect(live.text.firstMatch(of: /(\d) +look inside/).map { String($0.1) } == digit)
    guard let digit else { return }
    live.play(digit)
    #expect(live.state.top == nil && live.state.isZoomed, "\(live.text)")
    #expect(live.text.contains("\n─ \(digit) "), "\(live.text)")
  }

  @Test func aLessonOnASetting_endsOnItsDial() throws {
    var live = try LiveDashboard(width: 80, height: 24)
    live.command("lesson pacelc")
    live.play("n Enter")
    #expect(live.text.contains("turn the dial: R and W"), "\(live.text)")
    live.play("z")
    #expect(live.state.top == nil && live.state.isZoomed && live.text.contains("R and W"))
    live.play("Down")
    #expect(live.text.contains("Enter choose") && !live.text.contains("next lesson"))
  }

  @Test func anAvailability_comesWithTheShareThatPanel1Shows() throws {
    var live = try LiveDashboard()
    live.session.startLesson("the-wrong-neighbour")
    live.play("n +20")
    let quoted = try #require(live.text.firstMatch(of: /It was \d+% \((\d+%) failed\)/)).1
    #expect(live.text.firstMatch(of: /failed +(\d+%) of requests/)?.1 == quoted, "\(live.text)")
  }

  @Test func onALargeTerminal_theTextStandsBesideTheMessages_andTheCaptionBelowThem() throws {
    var live = try LiveDashboard(width: 160, height: 48)
    live.session.startLesson("prove-cap")
    live.play("P Enter +1 w +1")
    let rows = live.text.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(rows[1].contains("Prove CAP") && rows[1].contains("Messages"), "\(live.text)")
    let last = try #require(rows.lastIndex { $0.contains("hint for n3") })
    let caption = try #require(rows.firstIndex { $0.contains("because W=1") })
    #expect(last < caption && rows[caption - 2].contains("│"), "\(live.text)")
    #expect(caption >= rows.count - 6, "\(live.text)")
  }
}
