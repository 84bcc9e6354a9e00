import ClusterSim
import ScenarioFiles

// The methods below simulate learners who don't follow the lesson, by waiting a long time or taking
// wrong actions.
extension LessonProof {
  /// The state at the start of a lesson step, saved from the run with the first seed.
  struct StepStart {
    let runner: LessonRunner
    let simulation: Simulation
    /// How long the step's solution took to reach the goal.
    let elapsed: SimDuration
    let correctChoices: [Int]
    let score: PredictionScore?

    var state: StepState { (runner, simulation) }
  }

  typealias StepState = (runner: LessonRunner, simulation: Simulation)

  /// Plays a step with other actions than its solution. Returns nil if they don't reach the goal.
  mutating func attempt(
    _ act: [TimedAction], from start: StepState, after delay: SimDuration = .zero,
    within limit: SimDuration
  ) -> StepState? {
    var (runner, simulation) = start
    trials += 1
    return play(
      &runner, &simulation, act, after: delay, within: limit, runner.stepName, strict: false
    )
    .map { _ in (runner, simulation) }
  }

  /// Checks that the intended actions give the same result however long the learner waits first.
  mutating func tryThinkTimes(_ stepStart: StepStart) {
    guard let step = stepStart.runner.step else { return }
    for thinking in Self.thinkTimes {
      let what = "act after \(Int(thinking.seconds))s"
      var (runner, simulation) = stepStart.state
      let limit = thinking + stepStart.elapsed + .seconds(20)
      trials += 1
      let stepName = runner.stepName
      let elapsed = play(&runner, &simulation, step.act, after: thinking, within: limit, stepName)
      if elapsed == nil {
        problems.append("\(stepName): '\(what)' does not reach the goal: \(runner.missing)")
      } else if let elapsed, elapsed < thinking {
        problems.append("\(stepName): 'no action' unexpectedly reaches the goal")
      } else {
        compare(runner, simulation, stepStart, what)
      }
    }
  }

  /// Simulates a learner who changes the settings too late. One run changes them during the step's
  /// faults, and another run changes them afterward. The step need not finish, but if it does, the
  /// result must be the same as with the intended actions.
  mutating func tryLateSettings(_ stepStart: StepStart) {
    guard let act = stepStart.runner.step?.act else { return }
    let settings = act.filter(\.action.isSetting)
    let others = act.filter { !$0.action.isSetting }
    guard !settings.isEmpty, let first = others.first, let last = others.last else { return }
    for (what, moment) in [("during", first.at), ("after", last.at)] {
      let what = "a setting changed \(what) the fault"
      let late = settings.map { TimedAction(at: moment + .seconds(1), action: $0.action) }
      var act = others.filter { $0.at <= moment }
      act += late
      act += others.filter { $0.at > moment }
      let limit = stepStart.elapsed + .seconds(10)
      if let end = attempt(act, from: stepStart.state, after: .seconds(2), within: limit) {
        compare(end.runner, end.simulation, stepStart, what)
      }
    }
  }

  /// Tries each wrong action twice. In one trial, it replaces the intended actions. In the other,
  /// the intended actions follow two seconds later.
  mutating func tryWrongActions(_ stepStart: StepStart) {
    guard let step = stepStart.runner.step else { return }
    let delay = SimDuration.seconds(2)
    for press in WrongActions.all(step, stepStart.simulation) {
      var (runner, simulation) = stepStart.state
      runner.predict(.skipped)
      runner.willAct(in: simulation)
      guard press.actions.allSatisfy({ (try? simulation.inject($0)) != nil }) else { continue }
      runner.update(simulation)
      trials += 1
      // If the lesson flagged this action as one that it didn't ask for, the step is blocked until
      // the action is undone, so there is nothing more to test.
      if runner.detour != nil { continue }
      for (what, act) in [(press.name, []), ("\(press.name), then the intended action", step.act)] {
        // Allow extra time after a transient fault, which may delay the goal by up to ten seconds.
        let isTransient = press.actions.contains(where: \.endsByItself)
        let limit = delay + stepStart.elapsed + .seconds(isTransient ? 12 : 5)
        guard let end = attempt(act, from: (runner, simulation), after: delay, within: limit) else {
          continue
        }
        compare(end.runner, end.simulation, stepStart, what)
        if act.isEmpty, press.heals, !step.isUnguided, !step.act.allSatisfy(\.action.endsFault) {
          warnings.append(
            "\(runner.stepName): healing alone (U) reaches the goal; add a goal that rules it out")
        }
      }
    }
  }

  /// Compares a trial run that reached the goal with the run that followed the step's solution.
  /// Reports a problem if the metrics or the correct answer differ.
  private mutating func compare(
    _ runner: LessonRunner, _ simulation: Simulation, _ stepStart: StepStart, _ what: String
  ) {
    let stepName = runner.stepName
    for (index, measure) in measures[runner.stepIndex].enumerated() {
      var tolerance = 0.0
      if index == 0, case .number(_, let maximum, _)? = runner.step?.predict?.kind {
        tolerance = maximum
      }
      let value = runner.value(measure.metric, in: simulation)
      if value.map({ !measure.contains($0, tolerance: tolerance) }) ?? true {
        problems.append(
          "\(stepName): '\(what)' reaches the goal, but \(measure.metric.text) is "
            + "\(measure.metric.unit.words(value)), not \(measure.text)")
      }
    }
    if runner.correctChoices(in: simulation) != stepStart.correctChoices {
      problems.append("\(stepName): '\(what)' reaches the goal, but changes the correct answer")
    }
  }

  /// Warns if a question that is answered with a slider is badly designed. That is the case if
  /// every answer is correct, no answer is correct, the slider starts on the correct answer, or the
  /// correct answer depends on the seed.
  mutating func checkPrediction(_ stepStart: StepStart) {
    guard let predict = stepStart.runner.step?.predict,
      case .number(let metric, let tolerance, let maximum) = predict.kind,
      let values = measures[stepStart.runner.stepIndex].first?.values.sorted(), !values.isEmpty
    else { return }
    let stepName = stepStart.runner.stepName
    let words = metric.unit.words
    let median = values[values.count / 2]
    let margin = Lesson.Prediction.margin(tolerance, maximum)
    if median <= margin, maximum - median <= margin {
      warnings.append("\(stepName): every slider value counts as correct")
    }
    if median > maximum + margin { warnings.append("\(stepName): no slider value is correct") }
    if abs((predict.initialValue ?? maximum / 2) - median) <= margin {
      warnings.append("\(stepName): the slider starts on the correct answer, \(words(median))")
    }
    if let maxDeviation = values.map({ abs($0 - median) }).max(), maxDeviation > margin {
      warnings.append(
        "\(stepName): the tolerance is \(words(tolerance)), but across seeds the correct answer "
          + "differs from its median by up to \(words(maxDeviation))"
      )
    }
  }
}

extension Action {
  fileprivate var isSetting: Bool { if case .set = self { true } else { false } }
}
