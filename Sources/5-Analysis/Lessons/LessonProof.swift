import ClusterSim
import ScenarioFiles

/// An automated test that plays a lesson without a learner. Each step's intended actions must reach
/// the step's goals on every seed, however long the learner waits before acting.
///
/// Doing nothing must not reach the goals, and neither must the wrong approaches that the lesson
/// lists (its bypasses). If any other wrong action reaches the goals, it must produce the same
/// metrics as the intended actions. Otherwise the step's conclusion would not match what the
/// learner saw.
public struct LessonProof: Equatable, Sendable {
  /// The measured values of a metric that a lesson step's text mentions. There is one value per
  /// seed, taken at the end of the step.
  public struct Measure: Equatable, Sendable {
    public let metric: Metric
    public private(set) var values: [Double]

    public var text: String { metric.unit.medianAndRange(of: values) }

    fileprivate mutating func add(_ value: Double) { values.append(value) }

    /// Whether `value` is close to the range of values measured with different seeds. A few seeds
    /// understate the true variation, so the range is first widened at each end by at least its own
    /// width.
    func contains(_ value: Double, tolerance: Double) -> Bool {
      guard let first = values.min(), let last = values.max() else { return true }
      let minSlack = metric.unit == .share ? 0.03 : last == 0 ? 2 : last * 0.15
      let slack = max(last - first, minSlack, tolerance)
      return value >= first - slack && value <= last + slack
    }
  }

  /// For each lesson step, the measured values of the metrics that its text mentions.
  public internal(set) var measures: [[Measure]]
  /// For each step, the longest time that its solution took to reach the goals in any trial.
  public internal(set) var lengths: [SimDuration]
  public struct Answer: Equatable, Sendable {
    public let question: String
    public let text: String
  }

  /// The right answer to each step's question, by step index, as the first seed gives it.
  public private(set) var answers: [Int: Answer] = [:]
  public internal(set) var trials = 0
  /// One line per problem found.
  public internal(set) var problems: [String] = []
  /// One warning for each prediction question in the lesson that is unlikely to teach the learner
  /// anything.
  public internal(set) var warnings: [String] = []
  /// The ways in which the lesson could grade a learner wrongly, or pass one who did nothing. They
  /// don't affect `holds` until `resolveDoubts` makes problems of them.
  public internal(set) var doubts: [String] = []
  public var holds: Bool { problems.isEmpty }

  public mutating func resolveDoubts(asWarnings: Bool) {
    if asWarnings { warnings += doubts } else { problems += doubts }
    doubts = []
  }

  public static let seeds: [UInt64] = [1, 2, 3, 4, 5]
  /// The delays before the simulated learner acts: one for a quick learner and one for a slow
  /// learner.
  static let thinkTimes = [SimDuration.zero, .seconds(40)]
  /// The number of seeds used to test a lesson's bypasses (wrong approaches that must not pass). A
  /// few suffice, because a bypass that works on one seed usually works on all. Scaling steps use
  /// every seed instead, because a system near its capacity can pass by chance.
  static let bypassSeedCount = 2
  /// The interval between updates of the lesson runner. It matches a dashboard that draws ten
  /// frames per second.
  public static let frame = SimDuration.milliseconds(100)
  /// How long the lesson's solution may take to reach a step's goals.
  public static let stepTimeout = SimDuration.seconds(120)

  init(unplayed lesson: Lesson) {
    measures = lesson.steps.map { step in
      var metrics: [Metric] = []
      if case .number(let metric, _, _)? = step.predict?.kind { metrics = [metric] }
      if step.growth != nil { metrics.append(.measured(name: "price", of: .part(nil, .run))) }
      for metric in step.conclude.metrics where !metrics.contains(metric) {
        if case .measured = metric { metrics.append(metric) }
      }
      return metrics.map { Measure(metric: $0, values: []) }
    }
    lengths = lesson.steps.map { _ in .zero }
  }

