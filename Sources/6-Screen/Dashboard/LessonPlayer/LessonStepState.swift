import CellUI

/// What the learner has entered or opened in the present step of a lesson.
struct LessonStepState: Equatable, Sendable {
  /// The answer to a prediction question, as a slider position or a choice index. It is nil until the
  /// learner moves the selection. In a design exercise, it is the index of the selected component.
  var prediction: Int?
  /// The choices in a design exercise, each an index into the possible values of one component.
  var design: [Int] = []
  /// What has been typed: an estimate, a slider's number, or the value of a design's component.
  var typed = InputLine(limit: 30)
  var showsHint = false
  /// The part of the step for which the message view was last opened or closed.
  var place: LessonPlace?

  /// Moves the selection, and forgets what was typed.
  mutating func choose(_ position: Int?) {
    prediction = position
    typed = LessonStepState().typed
  }
}

extension AppState {
  var lessonStep: LessonStepState {
    get { home.lessonStep }
    _modify { yield &home.lessonStep }
  }
}
