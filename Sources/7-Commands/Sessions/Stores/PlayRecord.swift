import Dashboard
import Lessons

/// How the learner got through one step.
struct StepRecord: Equatable {
  var isSkipped = false
  /// The step's `LessonRunner.StepResult.answers`.
  var answers: [String] = []
}

/// What a learner has achieved in one play of a lesson, or in a part of one.
struct PlayRecord: Equatable {
  var steps = 0
  var isFinished = false
  /// How often the lesson has been begun, counting this play.
  var plays = 0
  /// The first answer to each step's question, by step index.
  var predictions: [Int: PredictionRecord] = [:]
  /// Whether the play began at a missed question. Its predictions then don't replace the stored ones.
  var isSecondTry = false
  /// The changes that solved the steps of a growth lesson, by step index.
  var design: [Int: StageSolution] = [:]
  /// By step index. The steps that were only repeated to resume the lesson are left out.
  var stepRecords: [Int: StepRecord] = [:]

  /// This record without the answers and the design that `earlier` already had. Storing those again
  /// would overwrite what another instance has stored since.
  func news(since earlier: PlayRecord) -> PlayRecord {
    var news = self
    news.predictions = predictions.filter { earlier.predictions[$0.key] == nil }
    news.stepRecords = stepRecords.filter { earlier.stepRecords[$0.key] != $0.value }
    if design == earlier.design { news.design = [:] }
    return news
  }
}

extension PlayRecord {
  init(_ lesson: ActiveLesson) {
    let runner = lesson.runner
    self.init(steps: runner.stepsDone, isFinished: runner.isComplete, design: lesson.changes)
    isSecondTry = lesson.isSecondTry
    if steps > 0 { plays = lesson.play + 1 }
    for (step, result) in runner.results.enumerated()
    where result.answers != nil || lesson.skippedSteps.contains(step) {
      stepRecords[step] = StepRecord(
        isSkipped: result.answers == nil || result.score?.answer == .skipped,
        answers: result.answers ?? [])
    }
    for (step, score) in runner.firstScores where step < steps {
      guard let grade = score.grade else { continue }
      predictions[step] = PredictionRecord(
        question: score.question, predicted: score.guessed, measured: score.measured, grade: grade)
    }
  }
}
