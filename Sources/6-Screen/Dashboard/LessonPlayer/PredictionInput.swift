import CellUI
import ClusterSim
import Lessons
import ScenarioFiles

/// Tracks the prediction that the learner is entering: a position on a slider or in a list of choices,
/// or a typed number.
enum PredictionInput {
  static let steps = Lesson.Prediction.sliderSteps

  static func position(_ state: AppState, _ predict: Lesson.Prediction) -> Int {
    switch predict.kind {
    case .choices(let choices): return min(choices.count - 1, state.lessonStep.prediction ?? 0)
    case .number(_, _, let maxValue):
      let typed = typedValue(state, predict)
      if typed == nil, let position = state.lessonStep.prediction { return min(steps, position) }
      guard let value = typed ?? predict.initialValue, maxValue > 0 else { return steps / 2 }
      return Int((min(1, value / maxValue) * Double(steps)).rounded())
    }
  }

  /// The typed number. A unit that is still incomplete, as in `2m` before `2ms`, is left out.
  private static func typedValue(_ state: AppState, _ predict: Lesson.Prediction) -> Double? {
    let text = state.lessonStep.typed.text
    let number = String(text.prefix { $0.isNumber || $0 == "." })
    let answer = predict.answer(from: text) ?? predict.answer(from: number)
    return if case .number(let value)? = answer { value } else { nil }
  }

  static func value(_ state: AppState, _ predict: Lesson.Prediction) -> Double {
    guard case .number(_, _, let maxValue) = predict.kind else { return 0 }
    return typedValue(state, predict) ?? maxValue * Double(position(state, predict)) / Double(steps)
  }

  static func answer(_ state: AppState, _ predict: Lesson.Prediction) -> PredictionAnswer {
    switch predict.kind {
    case .choices: .choice(position(state, predict))
    case .number: .number(value(state, predict))
    }
  }
}

extension LessonLines {
  static func verdict(_ score: PredictionScore) -> String {
    if let verdict = score.verdict { return verdict }
    if case .choice = score.answer, score.isCorrect == false {
      return "Wrong: the answer is \"\(score.measured)\"."
    }
    // Panel 1 shows the share that fails.
    let failed = score.failedShare.map { " (\(MetricUnit.share.words($0)) failed)" }
    let measured = score.measured + (failed ?? "")
    return switch score.grade {
    case .right? where score.guessed == score.measured: "Right: \(measured)."
    case .right?: "Right: you said \(score.guessed), it was \(measured)."
    case .close?: "Close: you said \(score.guessed), it was \(measured)."
    case .wrong?: "You said \(score.guessed). It was \(measured)."
    case nil where score.value == nil: "The answer: \(measured)."
    case nil: "It was \(measured)."
    }
  }
}

extension PredictionGrade {
  var mark: Unicode.Scalar {
    switch self {
    case .right: "✓"
    case .close: "~"
    case .wrong: "✗"
    }
  }

  var role: Role {
    switch self {
    case .right: .fresh
    case .close: .stale
    case .wrong: .failed
    }
  }
}
