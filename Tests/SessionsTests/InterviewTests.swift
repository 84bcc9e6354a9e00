import ScenarioFiles
import Studies
import Testing

@testable import Dashboard
@testable import Sessions

/// Plays the lessons in which the learner estimates, and reads the pages that they leave.
@Suite struct InterviewTests {
  private func start(_ id: String, after progress: LessonProgress = .init()) throws -> LiveDashboard
  {
    var live = try LiveDashboard(width: 80, height: 24)
    live.session.progress = progress
    live.command("lesson " + id)
    return live
  }

  @Test func answer_appearsOnlyAfterTheEstimate_andTheNextPlayHasOtherNumbers() throws {
    var live = try start("a-million-people")
    live.play("i Enter 1 k")
    #expect(!live.text.contains("926") && live.text.contains("= 1,000 req/s"), "\(live.text)")
    live.play("Enter")
    #expect(live.text.contains("= 926 req/s") && live.text.contains("× 4 at peak"), "\(live.text)")
    live.play("Enter n Enter n Enter n Enter")
    let second = try start("a-million-people", after: live.session.progress)
    #expect(second.text.contains("make 50"), "\(second.text)")
  }

  @Test func shortener_breaksTheLearnersDesign_andEndsOnTheDesignsThatLose() throws {
    var live = try start("url-shortener")
    live.play("2 Enter Enter 5 Enter 7 Enter")
    #expect(live.text.contains("4 of the 4"), "\(live.text)")
    live.play("Enter 1 k Enter Enter 3 T B Enter Enter 6 Enter")
    #expect(live.text.contains("Right: 6 servers"), "\(live.text)")
    live.play("Enter Enter +16")
    for words in ["Not yet", "Web servers", "Cache", "DB: bottleneck"] {
      #expect(live.text.contains(words), "\(live.text)")
    }
    #expect(!live.text.contains("web at most") && !live.text.contains("$"), "\(live.text)")
    live.play("Enter Down Right Right Right Down Right Enter +16 Enter")
    live.play("Enter + +5 Enter 1 +6")
    #expect(live.session.activeLesson?.runner.stage == .acting, "a timestamp rises too")
    live.play("2 +12 Enter +21")
    #expect(live.session.activeLesson?.runner.hasFailed == true)
    live.play("Enter Right Right Down Down Right Right Down Right Right Enter +21 Enter")
    while live.session.doBackgroundWork() {}
    live.session.draw()
    #expect(live.text.contains(/replicas: 2 +99.9% available/), "\(live.text)")
    #expect(live.text.contains("For 1,042 req/s and 2.7 TB, I run 8 web"), "\(live.text)")
  }

  @Test func goal_andPanel_showOneValue_whichTheReportRepeats() throws {
    var live = try start("grow")
    live.play("2 Enter +8")
    var available = 0
    for _ in 1...6 {
      live.play("+0.7")
      let goals = try #require(live.text.firstMatch(of: /(?s)now (\d+)%.*?400ms, now (\d+ms)/))
      available = try #require(Int(goals.1))
      #expect(live.text.firstMatch(of: /p99 +(\d+ms)/)?.1 == goals.2, "\(live.text)")
      // The headline may speak of reads alone, and the two shares are rounded separately.
      if let failing = live.text.firstMatch(of: /(\d+)% of requests are failing/) {
        #expect(abs(Int(failing.1)! + available - 100) <= 1, "\(live.text)")
      }
    }
    live.play("A +20")
    #expect(live.text.contains("\(available)% → 100%"), "\(live.text)")
    let after = try #require(live.text.firstMatch(of: /ms → (\d+ms)/))
    #expect(live.text.firstMatch(of: /p99 +(\d+ms)/)?.1 == after.1, "\(live.text)")
  }

  @Test(arguments: ["who-has-the-key", "three-slots", "where-is-my-milk"])
  func lessonWithoutTraffic_hasNoClientsPanel_andNoOtherSubject(id: String) throws {
    let live = try start(id)
    #expect(!live.text.contains("Clients") && !live.text.contains("gossip"), "\(live.text)")
  }

  @Test func lastPage_showsTheDecisiveMoment() throws {
    for (id, keys, words) in [
      ("prove-cap", "n Enter n Enter n Enter", ["never written", "either answers alone"]),
      ("only-a-timeout", "n Enter n Enter", ["timed out"]),
    ] {
      var live = try start(id)
      live.play(keys)
      while live.session.doBackgroundWork() {}
      live.session.draw()
      #expect(words.allSatisfy { live.text.contains($0) }, "\(live.text)")
    }
  }

  @Test func notes_haveNoTakeawayBeforeAnyPlay_andThenThePredictions() throws {
    func notes(_ path: String, _ progress: LessonProgress) throws -> String {
      try #require(PathNotes(path: path, in: Course(LessonStore.entries(progress)))).markdown
    }
    let path = try #require(Catalog.review.first { $0.path == "cap" })
    let fresh = try notes("cap", .init())
    let points = path.lessons.compactMap(\.takeaway) + path.summary
    #expect(!points.contains(where: fresh.contains) && !fresh.contains("| question"))
    var finished = LessonProgress()
    for id in path.lessonIDs {
      _ = finished.record(PlayRecord(isFinished: true), of: .builtIn(id: id))
    }
    #expect(points.allSatisfy(try notes("cap", finished).contains))

    var live = try start("a-million-people")
    live.play("3 0 0 Enter")
    #expect(
      try notes("interview", live.session.progress).contains("| 300 req/s | 926 req/s | wrong |"))
  }

  private func entry(_ id: String, _ live: LiveDashboard) throws -> LessonEntry {
    try #require(LessonStore.entries(live.session.progress).first { $0.id == id })
  }

  @Test(arguments: [("5 Enter", ["5 req/s"]), ("", [])])
  func estimate_afterARestart_doesNotCount_butOneInANewPlayDoes(keys: String, first: [String])
    throws
  {
    var live = try start("a-million-people")
    live.play(keys)
    if first.isEmpty { live.session.perform([.lesson(.skip)]) }
    live.session.finishPendingWork { true }
    live.play("R 9 2 6 Enter")
    #expect(live.session.activeLesson?.runner.results.first?.score?.grade == .right)
    #expect(try entry("a-million-people", live).predictions.map(\.predicted) == first)

    var second = try LiveDashboard()
    second.session.progress = live.session.progress
    second.session.resumesLessons = false
    second.session.startLesson("a-million-people")
    second.play("7 Enter")
    #expect(try entry("a-million-people", second).predictions.map(\.predicted) == ["7 req/s"])
  }

  @Test func prediction_restartedBeforeItsResult_stillCounts() throws {
    var live = try start("nobody-noticed")
    live.play("Home Enter R End Enter")
    live.command("kill n1")
    live.play("+20")
    #expect(live.session.activeLesson?.runner.results.first?.score?.guessed == "100%")
    #expect(try entry("nobody-noticed", live).predictions.map(\.predicted) == ["0%"])
  }
}
