import ClusterSim
import CommandSupport
import Dashboard
import Lessons
import MessageDiagrams
import Platform
import ScenarioFiles
import Studies

/// How the learner solved a step of a growth lesson.
struct StageSolution: Equatable {
  /// The times count from the moment at which the learner could first act.
  let actions: [TimedAction]
  let help: StageReport.Help?
}

/// A lesson in progress. It holds the step that the learner has reached and the lesson's simulated
/// cluster.
struct ActiveLesson {
  let id: String
  let identity: LessonIdentity
  /// What this play had achieved when it was last added to the learner's progress.
  var recorded: PlayRecord?
  @Indirect var runner: LessonRunner
  /// The cluster as it was when the step began.
  @Indirect var start: Timeline
  /// The runner at the conclusion of each earlier step, and the cluster with which that step began.
  private var earlierSteps: [(runner: LessonRunner, start: Timeline)] = []
  /// The step's solution, while it plays.
  private var playback: Playback?
  /// The search for the single failure that would hurt the learner's system most. It starts when
  /// the lesson is finished.
  @Indirect var weakestPointStudy: RiskStudy?
  /// The search for the designs next to the learner's that lose.
  @Indirect var neighbors: DesignNeighbors?
  /// What those two have found for the last page.
  var findings = Measurement<(weakPoints: [Risk], losers: [DesignNeighbors.Loser])>()
  /// The replay that gives the last page its message diagram, and the run that it follows.
  @Indirect var closingReplay: (replay: MessageReplay, timeline: Timeline)?
  /// What has been replayed or measured for the last page.
  var ending = LessonEnding()
  /// The number of this play among the learner's plays of the lesson, from 0. It picks the lesson's
  /// numbers.
  let play: Int
  /// The changes that solved each step of a growth lesson, by step index. They take the place of
  /// the step's solution.
  var changes: [Int: StageSolution] = [:]
  /// The learner's answers in the steps that are being resumed, by step index.
  var earlierAnswers: [Int: [String]] = [:]
  /// Whether the play began at a question that the learner had missed.
  var isSecondTry = false
  /// The steps whose solution the learner has asked for.
  var skippedSteps: Set<Int> = []
  /// Whether the learner's own changes have been played as a solution.
  private(set) var hasPlayedOwnChanges = false
  private var isPlayingOwnDesign = false

  /// The longest wait between two changes that is played again.
  private static let maxWait = SimDuration.seconds(60)

  /// Loads the lesson and builds its cluster. Throws `Failure` if the lesson doesn't exist or its
  /// cluster cannot be built.
  init(_ id: String, seed: UInt64?, play: Int = 0, night: UInt64? = nil) throws(Failure) {
    let entry = try LessonStore.find(id, night: night)
    self.play = play
    var configuration = entry.scenario.configuration
    // Use the requested seed, unless the lesson is an on-call exercise. Those always run with their
    // own seed.
    if let seed, entry.scenario.onCall == nil { configuration.seed = seed }
    do {
      let simulation = try Lesson.begin(configuration)
      self.id = entry.id
      identity = entry.identity
      start = Timeline(simulation, product: entry.lesson.steps.first?.database)
      runner = LessonRunner(entry.lesson.drawn(forPlay: play), in: simulation)
    } catch { throw Failure("\(id): \(error.message)") }
  }

  fileprivate var awaitsRow: Bool {
    runner.rowStudy(seed: 0) != nil
      && runner.lesson.table!.rows[runner.step!.row!].cluster.settings.workload.hasTraffic
  }

  /// Advances to the next step, which may replace the cluster.
  mutating func next(_ timeline: inout Timeline) {
    let query = runner.messageQuery(in: timeline.simulation)
    (findings, ending.outcomes) = (Measurement(), [])
    if runner.isAtDecisiveMoment {
      neighbors = DesignNeighbors(runner)
      ending.diagram = MessageViewState(conclusionOf: runner, in: timeline.simulation)
      closingReplay = (ending.diagram == nil ? query : nil).map {
        (MessageReplay($0, of: timeline), timeline)
      }
    }
    if runner.stage == .concluding, !runner.hasFailed { earlierSteps.append((runner, start)) }
    do {
      let fresh = try runner.next(in: timeline.simulation, hasDiagram: query != nil)
      if let fresh { timeline = Timeline(fresh, product: runner.database) }
    } catch { preconditionFailure("a lesson's cluster cannot be built: \(error.message)") }
    // A fork from an earlier step doesn't pass through the start of this one.
    timeline.savedForks = []
    start = timeline
    if runner.stage == .done, runner.lesson.isGrowth {
      weakestPointStudy = Architecture(timeline.simulation).riskStudy(of: timeline.simulation)
    }
  }

