import CellUI
import Lessons
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import MessageDiagrams
@testable import Sessions

/// Plays the solutions of the CAP course at 80x24.
@Suite struct CapCourseTests {
  @Test func rightAnswers_areInEveryPlace_andSummariesAreWhole() throws {
    func words(_ text: String) -> String {
      text.split { $0.isWhitespace || $0 == "▌" }.joined(separator: " ")
    }
    let lessons = try #require(Course(LessonStore.entries(.init())).section(ofPath: "cap")).lessons
    var places: [Int] = []
    for entry in lessons {
      var live = try LiveDashboard("sandbox")
      live.session.startLesson(entry.id)
      for _ in 0..<entry.steps {
        live.session.perform([.lesson(.skip)])
        live.session.finishPendingWork { true }
        let runner = try #require(live.session.activeLesson?.runner)
        if case .choices(let choices)? = runner.step?.predict?.kind {
          places += choices.indices.filter {
            choices[$0].text == runner.results.last?.score?.measured
          }
        }
        live.session.perform([.lesson(.next)])
      }
      live.settle()
      let card = try #require(entry.card)
      let next = entry.id == lessons.last?.id ? nil : card.next
      for text in [card.takeaway, card.advice, next].compactMap(\.self) {
        #expect(words(live.text).contains(words(text)), "\(text)\n\(live.text)")
      }
    }
    #expect((0..<3).allSatisfy { place in places.count { $0 == place } >= 2 }, "\(places)")
  }

  @Test func ddiaPath_hasEveryLessonAndFigureOfTheBook_byChapter() throws {
    let entries = LessonStore.entries(.init())
    let section = try #require(Course(entries).section(ofPath: "ddia"))
    let citing = entries.filter { $0.sources.contains { $0.hasPrefix("DDIA ") } }
    #expect(Set(section.lessons.map(\.id)) == Set(citing.map(\.id)))
    let figures = Catalog.figureNames.filter {
      Scenario.figure($0)?.source?.text.contains("DDIA") == true
    }
    #expect(figures.count == 8 && figures.allSatisfy { section.rows.contains(.figure($0)) })
    let chapters = section.lessons.compactMap(\.ddiaChapter)
    #expect(chapters == chapters.sorted() && chapters.count == citing.count)
  }

  @Test func task_afterAPrediction_hasOnlyWhatToDo_untilTheHint() throws {
    var screen = try ScriptedScreen(lesson: "two-coasts")
    screen.expect("", says: ["Now real traffic"])
    screen.expect("3 Enter", says: ["Partition the regions"], not: ["Now real traffic"])
    screen.expect("i", says: ["Now real traffic"])
  }

  @Test func course_hasEightShortLessons() throws {
    let lessons = try #require(Course(LessonStore.entries(.init())).section(ofPath: "cap")).lessons
    #expect(lessons.count == 8 && lessons.last?.id == "run-the-shop")
    #expect(lessons.map(\.steps).reduce(0, +) <= 22)
  }

  @Test(arguments: [
    ("two-captains", "acknowledged-and-lost"), ("answer-anyway", "two-coasts"),
    ("bank-cart-feed", "pacelc"),
  ])
  func mergedLesson_opensItsSuccessor(old: String, new: String) throws {
    #expect(try LessonStore.find(old).id == new)
    #expect(try Catalog.find(old, folder: nil).configuration.name == new)
  }

  @Test(arguments: [4, 6, 7, 9])
  func splitBrain_showsAWriteFromBeforeTheHeal(seconds: Int) throws {
    var live = try LiveDashboard("sandbox")
    live.session.startLesson("acknowledged-and-lost", missedStep: 3)
    live.session.finishPendingWork { true }
    live.play("3 Enter P Enter +\(seconds) U +8")
    live.settle()
    let lost = try #require(live.state.messageView?.query.lostWrite, "\(live.text)")
    #expect(lost.acknowledged < (try #require(live.simulation.actionLog.last)).at)
    #expect(live.text.contains("is lost") && live.text.contains("split brain"), "\(live.text)")
  }

  /// The west's quorum needs a round trip over a link of 30ms.
  @Test(arguments: [120, 160])
  func pacelc_drawsTheLatencyBeforeAndAfter_andNoGossip(width: Int) throws {
    var live = try LiveDashboard("sandbox", width: width, height: 40)
    live.session.startLesson("pacelc")
    live.play("n +1")
    #expect(live.text.matches(of: /━╌+ +(median )?6\dms → 1\.\dms/).count == 2, "\(live.text)")
    #expect(!live.text.contains("Gossip"))
  }

  @Test func path_endsOnWhatToRemember_itsTable_andThenTheScore() throws {
    var live = try LiveDashboard("sandbox", width: 120, height: 40)
    for id in try #require(Catalog.review.first { $0.path == "cap" }).lessonIDs.dropLast() {
      _ = live.session.progress.record(PlayRecord(isFinished: true), of: .builtIn(id: id))
    }
    live.session.startLesson("cap")
    #expect(live.session.activeLesson?.id == "run-the-shop")
    live.play("n Enter n Enter n Enter Enter")
    let course = Course(LessonStore.entries(live.session.progress))
    var notes = try #require(PathNotes(path: "cap", in: course))
    notes.rows = try notes.plans.map { try $0.measured() }
    #expect(live.text.contains("measuring…"))
    while live.session.doBackgroundWork() {}
    live.session.draw()
    for text in [live.text, notes.markdown] {
      let places = ["What to remember", "milk lost", "Your score"].compactMap {
        text.firstRange(of: $0)?.lowerBound
      }
      #expect(places.count == 3 && places == places.sorted(), "\(text)")
    }
  }

  @Test func keys_doWhatTheirScreenSays() throws {
    var quorum = try ScriptedScreen(lesson: "any-three")
    quorum.expect("5 0 Enter 4 Right Enter 1", says: ["R=3"])
    #expect(quorum.simulation.settings.storage.r == 3)
    var timeout = try ScriptedScreen(lesson: "only-a-timeout")
    let evidence = timeout.text(after: "0 Enter + +11")
    timeout.expect("w", says: ["Why did requests fail"])
    #expect(timeout.text(after: "Esc") == evidence)
  }
}
