import Dashboard
import Lessons

/// What a learner has achieved in one play of a lesson, or in a part of one.
struct PlayRecord: Equatable {
  var steps = 0
  var isFinished = false
  /// How often the lesson has been begun, counting this play, if it has several sets of numbers.
  var plays = 0
  /// The first answer to each step's question, by step index.
  var predictions: [Int: PredictionRecord] = [:]
  /// The changes that solved the steps of a growth lesson, by step index.
  var design: [Int: StageSolution] = [:]

  /// This record without the answers and the design that `earlier` already had. Storing those again
  /// would overwrite what another instance has stored since.
  func news(since earlier: PlayRecord) -> PlayRecord {
    var news = self
    news.predictions = predictions.filter { earlier.predictions[$0.key] == nil }
    if design == earlier.design { news.design = [:] }
    return news
  }
}

extension PlayRecord {
  init(_ lesson: ActiveLesson) {
    let runner = lesson.runner
    self.init(steps: runner.stepsDone, isFinished: runner.isComplete, design: lesson.changes)
    let hasGrown = LessonProgress.formerStepCounts[lesson.id] != nil
    if steps > 0, hasGrown || !runner.lesson.draws.isEmpty { plays = lesson.play + 1 }
    for (step, score) in runner.firstScores where step < steps {
      guard let grade = score.grade else { continue }
      predictions[step] = PredictionRecord(
        question: score.question, predicted: score.guessed, measured: score.measured, grade: grade)
    }
  }
}