  /// Applies any increase in traffic that the lesson has scheduled for now, and then checks the
  /// lesson's goals.
  mutating func update(_ timeline: inout Timeline) {
    let wasRunning = runner.isRunning
    runner.loadAndUpdate(&timeline)
    if wasRunning { keepChanges(in: timeline.simulation) }
  }

  /// Keeps the changes that have just solved a stage of growth.
  private mutating func keepChanges(in simulation: Simulation) {
    guard runner.stage == .concluding, runner.step?.growth != nil else { return }
    changes[runner.stepIndex] = StageSolution(
      actions: changesOfStep(in: simulation), help: runner.help)
  }

  private func changesOfStep(in simulation: Simulation) -> [TimedAction] {
    var (previous, time) = (runner.actingStart, SimDuration.zero)
    return simulation.actionLog.dropFirst(runner.start.actionLog.count)
      .filter { $0.at >= runner.actingStart && !$0.action.isSetting }
      .map { done in
        (previous, time) = (done.at, time + min(Self.maxWait, done.at - previous))
        return TimedAction(at: .zero + time, action: done.action)
      }
  }

  /// Restarts the step, with the cluster as it was when the step began.
  mutating func restartStep(_ timeline: inout Timeline) {
    timeline = start
    runner.restartStep()
    changes[runner.stepIndex] = nil
  }

  /// Starts the previous step again, if there is one.
  mutating func goBack(_ timeline: inout Timeline) {
    guard let earlier = earlierSteps.popLast() else { return }
    changes[runner.stepIndex] = nil
    runner.goBack(to: earlier.runner)
    start = earlier.start
    weakestPointStudy = nil
    restartStep(&timeline)
  }

  /// Starts playing the step's solution. Returns false if the step has none.
  mutating func startSolution(_ timeline: inout Timeline) -> Bool {
    guard let step = runner.step, step.hasSolution else { return false }
    let answers = earlierAnswers.removeValue(forKey: runner.stepIndex) ?? []
    if let design = step.design { return startSolution(of: design, own: answers, &timeline) }
    let own = changes[runner.stepIndex]
    restartStep(&timeline)
    runner.beginSolution(answers: answers)
    runner.help = own == nil ? .solution : own?.help
    if own != nil { hasPlayedOwnChanges = true }
    let limit = LessonProof.stepTimeout + ((own?.actions.last?.at ?? .zero) - .zero)
    playback = Playback(
      own?.actions ?? step.act, from: runner.actingStart, until: runner.actingStart + limit)
    return true
  }

  private mutating func startSolution(of design: Design, own: [String], _ timeline: inout Timeline)
    -> Bool
  {
    // The lesson may have been edited since the learner's design was stored.
    isPlayingOwnDesign =
      own.count == design.parts.count
      && zip(design.parts, own).allSatisfy { $0.values.contains($1) }
    guard let values = isPlayingOwnDesign ? own : design.trials.first(where: \.wins)?.values
    else { return false }
    restartStep(&timeline)
    runner.beginSolution()
    guard let built = try? runner.build(values) else { return false }
    timeline = Timeline(built)
    playback = Playback([], from: built.now, until: built.now + design.length + .seconds(1))
    return true
  }

  /// Plays the solution of the lesson's current step until the step's goals are reached or time
  /// runs out. Returns false if `mayContinue` stopped playback first.
  mutating func playSolution(_ timeline: inout Timeline, while mayContinue: () -> Bool) -> Bool {
    while var playing = playback {
      guard mayContinue() else { return false }
      playback = playing.playFrame(&runner, &timeline) ? playing : nil
      keepChanges(in: timeline.simulation)
      // With another seed, the learner's design may lose. The lesson's own then takes its place.
      if runner.hasFailed, isPlayingOwnDesign { _ = startSolution(&timeline) }
    }
    return true
  }
}

