import ClusterSim
import Formatting
import MessageDiagrams
import ScenarioFiles

/// Runs a lesson. The runner is updated after every frame. It checks the step's goals against the
/// simulation's state at that moment, and doesn't look at past states.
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

  public struct GoalStatus: Equatable, Sendable {
    public let text: String
    public let holds: Bool
  }

  /// A change that the learner made without being asked to by the lesson step. The step can't be
  /// finished until the change is undone.
  public enum Detour: Equatable, Sendable {
    case did(Action)
    /// The learner ended a fault that should have stayed active.
    case ended(Action)
  }

  /// Why a step is still open although its goals have held for long enough.
  public enum Wait: Equatable, Sendable {
    /// What the conclusion asserts has not happened yet.
    case forResult
    /// What it asserts depends on an order search that is still running.
    case forOrders
    /// It has not happened for so long that it probably won't. The text says what was measured.
    case inVain(String)
  }

  /// How long a step waits for what its conclusion asserts before it says that the run differs.
  static let patience = SimDuration.seconds(20)

  public struct StepResult: Equatable, Sendable {
    public let at: Instant
    /// The conclusion shown at the end of the step. Any metrics in the text have the values that
    /// they had when the goals were reached.
    public let conclusion: String
    public let score: PredictionScore?
    /// The effect of the learner's changes, if the step is about scaling the system.
    public var report: StageReport?
    public var replays: [ReplayResult] = []
    /// The learner's own result, if the step replays a published one.
    public var ownFigure: String?
  }

  public let lesson: Lesson
  /// The index of the current step. Once all steps are done, it equals the number of steps.
  public private(set) var stepIndex = 0
  public private(set) var stage = Stage.acting
  /// A result for each step whose goals were reached.
  public private(set) var results: [StepResult] = []
  /// The learner's prediction for the current step.
  public private(set) var answer: PredictionAnswer?
  /// The learner's first answer in each step, and its score, by step index. Restarting a step keeps
  /// both, because the learner may have seen the result by then.
  private var firstAnswers: [Int: PredictionAnswer] = [:]
  public private(set) var firstScores: [Int: PredictionScore] = [:]
  public private(set) var goals: [GoalStatus] = []
  /// The cluster as it was when the step began.
  public private(set) var start: Simulation
  /// The simulation's state when the learner first acted in this step. Metrics with the `step` time
  /// window are measured from this state, so it doesn't matter how long the learner waited before
  /// acting.
  private(set) var since: Simulation
  public private(set) var detour: Detour?
  public private(set) var wait: Wait?
  private var weakest: WeakestMachine?
  /// The metric history for the chart in the dashboard's first panel. It is shown when a lesson
  /// step is about a component other than the database, such as a queue.
  public private(set) var trace = LessonTrace()
  public private(set) var timeline: LessonTimeline
  private var heldSince: Instant?
  /// Whether the cluster that the learner designed missed its goals. If so, the step restarts when
  /// the learner continues.
  public private(set) var hasFailed = false
  /// Describes the missed goals and when they were first missed.
  public private(set) var failureSummary = ""
  private var firstMissAt: Instant?
  /// Forks that run the on-call exercise without the learner's actions. They are the baseline for
  /// the learner's result.
  private var forks: ShiftForks?
  /// The score of the learner's prediction, if the lesson step is about scaling. In such a step,
  /// the prediction is scored before the learner makes any changes, rather than when the step ends.
  public private(set) var earlyScore: PredictionScore?
  /// The time up to which the step's scheduled load changes have been applied, measured from the
  /// start of the step.
  private var loadedThrough: SimDuration?
  /// The last time at which a machine was starting, restarting or leaving. Only lesson steps about
  /// scaling use it.
  private var lastChangeAt: Instant?
  /// Whether the learner's last change to the machines has had time to take effect, but the step's
  /// goals were still not met.
  public private(set) var needsAnotherChange = false
  /// A copy of the simulation from the moment when all of the step's goals were first met. Only
  /// steps about scaling use it.
  private var settled: Simulation?
  /// The system as the learner last saw it before they changed it, in a step about scaling.
  private var unchanged: Simulation?
  /// The help that the learner has had in this step. A restart of the step doesn't undo it.
  public var help: StageReport.Help?
  /// The indices of the questions that the learner has put to the interviewer, by step.
  public private(set) var askedQuestions: [Int: [Int]] = [:]
  /// The conclusion whose picture the last page shows, once the lesson has passed it.
  public private(set) var decisiveMoment: Moment?
  /// The learner's latest estimates and design choices, by name.
  public private(set) var figures: [String: String] = [:]
  /// The runs that the step compares, if it has a twin.
  public private(set) var twinRuns: TwinRuns?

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
  /// The most that the system may cost in this step, in dollars per month; nil if there is no
  /// limit.
  public var budget: Int? { step?.growth?.budget }
  /// The time from which the learner may act in this step.
  public var actingStart: Instant { start.now + (step?.growth?.watchDuration ?? .zero) }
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
      unchanged = unchanged ?? simulation
    }
    guard stage == .acting, let step, step.design == nil, step.growth == nil, step.puzzle == nil,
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

  /// Returns the load increases that the lesson step has scheduled between the previous call and
  /// `now`. The caller must inject these actions.
  public mutating func takeDueLoad(at now: Instant) -> [Action] {
    guard isRunning, let growth = step?.growth, now >= start.now else { return [] }
    defer { loadedThrough = now - start.now }
    let load = growth.load(after: loadedThrough, through: now - start.now)
    guard let delay = growth.weakestDiesAt, loadedThrough ?? .zero < delay else { return load }
    weakest?.run(until: min(now, start.now + delay))
    guard now >= start.now + delay, let name = weakest?.name else { return load }
    return load + [.kill(host: name)]
  }

  /// Whether the step is stuck until the learner acts. This happens if the learner made a change
  /// that must be undone, if the run contradicts the conclusion, or if the system is over budget
  /// and no machine is still starting or leaving.
  public func isBlocked(_ simulation: Simulation) -> Bool {
    if case .inVain? = wait { return true }
    return detour != nil
      || budget.map { simulation.monthlyPrice > $0 && !simulation.isChanging } == true
  }

  func value(_ metric: Metric, in simulation: Simulation) -> Double? {
    metric.value(in: simulation, since: since)
  }

  /// Returns the indices of the multiple-choice answers that are correct in the simulation's
  /// current state.
  func correctChoices(in simulation: Simulation) -> [Int] {
    guard case .choices(let choices)? = step?.predict?.kind else { return [] }
    return choices.indices.filter {
      step?.growth == nil
        ? choices[$0].isTrue(in: simulation, since: since)
        : choices[$0].isTrue(in: since, since: start)
    }
  }

  /// Returns the fraction of the step's hold duration that has elapsed, from 0 to 1. Nil if the
  /// step's goals don't have to hold for any length of time.
  public func holdProgress(at now: Instant) -> Double? {
    guard let step, step.holdDuration > .zero else { return nil }
    guard let heldSince else { return 0 }
    return min(1, max(0, (now - heldSince).seconds / step.holdDuration.seconds))
  }

  /// Records the learner's prediction. Does nothing if no question is open or the answer is of the
  /// wrong kind.
  public mutating func predict(_ answer: PredictionAnswer) {
    if stage == .asking, let step, step.isOnWhiteboard { return write(answer, for: step) }
    guard stage == .asking, let kind = step?.predict?.kind else { return }
    switch (kind, answer) {
    case (.choices(let choices), .choice(let index)) where choices.indices.contains(index): break
    case (.number, .number(let value)) where value.isFinite: break
    case (_, .skipped): break
    case (.choices, _), (.number, _): return
    }
    if let twinRuns { return conclude(with: answer, score: twinRuns.score(answer)) }
    self.answer = answer
    if firstAnswers[stepIndex] == nil { firstAnswers[stepIndex] = answer }
    stage = step?.growth == nil ? .acting : .watching
  }

  /// Scores the step's prediction, and also the first one if that has no score yet.
  private mutating func scorePrediction(in simulation: Simulation, since: Simulation)
    -> PredictionScore?
  {
    guard let predict = step?.predict else { return nil }
    if firstScores[stepIndex] == nil, let first = firstAnswers[stepIndex] {
      firstScores[stepIndex] = predict.score(first, in: simulation, since: since)
    }
    return predict.score(answer ?? .skipped, in: simulation, since: since)
  }

  /// Takes an estimate or a question for the interviewer, and ends the step once it is complete.
  private mutating func write(_ answer: PredictionAnswer, for step: Lesson.Step) {
    var asked = askedQuestions[stepIndex] ?? []
    switch (answer, step.estimate) {
    case (.number(let value), let estimate?) where value > 0:
      figures[estimate.label] = NumberFormat.trimmed(value, 0)
    case (.choice(let index), nil) where step.scope.indices.contains(index):
      guard !asked.contains(index) else { return }
      asked.append(index)
      askedQuestions[stepIndex] = asked
      guard questionsLeft == 0 else { return }
    case (.skipped, _): break
    case (.number, _), (.choice, _): return
    }
    conclude(with: answer, score: step.estimate?.score(answer) ?? step.scope.score(asked: asked))
  }

  /// Ends a step that only asks a question.
  private mutating func conclude(with answer: PredictionAnswer, score: PredictionScore?) {
    guard let step else { return }
    self.answer = answer
    if firstAnswers[stepIndex] == nil {
      firstAnswers[stepIndex] = answer
      firstScores[stepIndex] = score
    }
    results.append(
      StepResult(at: start.now, conclusion: text(step.conclude, in: start), score: score))
    stage = .concluding
  }

  /// How many more questions the learner may put to the interviewer in this step.
  public var questionsLeft: Int {
    (step?.scope.count(where: \.isNeeded) ?? 0) - (askedQuestions[stepIndex]?.count ?? 0)
  }

  /// For each part of the step's design, the index of the value with which the learner starts.
  public var designChoice: [Int] { step?.design?.choice(following: figures) ?? [] }

  /// Builds the cluster that the learner designed, and returns a new simulation of it. Returns nil
  /// if this step is not a design exercise.
  ///
  /// Throws `ActionError` if the cluster cannot be built.
  public mutating func build(_ values: [String]) throws(ActionError) -> Simulation? {
    guard stage == .asking, let design = step?.design else { return nil }
    let cluster: ClusterConfiguration
    do { cluster = try design.cluster(values, from: start.configuration) } catch {
      throw ActionError(error.message)
    }
    let simulation = try Simulation(cluster)
    for (part, value) in zip(design.parts, values) { figures[part.what] = value }
    start = simulation
    since = simulation
    stage = .acting
    return simulation
  }

  /// At the end of the run, checks whether the learner's design has met its goals. If it hasn't,
  /// `failureSummary` includes the time at which a goal was first missed.
  private mutating func checkDesign(_ design: Design, _ simulation: Simulation) {
    let missed = goals.filter { !$0.holds }
    // Ignore missed goals in the first five seconds of the run, when there is too little data to
    // judge them.
    let first = Instant.zero + .seconds(5)
    if !missed.isEmpty, firstMissAt == nil, simulation.now > first { firstMissAt = simulation.now }
    guard simulation.now >= Instant.zero + design.length, let step else { return }
    stage = .concluding
    if !missed.isEmpty {
      hasFailed = true
      let began = firstMissAt ?? simulation.now
      failureSummary =
        "\(plural(missed.count, "Goal")) missed: "
        + missed.map(\.text).joined(separator: "; ")
        + (began < first + .seconds(1)
          ? ". The design missed a goal from the start."
          : ". The design first missed a goal after \(Int(began.seconds))s.")
    } else {
      results.append(
        StepResult(
          at: simulation.now, conclusion: text(step.conclude, in: simulation), score: nil))
    }
  }

  /// Checks the simulation against the current step's goals, and ends the step if they are met.
  public mutating func update(_ simulation: Simulation) {
    followRewind(to: simulation)
    trace.addSample(simulation)
    if stage != .done { timeline.addSample(simulation) }
    if stage == .watching, simulation.now >= actingStart {
      earlyScore = scorePrediction(in: simulation, since: start)
      since = simulation
      stage = .acting
    }
    guard stage == .acting, let step else { return }
    if step.growth != nil { return checkGrowth(step, simulation) }
    forks?.run(until: simulation.now)
    // Accept any action by default. The check below is skipped for lessons in the legacy format,
    // which doesn't list the actions for each step.
    var isOnTrack = true
    if lesson.proof == nil {
      let changes = LessonChanges(from: start, to: simulation)
      detour =
        step.detour(changes, in: simulation) ?? step.disturbance(from: start.now, in: simulation)
      isOnTrack = detour == nil || step.isBegun(changes, in: simulation)
    }
    if let puzzle = step.puzzle {
      let actions = simulation.actionLog.dropFirst(start.actionLog.count).map(\.action)
      detour = actions.first { !puzzle.allows($0) }.map { .did($0) }
    }
    var allHold = detour == nil
    goals = step.goals.map { goal in
      func holds(_ now: Simulation) -> Bool {
        goal.condition.status(in: now, since: now.now > start.now ? since : start).holdsNow
      }
      // Actions that the step didn't ask for earn no credit. Until the learner is on track, a goal
      // counts only if it already held when the step began.
      let holds = holds(simulation) && (isOnTrack || holds(start))
      allHold = allHold && holds
      return GoalStatus(text: text(goal.text, in: simulation), holds: holds)
    }
    if let design = step.design { return checkDesign(design, simulation) }
    let isDue = hasHeld(allHold, for: step.holdDuration, at: simulation.now)
    wait = isDue ? wait(for: step, in: simulation) : nil
    guard isDue, wait == nil else { return }
    let score = scorePrediction(in: simulation, since: since)
    results.append(
      StepResult(
        at: simulation.now, conclusion: conclusion(step, simulation), score: score,
        replays: step.replays.compactMap { ReplayResult($0, of: simulation) },
        ownFigure: step.published?.ownFigure(in: simulation, since: since)))
    stage = .concluding
  }

  /// Returns nil if the step's conclusion is true of the run so far.
  private func wait(for step: Lesson.Step, in simulation: Simulation) -> Wait? {
    guard let status = step.expectation?.status(in: simulation, since: since), !status.holdsNow
    else { return waitForTwin(in: simulation) }
    if simulation.orderSearches.isSearching { return .forOrders }
    if let mistake = step.wrongRequest(in: simulation, after: start) { return .inVain(mistake) }
    guard let heldSince, simulation.now - heldSince > step.holdDuration + Self.patience else {
      return .forResult
    }
    let missed = status.clauses.filter { !$0.holds }
    return .inVain(
      missed.map { "expected \($0.text), measured \($0.measured)" }.joined(separator: "; "))
  }

  /// Keeps the step open if the next one would compare two runs that prove nothing. The replays are
  /// costly, so that verdict stands for as long as the goals hold.
  private func waitForTwin(in simulation: Simulation) -> Wait? {
    guard lesson.steps.dropFirst(stepIndex + 1).first?.comparesTwin == true else { return nil }
    if case .inVain? = wait { return wait }
    return TwinRuns(of: simulation) != nil
      ? nil : .inVain("the partition is not the only reason for the stale read")
  }

  /// Checks the goals and the budget of a step about scaling. The step can't finish while a machine
  /// is starting or leaving, so that its report describes the finished system.
  private mutating func checkGrowth(_ step: Lesson.Step, _ simulation: Simulation) {
    guard let budget else { return }
    goals = step.goals.map {
      GoalStatus(
        text: text($0.text, in: simulation),
        holds: $0.condition.status(in: simulation, since: since).holdsNow)
    }
    let price = simulation.monthlyPrice
    goals.append(
      GoalStatus(
        text: "budget \(NumberFormat.dollars(budget)) a month, now \(NumberFormat.dollars(price))",
        holds: price <= budget))
    if let missing = missingTier(in: simulation, where: { $0 == .serving }), !simulation.isChanging
    {
      goals.insert(GoalStatus(text: "a working \(missing.title)", holds: false), at: 0)
    }
    let allHold =
      goals.allSatisfy(\.holds) && !simulation.isChanging && simulation.now >= actingStart
    if simulation.isChanging {
      (lastChangeAt, needsAnotherChange) = (simulation.now, false)
    } else if let lastChangeAt, !allHold, simulation.now > lastChangeAt + GrowthStage.settlingTime {
      needsAnotherChange = true
    }
    let isDone = hasHeld(allHold, for: step.holdDuration, at: simulation.now)
    if heldSince == simulation.now { settled = simulation }
    guard isDone, let settled else { return }
    results.append(
      StepResult(
        at: simulation.now, conclusion: text(step.conclude, in: simulation), score: earlyScore,
        report: StageReport(
          before: unchanged ?? since, settled: settled, after: simulation,
          goalMetrics: step.goals.flatMap(\.text.metrics), explanations: lesson.explanations,
          par: step.growth?.par, help: help)))
    stage = .concluding
  }

  /// Records whether the goals hold now, and returns true once they have held for `duration`.
  private mutating func hasHeld(_ allHold: Bool, for duration: SimDuration, at now: Instant) -> Bool
  {
    guard allHold else {
      heldSince = nil
      return false
    }
    // Start timing now if the goals have only just begun to hold, or if a rewind has left
    // `heldSince` in the future.
    let began = min(heldSince ?? now, now)
    heldSince = began
    return now - began >= duration
  }

  private func conclusion(_ step: Lesson.Step, _ simulation: Simulation) -> String {
    if let puzzle = step.puzzle {
      return text(step.conclude, in: simulation) + " "
        + puzzle.review(of: step, from: start, to: simulation, isRevealed: help == .solution)
    }
    guard let shift = step.shift, let forks else { return text(step.conclude, in: simulation) }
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
    stepIndex += 1
    help = nil
    var fresh: Simulation?
    if var cluster = step?.cluster {
      cluster.seed = simulation.configuration.seed
      fresh = try Lesson.begin(cluster)
    }
    begin(fresh ?? simulation)
    guard let design = step?.design, design.runsAtOnce,
      design.parts.contains(where: { figures[$0.what] != nil })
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

  private mutating func begin(_ simulation: Simulation) {
    start = simulation
    since = simulation
    detour = nil
    wait = nil
    if let step { trace.begin(LessonSubject.of(step), simulation) }
    forks = step?.shift.map { ShiftForks($0, simulation) }
    weakest = step?.growth?.weakestDiesAt.map { _ in WeakestMachine(of: simulation) }
    answer = nil
    heldSince = nil
    firstMissAt = nil
    hasFailed = false
    failureSummary = ""
    goals = []
    earlyScore = nil
    loadedThrough = nil
    settled = nil
    unchanged = nil
    (lastChangeAt, needsAnotherChange) = (nil, false)
    askedQuestions[stepIndex] = nil
    twinRuns = step?.comparesTwin == true ? TwinRuns(of: simulation) : nil
    let isAsked = step?.predict != nil || step?.design != nil || step?.isOnWhiteboard == true
    stage = step == nil ? .done : isAsked ? .asking : step?.growth == nil ? .acting : .watching
  }
}

extension PublishedResult {
  func ownFigure(in simulation: Simulation, since start: Simulation) -> String {
    let words = yours.text(in: simulation, since: start)
    guard let metric = shareOfWrites, let count = metric.value(in: simulation, since: start) else {
      return words
    }
    var writes = Int(simulation.metrics.total.writeLatency.count)
    if case .measured(_, .part(_, .step)) = metric {
      writes -= Int(start.metrics.total.writeLatency.count)
    }
    return "\(NumberFormat.percent(count / Double(max(1, writes)))): "
      + "\(metric.unit.words(count)) of \(NumberFormat.count(writes)) \(words)"
  }
}

extension LessonRunner {
  /// The dashboard panel to keep on screen. The current step's choice overrides the lesson's.
  public var instrument: Instrument? {
    (step ?? lesson.steps.last)?.instrument ?? lesson.instrument
  }
}
