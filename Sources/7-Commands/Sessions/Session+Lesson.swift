import ClusterSim
import CommandSupport
import Dashboard
import Lessons
import Platform
import ScenarioFiles
import Studies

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