extension Timeline: LessonRun {
  mutating func perform(_ action: Action) throws(ActionError) { _ = try inject(action) }
  mutating func run(to instant: Instant) { _ = advance(to: instant) }
}

/// Prepares a lesson's last page while it is open: the message diagram, the nearest designs that
/// lose, or the failure that would hurt a grown system most. The lesson holds this work, so it
/// continues when the page is reopened.
struct LessonEndJob: BackgroundJob {
  static func owner(in state: AppState) -> PageID? { state[page: .lessonEnd]?.id }

  init(_ session: Session) {}

  func advance(_ session: Session) -> JobProgress {
    if case (var replay, let timeline)? = session.activeLesson?.closingReplay.take() {
      guard replay.advance(along: timeline) else {
        session.activeLesson?.closingReplay = (replay, timeline)
        return .worked
      }
      var view = MessageViewState(replay.recorder.query)
      view.show(replay.diagram)
      session.activeLesson?.ending.diagram = view
      return .worked
    }
    guard let lesson = session.activeLesson else { return .finished }
    let (study, neighbors) = (lesson.weakestPointStudy, lesson.neighbors)
    session.activeLesson!.findings.ask { work, show in
      var study = study
      show((study?.risks ?? [], []))
      try study?.measure(work) { show(($0.risks, [])) }
      _ = try neighbors?.losers(work) { show((study?.risks ?? [], $0)) }
    }
    let progress = session.activeLesson!.findings.update()
    let found = session.activeLesson!.findings
    session.state.learn.weakPoints = found.answer?.weakPoints ?? []
    session.activeLesson!.ending.losers = found.answer?.losers ?? []
    session.activeLesson!.ending.isMeasuring = found.isRunning && (study != nil || neighbors != nil)
    return progress == .idle ? .finished : JobProgress(progress)
  }
}

/// Runs every setup of a design once the learner has seen what the chosen one does.
struct DesignOutcomeJob: BackgroundJob {
  private var outcomes = Measurement<[DesignNeighbors.Outcome]>()

  static func owner(in state: AppState) -> PageID? { .dashboard }

  init(_ session: Session) {}

  mutating func advance(_ session: Session) -> JobProgress {
    guard let runner = session.activeLesson?.runner, runner.stage == .concluding,
      runner.step?.design?.question != nil, let neighbors = DesignNeighbors(runner)
    else {
      outcomes = Measurement()
      return .idle
    }
    outcomes.ask(runner.step) { $1(try neighbors.outcomes($0)) }
    let progress = outcomes.update()
    session.activeLesson!.ending.outcomes = outcomes.answer ?? []
    return JobProgress(progress)
  }
}

/// Runs the row of a lesson's table on another thread, and then performs the command that needs it.
private struct RowJob: Job {
  private let command: LessonCommand
  private var row = Measurement<[StepReplay]>()

  init(_ command: LessonCommand, _ study: @escaping @Sendable (Work) throws -> [StepReplay]) {
    self.command = command
    row.ask { $1(try study($0)) }
  }

  mutating func advance(_ session: Session) -> JobProgress {
    Clock.sleep(milliseconds: 1)
    guard row.update() != .waiting else { return .waiting }
    session.activeLesson?.runner.prepare(row: row.answer ?? [])
    session.perform(command)
    return .finished
  }

  func status(_ session: Session) -> String? { "Running the table's row" }
}