  /// Runs all tests of a scenario's lesson on each seed. Returns nil if the scenario has no lesson.
  ///
  /// Throws `ActionError` if the cluster cannot be built.
  ///
  /// - Parameter takesDetours: Whether each step is also played with wrong actions, late, and on other nodes.
  public init?(_ scenario: Scenario, seeds: [UInt64] = seeds, takesDetours: Bool = true)
    throws(ActionError)
  {
    guard let lesson = scenario.lesson else { return nil }
    self.init(unplayed: lesson)
    doubts = lesson.calculationDoubts
    // For the first seed, save the state at the start of each lesson step. Later tests start from
    // these states to check what happens when a learner does something unexpected.
    var stepStarts: [StepStart] = []
    for (seedIndex, seed) in seeds.enumerated() {
      var configuration = scenario.configuration
      configuration.seed = seed
      var simulation = try Lesson.begin(configuration)
      var runner = LessonRunner(lesson, in: simulation)
      // Vary the learner's think time from seed to seed.
      let delay = SimDuration.seconds(Double(1 + seedIndex * 2 % 5))
      steps: while let step = runner.step {
        let name = "\(runner.stepName), seed \(seed)"
        switch step.kind {
        case .replay, .estimate, .scope, .twin:
          if step.kind == .replay { checkReplay(runner, name) }
          var answered = runner
          answered.predict(.skipped)
          noteAnswer(answered)
          try Self.answerCorrectly(&runner, &simulation)
          continue
        case .design(let design):
          guard try play(design, &runner, &simulation, seedIndex, name) else { break steps }
          continue
        case .growth: watch(&runner, &simulation, name)
        case .task, .shift: break
        }
        let before = (runner: runner, simulation: simulation)
        trials += 1
        let elapsed = play(
          &runner, &simulation, step.act, after: delay, within: Self.stepTimeout, name)
        guard let elapsed else {
          problems.append("\(name): the intended actions don't reach the goal: \(runner.missing)")
          suggestWaiting(before.runner, before.simulation)
          break
        }
        lengths[runner.stepIndex] = max(lengths[runner.stepIndex], elapsed)
        recordMeasurements(runner, simulation, name)
        noteAnswer(runner)
        let startsDetours = seedIndex == 0 && takesDetours
        if startsDetours {
          stepStarts.append(
            StepStart(
              runner: before.runner, simulation: before.simulation, elapsed: elapsed,
              correctChoices: runner.correctChoices(in: simulation),
              score: runner.results.last?.score))
        }
        if seedIndex < Self.bypassSeedCount || step.growth != nil {
          // Also check that the goal isn't reached if the learner does nothing. Among the
          // detours, `tryThinkTimes` checks this.
          let nothing = startsDetours ? [] : [Lesson.Bypass(name: "no action", actions: [])]
          for bypass in nothing + step.bypasses {
            var (runner, simulation) = before
            trials += 1
            let last = bypass.actions.last?.at ?? .zero
            let limit = max(elapsed, (last - .zero) + delay + step.holdDuration) + .seconds(5)
            if play(&runner, &simulation, bypass.actions, after: delay, within: limit, name) != nil
            {
              problems.append("\(name): '\(bypass.name)' unexpectedly reaches the goal")
            }
          }
        }
        if let fresh = try runner.next(in: simulation) { simulation = fresh }
      }
    }
    for stepStart in stepStarts {
      tryThinkTimes(stepStart)
      checkPrediction(stepStart)
      checkPuzzle(stepStart)
      // Skip the tests of wrong actions if the step is about scaling the system, because such a
      // step accepts any change that works.
      guard stepStart.runner.step?.growth == nil else { continue }
      tryWrongActions(stepStart)
      tryLateSettings(stepStart)
      tryOtherNodes(stepStart)
    }
  }

