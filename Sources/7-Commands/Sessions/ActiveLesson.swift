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

  var awaitsRow: Bool {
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