// Runs the current lesson.
extension Session {
  func perform(_ command: LessonCommand) {
    if case .start(let id, let step) = command { return startLesson(id, missedStep: step) }
    guard var activeLesson else { return }
    switch command {
    case .start: break
    // With traffic, a row can take many seconds.
    case .predict where activeLesson.awaitsRow, .skip where activeLesson.awaitsRow:
      workspace.awaitedJob = RowJob(
        command, activeLesson.runner.rowStudy(seed: timeline.simulation.configuration.seed)!)
    case .predict(let answer): activeLesson.runner.predict(answer)
    case .build(let values)
    where activeLesson.runner.step?.design?.isAffordable(
      values, locations: timeline.simulation.locationNames.count) == false:
      say(.error, "that design is over budget")
    case .build(let values):
      do {
        if let built = try activeLesson.runner.build(values) {
          timeline = Timeline(built)
          state.undo = []
        }
      } catch { say(.error, error.message) }
    case .next where activeLesson.runner.stage == .done:
      return startNextLesson(after: activeLesson.id)
    case .next:
      activeLesson.next(&timeline)
      AppReducer.stepBegan(&state)
      state.goHome()
      if activeLesson.runner.stage == .done { state.overlays = [Overlay(.lessonEnd)] }
    case .retry:
      activeLesson.restartStep(&timeline)
      AppReducer.stepBegan(&state)
    case .previous:
      activeLesson.goBack(&timeline)
      AppReducer.stepBegan(&state)
      state.goHome()
    case .skip where !activeLesson.runner.canSkip: break
    case .skip:
      if activeLesson.startSolution(&timeline) {
        activeLesson.skippedSteps.insert(activeLesson.runner.stepIndex)
        // The solution may run past the present, which would hide that the run was rewound.
        workspace.scheduler.restart(MessageJob.self)
        workspace.awaitedJob = SolutionJob()
      } else {
        say(.error, "this step can't be skipped")
      }
    case .leave: return returnToCluster(closesDialogs: true)
    }
    self.activeLesson = activeLesson
    recordProgress()
    draftRecording()
  }

  /// Starts a lesson or resumes it, and keeps the user's cluster to return to. If the lesson can't
  /// be started, shows the error and changes nothing.
  package func startLesson(_ id: String, missedStep: Int? = nil) {
    let onPath = LessonStore.lesson(onPath: id, progress)
    if onPath != nil { state.learn.path = id }
    let id = onPath ?? id
    state.learn.lastLeft = nil
    if activeLesson != nil { state.overlays = [] }
    if activeLesson?.id == id, workspace.hasUnfinishedLesson, missedStep == nil { return }
    do throws(Failure) {
      let left = leftWorkspaces.workspaces.first { $0.lesson?.id == id && $0.hasUnfinishedLesson }
      let next =
        if let left, missedStep == nil { left } else {
          try newWorkspace(id, missedStep: missedStep)
        }
      leftWorkspaces.take { $0 === left }
      // A lesson is no cluster, so none has to make room for it.
      if activeLesson == nil { leftWorkspaces.push(workspace) } else { leave(workspace) }
      // A second try takes the place of the play that was open.
      leftWorkspaces.take { $0.lesson?.id == id && $0.hasUnfinishedLesson }
      (next.state.overlays, next.state.isPaused) = ([], false)
      let course = Course(menu.entries(progress), userTopics: state.learn.userTopics)
      let title = course.title(of: next.lesson?.id ?? id, on: state.learn.path)
      next.state.home.heading = title.heading
      next.state.home.path = course.stops(around: next.lesson?.id ?? id, on: state.learn.path)
      next.clusterName = ClusterName(title.name)
      show(next)
      if let doubt = next.lesson?.runner.lesson.calculationDoubts.first {
        say(.note, "warning: \(doubt)")
      }
      if !isBusy { updateLesson() }
    } catch {
      say(.error, error.message)
    }
  }

  private func newWorkspace(_ id: String, missedStep: Int?) throws(Failure) -> Workspace {
    // A picture keeps no progress, and must be the same every time.
    var lesson = try ActiveLesson(id, seed: seed, night: seed ?? (keepsProgress ? nil : 1))
    let count = lesson.runner.lesson.steps.count
    let key = progress.key(of: lesson.identity)
    let done = missedStep ?? progress.stepsDone(of: key, outOf: count)
    let resumes = (resumesLessons || missedStep != nil) && done > 0 && done < count
    let play = progress.plays(of: key) - (resumes || missedStep != nil ? 1 : 0)
    if play > 0 { lesson = try ActiveLesson(id, seed: seed, play: play) }
    lesson.isSecondTry = missedStep != nil
    let workspace = Workspace(lesson)
    number(workspace)
    // To resume a lesson from an earlier session, replay the completed steps, which rebuilds the
    // same cluster.
    guard resumes else { return workspace }
    workspace.lesson?.changes = progress.changes(in: key).filter { $0.key < done }
    workspace.lesson?.earlierAnswers = progress.answers(in: key).filter { $0.key < done }
    if workspace.lesson?.startSolution(&workspace.timeline) == true {
      workspace.awaitedJob = SolutionJob(steps: done)
    }
    return workspace
  }