  /// Notes what a concluded step has graded as right, with its number if it is a choice.
  private mutating func noteAnswer(_ runner: LessonRunner) {
    guard answers[runner.stepIndex] == nil, let score = runner.results.last?.score else { return }
    var answer = score.measured
    if case .choices(let choices)? = runner.step?.predict?.kind,
      let index = choices.firstIndex(where: { $0.text == answer })
    {
      answer = "choice \(index + 1), \(answer)"
    }
    answers[runner.stepIndex] = Answer(question: score.question, text: answer)
  }

  /// Finishes a step that only asks a question, and begins the next one.
  static func answerCorrectly(
    _ runner: inout LessonRunner, _ simulation: inout Simulation
  ) throws(ActionError) {
    runner.predict(runner.step?.estimate.map { .number($0.answer) } ?? .skipped)
    if let fresh = try runner.next(in: simulation) { simulation = fresh }
  }

  /// Checks a step's question and conclusion against the replay of the solutions so far.
  private mutating func checkReplay(_ runner: LessonRunner, _ name: String) {
    var runner = runner
    runner.predict(.skipped)
    trials += 1
    guard let replay = runner.replays.first?.simulation else { return }
    recordMeasurements(runner, replay, name)
    if let miss = runner.step?.expectation?.miss(in: replay, since: runner.since) {
      problems.append("\(name): `expect` does not hold in the replay: \(miss)")
    }
  }

  /// Tells the author if a solution that fails would work with pauses between its actions.
  private mutating func suggestWaiting(_ runner: LessonRunner, _ simulation: Simulation) {
    guard let act = runner.step?.act, act.count > 1 else { return }
    let note =
      "\(runner.stepName): `act` works with 3s between its actions; "
      + "delay one as in `{at: 3s, read: KEY}`"
    guard !warnings.contains(note) else { return }
    var (runner, simulation) = (runner, simulation)
    let spaced = act.enumerated().map {
      TimedAction(at: $1.at + .seconds(3 * Double($0)), action: $1.action)
    }
    if play(&runner, &simulation, spaced, after: .zero, within: Self.stepTimeout, "", strict: false)
      != nil
    {
      warnings.append(note)
    }
  }

  /// Runs the first part of a scaling step, in which the load rises and the learner may only watch.
  mutating func watch(
    _ runner: inout LessonRunner, _ simulation: inout Simulation, _ name: String
  ) {
    runner.predict(.skipped)
    var playback = Playback([], from: simulation.now, until: Instant(nanoseconds: .max))
    while runner.stage == .watching, playback.playFrame(&runner, &simulation) {}
    report(playback, name)
  }

  private mutating func report(_ playback: Playback, _ name: String) {
    problems += playback.refusals.map { "\(name): \($0.action.text): \($0.error.message)" }
  }

  /// Tests a design exercise by running its sample designs. Some are expected to meet the goals,
  /// and others to miss them. The lesson then continues with the first design that met the goals.
  /// Returns false if none did.
  private mutating func play(
    _ design: Design, _ runner: inout LessonRunner, _ simulation: inout Simulation,
    _ seedIndex: Int,
    _ name: String
  ) throws(ActionError) -> Bool {
    let before = runner
    var winner: (LessonRunner, Simulation)?
    var maxed: [String]?
    for trial in design.trials where winner == nil || seedIndex < Self.bypassSeedCount {
      trials += 1
      guard let (runner, cluster) = try test(trial.values, before) else { return false }
      if runner.hasFailed == trial.wins {
        problems.append(
          "\(name): '\(trial.name)' \(trial.wins ? "loses" : "wins"). \(runner.failureSummary)")
      }
      if trial.wins, !runner.hasFailed, winner == nil {
        winner = (runner, cluster)
        maxed = design.maxedOut(like: trial.values, locations: cluster.locationNames.count)
      }
    }
    guard let winner else { return false }
    if seedIndex == 0, let maxed, let trial = try test(maxed, before), !trial.0.hasFailed {
      problems.append(
        "\(name): the most expensive design also reaches the goal, so there is no trade-off")
    }
    // A design that only runs the learner's estimate passes if the estimate is right.
    let estimated = before.knownEstimates.map(\.label)
    if seedIndex == 0, !design.parts.allSatisfy({ estimated.contains($0.name) }) {
      let values = design.values(before.designChoice)
      trials += 1
      if design.isAffordable(values, locations: simulation.locationNames.count),
        (try? test(values, before))?.0.hasFailed == false
      {
        doubts.append("\(name): the design reaches the goal with its starting values")
      }
    }
    (runner, simulation) = winner
    lengths[runner.stepIndex] = design.length
    recordMeasurements(runner, simulation, name)
    if let fresh = try runner.next(in: simulation) { simulation = fresh }
    return true
  }

