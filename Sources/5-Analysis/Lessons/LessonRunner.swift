import ClusterSim
import MessageDiagrams
import ScenarioFiles

/// Takes a learner through a lesson's steps. The runner is updated after every frame. Its extensions
/// grade answers, check goals, run designs and growth stages, and replay the learner's run.
public struct LessonRunner {
  public enum Stage: Equatable, Sendable {
    /// A question is awaiting the learner's answer, and the simulation is paused.
    case asking
    /// The load on the system is rising, and the learner may only watch.
    case watching
    /// The learner may act on the cluster until the step's goals are reached.
    case acting
    /// The learner has reached the step's goals. The step's conclusion is shown until the learner
    /// continues.
    case concluding
    case done
  }

  public struct StepResult: Equatable, Sendable {
    public let at: Instant
    /// The conclusion shown at the end of the step. Any metrics in the text have the values that
    /// they had when the goals were reached.
    public let conclusion: String
    public let score: PredictionScore?
    /// The effect of the learner's changes, if the step is about scaling the system.
    public var report: StageReport?
    /// The learner's own result, if the step replays a published one.
    public var ownFigure: String?
    /// What later steps build on: the learner's estimate, the indices of their questions for the
    /// interviewer, or their design's values. Nil if the step's solution was played.
    public fileprivate(set) var answers: [String]?
  }

  /// What belongs to one attempt at a step, and is dropped when the step begins again.
  struct Attempt {
    var answer: PredictionAnswer?
    var answers: [String] = []
    var isSolution = false
    var goals = GoalCheck()
    var design = DesignTest()
    var growth = GrowthRun()
    /// Forks that run the on-call exercise without the learner's actions. They are the baseline for
    /// the learner's result.
    var forks: ShiftForks?
    var twinRuns: TwinRuns?
    var replays: [StepReplay] = []
    /// The run of the step's row, if that was done beforehand.
    var preparedRow: [StepReplay]?
    /// The metrics that the previous step's conclusion quoted, if this step has the same cluster.
    var earlierQuotes: [Metric] = []
  }

  /// What restarting a step or going back doesn't undo, because the learner may have seen the result
  /// by then. Each dictionary is by step index.
  struct Record {
    var firstAnswers: [Int: PredictionAnswer] = [:]
    var firstScores: [Int: PredictionScore] = [:]
    var help: [Int: StageReport.Help] = [:]
  }

  @Indirect public private(set) var lesson: Lesson
  /// The index of the current step. Once all steps are done, it equals the number of steps.
  public private(set) var stepIndex = 0
  public internal(set) var stage = Stage.acting
  /// A result for each step whose goals were reached.
  public private(set) var results: [StepResult] = []
  /// The cluster as it was when the step began.
  public internal(set) var start: Simulation
  /// The simulation's state when the learner first acted in this step. Metrics with the `step` time
  /// window are measured from this state, so it doesn't matter how long the learner waited before
  /// acting.
  var since: Simulation
  @Indirect var attempt = Attempt()
  var record = Record()
  /// The runs of the table's rows, in their order.
  var rowRuns: [StepReplay] = []
  /// The metric history for the chart in the dashboard's first panel. It is shown when a lesson
  /// step is about a component other than the database, such as a queue.
  @Indirect public private(set) var trace = LessonTrace()
  @Indirect public private(set) var timeline: LessonTimeline
  /// The indices of the questions that the learner has put to the interviewer, by step.
  public internal(set) var askedQuestions: [Int: [Int]] = [:]
  /// The conclusion whose picture the last page shows, once the lesson has passed it.
  @Indirect public private(set) var decisiveMoment: Moment?
  /// The learner's latest estimates and design choices, by name.
  public internal(set) var figures: [String: String] = [:]

  public init(_ lesson: Lesson, in simulation: Simulation) {
    self.lesson = lesson
    start = simulation
    since = simulation
    timeline = LessonTimeline(simulation)
    begin(simulation)
  }

  public var step: Lesson.Step? {
    guard lesson.steps.indices.contains(stepIndex) else { return nil }
    var step = lesson.steps[stepIndex]
    if let twinRuns { step.predict = twinRuns.question }
    return step
  }
  /// The runs that the step compares, if it has a twin.
  public var twinRuns: TwinRuns? { attempt.twinRuns }
  /// The help that the learner has had in this step.
  public var help: StageReport.Help? {
    get { record.help[stepIndex] }
    set { record.help[stepIndex] = newValue }
  }
  /// Whether the learner is now working on an unguided step. In such a step, there is no help and
  /// undo is disabled.
  public var isUnguided: Bool { stage == .acting && step?.isUnguided == true }
  /// Whether the simulation is paused. It pauses while a question is open. It also pauses while the
  /// learner reads the conclusion, so that the metrics quoted there match the screen.
  public var isPaused: Bool { stage == .asking || stage == .concluding }
  /// Whether the simulation is running and the current step's goals have not been reached yet.
  public var isRunning: Bool { stage == .watching || stage == .acting }
  /// Whether the lesson can play its own solution now. That of a puzzle is worth seeing even after
  /// the learner has found another.
  public var canSkip: Bool {
    stage == .asking || isRunning || stage == .concluding && step?.puzzle != nil
  }
  /// The number of steps whose goals were reached.
  public var stepsDone: Int { results.count }
  public var isComplete: Bool { results.count == lesson.steps.count }

  /// Returns `text` with each metric placeholder replaced by its current value. The metrics cover
  /// the time since the learner's first action.
  public func text(_ text: LessonText, in simulation: Simulation) -> String {
    text.text(in: simulation, since: since)
  }

