import ClusterSim
import Dashboard

// Executes the commands of a front end.
extension Session {
  /// Executes the commands of one key press or one typed line. The lesson sees their result only
  /// after the last, because several may make one change, such as setting both R and W.
  func perform(_ commands: [AppCommand]) {
    for command in commands {
      runningCommand = command
      perform(command)
      runningCommand = nil
      workspace.dropStaleMeasurements()
    }
    if !isBusy, commands.contains(where: \.dependsOnCurrentTime) { updateLesson() }
    if var note = closingNote.take() {
      if let own = state.message { note.text = PlainText.sentence(note.text) + " " + own.text }
      state.message = note
    }
  }

  private func perform(_ command: AppCommand) {
    switch command {
    case .inject(let action): inject(action)
    case .end(let verb, let length): timeline.planEnd(of: verb, after: length)
    case .revert(let record): undoByRewinding(record)
    case .switchFork:
      workspace.awaitedJob = timeline.startSeekingOtherFork() ? ForkSwitchJob() : nil
    case .replayPartition: workspace.awaitedJob = ReplayJob()
    case .compareForks where timeline.savedForks.isEmpty: workspace.awaitedJob = CAPComparisonJob()
    case .compareForks: workspace.awaitedJob = ForkComparisonJob(forks: timeline.forksToCompare())
    case .preview(let actions, let span):
      do {
        workspace.awaitedJob = try PreviewJob(actions, on: timeline.simulation, for: span)
      } catch {
        say(.error, error.message)
      }
    case .step:
      let before = timeline.simulation.now
      let step = timeline.step()
      say(.note, StepText.line(step, timeline.simulation, after: timeline.simulation.now - before))
      state.message?.step = step
      refresh()
    case .runToMessage(let last):
      workspace.awaitedJob = state.messageView.map {
        MessageLookahead(after: last, in: $0, of: timeline)
      }
    case .runToResponse:
      workspace.awaitedJob = MessageSearchJob(.response, from: timeline.simulation.now)
    case .finishRequest: finishRequest()
    case .seek(let span):
      workspace.awaitedJob = nil
      timeline.startSeek(by: span)
      stopRewindingAtStepStart()
    case .seekLive:
      workspace.awaitedJob = nil
      timeline.startSeekToLive()
    // The dashboard executes these itself.
    case .quit, .redraw, .suspend, .nextTheme, .theme, .setMouse, .copyScreen, .copyPage: break
    case .saveRecording: saveRecording()
    case .lesson(let command): perform(command)
    case .listClusters: listClusters()
    case .open(let name): open(name)
    case .switchVariant: switchVariant()
    case .openEngine(let engine): open(engine)
    case .openWith(let changes): open(with: changes)
    case .openWithNodes(let count): open(nodes: count)
    case .openCluster(let cluster, let name):
      guard open(cluster, name) else { return }
      state.home.isExample = true
      say(.done, "\(name) is open; Esc returns to the page")
    case .openIncident(let cluster, let name, let span): openIncident(cluster, name, after: span)
    case .showMyClusterForm: showMyClusterForm()
    case .startMyClusterTrial: startMyClusterTrial()
    case .saveMyCluster: saveMyCluster()
    case .openMyCluster: openMyCluster()
    case .rememberMyCluster: rememberMyCluster()
    case .forgetMyCluster: forgetMyCluster()
    case .tryFix(let fix, let scenario): tryFix(fix, on: scenario)
    case .saveProposal: saveProposal()
    case .openProposal(let failure): openProposal(failure)
    case .playSequence(let example): play(example)
    case .returnToCluster: returnToCluster()
    case .switchTo(let number): switchToCluster(number)
    case .discard(let number): discardCluster(number)
    }
  }

  /// Runs until the latest request by hand has ended or waits for a held message, but for at most 5s.
  /// Without traffic, it also waits for what the request set off, such as the fill of a cache.
  private func finishRequest() {
    guard let asked = workspace.pendingOperation else { return }
    for _ in 0..<500 {
      timeline.advance(to: timeline.simulation.now + .milliseconds(10))
      let simulation = timeline.simulation
      let hasEnded = simulation.resultText(to: asked) != nil || simulation.isHoldingMessages
      if hasEnded, !simulation.isQuiet || simulation.isSettled { break }
    }
    showOperationResult()
  }

  /// When a replay reaches the end of its recording, pauses the dashboard and shows whether the
  /// replay matched. This happens only once per replay.
  func showReplayOutcome() {
    guard let outcome = timeline.consumeReplayOutcome() else { return }
    state.isPaused = true
    if outcome.differs { replayDiverged = true }
    say(outcome.matches ? .done : .error, outcome.text)
  }

  /// Shows the result of a read or write that the user issued by hand, once that operation has
  /// completed.
  func showOperationResult() {
    guard let asked = workspace.pendingOperation,
      let answer = timeline.simulation.resultText(to: asked)
    else {
      return
    }
    workspace.pendingOperation = nil
    guard state.messageView == nil else { return }
    // The request may end a lesson's step, and then Enter continues the lesson.
    let offer = workspace.hasUnfinishedLesson ? "" : " Enter shows its messages."
    state.message = Message(.done, answer + "." + offer, operation: asked)
  }
}
