import ClusterSim
import Formatting
import ScenarioFiles

// The rules of a step in which the learner grows a system.
extension LessonRunner {
  struct GrowthRun {
    var earlyScore: PredictionScore?
    /// The time up to which the step's scheduled load changes have been applied, measured from the
    /// start of the step.
    var loadedThrough: SimDuration?
    var weakest: WeakestMachine?
    /// The last time at which a machine was starting, restarting or leaving.
    var lastChangeAt: Instant?
    var needsAnotherChange = false
    /// The simulation at the moment when all of the step's goals were first met.
    var settled: Simulation?
    /// The system as the learner last saw it before they changed it.
    var unchanged: Simulation?
  }

  /// The score of the prediction, which is known before the learner makes any change.
  public var earlyScore: PredictionScore? { attempt.growth.earlyScore }
  /// Whether the learner's last change to the machines has had time to take effect, but the step's
  /// goals were still not met.
  public var needsAnotherChange: Bool { attempt.growth.needsAnotherChange }
  /// The most that the system may cost in this step, in dollars per month; nil if there is no
  /// limit.
  public var budget: Int? { step?.growth?.budget }
  /// The time from which the learner may act in this step.
  public var actingStart: Instant { start.now + (step?.growth?.watchDuration ?? .zero) }

  /// When a change is made that the learner asks for while the load still rises, or else nil. The
  /// prediction is about the system as it was, so the run skips ahead to the end of the rise.
  public func postponedTime(of action: Action) -> Instant? {
    stage == .watching && !action.isOperation ? actingStart : nil
  }

  /// Returns the load increases that the lesson step has scheduled between the previous call and
  /// `now`. The caller must inject these actions.
  public mutating func takeDueLoad(at now: Instant) -> [Action] {
    guard isRunning, let growth = step?.growth, now >= start.now else { return [] }
    defer { attempt.growth.loadedThrough = now - start.now }
    let load = growth.load(after: attempt.growth.loadedThrough, through: now - start.now)
    guard let delay = growth.weakestDiesAt, attempt.growth.loadedThrough ?? .zero < delay else {
      return load
    }
    let death = start.now + delay
    attempt.growth.weakest?.run(until: min(now, death))
    guard now >= death, let name = attempt.growth.weakest?.name else { return load }
    return load + [.kill(host: name)]
  }

  mutating func endWatching(_ simulation: Simulation) {
    let score = scorePrediction(in: simulation, since: start)
    attempt.growth.earlyScore = score
    since = simulation
    stage = .acting
  }

  /// Checks the goals and the budget of a step about scaling. The step can't finish while a machine
  /// is starting or leaving, so that its report describes the finished system.
  mutating func checkGrowth(_ step: Lesson.Step, _ simulation: Simulation) {
    guard let budget else { return }
    var goals = step.goals.map {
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
    attempt.goals.statuses = goals
    let allHold =
      goals.allSatisfy(\.holds) && !simulation.isChanging && simulation.now >= actingStart
    if simulation.isChanging {
      attempt.growth.lastChangeAt = simulation.now
      attempt.growth.needsAnotherChange = false
    } else if let changed = attempt.growth.lastChangeAt, !allHold,
      simulation.now > changed + GrowthStage.settlingTime
    {
      attempt.growth.needsAnotherChange = true
    }
    let isDone = attempt.goals.hasHeld(allHold, for: step.holdDuration, at: simulation.now)
    if attempt.goals.heldSince == simulation.now { attempt.growth.settled = simulation }
    guard isDone, let settled = attempt.growth.settled else { return }
    conclude(
      StepResult(
        at: simulation.now, conclusion: text(step.conclude, in: simulation), score: earlyScore,
        report: StageReport(
          before: attempt.growth.unchanged ?? since, settled: settled, after: simulation,
          goalMetrics: step.goals.flatMap(\.text.metrics), explanations: lesson.explanations,
          par: step.growth?.par, help: help)))
  }

  /// Returns why the learner may not take this action now, or nil if it is allowed. Only
  /// puzzles and the scaling steps of a lesson restrict actions.
  public func objection(to action: Action, in simulation: Simulation) -> String? {
    if let puzzle = step?.puzzle, stage == .acting, !puzzle.allows(action) {
      return "This puzzle allows only: \(puzzle.allowed.map(\.rawValue).joined(separator: ", "))."
    }
    guard let growth = step?.growth, !action.isOperation else { return nil }
    if action.isSetting { return "Traffic and settings are locked; scale machines instead." }
    if stage == .concluding { return "This stage is done. Press Enter to continue." }
    if stage == .acting, simulation.now < actingStart {
      return "First watch what the new load does to the system."
    }
    if growth.weakestDiesAt != nil, action.endsFault {
      return "This machine is gone for good. Add another, and remove the dead one."
    }
    guard case .remove(let name) = action, let fork = try? Fork(simulation, applying: [action])
    else { return nil }
    // A machine that is down or restarting may be leaving too, so it doesn't count.
    let stays: (MachineView.Phase) -> Bool = { $0 == .serving || $0 == .starting }
    let target =
      simulation.machines.first { $0.name == name }?.tier ?? MachineKind(rawValue: name)?.tier
    guard let missing = missingTier(in: fork.simulation, where: stays),
      target == nil || target == missing
    else { return nil }
    return "Your system can't work without its \(missing.title). Add a machine first."
  }

  /// Returns the web tier or the database if the step began with it, and none of its machines is now
  /// in a phase that `counts`.
  func missingTier(in simulation: Simulation, where counts: (MachineView.Phase) -> Bool)
    -> SystemTier?
  {
    let (before, now) = (start.machines, simulation.machines)
    return [.web, .database].first { tier in
      before.contains { $0.tier == tier } && !now.contains { $0.tier == tier && counts($0.phase) }
    }
  }

  /// How far the learner's changes have come, as in `4 of 10 resized`. Nil if none is under way.
  public func progressOfChanges(in simulation: Simulation) -> String? {
    guard simulation.isChanging else { return nil }
    let machines = simulation.machines
    for done in simulation.actionLog.dropFirst(start.actionLog.count).reversed() {
      guard case .resize(let name, let size) = done.action else { continue }
      let resized = machines.filter { $0.name == name || $0.tier.rawValue == name }
      let finished = resized.count { $0.size == size && $0.phase == .serving }
      if finished < resized.count { return "\(finished) of \(resized.count) resized" }
    }
    let old = Set(start.machines.map(\.id))
    let added = machines.filter { !old.contains($0.id) }
    let ready = added.count { $0.phase != .starting }
    return ready < added.count
      ? "\(ready) of \(added.count) new machines ready" : "moving data and requests"
  }
}