  /// Call this before each of the learner's actions. Each call resets the step's metrics. Once the
  /// learner has taken an action that the step asks for, further calls do nothing.
  public mutating func willAct(in simulation: Simulation) {
    followRewind(to: simulation)
    // A load that comes in bursts is judged by the burst that the learner watched.
    if stage == .acting, let growth = step?.growth, growth.period == nil {
      attempt.growth.unchanged = attempt.growth.unchanged ?? simulation
    }
    guard stage == .acting, let step, step.kind == .task || step.shift != nil, step.puzzle == nil,
      !step.isBegun(LessonChanges(from: start, to: simulation), in: simulation)
    else { return }
    since = simulation
  }

  /// If the run continues from before `since` or `start`, that state is no longer part of the run,
  /// and nothing may be measured from it. Only a finished lesson can be rewound to before `start`.
  private mutating func followRewind(to simulation: Simulation) {
    if start.isAhead(of: simulation) { start = simulation }
    if since.isAhead(of: simulation) { since = start }
  }

  public func value(_ metric: Metric, in simulation: Simulation) -> Double? {
    metric.value(in: simulation, since: since)
  }

  /// Checks the simulation against the current step's goals, and ends the step if they are met.
  public mutating func update(_ simulation: Simulation) {
    followRewind(to: simulation)
    trace.addSample(simulation)
    if stage != .done { timeline.addSample(simulation) }
    if stage == .watching, simulation.now >= actingStart { endWatching(simulation) }
    guard stage == .acting, let step else { return }
    if step.growth != nil { return checkGrowth(step, simulation) }
    attempt.forks?.run(until: simulation.now)
    let allHold = checkGoals(step, simulation)
    if let design = step.design { return checkDesign(design, simulation) }
    guard isOver(step, allHold: allHold, simulation) else { return }
    let score = scorePrediction(in: simulation, since: since)
    runReplays(of: step, after: simulation)
    conclude(
      StepResult(
        at: simulation.now, conclusion: conclusion(step, simulation), score: score,
        ownFigure: step.published?.ownFigure(in: simulation, since: since)))
  }

  mutating func conclude(_ result: StepResult) {
    results.append(result)
    results[results.count - 1].answers = attempt.isSolution ? nil : attempt.answers
    stage = .concluding
  }

  private func conclusion(_ step: Lesson.Step, _ simulation: Simulation) -> String {
    let text = text(step.conclude, in: simulation)
    if let puzzle = step.puzzle {
      let count = simulation.actionLog.count - start.actionLog.count
      return text + " "
        + puzzle.review(
          actions: count, isRevealed: help == .solution, beatsRemedy: beatsRemedy)
    }
    guard let shift = step.shift, let forks = attempt.forks else { return text }
    return shift.summary(
      you: OnCall.clientImpact(simulation), baseline: OnCall.clientImpact(forks.baseline),
      best: OnCall.clientImpact(forks.best))
  }

  /// Starts the next lesson step, once the current one is showing its conclusion. If the next step
  /// defines its own cluster, returns a new simulation of that cluster.
  ///
  /// - Parameter hasDiagram: Whether the conclusion has a message diagram.
  public mutating func next(
    in simulation: Simulation, hasDiagram: Bool = false
  ) throws(ActionError) -> Simulation? {
    guard stage == .concluding else { return nil }
    if hasFailed {
      begin(start)
      return nil
    }
    if isAtDecisiveMoment { decisiveMoment = Moment(self, simulation, hasDiagram: hasDiagram) }
    let quotes = quotedMetrics.filter { $0.window != .step }.map(\.metric)
    stepIndex += 1
    var fresh: Simulation?
    if var cluster = step?.cluster {
      cluster.seed = simulation.configuration.seed
      fresh = try Lesson.begin(cluster)
    }
    begin(fresh ?? simulation)
    if fresh == nil { attempt.earlierQuotes = quotes }
    guard let design = step?.design, design.runsAtOnce,
      design.parts.contains(where: { figures[$0.name] != nil })
    else { return fresh }
    let values = design.values(designChoice)
    guard design.isAffordable(values, locations: start.locationNames.count) else { return fresh }
    // If the learner's figures make no valid cluster, the step asks for a design instead.
    return (try? build(values)) ?? fresh
  }

  /// Restarts the step. The caller must reset the cluster to `start`.
  public mutating func restartStep() {
    guard stage != .done else { return }
    results.removeSubrange(min(stepIndex, results.count)...)
    begin(start)
  }

  /// Becomes the runner of an earlier step, which still has to be restarted.
  public mutating func goBack(to earlier: LessonRunner) {
    let record = record
    self = earlier
    self.record = record
  }

  private mutating func begin(_ simulation: Simulation) {
    start = simulation
    since = simulation
    attempt = Attempt()
    askedQuestions[stepIndex] = nil
    guard let step else {
      stage = .done
      return
    }
    if step.cluster != nil { trace = LessonTrace() }
    trace.begin(LessonSubject.of(step), simulation)
    stage = step.predict == nil ? .acting : .asking
    switch step.kind {
    case .task, .replay: break
    case .shift(let shift): attempt.forks = ShiftForks(shift, simulation)
    case .growth(let growth):
      if growth.weakestDiesAt != nil { attempt.growth.weakest = WeakestMachine(of: simulation) }
      if step.predict == nil { stage = .watching }
    case .design, .estimate, .scope: stage = .asking
    case .twin:
      attempt.twinRuns = TwinRuns(of: simulation)
      if twinRuns != nil { stage = .asking }
    }
  }

  /// The ID of the database product that the cluster stands for.
  public var database: String? { (step ?? lesson.steps.last)?.database }

  /// The dashboard panel to keep on screen. The current step's choice overrides the lesson's.
  public var instrument: Instrument? {
    (step ?? lesson.steps.last)?.instrument ?? lesson.instrument
  }
}
