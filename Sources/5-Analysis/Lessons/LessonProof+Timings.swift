import ClusterSim
import Formatting
import ScenarioFiles

// A person presses each key at a moment of their own. What a lesson teaches must not depend on it.
extension LessonProof {
  /// The number of timings that `verify-lessons` tries unless it is told otherwise.
  public static let sampleTimings = 4

  /// Plays a scenario's lesson from start to end `timings` times, pressing each key at another
  /// moment every time. Every second play also uses another seed. Each step must end in all plays,
  /// and each question must have an answer that is graded as correct in all of them.
  ///
  /// Returns nil if the scenario has no lesson. Throws `ActionError` if the cluster cannot be built.
  public init?(_ scenario: Scenario, timings: Int) throws(ActionError) {
    guard let lesson = scenario.lesson else { return nil }
    self.init(unplayed: lesson)
    var grades = lesson.steps.map { _ in Grades() }
    guard lesson.steps.contains(where: { $0.design == nil && !$0.endsWithAnswer }) else {
      // A lesson that consists of designs and estimates has no key whose moment matters.
      measures = []
      return
    }
    for timing in 0..<timings {
      var configuration = scenario.configuration
      if !timing.isMultiple(of: 2) { configuration.seed &+= UInt64(timing) }
      var stream = RandomStream(seed: UInt64(timing), purpose: 0)
      var simulation = try Lesson.begin(configuration)
      var runner = LessonRunner(lesson, in: simulation)
      while let step = runner.step {
        if step.endsWithAnswer {
          try Self.answerCorrectly(&runner, &simulation)
          continue
        }
        let presses = Self.presses(step.act, &stream)
        guard try play(presses, &runner, &simulation, seed: configuration.seed) else { break }
        grades[runner.stepIndex].add(runner, simulation)
        if let fresh = try runner.next(in: simulation) { simulation = fresh }
      }
    }
    for (index, grade) in grades.enumerated() where grade.alwaysCorrect?.isEmpty == true {
      problems.append(
        "step \(index + 1): the graded answer depends on the timing or the seed: "
          + grade.measured.joined(separator: ", "))
    }
  }

  /// Adds the trials and the problems of another proof of the same lesson.
  public mutating func include(_ other: LessonProof, onlyAsWarnings: Bool) {
    trials += other.trials
    if onlyAsWarnings { warnings += other.problems } else { problems += other.problems }
  }

  /// Plays one step with these key presses. Returns false if it doesn't end.
  private mutating func play(
    _ presses: [TimedAction], _ runner: inout LessonRunner, _ simulation: inout Simulation,
    seed: UInt64
  ) throws(ActionError) -> Bool {
    trials += 1
    if let design = runner.step?.design {
      guard let values = design.trials.first(where: \.wins)?.values,
        let built = try test(values, runner), !built.0.hasFailed
      else { return false }
      (runner, simulation) = built
      return true
    }
    let moments = presses.map { NumberFormat.duration(seconds: $0.at.seconds) }
    let name = "\(runner.stepName), seed \(seed), keys at \(moments.joined(separator: ", "))"
    if runner.step?.growth != nil { watch(&runner, &simulation, name) }
    guard
      let elapsed = play(
        &runner, &simulation, presses, after: .zero, within: Self.stepTimeout, name)
    else {
      problems.append("\(name): the step does not end: \(runner.missing)")
      return false
    }
    lengths[runner.stepIndex] = max(lengths[runner.stepIndex], elapsed)
    recordMeasurements(runner, simulation, name)
    return true
  }

  /// Times a step's actions as a person might. The first comes after up to 15s, usually sooner. A
  /// wait lasts 70% to 150% of the intended time, and finding the next key takes up to two seconds.
  /// Settings that change together stay together, because one key sets them.
  static func presses(_ act: [TimedAction], _ stream: inout RandomStream) -> [TimedAction] {
    var seconds = 0.2 + 15 * stream.unit() * stream.unit()
    return zip(act.prefix(1) + act, act).enumerated().map { index, pair in
      let (previous, next) = pair
      if next.at > previous.at {
        seconds += (next.at - previous.at).seconds * (0.7 + 0.8 * stream.unit())
      } else if index > 0, !(previous.action.isSetting && next.action.isSetting) {
        seconds += 0.2 + 1.8 * stream.unit()
      }
      return TimedAction(at: .zero + .seconds(seconds), action: next.action)
    }
  }

  /// How one step's question was graded in several plays.
  private struct Grades {
    /// The choices or slider positions that were correct in every play; nil before the first.
    var alwaysCorrect: Set<Int>?
    /// The distinct results, as the learner was told them.
    var measured: [String] = []

    mutating func add(_ runner: LessonRunner, _ simulation: Simulation) {
      guard let kind = runner.step?.predict?.kind, let score = runner.results.last?.score else {
        return
      }
      var correct = runner.correctChoices(in: simulation)
      if case .number(_, let tolerance, let maximum) = kind, let value = score.value {
        let steps = Lesson.Prediction.sliderSteps
        correct = (0...steps).filter {
          abs(maximum * Double($0) / Double(steps) - value)
            <= Lesson.Prediction.margin(tolerance, maximum)
        }
      }
      alwaysCorrect = alwaysCorrect?.intersection(correct) ?? Set(correct)
      if !measured.contains(score.measured) { measured.append(score.measured) }
    }
  }
}
