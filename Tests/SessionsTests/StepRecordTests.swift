import ClusterSim
import Lessons
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// The learner's record knows which steps were skipped, and what was answered in the others.
@Suite struct StepRecordTests {
  private func start(_ id: String, with progress: LessonProgress = .init()) throws -> LiveDashboard
  {
    let live = try LiveDashboard("sandbox")
    live.session.progress = progress
    live.session.startLesson(id)
    live.session.finishPendingWork { true }
    return live
  }

  private func entry(_ id: String, _ progress: LessonProgress) throws -> LessonEntry {
    try #require(LessonStore.entries(progress).first { $0.id == id })
  }

  @Test func skippedSteps_areCounted_butNotThoseThatAResumeRepeats() throws {
    let id = "a-million-people"
    #expect(try entry(id, .init()).stepsSkipped == 0)
    var first = try start(id)
    first.play("9 0 0 Enter Enter")
    first.command("skip")
    var second = try start(id, with: first.session.progress)
    #expect(try entry(id, second.session.progress).stepsSkipped == 1)
    second.command("skip")
    let record = try entry(id, second.session.progress)
    #expect(record.stepsDone == 3 && record.stepsSkipped == 2)
    second.play("R 4 Enter")
    #expect(try entry(id, second.session.progress).stepsSkipped == 1)
  }

  @Test func recordWithoutSteps_doesNotSayWhatWasSkipped_butHasItsEstimates() throws {
    let id = "url-shortener"
    var progress = LessonProgress()
    let estimate = PredictionRecord(
      question: "How many web servers?", predicted: "7 servers", measured: "6 servers",
      grade: .close)
    _ = progress.record(
      PlayRecord(steps: 4, plays: 1, predictions: [3: estimate]), of: .builtIn(id: id))
    let live = try start(id, with: progress)
    #expect(try entry(id, live.session.progress).stepsSkipped == nil)
    #expect(live.session.activeLesson?.runner.figures["web servers"] == "7")
  }

  @Test func resumedInterview_hasTheLearnersQuestionsEstimateAndDesign() throws {
    let id = "url-shortener"
    var first = try start(id)
    let answers: [[PredictionAnswer]] = [
      [0, 1, 2, 4].map { .choice($0) }, [.number(1000)], [.number(3e12)],
    ]
    for step in answers {
      first.session.perform(step.map { .lesson(.predict($0)) } + [.lesson(.next)])
    }
    first.play("2 Enter R 7 Enter Enter")
    var second = try start(id, with: first.session.progress)
    let runner = try #require(second.session.activeLesson).runner
    #expect(runner.askedQuestions[0] == [0, 1, 2, 4])
    #expect(runner.step?.design?.values(runner.designChoice).first == "7")
    #expect(try entry(id, second.session.progress).predictions.last?.predicted == "2 servers")

    second.session.perform([.lesson(.build(["7", "2000", "1"]))])
    second.play("+16 Enter")
    let third = try #require(try start(id, with: second.session.progress).session.activeLesson)
    #expect(third.runner.stepIndex == 5 && third.runner.figures["cached links"] == "2000")
  }
}