  /// Continues playing back the solution of each lesson step. If `steps` is given, stops after that
  /// many steps. Returns false if `mayContinue` interrupted the playback.
  func playSolutions(until steps: inout Int?, while mayContinue: () -> Bool) -> Bool {
    guard var activeLesson else { return true }
    defer {
      self.activeLesson = activeLesson
      recordProgress()
      draftRecording()
    }
    while activeLesson.playSolution(&timeline, while: mayContinue) {
      guard activeLesson.runner.stage == .concluding, !activeLesson.runner.hasFailed else {
        // In a growth lesson, this step's solution may not work on the system that the learner has
        // built, and their own may not work with another seed. In that case, restart the lesson and
        // play the lesson's solutions instead.
        if steps == nil || activeLesson.hasPlayedOwnChanges,
          activeLesson.runner.lesson.isGrowth,
          var fresh = try? ActiveLesson(activeLesson.id, seed: seed), fresh.startSolution(&timeline)
        {
          steps = steps ?? activeLesson.runner.stepIndex + 1
          fresh.skippedSteps = activeLesson.skippedSteps
          activeLesson = fresh
          continue
        }
        say(.error, "this step can't be skipped")
        return true
      }
      guard let steps else { return true }
      activeLesson.next(&timeline)
      AppReducer.stepBegan(&state)
      guard activeLesson.runner.stepsDone < steps, activeLesson.startSolution(&timeline) else {
        if activeLesson.runner.lesson.isGrowth {
          let system =
            activeLesson.hasPlayedOwnChanges
            ? "your own design" : "the lesson's reference architecture"
          say(.note, "Continuing with \(system).")
        }
        if activeLesson.runner.stage == .done { state.overlays = [Overlay(.lessonEnd)] }
        return true
      }
    }
    return false
  }

  private func startNextLesson(after id: String) {
    let lessons = menu.entries(progress)
    switch Course(lessons, userTopics: state.learn.userTopics).next(after: id, on: state.learn.path)
    {
    case .lesson(let entry, _)?: startLesson(entry.id)
    case .results(let path)?:
      state.learn.path = nil
      state.openLessons(lessons)
      state.overlays.append(.results(path))
    case nil: state.openLessons(lessons)
    }
  }

  /// Ends a seek at the start of the lesson's step. The step is measured from there, so the run must
  /// not fork any earlier.
  func stopRewindingAtStepStart() {
    guard let runner = activeLesson?.runner, runner.stage != .done,
      let destination = timeline.destination, destination < runner.start.now
    else { return }
    timeline.startSeek(to: (runner.start.now, .max))
    say(.note, "The step begins here.")
  }

  /// Checks the lesson's goals against the cluster. Does nothing while the user has rewound to an
  /// earlier time.
  func updateLesson() {
    guard !timeline.isBehind else { return }
    let wasWatching = activeLesson?.runner.stage == .watching
    // A goal that asks for an order search must not hold up somebody's keys.
    timeline.simulation.orderSearches.runsInBackground = preloadsLessons
    let wasRunning = activeLesson?.runner.isRunning == true
    workspace.lesson?.update(&workspace.timeline)
    // A note would hide the keys of the conclusion.
    if wasRunning, activeLesson?.runner.stage == .concluding, state.message?.kind == .note,
      state.message?.operation == nil
    {
      state.message = nil
    }
    if wasWatching, activeLesson?.runner.stage == .acting {
      AppReducer.loadHasRisen(&workspace.state, workspace.timeline.simulation)
    }
    recordProgress()
  }

  private func recordProgress() {
    guard let activeLesson else { return }
    let play = PlayRecord(activeLesson)
    guard play != activeLesson.recorded else { return }
    self.activeLesson?.recorded = play
    let news = play.news(since: activeLesson.recorded ?? PlayRecord())
    guard progress.record(news, of: activeLesson.identity) else { return }
    menu.invalidate()
    guard keepsProgress else { return }
    do throws(Failure) { try progress.save() } catch {
      saveFailure = Message(.error, "progress not saved: \(error.message)")
    }
  }
}