  /// Builds a cluster from the given design choices, and runs it until its goals have been checked.
  func test(
    _ values: [String], _ before: LessonRunner
  ) throws(ActionError) -> (LessonRunner, Simulation)? {
    var runner = before
    // The step may have begun by running the learner's earlier figures.
    runner.restartStep()
    guard var cluster = try runner.build(values) else { return nil }
    while runner.stage == .acting {
      cluster.run(until: cluster.now + .milliseconds(500))
      runner.update(cluster)
    }
    return (runner, cluster)
  }

  /// Plays a step. Returns how long it took, or nil if its goals are not reached within `limit`.
  mutating func play(
    _ runner: inout LessonRunner, _ simulation: inout Simulation, _ actions: [TimedAction],
    after delay: SimDuration, within limit: SimDuration, _ name: String, strict: Bool = true
  ) -> SimDuration? {
    runner.predict(.skipped)
    let start = simulation.now
    var playback = Playback(actions, from: start + delay, until: start + limit)
    while playback.playFrame(&runner, &simulation), strict || playback.refusals.isEmpty {}
    if strict { report(playback, name) }
    let hasEnded = runner.stage == .concluding && (strict || playback.refusals.isEmpty)
    return hasEnded ? simulation.now - start : nil
  }

  /// Records the metrics measured in this step. Reports a problem unless the step's question has
  /// exactly one correct answer.
  mutating func recordMeasurements(_ runner: LessonRunner, _ simulation: Simulation, _ name: String)
  {
    for index in measures[runner.stepIndex].indices {
      let metric = measures[runner.stepIndex][index].metric
      if let value = runner.value(metric, in: simulation) {
        measures[runner.stepIndex][index].add(value)
      } else {
        problems.append("\(name): \(metric.text) is not measured")
      }
    }
    if let miss = runner.replays.first?.row?.miss {
      problems.append("\(name): the row's `expect` does not hold: \(miss)")
    }
    if let par = runner.step?.growth?.par, simulation.monthlyPrice > par {
      problems.append(
        "\(name): the solution costs $\(simulation.monthlyPrice), more than the `par`")
    }
    switch runner.step?.predict?.kind {
    case .choices?:
      let correctCount = runner.correctChoices(in: simulation).count
      if correctCount != 1 {
        problems.append("\(name): the prediction has \(correctCount) correct choices; expected 1")
      }
    case .number(let metric, _, let maximum)?:
      if let value = runner.value(metric, in: simulation), value > maximum {
        problems.append(
          "\(name): the correct answer, \(metric.unit.words(value)), exceeds the slider's `max`")
      }
    case nil: break
    }
  }
}

extension MetricUnit {
  /// Such as `67% [66% .. 70%]`.
  func medianAndRange(of values: [Double]) -> String {
    let sorted = values.sorted()
    guard let first = sorted.first, let last = sorted.last else { return "nothing measured" }
    return "\(words(sorted[sorted.count / 2])) [\(words(first)) .. \(words(last))]"
  }
}

extension LessonRunner {
  /// The current step as a problem names it.
  var stepName: String { "step \(stepIndex + 1)" }

  /// What keeps the step from ending.
  var missing: String {
    switch wait {
    case .inVain(let measured)?: measured
    case .forResult?, .forOrders?: "`expect` does not hold"
    case nil: goals.filter { !$0.holds }.map(\.text).joined(separator: "; ")
    }
  }
}
